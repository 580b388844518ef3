//! Predicts what PD repairs by itself, by running its rule checker on the facts of a cluster. A
//! store without heartbeats is treated as Down, which it becomes after `max-store-down-time`.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::facts::{Facts, RegionFacts, SpaceState, StoreFacts};
use crate::base::disk::{DiskSpace, TIB};
use crate::base::ids::{Millis, StoreId};
use crate::base::region::{Key, Peer, PeerRole, Region};
use crate::base::release::ReleaseBehaviors;
use crate::base::sorted::{SortedMap, StableSort};
use crate::base::store::{DOWN_AFTER, StoreState, StoreStatus};
use crate::pd::checkers::forecast::{CheckerForecast, NOW};
pub use crate::pd::checkers::forecast::{Hindrance, Shortfall, isolated_stores};
use crate::pd::records::stores::{StoreRecord, Weights};

/// How many parts of a Region are checked at most, if it crosses the boundaries of rules.
const MAX_PARTS: usize = 16;

/// PD's rule checker for the facts of a cluster, or for a variation of them.
pub struct RepairForecast<'a> {
    cluster: &'a Facts<'a>,
    checker: CheckerForecast<'a>,
    /// Regions with the same rules and members have the same outcome, and there may be a million.
    cache: BTreeMap<CacheKey, Rc<RepairOutcome>>,
}

/// Where the Region's rules begin, and each member's store and role, and whether it is down.
type CacheKey = (Key, Vec<(StoreId, PeerRole, bool)>);

/// The state of a Region after PD has repaired all that it can.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RepairOutcome {
    /// The rules that it does not meet.
    pub shortfalls: Vec<Shortfall>,
    /// The stores on which it keeps a member that is dead, or should leave.
    pub stuck_stores: Vec<StoreId>,
}

impl<'a> RepairForecast<'a> {
    /// A forecast for this cluster, by the rule checker of the release with these `behaviors`.
    pub fn new(cluster: &'a Facts<'a>, behaviors: ReleaseBehaviors) -> RepairForecast<'a> {
        let stores = cluster
            .stores
            .iter()
            .filter_map(|(id, store)| Some((*id, store_record_for_checker(store)?)));
        let checker = CheckerForecast::new(behaviors, stores.collect(), &cluster.rules);
        RepairForecast { cluster, checker, cache: BTreeMap::new() }
    }

    /// Predicts the result of PD's repairs of a Region, provided that it has a leader. PD first
    /// splits a Region at the boundaries of rules, so there is one outcome for each part.
    pub fn outcomes(&mut self, facts: &RegionFacts<'_>) -> Vec<Rc<RepairOutcome>> {
        let region = facts.region;
        let mut boundaries = vec![region.start.clone()];
        boundaries.extend(self.cluster.rules.split_keys(region));
        boundaries.push(region.end.clone());
        // Without a known range, the Region cannot be divided at the rules' boundaries.
        let max_parts = if facts.has_range { MAX_PARTS } else { 1 };
        boundaries
            .windows(2)
            .take(max_parts)
            .map(|part| self.part_outcome(region, &part[0], &part[1]))
            .collect()
    }

    /// The outcome of PD's repairs for the part of `region` from `start` to `end`. It is cached by
    /// the part's rules and members.
    fn part_outcome(&mut self, region: &Region, start: &Key, end: &Key) -> Rc<RepairOutcome> {
        let RepairForecast { cluster, checker, cache } = self;
        let is_down = |peer: &Peer| {
            !cluster.may_answer(*peer) || cluster.peer_facts(peer.id).down_s.is_some()
        };

        // The outcome depends only on the rules and the members, so those form the cache key.
        let mut members: Vec<_> =
            region.peers.iter().map(|peer| (peer.store, peer.role, is_down(peer))).collect();
        members.stable_sort();
        let rules_start = cluster.rules.start_at(start).clone();
        let cache_key = (rules_start, members);

        let outcome = cache.entry(cache_key).or_insert_with(|| {
            let down_peers: Vec<Peer> = region.peers.iter().copied().filter(is_down).collect();
            let part = Region { start: start.clone(), end: end.clone(), ..region.clone() };
            let repaired = checker.repaired(part, &down_peers);
            // A member is stuck if PD keeps it although it is down, or its store is leaving.
            let is_stuck =
                |peer: &&Peer| repaired.is_down(peer.id) || !checker.stays_in_service(peer.store);
            let stuck_peers = repaired.region.peers.iter().filter(is_stuck);
            let stuck_stores = stuck_peers.map(|peer| peer.store).collect();
            Rc::new(RepairOutcome { shortfalls: checker.shortfalls(&repaired), stuck_stores })
        });
        outcome.clone()
    }
}

