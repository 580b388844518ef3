//! The safety checks for every command that starts nodes: whether one of them holds the data of a
//! store that was given up, or would be refused by PD. A restart, a reload and a reboot also start
//! the nodes that are stopped.

use cluster_snapshot::{Snapshot, Store};
use sim::Version;
use sim::health::Code;
use sim::store::{Engine, StoreStatus};
use sim::tiup::TiupRole;
use text::{short_list, text};

use super::last_copies::with_removal_hint;
use super::selection::{NodeSelection, tiup_node_id};
use super::{NO_REGIONS, NO_STORES, Safety, SafetyCheck, pd, unlisted_nodes};
use crate::facts::crash_loops::{loop_of_role, loop_of_store};
use crate::facts::given_up::{GivenUp, UnrecordedGiveUp};
use crate::facts::member_lists::MemberDifferences;

/// How a command starts its nodes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StartMode {
    AtOnce,
    /// A reload or an upgrade. From 6.1 on, a suspected offline repair does not block that of a
    /// whole role.
    Rolling,
}

/// Checks a command that only starts nodes.
pub(super) fn check_start(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    check.check_nodes_exist(nodes);
    // This reason is dropped from the verdict if there is a worse one.
    check.add_reason(Safety::Safe, text!(check.lang, "before-starts"));
    check_started_nodes(check, nodes, StartMode::AtOnce);
}

/// Whether nothing speaks against starting the `nodes`. The check's own reasons stay as they are.
pub(super) fn is_start_safe(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) -> bool {
    let own_reasons = std::mem::take(&mut check.reasons);
    let has_asked = std::mem::take(&mut check.has_asked_for_deployment);
    check_start(check, nodes);
    unlisted_nodes::check_unlisted_nodes(check, nodes);
    check.has_asked_for_deployment = has_asked;
    let start_reasons = std::mem::replace(&mut check.reasons, own_reasons);
    start_reasons.iter().all(|reason| reason.safety == Safety::Safe)
}

/// Adds a reason for each of the `nodes` that may have been given up, or cannot start.
pub(super) fn check_started_nodes(
    check: &mut SafetyCheck<'_>,
    nodes: &NodeSelection,
    mode: StartMode,
) {
    let snapshot = check.snapshot;
    let is_routine =
        |engine| mode == StartMode::Rolling && nodes.is_all_of(TiupRole::from_engine(engine));
    let mut started = Vec::new();
    for store in snapshot.stores.values().filter(|store| is_started(snapshot, nodes, store)) {
        check_store(check, nodes, store, is_routine(store.meta.engine));
        started.push(store.meta.id);
    }
    check.add_repair_condition(&started);
    check_unlisted_stores(check, nodes);
    check_pd_nodes(check, nodes, mode);
    check_crash_loops(check, nodes);
}

/// Adds the reasons against starting PD's nodes if they differ from its members.
fn check_pd_nodes(check: &mut SafetyCheck<'_>, nodes: &NodeSelection, mode: StartMode) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    if !matches!(nodes, NodeSelection::Nodes(_)) {
        return;
    }
    let unmanaged = MemberDifferences::from_snapshot(snapshot).only_in_pd.others;
    if mode == StartMode::Rolling && nodes.is_all_of(TiupRole::Pd) && !unmanaged.is_empty() {
        let members = short_list(lang, &unmanaged);
        check.add_reason(Safety::Unknown, text!(lang, "before-skips-members", members));
    }

    let former_members = pd::former_members(check, nodes);
    if !former_members.is_empty() {
        let nodes = short_list(lang, &former_members);
        let text = match mode {
            StartMode::AtOnce => text!(lang, "before-starts-former-member", nodes),
            StartMode::Rolling => text!(lang, "before-rolls-former-member", nodes),
        };
        check.add_reason(Safety::Unknown, text);
    }
}

/// Adds a reason if one of the `nodes` may be in a crash loop. The reboot of a host is exempt,
/// because it does not depend on the node's start.
fn check_crash_loops(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    if matches!(nodes, NodeSelection::Host(_)) {
        return;
    }
    let stores = snapshot.stores.values().filter(|store| nodes.has_store(store));
    let mut loops: Vec<_> =
        stores.filter_map(|store| loop_of_store(snapshot, store.meta.id)).collect();
    if snapshot.pd_members.iter().any(|(id, is_up)| !is_up && nodes.has_pd_member(id)) {
        loops.extend(loop_of_role(snapshot, TiupRole::Pd));
    }
    for (id, node) in &snapshot.topology.nodes {
        if node.is_down() && node.engine().is_none() && nodes.has_node(id, node) {
            loops.extend(node.component().and_then(|role| loop_of_role(snapshot, role)));
        }
    }
    if let Some(crashes) = loops.first() {
        let text = if crashes.has_survived_restart {
            text!(lang, "before-crash-loop", log = crashes.file)
        } else {
            text!(lang, "before-refused-start", log = crashes.file)
        };
        check.add_reason(Safety::Unknown, text);
    }
}

