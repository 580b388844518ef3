//! Checks store by store whether new replicas fit on the disks. A sum over all stores does not
//! show that: a store cannot take a second replica of a Region, so one may have to take them all.
//! A store's *room* is its free space below `low-space-ratio`.

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::disk::DiskSpace;
use sim::health::{Facts, RegionFacts, StoreFacts};
use sim::pd::records::store_load::is_low_space;
use sim::placement::Rule;
use sim::region::{Peer, Region};
use sim::sorted::{SortedMap, StableSort};
use sim::store::{Engine, StoreStatus};

use super::capacity::{confining_label, room_mib};
use super::disk_space::low_space_ratio;

/// Assumed for a Region whose size the files lack: the default `region-max-size` from 8.4 on.
const MAX_REGION_MIB: u64 = 384;

/// Above this many Regions, only every nth is examined, and its size counts n times.
const MAX_SAMPLED_REGIONS: usize = 10_000;

/// A store that would get more data than it has room for.
pub(crate) struct Overflow {
    pub(crate) store: StoreId,
    pub(crate) room_mib: u64,
    pub(crate) needed_mib: u64,
    /// Whether it overflows even with only the replicas that no other store can take.
    pub(crate) is_certain: bool,
}

/// Stores that together lack the room for the replicas that no other store can take.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoomShortage {
    pub stores: Vec<StoreId>,
    pub room_mib: u64,
    pub needed_mib: u64,
}

/// The new replicas of one Region.
#[derive(Clone)]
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

    let usage = DiskShares::new(snapshot, facts);
    let mut replicas = Vec::new();
    for source in drained {
        let id = source.meta.id;
        let zone_label = confining_label(facts, source, leaving);
        let is_target = |store: &&StoreFacts<'_>| {
            !drained_ids.contains(&store.meta.id)
                && zone_label.iter().all(|key| store.meta.label(key) == source.meta.label(key))
        };
        let targets: Vec<_> = facts.target_stores(source.meta.engine).filter(is_target).collect();

        for region in facts.regions.iter().filter(|region| region.region.peer_on(id).is_some()) {
            let Some(mib) = usage.share_mib(id, region.region) else { continue };
            let can_take = |store: &&&StoreFacts<'_>| can_take(facts, region, store, &drained_ids);
            replicas.push(NewReplicas {
                mib,
                count: 1,
                candidates: targets.iter().filter(can_take).map(|store| store.meta.id).collect(),
            });
        }
    }
    find_overflows(snapshot, replicas)
}

/// The TiFlash stores that would overflow if each of the `regions` had the replicas of a TiFlash
/// `rule`, at its full size.
pub(crate) fn overflows_with_tiflash_replicas<'a>(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    regions: impl Iterator<Item = &'a Region>,
    rule: &Rule,
) -> Vec<Overflow> {
    let stores = || facts.up_stores(Engine::TiFlash).map(|store| store.meta);
    let new_replicas = |region: &Region| {
        let present = stores().filter(|store| region.peer_on(store.id).is_some()).count();
        let free = stores().filter(|store| region.peer_on(store.id).is_none());
        NewReplicas {
            mib: region_mib(snapshot, region),
            count: (rule.count as usize).saturating_sub(present),
            candidates: free
                .filter(|store| rule.admits_new_peer(store))
                .map(|store| store.id)
                .collect(),
        }
    };
    find_overflows(snapshot, regions.map(new_replicas).collect())
}

/// The stores that cannot take all the replicas on an `engine` that PD has yet to add to the
/// `regions`, for whatever reason: a scale-in, a repair, or a new placement rule.
pub(crate) fn shortage_for_pending_copies<'a>(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    regions: impl Iterator<Item = &'a RegionFacts<'a>>,
    engine: Engine,
) -> Option<RoomShortage> {
    let is_leaving = |store: &&StoreFacts<'_>| {
        store.is_removed() || store.status() == Some(StoreStatus::Offline)
    };
    let leaving: Vec<StoreId> =
        facts.stores.values().filter(is_leaving).map(|store| store.meta.id).collect();
    let usage = DiskShares::new(snapshot, facts);

    let regions: Vec<_> = regions.collect();
    let stride = 1 + regions.len() / MAX_SAMPLED_REGIONS;

    let mut replicas = Vec::new();
    for listed in regions.into_iter().step_by(stride) {
        let region = listed.region;
        for rule in facts.rules.at(&region.start).iter().filter(|rule| rule.engine() == engine) {
            let holders = region.peers.iter().filter_map(|peer| facts.stores.get(&peer.store));
            let present =
                holders.filter(|store| !is_leaving(store) && rule.admits(store.meta)).count();
            let candidates: Vec<StoreId> = facts
                .up_stores(engine)
                .filter(|store| rule.admits(store.meta) && can_take(facts, listed, store, &leaving))
                .map(|store| store.meta.id)
                .collect();
            let count = (rule.count as usize).saturating_sub(present).min(candidates.len());
            if count > 0
                && let Some(mib) = usage.new_replica_mib(facts, region, engine)
            {
                replicas.push(NewReplicas { mib: mib * stride as u64, count, candidates });
            }
        }
    }

    // Another choice of targets might avoid an overflow. So count only the replicas that can go
    // nowhere else: first for all overflowing stores together, then for each alone.
    let overflows = find_overflows(snapshot, replicas.clone());
    let full: Vec<StoreId> = overflows.iter().map(|overflow| overflow.store).collect();
    let mut groups = std::iter::once(&full[..]).chain(full.chunks(1));
    groups.find_map(|stores| shortage_on(snapshot, facts, stores, &replicas))
}

