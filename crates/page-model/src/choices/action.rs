//! The visitor's actions on their way into the run. A clicked action may consist of several
//! commands with waits between them, so its inputs go to the run in batches.

use figure::page_parts::action_bar::SUGGESTION_BUTTON;
use scenario::{Request, RunInput};
use sim::{Command, PdCommand};

use super::menu::MenuAnchor;

/// Something that the visitor wants done in the run.
pub enum InputSubmission {
    /// An action that was clicked in the picture, the action bar or a menu.
    Click {
        /// The action's commands, with any waits between them.
        requests: Vec<Request>,
        /// The clusters that it is for. If empty, it is for those that the console targets.
        only: Vec<usize>,
        /// Where a refusal appears.
        place: MenuAnchor,
    },
    /// Typed or pasted lines.
    Text(String),
    /// A line that the palette or a menu has built. It counts as typed.
    Request(Request),
    /// Inputs that have no console line: steps of the scenario, or the naming of a cause.
    Inputs(Vec<RunInput>),
}

/// The clicked action that is in progress. The default stands for none.
#[derive(Default)]
pub struct ActionInProgress {
    /// The inputs that have not gone to the run yet.
    pending: Vec<RunInput>,
    /// The number of its inputs that have not been performed yet.
    unanswered: usize,
    /// Where the action was clicked, and so where a refusal appears.
    place: MenuAnchor,
}

impl ActionInProgress {
    pub fn new(inputs: Vec<RunInput>, place: MenuAnchor) -> ActionInProgress {
        ActionInProgress { unanswered: inputs.len(), pending: inputs, place }
    }

    /// Takes up the `pending` inputs of an action that was clicked before a reload, or by the
    /// sender of a link. A refusal appears at the filled button.
    pub(crate) fn resume(pending: Vec<RunInput>) -> ActionInProgress {
        let button = Some(SUGGESTION_BUTTON.to_owned());
        ActionInProgress::new(pending, MenuAnchor { button, ..MenuAnchor::default() })
    }

    /// The inputs that are held back until a wait ends.
    pub(crate) fn pending(&self) -> &[RunInput] {
        &self.pending
    }

    /// Whether some inputs are still held back until a wait ends.
    pub(crate) fn is_pending(&self) -> bool {
        !self.pending.is_empty()
    }

    /// Whether inputs are held back, and all before them have reached the run. The browser may
    /// deliver an animation frame between a click and its first inputs, when the run is idle.
    pub(crate) fn can_continue(&self) -> bool {
        self.is_pending() && self.unanswered <= self.pending.len()
    }

    /// Whether unsafe recovery is among the inputs that are held back.
    pub(crate) fn is_recovery_pending(&self) -> bool {
        self.pending.iter().any(|input| {
            let RunInput::Issue { request: Request::Command(command), .. } = input else {
                return false;
            };
            matches!(command, Command::Pd(PdCommand::RemoveFailedStores { .. }))
        })
    }

    /// Takes the pending inputs up to and including the first wait.
    pub(crate) fn take_batch(&mut self) -> Vec<RunInput> {
        let is_wait =
            |input: &RunInput| matches!(input, RunInput::Issue { request: Request::Wait(_), .. });
        let first_wait = self.pending.iter().position(is_wait);
        let end = first_wait.map_or(self.pending.len(), |index| index + 1);
        self.pending.drain(..end).collect()
    }

    /// Counts a performed input. Returns the place of the click if the input belongs to the action.
    pub(crate) fn count_answer(&mut self) -> Option<MenuAnchor> {
        self.unanswered = self.unanswered.checked_sub(1)?;
        Some(self.place.clone())
    }
}
