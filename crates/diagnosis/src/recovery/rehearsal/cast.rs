//! Builds the cluster in which a recovery is simulated. It has the real stores, and one
//! *representative* Region for each class of real Regions (those with the same kinds of peers) and
//! each log order (which replica is ahead of which).

use std::collections::BTreeMap;

use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::setup::{RegionSetup, StoreSetup, TableSetup};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::Engine;
use sim::{PeerId, RegionId, Setup, StoreId, TableId};

use super::class::{Class, KnownStores};
use super::order::Order;
use crate::setup::{OfflinePolicy, store_setup};
use cluster_files::Snapshot;

/// A simulated Region that stands for all real Regions of one class, in one log order.
#[derive(Clone, Copy, Debug)]
pub(super) struct Representative<'a> {
    pub(super) class: &'a Class,
    pub(super) order: &'a Order,
    /// The peers of one of those Regions, in the order of the class.
    pub(super) members: &'a [Peer],
}

impl Representative<'_> {
    /// The index of the peer on a store.
    pub(super) fn place(&self, store: StoreId) -> Option<usize> {
        self.members.iter().position(|member| member.store == store)
    }
}

/// Returns the cluster's setup, and the ID of each representative's Region in it. `None` without a
/// TiKV store.
pub(super) fn setup(
    snapshot: &Snapshot,
    stores: &KnownStores,
    representatives: &[Representative<'_>],
) -> Option<(Setup, Vec<RegionId>)> {
    let is_tikv = |id: &StoreId| stores.engine(*id) == Engine::TiKv;
    let tikv_stores = || snapshot.stores.keys().copied().filter(is_tikv);
    let filler_store = tikv_stores().find(|store| stores.lives(*store)).or(tikv_stores().next())?;
    let mut regions =
        Regions { home: filler_store, covered: Key::default(), last_id: 0, all: Vec::new() };

    // Representatives that want the same number of TiFlash replicas share a table.
    let mut by_replica_count: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
    for (index, representative) in representatives.iter().enumerate() {
        by_replica_count.entry(representative.class.tiflash_replicas).or_default().push(index);
    }

    // Each gets one row of its table. Filler Regions cover the keys between the tables.
    let mut ids = vec![RegionId(0); representatives.len()];
    let mut tables = Vec::new();
    for (id, (tiflash_replicas, indexes)) in (1..).map(TableId).zip(by_replica_count) {
        let name = format!("test.t{id}");
        tables.push(TableSetup { id, name, tiflash_replicas, available: tiflash_replicas > 0 });
        regions.fill(Key::record_prefix(id));
        for (row, index) in (1..).zip(indexes) {
            ids[index] = regions.add(representatives[index], Key::record(id, row), stores);
        }
        regions.fill(Key::table_prefix(TableId(id.0 + 1)));
    }
    regions.fill(Key::default());

    let setup = Setup {
        stores: snapshot.stores.keys().map(|id| store(snapshot, stores, *id)).collect(),
        regions: regions.all,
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
    StoreSetup { running: stores.lives(id), ..setup }
}

/// Appends Regions in key order, without gaps: the recovery would fill a gap with a new Region.
struct Regions {
    /// The store of the filler Regions, which lie between the representatives.
    home: StoreId,
    covered: Key,
    last_id: u64,
    all: Vec<RegionSetup>,
}

impl Regions {
    fn next_id(&mut self) -> u64 {
        self.last_id += 1;
        self.last_id
    }

    /// Appends a Region with a single voter that only covers the keys up to `end`.
    fn fill(&mut self, end: Key) {
        let peer = Peer { id: PeerId(self.next_id()), store: self.home, role: PeerRole::Voter };
        self.push(vec![peer], end, SortedMap::new());
    }

    /// Appends the Region of a representative, ending at `end`.
    fn add(
        &mut self,
        representative: Representative<'_>,
        end: Key,
        stores: &KnownStores,
    ) -> RegionId {
        let Representative { members, order, .. } = representative;

        // IDs matter: PD removes the orphan peer with the lowest ID first, and may stop there.
        let engines = if order.tiflash_first {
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
            let is_alive = stores.lives(peer.store);
            let writes = if is_alive { order.writes(index) } else { order.writes_on_failed() };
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
        let start = std::mem::replace(&mut self.covered, end.clone());
        let epoch = RegionEpoch { version: 1, conf_ver: 1 };
        self.all.push(RegionSetup {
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
