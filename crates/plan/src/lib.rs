//! Says what `unsafe remove-failed-stores` would do to a real cluster, before anybody types it.
//!
//! An operator has what `pd-ctl store` and `pd-ctl region` print. [`Reader`] reads it; [`Snapshot`]
//! is what was understood of it, with each [`Problem`]. [`Plan`] is what follows from it, and
//! [`Report`] says so in words.

pub mod snapshot;
pub mod problem;
pub mod read;
mod write;
mod mask;
pub mod plan;
mod stores;
pub mod quorum;
pub mod bring_back;
pub mod tables;
pub mod rehearsal;
pub mod forecast;
pub mod tolerance;
pub mod warning;
pub mod commands;
mod shell;
pub mod tiflash;
pub mod progress;
pub mod report;

pub use forecast::Forecast;
pub use plan::{Plan, Verdict};
pub use problem::Problem;
pub use progress::Progress;
pub use read::Reader;
pub use report::Report;
pub use snapshot::{LogPosition, RecoveryStage, Snapshot, Store};
pub use stores::{not_simulated, releases};
