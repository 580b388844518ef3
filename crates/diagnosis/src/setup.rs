//! Converts the stores of a real cluster's snapshot into those of a simulated cluster.

use cluster_snapshot::Store;
use sim::setup::StoreSetup;
use sim::store::{StoreMeta, StoreState, StoreStatus};

/// How a store that is being taken offline begins in the simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfflinePolicy {
    /// It stays Offline, so PD goes on moving its replicas away.
    KeepOffline,
    /// It is Up, as after `store cancel-delete`.
    CancelDelete,
}

/// The simulated counterpart of a store. It runs unless it is a Tombstone.
pub fn store_setup(store: &Store, offline: OfflinePolicy) -> StoreSetup {
    let state = match store.status {
        Some(StoreStatus::Offline) => match offline {
            OfflinePolicy::KeepOffline => StoreState::Offline,
            OfflinePolicy::CancelDelete => StoreState::Up,
        },
        Some(StoreStatus::Tombstone) => StoreState::Tombstone,
        Some(StoreStatus::Up | StoreStatus::Disconnected | StoreStatus::Down) | None => {
            StoreState::Up
        }
    };

    // The real address is replaced: two stores may have had the same one, one after the other.
    let address = StoreMeta::default_address(store.meta.id, store.meta.engine);
    let meta = StoreMeta { address, ..store.meta.clone() };
    StoreSetup { meta, state, running: state != StoreState::Tombstone, heartbeat_phase_ms: None }
}
