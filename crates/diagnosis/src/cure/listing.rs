//! Prepares steps for reading: as a list to copy, and with the notes that hold for all of them.

use text::Lang;

use super::commands::{PlannedCommand, StepTool};
use super::gate::with_gates;
use super::traits::StepProgram;

/// A step in a list of commands that may be copied as a whole.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedCommand {
    pub command: String,
    /// The step's purpose.
    pub note: String,
    /// Whether it is printed as a comment, so that pasting all lines does not run it.
    pub is_commented_out: bool,
}

/// The steps as a list of commands that is safe to paste into a shell as a whole. A step is
/// commented out if it cannot be undone, follows such a step, a check or a wait, or is not for a
/// shell.
pub fn list_commands(steps: &[PlannedCommand], lang: Lang) -> Vec<ListedCommand> {
    let mut commands = Vec::new();
    // Once a step needs the operator's attention, no later one may run by being pasted.
    let mut must_pause = false;
    for step in with_gates(steps) {
        let is_commented_out =
            must_pause || step.is_irreversible() || step.tool() != StepTool::Shell;
        let is_check = matches!(step, PlannedCommand::Check(_));
        must_pause |= is_check || step.is_wait() || step.is_irreversible();

        let tool = if step.tool() == StepTool::Sql { "[SQL] " } else { "" };
        let note = format!("{tool}{}", step.instruction(lang));
        commands.push(ListedCommand { command: step.command(), note, is_commented_out });
    }
    commands
}

/// The notes that stand once for all of these steps, instead of in each.
pub fn general_notes<'a>(
    steps: impl Iterator<Item = &'a PlannedCommand> + Clone,
    lang: Lang,
) -> Vec<&'static str> {
    let mut notes = Vec::new();
    let checks: Vec<_> = steps.clone().flat_map(PlannedCommand::gate_steps).collect();
    if !checks.is_empty() {
        notes.push(lang.text("steps-if-check-fails"));
    }

    let needs_jq = |step: &PlannedCommand| step.traits().program == StepProgram::PdCtlWithJq;
    if checks.iter().any(needs_jq) || steps.into_iter().any(needs_jq) {
        notes.push(lang.text("steps-need-jq"));
    }
    notes
}
