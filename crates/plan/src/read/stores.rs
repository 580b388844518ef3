//! Merges the descriptions of stores, and marks what they leave open.

use std::collections::{BTreeMap, BTreeSet};

use sim::StoreId;
use sim::region::{PeerRole, Region};
use sim::store::{Engine, StoreStatus};

use super::pd;
use crate::{Problem, Snapshot, Store};

/// The stores of all files so far.
#[derive(Default)]
pub(super) struct FoundStores {
    pub(super) by_id: BTreeMap<StoreId, Store>,
    /// Whether an uncut list of PD with a store that is Up was read. Other lists may be those of
    /// `store check`, and the output of SQL or `--jq` does not show whether rows are missing.
    pub(super) has_whole_list: bool,
    /// Whether an empty list was read, which is taken for that of `store check Tombstone`.
    pub(super) has_empty_list: bool,
    /// Heartbeats from SQL. They have no time zone, so they are never compared with pd-ctl's.
    pub(super) local_heartbeats: BTreeMap<StoreId, u64>,
    /// Stores whose labels, and so whose engines, are known.
    labeled: BTreeSet<StoreId>,
    /// Stores of which two states or addresses were read.
    differing: BTreeSet<StoreId>,
}

impl FoundStores {
    /// A store that was read before is replaced by one with a later heartbeat, or with a state that
    /// comes later. Its labels are kept from whichever description has them.
    pub(super) fn add(&mut self, mut store: Store, has_labels: bool) {
        let id = store.meta.id;
        let are_labels_new = has_labels && self.labeled.insert(id);
        let Some(known) = self.by_id.get_mut(&id) else {
            self.by_id.insert(id, store);
            return;
        };
        let is_given = known.status.is_some() && store.status.is_some();
        if is_given && known.status != store.status || known.meta.address != store.meta.address {
            self.differing.insert(id);
        }
        if are_labels_new {
            (known.meta.engine, known.meta.labels) = (store.meta.engine, store.meta.labels.clone());
        } else if !has_labels {
            (store.meta.engine, store.meta.labels) = (known.meta.engine, known.meta.labels.clone());
        }
        if (known.last_heartbeat, known.status) <= (store.last_heartbeat, store.status) {
            *known = store;
        }
    }

    /// Whether the Tombstones were listed, which `pd-ctl store` leaves out.
    pub(super) fn has_tombstones(&self) -> bool {
        self.has_empty_list || self.has(StoreStatus::Tombstone)
    }

    fn has(&self, status: StoreStatus) -> bool {
        self.by_id.values().any(|store| store.status == Some(status))
    }

    /// Moves the stores into a snapshot that has its Regions already.
    pub(super) fn finish(mut self, snapshot: &mut Snapshot) {
        if self.by_id.values().all(|store| store.last_heartbeat.is_none()) {
            for (id, store) in &mut self.by_id {
                store.last_heartbeat = self.local_heartbeats.get(id).copied();
            }
        }
        snapshot.problems.extend(self.assume_engines(&snapshot.regions));
        let is_whole = self.has_whole_list && self.has(StoreStatus::Up);
        if !is_whole && !self.by_id.is_empty() {
            // Absence from a partial list does not make a store dead.
            for peer in snapshot.regions.iter().flat_map(|region| &region.peers) {
                self.by_id.entry(peer.store).or_insert_with(|| unknown(peer.store));
            }
        }
        if !self.differing.is_empty() {
            let stores = self.differing.into_iter().collect();
            snapshot.problems.push(Problem::StoresDiffer { stores });
        }
        snapshot.stores = self.by_id;
    }

    /// Takes the stores without labels that have only learners for TiFlash.
    fn assume_engines(&mut self, regions: &[Region]) -> Option<Problem> {
        let mut only_learners: BTreeMap<StoreId, bool> = BTreeMap::new();
        let peers = regions.iter().flat_map(|region| &region.peers);
        for peer in peers.filter(|peer| !self.labeled.contains(&peer.store)) {
            *only_learners.entry(peer.store).or_insert(true) &= peer.role == PeerRole::Learner;
        }
        let mut stores = Vec::new();
        for (id, store) in &mut self.by_id {
            if only_learners.get(id) == Some(&true) {
                store.meta.engine = Engine::TiFlash;
                stores.push(*id);
            }
        }
        (!stores.is_empty()).then_some(Problem::UnknownEngines { stores })
    }
}

fn unknown(id: StoreId) -> Store {
    Store {
        meta: pd::store_meta(id, String::new(), None),
        status: None,
        version: String::new(),
        last_heartbeat: None,
        is_destroyed: false,
        region_count: None,
        leader_count: None,
    }
}
