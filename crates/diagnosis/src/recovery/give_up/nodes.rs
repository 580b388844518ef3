//! The steps that stop and remove the nodes of lost stores. TiUP and Kubernetes know a node by its
//! address, and act on whatever runs there. So PD is first asked whether that is a living store.

use cluster_snapshot::Snapshot;
use cluster_snapshot::topology::NodeListing;
use sim::StoreId;
use sim::store::Engine;

use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{DeployTask, is_kubernetes};
use crate::cure::gate::Gate;
use crate::cure::region_list::RegionCondition;

/// The steps that keep the nodes of `lost` stores from running. systemd restarts a failed node
/// every 15 s, and starts it at boot (TiUP: `system.service.tpl`). A node with an empty disk would
/// then register as a new store as soon as the old one is a Tombstone.
///
/// Kubernetes cannot keep a single Pod stopped, so there the step is left to the operator.
///
/// The gate comes first, also for the `members` of PD that are lost with the stores. Once a store
/// that had returned is stopped, a new leader of PD shows no heartbeat from its return.
pub(crate) fn keep_stopped_steps(
    snapshot: &Snapshot,
    lost: &[StoreId],
    members: &[String],
    also_needed: &[StoreId],
) -> Vec<PlannedCommand> {
    if lost.is_empty() {
        return Vec::new();
    }
    let deployed = deployed_stores(snapshot, lost);
    let forgotten = forgotten_stores(snapshot, lost);
    let addressed = [&deployed[..], &forgotten].concat();
    let mut steps = Gate::for_nodes(snapshot, lost, &addressed, members)
        .also_needing(snapshot, also_needed)
        .steps();
    if is_kubernetes(snapshot) {
        steps.push(DeployTask::StopLost(lost.to_vec()).into_step(snapshot));
        return steps;
    }

    // Each engine gets its own commands. If a machine is dead, TiUP still tries the other nodes of
    // that engine, but skips the next engine. TiUP: `operation/action.go:Enable`, `Stop`.
    for engine in [Engine::TiKv, Engine::TiFlash] {
        let mut stores = deployed.clone();
        stores.retain(|id| snapshot.stores[id].meta.engine == engine);
        if !stores.is_empty() {
            steps.push(DeployTask::Disable(stores.clone()).into_step(snapshot));
            steps.push(DeployTask::StopLost(stores).into_step(snapshot));
        }
    }
    steps.extend(forgotten.into_iter().map(|id| DeployTask::StopOnHost(id).into_step(snapshot)));
    if lacks_address(snapshot, lost) {
        steps.push(DeployTask::FindLost.into_step(snapshot));
    }
    steps
}

/// The steps that take `lost` stores and `members` of PD out of the deployment. The operator has to
/// look for the nodes that the files do not name. The gate also checks the `condition`, if any.
pub(crate) fn removal_steps(
    snapshot: &Snapshot,
    lost: &[StoreId],
    members: Vec<String>,
    also_needed: &[StoreId],
    condition: Option<RegionCondition>,
) -> Vec<PlannedCommand> {
    let mut steps = Vec::new();
    steps.extend(removal_step(snapshot, lost, members, also_needed, condition));
    if may_have_unnamed_nodes(snapshot, lost) {
        steps.push(DeployTask::CheckTopology.into_step(snapshot));
    }
    steps
}

/// The step of [`removal_steps`] for the nodes that the files name; `None` if they name none.
pub(super) fn removal_step(
    snapshot: &Snapshot,
    lost: &[StoreId],
    members: Vec<String>,
    also_needed: &[StoreId],
    condition: Option<RegionCondition>,
) -> Option<PlannedCommand> {
    let stores = deployed_stores(snapshot, lost);
    if stores.is_empty() && members.is_empty() {
        return None;
    }
    let mut gate =
        Gate::for_nodes(snapshot, lost, &stores, &members).also_needing(snapshot, also_needed);
    if let Some(condition) = condition {
        gate = gate.also_checking(condition);
    }
    Some(DeployTask::Remove { stores, members, gate }.into_step(snapshot))
}

/// Whether TiUP may still list a node of a `lost` store whose address the files lack.
pub(super) fn may_have_unnamed_nodes(snapshot: &Snapshot, lost: &[StoreId]) -> bool {
    !is_kubernetes(snapshot) && lacks_address(snapshot, lost)
}

/// Whether the files lack the address of one of the `lost` stores.
fn lacks_address(snapshot: &Snapshot, lost: &[StoreId]) -> bool {
    lost.iter().any(|id| !snapshot.stores.contains_key(id))
}

/// Those of the `lost` stores that still have a node of their own, one for each address.
fn deployed_stores(snapshot: &Snapshot, lost: &[StoreId]) -> Vec<StoreId> {
    let listed = lost.iter().filter_map(|id| snapshot.stores.get(id));
    listed.filter(|store| snapshot.may_have_node(store)).map(|store| store.meta.id).collect()
}

/// Those of the `lost` stores whose nodes TiUP no longer lists, and whose addresses no other store
/// has taken. `scale-in --force` leaves the service enabled on a machine that it cannot reach.
fn forgotten_stores(snapshot: &Snapshot, lost: &[StoreId]) -> Vec<StoreId> {
    let listed = lost.iter().filter_map(|id| snapshot.stores.get(id));
    let forgotten = listed.filter(|store| {
        snapshot.node_listing(store) == NodeListing::Unlisted && !snapshot.has_successor(store)
    });
    forgotten.map(|store| store.meta.id).collect()
}
