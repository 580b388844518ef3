//! Classifies events for the user: how important each is, whether it is a failure, and which
//! release behavior decided it.

use sim::event::{BlockedReason, DestroyReason, RecoveryStage};
use sim::message::GetStoreError;
use sim::{EventKind as E, RegionId, StoreId};

use crate::words::knob::Knob;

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
/// [`Failure::Single`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Failure {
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
    pub failure: Option<Failure>,
    /// The behavior that decided the event, if releases differ in it.
    pub knob: Option<Knob>,
}

impl Significance {
    fn failed(self, failure: Failure) -> Significance {
        Significance { failure: Some(failure), ..self }
    }

    fn by(self, behavior: Knob) -> Significance {
        Significance { knob: Some(behavior), ..self }
    }
}

/// Classifies an event by its kind.
pub fn significance(kind: &E) -> Significance {
    let routine = Significance { importance: Importance::Routine, failure: None, knob: None };
    let notable = Significance { importance: Importance::Notable, ..routine };
    let major = Significance { importance: Importance::Major, ..routine };
    match kind {
        E::Commanded(_)
        | E::TiupEnded { error: None, .. }
        | E::StoreStopped(_)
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
        | E::InvariantBroken(_) => major.failed(Failure::Single),
        E::ReplicaChangeHeld { .. } => major.by(Knob::ReplicaChange),
        E::TableAvailable(_) => major.by(Knob::AvailableWhen),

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
        E::TableNotReady { .. } => notable.by(Knob::AvailableWhen),
        E::RepairBlocked { why, .. } => {
            let blocked = notable.failed(Failure::RepairBlocked(*why));
            match why {
                BlockedReason::OrphanKeptWhileUnhealthy => blocked.by(Knob::OrphanRules),
                BlockedReason::PeerDownStoreUp
                | BlockedReason::NoStoreToReplace
                | BlockedReason::NoStoreToAdd => blocked,
            }
        }
        E::ForceLeaderRefused { region, .. } => {
            notable.failed(Failure::ForceLeaderRefused(*region))
        }
        E::LearnerSkipped { .. } => {
            notable.failed(Failure::LearnerSkipped).by(Knob::LearnersOnDemotion)
        }
        E::OrphanIgnored { .. } => notable.failed(Failure::OrphanIgnored).by(Knob::OrphanedPeers),

        E::ResolveFailed { target, error, attempt, .. } => {
            // Only the first attempt is news; the retries are routine.
            let base = if *attempt == 1 { notable } else { routine };
            let failed = base.failed(Failure::Unresolved(*target));
            match error {
                GetStoreError::NotFound => failed.by(Knob::NotFound),
                GetStoreError::Tombstone => failed.by(Knob::TombstoneAnswer),
                GetStoreError::Unreachable => failed,
            }
        }
        E::RecoveryStage { stage, .. } => match stage {
            RecoveryStage::Failed => major.failed(Failure::Single),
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

        E::PdRequestFailed { .. } => routine.by(Knob::UnknownStoreReply),
        E::DemotionProposed { .. } => routine.by(Knob::LearnersOnDemotion),
        E::HeartbeatRefused { .. } => notable.by(Knob::StoredRegions),
        E::SnapshotCanceled { .. } => notable.by(Knob::SnapshotCancel),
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
        assert_eq!(entered(RecoveryStage::Failed), Some(Failure::Single));
        assert_eq!(entered(RecoveryStage::Finished), None);
    }
}
