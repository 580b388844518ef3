//! A whole line, whichever family it belongs to. [`catalog`] joins the families' tables.
//!
//! Start at [`parse`], which splits off [`pipes`] and lets [`lookup`] find the command's row. In
//! the other direction, [`print`](mod@print) turns a request into its line, and [`recognize`] finds
//! its row. [`pasted`] splits a longer text into lines, and [`invocation`] reads a line that is
//! meant for a real cluster. [`named`] reads and prints lines with the user's names for the nodes.

pub(crate) mod catalog;
pub(crate) mod describe;
pub(crate) mod help_topic;
pub(crate) mod invocation;
pub(crate) mod jq;
pub(crate) mod lookup;
pub(crate) mod named;
pub(crate) mod parse;
pub(crate) mod pasted;
pub(crate) mod pipes;
pub(crate) mod print;
pub(crate) mod recognize;
