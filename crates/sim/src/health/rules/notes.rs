//! Health rules for *notes*: conditions that are not faults, but explain a fault or would make the
//! next failure worse. Each rule passes what it finds to `sink`.

use super::{Case, Sink};
use crate::base::ids::{MINUTE, StoreId};
use crate::base::region::{Peer, PeerRole};
use crate::base::sorted::SortedSet;
use crate::base::store::{Engine, SLOW_SCORE};
use crate::health::facts::{Facts, LeaderState, RegionFacts};
use crate::health::finding::Code;
use crate::health::placement::crowded_stores;
use crate::health::quorum::has_majority;
use crate::proto::placement::RuleRole;
use crate::proto::tiup::host_and_port;

/// Runs all rules for notes.
pub(super) fn check_notes<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    check_restarts(cluster, sink);
    check_releases(cluster, sink);
    check_shared_machines(cluster, sink);
    check_stores_without_leaders(cluster, sink);
    if cluster.is_isolation_ignored {
        sink(Case::new(Code::IsolationIgnored));
    }
    if cluster.do_settings_disagree {
        sink(Case::new(Code::SettingsDisagree));
    }
    if !cluster.leftover_tiflash_rules.is_empty() {
        sink(Case::new(Code::LeftoverRule));
    }
    for &store in &cluster.nodes_to_prune {
        sink(Case { store, ..Case::new(Code::NodeToPrune) });
    }
    if !cluster.scheduling.missing_balancers.is_empty() {
        sink(Case::new(Code::BalancerMissing));
    }
    if !cluster.scheduling.paused_schedulers.is_empty() {
        sink(Case::new(Code::SchedulerPaused));
    }
    for store in &cluster.stores_left_empty {
        sink(Case::on_store(Code::EmptyRegions, *store));
    }
    for store in &cluster.stores_without_rule {
        sink(Case::on_store(Code::StoreWithoutRule, *store));
    }
    if let Some((_, stores)) = crowded_stores(cluster) {
        for store in stores {
            sink(Case::on_store(Code::UnevenStores, store));
        }
    }
}

/// Reports the stores that have just started, unless the whole cluster has.
fn check_restarts<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    let start_times = cluster.stores.values().filter_map(|store| store.started_ms);
    let Some(first_start) = start_times.min() else { return };
    for (id, store) in cluster.stores.iter().filter(|(_, store)| store.is_up()) {
        // Stores that started within a minute of the first belong to the cluster's own start.
        let started_later = store.started_ms.is_some_and(|start| start > first_start + MINUTE);
        if started_later && store.has_just_started(cluster.now_ms) {
            sink(Case::on_store(Code::StoreRestarted, *id));
        }
    }
}

/// Reports the stores in a cluster's files that lead none of their many Regions, unless a recent
/// start, a slow disk, a known eviction or a placement rule explains that.
fn check_stores_without_leaders<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    /// With three replicas, a store would lead about ten of so many Regions.
    const MANY_VOTERS: usize = 30;

    let mut rules = cluster.rules.in_force();
    let places_leaders =
        rules.any(|rule| matches!(rule.role, RuleRole::Leader | RuleRole::Follower));
    if places_leaders || !cluster.knows_regions {
        return;
    }

    for store in cluster.target_stores(Engine::TiKv) {
        let id = store.meta.id;
        let is_explained = store.has_just_started(cluster.now_ms)
            || store.slow_score.is_some_and(|score| score >= SLOW_SCORE)
            || cluster.scheduling.evicted_stores.contains(&id)
            || cluster.scheduling.slow_evicted_stores.contains(&id);
        // A simulated cluster shows its schedulers, so it needs no such hint.
        let is_from_files = store.process.is_none();
        let mut regions = cluster.regions.iter();
        if is_explained
            || !is_from_files
            || regions.any(|facts| facts.leader == LeaderState::Reported(id))
        {
            continue;
        }

        let could_lead = |facts: &&RegionFacts<'_>| {
            matches!(facts.leader, LeaderState::Reported(_))
                && facts.region.peer_on(id).is_some_and(|peer| {
                    peer.role == PeerRole::Voter && !cluster.peer_facts(peer.id).is_witness
                })
        };
        if cluster.regions.iter().filter(could_lead).count() >= MANY_VOTERS {
            sink(Case::on_store(Code::StoreWithoutLeaders, id));
        }
    }
}

/// Reports several releases among the stores of one engine. TiFlash has had version numbers of its
/// own, so the engines are not compared.
fn check_releases<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    let is_mixed = |engine: Engine| {
        let stores = cluster.stores.values().filter(|store| store.meta.engine == engine);
        let versions = stores.filter(|store| !store.is_removed()).filter_map(|store| store.version);
        versions.collect::<SortedSet<_>>().len() > 1
    };
    if is_mixed(Engine::TiKv) || is_mixed(Engine::TiFlash) {
        sink(Case::new(Code::MixedReleases));
    }
}

/// Reports the Regions that would lose their majority with a single machine, because it has several
/// of their voters.
fn check_shared_machines<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    let stores = cluster.stores.values().filter(|store| !store.is_removed());
    let hosts: Vec<(StoreId, &str)> = stores
        .filter(|store| store.meta.engine == Engine::TiKv && !store.meta.address.is_empty())
        .map(|store| {
            let (host, _port) = host_and_port(&store.meta.address);
            (store.meta.id, host)
        })
        .collect();
    // A cluster on one machine is a test setup. With one store per machine, none is shared.
    let machine_count = hosts.iter().map(|(_, host)| host).collect::<SortedSet<_>>().len();
    if machine_count == 1 || machine_count == hosts.len() {
        return;
    }

    // `hosts` is sorted by store ID, which allows a binary search.
    let host_of = |peer: &Peer| {
        let index = hosts.binary_search_by_key(&peer.store, |(id, _)| *id).ok()?;
        let (_, host) = hosts[index];
        Some(host)
    };

    // Report each peer that shares its machine with another, if the Region needs that machine.
    for facts in &cluster.regions {
        let peers = &facts.region.peers;
        for peer in peers {
            let Some(host) = host_of(peer) else { continue };
            let is_on_host = |other: &Peer| host_of(other) == Some(host);
            let is_shared = peers.iter().any(|other| other.id != peer.id && is_on_host(other));
            if is_shared && !has_majority(facts.region, |other| !is_on_host(&other)) {
                let store = Some(peer.store);
                sink(Case { store, ..Case::in_region(Code::SharedMachine, facts) });
            }
        }
    }
}
