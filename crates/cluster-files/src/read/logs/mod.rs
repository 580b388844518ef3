//! Reads the logs of TiKV, TiFlash, PD and TiDB. Start at `log.rs`.

pub(super) mod log;
pub(super) mod log_counts;
pub(super) mod log_details;
pub(super) mod log_errors;
pub(super) mod log_heartbeats;
pub(super) mod log_line;
pub(super) mod log_merge;
pub(super) mod log_offline_repair;
pub(super) mod log_recovered;
pub(super) mod log_restarts;
pub(super) mod log_sources;
pub(super) mod log_unexplained;