/// Adds the reasons against starting nodes that run no store that PD lists.
fn check_unlisted_stores(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    let snapshot = check.snapshot;
    let unlisted = check.given_up.unlisted();
    let mut without_store = 0;
    let mut started = Vec::new();
    for (id, node) in &snapshot.topology.nodes {
        if node.engine().is_none() || node.is_up() || snapshot.store_of_node(id).is_some() {
            continue;
        }
        without_store += 1;
        if nodes.has_node(id, node) {
            started.push(id);
        }
    }
    if !started.is_empty() {
        // TiUP shows no store IDs, so only their number ties these nodes to the given-up stores.
        let are_given_up = without_store <= unlisted.len();
        let is_refused = check.intent.tiup_call().is_some()
            && started.iter().any(|id| snapshot.tombstone_nodes.contains(*id));
        let safety = if are_given_up || is_refused { Safety::Unsafe } else { Safety::Unknown };
        let nodes = short_list(check.lang, &started);
        check.add_reason(safety, text!(check.lang, "before-starts-unlisted", nodes));
    }

    // A whole role may include nodes that no file lists.
    let has_unseen_nodes =
        nodes.is_all_of(TiupRole::Tikv) && !snapshot.lists_all_nodes(Engine::TiKv);
    if has_unseen_nodes && check.given_up.judge_unlisted() != GivenUp::No {
        check.ask_for_deployment(NO_STORES);
    }
}

/// Whether the command may start this very store, and not just a successor at its address.
fn is_started(snapshot: &Snapshot, nodes: &NodeSelection, store: &Store) -> bool {
    nodes.has_store(store)
        && (matches!(nodes, NodeSelection::Stores(_)) || snapshot.may_have_node(store))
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
    let given_up = check.given_up.judge(id);
    let is_tombstone = store.status == Some(StoreStatus::Tombstone);
    // From 6.1 on, an offline repair is too rare to hold up a routine command, or the start of a
    // store that PD would have emptied anyway. The answer then names it as a condition.
    let is_suspect = given_up == GivenUp::Maybe(UnrecordedGiveUp::OfflineRepair)
        && !check.given_up.seems_drained(id)
        && (!is_routine || snapshot.is_older_than(Version::ONLINE_RECOVERY) != Some(false));

    // The record of a Tombstone usually outlasts its node.
    let is_reboot = matches!(nodes, NodeSelection::Host(_));
    let is_named = !is_reboot && !nodes.is_all_of(TiupRole::from_engine(store.meta.engine));
    let is_surely_deployed = !is_tombstone || is_named || store.node.is_some();

    let may_be_auto_detected = given_up == GivenUp::Maybe(UnrecordedGiveUp::AutoDetect);
    let mut refusals = check.findings.iter().filter(|finding| finding.code == Code::StartRefused);
    let was_refused = refusals.any(|finding| finding.stores.contains(&id));
    // A reboot succeeds even if a store on the machine does not start.
    let would_fail = is_tombstone && !is_reboot;

    let node = tiup_node_id(store);
    let store = check.describe_stores(&[id]);
    let describe_tombstone = || {
        let text = text!(lang, "before-starts-tombstone", store);
        with_removal_hint(check, &text, lang.text("before-hint-remove-node"), &[&node])
    };
    let (safety, text) = if given_up == GivenUp::Yes && is_surely_deployed {
        (Safety::Unsafe, text!(lang, "before-starts-given-up", store))
    } else if would_fail && is_surely_deployed {
        (Safety::Unsafe, describe_tombstone())
    } else if may_be_auto_detected && is_surely_deployed {
        (Safety::Unknown, describe_tombstone())
    } else if given_up == GivenUp::Yes || may_be_auto_detected || would_fail {
        return check.ask_for_deployment(NO_STORES);
    } else if was_refused && !is_reboot {
        (Safety::Unknown, text!(lang, "before-start-failed", store))
    } else if given_up == GivenUp::Maybe(UnrecordedGiveUp::RepairCommand) {
        (Safety::Unknown, text!(lang, "before-starts-named-by-repair", store))
    } else if is_suspect {
        (Safety::Unknown, text!(lang, "before-starts-suspect", store))
    } else {
        return;
    };
    check.add_reason_about(safety, text, &[id], NO_REGIONS);
}
