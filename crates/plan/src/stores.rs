//! What can be expected of each store.

use std::collections::{BTreeMap, BTreeSet};

use sim::release::{FailedStoresFrom, OnlineRecovery};
use sim::store::{DISCONNECTED_AFTER, Engine, StoreStatus};
use sim::{Release, StoreId};
use text::{Lang, text};

use crate::{Snapshot, Store};

/// The newest release with long-term support that can be simulated.
const LATEST: Release = Release::V8_5_8;

/// The releases that a plan is made for: the cluster's own, if it is known, and the latest.
pub fn releases(snapshot: &Snapshot) -> Vec<Release> {
    let release = snapshot.release();
    let latest = Some(LATEST).filter(|latest| Some(*latest) != release);
    release.into_iter().chain(latest).collect()
}

/// Why the recovery cannot be simulated on a release; `None` if it can.
pub fn not_simulated(release: Release, lang: Lang) -> Option<String> {
    let is_simulated = release.knobs().online_recovery == OnlineRecovery::Staged;
    (!is_simulated).then(|| text!(lang, "plan-too-old", release = release.name()))
}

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
    pub(crate) fn is_heard(&self, store: &Store) -> Option<bool> {
        let up = self.stores.values().filter(|store| store.status == Some(StoreStatus::Up));
        let now = up.filter_map(|store| store.last_heartbeat).max()?;
        Some(now.saturating_sub(store.last_heartbeat?) <= DISCONNECTED_AFTER)
    }

    /// Whether the cluster is older than this major and minor version; `None` if unknown.
    pub(crate) fn is_before(&self, version: (u32, u32)) -> Option<bool> {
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

    /// Whether the releases that the stores run, as far as they are known, have the recovery that
    /// the plan speaks of.
    pub fn has_recovery(&self) -> bool {
        let is_known = self.stores.values().any(|store| !store.version.is_empty());
        let recovery = self.release().map(|release| release.knobs().online_recovery);
        !is_known || recovery == Some(OnlineRecovery::Staged)
    }

    /// Whether PD can detect failed stores: from 6.3 (pd#5403).
    pub(crate) fn has_auto_detect(&self) -> bool {
        let from = self.release().map(|release| release.knobs().failed_stores_from);
        from != Some(FailedStoresFrom::Command)
    }
}

/// What can be expected of a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StoreState {
    Alive,
    /// Dead, but it can come back.
    Failed,
    /// A Tombstone, or a store that PD does not list.
    Gone,
}

/// The stores, as the plan takes them.
pub(crate) struct Stores {
    known: BTreeMap<StoreId, (Engine, StoreState)>,
    /// Where no store is known, those that are named have failed, and the others are alive.
    unknown: StoreState,
}

impl Stores {
    pub(crate) fn of(snapshot: &Snapshot, failed: &BTreeSet<StoreId>) -> Stores {
        if snapshot.stores.is_empty() {
            let failed = failed.iter().map(|id| (*id, (Engine::TiKv, StoreState::Failed)));
            return Stores { known: failed.collect(), unknown: StoreState::Alive };
        }
        let known = snapshot.stores.iter().map(|(id, store)| {
            let state = match store.status {
                Some(StoreStatus::Tombstone) => StoreState::Gone,
                _ if failed.contains(id) => StoreState::Failed,
                _ => StoreState::Alive,
            };
            (*id, (store.meta.engine, state))
        });
        Stores { known: known.collect(), unknown: StoreState::Gone }
    }

    pub(crate) fn state(&self, store: StoreId) -> StoreState {
        self.known.get(&store).map_or(self.unknown, |(_, state)| *state)
    }

    pub(crate) fn is_alive(&self, store: StoreId) -> bool {
        self.state(store) == StoreState::Alive
    }

    /// Whether a replica there could become a leader.
    pub(crate) fn can_lead(&self, store: StoreId) -> bool {
        let engine = self.known.get(&store).map_or(Engine::TiKv, |(engine, _)| *engine);
        engine == Engine::TiKv && self.is_alive(store)
    }

    /// The stores that have failed and can come back, ascending.
    pub(crate) fn returnable(&self) -> Vec<StoreId> {
        let failed = self.known.iter().filter(|(_, (_, state))| *state == StoreState::Failed);
        failed.map(|(id, _)| *id).collect()
    }
}
