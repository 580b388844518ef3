//! The one set of rules that judges a cluster, simulated or real.
//!
//! A [`Snapshot`] holds what is known of a cluster at one moment. It comes from the simulation
//! ([`Cluster::snapshot`](crate::Cluster::snapshot)) or from an operator's files, and a fact that
//! was not given is unknown in its type. The rules report each case that they find:
//!
//! - [`Diagnosis::of`] groups the cases into [`Observation`]s, and gives the [`Health`];
//! - [`Snapshot::issues`] picks those that speak against changing a table's replicas;
//! - [`recovery`] says what unsafe recovery would do, and what forbids it;
//! - [`placement`] runs PD's rule checker on the snapshot, to see what PD repairs by itself.

mod finding;
mod issues;
pub mod log;
pub mod placement;
pub mod quorum;
pub mod recovery;
mod rules;
mod snapshot;

pub use finding::{Code, Diagnosis, Health, Observation, Severity, Subject};
pub use snapshot::{
    InPd, Leader, Lookup, PeerFacts, Process, Record, RecoveryFacts, RegionFacts, Scheduling,
    Snapshot, Space, StoreFacts, TableFacts,
};
