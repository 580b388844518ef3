//! Checks that TiUP would carry a command through to its end. [`TiupAction`] has the rules, which
//! the simulated TiUP follows too. This module finds their inputs in the files.

use std::collections::BTreeSet;

use cluster_snapshot::Store;
use cluster_snapshot::topology::TiupNode;
use sim::store::{Engine, StoreStatus};
use sim::tiup::{Rolling, TiupAction, host_and_port};
use text::{short_list, text};

use super::intent::{CommandEffect, NodeSelection, tiup_node_id};
use super::{NO_REGIONS, Safety, SafetyCheck};
use crate::findings::down_nodes::down_by_address;
use crate::findings::given_up::GivenUp;

pub(super) fn check_completion(check: &mut SafetyCheck<'_>, action: &TiupAction) {
    let SafetyCheck { facts, intent, lang, .. } = *check;
    let is_running =
        facts.is_pd_serving == Some(true) || facts.stores.values().any(|store| store.is_up());
    if action.needs_stopped_cluster() && is_running {
        return check.add_reason(Safety::Unsafe, text!(lang, "before-offline-upgrade"));
    }

    match &intent.effect {
        CommandEffect::RollingRestart(nodes) | CommandEffect::CopyFiles(nodes) => {
            if let TiupAction::Reload(rolling) | TiupAction::Upgrade(_, rolling) = action {
                check_leader_eviction(check, nodes, *rolling);
            }
            if intent.is_patch() {
                // A patch touches only the selected nodes. TiUP: `manager/patch.go`.
                check_machines(check, |node| node.is_in(nodes));
            } else {
                check_machines(check, |node| action.must_copy_files_to(node.is_in(nodes)));
            }
        }
        CommandEffect::ScaleIn(nodes) => {
            check_node_ids(check, nodes);
            check_machines(check, |node| action.must_copy_files_to(node.is_in(nodes)));
        }
        // If one stop fails, a restart leaves all the other nodes stopped.
        CommandEffect::Restart(nodes) => check_machines(check, |node| node.is_in(nodes)),
        CommandEffect::Prune => check_machines(
            check,
            |node| matches!(node, SilentNode::Listed(_, node) if node.is_prunable),
        ),
        // Starting or stopping a silent node is how an operator learns whether its machine answers.
        CommandEffect::Start(_) | CommandEffect::Stop(_) => {}
        CommandEffect::UnsafeRecovery(_)
        | CommandEffect::RemoveTombstones
        | CommandEffect::SetTiflashReplica { .. } => {}
    }
}

/// Checks that TiUP can move the leaders off each TiKV node of a rolling restart.
fn check_leader_eviction(check: &mut SafetyCheck<'_>, nodes: &NodeSelection, rolling: Rolling) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    let is_tikv_node =
        |store: &&Store| store.meta.engine == Engine::TiKv && snapshot.may_have_node(store);
    let deployed = || snapshot.stores.values().filter(is_tikv_node);
    let selected = deployed().filter(|store| nodes.has_store(store)).map(|store| store.meta.id);
    let selected: Vec<_> = selected.collect();
    if selected.is_empty() || !rolling.evicts_leaders(deployed().count()) {
        return;
    }

    if facts.scheduling.is_halted == Some(true) || facts.scheduling.leader_limit == Some(0) {
        check.add_reason(Safety::Unsafe, text!(lang, "before-leaders-stay"));
    }

    // TiUP asks each node how many leaders it has. A silent store may run and only be cut off from
    // PD, but then it could not start again.
    let silent: Vec<_> = selected.into_iter().filter(|id| facts.stores[id].is_silent()).collect();
    if !silent.is_empty() {
        let text = text!(lang, "before-ends-at-store", stores = check.describe_stores(&silent));
        check.add_reason_about(Safety::Unsafe, text, &silent, NO_REGIONS);
    }
}

