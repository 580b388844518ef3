//! Says what `unsafe remove-failed-stores` would do to a real cluster, before anybody types it.
//!
//! An operator has what `pd-ctl store` and `pd-ctl region` print. [`Reader`] reads it; [`Snapshot`]
//! is what was understood of it, with each [`Problem`]. [`Plan`] is what follows from it, and
//! [`Report`] says so in words.

pub mod snapshot;
mod keys;
mod names;
pub mod log;
pub mod problem;
pub mod read;
mod marks;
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
pub use log::{Message, Sighting};
pub use plan::{Plan, Verdict};
pub use problem::Problem;
pub use progress::Progress;
pub use read::{Reader, decode};
pub use report::Report;
pub use snapshot::{Config, LogPosition, RecoveryStage, Snapshot, Store, TiflashProgress};
pub use stores::{not_simulated, releases};
