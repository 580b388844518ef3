//! The safety checks for erasing PD's records of Tombstones. Such a record is all that keeps a
//! given-up store from registering again with its old data. PD: `grpc_service.go:checkStore`.

use std::collections::BTreeSet;

use cluster_snapshot::{Snapshot, Store};
use sim::StoreId;
use sim::store::{Engine, StoreStatus};
use text::{short_list, text};

use super::{NO_REGIONS, Safety, SafetyCheck};
use crate::findings::bugs;
use crate::findings::given_up::GivenUp;

/// Checks `store remove-tombstone`. Any deployed Tombstone may have been given up, since a new
/// leader of PD has forgotten the recoveries before it.
pub(super) fn check_removal(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    check_peers_on_tombstones(check);
    check_unknown_deployment(check);

    let nodes: Vec<_> = deployed_nodes(snapshot).into_iter().collect();
    if !nodes.is_empty() {
        let text = text!(lang, "before-tombstones-deployed", nodes = short_list(lang, &nodes));
        check.add_reason(Safety::Unsafe, text);
    }
}

/// Checks `tiup cluster prune`. It deletes the nodes that TiUP has scaled in, but then erases the
/// records of all Tombstones. TiUP: `operation/destroy.go:DestroyClusterTombstone`.
pub(super) fn check_prune(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let judge = |node: &String| match snapshot.store_of_node(node) {
        Some(store) => check.given_up.judge(store.meta.id),
        None if check.facts.knows_tombstones => GivenUp::No,
        None => check.given_up.judge_unlisted(),
    };
    let deployed: Vec<_> = deployed_nodes(snapshot).into_iter().collect();
    let given_up: Vec<_> = deployed.iter().filter(|node| judge(node) == GivenUp::Yes).collect();

    let nodes = short_list(lang, &deployed);
    let (safety, text) = if deployed.is_empty() {
        (Safety::Safe, text!(lang, "before-prunes-unlisted"))
    } else if !given_up.is_empty() {
        (Safety::Unsafe, text!(lang, "before-prunes-given-up", nodes = short_list(lang, &given_up)))
    } else if deployed.iter().any(|node| judge(node) != GivenUp::No) {
        (Safety::Unknown, text!(lang, "before-prunes-suspect", nodes))
    } else {
        (Safety::Safe, text!(lang, "before-prunes", nodes))
    };
    check.add_reason(safety, text);

    check_peers_on_tombstones(check);
    check_unknown_deployment(check);
}

fn tombstones(snapshot: &Snapshot) -> impl Iterator<Item = &Store> {
    snapshot.stores.values().filter(|store| store.status == Some(StoreStatus::Tombstone))
}

/// The IDs of TiUP's nodes that TiUP or PD shows as Tombstone.
fn deployed_nodes(snapshot: &Snapshot) -> BTreeSet<&String> {
    let nodes = tombstones(snapshot).filter_map(|store| store.node.as_ref());
    nodes.chain(&snapshot.tombstone_nodes).collect()
}

/// Asks for the deployment if Tombstones may still have nodes. That decides the answer only if the
/// files show that stores were given up.
fn check_unknown_deployment(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let in_doubt = tombstones(snapshot).filter(|store| snapshot.is_deployed(store).is_none());
    let mut stores: Vec<StoreId> = in_doubt.map(|store| store.meta.id).collect();
    let may_have_others = !facts.knows_tombstones && !snapshot.lists_all_nodes(Engine::TiKv);
    if may_have_others {
        stores.extend(check.given_up.unlisted());
    } else if stores.is_empty() {
        return;
    }

    let given_up = &check.given_up;
    if given_up.has_recovery || stores.iter().any(|id| given_up.judge(*id) != GivenUp::No) {
        check.add_reason_about(
            Safety::Unknown,
            text!(lang, "before-deployment-unknown"),
            &stores,
            NO_REGIONS,
        );
    } else {
        check.add_reason(Safety::Safe, text!(lang, "before-tombstones-unlisted"));
    }
}

/// Erasing the records of Tombstones is unsafe while Regions have peers on them: other stores would
/// look up their addresses without end.
fn check_peers_on_tombstones(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { facts, lang, .. } = *check;
    // A store without a record may be a Tombstone that `pd-ctl store` leaves out.
    let is_tombstone = |store: StoreId| match facts.stores.get(&store) {
        Some(store) => store.is_removed(),
        None => facts.knows_stores && !facts.knows_tombstones,
    };
    let mut stores = BTreeSet::new();
    let mut regions = Vec::new();
    for region in facts.regions.iter().map(|region_facts| region_facts.region) {
        for peer in region.peers.iter().filter(|peer| is_tombstone(peer.store)) {
            stores.insert(peer.store);
            regions.push(region.id);
        }
    }
    let stores: Vec<_> = stores.into_iter().collect();
    if !stores.is_empty() {
        let text = text!(lang, "before-members-on-tombstones", stores = short_list(lang, &stores));
        check.add_reason_about(Safety::Unsafe, text, &stores, &regions);
        return;
    }
    check.add_reason(Safety::Safe, text!(lang, "before-no-members"));

    // Before the fix for tikv#17875, a Tombstone whose process still runs can start such
    // lookups too. Advise stopping it, unless there is no Tombstone or the release has the fix.
    let has_no_tombstones =
        facts.knows_tombstones && !facts.stores.values().any(|store| store.is_removed());
    let is_fixed =
        facts.behaviors.is_some() && bugs::LOOKUP_LOOP.if_affects(check.snapshot).is_none();
    if !has_no_tombstones && !is_fixed {
        check.add_reason(Safety::Safe, text!(lang, "before-stop-tombstones"));
    }
}
