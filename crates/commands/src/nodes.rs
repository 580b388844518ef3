//! Finds the nodes that a user means by a name, a host or a group. `line::named` reads and prints
//! commands with them.

use sim::location::{HOST_LABEL, Labels, host_and_port};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{StoreMeta, StoreStatus};
use sim::tiup::NodeSelector;
use sim::{Cluster, PdMemberId, PdNames, Places, Setup, StoreId};

/// The names by which the lines of a console or of a scenario file can refer to a cluster's nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeNames {
    /// The stores, and then the members of PD.
    pub(crate) nodes: Vec<Node>,
    pub(crate) pd: PdNames,
    /// The cluster's name in TiUP.
    pub(crate) cluster_name: Option<String>,
    /// Whether the lines are those of a scenario file. There, `pd-3` in a real tool's command is
    /// always the third member, even if another has that name, so that saved files play as before.
    pub(crate) is_for_file: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Node {
    pub(crate) id: NodeId,
    /// The node's name on the screen; `None` for a store that goes by its ID.
    pub(crate) name: Option<String>,
    pub(crate) address: String,
    /// The short name of its host, if the nodes are called by their hosts.
    machine: Option<String>,
    /// Each as its label and its name, such as `rack` and `z1/r1`.
    pub(crate) groups: Vec<(String, String)>,
    /// `None` where that is not known, as in a file.
    pub(crate) process: Option<Process>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeId {
    Store(StoreId),
    Pd(PdMemberId),
}

/// The state of a node's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Process {
    Running,
    Stopped,
    /// It is stopped, and cannot start again.
    Gone,
}

impl Process {
    pub fn new(is_running: bool, can_start: bool) -> Process {
        match (is_running, can_start) {
            (true, _) => Process::Running,
            (false, true) => Process::Stopped,
            (false, false) => Process::Gone,
        }
    }
}

impl Node {
    fn new(id: NodeId, address: &str, labels: &Labels, places: &Places) -> Node {
        let groups = places.groups(labels).into_iter();
        Node {
            id,
            name: match id {
                NodeId::Store(_) => places.store_name(address),
                NodeId::Pd(member) => Some(places.pd_names().name(member)),
            },
            address: address.to_owned(),
            machine: places.machine_name(address).map(str::to_owned),
            groups: groups.map(|(label, name)| (label.to_owned(), name)).collect(),
            process: None,
        }
    }

    fn from_store(store: &StoreMeta, places: &Places) -> Node {
        Node::new(NodeId::Store(store.id), &store.address, &store.labels, places)
    }

    fn from_member(member: PdMemberId, places: &Places) -> Node {
        let place = places.of_pd_member(member).cloned().unwrap_or_default();
        Node::new(NodeId::Pd(member), &places.pd_names().address(member), &place.labels, places)
    }

    fn is_called(&self, word: &str) -> bool {
        self.name.iter().chain([&self.address]).any(|name| name.eq_ignore_ascii_case(word))
    }

    fn is_on_host(&self, word: &str) -> bool {
        let (host, _port) = host_and_port(&self.address);
        self.machine
            .as_deref()
            .into_iter()
            .chain([host])
            .any(|name| name.eq_ignore_ascii_case(word))
    }
}

impl NodeNames {
    /// The names for a console: those of the cluster's present nodes.
    pub fn from_cluster(cluster: &Cluster) -> NodeNames {
        let places = cluster.places();
        let deployed: SortedSet<StoreId> =
            cluster.tiup_nodes(&NodeSelector::All).iter().map(|node| node.id).collect();

        let mut nodes = Vec::new();
        for store in cluster.stores() {
            let record = cluster.pd().stores().get(&store.id());
            let is_tombstone =
                record.is_some_and(|record| record.status(cluster.now()) == StoreStatus::Tombstone);
            let can_start = deployed.contains(&store.id())
                && store.replaced_by().is_none()
                && !is_tombstone
                && !store.has_lost_machine();
            let process = Some(Process::new(store.has_process(), can_start));
            nodes.push(Node { process, ..Node::from_store(store.meta(), places) });
        }
        let members = cluster.pd().members();
        for member in members.all() {
            let can_start = members.startable().any(|other| other == member);
            let process = Some(Process::new(members.is_running(member), can_start));
            nodes.push(Node { process, ..Node::from_member(member, places) });
        }

        let cluster_name = cluster.name().map(str::to_owned);
        NodeNames { nodes, pd: places.pd_names().clone(), cluster_name, is_for_file: false }
    }

