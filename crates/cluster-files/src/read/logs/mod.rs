//! Reads the logs of TiKV, TiFlash, PD and TiDB. Start at `log.rs`, which scans lines in the order
//! of their writing.
//!
//! Files do not always have that order. `log_sources` scans each log as it comes, and keeps a
//! `log_copy`. At the end, `log_rotation` scans the copies again where `log_order` or the names of
//! the files call for another order. `log_integrity` says whether a log is whole.

pub(super) mod log;
pub(super) mod log_copy;
pub(super) mod log_counts;
pub(super) mod log_details;
pub(super) mod log_errors;
pub(super) mod log_heartbeats;
pub(super) mod log_integrity;
pub(super) mod log_merge;
pub(super) mod log_offline_repair;
pub(super) mod log_order;
pub(super) mod log_recovered;
pub(super) mod log_restarts;
pub(super) mod log_rotation;
pub(super) mod log_sources;
pub(super) mod log_tiflash;
pub(super) mod log_unexplained;
