//! The safety checks for erasing PD's records of Tombstones. Without its record, a given-up
//! store can start and register again with its old data. PD: `grpc_service.go:checkStore`.

use std::collections::BTreeSet;

use cluster_snapshot::{Snapshot, Store};
use sim::StoreId;
use sim::health::StoreFacts;
use sim::ids::MINUTE;
use sim::release::NotFound;
use sim::store::{Engine, StoreStatus};
use text::{short_list, text};

use super::last_copies::{check_deleted_data, check_hidden_replicas, with_removal_hint};
use super::{NO_REGIONS, NO_STORES, Safety, SafetyCheck};
use crate::facts::given_up::GivenUp;
use crate::facts::is_undrained_tombstone;
use crate::facts::last_copies::UNKNOWN_STORES;
use crate::facts::tombstone_logs::{TombstoneLogs, logged_stop};
use crate::findings::Cause;
use crate::releases::is_approximated;

/// The time in which the other stores learn that a stopped store is a Tombstone. Its address stays
/// in their caches for a minute. TiKV: `resolve.rs:STORE_ADDRESS_REFRESH_SECONDS`.
const LEARNING_MS: u64 = 2 * MINUTE;

/// Checks `store remove-tombstone`. Any deployed Tombstone may have been given up, since a new
/// leader of PD has forgotten the recoveries before it.
pub(super) fn check_removal(check: &mut SafetyCheck<'_>, to_keep: &BTreeSet<StoreId>) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    check_peers_on_tombstones(check);
    check_unknown_deployment(check);

    // Leave out the stores `to_keep`, because they are meant to register again.
    let mut nodes: Vec<_> = deployed_nodes(snapshot).into_iter().collect();
    nodes.retain(|id| {
        snapshot.store_of_node(id).is_none_or(|store| !to_keep.contains(&store.meta.id))
    });
    if !nodes.is_empty() {
        let text = text!(lang, "before-tombstones-deployed", nodes = short_list(lang, &nodes));
        let text = with_removal_hint(check, &text, lang.text("before-hint-prune-or-force"), &nodes);
        check.add_reason(Safety::Unsafe, text);
    }
    check_given_up_stores(check, to_keep);
}

/// Checks `tiup cluster prune`. It deletes the nodes that TiUP has scaled in. From TiUP 1.16.0 on,
/// it then erases the records of all Tombstones, even if those nodes are only Pending Offline. The
/// files show neither TiUP's version nor a scale-in that was canceled in PD.
/// TiUP: `manager/destroy.go:DestroyTombstone`.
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
            let text = text!(lang, "before-prunes-unknown", nodes);
            let text =
                with_removal_hint(check, &text, lang.text("before-hint-force-unpruned"), &kept);
            check.add_reason(Safety::Unknown, text);
        } else {
            let text = text!(lang, "before-prune-keeps", nodes);
            let text = with_removal_hint(check, &text, lang.text("before-hint-force-all"), &kept);
            check.add_reason(Safety::Unsafe, text);
        }
    } else if pruned.is_empty() {
        check_empty_prune(check);
    } else {
        let nodes = short_list(lang, &pruned);
        check.add_reason(Safety::Safe, text!(lang, "before-prunes", nodes));
        check_address_lookups(check, &pruned);
    }

    let stores = pruned.iter().filter_map(|id| snapshot.store_of_node(id));
    check_hidden_replicas(check, &stores.map(|store| store.meta.id).collect::<Vec<_>>());
    check_peers_on_tombstones(check);
    check_unknown_deployment(check);
    check_given_up_stores(check, &BTreeSet::new());
    // `pd-ctl store` leaves the Tombstones out, so the pruned nodes may have no store to check.
    if !pruned.is_empty() {
        check_deleted_data(check, UNKNOWN_STORES);
    }
}

