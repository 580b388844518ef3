//! A *hand-in* is a student's answer to an exercise: a run file with additional lines that give the
//! student's name and the help that was used.
//!
//! ```text
//! run
//!     …
//!     student Li Ming
//!     hints 2
//!     solution shown
//! ```

use std::fmt;

use commands::words::is_invisible;

use super::{LinkError, OpenedRun, SavedRun, encode_run_link};
use crate::{Scenario, revision};

const MAX_NAME_CHARS: usize = 80;

/// The student's own statement about a run. It is not verified, and anybody can edit it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HandIn {
    /// The student's name; may be empty.
    pub student: String,
    /// The number of hints that the student asked for.
    pub hints: usize,
    /// Whether the solution was shown. In a drill this holds for each attempt after the first,
    /// because the first attempt reveals the cure.
    pub saw_solution: bool,
}

/// Normalizes a typed name for saving: one line of visible characters, with single spaces.
pub fn normalize_student_name(typed: &str) -> String {
    let is_kept = |c: &char| c.is_whitespace() || !c.is_control() && !is_invisible(*c);
    let visible: String = typed.chars().filter(is_kept).collect();
    let name = visible.split_whitespace().collect::<Vec<_>>().join(" ");
    name.chars().take(MAX_NAME_CHARS).collect::<String>().trim_end().to_owned()
}

/// Prints the lines that are appended to the run file.
impl fmt::Display for HandIn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let student = normalize_student_name(&self.student);
        if !student.is_empty() {
            writeln!(f, "    learner {student}")?;
        }
        if self.hints > 0 {
            writeln!(f, "    hints {}", self.hints)?;
        }
        if self.saw_solution {
            writeln!(f, "    solution shown")?;
        }
        Ok(())
    }
}

impl HandIn {
    /// The answer as a run file.
    pub fn to_file(&self, saved: &SavedRun) -> String {
        format!("{}{self}", saved.to_file())
    }

    /// The answer as a link. Chat programs truncate long links, so the scenario is referenced in
    /// the library if possible, and is otherwise stripped of its prose.
    ///
    /// # Errors
    /// If the link could not be opened again.
    pub fn to_link(&self, saved: &SavedRun) -> Result<String, LinkError> {
        let mut saved = saved.clone();
        if saved.scenario.deal.is_none() && revision::number_of(&saved.scenario).is_none() {
            // The scenario equals no revision in the library. It may still be one whose texts have
            // been reworded since the run was stored.
            let original =
                revision::original(&saved.scenario).filter(|original| saved.record.fits(original));
            // If not, strip its prose, but keep the title, by which the teacher recognizes it.
            let title = saved.scenario.title.clone();
            saved.scenario =
                original.unwrap_or_else(|| Scenario { title, ..saved.scenario.without_prose() });
        }
        OpenedRun::validate_link(encode_run_link(&format!("{}{self}", saved.to_short_file())))
    }
}
