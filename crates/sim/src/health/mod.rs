//! The one set of rules that judges a cluster, simulated or real.
//!
//! [`Facts`] are what is known of a cluster at one moment. They come from the simulation
//! ([`Cluster::facts`](crate::Cluster::facts)) or from an operator's files, and a fact that
//! was not given is unknown in its type. The rules report each case that they find:
//!
//! - [`Diagnosis::of`] groups the cases into [`Observation`]s, and gives the [`Health`];
//! - [`Facts::issues`] picks those that speak against changing a table's replicas;
//! - [`recovery`] says what unsafe recovery would do, and what forbids it;
//! - [`placement`] runs PD's rule checker on the facts, to see what PD repairs by itself.

mod finding;
mod issues;
pub mod log;
pub mod placement;
pub mod quorum;
pub mod recovery;
mod rules;
mod facts;

pub use crate::proto::health::{HealthIssue, Scope};
pub use facts::{
    Facts, InPd, Leader, Lookup, PeerFacts, Process, Record, RecoveryFacts, RegionFacts,
    Scheduling, Space, StoreFacts, TableFacts,
};
pub use finding::{Code, Diagnosis, Health, Observation, Severity, Subject};
