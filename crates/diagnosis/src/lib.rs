//! Says what is wrong with a cluster, what cures it, and whether a command is safe.
//!
//! Start at [`Report::new`]. The input is a [`cluster_snapshot::Snapshot`], read from a cluster's
//! files. The crate has layers, and each uses only the earlier ones:
//!
//! 1. [`facts`] hands the snapshot to the rules of [`sim::health`], and has the shared judgements.
//! 2. [`cure`] has the commands, waits and gates that cures consist of, and their last check.
//! 3. [`recovery`] predicts the effect of `unsafe remove-failed-stores`, and gives stores up.
//!    [`survival`] says what failures a running cluster, or the plan of one, would survive.
//! 4. [`findings`] gives each result of the rules its evidence, its causes and its cures.
//! 5. [`report`] holds it all, and prints it as text, JSON or a script.
//! 6. [`before`] says whether a command is safe, and [`simulated`] gives a simulated cluster the
//!    same cures.

pub mod words;
mod releases;
pub mod setup;
pub mod facts;
pub mod cure;
pub mod recovery;
pub mod survival;
pub mod findings;
pub mod report;
pub mod before;
pub mod simulated;

pub use recovery::forecast::Forecast;
pub use recovery::plan::{FailurePlan, MajorityVerdict};
pub use recovery::progress::RecoveryProgress;
pub use recovery::steps::{bring_back_sets, bring_back_steps};
pub use releases::{not_simulated_reason, releases_to_simulate};
pub use report::plan_report::PlanReport;
pub use report::{Report, ReportOptions};
