//! "Safe" counts only on lists that are known to be whole. A list that is missing altogether is
//! named as not checked. But a filter in view may have removed just the entry that speaks against
//! the command, as `| grep Up` does, so an answer that depends on such a list is unknown.

use cluster_snapshot::{PartialList, Snapshot};
use sim::store::StoreStatus;
use sim::tiup::TiupRole;
use text::text;

use super::intent::CommandEffect;
use super::selection::{NodeSelection, tiup_node_id};
use super::{Safety, SafetyCheck, Unchecked};
use crate::facts::tiup_nodes::lists_all_nodes;

/// If an answer names one of these subjects as not checked, it depends on the list beside it.
const UNCHECKED_LISTS: [(Unchecked, PartialList); 4] = [
    (Unchecked::Settings, PartialList::Settings),
    (Unchecked::PlacementRules, PartialList::Rules),
    (Unchecked::Schedulers, PartialList::Schedulers),
    (Unchecked::PausedSchedulers, PartialList::PausedSchedulers),
];

/// Checks the lists behind an answer that all other checks call safe.
pub(super) fn check_lists(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    if snapshot.is_partial(PartialList::Stores) {
        check.add_reason(Safety::Unknown, text!(lang, "before-partial-stores"));
    }
    if snapshot.is_partial(PartialList::Tombstones) && depends_on_tombstones(check) {
        check.add_reason(Safety::Unknown, text!(lang, "before-partial-tombstones"));
    }
    if snapshot.is_partial(PartialList::RecoveryStages) && depends_on_given_up_stores(check) {
        check.add_reason(Safety::Unknown, text!(lang, "before-partial-recovery"));
    }
    for (unchecked, list) in UNCHECKED_LISTS {
        if check.not_checked.contains(&unchecked) && snapshot.is_partial(list) {
            let subject = unchecked.text(lang);
            check.add_reason(Safety::Unknown, text!(lang, "before-partial-list", subject));
        }
    }

    if !snapshot.topology.is_partial() {
        // `-R pd,tikv` leaves no trace in the output: a cluster can do without TiDB.
        let nodes = &snapshot.topology.nodes;
        let lacks_tidb = nodes.values().all(|node| node.role() != Some(TiupRole::Tidb));
        if !nodes.is_empty() && lacks_tidb && concerns_omitted_nodes(check) {
            check.not_checked.insert(Unchecked::OtherRoles);
        }
        return;
    }
    if concerns_omitted_nodes(check) {
        check.add_reason(Safety::Unknown, text!(lang, "before-partial-nodes"));
    } else if check.intent.tiup_call().is_some() {
        check.not_checked.insert(Unchecked::OtherNodes);
    }
}

/// Notes that the answer depends on who PD's members are. Returns whether the files list them all;
/// otherwise it has made the answer unknown.
pub(super) fn require_all_members(check: &mut SafetyCheck<'_>) -> bool {
    if check.snapshot.is_partial(PartialList::PdMembers) {
        check.add_reason(Safety::Unknown, text!(check.lang, "before-partial-members"));
        return false;
    }
    if check.snapshot.are_pd_members_assumed {
        check.not_checked.insert(Unchecked::PdMembers);
    }
    true
}

/// Whether the command erases Tombstones, or may reach a node of one that TiUP's rows do not show.
fn depends_on_tombstones(check: &SafetyCheck<'_>) -> bool {
    let may_reach_nodes = match &check.intent.effect {
        CommandEffect::RemoveTombstones | CommandEffect::Prune => return true,
        CommandEffect::Start(_) | CommandEffect::Restart(_) | CommandEffect::RollingRestart(_) => {
            true
        }
        CommandEffect::CopyFiles(_) | CommandEffect::ScaleIn(_) => reaches_every_machine(check),
        CommandEffect::Stop(_)
        | CommandEffect::UnsafeRecovery(_)
        | CommandEffect::ResignPdLeader
        | CommandEffect::SetTiflashReplica { .. } => false,
    };
    may_reach_nodes && !lists_all_nodes(check.snapshot)
}

/// Whether the command erases Tombstones, or starts a silent store, which may have been given up.
fn depends_on_given_up_stores(check: &SafetyCheck<'_>) -> bool {
    use CommandEffect::{Prune, RemoveTombstones, Restart, RollingRestart, Start};
    let effect = &check.intent.effect;
    if let Start(nodes) | Restart(nodes) | RollingRestart(nodes) = effect {
        let (stores, _unmatched) = nodes.resolve_stores(check.snapshot);
        return stores.iter().any(|id| check.facts.is_running(*id) != Some(true));
    }
    matches!(effect, RemoveTombstones | Prune)
}

/// Whether TiUP connects to the nodes that the command does not select, too.
fn reaches_every_machine(check: &SafetyCheck<'_>) -> bool {
    let is_selected = false;
    check.intent.tiup_call().is_some_and(|call| call.verb.must_copy_files_to(is_selected))
}

/// Whether the command acts on nodes that a partial `tiup cluster display` may have left out.
fn concerns_omitted_nodes(check: &SafetyCheck<'_>) -> bool {
    let snapshot = check.snapshot;
    let selector = match check.intent.effect.nodes() {
        Some(NodeSelection::Nodes(selector)) => selector,
        // A machine can run nodes of any role.
        Some(NodeSelection::Host(_)) => return true,
        Some(NodeSelection::Stores(_) | NodeSelection::StoreAt(_)) | None => return false,
    };
    if reaches_every_machine(check) {
        return true;
    }

    let (ids, roles) = selector.filters();
    if !ids.is_empty() {
        let has_row = |id: &String| snapshot.topology.nodes.contains_key(id);
        return !ids.iter().all(|id| has_row(id) || is_up_in_pd(snapshot, id));
    }
    let is_partial = |role: &TiupRole| snapshot.topology.is_partial_in(*role);
    roles.is_empty() || roles.iter().any(is_partial)
}

/// Whether PD shows the store or the member with this node ID as Up, which a row would only repeat.
fn is_up_in_pd(snapshot: &Snapshot, id: &str) -> bool {
    let mut stores = snapshot.stores.values();
    snapshot.pd_members.get(id) == Some(&true)
        || stores.any(|store| store.status == Some(StoreStatus::Up) && tiup_node_id(store) == id)
}
