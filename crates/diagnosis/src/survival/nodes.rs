//! The nodes of a cluster, and the groups in which they fail together.

use std::collections::BTreeMap;

use cluster_snapshot::{PartialList, Snapshot};
use sim::location::{self, HostNames, Labels, host_and_port};
use sim::sorted::StableSort;
use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::tiup::TiupRole;
use sim::{PdMemberId, StoreId};
use tiup_topology::{Server, Topology};

use super::Failure;
use crate::recovery::tolerance::{self, IsAlive};

/// A way to divide the nodes into groups that fail together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Level {
    Machine,
    /// By this location label.
    Label(String),
}

/// A store, a member of PD, or a TiDB server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    pub address: String,
    /// Its values of [`Nodes::labels`], as far as they are known.
    pub location: Labels,
    pub is_up: bool,
}

pub struct Nodes {
    /// The location labels that divide the stores, the widest first.
    pub labels: Vec<String>,
    /// The stores that are alive.
    pub tikv: BTreeMap<StoreId, Node>,
    pub tiflash: BTreeMap<StoreId, Node>,
    /// Empty if the members are not all known.
    pub pd_members: Vec<Node>,
    /// Whether no file gives the health of some members of PD. They count as running.
    pub assumes_pd_is_up: bool,
    /// Empty if the servers are not all known.
    pub tidb_servers: Vec<Node>,
    host_names: HostNames,
}

/// A member of PD or a TiDB server, and whether it runs.
type ServerState = (Server, bool);

impl Nodes {
    pub(super) fn from_topology(topology: &Topology) -> Nodes {
        let running = |servers: &[Server]| -> Vec<ServerState> {
            servers.iter().map(|server| (server.clone(), true)).collect()
        };
        Nodes::new(
            &topology.location_labels,
            &topology.stores.iter().collect::<Vec<_>>(),
            &|_| true,
            &running(&topology.pd_members),
            &running(&topology.tidb_servers),
        )
    }

    pub(super) fn from_snapshot(snapshot: &Snapshot, is_alive: IsAlive<'_>) -> Nodes {
        let stores = snapshot.stores.values();
        let stores = stores
            .filter(|store| store.status != Some(StoreStatus::Tombstone) && !store.is_compute);
        let stores: Vec<&StoreMeta> = stores.map(|store| &store.meta).collect();

        let mut tidb_servers = Vec::new();
        if !snapshot.topology.is_partial_in(TiupRole::Tidb) {
            for (address, node) in snapshot.topology.nodes_of(TiupRole::Tidb) {
                let server = Server { address: address.clone(), labels: Labels::new() };
                tidb_servers.push((server, node.is_up()));
            }
        }

        let labels = tolerance::location_labels(snapshot);
        let members = pd_members(snapshot);
        let has_health = |server: &Server| {
            server.address.is_empty() || snapshot.pd_members.contains_key(&server.address)
        };
        Nodes {
            assumes_pd_is_up: !members.iter().all(|(server, _)| has_health(server)),
            ..Nodes::new(&labels, &stores, is_alive, &members, &tidb_servers)
        }
    }

    fn new(
        location_labels: &[String],
        stores: &[&StoreMeta],
        is_alive: IsAlive<'_>,
        pd_members: &[ServerState],
        tidb_servers: &[ServerState],
    ) -> Nodes {
        let labels = location::dividing_labels(location_labels, stores);
        let node = |address: &str, own: &Labels, is_up| {
            let location = location::locate(host_of(address), own, &labels, stores);
            Node { address: address.to_owned(), location, is_up }
        };
        let store_nodes = |engine| {
            let stores = stores.iter().filter(|store| store.engine == engine && is_alive(store.id));
            stores.map(|store| (store.id, node(&store.address, &store.labels, true))).collect()
        };
        let server_node =
            |(server, is_up): &ServerState| node(&server.address, &server.labels, *is_up);

        let store_hosts = stores.iter().map(|store| host_of(&store.address));
        let hosts: Vec<&str> =
            store_hosts.chain(pd_members.iter().map(|(member, _)| member.host())).collect();
        Nodes {
            tikv: store_nodes(Engine::TiKv),
            tiflash: store_nodes(Engine::TiFlash),
            pd_members: pd_members.iter().map(server_node).collect(),
            assumes_pd_is_up: false,
            tidb_servers: tidb_servers.iter().map(server_node).collect(),
            host_names: HostNames::new(&hosts),
            labels,
        }
    }

