//! PD's balancing as the files show it: the moves that are under way, and why the replicas may stay
//! uneven: a scheduler is missing, or the Regions are empty.

use cluster_snapshot::{Snapshot, Store};
use sim::disk::GIB;
use sim::health::{Facts, RegionFacts};
use sim::region::{Peer, PeerRole};
use sim::setting::SchedulerKind;
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreStatus};
use sim::{PeerId, StoreId, Version};

use super::replicas::stores_with_working_peers;
use crate::facts::has_new_pd_leader;
use crate::store_contents::UndercountedStores;

const BALANCERS: [&str; 2] = ["balance-leader-scheduler", "balance-region-scheduler"];

/// PD: `EmptyRegionApproximateSize`.
const EMPTY_REGION_MIB: u64 = 1;

/// The balance schedulers that `scheduler show` does not list; none without that list.
pub(crate) fn missing_balancers(snapshot: &Snapshot) -> Vec<&'static str> {
    let Some(running) = &snapshot.schedulers else { return Vec::new() };
    // A new leader of PD starts its schedulers only after most Regions have reported.
    let is_pd_new = has_new_pd_leader(snapshot) || !snapshot.unreported_regions.is_empty();
    if running.is_empty() && is_pd_new {
        return Vec::new();
    }
    BALANCERS.into_iter().filter(|name| !running.contains(*name)).collect()
}

/// The TiKV stores that may take replicas, and have less than the average divided by `divisor`.
fn unfilled_stores(snapshot: &Snapshot, divisor: u64) -> Vec<StoreId> {
    let takes_replicas = |store: &&Store| {
        let is_admitted =
            !snapshot.has_all_rules || snapshot.rules.iter().any(|rule| rule.admits(&store.meta));
        store.meta.engine == Engine::TiKv && store.status == Some(StoreStatus::Up) && is_admitted
    };
    let stores = snapshot.stores.values().filter(takes_replicas);
    let undercounted = UndercountedStores::from_snapshot(snapshot);
    let counts: Vec<_> = stores
        .filter_map(|store| Some((store.meta.id, undercounted.corrected_count(store)?)))
        .collect();

    let total = counts.iter().fold(0_u64, |sum, (_, count)| sum.saturating_add(*count));
    let average = total / counts.len().max(1) as u64;
    counts.into_iter().filter(|(_, count)| *count < average / divisor).map(|(id, _)| id).collect()
}

/// Below this free space, PD scores a store as fuller than any other. PD: `regionScoreV2`.
const MIN_FREE_MIB: u64 = 50 * GIB;

/// The unfilled stores that PD should fill: the Regions have data, the store's disk is not the
/// reason, and its weight and the placement rules let it take far more replicas than it has.
pub(crate) fn stores_due_to_fill(snapshot: &Snapshot) -> Vec<StoreId> {
    // Labels and disks can leave a store well below the average. But if the balancer does not run,
    // that is the likelier reason.
    let balancer = SchedulerKind::BalanceRegion.name();
    let is_paused =
        snapshot.paused_schedulers.as_ref().is_some_and(|names| names.contains(balancer));
    let divisor = if is_paused || missing_balancers(snapshot).contains(&balancer) { 2 } else { 10 };
    let mut stores = unfilled_stores(snapshot, divisor);
    if stores.is_empty() || !stores_left_empty(snapshot).is_empty() {
        return Vec::new();
    }

    let facts = crate::facts::from_snapshot(snapshot);
    let up_stores = || facts.up_stores(Engine::TiKv).map(|store| store.meta.id);
    let free_mib = |id: StoreId| {
        snapshot.stores[&id].space.map_or(MIN_FREE_MIB, |disk| disk.available_mib.min(MIN_FREE_MIB))
    };
    let least_free_mib = up_stores().filter(|id| !stores.contains(id)).map(free_mib).min();
    let weight = |id: StoreId| snapshot.stores[&id].region_weight_percent.unwrap_or(100);
    let total_weight: u64 = up_stores().map(weight).sum();
    stores.retain(|id| {
        let store = &snapshot.stores[id];
        let rules = snapshot.regions.iter().flat_map(|region| facts.rules.at(&region.start));
        let admitted: u64 =
            rules.filter(|rule| rule.admits(&store.meta)).map(|rule| rule.count).sum();
        let share = admitted.saturating_mul(weight(*id)) / total_weight.max(1);
        facts.stores[id].region_count < Some(share / divisor)
            && Some(free_mib(*id)) >= least_free_mib
    });
    stores
}

/// From so many Regions on, PD does not balance the empty ones. PD: `isEmptyRegionAllowBalance`,
/// `InitClusterRegionThreshold`.
fn empty_region_threshold(snapshot: &Snapshot) -> usize {
    let is_old = snapshot.is_older_than(Version::HIGHER_EMPTY_REGION_THRESHOLD);
    if is_old == Some(true) { 50 } else { 100 }
}

/// The unfilled stores, if nine in ten Regions are so small that PD does not balance them.
pub(crate) fn stores_left_empty(snapshot: &Snapshot) -> Vec<StoreId> {
    let all = snapshot.regions.len();
    let empty = snapshot.region_sizes_mib.values().filter(|mib| **mib <= EMPTY_REGION_MIB).count();
    if all < empty_region_threshold(snapshot) || 10 * empty < 9 * all {
        return Vec::new();
    }
    unfilled_stores(snapshot, 10)
}

/// The pending learners that look like those of a move, whose operator may have ended before the
/// list of operators was saved. The Region has all its replicas without such a learner, and other
/// peers on the learner's store work, so snapshots do arrive there.
pub(crate) fn moving_learners(facts: &Facts<'_>) -> SortedSet<PeerId> {
    if !facts.knows_stores || !facts.peers.values().any(|peer| peer.is_pending) {
        return SortedSet::new();
    }
    let reachable = stores_with_working_peers(facts);
    let is_moving = |listed: &RegionFacts<'_>, peer: &Peer| {
        let Some(store) = facts.stores.get(&peer.store) else { return false };
        let engine = store.meta.engine;
        let rules = facts.rules.at(&listed.region.start).iter();
        let wanted: u64 = rules.filter(|rule| rule.engine() == engine).map(|rule| rule.count).sum();
        let others = listed.region.peers.iter().filter(|other| {
            facts.engine(other.store) == Some(engine) && !facts.peer_facts(other.id).is_behind()
        });
        // A rule that the files lack may ask for the learner, so then only a new store counts.
        (facts.knows_rules || store.has_just_started(facts.now_ms))
            && (1..=others.count() as u64).contains(&wanted)
            && reachable.contains(&peer.store)
    };

    let mut learners = Vec::new();
    for listed in facts.regions.iter().filter(|listed| listed.has_range) {
        for peer in listed.region.peers.iter().filter(|peer| peer.role == PeerRole::Learner) {
            if facts.peer_facts(peer.id).is_pending && is_moving(listed, peer) {
                learners.push(peer.id);
            }
        }
    }
    learners.into_iter().collect()
}
