//! Finds the stores and nodes that a command selects in the files.

use std::collections::BTreeSet;

use cluster_snapshot::topology::TiupNode;
use cluster_snapshot::{Snapshot, Store};
use sim::StoreId;
use sim::store::StoreStatus;
use sim::tiup::{NodeSelector, TiupRole, host_and_port, is_pd_node_id, node_id};

use crate::facts::tiup_nodes::lists_all_nodes;

/// The nodes that a command names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum NodeSelection {
    Stores(Vec<StoreId>),
    /// The store with this address in PD.
    StoreAt(String),
    /// TiUP's `-N` and `-R`.
    Nodes(NodeSelector),
    /// A machine, or a Pod.
    Host(String),
}

impl NodeSelection {
    /// Returns the selected stores, ascending, and the names that match no store.
    pub(super) fn resolve_stores(&self, snapshot: &Snapshot) -> (Vec<StoreId>, Vec<String>) {
        // Addresses are matched against the stores in service, since a Tombstone may have had the
        // same address as one of them.
        let in_service = || {
            snapshot.stores.values().filter(|store| store.status != Some(StoreStatus::Tombstone))
        };
        // Only if no store in service has an address or ID can that mean a Tombstone.
        let successors_first = |is_selected: &dyn Fn(&&Store) -> bool| {
            let mut matches: Vec<_> = in_service().filter(is_selected).collect();
            if matches.is_empty() {
                matches.extend(snapshot.stores.values().filter(is_selected));
            }
            matches
        };
        let mut stores = BTreeSet::new();
        let mut unmatched = Vec::new();
        let mut add_matches = |name: String, matches: Vec<&Store>| {
            if matches.is_empty() {
                unmatched.push(name);
            }
            stores.extend(matches.iter().map(|store| store.meta.id));
        };

        match self {
            NodeSelection::Stores(ids) => {
                for id in ids {
                    let record = snapshot.stores.get(id);
                    add_matches(id.to_string(), record.into_iter().collect());
                }
            }
            NodeSelection::StoreAt(address) => {
                add_matches(address.clone(), successors_first(&|store| self.has_store(store)));
            }
            NodeSelection::Host(host) => {
                let matches: Vec<_> =
                    in_service().filter(|store| is_on_host(host, &store.meta.address)).collect();
                // A host that runs only PD has no store, and is not a mistake.
                let mut pd_members = snapshot.pd_members.keys().chain(&snapshot.listed_pd_members);
                let is_pd_only = matches.is_empty() && pd_members.any(|id| is_on_host(host, id));
                if !is_pd_only {
                    add_matches(host.clone(), matches);
                }
            }
            NodeSelection::Nodes(nodes) => {
                let (node_ids, roles) = nodes.filters();
                let has_role = |store: &&Store| {
                    roles.is_empty() || roles.contains(&TiupRole::from_engine(store.meta.engine))
                };
                for id in node_ids.iter().filter(|id| !is_pd_node_id(id)) {
                    let is_selected =
                        |store: &&Store| has_role(store) && tiup_node_id(store) == *id;
                    add_matches(id.clone(), successors_first(&is_selected));
                }
                // Without `-N`, the command takes every store of the selected roles.
                if node_ids.is_empty() {
                    stores.extend(in_service().filter(has_role).map(|store| store.meta.id));
                }
            }
        }
        (stores.into_iter().collect(), unmatched)
    }

    /// Whether it includes the node at a store's address, whatever the store's state.
    pub(super) fn has_store(&self, store: &Store) -> bool {
        match self {
            NodeSelection::Stores(ids) => ids.contains(&store.meta.id),
            NodeSelection::Nodes(nodes) => nodes
                .includes(TiupRole::from_engine(store.meta.engine), |id| tiup_node_id(store) == id),
            NodeSelection::StoreAt(address) => store.meta.address == *address,
            NodeSelection::Host(host) => is_on_host(host, &store.meta.address),
        }
    }

