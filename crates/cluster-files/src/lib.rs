//! Reads the files of a real cluster: the output of pd-ctl, SQL and TiUP, and logs.
//!
//! [`Reader`] takes them as people save them. [`Snapshot`] is what was understood, with each
//! [`Problem`]. A snapshot can be masked and written again, for a ticket. Nothing here judges the
//! cluster: the crate `diagnosis` does.

pub mod snapshot;
pub mod errors;
mod keys;
mod names;
mod stores;
pub mod problem;
pub mod read;
mod marks;
mod write;
pub mod mask;

pub use problem::Problem;
pub use read::{Reader, decode};
pub use sim::health::log::{Message, Sighting};
pub use snapshot::{Config, LogPosition, RecoveryStage, Snapshot, Store, TiflashProgress};
