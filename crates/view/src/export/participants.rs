//! Attributes each event to the nodes that take part in it. They are the participants of a Mermaid
//! sequence diagram, and the hosts of a ShiViz log.

use sim::sorted::SortedMap;
use std::fmt;

use sim::region::Peer;
use sim::{Event, EventKind as E, RegionId, StoreId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Participant {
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

/// The participants of one event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interaction {
    /// The participant that acts, or sends the message.
    pub from: Participant,
    /// The receiver, if the event is a message.
    pub to: Option<Participant>,
    /// Whether the message or the request failed.
    pub failed: bool,
}

/// Tracks each Region's leader while events are read, because some events name only the Region.
#[derive(Clone, Debug, Default)]
pub struct LeaderTracker {
    by_region: SortedMap<RegionId, StoreId>,
}

impl LeaderTracker {
    /// The participants of an event. Call this for all events in order, to keep the leaders
    /// current.
    pub fn interaction(&mut self, event: &Event) -> Interaction {
        use Participant::{Operator, Pd, Store, TiDb};
        let alone = |from| Interaction { from, to: None, failed: false };
        let sends = |from, to| Interaction { from, to: Some(to), failed: false };
        let fails = |from, to| Interaction { from, to: Some(to), failed: true };
        match &event.kind {
            E::Commanded(_) | E::TiupEnded { .. } => alone(Operator),

            E::Resolved { store, cached: false, .. } => sends(Store(*store), Pd),
            E::PdRequestFailed { store, .. } | E::ResolveFailed { store, .. } => {
                fails(Store(*store), Pd)
            }
            E::Connected { store, target, .. } => sends(Store(*store), Store(*target)),
            E::ConnectTimedOut { store, target, .. }
            | E::ConnectionAborted { store, target, .. } => fails(Store(*store), Store(*target)),

            E::StoreReported { store, .. }
            | E::StoreRegistered(store)
            | E::StoreServing(store)
            | E::OperatorNotSent { store, .. }
            | E::LeaderKnown { leader: Peer { store, .. }, .. } => sends(Store(*store), Pd),
            E::PlanSent { store, .. } | E::ReplicationUpdated { store, .. } => {
                sends(Pd, Store(*store))
            }
            E::ReplicaRuleSet { .. } => sends(TiDb, Pd),

            E::BecameLeader { region, peer: Peer { store, .. }, .. }
            | E::ForceLeaderEntered { region, store, .. } => {
                self.by_region.insert(*region, *store);
                alone(Store(*store))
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
            | E::Resolved { store, cached: true, .. }
            | E::UnreachableBroadcast { store, .. }
            | E::ForceLeaderRefused { store, .. }
            | E::ForceLeaderExited { store, .. }
            | E::DemotionProposed { store, .. } => alone(Store(*store)),

            E::MembershipChanged { region, .. } => alone(self.leader(region.id)),
            E::EntriesLost { region, .. } | E::LearnerSkipped { region, .. } => {
                alone(self.leader(*region))
            }

            E::ReplicaChangeHeld { .. }
            | E::TableCreated { .. }
            | E::TableDropped { .. }
            | E::TableSplit { .. }
            | E::TableDestroyed { .. }
            | E::TableAvailable(_)
            | E::TableNotReady { .. } => alone(TiDb),

            E::StoreStatusChanged { .. }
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
            | E::InvariantBroken(_) => alone(Pd),
        }
    }

    /// The participant that acts for a Region: its leader, or PD if no leader is known.
    fn leader(&self, region: RegionId) -> Participant {
        self.by_region.get(&region).map_or(Participant::Pd, |store| Participant::Store(*store))
    }
}
