//! The nodes that TiUP shows as Down or N/A, and the machines on which every node is down.

use cluster_snapshot::Snapshot;
use cluster_snapshot::topology::{DisplayScope, TSO_ROLE, TiupNode};
use sim::health::{Code, Facts};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{Engine, StoreStatus};
use sim::tiup::{TiupRole, host_and_port};
use sim::{StoreId, Version};
use text::{short_list, text};

use super::failed_starts;
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::note::{NoteValue, note};
use crate::cure::shell;
use crate::facts::member_lists::{MemberDifferences, remove_nodes_draft};
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};

/// The down nodes, by their IDs, that the findings about stores and PD's members do not cover.
pub(crate) fn unexplained(snapshot: &Snapshot) -> impl Iterator<Item = (&String, &TiupNode)> {
    let members = &snapshot.pd_members;
    // TiUP gets the states of stores from PD.
    let is_pd_down = !members.is_empty() && members.values().all(|is_up| !is_up);
    let silent = snapshot.silent_stores();
    let is_explained = move |id: &String, node: &TiupNode| match node.role() {
        Some(TiupRole::Pd) => match members.get(id) {
            Some(is_up) => !is_up,
            // A member that never started keeps all other nodes from joining.
            None => !snapshot.unstarted_pd_members.is_empty(),
        },
        Some(TiupRole::Tikv | TiupRole::Tiflash) => {
            is_pd_down
                || snapshot.nodes.contains_key(id)
                || snapshot.store_of_node(id).is_some_and(|store| {
                    silent.contains(&store.meta.id) || snapshot.is_awaited_by_new_leader(store)
                })
        }
        Some(TiupRole::Tidb) | None => false,
    };
    snapshot
        .topology
        .nodes
        .iter()
        .filter(move |(id, node)| node.is_down() && !is_explained(id, node))
}

/// Those of them whose store or member PD counts on. The files do not tell which side is right.
pub(crate) fn disputed(snapshot: &Snapshot) -> Vec<&String> {
    let is_up_in_pd = |id: &&String| match snapshot.store_of_node(id) {
        Some(store) => store.status != Some(StoreStatus::Tombstone),
        None => snapshot.pd_members.get(*id) == Some(&true),
    };
    unexplained(snapshot).map(|(id, _)| id).filter(is_up_in_pd).collect()
}

/// The nodes of the finding `NodeDown`, or else those of `OtherNodeDown`.
pub(crate) fn nodes_of(
    snapshot: &Snapshot,
    code: Code,
) -> impl Iterator<Item = (&String, &TiupNode)> {
    unexplained(snapshot)
        .filter(move |(_, node)| node.component().is_some() == (code == Code::NodeDown))
}

/// Whether TiUP lists nodes of a role, and all of them are down.
pub(crate) fn is_role_down(snapshot: &Snapshot, role: &str) -> bool {
    let nodes = || snapshot.topology.nodes.values().filter(|node| node.role_name == role);
    nodes().next().is_some() && nodes().all(TiupNode::is_down)
}

/// A role that every client needs, and whose nodes are all down.
pub(crate) fn lost_role(snapshot: &Snapshot) -> Option<&'static str> {
    let roles = [TSO_ROLE, TiupRole::Tidb.name(), "tiproxy"];
    roles.into_iter().find(|role| is_role_down(snapshot, role))
}

/// Whether the files have TiUP's list of all nodes. Output that was saved without its command line
/// does not show a filter such as `-R tikv`, so the nodes of TiKV and PD are looked for too.
pub(crate) fn lists_all_nodes(snapshot: &Snapshot) -> bool {
    snapshot.topology.scope == Some(DisplayScope::All)
        && snapshot.lists_all_nodes(Engine::TiKv)
        && snapshot.topology.nodes.values().any(|node| node.role() == Some(TiupRole::Pd))
}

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
    if let Some(crashes) = components.find_map(|role| failed_starts::loop_of_role(snapshot, role)) {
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

/// For the address of each node, whether it is down. Tombstones are left out, since PD does not
/// show whether they run.
pub(crate) fn down_by_address<'a>(
    snapshot: &'a Snapshot,
    facts: &Facts<'a>,
) -> SortedMap<&'a String, bool> {
    let stores = facts.stores.values().filter(|store| !store.is_removed());
    let other_nodes = snapshot.topology.nodes.iter().filter(|(_, node)| node.engine().is_none());
    let mut is_down: SortedMap<&String, bool> =
        other_nodes.map(|(id, node)| (id, node.is_down())).collect();
    is_down.extend(snapshot.pd_members.iter().map(|(id, is_up)| (id, !is_up)));
    is_down.extend(stores.map(|store| (&store.meta.address, store.is_silent())));
    is_down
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
