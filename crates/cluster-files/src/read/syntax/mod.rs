//! Turns bytes into lines, JSON values and tables. `line.rs` knows how each program's lines begin,
//! and `archive.rs` hands each unpacked file back to the reader.

pub(super) mod archive;
pub(super) mod encoding;
pub(super) mod json;
pub(super) mod line;
pub(super) mod source;
pub(super) mod table;
pub(super) mod units;
