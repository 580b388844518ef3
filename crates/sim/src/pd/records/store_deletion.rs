//! When PD refuses `store delete`. The simulated PD and `diagnose --before` both ask here.
//! PD: `server/cluster/cluster.go:RemoveStore`.

use crate::base::ids::StoreId;
use crate::base::release::StoreDeleteCheck;
use crate::base::store::{Engine, StoreState};
use crate::proto::refusal::StoreStateError;

/// How `store delete` takes a store out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoreDeletionMode {
    /// Its peers move to other stores first.
    Drain,
    /// `force`: its machine is gone for good.
    Force,
}

/// The part of PD's knowledge of a store that a deletion depends on.
#[derive(Clone, Copy, Debug)]
pub struct RegisteredStore {
    pub id: StoreId,
    pub engine: Engine,
    /// A dead store is Up until it is deleted.
    pub state: StoreState,
    pub physically_destroyed: bool,
    /// Whether the evict-leader scheduler keeps leaders off it.
    pub is_evicted: bool,
}

impl StoreDeleteCheck {
    /// Whether PD checks the deletion of this engine's stores, and counts those that remain.
    pub fn counts(self, engine: Engine) -> bool {
        match self {
            StoreDeleteCheck::Unchecked => false,
            StoreDeleteCheck::AllStores => true,
            StoreDeleteCheck::TikvStores => engine == Engine::TiKv,
        }
    }
}

/// The reason why PD refuses to delete store `id`, if any. `is_counted` is the release's
/// [`StoreDeleteCheck::counts`].
pub fn deletion_error(
    stores: &[RegisteredStore],
    id: StoreId,
    deletion: StoreDeletionMode,
    max_replicas: u64,
    is_counted: impl Fn(Engine) -> bool,
) -> Option<StoreStateError> {
    let Some(store) = stores.iter().find(|store| store.id == id) else {
        return Some(StoreStateError::NotFound);
    };
    match store.state {
        StoreState::Tombstone => return Some(StoreStateError::Removed),
        // A forced deletion cannot be turned back into an ordinary one.
        StoreState::Offline
            if store.physically_destroyed && deletion == StoreDeletionMode::Drain =>
        {
            return Some(StoreStateError::Destroyed);
        }
        StoreState::Offline => return None,
        StoreState::Up => {}
    }
    if deletion == StoreDeletionMode::Force || !is_counted(store.engine) {
        return None;
    }

    // Enough stores have to remain for the peers, and one that may lead.
    // PD: `cluster.go:checkReplicaBeforeOfflineStore`.
    let stays = |other: &&RegisteredStore| {
        other.state == StoreState::Up && is_counted(other.engine) && other.id != id
    };
    let mut remaining = stores.iter().filter(stays);
    let up = remaining.clone().count() as u64;
    if up < max_replicas {
        return Some(StoreStateError::NotEnough { up, need: max_replicas });
    }
    remaining.all(|other| other.is_evicted).then_some(StoreStateError::NoLeaderStore)
}
