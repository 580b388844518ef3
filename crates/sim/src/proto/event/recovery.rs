//! The stages of unsafe recovery, PD's output for each, and why a peer may refuse to become force
//! leader.

use crate::base::ids::{Millis, PeerId, StoreId};
use crate::base::sorted::SortedMap;

/// PD's output for a stage, as logged and as printed by `unsafe remove-failed-stores show`.
/// PD: `StageOutput`; empty fields are left out of its JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StageOutput {
    pub info: String,
    /// `None` if no recovery has run. PD prints local time, `2025-05-06 10:00:00.000`.
    pub time: Option<Millis>,
    /// The tasks of each store; PD's keys look like `store 5`.
    pub actions: SortedMap<StoreId, Vec<String>>,
    /// Further lines of explanation.
    pub details: Vec<String>,
}

/// PD's stages. PD: `unsafe_recovery_controller.go`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RecoveryStage {
    /// No recovery runs, none has run.
    Idle,
    /// Waiting for every alive store's report.
    CollectReport,
    /// TiFlash learners that hold the newest log are destroyed, since they cannot lead.
    TombstoneTiFlashLearner,
    /// Leaders are forced on regions with an uncommitted merge first.
    ForceLeaderForCommitMerge,
    /// Leaders are forced on regions that cannot elect one.
    ForceLeader,
    /// Force leaders turn failed voters into learners.
    DemoteFailedVoter,
    /// Ranges that no peer holds get an empty region.
    CreateEmptyRegion,
    /// Force leaders become ordinary peers.
    ExitForceLeader,
    Finished,
    Failed,
}

impl RecoveryStage {
    /// All of them, in PD's order.
    pub const ALL: [RecoveryStage; 10] = [
        RecoveryStage::Idle,
        RecoveryStage::CollectReport,
        RecoveryStage::TombstoneTiFlashLearner,
        RecoveryStage::ForceLeaderForCommitMerge,
        RecoveryStage::ForceLeader,
        RecoveryStage::DemoteFailedVoter,
        RecoveryStage::CreateEmptyRegion,
        RecoveryStage::ExitForceLeader,
        RecoveryStage::Finished,
        RecoveryStage::Failed,
    ];

    /// The name of the stage in PD's code.
    pub fn name(self) -> &'static str {
        match self {
            RecoveryStage::Idle => "Idle",
            RecoveryStage::CollectReport => "CollectReport",
            RecoveryStage::TombstoneTiFlashLearner => "TombstoneTiFlashLearner",
            RecoveryStage::ForceLeaderForCommitMerge => "ForceLeaderForCommitMerge",
            RecoveryStage::ForceLeader => "ForceLeader",
            RecoveryStage::DemoteFailedVoter => "DemoteFailedVoter",
            RecoveryStage::CreateEmptyRegion => "CreateEmptyRegion",
            RecoveryStage::ExitForceLeader => "ExitForceLeader",
            RecoveryStage::Finished => "Finished",
            RecoveryStage::Failed => "Failed",
        }
    }

    /// Whether the stage's plans force leaders, or destroy, demote or create peers.
    pub fn changes_peers(self) -> bool {
        match self {
            RecoveryStage::Idle
            | RecoveryStage::CollectReport
            | RecoveryStage::ExitForceLeader
            | RecoveryStage::Finished
            | RecoveryStage::Failed => false,
            RecoveryStage::TombstoneTiFlashLearner
            | RecoveryStage::ForceLeaderForCommitMerge
            | RecoveryStage::ForceLeader
            | RecoveryStage::DemoteFailedVoter
            | RecoveryStage::CreateEmptyRegion => true,
        }
    }

    /// Whether a recovery has started and not yet ended.
    pub fn is_running(self) -> bool {
        match self {
            RecoveryStage::Idle | RecoveryStage::Finished | RecoveryStage::Failed => false,
            RecoveryStage::CollectReport
            | RecoveryStage::TombstoneTiFlashLearner
            | RecoveryStage::ForceLeaderForCommitMerge
            | RecoveryStage::ForceLeader
            | RecoveryStage::DemoteFailedVoter
            | RecoveryStage::CreateEmptyRegion
            | RecoveryStage::ExitForceLeader => true,
        }
    }
}

/// Why a peer refused to become force leader. TiKV: `fsm/peer.rs:on_enter_pre_force_leader`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ForceLeaderRefusal {
    /// The peer knows no members yet.
    NotInitialized,
    AlreadyLeader,
    /// The peer hears from a leader whose lease may still hold.
    LeaderLease,
    /// The voters that are alive still form a quorum.
    HasQuorum,
    /// The peer may not vote for itself.
    CannotCampaign,
    /// A vote was refused, or came from a peer that should be dead.
    VoteFailed {
        /// The live voters, all of which have to grant their vote.
        alive: Vec<PeerId>,
        why: VoteError,
    },
}

/// Why the election of a force leader failed. TiKV: `fsm/peer.rs:check_force_leader`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum VoteError {
    /// The peer is a follower again, because it saw a higher term.
    NotCandidate,
    /// This voter has a newer log, or has voted for another.
    Rejected(PeerId),
    /// An answer came from a peer on a store that was declared failed.
    Unexpected { from: PeerId, granted: bool },
}
