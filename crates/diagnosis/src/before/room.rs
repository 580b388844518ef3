//! Checks store by store whether new replicas fit on the disks. A sum over all stores does not
//! show that: a store cannot take a second replica of a Region, so one may have to take them all.
//! A store's *room* is its free space below `low-space-ratio`.

use std::collections::BTreeMap;

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::health::{Facts, RegionFacts, StoreFacts};
use sim::region::{Peer, Region};
use sim::sorted::StableSort;
use sim::store::{Engine, StoreStatus};

use super::capacity::{confining_label, room_mib};

/// Assumed for a Region whose size the files lack: the default `region-max-size` from 8.4 on.
const MAX_REGION_MIB: u64 = 384;

/// A store that would get more data than it has room for.
pub(crate) struct Overflow {
    pub(crate) store: StoreId,
    pub(crate) room_mib: u64,
    pub(crate) needed_mib: u64,
    /// Whether it overflows even with only the replicas that no other store can take.
    pub(crate) is_certain: bool,
}

/// The new replicas of one Region.
struct NewReplicas {
    /// The size of each.
    mib: u64,
    count: usize,
    /// The stores that may take one.
    candidates: Vec<StoreId>,
}

/// The stores that would overflow if the `leaving` stores and the Offline ones were emptied.
pub(crate) fn overflows_after_scale_in(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    leaving: &[StoreId],
) -> Vec<Overflow> {
    let engines: Vec<Engine> = leaving.iter().filter_map(|store| facts.engine(*store)).collect();
    let is_drained = |store: &&StoreFacts<'_>| {
        leaving.contains(&store.meta.id)
            || (store.status() == Some(StoreStatus::Offline)
                && engines.contains(&store.meta.engine))
    };
    let drained: Vec<&StoreFacts<'_>> = facts.stores.values().filter(is_drained).collect();
    let drained_ids: Vec<StoreId> = drained.iter().map(|store| store.meta.id).collect();

    let mut replicas = Vec::new();
    for source in drained {
        let id = source.meta.id;
        let Some(disk) = snapshot.stores[&id].space else { continue };
        let zone_label = confining_label(facts, source, leaving);
        let is_target = |store: &&StoreFacts<'_>| {
            !drained_ids.contains(&store.meta.id)
                && zone_label.iter().all(|key| store.meta.label(key) == source.meta.label(key))
        };
        let targets: Vec<_> = facts.up_stores(source.meta.engine).filter(is_target).collect();

        // A Region's size is before compression, so use it only as its share of the used space.
        let regions = || facts.regions.iter().filter(|region| region.region.peer_on(id).is_some());
        let total_mib: u64 = regions().map(|region| region_mib(snapshot, region.region)).sum();
        for region in regions() {
            let share = u128::from(disk.used_mib) * u128::from(region_mib(snapshot, region.region));
            let can_take = |store: &&&StoreFacts<'_>| can_take(facts, region, store, &drained_ids);
            replicas.push(NewReplicas {
                mib: (share / u128::from(total_mib)) as u64,
                count: 1,
                candidates: targets.iter().filter(can_take).map(|store| store.meta.id).collect(),
            });
        }
    }
    find_overflows(snapshot, replicas)
}

/// The TiFlash stores that would overflow if each of the `regions` had `count` TiFlash replicas of
/// its full size.
pub(super) fn overflows_with_tiflash_replicas<'a>(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    regions: impl Iterator<Item = &'a Region>,
    count: u64,
) -> Vec<Overflow> {
    let stores: Vec<StoreId> =
        facts.up_stores(Engine::TiFlash).map(|store| store.meta.id).collect();
    let new_replicas = |region: &Region| {
        let is_free = |store: &StoreId| region.peer_on(*store).is_none();
        let candidates: Vec<StoreId> = stores.iter().copied().filter(is_free).collect();
        let present = stores.len() - candidates.len();
        let count = (count as usize).saturating_sub(present);
        NewReplicas { mib: region_mib(snapshot, region), count, candidates }
    };
    find_overflows(snapshot, regions.map(new_replicas).collect())
}

fn region_mib(snapshot: &Snapshot, region: &Region) -> u64 {
    snapshot.region_sizes_mib.get(&region.id).copied().unwrap_or(MAX_REGION_MIB)
}

/// Whether a placement rule of the Region admits the store, at the rule's isolation level from the
/// peers that are not on `drained` stores.
fn can_take(
    facts: &Facts<'_>,
    region: &RegionFacts<'_>,
    store: &StoreFacts<'_>,
    drained: &[StoreId],
) -> bool {
    let Region { peers, start, .. } = region.region;
    let stays = |peer: &&Peer| !drained.contains(&peer.store);
    let staying = || peers.iter().filter(stays).filter_map(|peer| facts.stores.get(&peer.store));
    region.region.peer_on(store.meta.id).is_none()
        && facts.rules.at(start).iter().any(|rule| {
            let location = store.meta.label(&rule.isolation_level);
            let is_too_close = |other: &StoreFacts<'_>| {
                rule.admits(other.meta) && other.meta.label(&rule.isolation_level) == location
            };
            rule.admits(store.meta) && (location.is_empty() || !staying().any(is_too_close))
        })
}

/// The data that a store is given.
#[derive(Default)]
struct Intake {
    mib: u64,
    /// The part that no other store can take.
    forced_mib: u64,
}

/// Gives each replica to the candidate with the most room left, and returns the stores that get too
/// much. Replicas with the fewest candidates go first. An unknown disk counts as unlimited.
fn find_overflows(snapshot: &Snapshot, mut replicas: Vec<NewReplicas>) -> Vec<Overflow> {
    let room = |store: &StoreId| {
        snapshot.stores[store].space.map_or(u64::MAX, |disk| room_mib(snapshot, disk))
    };
    let mut intakes: BTreeMap<StoreId, Intake> = BTreeMap::new();
    replicas.stable_sort_by_key(|replicas| replicas.candidates.len());
    for NewReplicas { mib, count, mut candidates } in replicas {
        let is_forced = candidates.len() <= count;
        candidates.stable_sort_by_cached_key(|store| {
            let taken = intakes.get(store).map_or(0, |intake| intake.mib);
            i128::from(taken) - i128::from(room(store))
        });
        for store in candidates.into_iter().take(count) {
            let intake = intakes.entry(store).or_default();
            intake.mib += mib;
            if is_forced {
                intake.forced_mib += mib;
            }
        }
    }

    let mut overflows = Vec::new();
    for (store, Intake { mib, forced_mib }) in intakes {
        let room_mib = room(&store);
        if mib > room_mib {
            let is_certain = forced_mib > room_mib;
            overflows.push(Overflow { store, room_mib, needed_mib: mib, is_certain });
        }
    }
    overflows
}
