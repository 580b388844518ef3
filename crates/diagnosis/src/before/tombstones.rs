//! The safety checks for erasing PD's records of Tombstones. Such a record is all that keeps a
//! given-up store from registering again with its old data. PD: `grpc_service.go:checkStore`.

use std::collections::BTreeSet;

use cluster_snapshot::{Snapshot, Store};
use sim::StoreId;
use sim::release::NotFound;
use sim::store::{Engine, StoreStatus};
use text::{short_list, text};

use super::intent::CommandEffect;
use super::{NO_REGIONS, NO_STORES, Safety, SafetyCheck};
use crate::Report;
use crate::findings::given_up::GivenUp;

/// Puts the report's warning about a Tombstone with the last copy of data before the other reasons.
/// For a command that would delete that data, it replaces them, since they advise how to go ahead.
pub(super) fn protect_last_copies(check: &mut SafetyCheck<'_>, report: &Report<'_>) {
    let Some(warning) = report.keep_data_warning() else { return };
    let to_keep: Vec<_> = report.tombstones_to_keep().into_iter().collect();
    let deletes_data = if let CommandEffect::ScaleIn(nodes) = &check.intent.effect {
        to_keep.iter().any(|id| nodes.has_store(&check.snapshot.stores[id]))
    } else {
        matches!(check.intent.effect, CommandEffect::Prune)
    };

    let others = std::mem::take(&mut check.reasons);
    if deletes_data {
        return check.add_reason_about(Safety::Unsafe, warning, &to_keep, NO_REGIONS);
    }
    let safety = others.iter().map(|reason| reason.safety).max().unwrap_or(Safety::Unknown);
    check.add_reason_about(safety, warning, &to_keep, NO_REGIONS);
    check.reasons.extend(others);
}

/// Checks `store remove-tombstone`. Any deployed Tombstone may have been given up, since a new
/// leader of PD has forgotten the recoveries before it.
pub(super) fn check_removal(check: &mut SafetyCheck<'_>, to_keep: &BTreeSet<StoreId>) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    check_peers_on_tombstones(check);
    check_unknown_deployment(check);

    // Leave out the stores `to_keep`, because the text says to remove the nodes that it lists.
    let mut nodes: Vec<_> = deployed_nodes(snapshot).into_iter().collect();
    nodes.retain(|id| {
        snapshot.store_of_node(id).is_none_or(|store| !to_keep.contains(&store.meta.id))
    });
    if !nodes.is_empty() {
        let text = text!(lang, "before-tombstones-deployed", nodes = short_list(lang, &nodes));
        check.add_reason(Safety::Unsafe, text);
    }
}

/// Checks `tiup cluster prune`. It deletes the nodes that TiUP has scaled in. From TiUP 1.16.0 on,
/// it then erases the records of all Tombstones, unless no node was scaled in. The files do not
/// show TiUP's version. TiUP: `manager/destroy.go:DestroyTombstone`.
pub(super) fn check_prune(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let is_prunable =
        |id: &&String| snapshot.topology.nodes.get(*id).is_some_and(|node| node.is_prunable);
    let (pruned, kept): (Vec<_>, Vec<_>) =
        deployed_nodes(snapshot).into_iter().partition(is_prunable);

    if !kept.is_empty() {
        let nodes = short_list(lang, &kept);
        let keeps_given_up = kept.iter().any(|id| check.was_node_given_up(id) == GivenUp::Yes);
        // Without any prunable node, the lines that name them may just not have been copied.
        if pruned.is_empty() && !keeps_given_up {
            check.add_reason(Safety::Unknown, text!(lang, "before-prunes-unknown", nodes));
        } else {
            check.add_reason(Safety::Unsafe, text!(lang, "before-prune-keeps", nodes));
        }
    } else if pruned.is_empty() {
        check_empty_prune(check);
    } else {
        let nodes = short_list(lang, &pruned);
        check.add_reason(Safety::Safe, text!(lang, "before-prunes", nodes));
        check_address_lookups(check, &nodes);
    }

    check_peers_on_tombstones(check);
    check_unknown_deployment(check);
}

/// Checks a prune for which the files show no Tombstone node. TiUP fails at a scaled-in node whose
/// record PD has erased, and `display` then names no node to prune.
fn check_empty_prune(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let store_nodes = snapshot.topology.nodes.iter().filter(|(_, node)| node.engine().is_some());
    let erased: Vec<_> =
        store_nodes.filter(|(_, node)| node.status.is_none()).map(|(id, _)| id).collect();
    if !erased.is_empty() {
        let nodes = short_list(lang, &erased);
        check.add_reason(Safety::Unknown, text!(lang, "before-prune-may-fail", nodes));
    } else if lists_all_store_nodes(snapshot) {
        check.add_reason(Safety::Safe, text!(lang, "before-prunes-nothing"));
    } else {
        check.ask_for_deployment(NO_STORES);
    }
}

/// If the `nodes` run until their records are erased, other stores never learn that they were
/// Tombstones, and keep asking PD for their addresses (tikv#17875).
fn check_address_lookups(check: &mut SafetyCheck<'_>, nodes: &str) {
    let lang = check.lang;
    match check.facts.behaviors.map(|behaviors| behaviors.not_found) {
        Some(NotFound::Retry) | None => {
            check.add_reason(Safety::Unknown, text!(lang, "before-stop-tombstones", nodes));
        }
        Some(NotFound::RetryAndWarn) => {
            check.add_reason(Safety::Safe, text!(lang, "before-lookups-warn"));
        }
        Some(NotFound::Blacklist | NotFound::Refresh) => {}
    }
}

fn lists_all_store_nodes(snapshot: &Snapshot) -> bool {
    snapshot.lists_all_nodes(Engine::TiKv) && snapshot.lists_all_nodes(Engine::TiFlash)
}

fn tombstones(snapshot: &Snapshot) -> impl Iterator<Item = &Store> {
    snapshot.stores.values().filter(|store| store.status == Some(StoreStatus::Tombstone))
}

/// The IDs of TiUP's nodes that TiUP or PD shows as Tombstone.
fn deployed_nodes(snapshot: &Snapshot) -> BTreeSet<&String> {
    let nodes = tombstones(snapshot).filter_map(|store| store.node.as_ref());
    nodes.chain(&snapshot.tombstone_nodes).collect()
}

/// Asks for the deployment if Tombstones may still have nodes.
fn check_unknown_deployment(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, facts, .. } = *check;
    let in_doubt = tombstones(snapshot).filter(|store| snapshot.is_deployed(store).is_none());
    let mut stores: Vec<StoreId> = in_doubt.map(|store| store.meta.id).collect();
    let may_have_others = !facts.knows_tombstones && !lists_all_store_nodes(snapshot);
    if may_have_others {
        stores.extend(check.given_up.unlisted());
    }
    if may_have_others || !stores.is_empty() {
        check.ask_for_deployment(&stores);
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
}