    /// The names for the steps of a scenario file: those of the nodes with which it begins.
    pub fn for_file(setup: &Setup, cluster_name: Option<String>) -> NodeNames {
        let places = Places::from_setup(setup);
        let stores = setup.stores.iter().map(|store| Node::from_store(&store.meta, &places));
        let members = setup.pd_member_ids().into_iter().map(|id| Node::from_member(id, &places));
        let nodes = stores.chain(members).collect();
        NodeNames { nodes, pd: places.pd_names().clone(), cluster_name, is_for_file: true }
    }

    /// Goes back to an earlier moment of the run, which had these `stores` and `members`.
    pub fn rewind(
        &mut self,
        stores: &SortedMap<StoreId, Process>,
        members: &SortedMap<PdMemberId, Process>,
    ) {
        for node in &mut self.nodes {
            node.process = match node.id {
                NodeId::Store(id) => stores.get(&id).copied(),
                NodeId::Pd(id) => members.get(&id).copied(),
            };
        }
        self.nodes.retain(|node| node.process.is_some());
    }

    /// A store's ID, after its name if it has one: `kv-a1 (5)`. It stands beside commands of real
    /// tools, which have the ID.
    pub fn store_with_id(&self, id: StoreId) -> String {
        let node = self.nodes.iter().find(|node| node.id == NodeId::Store(id));
        let name = node.and_then(|node| node.name.as_ref());
        name.map_or_else(|| id.to_string(), |name| format!("{name} ({id})"))
    }

    /// [`NodeNames::store_with_id`] for several stores, with commas between them.
    pub fn stores_with_ids(&self, ids: &[StoreId]) -> String {
        ids.iter().map(|id| self.store_with_id(*id)).collect::<Vec<_>>().join(",")
    }

    pub(crate) fn store_ids(&self) -> impl Iterator<Item = StoreId> {
        self.nodes.iter().filter_map(|node| match node.id {
            NodeId::Store(id) => Some(id),
            NodeId::Pd(_) => None,
        })
    }

    /// The whole name of the stores' host that the screen calls `word`.
    pub(crate) fn host_called(&self, word: &str) -> Option<&str> {
        let mut stores = self.nodes.iter().filter(|node| matches!(node.id, NodeId::Store(_)));
        let (host, _port) = host_and_port(&stores.find(|node| node.is_on_host(word))?.address);
        Some(host)
    }

    /// The store of this name or address. Of two that have had it, that is the later one.
    pub(crate) fn store(&self, word: &str) -> Option<StoreId> {
        self.nodes.iter().rev().find_map(|node| match node.id {
            NodeId::Store(id) if node.is_called(word) => Some(id),
            NodeId::Store(_) | NodeId::Pd(_) => None,
        })
    }

    /// The member of PD with this name, address or host, or else the one that `pd-N` stands for.
    pub(crate) fn member(&self, word: &str) -> Option<PdMemberId> {
        self.pd.member_called(word).or_else(|| PdMemberId::from_name(word))
    }

    /// The nodes on the host of this name. If there is no such host, the node of this name.
    pub(crate) fn on_host(&self, word: &str) -> Vec<&Node> {
        let mut nodes = self.matching(|node| node.is_on_host(word));
        if nodes.is_empty() {
            nodes = self.matching(|node| node.is_called(word));
        }
        if nodes.is_empty() {
            nodes =
                self.matching(|node| PdMemberId::from_name(word).map(NodeId::Pd) == Some(node.id));
        }
        nodes
    }

    /// The nodes of a group, such as zone `b`. The last part of a name such as `z1/r1` is enough if
    /// no other group of that label ends with it.
    pub(crate) fn in_group(&self, label: &str, word: &str) -> Vec<&Node> {
        let names = self.group_names(label);
        let mut found = names.clone();
        found.retain(|name| name.eq_ignore_ascii_case(word));
        if found.is_empty() {
            let ends_alike = |name: &&str| {
                name.rsplit_once('/').is_some_and(|(_, last)| last.eq_ignore_ascii_case(word))
            };
            found = names.into_iter().filter(ends_alike).collect();
        }
        match found[..] {
            [name] => self.matching(|node| {
                node.groups.iter().any(|group| group.0 == label && group.1 == name)
            }),
            _ if label == HOST_LABEL => self.on_host(word),
            _ => Vec::new(),
        }
    }

    /// The names of the groups into which a label divides the nodes.
    pub(crate) fn group_names(&self, label: &str) -> Vec<&str> {
        let groups = self.nodes.iter().flat_map(|node| &node.groups);
        let of_label = groups.filter(|(key, _)| key == label);
        let names: SortedSet<&str> = of_label.map(|(_, name)| name.as_str()).collect();
        names.into_iter().collect()
    }

    fn matching(&self, is_wanted: impl Fn(&Node) -> bool) -> Vec<&Node> {
        self.nodes.iter().filter(|node| is_wanted(node)).collect()
    }
}
