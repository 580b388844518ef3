//! Scenario files, the built-in library of scenarios, and the runner that takes several simulated
//! clusters through one script in lock-step.
//!
//! A [`Scenario`] is an initial cluster and steps of commands, which the crate `commands` parses.
//! A [`Run`] applies each command to every cluster at the same simulated instant, and a
//! [`RunRecord`] of its inputs is enough to replay it. A [`SavedRun`] stores that record as a file
//! or a link. [`divergence`] finds the first difference between two clusters. Start reading at
//! [`Scenario`], then [`Run`].
//!
//! This crate uses no screen, clock or file system: a scenario arrives as text.

mod file;
pub mod library;
pub mod migration;
mod real;
mod release_note;
pub mod revision;

pub mod divergence;
mod run;

mod link;

pub use commands::{
    Bound, Candidate, Completion, Condition, DEFAULT_LIMIT_MS, LineFilter, Measure, Names,
    ParseError, Problem, Query, Request, Wait, complete, help_first, is_commented_command, is_real,
    parse, pasted,
};
pub use divergence::{Comparison, Divergence};
pub mod story {
    //! The parts of a scenario that tell a story or teach: see `docs/scenario-format.md`.
    pub use crate::file::{Ban, Choice, Criterion, InputMode, Prediction, Response, Role, Rules};
    pub use crate::file::{Cause, Exercise, Expectation, Health, Look, Subject};
}
pub mod variant {
    //! The variants of a scenario file that has `vary` lines.
    pub use crate::file::variant::{mix, varies, with_variant};
}
pub use file::{Check, FileError, Line, MAX_FILE_BYTES, Releases, Scenario, Step, Text};
pub use file::{Claim, FIRST_ELECTIONS, LineCheck};
pub use link::{HandIn, course_in_link, file_in_link, learner_name, link_of_course, link_of_file};
pub use link::{
    LinkError, MAX_LINK_CHARS, MAX_LINK_TEXT_BYTES, MOST_WORLDS, Opened, QueryError,
    RecordedOutcome, Saved, moment,
};
pub use release_note::{is_unknown_release, release_named, release_note};
pub use run::record::{ClusterConfig, Input, Record, Replay, RunInput};
pub use run::{Attempt, Issued, Observer, Origin, Outcome, Run, RunLimit, Target, Waiting, World};
pub use run::{Blame, Foul, Harm, Settling, holds, is_change, measured};
