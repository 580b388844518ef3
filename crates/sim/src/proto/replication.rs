//! The modes and states of PD's replication over data centres, as commands and heartbeats carry
//! them. PD's part is in `pd::replication`, TiKV's in `raftstore::replication`.

use crate::base::ids::{EventId, StoreId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ReplicationMode {
    /// A majority decides, wherever it is.
    Majority,
    /// See the module.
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

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DrState {
    /// Both data centres have everything.
    Sync,
    /// The second one is lost; the stores of the first are being informed.
    AsyncWait,
    /// The first one goes on alone.
    Async,
    /// The second one is back and catches up.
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

/// What PD tells every store with its heartbeat. kvproto: `replication_modepb.DRAutoSync`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DrStatus {
    pub state: DrState,
    /// Tells this state from every earlier one.
    pub state_id: u64,
    /// The label that tells the data centres apart.
    pub label_key: String,
    /// The stores that may be talked to; empty for all.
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
    /// `… primary dc1`: its value in the first.
    Primary(String),
    /// `… dr dc2`: its value in the second.
    Dr(String),
    /// `… primary-replicas 2`: voters of a region in the first.
    PrimaryReplicas(u64),
    /// `… dr-replicas 1`: voters of a region in the second.
    DrReplicas(u64),
    /// `… wait-store-timeout 60s`: how many milliseconds a store may be silent.
    WaitStoreTimeout(u64),
}
