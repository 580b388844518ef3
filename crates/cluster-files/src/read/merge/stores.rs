//! Merges the descriptions of stores from pd-ctl, SQL and `tiup cluster display`, and reports
//! where they disagree or leave something unknown.

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::Placeholder;
use sim::StoreId;
use sim::ids::MINUTE;
use sim::region::{PeerRole, Region};
use sim::store::{Engine, StoreStatus};

use crate::read::pd_ctl::pd;
use crate::read::tiup::DisplayedNode;
use crate::topology::succession_order;
use crate::{PartialList, Problem, Snapshot, Store};

/// The stores on whose state `tiup cluster display` disagrees with PD.
#[derive(Default)]
struct TiupDisagreements {
    /// One of the two takes the store for alive, and the other for unreachable.
    about_liveness: BTreeSet<StoreId>,
    /// The states differ in any other way.
    other: BTreeSet<StoreId>,
}

/// The stores of all files so far.
#[derive(Default)]
pub(crate) struct StoreMerger {
    /// Each description with its *local* heartbeat time from SQL, which has no time zone and so is
    /// never compared with pd-ctl's.
    descriptions: Vec<(Store, Option<u64>)>,
    /// Whether an uncut list of PD with a store that is Up was read. Other lists may be those of
    /// `store check`, and the output of SQL or `--jq` does not show whether rows are missing.
    pub(crate) has_complete_list: bool,
    /// Whether a list looks complete, but its command shows a filter such as `--state Up`.
    pub(crate) has_filtered_list: bool,
    /// Whether the stores were in a list of PD or in an SQL result, and no filter is in view.
    /// Single entries, as `--jq` prints them, do not show whether there are more.
    pub(crate) has_whole_answer: bool,
    /// The rows of `tiup cluster display`.
    pub(crate) tiup_nodes: BTreeSet<DisplayedNode>,
    /// The addresses that it lists below its table, as those that `prune` removes.
    pub(crate) prunable_addresses: BTreeSet<String>,
    /// The running stores that one file shows as Offline, and a file of the same minute as
    /// Tombstone.
    just_removed: BTreeSet<StoreId>,
}

impl StoreMerger {
    pub(crate) fn add(&mut self, store: Store, local_heartbeat: Option<u64>) {
        self.descriptions.push((store, local_heartbeat));
    }

    /// Moves the stores into the snapshot, and reports where the files disagree about them.
    pub(crate) fn merge(&mut self, snapshot: &mut Snapshot) {
        let mut differing = self.merge_descriptions(snapshot);
        let disagreements = self.apply_tiup_nodes(&mut snapshot.stores);
        differing.extend(disagreements.other);
        self.fill_topology(snapshot);

        if !disagreements.about_liveness.is_empty() {
            let stores = disagreements.about_liveness.into_iter().collect();
            snapshot.problems.push(Problem::StatesConflict { stores });
        }
        if !differing.is_empty() {
            let stores = differing.into_iter().collect();
            snapshot.problems.push(Problem::StoresDiffer { stores });
        }
    }

    /// Moves TiUP's rows into the snapshot, where they replace those of a masked file.
    fn fill_topology(&self, snapshot: &mut Snapshot) {
        let nodes = &mut snapshot.topology.nodes;
        if !self.tiup_nodes.is_empty() {
            nodes.clear();
        }
        for row in &self.tiup_nodes {
            // A node is Up only if all its rows say so.
            if !row.node.is_up() || !nodes.contains_key(&row.id) {
                let mut node = row.node.clone();
                node.is_prunable =
                    self.prunable_addresses.iter().any(|address| row.has_address(address));
                nodes.insert(row.id.clone(), node);
            }
        }

        let removed = nodes.iter().filter(|(_, node)| node.status == Some(StoreStatus::Tombstone));
        snapshot.tombstone_nodes = removed.map(|(id, _)| id.clone()).collect();
    }

