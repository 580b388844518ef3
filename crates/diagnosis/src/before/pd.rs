//! The safety checks for PD's own members: whether PD keeps its majority while a command takes some
//! of them away.

use cluster_snapshot::PartialList;
use sim::health::has_pd_majority;
use sim::tiup::TiupRole;
use text::{short_list, text};

use super::partial_lists::require_all_members;
use super::selection::NodeSelection;
use super::{Safety, SafetyCheck, pd_leader};
use crate::facts::member_lists::MemberDifferences;

/// Checks a command that stops the selected members at the same time.
pub(super) fn check_stop(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    // Stopping all of PD is unsafe even if the files do not list its members.
    let snapshot = check.snapshot;
    let lacks_members =
        snapshot.pd_members.is_empty() || snapshot.is_partial(PartialList::PdMembers);
    if nodes.is_all_of(TiupRole::Pd) && lacks_members {
        return check.add_reason(Safety::Unsafe, text!(check.lang, "before-all-of-pd"));
    }
    let all_at_once = usize::MAX;
    check_majority(check, nodes, all_at_once);
}

/// Checks a command that stops one member at a time.
pub(super) fn check_rolling_restart(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    check_majority(check, nodes, 1);
}

/// Checks a scale-in of PD's nodes. Only those that are down and no longer members are judged, as
/// after `--force-new-cluster`. No file shows whether their machines can return with the old data.
pub(super) fn check_scale_in(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    if !nodes.includes_pd(snapshot) {
        return;
    }
    let former = former_members(check, nodes);
    if !former.is_empty() {
        let nodes = short_list(lang, &former);
        check.add_reason(Safety::Unknown, text!(lang, "before-removes-former-member", nodes));
    }
    let mut members = snapshot.pd_members.keys().chain(&snapshot.listed_pd_members);
    if former.is_empty() || members.any(|id| nodes.has_pd_member(id)) {
        check.add_reason(Safety::Unknown, text!(lang, "before-pd"));
        pd_leader::check_leader_change(check);
    }
}

/// The selected PD nodes that TiUP shows as down, and that are not members of PD.
pub(super) fn former_members(check: &SafetyCheck<'_>, nodes: &NodeSelection) -> Vec<String> {
    let mut former = MemberDifferences::from_snapshot(check.snapshot).only_in_tiup.down;
    former.retain(|id| nodes.has_pd_member(id));
    former
}

/// Checks that PD keeps its majority while up to `at_once` of the selected members are away.
fn check_majority(check: &mut SafetyCheck<'_>, nodes: &NodeSelection, at_once: usize) {
    let lang = check.lang;
    let members = &check.snapshot.pd_members;
    let away: Vec<_> = members.keys().filter(|id| nodes.has_pd_member(id)).collect();
    if away.is_empty() {
        if nodes.names_node_of(TiupRole::Pd, check.snapshot) && !members.is_empty() {
            let members = short_list(lang, &members.keys().collect::<Vec<_>>());
            check.add_reason(Safety::Unknown, text!(lang, "before-no-such-member", members));
        } else if may_include_unknown_member(check, nodes) {
            check.add_reason(Safety::Unknown, text!(lang, "before-pd-unlisted"));
        } else if matches!(nodes, NodeSelection::Host(_)) || nodes.includes_pd(check.snapshot) {
            // That it takes no member away holds only if the list has them all.
            require_all_members(check);
        }
        return;
    }

    // `members` says for each member whether it is up. Only stopping one that is up costs a vote.
    let leaving = away.iter().filter(|id| members[**id]).count().min(at_once);
    if require_all_members(check) {
        count_remaining_members(check, &away, leaving);
    }

    // Any running member may be the leader by the time the command runs.
    if leaving > 0 {
        pd_leader::check_leader_change(check);
    }
}

/// Says whether a majority remains while `leaving` of the members `away` stop running.
fn count_remaining_members(check: &mut SafetyCheck<'_>, away: &[&String], leaving: usize) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let members = &snapshot.pd_members;
    let left = members.values().filter(|is_up| **is_up).count() - leaving;
    let all = members.len() + snapshot.hidden_pd_member_count();
    let nodes = short_list(lang, away);
    if has_pd_majority(left, all) {
        check.add_reason(Safety::Safe, text!(lang, "before-pd-keeps-majority", left, all));
    } else {
        check.add_reason(Safety::Unsafe, text!(lang, "before-pd-loses-majority", left, all, nodes));
        mention_down_members(check);
        for address in snapshot.shared_pd_addresses.keys() {
            check.add_reason(Safety::Unsafe, text!(lang, "before-shared-pd-address", address));
        }
    }
}

/// Names the members that are down, for an answer that is unsafe for lack of them.
pub(super) fn mention_down_members(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let down = snapshot.pd_members.iter().filter(|(_, is_up)| !**is_up);
    let down: Vec<_> = down.map(|(id, _)| id).collect();
    if !down.is_empty() {
        let members = short_list(lang, &down);
        check.add_reason(Safety::Unsafe, text!(lang, "before-members-down", members));
    }
    for id in &snapshot.unstarted_pd_members {
        check.add_reason(Safety::Unsafe, text!(lang, "evidence-member-unstarted", id));
    }
}

/// Whether the `nodes` may include a member of PD whose health the files do not show.
fn may_include_unknown_member(check: &SafetyCheck<'_>, nodes: &NodeSelection) -> bool {
    let listed = &check.snapshot.listed_pd_members;
    let knows_no_member = check.snapshot.pd_members.is_empty() && listed.is_empty();
    match nodes {
        // Without any list of PD's members, every host may run one.
        NodeSelection::Host(_) if knows_no_member => true,
        NodeSelection::Nodes(_) if check.snapshot.pd_members.is_empty() => {
            nodes.includes_pd(check.snapshot)
        }
        NodeSelection::Host(_)
        | NodeSelection::Nodes(_)
        | NodeSelection::Stores(_)
        | NodeSelection::StoreAt(_) => listed.iter().any(|id| nodes.has_pd_member(id)),
    }
}
