//! Draws the close view of one Region: its replicas, their Raft logs, and the application that uses
//! it.

pub(super) mod application;
pub(super) mod log_summary;
pub(super) mod log_window;
pub(super) mod mechanisms;
pub(super) mod region_detail;
pub(super) mod role_notes;
pub(super) mod still_log;
