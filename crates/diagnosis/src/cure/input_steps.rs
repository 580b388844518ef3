//! The steps that get the lists of stores and Regions which the files lack.

use super::commands::PlannedCommand;
use super::note::note;
use crate::facts::missing_input::MissingInput;

impl MissingInput {
    /// The steps that complete the input; none if nothing would.
    pub(crate) fn steps(self) -> Vec<PlannedCommand> {
        let mut steps = Vec::new();
        if self.needs_stores {
            steps.push(PlannedCommand::SaveOutput("pd-ctl store > store.json".to_owned()));
        }
        if self.needs_regions {
            steps.push(PlannedCommand::SaveOutput("pd-ctl region > region.json".to_owned()));
        }
        if steps.is_empty() && self.awaits_reports {
            steps.push(await_reports_step());
        }
        steps
    }
}

pub(crate) fn await_reports_step() -> PlannedCommand {
    PlannedCommand::by_hand(note!("step-await-reports"))
}
