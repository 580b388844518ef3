//! Liveness invariants: conditions that a cluster must reach once faults have stopped and enough
//! time has passed. They are not checked during a run. The random tests, which know when the time
//! is up, call [`liveness_violations`].
//!
//! A store is *in service* if PD knows it and it is no Tombstone, and *live* if it runs and is Up.

use crate::base::sorted::{SortedMap, SortedSet, StableSort};
use std::sync::Arc;

use super::safety::{describe_range, holes, is_in_service};
use super::{Invariant, Violation};
use crate::base::ids::{MINUTE, RegionId};
use crate::base::region::{Key, Peer, Region};
use crate::base::store::{Engine, StoreState};
use crate::cluster::{Cluster, DeadReason};
use crate::pd::operators::operator::Operator;
use crate::tidb::PROGRESS_FULL;
use crate::tikv::raftstore::{PeerFsm, Store};

/// After so many failed attempts, a store that PD knows should have been resolved. Attempts are 5 s
/// apart, so this is one minute: as long as a cached address may be stale.
pub const MAX_FAILED_RESOLVES: u64 = 12;
/// How late PD may notice an operator's timeout: its slowest push interval is 10 s, and a Region
/// heartbeat comes each minute.
const OPERATOR_GRACE_MS: u64 = MINUTE;

/// The liveness invariants that do not hold now. The result is only meaningful if no fault is
/// active, every store runs that was not given up, and the cluster has had time to converge.
pub fn liveness_violations(cluster: &Cluster) -> Vec<Violation> {
    let mut violations = check_no_dead_peers(cluster);
    violations.extend(check_tables_available(cluster));
    violations.extend(check_every_key_led(cluster));
    violations.extend(check_known_stores_resolve(cluster));
    violations.extend(check_no_live_store_blacklisted(cluster));
    violations.extend(check_operators_end(cluster));
    violations.extend(check_sleepers_wake(cluster));
    violations.extend(check_recovery_ends(cluster));
    violations
}

/// [`Invariant::NoDeadPeers`]: no Region keeps a member that will never answer.
fn check_no_dead_peers(cluster: &Cluster) -> Vec<Violation> {
    // Take each Region's members from its leader with the highest term. Ignore Tombstone stores:
    // one may still lead an old copy of a Region that an unsafe recovery has replaced.
    let stores = cluster.stores().filter(|store| is_in_service(cluster, store));
    let mut leaders: SortedMap<RegionId, &PeerFsm> = SortedMap::new();
    for leader in stores.flat_map(|store| store.peers()).filter(|peer| peer.is_leader()) {
        let newest = leaders.entry(leader.region().id).or_insert(leader);
        if leader.term() > newest.term() {
            *newest = leader;
        }
    }

    let mut violations = Vec::new();
    for (region, leader) in leaders {
        for &peer in &leader.region().peers {
            let why = match cluster.dead_reason(region, peer) {
                None => continue,
                Some(DeadReason::StoreStopped) => "is stopped",
                Some(DeadReason::StoreTombstone) => "is a Tombstone",
                Some(DeadReason::StoreErased) => "is erased",
                Some(DeadReason::NoPeerOnStore) => "has no such peer",
            };
            let Peer { id, store, .. } = peer;
            let message = format!("region {region} keeps {id} on store {store}, which {why}");
            violations.push(
                Violation::in_region(Invariant::NoDeadPeers, region, message).on_store(store),
            );
        }
    }
    violations
}

/// [`Invariant::TablesAvailable`]: each table with TiFlash replicas has AVAILABLE 1 and PROGRESS 1,
/// provided that there are enough live stores for its voters and learners.
fn check_tables_available(cluster: &Cluster) -> Vec<Violation> {
    let live_stores = |engine| {
        let stores = cluster.stores().filter(|store| store.meta().engine == engine);
        stores.filter(|store| is_live(cluster, store)).count() as u64
    };
    if live_stores(Engine::TiKv) < cluster.pd().max_replicas() {
        return Vec::new();
    }
    let tiflash_stores = live_stores(Engine::TiFlash);

    let mut violations = Vec::new();
    for table in cluster.tidb().tables() {
        let is_ready = table.available && table.progress_bp == PROGRESS_FULL;
        let can_get_replicas = (1..=tiflash_stores).contains(&table.replica_count);
        if is_ready || !can_get_replicas {
            continue;
        }
        // From basis points to percent.
        let progress = table.progress_bp / 100;
        let message = format!("table {} is not available, PROGRESS is {progress} %", table.name);
        // Report each Region that lacks a replica, or the table itself if none is known to.
        for region in &table.missing_regions {
            violations.push(Violation::in_region(
                Invariant::TablesAvailable,
                *region,
                message.clone(),
            ));
        }
        if table.missing_regions.is_empty() {
            violations.push(Violation::new(Invariant::TablesAvailable, message));
        }
    }
    violations
}

/// Whether the store's process runs, and its state in PD is Up.
fn is_live(cluster: &Cluster, store: &Store) -> bool {
    let record = cluster.pd().stores().get(&store.id());
    store.is_running() && record.is_some_and(|record| record.state == StoreState::Up)
}

