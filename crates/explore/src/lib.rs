//! Questions that take many runs: how does a run end in every release ([`Comparison`]), and which
//! run ends differently in two ([`Search`])?
//!
//! Both reduce a run to its [`RunOutcome`], repeat it with other seeds to rule out chance, and find
//! the deciding release behavior by switching behaviors one at a time. The random sweep of
//! `sim-checks` shares the generator of runs ([`script`]) and the shrinker ([`shrink`]).
//! [`dial`] plays a scenario at each value of its dial. A [`ReleaseReport`] says which of the
//! library's incidents affect a release.
//!
//! From the bottom up, read [`script`], then `outcome.rs`, which defines how a run can end, and
//! then `comparison` or `search`. A [`Host`] supplies the threads, and shows the progress.

mod comparison;
mod deciding;
pub mod dial;
mod fix;
mod host;
mod idle_time;
mod outcome;
mod outcome_cache;
mod reduce;
mod release_report;
pub mod script;
mod search;
pub mod shrink;
mod rerun;

pub use comparison::{
    AnswerBar, AnswerRow, Boundary, Comparison, HarmQuestion, ProvisionalComparison, ReleaseAnswer,
    ReleaseGroup, is_lts,
};
pub use deciding::DecidingBehaviors;
pub use fix::{Fix, FixChange};
pub use host::{ComparisonProgress, ComparisonStage, ExploreProgress, Host, OneCore};
pub use outcome::{HarmKind, OutcomeFact, RunOutcome, Settling};
pub use release_report::{
    AffectedStatus, IncidentAnswer, ReleaseReport, UpgradeEffect, known_release,
    unknown_release_text,
};
pub use rerun::{Rerun, current_facts};
pub use search::{Search, SearchFinding, SearchGoal, step_title};
