//! Turns bytes into lines, JSON values and tables. To tell where these end, `line.rs` asks `logs`
//! whether a line begins a log, and `table.rs` asks `origin` whether it is a command. `archive.rs`
//! hands each unpacked file back to the reader.

pub(super) mod archive;
pub(super) mod encoding;
pub(super) mod json;
pub(super) mod line;
pub(super) mod source;
pub(super) mod table;
pub(super) mod units;
