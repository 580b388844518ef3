//! The nodes that TiUP shows as Down or N/A, and whether its list has all nodes.

use cluster_snapshot::Snapshot;
use cluster_snapshot::topology::{DisplayScope, TSO_ROLE, TiupNode};
use sim::health::{Code, Facts};
use sim::sorted::SortedMap;
use sim::store::{Engine, StoreStatus};
use sim::tiup::TiupRole;

/// The down nodes, by their IDs, that the findings about stores and PD's members do not cover. The
/// rows that PD's own answers put in doubt are a problem of the files instead.
pub(crate) fn unexplained(snapshot: &Snapshot) -> impl Iterator<Item = (&String, &TiupNode)> {
    let members = &snapshot.pd_members;
    // TiUP gets the states of stores from PD.
    let is_leaderless = snapshot.is_pd_leaderless();
    let is_pd_down = is_leaderless || (!members.is_empty() && members.values().all(|is_up| !is_up));
    let silent = snapshot.silent_stores();
    let is_explained = move |id: &String, node: &TiupNode| match node.role() {
        Some(TiupRole::Pd) => match members.get(id) {
            _ if is_leaderless => true,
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
    let is_cut_off = snapshot.is_tiup_cut_off();
    let disputed_members = snapshot.disputed_pd_nodes();
    snapshot.topology.nodes.iter().filter(move |(id, node)| {
        node.is_down() && !is_cut_off && !disputed_members.contains(id) && !is_explained(id, node)
    })
}

/// The down nodes whose store PD counts on. The files do not tell which side is right.
pub(crate) fn disputed(snapshot: &Snapshot) -> Vec<&String> {
    let has_store_in_service = |id: &&String| {
        snapshot.store_of_node(id).is_some_and(|store| store.status != Some(StoreStatus::Tombstone))
    };
    unexplained(snapshot).map(|(id, _)| id).filter(has_store_in_service).collect()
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
    nodes().next().is_some() && nodes().all(TiupNode::is_down) && !snapshot.is_tiup_cut_off()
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
