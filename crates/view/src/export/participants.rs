//! Attributes each event to the node on which it happens. These are the hosts of a ShiViz log.

use sim::sorted::SortedMap;
use std::fmt;

use sim::region::Peer;
use sim::{Event, EventKind as E, RegionId, StoreId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Participant {
    /// The user who gives commands.
    Operator,
    Pd,
    TiDb,
    Store(StoreId),
}

impl fmt::Display for Participant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Participant::Operator => f.write_str("operator"),
            Participant::Pd => f.write_str("PD"),
            Participant::TiDb => f.write_str("TiDB"),
            Participant::Store(store) => write!(f, "store-{store}"),
        }
    }
}

/// Tracks each Region's leader while events are read, because some events name only the Region.
#[derive(Clone, Debug, Default)]
pub(super) struct LeaderTracker {
    by_region: SortedMap<RegionId, StoreId>,
}

impl LeaderTracker {
    /// The participant that acts in an event, or sends its message. Call this for all events in
    /// order, to keep the leaders current.
    pub(super) fn actor(&mut self, event: &Event) -> Participant {
        use Participant::{Operator, Pd, Store, TiDb};
        match &event.kind {
            E::Commanded(_) | E::TiupEnded { .. } => Operator,

            E::BecameLeader { region, peer: Peer { store, .. }, .. }
            | E::ForceLeaderEntered { region, store, .. } => {
                self.by_region.insert(*region, *store);
                Store(*store)
            }
            E::StoreStarted(store)
            | E::StoreStopped(store, _)
            | E::StorePanicked { store, .. }
            | E::StorePaused(store)
            | E::DiskUsageChanged { store, .. }
            | E::StoreWaitsForPd(store)
            | E::StoreStartFailed { store, .. }
            | E::StoreHeartbeatRefused { store, .. }
            | E::SplitBrain { store, .. }
            | E::StoreResumed(store)
            | E::DiskLost(store)
            | E::SteppedDown { store, .. }
            | E::RegionSplit { store, .. }
            | E::MergePrepared { store, .. }
            | E::RegionsMerged { store, .. }
            | E::MergeRolledBack { store, .. }
            | E::SplitRefused { store, .. }
            | E::PeerCreated { store, .. }
            | E::SnapshotCanceled { store, .. }
            | E::SnapshotApplied { store, .. }
            | E::PeerDestroyed { store, .. }
            | E::TombstoneRefused { store, .. }
            | E::Resolved { store, .. }
            | E::PdRequestFailed { store, .. }
            | E::ResolveFailed { store, .. }
            | E::Connected { store, .. }
            | E::ConnectTimedOut { store, .. }
            | E::ConnectionAborted { store, .. }
            | E::StoreReported { store, .. }
            | E::StoreRegistered(store)
            | E::StoreServing(store)
            | E::OperatorNotSent { store, .. }
            | E::LeaderKnown { leader: Peer { store, .. }, .. }
            | E::UnreachableBroadcast { store, .. }
            | E::ForceLeaderRefused { store, .. }
            | E::ForceLeaderExited { store, .. }
            | E::DemotionProposed { store, .. } => Store(*store),

            E::MembershipChanged { region, .. } => self.leader(region.id),
            E::EntriesLost { region, .. } | E::LearnerSkipped { region, .. } => {
                self.leader(*region)
            }

            E::ReplicaChangeHeld { .. }
            | E::ReplicaRuleSet { .. }
            | E::TableCreated { .. }
            | E::TableDropped { .. }
            | E::TableSplit { .. }
            | E::TableDestroyed { .. }
            | E::TableAvailable(_)
            | E::TableNotReady { .. } => TiDb,

            E::StoreStatusChanged { .. }
            | E::PlanSent { .. }
            | E::ReplicationUpdated { .. }
            | E::PdLeaderLost
            | E::PdLeaderElected
            | E::StoreForgotten(_)
            | E::TombstoneKept(_)
            | E::StoreReplaced { .. }
            | E::StoreErased(_)
            | E::DrStateSwitched { .. }
            | E::MaxReplicasSet(_)
            | E::RegionCacheReset
            | E::HeartbeatRefused { .. }
            | E::PeerDown { .. }
            | E::OperatorCreated { .. }
            | E::OperatorEnded { .. }
            | E::RepairBlocked { .. }
            | E::RepairUnblocked(_)
            | E::RecoveryStage { .. }
            | E::OrphanIgnored { .. }
            | E::EmptyRegionCreated(_)
            | E::InvariantBroken(_) => Pd,
        }
    }

    /// The participant that acts for a Region: its leader, or PD if no leader is known.
    fn leader(&self, region: RegionId) -> Participant {
        self.by_region.get(&region).map_or(Participant::Pd, |store| Participant::Store(*store))
    }
}
