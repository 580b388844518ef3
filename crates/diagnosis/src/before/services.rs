//! The safety checks for the nodes that only TiUP lists, such as TiDB servers, TiProxy and PD's
//! microservices. Each role that the database depends on has to keep a node that is Up.

use std::collections::BTreeSet;

use cluster_snapshot::topology::{TSO_ROLE, TiupNode};
use sim::tiup::TiupRole;
use text::{short_list, text};

use super::selection::NodeSelection;
use super::{Safety, SafetyCheck};

/// Checks a command that stops the `nodes` at the same time, and names those that are neither
/// stores nor members of PD.
pub(super) fn check_stop(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let is_service = |node: &TiupNode| matches!(node.role(), Some(TiupRole::Tidb) | None);
    let services = || snapshot.topology.nodes.iter().filter(|(_, node)| is_service(node));

    let needed = services().filter(|(_, node)| node.component().is_some());
    let roles: BTreeSet<_> = needed.map(|(_, node)| &node.role_name).collect();
    let all_at_once = usize::MAX;
    for role in roles {
        check_role(check, role, nodes, all_at_once);
    }

    let stopped = services().filter(|(id, node)| node.is_up() && nodes.has_node(id, node));
    let stopped: Vec<_> = stopped.map(|(id, node)| format!("{} {id}", node.role_name)).collect();
    if !stopped.is_empty() {
        let nodes = short_list(lang, &stopped);
        check.add_reason(Safety::Safe, text!(lang, "before-stops-others", nodes));
    }
}

/// Checks a command that restarts one node at a time. Like PD's majority, the timestamps must not
/// pause even for that long.
pub(super) fn check_rolling_restart(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    check_role(check, TSO_ROLE, nodes, 1);
}

/// Checks that a node of the `role` is Up while up to `at_once` of the selected ones are away.
fn check_role(check: &mut SafetyCheck<'_>, role: &str, selected: &NodeSelection, at_once: usize) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let listed = || snapshot.topology.nodes.iter().filter(|(_, node)| node.role_name == role);
    let up = || listed().filter(|(_, node)| node.is_up());
    let leaving = up().filter(|(id, node)| selected.has_node(id, node)).count().min(at_once);
    let ids: Vec<_> = listed().map(|(id, _)| id).collect();
    if ids.is_empty() || up().count() > leaving {
        return;
    }

    let nodes = short_list(lang, &ids);
    if role == TSO_ROLE && leaving > 0 {
        // The command stops the last node that gives out timestamps, and PD does not take over.
        check.add_reason(Safety::Unsafe, text!(lang, "before-no-tso-left", nodes));
    } else if role == TiupRole::Tidb.name() {
        // There may be TiDB servers that TiUP does not list.
        check.add_reason(Safety::Unknown, text!(lang, "before-no-tidb-left", nodes));
    } else {
        // The files do not show whether the cluster works without this role. That includes `tso`
        // nodes that are all down before the command.
        check.add_reason(Safety::Unknown, text!(lang, "before-no-node-left", role, nodes));
    }
}
