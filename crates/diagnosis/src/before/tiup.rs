//! Checks that TiUP would carry a command through to its end, and names what it does besides.
//! [`TiupVerb`] has the rules, which the simulated TiUP follows too. This module finds their inputs
//! in the files.

use std::collections::BTreeSet;

use ::commands::{TiupCall, TiupVerb};
use cluster_snapshot::Store;
use cluster_snapshot::topology::TiupNode;
use sim::store::StoreStatus;
use sim::tiup::{NodeSelector, TiupAction, TiupRole, host_and_port};
use text::{short_list, text};

use super::intent::CommandEffect;
use super::last_copies::with_removal_hint;
use super::selection::{NodeSelection, store_mistaken_for_node, tiup_node_id};
use super::{NO_REGIONS, Safety, SafetyCheck, Unchecked, leaders, start};
use crate::facts::given_up::GivenUp;
use crate::facts::tiup_nodes::down_by_address;
use crate::words::join_sentences;

/// Checks a command of TiUP, whose `verb` is given without `--force`.
pub(super) fn check_completion(check: &mut SafetyCheck<'_>, verb: &TiupVerb) {
    let SafetyCheck { facts, intent, lang, .. } = *check;
    let is_running =
        facts.is_pd_serving == Some(true) || facts.stores.values().any(|store| store.is_up());
    if is_running && matches!(verb, TiupVerb::Action(action) if action.needs_stopped_cluster()) {
        return check.add_reason(Safety::Unsafe, text!(lang, "before-offline-upgrade"));
    }

    match &intent.effect {
        CommandEffect::RollingRestart(nodes) | CommandEffect::CopyFiles(nodes) => {
            if let TiupVerb::Patch(_) = verb {
                check_patched_roles(check, nodes);
            }
            if let TiupVerb::Action(TiupAction::Reload(_)) = verb {
                check.not_checked.insert(Unchecked::NewConfiguration);
            }
            if let Some(rolling) = verb.rolling() {
                leaders::check_leader_eviction(check, nodes, rolling);
            }
            check_machines(check, |node| verb.must_copy_files_to(node.is_in(nodes)));
        }
        CommandEffect::ScaleIn(nodes) => {
            check_node_ids(check, nodes);
            check_machines(check, |node| verb.must_copy_files_to(node.is_in(nodes)));
        }
        // If one stop fails, a restart leaves all the other nodes stopped.
        CommandEffect::Restart(nodes) if may_include_running_node(check, nodes) => {
            check_machines(check, |node| node.is_in(nodes));
        }
        CommandEffect::Prune => check_machines(
            check,
            |node| matches!(node, SilentNode::Listed(_, node) if node.is_prunable),
        ),
        // Acting on silent nodes alone is how an operator learns whether their machines answer.
        CommandEffect::Start(_) | CommandEffect::Stop(_) | CommandEffect::Restart(_) => {}
        CommandEffect::UnsafeRecovery(_)
        | CommandEffect::RemoveTombstones
        | CommandEffect::ResignPdLeader
        | CommandEffect::SetTiflashReplica { .. } => {}
    }
}

/// Whether a selection is anything but a list of nodes that are all silent.
fn may_include_running_node(check: &SafetyCheck<'_>, nodes: &NodeSelection) -> bool {
    let NodeSelection::Nodes(selector) = nodes else { return true };
    let (ids, _roles) = selector.filters();
    let silent: BTreeSet<String> = silent_nodes(check).iter().map(SilentNode::id).collect();
    ids.is_empty() || !ids.iter().all(|id| silent.contains(id))
}

/// Checks that a patch selects nodes of exactly one role.
/// TiUP: `manager/patch.go:instancesToPatch`.
fn check_patched_roles(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let listed = snapshot.topology.nodes.iter().filter(|(id, node)| nodes.has_node(id, node));
    let mut roles: BTreeSet<&str> = listed.map(|(_, node)| node.role_name.as_str()).collect();
    let (stores, _unmatched) = nodes.resolve_stores(snapshot);
    for store in &stores {
        roles.insert(TiupRole::from_engine(snapshot.stores[store].meta.engine).name());
    }
    if nodes.includes_pd(snapshot) {
        roles.insert(TiupRole::Pd.name());
    }
    if nodes.names_tidb(snapshot) {
        roles.insert(TiupRole::Tidb.name());
    }

    if roles.is_empty() {
        check.add_reason(Safety::Unknown, text!(lang, "before-selects-nothing"));
    } else if roles.len() > 1 {
        let roles = short_list(lang, &roles.into_iter().collect::<Vec<_>>());
        check.add_reason(Safety::Unsafe, text!(lang, "before-patches-several", roles));
    }
}

/// Checks that a scale-in names each store by the ID of its node, and not by its address.
fn check_node_ids(check: &mut SafetyCheck<'_>, nodes: &NodeSelection) {
    let SafetyCheck { snapshot, lang, .. } = *check;
    let NodeSelection::Nodes(selector) = nodes else { return };
    let (named, _roles) = selector.filters();
    let stores: Vec<_> =
        named.iter().filter_map(|name| store_mistaken_for_node(snapshot, name)).collect();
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

    /// Its ID in TiUP.
    fn id(&self) -> String {
        match *self {
            Self::Listed(id, _) | Self::PdMember(id) => id.to_owned(),
            Self::Store(store) => tiup_node_id(store),
        }
    }

    fn is_store(&self) -> bool {
        match *self {
            Self::Listed(_, node) => node.engine().is_some(),
            Self::Store(_) => true,
            Self::PdMember(_) => false,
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
    let SafetyCheck { snapshot, facts, .. } = *check;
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
    let mut ids = BTreeSet::new();
    let mut has_store = false;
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
            ids.insert(node.id());
            has_store |= node.is_store();
        }
    }

    if !hosts.is_empty() {
        let text = describe_dead_machines(check, hosts, ids, has_store);
        check.add_reason(Safety::Unknown, text);
    } else if !tombstones.is_empty() {
        check.ask_for_deployment(&tombstones);
    }
}

/// Says what the command does at the `hosts` of the silent nodes `ids`, and how to go on.
fn describe_dead_machines(
    check: &mut SafetyCheck<'_>,
    hosts: BTreeSet<&str>,
    ids: BTreeSet<String>,
    has_store: bool,
) -> String {
    let SafetyCheck { intent, lang, .. } = *check;
    let hosts = short_list(lang, &hosts.into_iter().collect::<Vec<_>>());
    let is_selected = false;
    let skips_machines =
        |call: &TiupCall| call.verb.is_forced() && !call.verb.must_copy_files_to(is_selected);
    if intent.tiup_call().is_some_and(skips_machines) {
        return text!(lang, "before-skips-machines", hosts);
    }

    // After a crash, a start settles the doubt. It is never advised for a given-up store.
    let ids: Vec<String> = ids.into_iter().collect();
    let nodes = short_list(lang, &ids);
    let text = if start::is_start_safe(check, &NodeSelection::Nodes(NodeSelector::At(ids.clone())))
    {
        text!(lang, "before-start-first", hosts, nodes)
    } else {
        text!(lang, "before-dead-machines", hosts)
    };
    let hint = lang.text("before-hint-remove-machine");
    if has_store {
        with_removal_hint(check, &text, hint, &ids)
    } else {
        join_sentences(&text, hint, lang)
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
