//! The messages between stores and PD. Among themselves, stores exchange raft-rs's messages.

use std::sync::Arc;

use crate::base::disk::DiskSpace;
use crate::base::ids::{EventId, PeerId, RegionId, StoreId};
use crate::base::region::{Key, Peer, Region, RegionEpoch};
use crate::proto::replication::DrStatus;

/// A region leader's report to PD: every 60 s, and at once when leader or membership changed.
/// kvproto: `pdpb.RegionHeartbeatRequest`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegionHeartbeat {
    /// Range, epoch and members as the leader has applied them.
    pub region: Arc<Region>,
    pub leader: Peer,
    pub term: u64,
    /// Members the leader has not heard from for ten minutes, and for how many seconds.
    pub down_peers: Vec<(Peer, u64)>,
    /// Members whose log is behind the leader's first entry: only a snapshot can help them.
    pub pending_peers: Vec<Peer>,
    pub approximate_size_mib: u64,
    /// Approximate number of keys: of rows that clients have inserted.
    pub approximate_keys: u64,
    /// The region's status in DR Auto-Sync; `None` in majority mode.
    pub replication: Option<RegionReplication>,
    /// The event that made the leader report, if it was not just the timer.
    pub cause: Option<EventId>,
}

/// How widely a region's commits are replicated.
/// kvproto: `replication_modepb.RegionReplicationStatus`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RegionReplication {
    /// The ID of the DR Auto-Sync state that the report refers to.
    pub state_id: u64,
    pub state: Integrity,
}

/// Where a region's committed entries are guaranteed to be.
/// kvproto: `replication_modepb.RegionReplicationState`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Integrity {
    /// On a majority of the voters.
    SimpleMajority,
    /// On a voter in each data centre, too.
    IntegrityOverLabel,
}

impl Integrity {
    /// Its name in the protocol.
    pub fn name(self) -> &'static str {
        match self {
            Integrity::SimpleMajority => "SIMPLE_MAJORITY",
            Integrity::IntegrityOverLabel => "INTEGRITY_OVER_LABEL",
        }
    }
}

/// PD's request to a region leader: the current step of the region's operator.
/// kvproto: `pdpb.RegionHeartbeatResponse`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScheduleRequest {
    pub region: RegionId,
    /// The epoch PD knows; a leader of another epoch refuses.
    pub epoch: RegionEpoch,
    /// The region's leader according to PD.
    pub target: Peer,
    pub step: ScheduleStep,
    /// The event that created the operator.
    pub cause: EventId,
}

/// One membership or leader change that PD asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScheduleStep {
    /// One simple configuration change.
    ChangePeer(PeerChange),
    /// Several changes in one joint configuration; an empty list leaves the joint state.
    ChangePeerV2(Vec<PeerChange>),
    TransferLeader(Peer),
    /// Split at these keys; without any, in the middle. kvproto: `pdpb.SplitRegion`.
    Split(Vec<Key>),
    /// Merge into this region, as PD knows it. kvproto: `pdpb.Merge`.
    Merge(Arc<Region>),
}

/// A leader that is about to split asks PD for ids. kvproto: `pdpb.AskBatchSplitRequest`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AskSplit {
    /// The region as the leader has applied it.
    pub region: Arc<Region>,
    /// The split keys, ascending.
    pub keys: Vec<Key>,
    /// The event that triggered the split.
    pub cause: Option<EventId>,
}

/// The ids of one region that a split makes. kvproto: `pdpb.SplitID`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SplitId {
    pub region: RegionId,
    /// Its peers' ids, in the order of the members of the region that is split.
    pub peers: Vec<PeerId>,
}

/// One change of a region's membership. kvproto: `raft_cmdpb.ChangePeerRequest`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PeerChange {
    /// The peer becomes a voter (a new one, or a learner that is promoted).
    AddVoter(Peer),
    /// The peer becomes a learner (a new one, or a voter that is demoted).
    AddLearner(Peer),
    Remove(Peer),
}

