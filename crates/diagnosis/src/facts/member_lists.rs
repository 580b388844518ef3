//! Compares PD's members with TiUP's PD nodes, and finds the members that can be replaced.

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::health::has_pd_majority;
use sim::sorted::SortedSet;
use sim::tiup::{TiupRole, host_and_port};

use super::tiup_nodes;

/// The PD nodes that only one of the two lists has.
#[derive(Default)]
pub(crate) struct MemberDifferences {
    /// `scale-in --force` leaves such a member if PD has no majority at the time.
    /// TiUP: `operation/scale_in.go`.
    pub(crate) only_in_pd: UnmatchedNodes,
    /// `pd-ctl member delete` leaves such a node, and so does a scale-out that fails.
    pub(crate) only_in_tiup: UnmatchedNodes,
}

/// The client addresses of some PD nodes.
#[derive(Default)]
pub(crate) struct UnmatchedNodes {
    pub(crate) down: Vec<String>,
    /// Those that run, or whose health the files do not show.
    pub(crate) others: Vec<String>,
}

impl UnmatchedNodes {
    fn new<'a>(
        addresses: impl Iterator<Item = &'a String>,
        is_down: impl Fn(&String) -> bool,
    ) -> UnmatchedNodes {
        let (down, others) = addresses.cloned().partition(is_down);
        UnmatchedNodes { down, others }
    }
}

impl MemberDifferences {
    /// Compares the lists. The result is empty if one is missing, or if PD and TiUP seem to know
    /// the same nodes by different addresses.
    pub(crate) fn from_snapshot(snapshot: &Snapshot) -> MemberDifferences {
        let topology = &snapshot.topology;
        let nodes: SortedSet<&String> = topology.nodes_of(TiupRole::Pd).map(|(id, _)| id).collect();
        // Without `pd-ctl health`, `pd_members` is only a copy of TiUP's rows.
        let members: SortedSet<&String> = if snapshot.listed_pd_members.is_empty() {
            snapshot.pd_members.keys().collect()
        } else {
            snapshot.listed_pd_members.iter().collect()
        };
        let mut only_in_pd = UnmatchedNodes::new(members.difference(&nodes).copied(), |id| {
            snapshot.pd_members.get(id) == Some(&false)
        });
        let mut only_in_tiup = UnmatchedNodes::new(nodes.difference(&members).copied(), |id| {
            topology.nodes[id].is_down()
        });

        let has_all_pd_nodes = (topology.is_partial() && !topology.is_partial_in(TiupRole::Pd))
            || tiup_nodes::lists_all_nodes(snapshot);
        // A node can advertise another address than the one that TiUP knows it by. Then only the
        // counts can be compared, and no node is known to be down in both lists.
        if !members.is_subset(&nodes) && !nodes.is_subset(&members) {
            if members.len() == nodes.len() || !has_all_pd_nodes {
                return MemberDifferences::default();
            }
            only_in_pd.others.append(&mut only_in_pd.down);
            only_in_tiup.others.append(&mut only_in_tiup.down);
        }
        if members.is_disjoint(&nodes) {
            return MemberDifferences::default();
        }
        if !has_all_pd_nodes {
            only_in_pd = UnmatchedNodes::default();
        }
        // A member without an address of its own may be any of TiUP's nodes.
        if snapshot.hidden_pd_member_count() > 0 {
            only_in_tiup = UnmatchedNodes::default();
        }
        MemberDifferences { only_in_pd, only_in_tiup }
    }

    /// Whether one of the nodes is not known to be down, so that no other finding reports it.
    pub(crate) fn may_any_run(&self) -> bool {
        !self.only_in_pd.others.is_empty() || !self.only_in_tiup.others.is_empty()
    }
}

/// The members that are down, and for which TiUP has no node.
pub(crate) fn forgotten_members(snapshot: &Snapshot) -> Vec<String> {
    MemberDifferences::from_snapshot(snapshot).only_in_pd.down
}

/// The client addresses of the members that are down.
pub(crate) fn down_members(snapshot: &Snapshot) -> Vec<String> {
    let down = snapshot.pd_members.iter().filter(|(_, is_up)| !**is_up);
    down.map(|(address, _)| address.clone()).collect()
}

/// The members that are down, and still have a node to start or to remove.
pub(crate) fn deployed_down_members(snapshot: &Snapshot) -> Vec<String> {
    let forgotten = forgotten_members(snapshot);
    down_members(snapshot).into_iter().filter(|address| !forgotten.contains(address)).collect()
}

/// The deployed members that are down, if PD has the majority that it takes to replace them.
pub(crate) fn replaceable_members(snapshot: &Snapshot) -> Vec<String> {
    let up = snapshot.pd_members.len() - down_members(snapshot).len();
    // Members without an address of their own count towards the size of the cluster, but may have
    // no vote to give.
    let all = snapshot.pd_members.len() + snapshot.hidden_pd_member_count();
    if has_pd_majority(up, all) { deployed_down_members(snapshot) } else { Vec::new() }
}

/// The replaceable members that share a host with one of the `lost` stores, and the others.
pub(crate) fn split_by_host(snapshot: &Snapshot, lost: &[StoreId]) -> (Vec<String>, Vec<String>) {
    let stores = lost.iter().filter_map(|id| snapshot.stores.get(id));
    let hosts: Vec<&str> = stores.map(|store| host_and_port(&store.meta.address).0).collect();
    let members = replaceable_members(snapshot).into_iter();
    members.partition(|address| hosts.contains(&host_and_port(address).0))
}
