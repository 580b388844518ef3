//! A lesson's command card: a cheat sheet of the *real* commands that it teaches, which are those
//! that also work in a real cluster.

use scenario::{Request, Scenario, Text, is_real};

/// The real commands of a lesson, each kind once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandCard {
    pub title: Text,
    /// Each command as the lesson first uses it, with its description.
    pub commands: Vec<(String, Text)>,
}

impl CommandCard {
    /// Collects the commands from the lesson's steps and its solution.
    pub fn from_lesson(lesson: &Scenario) -> CommandCard {
        let mut commands: Vec<(String, Text)> = Vec::new();
        for request in lesson.real_commands_with_solution() {
            let Some(syntax) = request.syntax() else { continue };
            let description = Text::from_fn(|lang| lang.text(syntax.help).to_owned());
            // Commands of one kind share their description.
            if commands.iter().all(|(_, listed)| *listed != description) {
                commands.push((as_written(&request, lesson), description));
            }
        }
        CommandCard { title: lesson.title.clone(), commands }
    }
}

/// The request as the author wrote it, with the names and flags that parsing drops. Falls back to
/// printing the request.
fn as_written(request: &Request, lesson: &Scenario) -> String {
    let mut lines = lesson.steps.iter().flat_map(|step| &step.lines);
    match lines.find(|line| line.request == *request && is_real(&line.written)) {
        Some(line) => line.written.clone(),
        None => lesson.with_cluster_name(request),
    }
}
