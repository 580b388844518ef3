//! What is said, as data: commands and their refusals, events, messages between stores and PD, and
//! the small types that these carry. No behaviour of a cluster is here.

pub mod setup;
pub mod command;
pub mod refusal;
pub mod event;
pub mod message;
pub mod fault;
pub mod placement;
pub mod policy;
pub mod replication;
pub mod setting;
pub mod config_fault;
pub(crate) mod request;
pub mod file;
pub mod host;
pub(crate) mod health;
pub(crate) mod invariant;
pub mod tiup;
