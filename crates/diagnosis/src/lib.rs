//! Says what is wrong with a cluster, what cures it, and whether a command is safe.
//!
//! Start at [`Report::new`].
//! The input is a [`cluster_snapshot::Snapshot`], read from a cluster's files. [`facts`] hands
//! it to the rules of [`sim::health`], and [`findings`] gives each of their results its evidence,
//! its causes and its cures, whose steps are in [`cure`]. [`recovery`] predicts the effect of
//! `unsafe remove-failed-stores`, and [`before`] says whether a command is safe. A [`Report`] holds
//! it all. [`simulated`] gives a simulated cluster the same cures.

pub mod words;
pub mod facts;
mod releases;
pub mod setup;
pub mod cure;
pub mod recovery;
pub mod findings;
pub mod before;
pub mod report;
pub mod simulated;

pub use recovery::forecast::Forecast;
pub use recovery::plan::{FailurePlan, MajorityVerdict};
pub use recovery::progress::RecoveryProgress;
pub use recovery::steps::{bring_back_sets, bring_back_steps};
pub use releases::{not_simulated_reason, releases_to_simulate};
pub use report::plan_report::PlanReport;
pub use report::{Report, ReportOptions};
