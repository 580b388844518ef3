//! Judges a cluster from its view. The picture, the guide and the narrator all express these
//! judgements, so they agree.
//!
//! An [`Explanation`] says what is wrong, why, and what repairs it. [`Verdict`] is the gravest one
//! in a few words. [`Situation`] decides what works, and what the cluster waits for.
//! [`RegionHealth`] and [`ReplicaState`] judge a Region and a replica. Start reading at
//! `explanation/mod.rs`.

mod explanation;
mod placement;
mod replica_state;
mod rules;
mod setback;
mod situation;
mod verdict;

pub use explanation::{
    Cause, Explanation, Harm, LinkTrouble, Priority, RecoveryBug, Repair, StoreTrouble, Subject,
    TiflashHarm,
};
pub use replica_state::{RegionHealth, ReplicaState, region_health, worst_regions};
pub use rules::UnmetRule;
pub use setback::{Setback, has_same_faults};
pub use situation::{FailingRegions, Outage, OutageKind, Situation, WaitReason};
pub use verdict::{Health, Verdict, health_text, short_reason};

pub(crate) use explanation::{
    command_request, listed_causes, matching_stores, pd_causes, pd_recover_requests,
    placement_cause, recovery_causes, setting_cause, stage_causes,
};
pub(crate) use placement::{
    are_replicas_coming, can_replace_member, dead_learners, is_being_changed, is_placing_replicas,
    moves_replicas, usable_store_count,
};
