//! References to the parts of a cluster that users can select, inspect and act upon, and the part
//! that an event concerns.

use sim::{EventKind as E, RegionId, StoreId, TableId};

/// A part of the cluster. One reference applies to all compared clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EntityRef {
    Region(RegionId),
    Store(StoreId),
    /// A Region on a store, whether or not a peer is there.
    Peer(RegionId, StoreId),
    Table(TableId),
    Pd,
}

impl EntityRef {
    pub fn region(self) -> Option<RegionId> {
        match self {
            EntityRef::Region(region) | EntityRef::Peer(region, _) => Some(region),
            EntityRef::Store(_) | EntityRef::Table(_) | EntityRef::Pd => None,
        }
    }

    pub fn store(self) -> Option<StoreId> {
        match self {
            EntityRef::Store(store) | EntityRef::Peer(_, store) => Some(store),
            EntityRef::Region(_) | EntityRef::Table(_) | EntityRef::Pd => None,
        }
    }
}

/// The peer, Region, store or table that an event concerns, or PD. `None` if it has no single
/// subject.
pub fn event_subject(kind: &E) -> Option<EntityRef> {
    Some(match kind {
        E::PeerCreated { region, store, .. }
        | E::PeerDestroyed { region, store, .. }
        | E::TombstoneRefused { region, store, .. }
        | E::SnapshotCanceled { region, store, .. }
        | E::SnapshotApplied { region, store, .. }
        | E::ForceLeaderRefused { region, store, .. }
        | E::ForceLeaderEntered { region, store, .. }
        | E::ForceLeaderExited { region, store }
        | E::DemotionProposed { region, store, .. }
        | E::SteppedDown { region, store, .. }
        | E::StorePanicked { store, region, .. } => EntityRef::Peer(*region, *store),
        E::LearnerSkipped { region, peer }
        | E::OrphanIgnored { region, peer }
        | E::PeerDown { region, peer }
        | E::BecameLeader { region, peer, .. }
        | E::RepairBlocked { region, peer, .. }
        | E::LeaderKnown { region, leader: peer, .. } => EntityRef::Peer(*region, peer.store),
        E::EntriesLost { region, .. }
        | E::OperatorCreated { region, .. }
        | E::OperatorEnded { region, .. }
        | E::SplitRefused { region, .. }
        | E::HeartbeatRefused { region, .. }
        | E::RepairUnblocked(region) => EntityRef::Region(*region),
        E::MembershipChanged { region, .. }
        | E::RegionSplit { region, .. }
        | E::MergePrepared { region, .. }
        | E::RegionsMerged { region, .. }
        | E::MergeRolledBack { region, .. }
        | E::EmptyRegionCreated(region) => EntityRef::Region(region.id),
        E::StoreStarted(store)
        | E::StoreStopped(store, _)
        | E::StorePaused(store)
        | E::DiskUsageChanged { store, .. }
        | E::StoreWaitsForPd(store)
        | E::StoreStartFailed { store, .. }
        | E::StoreHeartbeatRefused { store, .. }
        | E::SplitBrain { store, .. }
        | E::StoreResumed(store)
        | E::DiskLost(store)
        | E::StoreForgotten(store)
        | E::StoreRegistered(store)
        | E::StoreServing(store)
        | E::OperatorNotSent { store, .. }
        | E::TombstoneKept(store)
        | E::StoreErased(store)
        | E::StoreReplaced { store, .. }
        | E::StoreStatusChanged { store, .. }
        | E::PlanSent { store, .. }
        | E::StoreReported { store, .. }
        | E::ReplicationUpdated { store, .. }
        | E::Resolved { store, .. }
        | E::PdRequestFailed { store, .. }
        | E::ResolveFailed { store, .. }
        | E::Connected { store, .. }
        | E::ConnectTimedOut { store, .. }
        | E::ConnectionAborted { store, .. }
        | E::UnreachableBroadcast { store, .. } => EntityRef::Store(*store),
        E::ReplicaChangeHeld { table, .. }
        | E::TableCreated { table, .. }
        | E::TableDropped { table, .. }
        | E::TableSplit { table, .. }
        | E::TableDestroyed { table, .. }
        | E::ReplicaRuleSet { table, .. }
        | E::TableAvailable(table)
        | E::TableNotReady { table, .. } => EntityRef::Table(*table),
        E::PdLeaderLost
        | E::PdLeaderElected
        | E::MaxReplicasSet(_)
        | E::RegionCacheReset
        | E::DrStateSwitched { .. }
        | E::RecoveryStage { .. } => EntityRef::Pd,
        // A command can be about several things, an invariant about the whole cluster.
        E::Commanded(_) | E::TiupEnded { .. } | E::InvariantBroken(_) => return None,
    })
}
