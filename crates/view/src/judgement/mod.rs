//! Judges a cluster from its view. The picture, the guide and the narrator all express these
//! judgements, so they agree.
//!
//! [`Verdict`] judges the cluster's health. [`Situation`] decides what works, which [`Outage`]
//! keeps the rest from working, and which [`Repairs`] can help. [`RegionHealth`] and
//! [`ReplicaState`] judge a Region and a replica. Start reading at `situation.rs`.

mod repairs;
mod replica_state;
mod setback;
mod situation;
mod verdict;

pub use repairs::Repairs;
pub use replica_state::{RegionHealth, ReplicaState, region_health};
pub use setback::{Setback, has_same_faults};
pub use situation::{FailingRegions, Outage, OutageCause, Situation, WaitReason};
pub use verdict::{Health, Verdict, health_text, short_reason};
pub(crate) use verdict::{
    LeadingFinding, are_replicas_coming, dead_learners, is_offline_store_stuck, table_names,
    usable_store_count,
};
