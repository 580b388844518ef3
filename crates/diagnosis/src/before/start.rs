//! The safety checks for every command that starts nodes: whether one of them holds the data of a
//! store that was given up. A restart, a reload and a reboot also start the nodes that are stopped.

use cluster_files::{Snapshot, Store};
use sim::store::{Engine, StoreStatus};
use sim::tiup::TiupRole;
use text::{short_list, text};

use super::intent::NodeSelection;
use super::{NO_REGIONS, Safety, SafetyCheck};
use crate::cure::deploy::may_be_given_up;

/// How a command starts its nodes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StartMode {
    AtOnce,
    /// A reload or an upgrade. For a whole role that is routine, so the Tombstones among its nodes
    /// do not count: PD refuses them, and the command only fails there.
    Rolling,
}

/// Checks a command that only starts nodes.
pub(super) fn check_start(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let (_stores, unmatched) = nodes.resolve_stores(snapshot);
    for node in unmatched.iter().filter(|id| !snapshot.topology.nodes.contains_key(*id)) {
        check.add_reason(Safety::Unknown, text!(lang, "before-no-such-node", node));
    }
    check_started_nodes(check, nodes, StartMode::AtOnce);

    // This reason is dropped from the verdict if there is a worse one.
    check.add_reason(Safety::Safe, text!(lang, "before-starts"));
}

/// Adds a reason for each of the `nodes` that was given up, or may have been.
pub(super) fn check_started_nodes(
    check: &mut SafetyCheck<'_>,
    nodes: &NodeSelection,
    mode: StartMode,
) {
    let snapshot = check.snapshot;
    let is_routine =
        |engine| mode == StartMode::Rolling && nodes.is_all_of(TiupRole::from_engine(engine));
    for store in snapshot.stores.values() {
        if is_started(snapshot, nodes, store) {
            check_store(check, nodes, store, is_routine(store.meta.engine));
        }
    }
    check_unlisted_stores(check, nodes, is_routine);
}

/// Adds the reasons against starting nodes that run no store that PD lists.
fn check_unlisted_stores(
    check: &mut SafetyCheck<'_>,
    nodes: &NodeSelection,
    is_routine: impl Fn(Engine) -> bool,
) {
    let snapshot = check.snapshot;
    let unlisted = check.unlisted_given_up_stores();
    let mut without_store = 0;
    let mut started = Vec::new();
    for (id, node) in &snapshot.topology.nodes {
        let Some(engine) = node.engine() else { continue };
        if node.is_up() || snapshot.store_of_node(id).is_some() {
            continue;
        }
        without_store += 1;
        let is_exempt = node.status == Some(StoreStatus::Tombstone) && is_routine(engine);
        if nodes.has_node(id, node) && !is_exempt {
            started.push(id);
        }
    }
    if !started.is_empty() {
        // TiUP shows no store IDs, so only their number ties these nodes to the given-up stores.
        let are_given_up = without_store <= unlisted.len();
        let safety = if are_given_up { Safety::Unsafe } else { Safety::Unknown };
        let nodes = short_list(check.lang, &started);
        check.add_reason(safety, text!(check.lang, "before-starts-unlisted", nodes));
    }

    // A whole role may include nodes that no file lists.
    let has_unseen_nodes =
        nodes.is_all_of(TiupRole::Tikv) && !snapshot.lists_all_nodes(Engine::TiKv);
    let do_unlisted_count = check.facts.knows_tombstones || !is_routine(Engine::TiKv);
    if has_unseen_nodes && do_unlisted_count && !unlisted.is_empty() {
        check.add_reason(Safety::Unknown, text!(check.lang, "before-deployment-unknown"));
    }
}

/// Whether the command may start this very store, and not just a successor at its address.
fn is_started(snapshot: &Snapshot, nodes: &NodeSelection, store: &Store) -> bool {
    let is_successor =
        |other: &Store| other.meta.address == store.meta.address && other.meta.id > store.meta.id;
    let has_node = || {
        snapshot.is_deployed(store) != Some(false) && !snapshot.stores.values().any(is_successor)
    };
    nodes.has_store(store) && (matches!(nodes, NodeSelection::Stores(_)) || has_node())
}

/// Adds the reason against starting a store, if there is one.
fn check_store(
    check: &mut SafetyCheck<'_>,
    nodes: &NodeSelection,
    store: &Store,
    is_routine: bool,
) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let id = store.meta.id;
    let is_given_up = check.given_up.contains(&id);
    let is_tombstone = store.status == Some(StoreStatus::Tombstone);
    if is_tombstone && is_routine {
        return;
    }
    // From 6.1 on, an offline repair is too rare to hold up a routine command.
    let is_suspect = may_be_given_up(snapshot, id)
        && (!is_routine || snapshot.is_older_than((6, 1)) != Some(false));

    // The record of a Tombstone usually outlasts its node.
    let is_reboot = matches!(nodes, NodeSelection::Host(_));
    let is_named = !is_reboot && !nodes.is_all_of(TiupRole::from_engine(store.meta.engine));
    let has_node = !is_tombstone || is_named || store.node.is_some();

    let store = check.describe_stores(&[id]);
    let (safety, text) = if is_given_up && has_node {
        (Safety::Unsafe, text!(lang, "before-starts-given-up", store))
    } else if is_given_up {
        return check.add_reason(Safety::Unknown, text!(lang, "before-deployment-unknown"));
    } else if is_tombstone && has_node && !is_reboot {
        (Safety::Unknown, text!(lang, "before-starts-tombstone", store))
    } else if is_suspect {
        (Safety::Unknown, text!(lang, "before-starts-suspect", store))
    } else {
        return;
    };
    check.add_reason_about(safety, text, &[id], NO_REGIONS);
}
