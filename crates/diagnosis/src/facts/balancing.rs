//! PD's balancing as the files show it: the moves that are under way, and why the replicas may stay
//! uneven: a scheduler is missing, or the Regions are empty.

use std::collections::BTreeSet;

use cluster_snapshot::Snapshot;
use sim::disk::GIB;
use sim::health::{Facts, RegionFacts, StoreFacts};
use sim::region::{Peer, PeerRole};
use sim::setting::SchedulerKind;
use sim::sorted::SortedSet;
use sim::store::Engine;
use sim::{PeerId, StoreId, Version};

use super::capacity::reserved_mib;
use super::has_new_pd_leader;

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

/// PD balances the replicas of both engines with the same scheduler.
const ENGINES: [Engine; 2] = [Engine::TiKv, Engine::TiFlash];

/// The stores of an engine to which the balancer may move replicas.
fn balanced_stores(facts: &Facts<'_>, engine: Engine) -> Vec<StoreId> {
    let is_admitted = |store: &&StoreFacts<'_>| {
        !facts.knows_rules || facts.rules.in_force().any(|rule| rule.admits(store.meta))
    };
    facts.target_stores(engine).filter(is_admitted).map(|store| store.meta.id).collect()
}

/// The balanced stores with fewer replicas than average divided by `divisor`.
fn unfilled_stores(facts: &Facts<'_>, engine: Engine, divisor: u64) -> Vec<StoreId> {
    let stores = balanced_stores(facts, engine).into_iter();
    let counts: Vec<_> =
        stores.filter_map(|id| Some((id, facts.stores[&id].region_count?))).collect();

    let total = counts.iter().fold(0_u64, |sum, (_, count)| sum.saturating_add(*count));
    let average = total / counts.len().max(1) as u64;
    counts.into_iter().filter(|(_, count)| *count < average / divisor).map(|(id, _)| id).collect()
}

/// How many thousandths a disk lacks of the free space that PD wants: 50 GiB, or the part beyond
/// `low-space-ratio` if that is more. Any lack outweighs the replicas in a store's score.
/// PD: `regionScoreV2`.
fn lack_of_space(snapshot: &Snapshot, id: StoreId) -> u64 {
    let Some(disk) = snapshot.stores[&id].space else { return 0 };
    let wanted_mib = reserved_mib(snapshot, disk).max(50 * GIB);
    wanted_mib.saturating_sub(disk.available_mib).saturating_mul(1_000).div_ceil(wanted_mib)
}

/// The unfilled stores that PD should fill: the Regions have data, the store's disk is not the
/// reason, and its weight and the placement rules let it take far more replicas than it has.
pub(crate) fn stores_due_to_fill(snapshot: &Snapshot, facts: &Facts<'_>) -> Vec<StoreId> {
    // Labels and disks can leave a store well below the average. But if the balancer does not run,
    // that is the likelier reason.
    let balancer = SchedulerKind::BalanceRegion.name();
    let is_paused = facts.scheduling.paused_schedulers.iter().any(|name| name == balancer);
    let is_missing = facts.scheduling.missing_balancers.contains(&balancer);
    let divisor = if is_paused || is_missing { 2 } else { 10 };
    let weight = |id: &StoreId| snapshot.stores[id].region_weight_percent.unwrap_or(100);

    let mut due = Vec::new();
    for engine in ENGINES {
        let unfilled = unfilled_stores(facts, engine, divisor);
        if unfilled.is_empty() || are_regions_empty(snapshot, facts, engine) {
            continue;
        }
        let stores = balanced_stores(facts, engine);
        let filled = stores.iter().filter(|id| !unfilled.contains(id));
        let worst_lack = filled.map(|id| lack_of_space(snapshot, *id)).max().unwrap_or(0);
        let total_weight: u64 = stores.iter().map(weight).sum();

        for id in unfilled {
            let store = &facts.stores[&id];
            let rules = snapshot.regions.iter().flat_map(|region| facts.rules.at(&region.start));
            let admitted: u64 =
                rules.filter(|rule| rule.admits(store.meta)).map(|rule| rule.count).sum();
            let share = admitted.saturating_mul(weight(&id)) / total_weight.max(1);
            if store.region_count < Some(share / divisor)
                && lack_of_space(snapshot, id) <= worst_lack
            {
                due.push(id);
            }
        }
    }
    due
}

/// From so many Regions on, PD does not balance the empty ones. PD: `isEmptyRegionAllowBalance`,
/// `InitClusterRegionThreshold`.
fn empty_region_threshold(snapshot: &Snapshot) -> usize {
    let is_old = snapshot.is_older_than(Version::HIGHER_EMPTY_REGION_THRESHOLD);
    if is_old == Some(true) { 50 } else { 100 }
}

/// Whether nine in ten Regions on an engine are so small that PD does not balance them.
fn are_regions_empty(snapshot: &Snapshot, facts: &Facts<'_>, engine: Engine) -> bool {
    let is_on_engine = |peer: &Peer| facts.engine(peer.store) == Some(engine);
    let regions = snapshot.regions.iter().filter(|region| region.peers.iter().any(is_on_engine));
    let sizes = regions.clone().filter_map(|region| snapshot.region_sizes_mib.get(&region.id));
    let empty = sizes.filter(|mib| **mib <= EMPTY_REGION_MIB).count();
    snapshot.regions.len() >= empty_region_threshold(snapshot)
        && empty > 0
        && 10 * empty >= 9 * regions.count()
}

/// The stores that stay unfilled because their engine's Regions are empty.
pub(crate) fn stores_left_empty(snapshot: &Snapshot, facts: &Facts<'_>) -> Vec<StoreId> {
    let mut stores = Vec::new();
    for engine in ENGINES {
        let unfilled = unfilled_stores(facts, engine, 10);
        if !unfilled.is_empty() && are_regions_empty(snapshot, facts, engine) {
            stores.extend(unfilled);
        }
    }
    stores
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

/// The stores with a peer that is neither down nor pending, and that leaders thus reach.
pub(crate) fn stores_with_working_peers(facts: &Facts<'_>) -> BTreeSet<StoreId> {
    let is_working = |peer: &&Peer| !facts.peer_facts(peer.id).is_behind();
    let peers = facts.regions.iter().flat_map(|region_facts| &region_facts.region.peers);
    peers.filter(is_working).map(|peer| peer.store).collect()
}
