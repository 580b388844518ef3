//! An answer to an exercise: a run with lines that say who hands it in, and with which help.
//!
//! ```text
//! run
//!     …
//!     learner Li Ming
//!     hints 2
//!     solution shown
//! ```

use std::fmt;

use commands::words::is_invisible;

use super::{LinkError, Opened, Saved, encode};
use crate::{Scenario, revision};

/// The longest name of a learner, in characters.
const LONGEST_NAME: usize = 80;

/// The learner's statement about a run. Anybody can edit it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HandIn {
    /// The learner's name; may be empty.
    pub learner: String,
    pub hints: usize,
    /// In a drill it marks each attempt after the first, which has shown what helps.
    pub saw_solution: bool,
}

/// A learner's name as it is saved: one line of visible characters, with single spaces.
pub fn learner_name(typed: &str) -> String {
    let is_kept = |c: &char| c.is_whitespace() || !c.is_control() && !is_invisible(*c);
    let visible: String = typed.chars().filter(is_kept).collect();
    let name = visible.split_whitespace().collect::<Vec<_>>().join(" ");
    name.chars().take(LONGEST_NAME).collect::<String>().trim_end().to_owned()
}

/// The lines of the run file.
impl fmt::Display for HandIn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let learner = learner_name(&self.learner);
        if !learner.is_empty() {
            writeln!(f, "    learner {learner}")?;
        }
        if 0 < self.hints {
            writeln!(f, "    hints {}", self.hints)?;
        }
        if self.saw_solution { writeln!(f, "    solution shown") } else { Ok(()) }
    }
}

impl HandIn {
    /// The answer as a run file.
    pub fn file(&self, saved: &Saved) -> String {
        format!("{}{self}", saved.file())
    }

    /// The answer as a link. Chats cut long links, so an author's scenario goes without its prose.
    ///
    /// # Errors
    /// If the link could not be opened again.
    pub fn link(&self, saved: &Saved) -> Result<String, LinkError> {
        let mut saved = saved.clone();
        if revision::of(&saved.scenario).is_none() {
            // A stored run has the wording of the version that saved it.
            let original = revision::original(&saved.scenario).filter(|it| saved.record.fits(it));
            let title = saved.scenario.title.clone();
            saved.scenario =
                original.unwrap_or_else(|| Scenario { title, ..saved.scenario.without_prose() });
        }
        Opened::checked(encode(&format!("{}{self}", saved.short_file())))
    }
}