/// Looks for signs that a Tombstone, other than those `to_keep`, was given up. That TiUP has no
/// node for it is no protection: on a machine that `scale-in --force` could not reach, the data
/// and the enabled service remain.
fn check_given_up_stores(check: &mut SafetyCheck<'_>, to_keep: &BTreeSet<StoreId>) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let erased: Vec<_> = tombstones(snapshot)
        .map(|store| store.meta.id)
        .filter(|id| !to_keep.contains(id))
        .collect();
    let has_sign = |id: &StoreId| {
        check.given_up.judge(*id) != GivenUp::No || is_undrained_tombstone(&snapshot.stores[id])
    };
    let suspects: Vec<_> = erased.iter().copied().filter(has_sign).collect();
    let mut running = facts.running_given_up_stores.clone();
    running.retain(|id| snapshot.is_store_removed(*id));
    let logs = TombstoneLogs::new(snapshot, facts.recovery.as_ref()).logs_without_stop();

    if !running.is_empty() {
        let text = text!(lang, "before-erases-running", stores = check.describe_stores(&running));
        check.add_reason_about(Safety::Unsafe, text, &running, NO_REGIONS);
    } else if !suspects.is_empty() {
        let text = text!(lang, "before-erases-given-up", stores = check.describe_stores(&suspects));
        check.add_reason_about(Safety::Unknown, text, &suspects, NO_REGIONS);
    } else if let Some(log) = logs.first() {
        let text = text!(lang, "before-erases-without-stop", file = log.file);
        check.add_reason_about(Safety::Unknown, text, &log.stores, NO_REGIONS);
    } else if !facts.knows_tombstones && check.given_up.judge_unlisted() != GivenUp::No {
        check.add_reason(Safety::Unknown, text!(lang, "before-erases-unlisted"));
    } else if !erased.is_empty() {
        let text = text!(lang, "before-erase-condition", stores = check.describe_stores(&erased));
        check.add_reason_about(Safety::Safe, text, &erased, NO_REGIONS);
    } else if !facts.knows_tombstones {
        check.add_reason(Safety::Safe, text!(lang, "before-erase-condition-unlisted"));
    }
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
        let text = text!(lang, "before-prune-may-fail", nodes);
        let text = with_removal_hint(check, &text, lang.text("before-hint-force-one"), &erased);
        check.add_reason(Safety::Unknown, text);
    } else if lists_all_store_nodes(snapshot) {
        check.add_reason(Safety::Safe, text!(lang, "before-prunes-nothing"));
    } else {
        check.ask_for_deployment(NO_STORES);
    }
}

/// If the `nodes` run until their records are erased, other stores never learn that they were
/// Tombstones, and keep asking PD for their addresses (tikv#17875).
fn check_address_lookups(check: &mut SafetyCheck<'_>, nodes: &[&String]) {
    let lang = check.lang;
    let not_found = check.facts.behaviors.map(|behaviors| behaviors.not_found);
    // Each store does its own lookups, so one on another release is enough for a doubt.
    let snapshot = check.snapshot;
    let tikv = snapshot.stores.values().filter(|store| store.meta.engine == Engine::TiKv);
    let mut versions = tikv.map(|store| store.version.as_str());
    if let Some(name) = versions.find(|name| !name.is_empty() && is_approximated(name))
        && not_found != Some(NotFound::Retry)
    {
        check.add_cause(Safety::Unknown, &Cause::ReleaseNotModelled(name.to_owned()));
    }
    match not_found {
        Some(NotFound::Retry) | None => {
            let in_doubt: Vec<_> =
                nodes.iter().filter(|node| !is_known_as_tombstone(check, node)).collect();
            if in_doubt.is_empty() {
                check.add_reason(Safety::Safe, text!(lang, "before-tombstones-stopped"));
            } else {
                let nodes = short_list(lang, &in_doubt);
                check.add_reason(Safety::Unknown, text!(lang, "before-stop-tombstones", nodes));
            }
        }
        Some(NotFound::RetryAndWarn) => {
            check.add_reason(Safety::Safe, text!(lang, "before-lookups-warn"));
        }
        Some(NotFound::Blacklist | NotFound::Refresh) => {}
    }
}

/// Whether the other stores have learned that a node is a Tombstone: its log shows that it has been
/// stopped for long enough, and each of them can ask PD.
fn is_known_as_tombstone(check: &SafetyCheck<'_>, node: &str) -> bool {
    let SafetyCheck { snapshot, facts, .. } = *check;
    let stop = snapshot.store_of_node(node).and_then(|store| logged_stop(snapshot, store.meta.id));
    let times = stop.and_then(|stop| stop.last_ms).zip(snapshot.now_ms);
    times.is_some_and(|(stopped, now)| now.saturating_sub(stopped) >= LEARNING_MS)
        && !facts.stores.values().any(StoreFacts::is_silent)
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