    /// Puts the newest description of each store into the snapshot: the one with the latest
    /// heartbeat, or else the later state. Older ones fill its gaps. Returns the stores whose
    /// descriptions differ in state or address.
    fn merge_descriptions(&mut self, snapshot: &mut Snapshot) -> BTreeSet<StoreId> {
        // Sort the newest description last. The debug text breaks ties, so that the result does not
        // depend on the order of the files.
        self.descriptions.sort_by_cached_key(|(store, local_heartbeat)| {
            // An anonymised export has placeholders for addresses. Prefer a real description.
            let is_masked = Placeholder::from_masked(&store.meta.address).is_some();
            (store.last_heartbeat, *local_heartbeat, store.status, !is_masked, format!("{store:?}"))
        });
        snapshot.now_ms =
            self.descriptions.iter().filter_map(|(store, _)| store.last_heartbeat).max();

        let mut differing = BTreeSet::new();
        for (mut store, local_heartbeat) in self.descriptions.drain(..) {
            // SQL's heartbeat times have no time zone, so use them only if pd-ctl gave none.
            if snapshot.now_ms.is_none() {
                store.last_heartbeat = local_heartbeat;
            }
            if let Some(older) = snapshot.stores.remove(&store.meta.id) {
                let states_differ = older.status.zip(store.status).is_some_and(|(a, b)| a != b);
                if has_just_been_removed(&older, &store, snapshot.now_ms) {
                    self.just_removed.insert(store.meta.id);
                } else if states_differ || older.meta.address != store.meta.address {
                    differing.insert(store.meta.id);
                }
                fill_missing_fields(&mut store, older);
            }
            snapshot.stores.insert(store.meta.id, store);
        }
        differing
    }

    /// Completes each store from the TiUP row with its address: the node's ID, and the engine and
    /// state if those are unknown. Returns the stores on whose state the row disagrees. The rows
    /// have no time, so nothing tells which side is right, and PD's state is kept.
    fn apply_tiup_nodes(&self, stores: &mut BTreeMap<StoreId, Store>) -> TiupDisagreements {
        use StoreStatus::{Disconnected, Down, Up};
        let mut disagreements = TiupDisagreements::default();
        for row in &self.tiup_nodes {
            let Some(engine) = row.node.engine() else { continue };
            // A new store may have the address of a Tombstone, so prefer any other store.
            let candidates =
                stores.values_mut().filter(|store| row.has_address(&store.meta.address));
            let store = candidates.max_by_key(|store| succession_order(store));
            let Some(store) = store else { continue };
            store.node = Some(row.id.clone());
            // PD gives the engine as a label, so without the labels only TiUP knows it.
            if !store.has_labels {
                store.meta.engine = engine;
            }

            let states = store.status.zip(row.node.status);
            if let Some((Up, Disconnected | Down) | (Disconnected | Down, Up)) = states {
                disagreements.about_liveness.insert(store.meta.id);
            } else if states.is_some_and(|(in_pd, in_tiup)| in_pd != in_tiup) {
                disagreements.other.insert(store.meta.id);
            }
            store.status = store.status.or(row.node.status);
        }
        disagreements
    }

    /// Records in `snapshot.nodes` the TiUP nodes that are not Up and match no store, since they
    /// may be failed stores that a partial list omits. Records none if the list of stores is
    /// complete, or if TiUP has not reached PD, from which it gets the nodes' states.
    pub(crate) fn add_unmatched_tiup_nodes(&self, snapshot: &mut Snapshot) {
        let members = &snapshot.pd_members;
        let is_pd_down = !members.is_empty() && members.values().all(|is_up| !is_up);
        if self.has_complete_list || is_pd_down || snapshot.is_tiup_cut_off() {
            return snapshot.nodes.clear();
        }
        for row in self.tiup_nodes.iter().filter(|row| row.node.engine().is_some()) {
            if let Some(status) = row.node.status
                && !matches!(status, StoreStatus::Up | StoreStatus::Tombstone)
                && snapshot.stores.values().all(|store| !row.has_address(&store.meta.address))
            {
                snapshot.nodes.insert(row.id.clone(), status);
            }
        }
    }

    /// Treats a Tombstone as Offline if its scale-in ended after the Regions were saved. The older
    /// list of Regions still has peers on it, which would otherwise look like dead members.
    fn undo_late_removals(&self, snapshot: &mut Snapshot) {
        let mut stores = Vec::new();
        for id in &self.just_removed {
            if snapshot.regions.iter().any(|region| region.peer_on(*id).is_some())
                && let Some(store) = snapshot.stores.get_mut(id)
            {
                store.status = Some(StoreStatus::Offline);
                stores.push(*id);
            }
        }
        if !stores.is_empty() {
            snapshot.problems.push(Problem::ScaleInEnded { stores });
        }
    }