/// Compares the room on the `stores` with those of the `replicas` that can go nowhere else.
fn shortage_on(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    stores: &[StoreId],
    replicas: &[NewReplicas],
) -> Option<RoomShortage> {
    let mut needed_mib = 0;
    let mut forced_count = 0;
    for NewReplicas { mib, count, candidates } in replicas {
        let elsewhere = candidates.iter().filter(|store| !stores.contains(store)).count();
        let forced = count.saturating_sub(elsewhere) as u64;
        needed_mib += mib * forced;
        forced_count += forced;
    }

    // PD exempts a store with few Regions from `low-space-ratio`, so ask whether it would stop.
    let store_count = stores.len() as u64;
    let mut total_room_mib = 0;
    let mut does_pd_stop = false;
    for store in stores.iter().map(|id| &snapshot.stores[id]) {
        let disk = store.space?;
        total_room_mib += room_mib(snapshot, disk);
        let available_mib = disk.available_mib.saturating_sub(needed_mib / store_count);
        // Only files give the facts a count.
        let held = facts.stores[&store.meta.id].region_count.or(store.region_count);
        let regions = || held.unwrap_or(0).saturating_add(forced_count / store_count);
        does_pd_stop |=
            is_low_space(DiskSpace { available_mib, ..disk }, low_space_ratio(snapshot), regions);
    }
    if needed_mib <= total_room_mib || !does_pd_stop {
        return None;
    }
    Some(RoomShortage { stores: stores.to_vec(), room_mib: total_room_mib, needed_mib })
}

/// The space that replicas take on the disks. A Region's size is before compression, so it only
/// gives the Region's share of a store's used space.
struct DiskShares<'a> {
    snapshot: &'a Snapshot,
    region_mib_by_store: SortedMap<StoreId, u64>,
}

impl<'a> DiskShares<'a> {
    fn new(snapshot: &'a Snapshot, facts: &Facts<'_>) -> DiskShares<'a> {
        let mut region_mib_by_store = SortedMap::new();
        for RegionFacts { region, .. } in &facts.regions {
            let mib = region_mib(snapshot, region);
            for peer in &region.peers {
                *region_mib_by_store.entry(peer.store).or_default() += mib;
            }
        }
        DiskShares { snapshot, region_mib_by_store }
    }

    /// The space for a Region on this store; `None` if its disk is unknown, or it has no replica.
    fn share_mib(&self, store: StoreId, region: &Region) -> Option<u64> {
        let used_mib = self.snapshot.stores.get(&store)?.space?.used_mib;
        let total_mib = *self.region_mib_by_store.get(&store)?;
        let share = u128::from(used_mib) * u128::from(region_mib(self.snapshot, region));
        Some(share.checked_div(u128::from(total_mib))? as u64)
    }

    /// The space for a new replica: that of the one that leaves, or else the median over the stores
    /// of the `engine`. A silent store does not count, since its used space no longer shrinks.
    fn new_replica_mib(&self, facts: &Facts<'_>, region: &Region, engine: Engine) -> Option<u64> {
        let mut holders = region.peers.iter().filter_map(|peer| facts.stores.get(&peer.store));
        let source = holders.find(|store| {
            store.meta.engine == engine
                && store.status() == Some(StoreStatus::Offline)
                && store.is_running() == Some(true)
        });
        if let Some(source) = source {
            return self.share_mib(source.meta.id, region);
        }

        let mut shares: Vec<u64> = facts
            .up_stores(engine)
            .filter_map(|store| self.share_mib(store.meta.id, region))
            .collect();
        shares.stable_sort();
        let median = *shares.get(shares.len() / 2)?;
        // On a store with little data, most of the used space is logs and reserve.
        Some(median.min(region_mib(self.snapshot, region)))
    }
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
            rule.admits_new_peer(store.meta)
                && (location.is_empty() || !staying().any(is_too_close))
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
    let mut intakes: SortedMap<StoreId, Intake> = SortedMap::new();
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
