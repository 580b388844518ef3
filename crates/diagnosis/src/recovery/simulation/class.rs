//! Groups Regions into *classes*. A recovery treats Regions alike whose peers have the same
//! engines, roles and availability, so only one Region of each class has to be simulated.

use std::collections::{BTreeMap, BTreeSet};

use sim::StoreId;
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::StableSort as _;
use sim::store::{Engine, StoreStatus};

use cluster_snapshot::Snapshot;

/// Whether a store takes part in the recovery, or why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Availability {
    /// It is alive, or assumed to come back: it is dead, but the command does not name it.
    Alive,
    /// The command gives it up.
    GivenUp,
    /// It was given up earlier, and the command does not name it.
    Tombstone,
    /// PD has no record of it.
    NoRecord,
}

/// The engine and the availability of each store that PD has a record of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct KnownStores(BTreeMap<StoreId, (Engine, Availability)>);

impl KnownStores {
    /// The snapshot's stores as they are when the command names the stores `failed`.
    pub(super) fn from_snapshot(snapshot: &Snapshot, failed: &BTreeSet<StoreId>) -> KnownStores {
        let mut stores = BTreeMap::new();
        for (id, store) in &snapshot.stores {
            let availability = if failed.contains(id) {
                Availability::GivenUp
            } else if store.status == Some(StoreStatus::Tombstone) {
                Availability::Tombstone
            } else {
                Availability::Alive
            };
            stores.insert(*id, (store.meta.engine, availability));
        }
        KnownStores(stores)
    }

    pub(super) fn availability(&self, store: StoreId) -> Availability {
        self.0.get(&store).map_or(Availability::NoRecord, |(_, availability)| *availability)
    }

    pub(super) fn is_alive(&self, store: StoreId) -> bool {
        self.availability(store) == Availability::Alive
    }

    /// How many stores of this engine are alive.
    pub(super) fn count_alive(&self, engine: Engine) -> u64 {
        self.0.values().filter(|store| **store == (engine, Availability::Alive)).count() as u64
    }

    /// The store's engine; TiKV if PD has no record of it.
    pub(super) fn engine(&self, store: StoreId) -> Engine {
        self.0.get(&store).map_or(Engine::TiKv, |(engine, _)| *engine)
    }
}

/// Everything that decides a Region's outcome in a recovery, except the logs of its replicas.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RegionClass {
    /// The kind of each peer, in a canonical order: first the TiFlash peers by ID, then the TiKV
    /// peers by kind. The IDs matter because PD keeps the first of several dead learners. PD:
    /// `fit.go:newFitWorker`.
    peers: Vec<(Engine, PeerRole, Availability)>,
    /// How many TiFlash replicas its table asks for; as many as the Region has, if that is unknown.
    pub(super) tiflash_replicas: u64,
}

impl RegionClass {
    /// Returns the class of a Region, and the Region's peers in the order of the class.
    pub(super) fn classify(
        region: &Region,
        snapshot: &Snapshot,
        stores: &KnownStores,
    ) -> (RegionClass, Vec<Peer>) {
        let kind =
            |peer: &Peer| (stores.engine(peer.store), peer.role, stores.availability(peer.store));
        let mut peers = region.peers.clone();
        // Sort the TiFlash peers first, by ID, and then the TiKV peers, by kind and ID. The TiFlash
        // peers come first because `None` sorts before `Some`.
        peers.stable_sort_by_key(|peer| match kind(peer) {
            tikv @ (Engine::TiKv, ..) => (Some(tikv), peer.id),
            (Engine::TiFlash, ..) => (None, peer.id),
        });
        let peer_kinds: Vec<_> = peers.iter().map(kind).collect();

        // If the table's TiFlash replica count is unknown, take the number that the Region has.
        let table = snapshot.table_of(&region.start);
        let tiflash_replicas = match table.and_then(|id| snapshot.tiflash_replicas.get(&id)) {
            Some(configured) => *configured,
            None => {
                peer_kinds.iter().filter(|(engine, ..)| *engine == Engine::TiFlash).count() as u64
            }
        };
        (RegionClass { peers: peer_kinds, tiflash_replicas }, peers)
    }

    /// Whether such a Region can exist: it needs a voter, and TiFlash has only learners.
    pub(super) fn is_valid(&self) -> bool {
        let votes = |role| role != PeerRole::Learner;
        self.peers.iter().any(|(_, role, _)| votes(*role))
            && self.peers.iter().all(|(engine, role, _)| *engine == Engine::TiKv || !votes(*role))
    }

    /// The indexes of the peers on live stores of this engine.
    pub(super) fn live_peer_indexes(&self, engine: Engine) -> Vec<usize> {
        let mut indexes = Vec::new();
        for (index, &(peer_engine, _, availability)) in self.peers.iter().enumerate() {
            if peer_engine == engine && availability == Availability::Alive {
                indexes.push(index);
            }
        }
        indexes
    }
}