    /// Once the snapshot has its Regions, guesses unknown engines from them. If the list of stores
    /// is partial, adds a store of unknown state for each unlisted one that has a peer.
    pub(crate) fn finish(&self, snapshot: &mut Snapshot) {
        self.undo_late_removals(snapshot);
        if self.has_filtered_list && !self.has_complete_list {
            snapshot.problems.push(Problem::FilteredStores);
        }
        if !self.has_whole_answer && !snapshot.stores.is_empty() {
            snapshot.partial_lists.insert(PartialList::Stores);
        }
        snapshot.problems.extend(assume_engines(&mut snapshot.stores, &snapshot.regions));
        let stores = &mut snapshot.stores;
        let has_up_store = stores.values().any(|store| store.status == Some(StoreStatus::Up));
        let is_list_complete = self.has_complete_list && has_up_store;
        if !is_list_complete && !stores.is_empty() {
            // Absence from a partial list does not make a store dead.
            for peer in snapshot.regions.iter().flat_map(|region| &region.peers) {
                let unknown = || pd::store_with_labels(peer.store, String::new(), None);
                stores.entry(peer.store).or_insert_with(unknown);
            }
        }
    }
}

/// Whether a running store has gone from Offline to Tombstone in the minute before `now_ms`.
fn has_just_been_removed(older: &Store, newer: &Store, now_ms: Option<u64>) -> bool {
    let silent_ms = now_ms.zip(older.last_heartbeat).map(|(now, last)| now.saturating_sub(last));
    older.status == Some(StoreStatus::Offline)
        && newer.status == Some(StoreStatus::Tombstone)
        && silent_ms.is_some_and(|ms| ms <= MINUTE)
}

/// Fills in what the newer description of a store lacks from an older one.
fn fill_missing_fields(store: &mut Store, older: Store) {
    // The engine is one of the labels, so they are taken over together.
    if older.has_labels && !store.has_labels {
        store.meta.engine = older.meta.engine;
        store.meta.labels = older.meta.labels;
        store.is_compute = older.is_compute;
        store.has_labels = true;
    }
    if store.version.is_empty() {
        store.version = older.version;
    }
    store.is_destroyed |= older.is_destroyed;
    store.status = store.status.or(older.status);
    store.region_count = store.region_count.or(older.region_count);
    store.leader_count = store.leader_count.or(older.leader_count);
    store.peer_address = store.peer_address.take().or(older.peer_address);
    store.node = store.node.take().or(older.node);
    // A store that has not reported to PD's leader really has no known disk space, so an older
    // figure must not fill that gap.
    if store.space.is_none() && !store.is_unreported {
        store.space = older.space;
        store.is_unreported = older.is_unreported;
    }
    store.is_busy |= older.is_busy;
    store.started_ms = store.started_ms.or(older.started_ms);
    store.slow_score = store.slow_score.or(older.slow_score);
}

/// Assumes that a store of unknown engine is TiFlash if all its peers are learners. Returns the
/// problem that names these stores, if there are any.
fn assume_engines(stores: &mut BTreeMap<StoreId, Store>, regions: &[Region]) -> Option<Problem> {
    // A store without an address was in no list, which is a problem of its own.
    let has_unknown_engine = |store: &&Store| {
        !store.has_labels && store.node.is_none() && !store.meta.address.is_empty()
    };
    // The value stays `None` for a store without any peer.
    let mut only_learners: BTreeMap<StoreId, Option<bool>> =
        stores.values().filter(has_unknown_engine).map(|store| (store.meta.id, None)).collect();
    for peer in regions.iter().flat_map(|region| &region.peers) {
        if let Some(has_only_learners) = only_learners.get_mut(&peer.store) {
            *has_only_learners.get_or_insert(true) &= peer.role == PeerRole::Learner;
        }
    }
    only_learners.retain(|_, has_only_learners| *has_only_learners == Some(true));

    for store in stores.values_mut().filter(|store| only_learners.contains_key(&store.meta.id)) {
        store.meta.engine = Engine::TiFlash;
    }
    let stores: Vec<StoreId> = only_learners.into_keys().collect();
    (!stores.is_empty()).then_some(Problem::UnknownEngines { stores })
}
