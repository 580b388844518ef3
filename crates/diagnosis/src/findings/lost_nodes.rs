//! The cure for stores and machines that are lost for good: their replicas and members of PD are
//! replaced, and the deployment tool forgets them.

use cluster_files::{Snapshot, Store};
use sim::StoreId;
use sim::store::StoreStatus;

use super::{ExplainContext, pd_members, stores};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{DeployTask, is_kubernetes};
use crate::cure::waits::StepWait;

/// The steps for lost stores whose Regions have their majority: add replacements, take the stores
/// offline, wait until PD has rebuilt their replicas, and remove the nodes.
pub(super) fn lost_stores_cure(
    context: ExplainContext<'_>,
    lost: &[StoreId],
) -> Vec<PlannedCommand> {
    let ExplainContext { snapshot, facts, .. } = context;
    // A store that is Offline already, or that PD does not list, needs no `store delete`.
    let is_in_service = |id: &StoreId| {
        facts.stores.get(id).is_some_and(|store| store.status() != Some(StoreStatus::Offline))
    };
    let in_service: Vec<_> = lost.iter().copied().filter(is_in_service).collect();
    let mut drain: Vec<_> = in_service.iter().copied().map(PlannedCommand::DeleteStore).collect();
    drain.extend(in_service.iter().map(|store| StepWait::Tombstone(*store).into()));

    let (before_drain, after_drain) =
        replacement_steps(snapshot, lost, stores::scale_out_to_replace(context, lost));
    [before_drain, drain, after_drain].concat()
}

/// Combines the steps that add new stores (`scale_out`) with the removal of the `lost` nodes and
/// the replacement of PD's dead members. Returns the steps to run now, and those that can wait
/// until the end of the cure. Removal comes as late as possible, since it deletes what is left of
/// the data.
pub(crate) fn replacement_steps(
    snapshot: &Snapshot,
    lost: &[StoreId],
    scale_out: Vec<PlannedCommand>,
) -> (Vec<PlannedCommand>, Vec<PlannedCommand>) {
    // On Kubernetes, the removal comes last: PD refuses the empty store of a new Pod until the old
    // store at its address is Tombstone.
    if is_kubernetes(snapshot) {
        let no_pd_members = Vec::new();
        return (scale_out, removal_steps(snapshot, lost, no_pd_members));
    }

    let dead_members = pd_members::replaceable_members(snapshot);
    let additions =
        [pd_members::add_member_steps(snapshot, dead_members.len()), scale_out].concat();
    let removal = removal_steps(snapshot, lost, dead_members);
    if additions.is_empty() {
        return (Vec::new(), removal);
    }
    // TiUP's scale-out fails at a dead machine of its topology, so the removal has to precede it.
    ([removal, additions].concat(), Vec::new())
}

/// The steps that take `lost` stores and `members` of PD out of the deployment. The operator has to
/// look for the nodes that the files do not name.
pub(super) fn removal_steps(
    snapshot: &Snapshot,
    lost: &[StoreId],
    members: Vec<String>,
) -> Vec<PlannedCommand> {
    // A store has left TiUP's topology already if `tiup cluster display` lists other stores of its
    // engine, but not this one.
    let has_left = |store: &Store| {
        let is_listed =
            |other: &Store| other.meta.engine == store.meta.engine && other.node.is_some();
        store.node.is_none() && snapshot.stores.values().any(is_listed)
    };
    let is_deployed = |id: &StoreId| snapshot.stores.get(id).is_some_and(|store| !has_left(store));
    let stores: Vec<_> = lost.iter().copied().filter(is_deployed).collect();

    let mut steps = Vec::new();
    if !stores.is_empty() || !members.is_empty() {
        steps.push(DeployTask::Remove { stores, members }.into_step(snapshot));
    }
    // A store that PD does not list has no known address, so the operator has to find its node.
    if !is_kubernetes(snapshot) && lost.iter().any(|id| !snapshot.stores.contains_key(id)) {
        steps.push(DeployTask::CheckTopology.into_step(snapshot));
    }
    steps
}

/// The steps that prepare an upgrade with TiUP, which fails unless it reaches every machine: they
/// remove the `lost` nodes and replace PD's dead members. Empty on Kubernetes.
pub(crate) fn steps_before_upgrade(snapshot: &Snapshot, lost: &[StoreId]) -> Vec<PlannedCommand> {
    if is_kubernetes(snapshot) {
        return Vec::new();
    }
    let dead_members = pd_members::replaceable_members(snapshot);
    let additions = pd_members::add_member_steps(snapshot, dead_members.len());
    [removal_steps(snapshot, lost, dead_members), additions].concat()
}