/// Finds a location label that forces some stores to hold far more replicas than others, and
/// returns it with those stores. For example, with five replicas on six racks, no rack holds more
/// than a fifth of all replicas. A rack with four of ten stores then leaves more to the others.
pub fn crowded_stores<'a>(cluster: &'a Facts<'_>) -> Option<(&'a str, Vec<StoreId>)> {
    let rule = cluster.rules.main_voter_rule()?;
    // A silent store still counts for its location. That it is down is a fault of its own.
    let is_in_service = |store: &&StoreFacts<'_>| {
        use StoreStatus::{Disconnected, Down, Up};
        rule.admits_new_peer(store.meta) && matches!(store.status(), Some(Up | Disconnected | Down))
    };
    for (depth, label) in rule.location_labels.iter().enumerate() {
        // Group the stores, with their Region counts, by their location down to this label.
        let mut groups: SortedMap<Vec<&str>, Vec<(StoreId, u64)>> = SortedMap::new();
        for store in cluster.stores.values().filter(is_in_service) {
            let location = rule.location_labels[..=depth].iter().map(|key| store.meta.label(key));
            groups
                .entry(location.collect())
                .or_default()
                .push((store.meta.id, store.region_count?));
        }
        // With fewer groups than replicas, PD keeps the replicas apart by the next label.
        if (groups.len() as u64) < rule.count {
            continue;
        }
        // A group gets at most one replica of each Region. That limits it only if it has more than
        // this share of the stores.
        let sizes = groups.values().map(|group| group.len() as u64);
        if sizes.clone().max()? * rule.count <= sizes.sum() {
            return None;
        }

        return Some((label, overloaded_in_smaller_groups(&groups)?));
    }
    None
}

/// The stores that hold at least 50% more replicas than the average store of the largest group.
/// `groups` has the stores of each location, with their Region counts. `None` if there is no group.
fn overloaded_in_smaller_groups(
    groups: &SortedMap<Vec<&str>, Vec<(StoreId, u64)>>,
) -> Option<Vec<StoreId>> {
    /// Below this number of replicas, differences between stores are random.
    const MIN_AVERAGE: u64 = 10;

    let largest = groups.values().max_by_key(|group| group.len())?;
    let sum = largest.iter().fold(0_u64, |sum, (_, count)| sum.saturating_add(*count));
    let average = (sum / largest.len() as u64).max(MIN_AVERAGE);

    let smaller = groups.values().filter(|group| group.len() < largest.len()).flatten();
    let crowded = smaller.filter(|(_, count)| count.saturating_sub(average) >= average / 2);
    Some(crowded.map(|(store, _)| *store).collect())
}

/// Builds a store record from which PD's rule checker draws the same conclusions as from the real
/// one. `None` for a store that the checker does not consider.
fn store_record_for_checker(store: &StoreFacts<'_>) -> Option<StoreRecord> {
    if store.is_compute {
        return None;
    }
    let state = match store.status()? {
        StoreStatus::Up | StoreStatus::Disconnected | StoreStatus::Down => StoreState::Up,
        StoreStatus::Offline => StoreState::Offline,
        StoreStatus::Tombstone => StoreState::Tombstone,
    };
    // The checker only needs to know whether the disk is low on space, not its real size.
    let is_low_space = matches!(store.space, Some(SpaceState::Low | SpaceState::Full));
    let available_mib = if is_low_space { 0 } else { TIB };
    Some(StoreRecord {
        meta: store.meta.clone(),
        state,
        preparing: false,
        started: Millis::ZERO,
        physically_destroyed: store.is_destroyed,
        down_after_ms: DOWN_AFTER,
        // A heartbeat at the forecast's time keeps a store Up; without one it counts as Down.
        last_heartbeat: (store.is_running() != Some(false)).then_some(NOW),
        region_count: 0,
        space: DiskSpace { capacity_mib: TIB, used_mib: 0, available_mib },
        weights: Weights::default(),
        last_event: None,
    })
}
