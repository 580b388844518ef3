//! Classifies events for the user: how important each is, whether it is a failure, and which
//! release behavior decided it.

use sim::event::{BlockedReason, DestroyReason, OperatorEnd, RecoveryStage};
use sim::message::GetStoreError;
use sim::{Cluster, Event, EventKind as E, RegionId, StoreId};

use crate::words::behavior::ReleaseBehavior;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Importance {
    /// The ordinary work of a cluster.
    Routine,
    /// A change of state that an operator would want to know of.
    Notable,
    /// A command, a failure, or the end of one.
    Major,
}

/// A kind of failure. The timeline marks only the first of equal failures, but every
/// [`EventFailure::Single`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EventFailure {
    /// A failure that does not repeat.
    Single,
    /// This store's address cannot be resolved.
    Unresolved(StoreId),
    /// PD cannot repair a region for this reason.
    RepairBlocked(BlockedReason),
    /// Unsafe recovery kept a failed store's learner as a member.
    LearnerSkipped,
    /// PD left an orphaned learner out of the demotion list.
    OrphanIgnored,
    /// A peer of this region did not become force leader.
    ForceLeaderRefused(RegionId),
}

/// The classification of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Significance {
    pub importance: Importance,
    pub failure: Option<EventFailure>,
    /// The behavior that decided the event, if releases differ in it.
    pub behavior: Option<ReleaseBehavior>,
}

impl Significance {
    fn with_failure(self, failure: EventFailure) -> Significance {
        Significance { failure: Some(failure), ..self }
    }

    fn decided_by(self, behavior: ReleaseBehavior) -> Significance {
        Significance { behavior: Some(behavior), ..self }
    }
}

/// Whether the list of events shows an event. Elections and PD's operators are too many to be
/// notable, which would stop the clock at each. But they are how a cluster responds to an action.
pub fn is_listed(event: &Event) -> bool {
    match &event.kind {
        E::BecameLeader { .. } => event.at >= Cluster::STARTUP_END,
        E::OperatorCreated { .. } => true,
        E::OperatorEnded { status, .. } => *status != OperatorEnd::Success,
        kind => significance(kind).importance >= Importance::Notable,
    }
}

/// Classifies an event by its kind.
pub fn significance(kind: &E) -> Significance {
    let routine = Significance { importance: Importance::Routine, failure: None, behavior: None };
    let notable = Significance { importance: Importance::Notable, ..routine };
    let major = Significance { importance: Importance::Major, ..routine };
    match kind {
        E::Commanded(_)
        | E::TiupEnded { error: None, .. }
        | E::StoreStopped(..)
        | E::StorePaused(_)
        | E::DiskUsageChanged { .. }
        | E::StoreWaitsForPd(_)
        | E::StoreResumed(_)
        | E::PdLeaderLost
        | E::PdLeaderElected
        | E::StoreForgotten(_)
        | E::StoreReplaced { .. }
        | E::StoreErased(_)
        | E::RegionCacheReset
        | E::ForceLeaderEntered { failed_store_runs: Some(_), .. }
        | E::ReplicaRuleSet { .. } => major,
        E::StorePanicked { .. }
        | E::DiskLost(_)
        | E::EntriesLost { .. }
        | E::StoreStartFailed { .. }
        | E::SplitBrain { .. }
        | E::EmptyRegionCreated(_)
        | E::TiupEnded { error: Some(_), .. }
        | E::InvariantBroken(_) => major.with_failure(EventFailure::Single),
        E::ReplicaChangeHeld { .. } => major.decided_by(ReleaseBehavior::ReplicaChange),
        E::TableAvailable(_) => major.decided_by(ReleaseBehavior::AvailableWhen),

        E::StoreStarted(_)
        | E::RegionSplit { .. }
        | E::MergePrepared { .. }
        | E::RegionsMerged { .. }
        | E::MergeRolledBack { .. }
        | E::SplitRefused { .. }
        | E::TombstoneRefused { .. }
        | E::StoreStatusChanged { .. }
        | E::StoreRegistered(_)
        | E::TombstoneKept(_)
        | E::DrStateSwitched { .. }
        | E::MaxReplicasSet(_)
        | E::PeerDown { .. }
        | E::TableDropped { .. }
        | E::TableDestroyed { .. } => notable,
        E::TableNotReady { .. } => notable.decided_by(ReleaseBehavior::AvailableWhen),
        E::RepairBlocked { why, .. } => {
            let blocked = notable.with_failure(EventFailure::RepairBlocked(*why));
            match why {
                BlockedReason::OrphanKeptWhileUnhealthy => {
                    blocked.decided_by(ReleaseBehavior::OrphanRules)
                }
                BlockedReason::PeerDownStoreUp
                | BlockedReason::NoStoreToReplace
                | BlockedReason::NoStoreToAdd => blocked,
            }
        }
        E::ForceLeaderRefused { region, .. } => {
            notable.with_failure(EventFailure::ForceLeaderRefused(*region))
        }
        E::LearnerSkipped { .. } => notable
            .with_failure(EventFailure::LearnerSkipped)
            .decided_by(ReleaseBehavior::LearnersOnDemotion),
        E::OrphanIgnored { .. } => notable
            .with_failure(EventFailure::OrphanIgnored)
            .decided_by(ReleaseBehavior::OrphanedPeers),

        E::ResolveFailed { target, error, attempt, .. } => {
            // Only the first attempt is news; the retries are routine.
            let base = if *attempt == 1 { notable } else { routine };
            let failed = base.with_failure(EventFailure::Unresolved(*target));
            match error {
                GetStoreError::NotFound => failed.decided_by(ReleaseBehavior::NotFound),
                GetStoreError::Tombstone => failed.decided_by(ReleaseBehavior::TombstoneAnswer),
                GetStoreError::Unreachable => failed,
            }
        }
        E::RecoveryStage { stage, .. } => match stage {
            RecoveryStage::Failed => major.with_failure(EventFailure::Single),
            RecoveryStage::Finished => major,
            RecoveryStage::Idle
            | RecoveryStage::CollectReport
            | RecoveryStage::TombstoneTiFlashLearner
            | RecoveryStage::ForceLeaderForCommitMerge
            | RecoveryStage::ForceLeader
            | RecoveryStage::DemoteFailedVoter
            | RecoveryStage::CreateEmptyRegion
            | RecoveryStage::ExitForceLeader => notable,
        },
        E::PeerDestroyed { why, .. } => match why {
            DestroyReason::Recovery => notable,
            DestroyReason::Removed | DestroyReason::NotAMember | DestroyReason::Merged => routine,
        },

        E::PdRequestFailed { .. } => routine.decided_by(ReleaseBehavior::UnknownStoreReply),
        E::DemotionProposed { .. } => routine.decided_by(ReleaseBehavior::LearnersOnDemotion),
        E::HeartbeatRefused { .. } => notable.decided_by(ReleaseBehavior::StoredRegions),
        E::SnapshotCanceled { .. } => notable.decided_by(ReleaseBehavior::SnapshotCancel),
        _ => routine,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_recovery_that_failed_is_a_failure() {
        let entered =
            |stage| significance(&E::RecoveryStage { stage, step: 1, output: None }).failure;
        assert_eq!(entered(RecoveryStage::Failed), Some(EventFailure::Single));
        assert_eq!(entered(RecoveryStage::Finished), None);
    }
}
