//! Turns bytes into lines, JSON values and tables. Start at `line`, which tells by a line's
//! beginning whether it is one of those, a command, or a `log_line`.

pub(super) mod crash;
pub(super) mod encoding;
pub(super) mod json;
pub(super) mod line;
pub(super) mod log_grammar;
pub(super) mod log_line;
pub(super) mod source;
pub(super) mod table;
pub(super) mod units;
