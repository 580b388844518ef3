//! The cluster of a rehearsal: the real stores, and for each class of Regions and each order of
//! their logs one Region that stands for them.

use std::collections::BTreeMap;

use sim::region::{Key, Peer, PeerRole, Region, RegionEpoch};
use sim::setup::{RegionSetup, StoreSetup, TableSetup};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{Engine, StoreMeta, StoreState, StoreStatus};
use sim::{PeerId, RegionId, Setup, StoreId, TableId};

use super::class::{Class, KnownStores};
use super::order::Order;
use cluster_files::Snapshot;

/// A Region that stands for others of its class, with its logs in one order.
#[derive(Clone, Copy, Debug)]
pub(super) struct Representative<'a> {
    pub(super) class: &'a Class,
    pub(super) order: &'a Order,
    /// The members of one of those Regions, in the places of the class.
    pub(super) members: &'a [Peer],
}

impl Representative<'_> {
    /// The place of the member on a store.
    pub(super) fn place(&self, store: StoreId) -> Option<usize> {
        self.members.iter().position(|member| member.store == store)
    }
}

/// The cluster in which all of them are, with the Region of each.
pub(super) fn setup(
    snapshot: &Snapshot,
    stores: &KnownStores,
    representatives: &[Representative<'_>],
) -> Option<(Setup, Vec<RegionId>)> {
    let is_tikv = |id: &StoreId| stores.engine(*id) == Engine::TiKv;
    let tikv = || snapshot.stores.keys().copied().filter(is_tikv);
    let home = tikv().find(|store| stores.lives(*store)).or(tikv().next())?;
    let mut regions = Regions { home, covered: Key::default(), last_id: 0, all: Vec::new() };
    let mut by_table: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
    for (at, one) in representatives.iter().enumerate() {
        by_table.entry(one.class.tiflash_replicas).or_default().push(at);
    }
    let mut ids = vec![RegionId(0); representatives.len()];
    let mut tables = Vec::new();
    for (id, (tiflash_replicas, members)) in (1..).map(TableId).zip(by_table) {
        let (name, available) = (format!("test.t{id}"), 0 < tiflash_replicas);
        tables.push(TableSetup { id, name, tiflash_replicas, available });
        regions.fill(Key::record_prefix(id));
        for (row, at) in (1..).zip(members) {
            ids[at] = regions.add(representatives[at], Key::record(id, row), stores);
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
    let store = &snapshot.stores[&id];
    let address = StoreMeta::usual_address(id, store.meta.engine);
    // One that is being taken offline is taken for Up: `store cancel-delete` comes before a
    // recovery, since PD may mark the store as Tombstone afterwards while it still has replicas.
    let state = match store.status {
        Some(StoreStatus::Tombstone) => StoreState::Tombstone,
        _ => StoreState::Up,
    };
    let meta = StoreMeta { address, ..store.meta.clone() };
    StoreSetup { meta, state, running: stores.lives(id), heartbeat_phase_ms: None }
}

/// Regions one after the other, so that no key is without one: the recovery would create it.
struct Regions {
    /// The store of the Regions between those that matter.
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

    fn fill(&mut self, end: Key) {
        let peer = Peer { id: PeerId(self.next_id()), store: self.home, role: PeerRole::Voter };
        self.push(vec![peer], end, SortedMap::new());
    }

    fn add(&mut self, one: Representative<'_>, end: Key, stores: &KnownStores) -> RegionId {
        let mut peers = one.members.to_vec();
        for is_tiflash in [one.order.tiflash_first, !one.order.tiflash_first] {
            let is_next =
                |peer: &&mut Peer| (stores.engine(peer.store) == Engine::TiFlash) == is_tiflash;
            peers.iter_mut().filter(is_next).for_each(|peer| peer.id = PeerId(self.next_id()));
        }
        let writes = one.members.iter().enumerate().map(|(place, member)| {
            let writes = match stores.lives(member.store) {
                true => one.order.writes(place),
                false => one.order.writes_on_failed(),
            };
            (member.store, writes)
        });
        self.push(peers, end, SortedMap::from_iter(writes.filter(|(_, writes)| 0 < *writes)))
    }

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
