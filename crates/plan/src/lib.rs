//! Diagnoses a real cluster, and says what `unsafe remove-failed-stores` would do to it.
//!
//! An operator has the output of pd-ctl and SQL, and logs. [`Reader`] reads them; [`Snapshot`] is
//! what was understood, with each [`Problem`]. The rules of [`sim::diagnosis`] judge it, and
//! [`Report`] holds their findings with evidence and cures, and the [`Plan`] of a recovery.
//! [`before`] says whether a command is safe. [`lines`], [`sheet`], [`json`] and
//! [`plan_json`] only show the report.

pub mod snapshot;
mod keys;
mod names;
pub mod problem;
pub mod read;
mod marks;
mod write;
mod mask;
pub mod plan;
mod stores;
pub mod bring_back;
pub mod tables;
pub mod rehearsal;
pub mod forecast;
pub mod tolerance;
pub mod warning;
pub mod commands;
mod shell;
mod tiflash;
pub mod progress;
mod facts;
mod steps;
pub mod waits;
pub mod findings;
pub mod before;
pub mod report;
pub mod lines;
pub mod sheet;
pub mod json;
pub mod plan_json;

pub use forecast::Forecast;
pub use plan::{Plan, Verdict};
pub use problem::Problem;
pub use progress::Progress;
pub use read::{Reader, decode};
pub use report::{Options, Report};
pub use sheet::Sheet;
pub use sim::diagnosis::log::{Message, Sighting};
pub use snapshot::{Config, LogPosition, RecoveryStage, Snapshot, Store, TiflashProgress};
pub use steps::{sets, start_again};
pub use stores::{not_simulated, releases};
