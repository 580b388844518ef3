//! Which Regions fare alike in a recovery.

use std::collections::{BTreeMap, BTreeSet};

use sim::StoreId;
use sim::region::{Peer, PeerRole, Region};
use sim::sorted::Order as _;
use sim::store::{Engine, StoreStatus};

use cluster_files::Snapshot;

/// What can be expected of a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Availability {
    /// It is alive, or is said to come back: it is dead, and the command does not name it.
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
    pub(super) fn of(snapshot: &Snapshot, failed: &BTreeSet<StoreId>) -> KnownStores {
        let availability = |id: &StoreId, status| match status {
            _ if failed.contains(id) => Availability::GivenUp,
            Some(StoreStatus::Tombstone) => Availability::Tombstone,
            Some(
                StoreStatus::Up
                | StoreStatus::Offline
                | StoreStatus::Disconnected
                | StoreStatus::Down,
            )
            | None => Availability::Alive,
        };
        let stores = snapshot.stores.iter();
        KnownStores(
            stores.map(|(id, s)| (*id, (s.meta.engine, availability(id, s.status)))).collect(),
        )
    }

    pub(super) fn availability(&self, store: StoreId) -> Availability {
        self.0.get(&store).map_or(Availability::NoRecord, |(_, availability)| *availability)
    }

    pub(super) fn lives(&self, store: StoreId) -> bool {
        self.availability(store) == Availability::Alive
    }

    /// How many stores of this kind are alive.
    pub(super) fn alive(&self, engine: Engine) -> u64 {
        self.0.values().filter(|store| **store == (engine, Availability::Alive)).count() as u64
    }

    /// What it is; TiKV if PD has no record of it.
    pub(super) fn engine(&self, store: StoreId) -> Engine {
        self.0.get(&store).map_or(Engine::TiKv, |(engine, _)| *engine)
    }
}

/// What decides how a Region fares, besides the logs of its replicas.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Class {
    /// What each member is. Regions of one class have the same in the same places: first those on
    /// TiFlash by their ids, and then those on TiKV, sorted. Of several learners that are gone, PD
    /// keeps the first. PD: `fit.go:newFitWorker`.
    members: Vec<(Engine, PeerRole, Availability)>,
    /// How many TiFlash replicas its table shall have; as many as it has, if that was not given.
    pub(super) tiflash_replicas: u64,
}

impl Class {
    /// The class of a Region, and its members in the places that they have there.
    pub(super) fn of(
        region: &Region,
        snapshot: &Snapshot,
        stores: &KnownStores,
    ) -> (Class, Vec<Peer>) {
        let kind =
            |peer: &Peer| (stores.engine(peer.store), peer.role, stores.availability(peer.store));
        let mut peers = region.peers.clone();
        peers.order_by_key(|peer| match kind(peer) {
            tikv @ (Engine::TiKv, ..) => (Some(tikv), peer.id),
            (Engine::TiFlash, ..) => (None, peer.id),
        });
        let members: Vec<_> = peers.iter().map(kind).collect();
        let wanted =
            snapshot.table_of(&region.start).and_then(|id| snapshot.tiflash_replicas.get(&id));
        let is_tiflash = |(engine, ..): &&(Engine, _, _)| *engine == Engine::TiFlash;
        let found = || members.iter().filter(is_tiflash).count() as u64;
        let tiflash_replicas = wanted.copied().unwrap_or_else(found);
        (Class { members, tiflash_replicas }, peers)
    }

    /// Whether there can be such a Region: one has a voter, none of them on TiFlash.
    pub(super) fn can_be(&self) -> bool {
        let votes = |role| role != PeerRole::Learner;
        self.members.iter().any(|(_, role, _)| votes(*role))
            && self.members.iter().all(|(e, role, _)| *e == Engine::TiKv || !votes(*role))
    }

    /// The places of the living replicas on stores of this kind.
    pub(super) fn living(&self, engine: Engine) -> Vec<usize> {
        let lives = |(_, member): &(usize, &(Engine, PeerRole, Availability))| {
            (member.0, member.2) == (engine, Availability::Alive)
        };
        self.members.iter().enumerate().filter(lives).map(|(place, _)| place).collect()
    }
}
