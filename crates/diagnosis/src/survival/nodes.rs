//! The nodes of a cluster, and the groups in which they fail together.

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::planned_nodes::PlannedServers;
use cluster_snapshot::topology::TSO_ROLE;
use cluster_snapshot::{PartialList, Snapshot};
use sim::label_levels::{LabelLevel, dividing_levels};
use sim::location::{self, HostNames, Labels, host_and_port, is_host_label, machine_of};
use sim::sorted::StableSort;
use sim::store::{Engine, StoreMeta};
use sim::tiup::TiupRole;
use sim::{PdMemberId, StoreId};
use tiup_topology::{Server, Topology};

use super::Failure;
use crate::recovery::locations::{Locations, pd_location_labels};
use crate::recovery::tolerance::IsAlive;

/// A way to divide the nodes into groups that fail together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Level {
    Machine,
    Label(LabelLevel),
}

/// A store, a member of PD, or a TSO or TiDB server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    pub address: String,
    /// `None` if it is not known, as for a Pod without labels.
    machine: Option<String>,
    /// Its values of the labels that divide the stores, as far as they are known.
    pub location: Labels,
    pub is_up: bool,
}

pub struct Nodes {
    /// The levels of the labels that divide the stores, the widest first.
    pub label_levels: Vec<LabelLevel>,
    /// The same, and also the label `host` where its groups are the machines.
    pub(super) levels_with_host: Vec<LabelLevel>,
    /// The stores that are alive.
    pub tikv: BTreeMap<StoreId, Node>,
    pub tiflash: BTreeMap<StoreId, Node>,
    /// Empty if the members are not all known.
    pub pd_members: Vec<Node>,
    /// Whether no file gives the health of some members of PD. They count as running.
    pub assumes_pd_is_up: bool,
    /// `None` if PD gives out the timestamps itself.
    pub tso_servers: Option<Vec<Node>>,
    /// Empty if the servers are not all known.
    pub tidb_servers: Vec<Node>,
    host_names: HostNames,
}

/// A node that is no store, and whether it runs.
type ServerState = (Server, bool);

/// The nodes that are no stores, as in [`Nodes`].
struct Servers {
    pd: Vec<ServerState>,
    tso: Option<Vec<ServerState>>,
    tidb: Vec<ServerState>,
}

impl Level {
    /// `None` for the machines.
    pub fn label(&self) -> Option<&str> {
        match self {
            Level::Machine => None,
            Level::Label(level) => Some(level.label()),
        }
    }

    /// Whether each of its groups lies in one group of the `wider` level.
    pub(super) fn is_inside(&self, wider: &Level) -> bool {
        match (self, wider) {
            (Level::Machine, Level::Machine) => false,
            (Level::Machine, Level::Label(wider)) => !wider.is_inside_machine(),
            (Level::Label(own), Level::Machine) => own.is_inside_machine(),
            (Level::Label(own), Level::Label(wider)) => own.is_inside(wider),
        }
    }
}

impl Nodes {
    pub fn from_topology(topology: &Topology) -> Nodes {
        let servers = Servers {
            pd: all_running(&topology.pd_members),
            tso: topology.tso_servers.as_deref().map(all_running),
            tidb: all_running(&topology.tidb_servers),
        };
        let locations = Locations::from_topology(topology);
        Nodes::new(&topology.location_labels, locations, &|_| true, &servers)
    }

    pub(super) fn from_snapshot(snapshot: &Snapshot, is_alive: IsAlive<'_>) -> Nodes {
        let servers = Servers {
            pd: pd_members(snapshot),
            tso: tso_servers(snapshot),
            tidb: tidb_servers(snapshot),
        };
        let has_health = |server: &Server| {
            server.address.is_empty() || snapshot.pd_members.contains_key(&server.address)
        };
        let labels = pd_location_labels(snapshot).unwrap_or_default();
        Nodes {
            assumes_pd_is_up: !servers.pd.iter().all(|(server, _)| has_health(server)),
            ..Nodes::new(&labels, Locations::from_snapshot(snapshot), is_alive, &servers)
        }
    }

