//! Scenario files, the built-in library of scenarios, and the runner that takes several simulated
//! clusters through one script in lock-step.
//!
//! A [`Scenario`] is an initial cluster and steps of commands, which the crate `commands` parses.
//! A [`Run`] applies each command to every cluster at the same simulated instant, and a
//! [`RunRecord`] of its inputs is enough to replay it. A [`SavedRun`] stores that record as a file
//! or a link. [`divergence`] finds the first difference between two clusters. Start reading at
//! [`Scenario`], then [`Run`].
//!
//! From the bottom up: [`migration`] updates old formats, `file` parses a scenario, [`library`] and
//! [`revision`] have the built-in ones, [`deal`] places a drill on a user's cluster, `run` plays
//! and judges a scenario, `link` saves a run, and `renaming` replaces a user's names in it.
//!
//! This crate uses no screen, clock or file system: a scenario arrives as text.

mod bilingual;
mod course_ids;
pub mod deal;
mod file;
mod file_error;
pub mod incidents;
pub mod library;
pub mod listing;
pub mod migration;
mod real_commands;
mod release_note;
pub mod revision;
pub mod withdrawn;

pub mod divergence;
mod run;

mod link;

mod renaming;

pub use commands::{
    Bound, Candidate, ClusterMeasure, Completion, CompletionNames, Condition, DEFAULT_LIMIT_MS,
    LineFilter, NodeNames, ParseError, Problem, Process, Query, Request, Wait, complete,
    is_commented_command, is_real, lesson_help, parse, print_for_cluster, split_pasted,
};
pub use divergence::{Divergence, DivergenceFinder};
pub mod story {
    //! The parts of a scenario that tell a story or teach: see `docs/scenario-format.md`.
    pub use crate::file::{
        Ban, ConditionalHint, Criterion, ExerciseRules, InputMode, Prediction, PredictionChoice,
        StepRole,
    };
    pub use crate::file::{CauseStep, Dial, DialMistake, GoalName};
    pub use crate::file::{
        Exercise, Expectation, IncidentCause, SceneSpec, SceneSubject, StatedHealth, StoryLayout,
    };
}
pub mod variant {
    //! The variants of a scenario file that has `vary` lines.
    pub use crate::file::variant::{has_variants, split_mix64, with_variant};
}
pub use bilingual::Text;
pub use file::variant::is_comment;
pub use file::{
    Claim, ConditionCheck, FIRST_ELECTIONS, KeptReplicas, LineCheck, Releases, ReplicaKind,
    Scenario, Step, StepLine,
};
pub use file_error::{FileError, MAX_FILE_BYTES};
pub use link::{
    HandIn, course_from_link, course_to_link, file_from_link, file_to_link, normalize_student_name,
    without_comments,
};
pub use link::{
    LinkError, MAX_CLUSTERS, MAX_LINK_CHARS, MAX_LINK_TEXT_BYTES, OpenedRun, QueryError,
    RecordedOutcome, SavedRun, SavedScreen, parse_moment,
};
pub use release_note::{is_unknown_release, release_named, release_note};
pub use renaming::RenamedRun;
pub use run::record::{
    ClusterConfig, ExerciseStatus, RecordedInput, Replay, RunInput, RunRecord, can_continue_in,
};
pub use run::{
    ActiveWait, Attempt, ClusterTarget, ConsoleOutcome, IssuedRequest, Observer, RequestOrigin,
    Run, RunLimit, SimulatedCluster,
};
pub use run::{
    AttemptSettler, Blame, Harm, Hazard, PdSettings, StartMismatch, begins_repair, changes_cluster,
    holds, measure_value,
};

/// The start of the ID of each scenario that a search writes.
pub const FINDING_ID_PREFIX: &str = "found-";
