//! PD's commands: pd-ctl, the HTTP API through [`curl`], and those that stop and recover PD itself.
//! Most modules have one group of pd-ctl's subcommands. Start at [`store_config`], a short one.
//!
//! [`prefix`] and [`abbreviations`] read the beginning of a line, and [`operands`] the arguments of
//! a subcommand. [`print::pd_line`] prints all commands.

pub(crate) mod abbreviations;
pub(crate) mod admin;
pub(crate) mod config;
pub(crate) mod config_change;
pub(crate) mod config_path;
pub(crate) mod config_queries;
pub(crate) mod curl;
pub(crate) mod members;
pub(crate) mod operands;
pub(crate) mod operators;
pub(crate) mod prefix;
pub(crate) mod print;
pub(crate) mod queries;
pub(crate) mod recovery;
pub(crate) mod rules;
pub(crate) mod schedulers;
pub(crate) mod store_config;
