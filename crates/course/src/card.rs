//! The card that a learner keeps of a lesson.

use scenario::{Request, Scenario, Text, is_real};

/// The real commands of a lesson, each kind once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    pub title: Text,
    /// Each command as the lesson first uses it, and what it does.
    pub commands: Vec<(String, Text)>,
}

impl Card {
    /// Collects them from the steps and the solution.
    pub fn of(lesson: &Scenario) -> Card {
        let mut commands: Vec<(String, Text)> = Vec::new();
        for request in lesson.real_commands_with_solution() {
            let Some(syntax) = request.syntax() else { continue };
            let meaning = Text::of(|lang| lang.text(syntax.help).to_owned());
            if commands.iter().all(|(_, known)| *known != meaning) {
                commands.push((as_written(&request, lesson), meaning));
            }
        }
        Card { title: lesson.title.clone(), commands }
    }
}

/// The author's own line, which has the names and flags that the simulation needs no more.
fn as_written(request: &Request, lesson: &Scenario) -> String {
    let mut lines = lesson.steps.iter().flat_map(|step| &step.lines);
    match lines.find(|line| line.request == *request && is_real(&line.written)) {
        Some(line) => line.written.clone(),
        None => lesson.named(request),
    }
}
