//! Turns bytes into lines, JSON values and tables, whichever program wrote them.

pub(super) mod archive;
pub(super) mod encoding;
pub(super) mod json;
pub(super) mod line;
pub(super) mod source;
pub(super) mod table;
pub(super) mod units;
