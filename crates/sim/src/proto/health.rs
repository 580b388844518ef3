//! The issues that the health check reports. Each is a reason not to change a table's replicas now.

use crate::base::ids::{EventId, RegionId, StoreId, TableId};
use crate::base::region::{Peer, RegionEpoch};
use crate::base::store::StoreStatus;
use crate::proto::event::{EventLog, EventSubject, OperatorName, RecoveryStage};

/// The part of the cluster that a health check covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HealthScope {
    /// A table's regions, and the issues that affect the whole cluster.
    Table(TableId),
    Region(RegionId),
    /// A store's heartbeats, the members on it, and failed lookups of its address.
    Store(StoreId),
}

/// A reason not to change a table's replicas now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HealthIssue {
    /// PD does not answer, so nothing else can be checked.
    PdSilent,
    /// The region has no leader.
    NoLeader {
        region: RegionId,
        /// The stopped stores that hold voters; empty if the region only awaits an election.
        stopped: Vec<StoreId>,
        /// Whether the running voters are too few to elect a leader.
        quorum_lost: bool,
    },
    /// The region's leader cannot commit: it hangs, is a force leader, or reaches no majority.
    CannotCommit(RegionId),
    /// PD's cache does not have the region: its leader has not reported yet.
    UnknownToPd(RegionId),
    /// PD refuses the region's heartbeats: it has loaded an overlapping region of a newer version
    /// from its storage, which no store has any more. The keys then belong to no region.
    RefusedByPd {
        region: RegionId,
        /// The region that blocks the heartbeats.
        by: RegionId,
    },
    /// Some rows of the table belong to no region.
    RowsWithoutRegion,
    /// A running store is being taken offline, and unsafe recovery runs or is needed. When it
    /// finishes, PD's region cache is empty, and PD may mark the store as Tombstone with all that
    /// it holds. PD: `cluster.go:checkStore`.
    OfflineStoreAtRisk(StoreId),
    /// PD and the leader disagree on epoch or members.
    Disagreement { region: RegionId, pd: RegionEpoch, leader: RegionEpoch },
    /// A member sits on a store that is not Up.
    StoreNotUp {
        region: RegionId,
        peer: Peer,
        /// The store's status in PD; `None` if PD has no record of it.
        status: Option<StoreStatus>,
    },
    /// The leader has not heard from a member for ten minutes.
    PeerDown {
        region: RegionId,
        peer: Peer,
        /// For how many seconds, as the leader last reported.
        seconds: u64,
    },
    /// A member is so far behind that only a snapshot can help it.
    PeerPending { region: RegionId, peer: Peer },
    /// A store with members has a full disk: it refuses writes, and its followers fall behind.
    DiskFull(StoreId),
    /// A store that PD expects to be running has stopped sending heartbeats.
    HeartbeatStale {
        store: StoreId,
        /// Milliseconds since its last heartbeat; `None` if there never was one.
        silent_ms: Option<u64>,
    },
    /// Store `by` keeps looking up the address of a store that PD has no record of, although no
    /// region has a member there (tikv#17875).
    LookedUpInVain { by: StoreId, store: StoreId },
    /// Unsafe recovery is under way.
    RecoveryRuns(RecoveryStage),
    /// PD is running an operator on the region.
    OperatorUnderWay {
        region: RegionId,
        /// PD's description.
        name: OperatorName,
    },
}

impl HealthIssue {
    /// The region that the issue is about, if any.
    pub fn region(&self) -> Option<RegionId> {
        match self {
            HealthIssue::NoLeader { region, .. }
            | HealthIssue::CannotCommit(region)
            | HealthIssue::UnknownToPd(region)
            | HealthIssue::RefusedByPd { region, .. }
            | HealthIssue::Disagreement { region, .. }
            | HealthIssue::StoreNotUp { region, .. }
            | HealthIssue::PeerDown { region, .. }
            | HealthIssue::PeerPending { region, .. }
            | HealthIssue::OperatorUnderWay { region, .. } => Some(*region),
            HealthIssue::PdSilent
            | HealthIssue::RowsWithoutRegion
            | HealthIssue::OfflineStoreAtRisk(_)
            | HealthIssue::HeartbeatStale { .. }
            | HealthIssue::DiskFull(_)
            | HealthIssue::LookedUpInVain { .. }
            | HealthIssue::RecoveryRuns(_) => None,
        }
    }

    /// Whether the store is a cause of the issue. A silent PD counts for every store.
    pub fn is_caused_by(&self, store: StoreId) -> bool {
        if let HealthIssue::NoLeader { stopped, .. } = self {
            return stopped.contains(&store);
        }
        *self == HealthIssue::PdSilent || self.store() == Some(store)
    }

    /// The single store that the issue is about, if any.
    pub fn store(&self) -> Option<StoreId> {
        match self {
            HealthIssue::StoreNotUp { peer, .. }
            | HealthIssue::PeerDown { peer, .. }
            | HealthIssue::PeerPending { peer, .. } => Some(peer.store),
            HealthIssue::HeartbeatStale { store, .. }
            | HealthIssue::DiskFull(store)
            | HealthIssue::LookedUpInVain { store, .. }
            | HealthIssue::OfflineStoreAtRisk(store) => Some(*store),
            HealthIssue::PdSilent
            | HealthIssue::NoLeader { .. }
            | HealthIssue::CannotCommit(_)
            | HealthIssue::UnknownToPd(_)
            | HealthIssue::RefusedByPd { .. }
            | HealthIssue::RowsWithoutRegion
            | HealthIssue::Disagreement { .. }
            | HealthIssue::RecoveryRuns(_)
            | HealthIssue::OperatorUnderWay { .. } => None,
        }
    }

    /// The latest event that explains the issue.
    pub(crate) fn cause(&self, events: &EventLog) -> Option<EventId> {
        match self {
            HealthIssue::PdSilent => events.latest(EventSubject::PdLeader),
            HealthIssue::NoLeader { region, .. } | HealthIssue::CannotCommit(region) => {
                events.latest(EventSubject::Leader(*region))
            }
            // A recovery clears PD's Region cache, and may leave keys without a Region.
            HealthIssue::UnknownToPd(_)
            | HealthIssue::RowsWithoutRegion
            | HealthIssue::RecoveryRuns(_) => events.latest(EventSubject::Recovery),
            // A new PD leader has loaded the obsolete Region from its storage.
            HealthIssue::RefusedByPd { .. } => events.latest(EventSubject::PdLeader),
            HealthIssue::LookedUpInVain { store, .. } | HealthIssue::OfflineStoreAtRisk(store) => {
                events.latest(EventSubject::Record(*store))
            }
            HealthIssue::Disagreement { region, .. } => {
                events.latest(EventSubject::Members(*region))
            }
            HealthIssue::StoreNotUp { peer, .. } => events
                .latest(EventSubject::Record(peer.store))
                .or(events.latest(EventSubject::Process(peer.store))),
            HealthIssue::PeerDown { region, peer, .. }
            | HealthIssue::PeerPending { region, peer } => events
                .latest(EventSubject::Peer(*region, peer.id))
                .or(events.latest(EventSubject::Members(*region))),
            HealthIssue::DiskFull(_) => None,
            HealthIssue::HeartbeatStale { store, .. } => {
                events.latest(EventSubject::Process(*store))
            }
            HealthIssue::OperatorUnderWay { region, .. } => {
                events.latest(EventSubject::Repair(*region))
            }
        }
    }
}
