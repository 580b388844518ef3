//! The lines of a run file that bring back its sender's screen: what was shown, and the rest of a
//! clicked action that was still waiting.
//!
//! ```text
//! run
//!     …
//!     at 20s wait until store 1 is Disconnected
//!     until 25s
//!     view open 60
//!     view both
//!     then pd-ctl unsafe remove-failed-stores 1,2
//! ```
//!
//! They are no part of the run's record. So a replay and the judge of an exercise ignore them, and
//! an answer, which is written from the record, has none.

use std::fmt;

use commands::words::Words;

use super::{LinkError, OpenedRun, SavedRun, encode_run_link, file, outcome};
use crate::run::Run;
use crate::run::record::{RunInput, RunRecord};

/// The keyword of a line about what is shown.
pub(super) const VIEW: &str = "view";

/// The keyword of a waiting command.
pub(super) const THEN: &str = "then";

/// What the page needs, beyond a run, to show it as its sender saw it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedScreen {
    /// The words of each `view` line. Only the page, which knows the views, interprets them.
    pub view: Vec<String>,
    /// The commands and waits that follow once the run's last wait is over.
    pub waiting: Vec<RunInput>,
}

impl SavedScreen {
    /// The run file of `saved` with this screen.
    pub fn to_file(&self, saved: &SavedRun) -> String {
        format!("{}{self}", saved.to_file())
    }

    /// The link to `saved` with this screen. It includes the outcome if `run` has reached the end
    /// of the record.
    ///
    /// # Errors
    /// If the link could not be opened again.
    pub fn to_link(&self, saved: &SavedRun, run: &Run) -> Result<String, LinkError> {
        self.to_link_with_outcome(saved, run, &saved.record)
    }

    /// The link to `saved`, with the outcome of `run` if that has reached the end of `record`.
    pub(crate) fn to_link_with_outcome(
        &self,
        saved: &SavedRun,
        run: &Run,
        record: &RunRecord,
    ) -> Result<String, LinkError> {
        let outcome = outcome::format_outcome(run, record);
        let text = format!("{}{self}{outcome}", saved.to_short_file());
        OpenedRun::validate_link(encode_run_link(&text))
    }

    /// Like [`SavedRun::to_link`], but with this screen.
    pub fn to_link_without_outcome(&self, saved: &SavedRun) -> String {
        encode_run_link(&format!("{}{self}", saved.to_short_file()))
    }

    /// The words that follow `then` for a waiting input.
    pub fn format_waiting(input: &RunInput) -> String {
        file::format_input(input)
    }

    /// The reverse of [`SavedScreen::format_waiting`].
    pub fn parse_waiting(words: &str) -> Option<RunInput> {
        file::parse_command_input(1, words, Words::new(1, words)).ok()
    }
}

/// Prints the lines that are appended to the run file.
impl fmt::Display for SavedScreen {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for words in &self.view {
            writeln!(f, "    {VIEW} {words}")?;
        }
        for input in &self.waiting {
            writeln!(f, "    {THEN} {}", SavedScreen::format_waiting(input))?;
        }
        Ok(())
    }
}
