//! Checks whether the remaining disks can take the data of stores that leave. Data moves only
//! within a *group*: the stores of one engine, and of one zone if PD keeps replicas in their zone.

use std::collections::BTreeMap;

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::disk::DiskSpace;
use sim::health::{Facts, StoreFacts};
use sim::setting::RATIO_ONE;
use sim::sorted::StableSort;
use sim::store::{Engine, StoreMeta, StoreStatus};

use crate::facts::disk_space::low_space_ratio;

/// The most new stores that are ever advised for space: the sizes come from files, which may be
/// wrong.
const MAX_NEW_STORES: u64 = 16;

/// The data that has to move within a group of stores, and the space for it.
pub(crate) struct GroupCapacity<'a> {
    /// One of the stores that leave.
    pub(crate) example: &'a StoreMeta,
    /// The label whose value the group shares, if replicas have to stay within it.
    pub(crate) label: Option<String>,
    /// The data of the stores that leave, with those that are Offline already.
    pub(crate) needed_mib: Option<u64>,
    /// The space below `low-space-ratio` on the stores that stay.
    pub(crate) free_mib: Option<u64>,
    /// The usable space on an empty store like the example.
    per_new_store_mib: Option<u64>,
}

impl GroupCapacity<'_> {
    /// How many stores like the example have to be added; 0 if the sizes are not known.
    pub(crate) fn stores_lacking(&self) -> usize {
        let (Some(needed), Some(free), Some(per_store @ 1..)) =
            (self.needed_mib, self.free_mib, self.per_new_store_mib)
        else {
            return 0;
        };
        needed.saturating_sub(free).div_ceil(per_store).min(MAX_NEW_STORES) as usize
    }
}

/// The capacity of each group that has one of the `leaving` stores.
pub(crate) fn capacity_by_group<'a>(
    snapshot: &Snapshot,
    facts: &Facts<'a>,
    leaving: &[StoreId],
) -> Vec<GroupCapacity<'a>> {
    let disk = |store: &StoreFacts<'_>| snapshot.stores[&store.meta.id].space;
    let is_named = |store: &&StoreFacts<'_>| leaving.contains(&store.meta.id);
    let is_drained =
        |store: &&StoreFacts<'_>| is_named(store) || store.status() == Some(StoreStatus::Offline);

    // Group the leaving stores by engine and, if replicas have to stay in their zone, by zone. The
    // first store of each group is kept as its example.
    let mut groups = BTreeMap::new();
    for store in facts.stores.values().filter(is_named) {
        let label = confining_label(facts, store, leaving);
        let value = label.as_ref().map(|key| store.meta.label(key));
        groups.entry((store.meta.engine, value)).or_insert((store, label));
    }

    // The stores that are drained need space, and the other Up stores of their group offer it.
    // Both sums are `None` if the size of any disk in them is unknown.
    let free_mib = |disk: DiskSpace| room_mib(snapshot, disk);
    let mut capacities = Vec::new();
    for ((engine, zone), (example, label)) in groups {
        let is_in_group = |store: &&StoreFacts<'_>| {
            store.meta.engine == engine && label.as_ref().map(|key| store.meta.label(key)) == zone
        };
        let sources = facts.stores.values().filter(is_drained).filter(is_in_group);
        let targets =
            facts.target_stores(engine).filter(|store| !is_drained(store)).filter(is_in_group);
        capacities.push(GroupCapacity {
            example: example.meta,
            needed_mib: sources.map(|store| Some(disk(store)?.used_mib)).sum(),
            free_mib: targets.map(|store| disk(store).map(free_mib)).sum(),
            per_new_store_mib: disk(example)
                .map(|disk| disk.capacity_mib - reserved_mib(snapshot, disk)),
            label,
        });
    }
    capacities
}

/// The part of a disk beyond `low-space-ratio`, into which PD moves nothing.
pub(crate) fn reserved_mib(snapshot: &Snapshot, disk: DiskSpace) -> u64 {
    disk.capacity_mib / RATIO_ONE * RATIO_ONE.saturating_sub(low_space_ratio(snapshot))
}

/// The free space on a disk that PD may fill.
pub(crate) fn room_mib(snapshot: &Snapshot, disk: DiskSpace) -> u64 {
    disk.available_mib.saturating_sub(reserved_mib(snapshot, disk))
}

/// The location label, such as `zone`, within whose value a TiKV store's replicas have to stay.
/// With no more zones than replicas, PD keeps each replica in its zone as long as another store is
/// left there.
pub(crate) fn confining_label(
    facts: &Facts<'_>,
    store: &StoreFacts<'_>,
    leaving: &[StoreId],
) -> Option<String> {
    let rule = facts.rules.main_voter_rule()?;
    let key = rule.location_labels.first()?;
    let stores = || facts.target_stores(Engine::TiKv).map(|store| store.meta);
    let mut zones: Vec<_> = stores().map(|meta| meta.label(key)).collect();
    zones.stable_sort();
    zones.dedup();

    let zone = store.meta.label(key);
    let zone_keeps_a_store =
        stores().any(|meta| meta.label(key) == zone && !leaving.contains(&meta.id));
    let is_confined =
        store.meta.engine == Engine::TiKv && zones.len() as u64 <= rule.count && zone_keeps_a_store;
    is_confined.then(|| key.clone())
}
