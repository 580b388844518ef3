//! The modes and states of replication across data centres, as commands and heartbeats carry them.
//! DR Auto-Sync replicates between a primary data centre and one for disaster recovery (DR).
//! PD's part is in `pd::replication`, TiKV's in `raftstore::replication`.

use crate::base::ids::{EventId, StoreId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ReplicationMode {
    /// Any majority of the voters commits a write.
    Majority,
    /// While both data centres are up, a write must reach both.
    DrAutoSync,
}

impl ReplicationMode {
    /// PD's name.
    pub fn name(self) -> &'static str {
        match self {
            ReplicationMode::Majority => "majority",
            ReplicationMode::DrAutoSync => "dr-auto-sync",
        }
    }
}

/// The state of DR Auto-Sync.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DrState {
    /// Both data centres have every committed write.
    Sync,
    /// The DR data centre is lost; PD is informing the stores of the primary one.
    AsyncWait,
    /// The primary data centre commits alone.
    Async,
    /// The DR data centre is back and catches up.
    SyncRecover,
}

impl DrState {
    /// PD's name.
    pub fn name(self) -> &'static str {
        match self {
            DrState::Sync => "sync",
            DrState::AsyncWait => "async_wait",
            DrState::Async => "async",
            DrState::SyncRecover => "sync_recover",
        }
    }
}

/// The DR Auto-Sync state in PD's answer to every store heartbeat.
/// kvproto: `replication_modepb.DRAutoSync`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DrStatus {
    pub state: DrState,
    /// Distinguishes this state from every earlier one.
    pub state_id: u64,
    /// The label that tells the data centres apart.
    pub label_key: String,
    /// The stores that may be sent Raft messages; empty means all.
    pub available_stores: Vec<StoreId>,
    pub cause: EventId,
}

/// One option of `config set replication-mode …`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplicationOption {
    /// `config set replication-mode dr-auto-sync`, or `majority`.
    Mode(ReplicationMode),
    /// `… dr-auto-sync label-key zone`: the label that tells the data centres apart.
    LabelKey(String),
    /// `… primary dc1`: the label's value in the primary data centre.
    Primary(String),
    /// `… dr dc2`: the label's value in the DR data centre.
    Dr(String),
    /// `… primary-replicas 2`: a region's voters in the primary data centre.
    PrimaryReplicas(u64),
    /// `… dr-replicas 1`: a region's voters in the DR data centre.
    DrReplicas(u64),
    /// `… wait-store-timeout 60s`: how many milliseconds a store may be silent.
    WaitStoreTimeout(u64),
}
