//! A lesson's command card: a cheat sheet of the *real* commands that it teaches, which are those
//! that also work in a real cluster.

use scenario::{Request, Scenario, Text, is_real};
use sim::command::{TiupAction, TiupCommand};
use sim::{Command, PdCommand};

/// The real commands of a lesson, each kind once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandCard {
    pub title: Text,
    pub commands: Vec<CardCommand>,
}

/// An entry of a [`CommandCard`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CardCommand {
    /// The command as the lesson first uses it.
    pub line: String,
    pub description: Text,
    /// How a command of this kind can lose data. A card gives each warning once.
    pub warning: Option<Text>,
}

impl CommandCard {
    /// Collects the commands from the lesson's steps and its solution.
    pub fn from_lesson(lesson: &Scenario) -> CommandCard {
        let mut commands: Vec<CardCommand> = Vec::new();
        for request in lesson.real_commands_with_solution() {
            let Some(syntax) = request.syntax() else { continue };
            let description = translated(syntax.help);
            // Commands of one kind share their description.
            if commands.iter().all(|listed| listed.description != description) {
                let warning = warning_key(&request).map(translated).filter(|warning| {
                    commands.iter().all(|listed| listed.warning.as_ref() != Some(warning))
                });
                commands.push(CardCommand {
                    line: as_written(&request, lesson),
                    description,
                    warning,
                });
            }
        }
        CommandCard { title: lesson.title.clone(), commands }
    }
}

fn translated(key: &'static str) -> Text {
    Text::from_fn(|lang| lang.text(key).to_owned())
}

/// The text key of the warning for this kind of command, if it can lose data.
fn warning_key(request: &Request) -> Option<&'static str> {
    match request {
        Request::Command(Command::Pd(PdCommand::RemoveFailedStores { .. })) => {
            Some("cards-warn-recovery")
        }
        Request::Command(Command::Pd(PdCommand::RemoveTombstone)) => Some("cards-warn-erase"),
        Request::Command(Command::Pd(
            PdCommand::ForceNewPdCluster | PdCommand::ForceNewPdClusterOn(_) | PdCommand::RecoverPd,
        )) => Some("cards-warn-rebuild"),
        Request::Command(Command::Tiup(TiupCommand { action, .. })) => match action {
            TiupAction::Prune { .. } => Some("cards-warn-prune"),
            TiupAction::ScaleIn { .. } => Some("cards-warn-force"),
            TiupAction::Start
            | TiupAction::Restart
            | TiupAction::Reload(_)
            | TiupAction::Upgrade(..) => Some("cards-warn-start"),
            TiupAction::Stop | TiupAction::ScaleOut(_) | TiupAction::ScaleOutPd(_) => None,
        },
        Request::Command(_) | Request::Query(_) | Request::Wait(_) => None,
    }
}

/// The request as the author wrote it, with the names and flags that parsing drops. Falls back to
/// printing the request.
fn as_written(request: &Request, lesson: &Scenario) -> String {
    let mut lines = lesson.steps.iter().flat_map(|step| &step.lines);
    match lines.find(|line| line.request == *request && is_real(&line.written)) {
        Some(line) => line.written.clone(),
        None => lesson.node_names().print(request),
    }
}