    /// The levels, the narrowest first.
    pub fn levels(&self) -> Vec<Level> {
        let labels = self.labels.iter().rev().cloned().map(Level::Label);
        [Level::Machine].into_iter().chain(labels).collect()
    }

    /// The level of the widest location label, if one divides the stores.
    pub fn widest_level(&self) -> Option<Level> {
        self.labels.first().cloned().map(Level::Label)
    }

    /// The name of a node's group; `None` if that is not known.
    pub fn group_of(&self, node: &Node, level: &Level) -> Option<String> {
        match level {
            Level::Machine if node.address.is_empty() => None,
            Level::Machine => Some(self.host_names.shorten(host_of(&node.address)).to_owned()),
            Level::Label(label) => {
                let depth = self.labels.iter().position(|other| other == label)?;
                location::group_name(&node.location, &self.labels[..=depth])
            }
        }
    }

    /// The group of each of these stores whose group is known.
    pub(super) fn groups_by_store(
        &self,
        stores: &BTreeMap<StoreId, Node>,
        level: &Level,
    ) -> BTreeMap<StoreId, String> {
        stores.iter().filter_map(|(id, node)| Some((*id, self.group_of(node, level)?))).collect()
    }

    /// The groups that have a running store or member of PD, in the order of their first ones, each
    /// with the number of those nodes.
    pub fn groups(&self, level: &Level) -> Vec<(String, usize)> {
        let nodes = self.tikv.values().chain(self.tiflash.values()).chain(&self.pd_members);
        let mut groups: Vec<(String, usize)> = Vec::new();
        for name in nodes.filter(|node| node.is_up).filter_map(|node| self.group_of(node, level)) {
            match groups.iter_mut().find(|(other, _)| *other == name) {
                Some((_, size)) => *size += 1,
                None => groups.push((name, 1)),
            }
        }
        groups
    }

    /// The failure of some groups of a level.
    pub fn failure(&self, level: &Level, groups: Vec<String>) -> Failure {
        let is_hit = |node: &Node| {
            node.is_up && self.group_of(node, level).is_some_and(|group| groups.contains(&group))
        };
        let stores = self.tikv.iter().chain(&self.tiflash).filter(|(_, node)| is_hit(node));
        let mut stores: Vec<StoreId> = stores.map(|(id, _)| *id).collect();
        stores.stable_sort();
        let members = (1..).zip(&self.pd_members).filter(|(_, node)| is_hit(node));
        let pd_members = members.map(|(number, _)| PdMemberId(number)).collect();
        Failure { level: level.clone(), groups, stores, pd_members }
    }
}

fn host_of(address: &str) -> &str {
    let (host, _port) = host_and_port(address);
    host
}

/// PD's members as the cluster's files list them, or else as a topology among the files does. The
/// topology also gives their labels. Empty if the list may be incomplete.
fn pd_members(snapshot: &Snapshot) -> Vec<ServerState> {
    // Of members that share an address, only one is listed.
    if snapshot.is_partial(PartialList::PdMembers) || !snapshot.shared_pd_addresses.is_empty() {
        return Vec::new();
    }
    let planned = snapshot.topology_files.topology().map_or(&[][..], |file| &file.pd_members);

    let mut health = snapshot.pd_members.clone();
    for address in &snapshot.listed_pd_members {
        health.entry(address.clone()).or_insert(true);
    }
    if health.is_empty() {
        health.extend(planned.iter().map(|member| (member.address.clone(), true)));
    }

    let mut members = Vec::new();
    for (address, is_up) in health {
        let in_topology = planned.iter().find(|member| member.host() == host_of(&address));
        let labels = in_topology.map(|member| member.labels.clone()).unwrap_or_default();
        members.push((Server { address, labels }, is_up));
    }
    // A member that has never started has no address, and counts for the majority all the same.
    let unstarted = Server { address: String::new(), labels: Labels::new() };
    members.extend(snapshot.unstarted_pd_members.iter().map(|_| (unstarted.clone(), false)));
    members
}
