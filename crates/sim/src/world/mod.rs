//! What stores and PD run in: the clock with its queue of scheduled events, the network, the
//! machines, and what is recorded of a run.

pub(crate) mod context;
pub(crate) mod event_queue;
pub(crate) mod network;
pub(crate) mod machines;
pub(crate) mod checker;
pub(crate) mod client_stats;
pub(crate) mod meters;
pub mod traffic;
pub(crate) mod disks;
