//! A snapshot of a cluster at one time: its stores, Regions, settings and log messages.
//!
//! Start at [`Snapshot`]. The crate `cluster-files` reads one from a real cluster's files, and
//! `diagnosis` makes one of a simulated cluster. Each [`Problem`] in it is something missing or
//! wrong in the input. For a ticket, a snapshot can be *masked* ([`mask`]), which replaces
//! addresses, keys and names. Nothing here judges the cluster: `diagnosis` does.

mod snapshot;
pub mod created_regions;
pub mod errors;
pub mod keys;
mod names;
mod stores;
pub mod topology;
pub mod topology_files;
pub mod planned_nodes;
pub mod problem;
mod partial_list;
mod content_kind;
pub mod archive_limits;
mod stored;
mod placeholder;
pub mod mask;

pub use partial_list::PartialList;
pub use placeholder::{NEW_HOST, Placeholder};
pub use problem::Problem;
pub use sim::health::log::{LogMatch, LogMessage};
pub use snapshot::{
    Config, LastError, LogPosition, MAX_AGE_MS, RecoveryStage, Snapshot, Store, TiflashProgress,
};

/// Stands in a log message for a store whose ID the text does not give. No real store has this ID.
pub const UNNAMED_STORE: sim::StoreId = sim::StoreId(0);
