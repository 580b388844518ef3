//! The commands of a step as a reader sees them: in their order, with the `manual` ones between
//! them, and with a [`CommandLabel`] on each that is not an ordinary instruction.

use sim::command::{TiupAction, TiupCommand};
use sim::{Command, Release, StoreId};
use text::{Lang, text};

use crate::{Claim, Request, Scenario, Step, StepLine, is_real};

/// What a reader has to know before typing a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommandLabel {
    /// Only a real cluster needs the command.
    Manual,
    /// The command causes the failure against which a prevention is tested.
    TestOutage,
    /// The command only looks, and its error is the finding, as when `ssh` reaches no lost host.
    FailingQuery,
    /// These releases refuse the command. Empty means all of the scenario's.
    Refused(Vec<Release>),
}

impl CommandLabel {
    /// The sentence that stands above the command.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            CommandLabel::Manual => text!(lang, "story-not-simulated"),
            CommandLabel::TestOutage => text!(lang, "story-test-outage"),
            CommandLabel::FailingQuery => text!(lang, "lesson-failing-query"),
            CommandLabel::Refused(releases) if releases.is_empty() => text!(lang, "story-refused"),
            CommandLabel::Refused(releases) => {
                let names: Vec<String> = releases.iter().map(Release::to_string).collect();
                text!(lang, "story-refused-in", releases = lang.list(&names))
            }
        }
    }
}

/// A command, query or wait of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabelledCommand {
    pub command: String,
    /// Its index in [`Step::lines`]; `None` for a `manual` command.
    pub line_index: Option<usize>,
    pub label: Option<CommandLabel>,
}

impl LabelledCommand {
    /// The command below its label, as text that may be copied along with the step's other
    /// commands. So the label is a comment, and so is a command that must not be typed.
    pub fn text(&self, lang: Lang) -> String {
        let Some(label) = &self.label else { return self.command.clone() };
        let prefix = match label {
            CommandLabel::Manual | CommandLabel::FailingQuery => "",
            CommandLabel::TestOutage | CommandLabel::Refused(_) => "# ",
        };
        format!("# {}\n{prefix}{}", label.text(lang), self.command)
    }
}

impl Scenario {
    /// All commands of one of the scenario's steps.
    pub fn listed_commands(&self, step: &Step) -> Vec<LabelledCommand> {
        let mut listed = Vec::new();
        // A manual command may follow the last line, so the range includes the end.
        for index in 0..=step.lines.len() {
            listed.extend(step.manual_before(index).map(|command| LabelledCommand {
                command: command.to_owned(),
                line_index: None,
                label: Some(CommandLabel::Manual),
            }));

            let Some(line) = step.lines.get(index) else { break };
            let label = if self.is_test_outage(step, index) {
                Some(CommandLabel::TestOutage)
            } else {
                expected_refusal(line)
            };
            let command = self.shown_command(line);
            listed.push(LabelledCommand { command, line_index: Some(index), label });
        }
        listed
    }

    /// [`Scenario::listed_commands`] as one text.
    pub fn listing(&self, step: &Step, lang: Lang) -> String {
        let commands = self.listed_commands(step);
        commands.iter().map(|command| command.text(lang)).collect::<Vec<_>>().join("\n")
    }

    /// A real command is shown as its author wrote it, because parsing drops the flags that only a
    /// real cluster needs, such as TiUP's `--wait-timeout`.
    pub fn shown_command(&self, line: &StepLine) -> String {
        if is_real(&line.written) {
            line.written.clone()
        } else {
            self.node_names().print(&line.request)
        }
    }

    /// Whether a line of a prevention stops stores for good. In pd#5044, the cure spreads the
    /// replicas over three zones, and then shows with `stop store 1,2,3` that one zone may fail.
    pub fn is_test_outage(&self, step: &Step, line_index: usize) -> bool {
        let is_prevention = step.optional && self.exercise_step() < self.steps.len();
        let Request::Command(Command::StopStores(stopped)) = &step.lines[line_index].request else {
            return false;
        };
        is_prevention && !step.lines[line_index..].iter().any(|line| may_start(line, stopped))
    }
}

fn may_start(line: &StepLine, stores: &[StoreId]) -> bool {
    let Request::Command(command) = &line.request else { return false };
    if let Command::StartStores(started) = command {
        return started.iter().any(|store| stores.contains(store));
    }
    matches!(command, Command::Tiup(TiupCommand { action: TiupAction::Start, .. }))
}

/// The label of a line that has `check refused`.
fn expected_refusal(line: &StepLine) -> Option<CommandLabel> {
    let mut checks = line.checks.iter();
    let check = checks.find(|check| check.holds && matches!(check.claim, Claim::Refused(_)))?;
    if matches!(line.request, Request::Query(_)) && check.releases.is_empty() {
        return Some(CommandLabel::FailingQuery);
    }
    Some(CommandLabel::Refused(check.releases.clone()))
}
