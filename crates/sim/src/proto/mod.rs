//! The simulation's vocabulary, as plain data: commands and their refusals, events, and the
//! messages between stores and PD. Start reading at `command.rs` and `event/mod.rs`.

pub mod setup;
pub mod command;
pub mod refusal;
pub mod event;
pub mod decision;
pub mod message;
pub mod recorded;
pub mod fault;
pub mod placement;
pub mod policy;
pub mod replication;
pub mod setting;
pub mod config_error;
pub(crate) mod request;
pub mod file;
pub mod host;
pub(crate) mod health;
pub(crate) mod invariant;
pub mod tiup;