    fn new(
        location_labels: &[String],
        mut locations: Locations,
        is_alive: IsAlive<'_>,
        servers: &Servers,
    ) -> Nodes {
        let stores: Vec<StoreMeta> = locations.stores().into_iter().cloned().collect();
        let stores: Vec<&StoreMeta> = stores.iter().collect();
        let levels_with_host = dividing_levels(location_labels, &stores);

        // A node may have a `host` that no store has, which says nothing of its zone.
        let labels = levels_with_host.iter().map(|level| level.label().to_owned());
        let (host_labels, other_labels): (Vec<String>, Vec<String>) =
            labels.partition(|label| is_host_label(label));
        let place = |address: &str, own: &Labels| {
            let locate = |labels| location::locate(host_of(address), own, labels, &stores);
            let mut location = locate(&other_labels);
            location.extend(locate(&host_labels));
            let machine = machine_of(address, own).map(str::to_owned);
            Node { address: address.to_owned(), machine, location, is_up: true }
        };
        let store_nodes = |engine| -> BTreeMap<StoreId, Node> {
            let stores = stores.iter().filter(|store| store.engine == engine && is_alive(store.id));
            stores.map(|store| (store.id, place(&store.address, &store.labels))).collect()
        };
        let mut server_nodes = |servers: &[ServerState]| -> Vec<Node> {
            let node = |(server, is_up): &ServerState| {
                let (on_machine, own) = locations.normalize(&server.address, &server.labels);
                Node { address: server.address.clone(), is_up: *is_up, ..place(&on_machine, &own) }
            };
            servers.iter().map(node).collect()
        };
        let pd_members = server_nodes(&servers.pd);

        let of_stores = stores.iter().filter_map(|store| machine_of(&store.address, &store.labels));
        let of_members = pd_members.iter().filter_map(|member| member.machine.as_deref());
        let host_names = HostNames::new(&of_stores.chain(of_members).collect::<Vec<_>>());
        let mut nodes = Nodes {
            label_levels: Vec::new(),
            levels_with_host,
            tikv: store_nodes(Engine::TiKv),
            tiflash: store_nodes(Engine::TiFlash),
            pd_members,
            assumes_pd_is_up: false,
            tso_servers: servers.tso.as_deref().map(&mut server_nodes),
            tidb_servers: server_nodes(&servers.tidb),
            host_names,
        };
        let levels = nodes.levels_with_host.iter().filter(|level| !nodes.are_machines(level));
        nodes.label_levels = levels.cloned().collect();
        nodes
    }

    /// Whether a level would only repeat that of the machines. It does not if nodes with different
    /// addresses have one `host`, as virtual machines can, or if only that label places a node, as
    /// for a masked Pod.
    fn are_machines(&self, level: &LabelLevel) -> bool {
        let stores = self.tikv.values().chain(self.tiflash.values());
        let servers = self.pd_members.iter().chain(self.tso_servers.iter().flatten());
        let nodes = stores.chain(servers).chain(&self.tidb_servers);
        let has_only_label =
            |node: &Node| node.machine.is_none() && level.group_of(&node.location).is_some();
        !nodes.clone().any(has_only_label)
            && level.repeats_machines(
                nodes.filter_map(|node| Some((node.machine.as_deref()?, &node.location))),
            )
    }

    /// The levels, the narrowest first.
    pub fn levels(&self) -> Vec<Level> {
        let mut levels: Vec<Level> =
            self.label_levels.iter().rev().cloned().map(Level::Label).collect();
        let below_machine = levels.iter().take_while(|level| level.is_inside(&Level::Machine));
        levels.insert(below_machine.count(), Level::Machine);
        levels
    }

    /// The level of the widest label that divides the stores, unless it is narrower than a machine.
    pub fn widest_level(&self) -> Option<Level> {
        let widest = self.label_levels.first().filter(|level| !level.is_inside_machine());
        widest.cloned().map(Level::Label)
    }

    /// The name of a node's group; `None` if that is not known.
    pub fn group_of(&self, node: &Node, level: &Level) -> Option<String> {
        match level {
            Level::Machine => Some(self.host_names.shorten(node.machine.as_ref()?).to_owned()),
            // Without its zone, the rack `r1` could be that of any zone.
            Level::Label(level)
                if level.path().iter().all(|key| node.location.contains_key(key)) =>
            {
                level.group_of(&node.location)
            }
            Level::Label(_) => None,
        }
    }

