//! The causes and cures for nodes that TiUP shows as down, and for machines whose nodes all are.

use cluster_snapshot::topology::TSO_ROLE;
use sim::health::Code;
use sim::sorted::SortedSet;
use sim::tiup::host_and_port;
use sim::{StoreId, Version};
use text::{short_list, text};

use super::failed_starts;
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::member_steps::remove_nodes_draft;
use crate::cure::note::{NoteValue, note};
use crate::cure::shell;
use crate::facts::crash_loops;
use crate::facts::member_lists::MemberDifferences;
use crate::facts::tiup_nodes::{down_by_address, lists_all_nodes, nodes_of};
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// The step that shows which nodes are down. If the files have that answer, the step acts on it.
pub(crate) fn look_step(context: ExplainContext<'_>) -> PlannedCommand {
    let snapshot = context.snapshot;
    if !lists_all_nodes(snapshot) {
        return DeployTask::Display.into_step(snapshot);
    }
    let down = snapshot.topology.nodes.iter().filter(|(_, node)| node.is_down());
    let down: Vec<_> = down.map(|(id, _)| id).collect();
    PlannedCommand::by_hand(if down.is_empty() {
        note!("step-no-node-is-down")
    } else {
        note!("step-check-down-nodes", nodes = NoteValue::short_list(&down))
    })
}

/// Advises starting the nodes that hold no data, and asks for the logs of the others: a node that
/// PD does not know may hold the data of a store that was given up.
pub(crate) fn explain(context: ExplainContext<'_>) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let nodes = || nodes_of(snapshot, Code::NodeDown);
    let mut explanation = Explanation::new(Prognosis::Unknown);

    let without_store = nodes()
        .filter(|(id, node)| node.engine().is_some() && snapshot.store_of_node(id).is_none());
    let without_store: Vec<_> = without_store.map(|(id, _)| id.clone()).collect();
    if facts.knows_stores && !without_store.is_empty() {
        explanation.causes.push(Cause::NodesWithoutStore(without_store));
        if let Some((deployed, running)) =
            snapshot.topology.version.as_deref().zip(snapshot.version())
            && Version::parse(running) != Version::parse(deployed)
        {
            explanation.causes.push(Cause::OtherRelease {
                deployed: deployed.to_owned(),
                running: running.to_owned(),
            });
        }
    }

    let former_members = MemberDifferences::from_snapshot(snapshot).only_in_tiup.down;
    let mut stateless = Vec::new();
    let mut others = Vec::new();
    for (id, node) in nodes().filter(|(id, _)| !former_members.contains(id)) {
        let is_stateless = matches!(node.role_name.as_str(), "tidb" | "tiproxy" | TSO_ROLE);
        if is_stateless { stateless.push(id) } else { others.push(id) }
    }

    let mut steps = Vec::new();
    let mut components = stateless.iter().filter_map(|id| snapshot.topology.nodes[*id].component());
    if let Some(crashes) = components.find_map(|role| crash_loops::loop_of_role(snapshot, role)) {
        steps.push(failed_starts::remove_cause_step(crashes, stateless.len()));
    }
    if !stateless.is_empty() {
        let note = note!("step-start-nodes", count = stateless.len());
        let command = shell::start_nodes_command(snapshot, &stateless);
        steps.push(PlannedCommand::ByHand { note, command });
    }
    if !others.is_empty() {
        let note = note!("step-read-node-logs", nodes = NoteValue::short_list(&others));
        steps.push(PlannedCommand::by_hand(note));
    }
    explanation = explanation.cured_by(steps);
    if former_members.is_empty() {
        return explanation;
    }
    explanation
        .with_draft(remove_nodes_draft(snapshot, &former_members))
        .because([Cause::NodesWithoutMember(former_members)])
}

/// A summary that names the machines of the `silent` stores, if each has several nodes, and all of
/// them are down.
pub(crate) fn lost_hosts(context: ExplainContext<'_>, silent: &[StoreId]) -> Option<String> {
    let ExplainContext { snapshot, facts, lang, .. } = context;
    let is_down = down_by_address(snapshot, facts);
    let is_lost = |host: &&str| {
        let mut nodes = is_down.iter().filter(|(address, _)| host_and_port(address).0 == *host);
        nodes.clone().count() > 1 && nodes.all(|(_, is_down)| *is_down)
    };
    let stores = silent.iter().filter_map(|id| facts.stores.get(id));
    let hosts: SortedSet<&str> = stores.map(|store| host_and_port(&store.meta.address).0).collect();
    if !facts.knows_stores || hosts.is_empty() || !hosts.iter().all(is_lost) {
        return None;
    }
    Some(text!(lang, "summary-hosts", hosts = short_list(lang, &hosts.iter().collect::<Vec<_>>())))
}