/// Checks that a scale-in names each store by the ID of a deployed node.
fn check_node_ids(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let NodeSelection::Nodes(selector) = nodes else { return };
    let (named, _roles) = selector.filters();
    let (mut stores, _unmatched) = nodes.resolve_stores(snapshot);
    stores.retain(|id| {
        let store = &snapshot.stores[id];
        snapshot.is_deployed(store) == Some(false) || !named.contains(&tiup_node_id(store))
    });
    if !stores.is_empty() {
        let text = text!(lang, "before-not-in-topology", stores = check.describe_stores(&stores));
        check.add_reason_about(Safety::Unsafe, text, &stores, NO_REGIONS);
    }
}

/// A node whose state suggests that its machine is dead.
enum SilentNode<'a> {
    /// A row of `tiup cluster display`, with its ID.
    Listed(&'a str, &'a TiupNode),
    /// A store for which the files have no such row.
    Store(&'a Store),
    PdMember(&'a str),
}

impl<'a> SilentNode<'a> {
    fn host(&self) -> &'a str {
        match *self {
            Self::Listed(id, _) | Self::PdMember(id) => host_and_port(id).0,
            Self::Store(store) => host_and_port(&store.meta.address).0,
        }
    }

    fn is_in(&self, nodes: &NodeSelection) -> bool {
        match *self {
            Self::Listed(id, node) => nodes.has_node(id, node),
            Self::Store(store) => nodes.has_store(store),
            Self::PdMember(id) => nodes.has_pd_member(id),
        }
    }
}

/// Checks that some node runs on the machine of each silent node that TiUP `must_reach`.
fn check_machines(check: &mut SafetyCheck<'_>, must_reach: impl Fn(&SilentNode<'_>) -> bool) {
    let SafetyCheck { snapshot, facts, lang, .. } = *check;
    if check.is_unsafe() {
        return;
    }
    let running = down_by_address(snapshot, facts).into_iter().filter(|(_, is_down)| !is_down);
    let mut living_hosts: BTreeSet<_> =
        running.map(|(address, _)| host_and_port(address).0).collect();
    let mut silent = silent_nodes(check);
    // If a store may have just died, so may every other node on its machine.
    for store in facts.possibly_dead_stores().iter().filter_map(|id| snapshot.stores.get(id)) {
        let node = SilentNode::Store(store);
        living_hosts.remove(node.host());
        silent.push(node);
    }

    let mut hosts = BTreeSet::new();
    let mut tombstones = Vec::new();
    for node in silent {
        if !must_reach(&node) || living_hosts.contains(node.host()) {
            continue;
        }
        // The record of a Tombstone usually outlasts its node.
        if let SilentNode::Store(store) = node
            && store.status == Some(StoreStatus::Tombstone)
        {
            tombstones.push(store.meta.id);
        } else {
            hosts.insert(node.host());
        }
    }

    if !hosts.is_empty() {
        let hosts = short_list(lang, &hosts.into_iter().collect::<Vec<_>>());
        check.add_reason(Safety::Unknown, text!(lang, "before-dead-machines", hosts));
    } else if !tombstones.is_empty() {
        check.ask_for_deployment(&tombstones);
    }
}

fn silent_nodes<'a>(check: &SafetyCheck<'a>) -> Vec<SilentNode<'a>> {
    let SafetyCheck { snapshot, facts, .. } = *check;
    let mut nodes = Vec::new();
    for (id, node) in &snapshot.topology.nodes {
        // The Tombstone that ends an ordinary scale-in is no sign of a dead machine.
        let has_retired = node.is_prunable && check.was_node_given_up(id) == GivenUp::No;
        if !node.is_up() && !has_retired {
            nodes.push(SilentNode::Listed(id, node));
        }
    }
    for (id, store) in &snapshot.stores {
        let is_silent = facts.is_running(*id) == Some(false);
        if is_silent && store.node.is_none() && snapshot.may_have_node(store) {
            nodes.push(SilentNode::Store(store));
        }
    }
    for (id, is_up) in &snapshot.pd_members {
        if !is_up {
            nodes.push(SilentNode::PdMember(id));
        }
    }
    nodes
}
