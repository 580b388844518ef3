//! What can be expected of each store.

use std::collections::{BTreeMap, BTreeSet};

use sim::store::{DISCONNECTED_AFTER, Engine, StoreStatus};
use sim::{Release, StoreId};

use crate::{Snapshot, Store};

impl Snapshot {
    /// The stores that PD does not hear from. An Offline store keeps that state when it dies, so
    /// its heartbeat decides. PD: `BuildStoreInfo`.
    pub fn unheard(&self) -> BTreeSet<StoreId> {
        let is_unheard = |store: &&Store| match store.status {
            Some(StoreStatus::Disconnected | StoreStatus::Down) => true,
            Some(StoreStatus::Offline) => store.is_destroyed || self.is_heard(store) == Some(false),
            Some(StoreStatus::Up | StoreStatus::Tombstone) | None => false,
        };
        self.stores.values().filter(is_unheard).map(|store| store.meta.id).collect()
    }

    /// Whether a store's heartbeat is recent; `None` if the files do not tell. They have no time of
    /// their own, so the heartbeats of the stores that are Up stand for the present.
    pub fn is_heard(&self, store: &Store) -> Option<bool> {
        let up = self.stores.values().filter(|store| store.status == Some(StoreStatus::Up));
        let now = up.filter_map(|store| store.last_heartbeat).max()?;
        Some(now.saturating_sub(store.last_heartbeat?) <= DISCONNECTED_AFTER)
    }

    /// Whether the cluster is older than this major and minor version; `None` if unknown.
    pub fn is_before(&self, version: (u32, u32)) -> Option<bool> {
        let mut numbers = self.version()?.split('.').map(|number| number.parse::<u32>().ok());
        Some((numbers.next()??, numbers.next()??) < version)
    }

    /// The release that most TiKV stores run, or the one that stands for it. `None` if it is not
    /// known, or too old to be simulated.
    pub fn release(&self) -> Option<Release> {
        Release::from_name(self.version()?)
    }

    /// What to call a release: as the cluster does, if it is its own. Patch releases that behave
    /// alike are simulated as one.
    pub fn name_of(&self, release: Release) -> &str {
        let own = self.version().filter(|_| self.release() == Some(release));
        own.unwrap_or_else(|| release.name())
    }

    /// What most TiKV stores run; `None` if it is not known.
    pub fn version(&self) -> Option<&str> {
        let tikv = self.stores.values().filter(|store| store.meta.engine == Engine::TiKv);
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        for store in tikv.filter(|store| !store.version.is_empty()) {
            *counts.entry(&store.version).or_default() += 1;
        }
        counts.into_iter().max_by_key(|(_, stores)| *stores).map(|(version, _)| version)
    }
}