impl PeerChange {
    pub fn peer(self) -> Peer {
        match self {
            PeerChange::AddVoter(peer)
            | PeerChange::AddLearner(peer)
            | PeerChange::Remove(peer) => peer,
        }
    }
}

/// A store's report to PD every 10 s. kvproto: `pdpb.StoreHeartbeatRequest`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreHeartbeat {
    pub store: StoreId,
    pub region_count: u64,
    pub space: DiskSpace,
    /// The report that unsafe recovery asked for. A heartbeat with a report does not refresh PD's
    /// last-heartbeat time (PD: `grpc_service.go:StoreHeartbeat`).
    pub report: Option<StoreReport>,
    /// The state of DR Auto-Sync that the store is in; 0 for none.
    /// kvproto: `StoreDRAutoSyncStatus.state_id`.
    pub replication: u64,
}

/// All peers of one store, for one step of unsafe recovery. kvproto: `pdpb.StoreReport`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreReport {
    /// The step of the plan it answers; PD ignores any other.
    pub step: u64,
    /// One entry per peer, by ascending region ID.
    pub peer_reports: Vec<PeerReport>,
}

/// One peer's state on disk. kvproto: `pdpb.PeerReport`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerReport {
    /// Range, epoch and members as applied. An uninitialised peer has no members.
    pub region: Arc<Region>,
    pub term: u64,
    pub last_index: u64,
    pub commit: u64,
    pub applied: u64,
    pub is_force_leader: bool,
    pub has_commit_merge: bool,
}

/// PD's answer to a store heartbeat. kvproto: `pdpb.StoreHeartbeatResponse`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreHeartbeatResponse {
    /// The store's next step in unsafe recovery.
    pub plan: Option<RecoveryPlan>,
    /// The event that made PD send the plan (the stage's start).
    pub cause: Option<EventId>,
    /// The state of DR Auto-Sync; `None` in majority mode.
    pub replication: Option<Arc<DrStatus>>,
}

/// One store's tasks in one stage of unsafe recovery. kvproto: `pdpb.RecoveryPlan`.
///
/// If it has a `force_leader` part, only that is carried out. An entirely empty plan means: wait
/// until all is applied, leave force leader, report.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecoveryPlan {
    /// The round it belongs to; the report must repeat it.
    pub step: u64,
    /// Regions to force a leader on. With an empty list, the store changes nothing and reports.
    pub force_leader: Option<ForceLeaderPlan>,
    /// Empty regions to create on this store, each with one voter.
    pub creates: Vec<Region>,
    /// Regions whose local peer to destroy.
    pub tombstones: Vec<RegionId>,
    /// Members to demote, in regions whose force leader is on this store.
    pub demotes: Vec<DemotePlan>,
}

/// The force-leader part of a plan. kvproto: `pdpb.ForceLeader`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ForceLeaderPlan {
    /// The stores whose votes a force leader counts as granted.
    pub failed_stores: Vec<StoreId>,
    /// The regions whose peer on this store becomes force leader.
    pub enter_force_leaders: Vec<RegionId>,
}

/// Which members of one region to demote. kvproto: `pdpb.DemoteFailedVoters`; learners are listed
/// too, whatever the name says (kvproto#1331).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DemotePlan {
    pub region: RegionId,
    /// The peers, as the newest report has them.
    pub failed_voters: Vec<Peer>,
}

/// A region leader asks PD about a member whose store PD does not know. No release has this
/// message: it is proposed for tikv#18440.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberQuestion {
    pub region: RegionId,
    /// The region's epoch according to the leader.
    pub epoch: RegionEpoch,
    pub member: Peer,
    /// The failed resolve that made the leader ask.
    pub cause: EventId,
}

/// Why PD gave no address for a store. PD: `grpc_service.go:GetStore`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum GetStoreError {
    /// PD has no record: never registered, or erased. "invalid store ID N, not found".
    NotFound,
    Tombstone,
    /// PD could not be reached.
    Unreachable,
}