    /// How many groups of a level have a TiKV store.
    pub(super) fn count_tikv_groups(&self, level: &Level) -> usize {
        self.groups_by_store(&self.tikv, level).into_values().collect::<BTreeSet<_>>().len()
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

    /// Calls `visit` with those of the `stores` that are in each group, and in each pair of groups,
    /// of every level. Each single store counts as a group too.
    pub fn for_each_failure(
        &self,
        stores: &BTreeMap<StoreId, Node>,
        mut visit: impl FnMut(&[StoreId]),
    ) {
        let single_stores: Vec<Vec<StoreId>> = stores.keys().map(|store| vec![*store]).collect();
        let mut partitions = BTreeSet::from([single_stores]);
        for level in self.levels() {
            let mut members: BTreeMap<String, Vec<StoreId>> = BTreeMap::new();
            for (store, group) in self.groups_by_store(stores, &level) {
                members.entry(group).or_default().push(store);
            }
            let mut groups: Vec<Vec<StoreId>> = members.into_values().collect();
            groups.stable_sort();
            partitions.insert(groups);
        }

        for groups in partitions {
            for (index, first) in groups.iter().enumerate() {
                visit(first);
                for second in &groups[index + 1..] {
                    visit(&[&first[..], second].concat());
                }
            }
        }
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

fn all_running(servers: &[Server]) -> Vec<ServerState> {
    servers.iter().map(|server| (server.clone(), true)).collect()
}

/// A server of a running cluster, with the labels that a topology gives the server on its host.
fn with_planned_labels(address: &str, planned: &PlannedServers) -> Server {
    let in_topology =
        planned.iter().find(|(other, _)| host_of(other).eq_ignore_ascii_case(host_of(address)));
    let labels = in_topology.into_iter().flat_map(|(_, labels)| labels.clone()).collect();
    Server { address: address.to_owned(), name: None, labels }
}

/// The nodes of a role in `tiup cluster display`. `planned` are those of a topology.
fn displayed_servers(
    snapshot: &Snapshot,
    role: &str,
    planned: &PlannedServers,
) -> Vec<ServerState> {
    let nodes = snapshot.topology.nodes.iter().filter(|(_, node)| node.role_name == role);
    nodes.map(|(address, node)| (with_planned_labels(address, planned), node.is_up())).collect()
}

/// Empty if TiUP's list may be incomplete.
fn tidb_servers(snapshot: &Snapshot) -> Vec<ServerState> {
    if snapshot.topology.is_partial_in(TiupRole::Tidb) {
        return Vec::new();
    }
    displayed_servers(snapshot, TiupRole::Tidb.name(), &snapshot.planned_nodes.tidb_servers)
}

/// The TSO servers that TiUP lists, or else those of a topology among the files.
fn tso_servers(snapshot: &Snapshot) -> Option<Vec<ServerState>> {
    let planned = snapshot.planned_nodes.tso_servers.as_ref();
    let displayed =
        displayed_servers(snapshot, TSO_ROLE, planned.unwrap_or(&PlannedServers::new()));
    if !displayed.is_empty() {
        return Some(displayed);
    }
    let planned = planned?;
    Some(planned.keys().map(|address| (with_planned_labels(address, planned), true)).collect())
}

/// PD's members as the cluster's files list them, or else as a topology among the files does. The
/// topology also gives their labels. Empty if the list may be incomplete.
fn pd_members(snapshot: &Snapshot) -> Vec<ServerState> {
    // Of members that share an address, only one is listed.
    if snapshot.is_partial(PartialList::PdMembers) || !snapshot.shared_pd_addresses.is_empty() {
        return Vec::new();
    }
    let planned = &snapshot.planned_nodes.pd_members;

    let mut health = snapshot.pd_members.clone();
    for address in &snapshot.listed_pd_members {
        health.entry(address.clone()).or_insert(true);
    }
    if health.is_empty() {
        health.extend(planned.keys().map(|address| (address.clone(), true)));
    }

    let mut members = Vec::new();
    for (address, is_up) in health {
        members.push((with_planned_labels(&address, planned), is_up));
    }
    // A member that has never started has no address, and counts for the majority all the same.
    let unstarted = Server { address: String::new(), name: None, labels: Labels::new() };
    members.extend(snapshot.unstarted_pd_members.iter().map(|_| (unstarted.clone(), false)));
    members
}