/// [`Invariant::EveryKeyLed`]: every key has a leader, as long as a live TiKV store is left.
/// Reports each Region without one, or the key range if no store in service has a Region for it.
fn check_every_key_led(cluster: &Cluster) -> Vec<Violation> {
    let can_lead = |store: &Store| store.meta().engine == Engine::TiKv && is_live(cluster, store);
    if !cluster.stores().any(can_lead) {
        return Vec::new();
    }

    let stores = || cluster.stores().filter(|store| is_in_service(cluster, store));
    let peers = stores().flat_map(|store| store.peers()).filter(|peer| peer.is_initialized());
    let leaders = peers.filter(|peer| peer.is_leader());
    let ranges = leaders.map(|peer| (peer.region().start.clone(), peer.region().end.clone()));

    let mut violations = Vec::new();
    for hole in holes(ranges) {
        let message = format!("nobody leads the keys {}", describe_range(&hole));
        // Name the Regions that should lead these keys. A peer without members has no range yet.
        let on_stores = stores().flat_map(|store| store.local_regions());
        let regions = newest_regions_in(&hole, on_stores.filter(|region| !region.peers.is_empty()));
        if regions.is_empty() {
            violations.push(Violation::new(Invariant::EveryKeyLed, message.clone()));
        }
        for region in regions {
            violations.push(Violation::in_region(Invariant::EveryKeyLed, region, message.clone()));
        }
    }
    violations
}

/// The Regions that hold the keys from `start` to `end`. Where several claim a key, only the one
/// with the newest epoch counts.
fn newest_regions_in(
    (start, end): &(Key, Key),
    regions: impl Iterator<Item = Arc<Region>>,
) -> SortedSet<RegionId> {
    let ends_after = |region: &Region, key: &Key| region.end.is_empty() || *key < region.end;
    let begins_before = |region: &Region| end.is_empty() || region.start < *end;
    let mut overlapping: Vec<Arc<Region>> =
        regions.filter(|region| ends_after(region, start) && begins_before(region)).collect();
    overlapping.stable_sort_by_key(|region| (std::cmp::Reverse(region.epoch), region.id));

    // Instead of every key, check `start` and each key in the range at which a Region begins or
    // ends. Between two such keys, the same Region is the newest.
    let boundaries = overlapping.iter().flat_map(|region| [&region.start, &region.end]);
    let boundaries = boundaries.filter(|key| start < *key && (end.is_empty() || *key < end));
    let newest_at = |key: &Key| overlapping.iter().find(|region| region.contains(key));
    boundaries.chain([start]).filter_map(newest_at).map(|region| region.id).collect()
}

/// [`Invariant::KnownStoresResolve`]: no store keeps failing to look up an address that PD has.
fn check_known_stores_resolve(cluster: &Cluster) -> Vec<Violation> {
    let mut violations = Vec::new();
    for store in cluster.stores().filter(|store| store.is_running()) {
        for (connection_id, connection) in store.client().connections() {
            let target = connection_id.target;
            let record = cluster.pd().stores().get(&target);
            let has_address = record.is_some_and(|record| record.state != StoreState::Tombstone);
            if has_address && connection.failures > MAX_FAILED_RESOLVES {
                let id = store.id();
                let tries = connection.failures;
                let message = format!("store {id} has failed to resolve {target} {tries} times");
                violations
                    .push(Violation::new(Invariant::KnownStoresResolve, message).on_store(target));
            }
        }
    }
    violations
}

/// [`Invariant::NoLiveStoreBlacklisted`]: no store in service refuses to connect to a live one.
fn check_no_live_store_blacklisted(cluster: &Cluster) -> Vec<Violation> {
    let is_live = |id| cluster.store(id).is_some_and(|store| is_live(cluster, store));
    let mut violations = Vec::new();
    for store in cluster.stores().filter(|store| is_in_service(cluster, store)) {
        for target in store.client().blacklist().filter(|target| is_live(*target)) {
            let message = format!("store {} will never again dial live store {target}", store.id());
            violations
                .push(Violation::new(Invariant::NoLiveStoreBlacklisted, message).on_store(target));
        }
    }
    violations
}

/// [`Invariant::OperatorsEnd`]: PD removes each operator soon after its timeout.
fn check_operators_end(cluster: &Cluster) -> Vec<Violation> {
    let is_late = |operator: &&Operator| {
        let age_ms = cluster.now().since(operator.created_at);
        age_ms > operator.timeout_ms() + OPERATOR_GRACE_MS
    };
    let mut violations = Vec::new();
    for operator in cluster.pd().operators().filter(is_late) {
        let region = operator.region;
        let name = operator.name.name();
        let message = format!("operator {name} on region {region} has outlived its time");
        violations.push(Violation::in_region(Invariant::OperatorsEnd, region, message));
    }
    violations
}

/// [`Invariant::SleepersWake`]: no peer keeps hibernating in a Region that has no leader.
fn check_sleepers_wake(cluster: &Cluster) -> Vec<Violation> {
    let stores = cluster.stores().filter(|store| is_in_service(cluster, store));
    let hibernating = stores.flat_map(|store| store.peers()).filter(|peer| peer.is_hibernated());
    let mut violations = Vec::new();
    for peer in hibernating.filter(|peer| cluster.leader_of(peer.region_id()).is_none()) {
        let region = peer.region_id();
        let store = peer.store();
        let message = format!("region {region} sleeps on store {store} and has no leader");
        violations
            .push(Violation::in_region(Invariant::SleepersWake, region, message).on_store(store));
    }
    violations
}

/// [`Invariant::RecoveryEnds`]: an unsafe recovery does not run past its deadline.
fn check_recovery_ends(cluster: &Cluster) -> Option<Violation> {
    let recovery = cluster.pd().recovery();
    let is_overdue = recovery.stage().is_running() && cluster.now() > recovery.deadline();
    // PD only checks the deadline when a store heartbeat arrives.
    let gets_heartbeats = cluster.stores().any(|store| is_live(cluster, store));
    if !is_overdue || !gets_heartbeats {
        return None;
    }
    let stage = recovery.stage().name();
    Some(Violation::new(Invariant::RecoveryEnds, format!("the recovery stays in {stage}")))
}
