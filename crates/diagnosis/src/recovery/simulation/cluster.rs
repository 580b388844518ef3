//! Builds the cluster in which a recovery is simulated. It has the real stores, and one
//! *representative* Region for each class of real Regions (those with the same kinds of peers) and
//! each log order (which replica is ahead of which).

use std::collections::BTreeMap;

use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::setup::{RegionSetup, StoreSetup, TableSetup};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::Engine;
use sim::{PeerId, RegionId, Setup, StoreId, TableId};

use super::class::{KnownStores, RegionClass};
use super::order::LogOrder;
use crate::setup::{OfflinePolicy, store_setup};
use cluster_snapshot::Snapshot;

/// A simulated Region that stands for all real Regions of one class, in one log order.
#[derive(Clone, Copy, Debug)]
pub(super) struct Representative<'a> {
    pub(super) class: &'a RegionClass,
    pub(super) order: &'a LogOrder,
    /// The peers of one of those Regions, in the order of the class.
    pub(super) peers: &'a [Peer],
}

impl Representative<'_> {
    /// The index of the peer on a store.
    pub(super) fn peer_index(&self, store: StoreId) -> Option<usize> {
        self.peers.iter().position(|member| member.store == store)
    }
}

/// Returns the cluster's setup, and the ID of each representative's Region in it. `None` without a
/// TiKV store.
pub(super) fn build_setup(
    snapshot: &Snapshot,
    stores: &KnownStores,
    representatives: &[Representative<'_>],
) -> Option<(Setup, Vec<RegionId>)> {
    let is_tikv = |id: &StoreId| stores.engine(*id) == Engine::TiKv;
    let tikv_stores = || snapshot.stores.keys().copied().filter(is_tikv);
    // *Filler* Regions only close the gaps in the key space between the representatives. They go
    // on a live store if there is one, so that the recovery has nothing to do for them.
    let filler_store =
        tikv_stores().find(|store| stores.is_alive(*store)).or(tikv_stores().next())?;
    let mut regions = RegionsBuilder {
        filler_store,
        next_start_key: Key::default(),
        last_id: 0,
        regions: Vec::new(),
    };

    // Representatives that want the same number of TiFlash replicas share a table.
    let mut by_replica_count: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
    for (index, representative) in representatives.iter().enumerate() {
        by_replica_count.entry(representative.class.tiflash_replicas).or_default().push(index);
    }

    // The Region of each representative covers one row of its table, and filler Regions cover the
    // keys between the tables.
    let mut ids = vec![RegionId(0); representatives.len()]; // The loop overwrites every ID.
    let mut tables = Vec::new();
    for (id, (tiflash_replicas, indexes)) in (1..).map(TableId).zip(by_replica_count) {
        let name = format!("test.t{id}");
        tables.push(TableSetup { id, name, tiflash_replicas, available: tiflash_replicas > 0 });
        regions.add_filler(Key::record_prefix(id));
        for (row, index) in (1..).zip(indexes) {
            ids[index] =
                regions.add_representative(representatives[index], Key::record(id, row), stores);
        }
        regions.add_filler(Key::table_prefix(TableId(id.0 + 1)));
    }
    regions.add_filler(Key::default()); // An empty end key is the end of the key space.

    let setup = Setup {
        stores: snapshot.stores.keys().map(|id| store(snapshot, stores, *id)).collect(),
        regions: regions.regions,
        tables,
        max_replicas: snapshot.max_replicas(),
        ..Setup::default()
    };
    Some((setup, ids))
}

fn store(snapshot: &Snapshot, stores: &KnownStores, id: StoreId) -> StoreSetup {
    // Offline stores count as Up: `store cancel-delete` comes before a recovery, since PD may
    // otherwise mark them as Tombstone while they still have replicas.
    let setup = store_setup(&snapshot.stores[&id], OfflinePolicy::CancelDelete);
    StoreSetup { running: stores.is_alive(id), ..setup }
}

/// Appends Regions in key order, without gaps: the recovery would fill a gap with a new Region.
struct RegionsBuilder {
    /// The store of the filler Regions, which lie between the representatives.
    filler_store: StoreId,
    next_start_key: Key,
    last_id: u64,
    regions: Vec<RegionSetup>,
}

impl RegionsBuilder {
    fn next_id(&mut self) -> u64 {
        self.last_id += 1;
        self.last_id
    }

    /// Appends a Region with a single voter that only covers the keys up to `end`.
    fn add_filler(&mut self, end: Key) {
        let peer =
            Peer { id: PeerId(self.next_id()), store: self.filler_store, role: PeerRole::Voter };
        self.push(vec![peer], end, SortedMap::new());
    }

    /// Appends the Region of a representative, ending at `end`.
    fn add_representative(
        &mut self,
        representative: Representative<'_>,
        end: Key,
        stores: &KnownStores,
    ) -> RegionId {
        let Representative { peers: members, order, .. } = representative;

        // Give the peers new IDs, in the order of engines that the log order asks for. The order
        // matters: of several surplus peers, PD removes the one with the lowest ID first, and may
        // stop there.
        let engines = if order.tiflash_has_lower_ids {
            [Engine::TiFlash, Engine::TiKv]
        } else {
            [Engine::TiKv, Engine::TiFlash]
        };
        let mut peers = members.to_vec();
        for engine in engines {
            for peer in &mut peers {
                if stores.engine(peer.store) == engine {
                    peer.id = PeerId(self.next_id());
                }
            }
        }

        // Assume the worst case: the failed stores have the newest writes.
        let mut writes_ahead = SortedMap::new();
        for (index, peer) in peers.iter().enumerate() {
            let is_alive = stores.is_alive(peer.store);
            let writes =
                if is_alive { order.writes_ahead(index) } else { order.writes_ahead_on_failed() };
            if writes > 0 {
                writes_ahead.insert(peer.store, writes);
            }
        }
        self.push(peers, end, writes_ahead)
    }

    /// Appends a Region from the previous one's end to `end`. `ahead` says how many extra writes
    /// each store's replica has.
    fn push(&mut self, peers: Vec<Peer>, end: Key, ahead: SortedMap<StoreId, u64>) -> RegionId {
        let id = RegionId(self.next_id());
        let start = std::mem::replace(&mut self.next_start_key, end.clone());
        let epoch = RegionEpoch { version: 1, conf_ver: 1 };
        self.regions.push(RegionSetup {
            region: Region { id, start, end, epoch, peers },
            leader: None,
            missing: SortedSet::new(),
            tombstones: SortedMap::new(),
            ahead,
            size_mib: 1,
        });
        id
    }
}
