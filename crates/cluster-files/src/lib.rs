//! Reads the files of a real cluster: the output of pd-ctl, SQL and TiUP, and logs.
//!
//! Start at [`Reader`], which takes the files as people save them, and returns a [`Snapshot`] of
//! what it understood. Each [`Problem`] in it is something missing or wrong in the input. For a
//! ticket, a snapshot can be *masked* (`mask`), which replaces addresses, keys and names, and
//! written as one *masked file* (`write`) that the reader accepts again. Nothing here judges the
//! cluster: the crate `diagnosis` does.

pub mod snapshot;
pub mod errors;
mod keys;
mod names;
mod stores;
pub mod topology;
pub mod problem;
pub mod read;
mod metadata;
mod write;
pub mod mask;

pub use problem::Problem;
pub use read::{Reader, decode};
pub use sim::health::log::{LogMatch, LogMessage};
pub use snapshot::{
    Config, LastError, LogPosition, RecoveryStage, Snapshot, Store, TiflashProgress,
};
