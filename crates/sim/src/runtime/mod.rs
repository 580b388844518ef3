//! The runtime of the simulation: the clock and its event queue, the network, the machines and
//! their disks, and the records of a run. Start reading at `context.rs`, whose `Context` gives
//! every handler access to all of these, then at `event_queue.rs`.

pub(crate) mod context;
pub(crate) mod event_queue;
pub(crate) mod network;
mod time_queue;
pub(crate) mod machines;
pub(crate) mod checker;
pub(crate) mod client_stats;
pub(crate) mod write_outages;
pub(crate) mod meters;
pub mod traffic;
pub(crate) mod recorder;
pub(crate) mod disks;
