//! Rules on what is no fault, and yet explains others or makes the next failure worse.

use super::{Case, Sink};
use crate::base::ids::MINUTE;
use crate::base::region::Peer;
use crate::base::sorted::SortedSet;
use crate::base::store::Engine;
use crate::health::facts::Facts;
use crate::health::finding::Code;
use crate::health::placement::crowded_stores;
use crate::health::quorum::has_majority;
use crate::proto::tiup::host_and_port;

pub(super) fn check<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    restarts(cluster, sink);
    releases(cluster, sink);
    machines(cluster, sink);
    if cluster.is_isolation_ignored {
        sink(Case::new(Code::IsolationIgnored));
    }
    if let Some((_, stores)) = crowded_stores(cluster) {
        stores.into_iter().for_each(|store| sink(Case::on_store(Code::UnevenStores, store)));
    }
}

/// Reports the stores that have just started, unless the whole cluster has.
fn restarts<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    let Some(first) = cluster.stores.values().filter_map(|it| it.started_ms).min() else { return };
    for (id, store) in cluster.stores.iter().filter(|(_, store)| store.is_up()) {
        if store.has_just_started(cluster.now_ms) && store.started_ms > Some(first + MINUTE) {
            sink(Case::on_store(Code::StoreRestarted, *id));
        }
    }
}

/// Reports several releases among the stores of one engine. TiFlash has had version numbers of its
/// own, so the engines are not compared.
fn releases<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    let is_mixed = |engine: Engine| {
        let stores = cluster.stores.values().filter(|it| it.meta.engine == engine);
        let versions = stores.filter(|it| !it.is_removed()).filter_map(|it| it.version);
        versions.collect::<SortedSet<_>>().len() > 1
    };
    if is_mixed(Engine::TiKv) || is_mixed(Engine::TiFlash) {
        sink(Case::new(Code::MixedReleases));
    }
}

/// Reports the Regions that lose their majority with one machine that has several of their voters.
/// A cluster on a single machine is for trying things out.
fn machines<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    let stores = cluster.stores.values().filter(|it| !it.is_removed());
    let tikv = stores.filter(|it| it.meta.engine == Engine::TiKv && !it.meta.address.is_empty());
    let hosts = Vec::from_iter(tikv.map(|it| (it.meta.id, host_and_port(&it.meta.address).0)));
    let machines = SortedSet::from_iter(hosts.iter().map(|(_, host)| host)).len();
    if machines == 1 || machines == hosts.len() {
        return;
    }
    let host_of = |peer: &Peer| {
        let at = hosts.binary_search_by_key(&peer.store, |(id, _)| *id).ok()?;
        Some(hosts[at].1)
    };
    for facts in &cluster.regions {
        let peers = &facts.region.peers;
        for (peer, host) in peers.iter().filter_map(|peer| Some((peer, host_of(peer)?))) {
            let is_shared = peers.iter().any(|it| it.id != peer.id && host_of(it) == Some(host));
            if is_shared && !has_majority(facts.region, |it| host_of(&it) != Some(host)) {
                let store = Some(peer.store);
                sink(Case { store, ..Case::in_region(Code::SharedMachine, facts) });
            }
        }
    }
}
