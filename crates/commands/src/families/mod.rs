//! The commands themselves. A *family* is the commands of one tool, and has one folder. Start at
//! [`simulator::clients`], a short module with all the usual parts:
//!
//! - a table `SYNTAX`, whose rows drive parsing, completion, `help` and "did you mean";
//! - a table `OFFERS` of menu items;
//! - functions that parse and print the arguments.
//!
//! Rows name their texts by keys of the crate `text`.
//!
//! The families do not know each other, except that [`pd`] and [`tiup`] read [`files`], and
//! [`host`] takes the flags of `tiup cluster exec` from [`tiup`].

pub(crate) mod files;
pub(crate) mod host;
pub(crate) mod pd;
pub(crate) mod simulator;
pub(crate) mod sql;
pub(crate) mod tiup;
