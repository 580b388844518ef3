//! Finds the stores that have to be added when others are given up: for the placement rules, for a
//! zone that would be gone, and for the data that the remaining disks cannot take.

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::health::{Facts, StoreRecordState};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{Engine, StoreMeta, StoreStatus};

use crate::cure::command_text::CommandText;
use crate::cure::commands::NewStore;
use crate::facts::capacity::capacity_by_group;
use crate::facts::placement::{PlacementBlockers, with_status};
use crate::facts::{regions_on, room};
use crate::recovery::plan::FailurePlan;

/// The stores that PD needs to rebuild the replicas of the `lost` ones.
pub(super) fn for_draining(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    lost: &[StoreId],
) -> Vec<NewStore> {
    let blockers = PlacementBlockers::check_regions(facts, regions_on(facts, lost));
    let mut new_stores = blockers.new_stores(facts);
    add_for_zones(&mut new_stores, facts, lost);
    add_for_room(&mut new_stores, snapshot, facts, lost);
    new_stores
}

/// The TiKV stores that are needed after the plan's recovery. It adds no TiFlash store: tables ask
/// for fewer replicas instead.
pub(super) fn after_recovery(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    plan: &FailurePlan,
) -> Vec<NewStore> {
    let mut facts = with_status(facts, &plan.failed, StoreStatus::Tombstone);
    // Treat all other stores as Up: the recovery's steps cancel the scale-in of Offline stores, and
    // it finishes only if the rest are alive.
    for store in facts.stores.values_mut().filter(|store| !store.is_removed()) {
        store.record = StoreRecordState::Status(StoreStatus::Up);
        store.is_connected = Some(true);
    }

    let lost = plan.given_up();
    let blockers = PlacementBlockers::check_regions(&facts, regions_on(&facts, &lost));
    let mut new_stores = blockers.new_stores(&facts);
    add_for_zones(&mut new_stores, &facts, &lost);
    add_for_room(&mut new_stores, snapshot, &facts, &lost);
    new_stores.retain(|store| store.engine == Engine::TiKv);
    new_stores
}

/// Replaces the TiKV stores of a zone that is lost as a whole, if fewer zones than replicas would
/// be left. PD would put two voters of each Region into one zone, whose failure is then an outage.
/// The widest location label stands for the zone.
fn add_for_zones(new_stores: &mut Vec<NewStore>, facts: &Facts<'_>, lost: &[StoreId]) {
    let Some(rule) = facts.rules.main_voter_rule() else { return };
    let Some(key) = rule.location_labels.first() else { return };

    let mut kept_zones = SortedSet::new();
    let mut lost_by_zone: SortedMap<&str, Vec<&StoreMeta>> = SortedMap::new();
    for store in facts.stores.values().filter(|store| rule.admits(store.meta)) {
        let zone = store.meta.label(key);
        if lost.contains(&store.meta.id) {
            lost_by_zone.entry(zone).or_default().push(store.meta);
        } else if !store.is_removed() && store.status() != Some(StoreStatus::Offline) {
            kept_zones.insert(zone);
        }
    }
    lost_by_zone.retain(|zone, _| !zone.is_empty() && !kept_zones.contains(zone));

    for (zone, lost_stores) in lost_by_zone {
        // Count the other zones, including those that only a planned store will be in.
        let planned = new_stores.iter().filter(|store| store.engine == Engine::TiKv);
        let (in_zone, elsewhere): (Vec<&str>, Vec<&str>) = planned
            .filter_map(|store| Some(store.labels.get(key)?.as_str()))
            .partition(|planned_zone| *planned_zone == zone);
        let other_zones: SortedSet<&str> = kept_zones.iter().copied().chain(elsewhere).collect();
        if other_zones.len() as u64 >= rule.count {
            continue;
        }

        let planned_count = in_zone.len();
        for store in lost_stores.into_iter().skip(planned_count) {
            let labels = store.labels.iter().filter(|(key, _)| rule.location_labels.contains(key));
            let labels = labels.map(|(key, value)| (key.clone(), value.as_str().into())).collect();
            new_stores.push(NewStore { engine: Engine::TiKv, labels });
        }
    }
}

/// Adds stores for disk space. Those that are already planned count towards the need.
fn add_for_room(
    new_stores: &mut Vec<NewStore>,
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    lost: &[StoreId],
) {
    // Only PD's record has the size of a store.
    let listed: Vec<_> =
        lost.iter().copied().filter(|id| snapshot.stores.contains_key(id)).collect();
    let overflows = room::overflows_after_scale_in(snapshot, facts, &listed);
    for group in capacity_by_group(snapshot, facts, &listed) {
        let engine = group.example.engine;
        // If replicas have to stay in their zone, the new stores need its label.
        let labels =
            group.example.labels.iter().filter(|(key, _)| Some(*key) == group.label.as_ref());
        let labels: SortedMap<String, CommandText> =
            labels.map(|(key, value)| (key.clone(), value.as_str().into())).collect();
        let is_in_group = |store: &&NewStore| {
            store.engine == engine
                && labels.iter().all(|(key, value)| store.labels.get(key) == Some(value))
        };
        let planned = new_stores.iter().filter(is_in_group).count();

        // Even if the sum suffices, one store may have to take more than it has room for.
        let has_overflow = overflows.iter().any(|overflow| {
            let store = &snapshot.stores[&overflow.store].meta;
            store.engine == engine
                && labels.iter().all(|(key, value)| store.label(key) == value.as_str())
        });
        let needed = group.stores_lacking().max(usize::from(has_overflow));
        let missing = needed.saturating_sub(planned);
        new_stores.extend(std::iter::repeat_n(NewStore { engine, labels }, missing));
    }
}
