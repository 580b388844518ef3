//! Questions about a snapshot's stores: which are silent, and which release they run.

use std::collections::BTreeSet;

use sim::sorted::SortedMap;
use sim::store::{DISCONNECTED_AFTER, Engine, StoreStatus};
use sim::{Release, StoreId, Version};

use crate::{Problem, Snapshot, Store};

impl Snapshot {
    /// The stores that PD does not hear from. An Offline store keeps that state when it dies, so
    /// its heartbeat decides. PD: `BuildStoreInfo`.
    pub fn silent_stores(&self) -> BTreeSet<StoreId> {
        let is_silent = |store: &&Store| match store.status {
            Some(StoreStatus::Disconnected | StoreStatus::Down) => true,
            Some(StoreStatus::Offline) => {
                store.is_destroyed || self.has_recent_heartbeat(store) == Some(false)
            }
            Some(StoreStatus::Up | StoreStatus::Tombstone) | None => false,
        };
        self.stores.values().filter(is_silent).map(|store| store.meta.id).collect()
    }

    /// Whether PD lists a store, but its leader is too new for the store's state to mean anything.
    pub fn is_awaited_by_new_leader(&self, store: &Store) -> bool {
        let is_listed = !store.meta.address.is_empty();
        let awaits_store = |problem: &Problem| {
            let Problem::NewLeader { stores, .. } = problem else { return false };
            stores.contains(&store.meta.id)
        };
        is_listed && self.problems.iter().any(awaits_store)
    }

    /// The stores of an engine that are in service, can hold replicas, and are not known to be
    /// silent.
    pub fn reporting_stores(&self, engine: Engine) -> Vec<StoreId> {
        let silent = self.silent_stores();
        let reports = |store: &&Store| {
            matches!(store.status, Some(StoreStatus::Up | StoreStatus::Offline))
                && store.meta.engine == engine
                && !store.is_compute
                && !silent.contains(&store.meta.id)
        };
        self.stores.values().filter(reports).map(|store| store.meta.id).collect()
    }

    /// Whether a store's heartbeat is recent; `None` if the files do not tell. They have no time of
    /// their own, so the heartbeats of the stores that are Up stand for the present.
    pub fn has_recent_heartbeat(&self, store: &Store) -> Option<bool> {
        let up_stores = self.stores.values().filter(|store| store.status == Some(StoreStatus::Up));
        let Some(now) = up_stores.filter_map(|store| store.last_heartbeat).max() else {
            return self.has_lost_its_address(store).then_some(false);
        };
        Some(now.saturating_sub(store.last_heartbeat?) <= DISCONNECTED_AFTER)
    }

    /// Whether a node without data has started at the store's address, well after the store's last
    /// heartbeat. The store's own process then no longer listens there.
    fn has_lost_its_address(&self, store: &Store) -> bool {
        // The times of logs can be compared only with heartbeats whose time zone is known.
        let Some(last_heartbeat) = self.now_ms.and(store.last_heartbeat) else { return false };
        self.log_matches.iter().any(|line| {
            line.message == crate::LogMessage::AddressHeld(store.meta.id)
                && line.last_ms > Some(last_heartbeat.saturating_add(DISCONNECTED_AFTER))
        })
    }

    /// Whether the cluster is older than this version; `None` if unknown.
    pub fn is_older_than(&self, version: Version) -> Option<bool> {
        Some(Version::parse(self.version()?)? < version)
    }

    /// The simulated release for the version that most TiKV stores run. `None` if that is not
    /// known, or too old to be simulated.
    pub fn release(&self) -> Option<Release> {
        Release::from_name(self.version()?)
    }

    /// The name of a simulated release: the cluster's own version if the release stands for it.
    /// The two may differ, because patch releases that behave alike are simulated as one.
    pub fn release_name(&self, release: Release) -> &str {
        match self.version() {
            Some(version) if self.release() == Some(release) => version,
            Some(_) | None => release.name(),
        }
    }

    /// The version that most TiKV stores run; `None` if it is not known.
    pub fn version(&self) -> Option<&str> {
        let tikv = self.stores.values().filter(|store| store.meta.engine == Engine::TiKv);
        let mut counts: SortedMap<&str, usize> = SortedMap::new();
        for store in tikv.filter(|store| !store.version.is_empty()) {
            *counts.entry(&store.version).or_default() += 1;
        }
        counts.into_iter().max_by_key(|(_, stores)| *stores).map(|(version, _)| version)
    }
}