    /// Whether it includes TiUP's node `id`.
    pub(super) fn has_node(&self, id: &str, node: &TiupNode) -> bool {
        match self {
            NodeSelection::Stores(_) | NodeSelection::StoreAt(_) => false,
            NodeSelection::Nodes(nodes) => {
                let (ids, roles) = nodes.filters();
                (roles.is_empty() || node.role().is_some_and(|role| roles.contains(&role)))
                    && (ids.is_empty() || ids.iter().any(|named| named == id))
            }
            NodeSelection::Host(host) => is_on_host(host, id),
        }
    }

    /// Whether it includes a node that the files list, or a whole role that they may not list.
    pub(super) fn has_any_node(&self, snapshot: &Snapshot) -> bool {
        let mut members = snapshot.pd_members.keys().chain(&snapshot.listed_pd_members);
        snapshot.stores.values().any(|store| self.has_store(store))
            || members.any(|id| self.has_pd_member(id))
            || snapshot.topology.nodes.iter().any(|(id, node)| self.has_node(id, node))
            || self.is_all_of(TiupRole::Pd)
            || (self.is_all_of(TiupRole::Tidb) && !lists_all_nodes(snapshot))
    }

    /// Whether it selects every node of a role, and not single ones by their IDs.
    pub(super) fn is_all_of(&self, role: TiupRole) -> bool {
        matches!(self, NodeSelection::Nodes(nodes) if nodes.includes(role, |_| false))
    }

    pub(super) fn includes_pd(&self, snapshot: &Snapshot) -> bool {
        matches!(self, NodeSelection::Nodes(nodes) if nodes.includes_pd())
            || self.names_node_of(TiupRole::Pd, snapshot)
    }

    pub(super) fn names_tidb(&self, snapshot: &Snapshot) -> bool {
        matches!(self, NodeSelection::Nodes(nodes) if nodes.names_tidb())
            || self.names_node_of(TiupRole::Tidb, snapshot)
    }

    /// Whether `-N` selects a node that TiUP lists with this role.
    pub(super) fn names_node_of(&self, role: TiupRole, snapshot: &Snapshot) -> bool {
        let NodeSelection::Nodes(selector) = self else { return false };
        let (ids, _roles) = selector.filters();
        let mut listed = ids.iter().filter_map(|id| snapshot.topology.nodes.get_key_value(id));
        listed.any(|(id, node)| node.role() == Some(role) && self.has_node(id, node))
    }

    /// Whether it includes the member of PD with this node ID.
    pub(super) fn has_pd_member(&self, member: &str) -> bool {
        match self {
            NodeSelection::Stores(_) | NodeSelection::StoreAt(_) => false,
            NodeSelection::Nodes(nodes) => nodes.includes(TiupRole::Pd, |id| id == member),
            NodeSelection::Host(host) => is_on_host(host, member),
        }
    }
}

/// Whether an address is on a machine or a Pod. A Pod's address is its name, followed by a service
/// such as `basic-tikv-peer`.
pub(super) fn is_on_host(host: &str, address: &str) -> bool {
    let (address_host, _port) = host_and_port(address);
    let address_host = address_host.trim_matches(['[', ']']);
    address_host == host.trim_matches(['[', ']'])
        || address_host
            .split_once('.')
            .is_some_and(|(pod, rest)| pod == host && rest.contains("-peer"))
}

/// The store whose address in PD is `name`, although TiUP knows its node by another ID. The ID of a
/// TiFlash node has its `tcp_port`, and not the port that PD shows. TiUP: `spec/instance.go:ID`.
pub(super) fn store_mistaken_for_node(snapshot: &Snapshot, name: &str) -> Option<StoreId> {
    let is_mistaken = |store: &&Store| store.meta.address == name && tiup_node_id(store) != name;
    snapshot.stores.values().rfind(is_mistaken).map(|store| store.meta.id)
}

/// The store's node ID as TiUP shows it, or else with the default ports.
pub(super) fn tiup_node_id(store: &Store) -> String {
    store.node.clone().unwrap_or_else(|| node_id(store.meta.engine, &store.meta.address))
}
