//! Whether the remaining disks can take the data of stores that leave.

use std::collections::BTreeMap;

use cluster_files::Snapshot;
use sim::StoreId;
use sim::disk::DiskSpace;
use sim::health::{Facts, StoreFacts};
use sim::setting::ONE;
use sim::sorted::Order;
use sim::store::{Engine, StoreMeta, StoreStatus};

use crate::facts::low_space_ratio;

/// The data that has to move within a group of stores, and the room for it.
pub(crate) struct Room<'a> {
    /// One of the stores that leave.
    pub(crate) example: &'a StoreMeta,
    /// The label whose value the group shares, if replicas have to stay within it.
    pub(crate) label: Option<String>,
    /// The data of the stores that leave, with those that are Offline already.
    pub(crate) needed_mib: Option<u64>,
    /// The room below `low-space-ratio` on the stores that stay.
    pub(crate) free_mib: Option<u64>,
    /// The room on an empty store like the example.
    each_mib: Option<u64>,
}

impl Room<'_> {
    /// How many stores like the example have to be added; 0 if the sizes are not known.
    pub(crate) fn stores_lacking(&self) -> usize {
        let (Some(needed), Some(free), Some(each @ 1..)) =
            (self.needed_mib, self.free_mib, self.each_mib)
        else {
            return 0;
        };
        // The sizes come from files, which may be wrong.
        needed.saturating_sub(free).div_ceil(each).min(16) as usize
    }
}

/// The room in each group of stores that some of these leave.
pub(crate) fn rooms<'a>(input: &Snapshot, facts: &Facts<'a>, leaving: &[StoreId]) -> Vec<Room<'a>> {
    let disk = |store: &StoreFacts<'_>| input.stores[&store.meta.id].space;
    let spare =
        |disk: DiskSpace| disk.capacity_mib / ONE * ONE.saturating_sub(low_space_ratio(input));
    let is_named = |store: &&StoreFacts<'_>| leaving.contains(&store.meta.id);
    let moves =
        |store: &&StoreFacts<'_>| is_named(store) || store.status() == Some(StoreStatus::Offline);
    let mut groups = BTreeMap::new();
    for store in facts.stores.values().filter(is_named) {
        let label = binding_label(facts, store, leaving);
        let value = label.as_ref().map(|key| store.meta.label(key));
        groups.entry((store.meta.engine, value)).or_insert((store, label));
    }
    let room = |((engine, value), (example, label)): (_, (&StoreFacts<'a>, Option<String>))| {
        let is_there = |store: &&StoreFacts<'_>| {
            store.meta.engine == engine && label.as_ref().map(|key| store.meta.label(key)) == value
        };
        let from = facts.stores.values().filter(moves).filter(is_there);
        let to = facts.in_service(engine).filter(|store| !moves(store)).filter(is_there);
        let free = |disk: DiskSpace| disk.available_mib.saturating_sub(spare(disk));
        Room {
            example: example.meta,
            needed_mib: from.map(|store| Some(disk(store)?.used_mib)).sum(),
            free_mib: to.map(|store| disk(store).map(free)).sum(),
            each_mib: disk(example).map(|disk| disk.capacity_mib - spare(disk)),
            label,
        }
    };
    groups.into_iter().map(room).collect()
}

/// The label within whose value a store's replicas move. With no more zones than replicas, PD keeps
/// each replica in its zone as long as another store is left there.
fn binding_label(facts: &Facts<'_>, store: &StoreFacts<'_>, leaving: &[StoreId]) -> Option<String> {
    let rule = facts.rules.all().iter().find(|rule| rule.is_default())?;
    let key = rule.location_labels.first()?;
    let stores = || facts.in_service(Engine::TiKv).map(|store| store.meta);
    let mut zones = Vec::from_iter(stores().map(|meta| meta.label(key)));
    zones.order();
    zones.dedup();
    let own = store.meta.label(key);
    let has_heir = stores().any(|meta| meta.label(key) == own && !leaving.contains(&meta.id));
    let is_bound =
        store.meta.engine == Engine::TiKv && zones.len() as u64 <= rule.count && has_heir;
    is_bound.then(|| key.clone())
}
