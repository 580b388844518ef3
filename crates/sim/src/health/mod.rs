//! The health rules, which judge simulated and real clusters alike.
//!
//! [`Facts`] hold everything that is known of a cluster at one moment. They come from the
//! simulation ([`Cluster::facts`](crate::Cluster::facts)) or from an operator's files, which may
//! leave facts unknown. The rules report each fault that they find as a *case*. Start reading at
//! `facts.rs`, then `rules/mod.rs`.
//!
//! - [`Diagnosis::from_facts`] groups the cases into [`HealthFinding`]s, and gives the [`Health`];
//! - [`Facts::issues`] picks the cases that make it unsafe to change a table's replicas;
//! - [`recovery`] predicts the effect of unsafe recovery, and lists the reasons not to run it;
//! - [`placement`] runs PD's rule checker on the facts, to predict what PD repairs by itself.

mod finding;
mod issues;
pub mod log;
mod losses;
mod obsolete;
pub mod placement;
pub mod quorum;
pub mod recovery;
mod rules;
mod facts;
mod store_counts;

pub use crate::proto::health::{HealthIssue, HealthScope};
pub use facts::{
    Facts, FailedLookup, HIBERNATED_REPORT_MS, LeaderState, PdMismatch, PeerFacts, ProcessState,
    RecoveryFacts, RegionFacts, RoutineFacts, SchedulingFacts, SpaceState, StoreFacts,
    StoreRecordState, TableFacts,
};
pub use finding::{CheckSubject, Code, Diagnosis, Health, HealthFinding, Severity};
pub use losses::MessageLosses;
pub use quorum::has_pd_majority;
pub(crate) use rules::gets_entries;
