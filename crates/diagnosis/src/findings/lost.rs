//! The cure for stores and machines that are lost for good: their replicas and members of PD are
//! replaced, and the deployment tool forgets them.

use cluster_files::{Snapshot, Store};
use sim::StoreId;
use sim::store::StoreStatus;

use super::{Context, members, stores};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{Task, is_kubernetes};
use crate::cure::waits::Wait;

/// The steps for lost stores whose Regions have their majority.
pub(super) fn cure(context: Context<'_>, lost: &[StoreId]) -> Vec<PlannedCommand> {
    let Context { input, facts, .. } = context;
    let is_in_service = |id: &StoreId| {
        facts.stores.get(id).is_some_and(|it| it.status() != Some(StoreStatus::Offline))
    };
    let in_service = Vec::from_iter(lost.iter().copied().filter(is_in_service));
    let mut drain = Vec::from_iter(in_service.iter().copied().map(PlannedCommand::Delete));
    drain.extend(in_service.iter().map(|store| Wait::Tombstone(*store).into()));
    let (first, last) = replace(input, lost, stores::replacement(context, lost));
    [first, drain, last].concat()
}

/// The steps that add the `new` stores and new members of PD, and those that can wait until the
/// end. The lost nodes are removed as late as possible, since that deletes what is left of their
/// data. TiUP's scale-out fails at a dead machine of its topology, so it cannot come before.
pub(crate) fn replace(
    input: &Snapshot,
    lost: &[StoreId],
    new: Vec<PlannedCommand>,
) -> (Vec<PlannedCommand>, Vec<PlannedCommand>) {
    // PD refuses the empty store of a new Pod until the old one at its address is Tombstone.
    if is_kubernetes(input) {
        return (new, remove(input, lost, Vec::new()));
    }
    let down = members::replaceable(input);
    let new = [members::add(input, down.len()), new].concat();
    let removal = remove(input, lost, down);
    if new.is_empty() { (new, removal) } else { ([removal, new].concat(), Vec::new()) }
}

/// Takes lost nodes out of the deployment. The operator has to look for those that the files do not
/// name.
pub(super) fn remove(
    input: &Snapshot,
    lost: &[StoreId],
    members: Vec<String>,
) -> Vec<PlannedCommand> {
    // If `tiup cluster display` was given, a store that it lacks has left the topology already.
    let has_left = |store: &Store| {
        let is_listed =
            |other: &Store| other.meta.engine == store.meta.engine && other.node.is_some();
        store.node.is_none() && input.stores.values().any(is_listed)
    };
    let is_deployed = |id: &StoreId| input.stores.get(id).is_some_and(|store| !has_left(store));
    let stores = Vec::from_iter(lost.iter().copied().filter(is_deployed));
    let mut steps = Vec::new();
    if !stores.is_empty() || !members.is_empty() {
        steps.push(Task::Remove { stores, members }.on(input));
    }
    if !is_kubernetes(input) && lost.iter().any(|id| !input.stores.contains_key(id)) {
        steps.push(Task::CheckTopology.on(input));
    }
    steps
}

/// The steps before an upgrade, for which TiUP has to reach every machine.
pub(crate) fn before_upgrade(input: &Snapshot, lost: &[StoreId]) -> Vec<PlannedCommand> {
    if is_kubernetes(input) {
        return Vec::new();
    }
    let down = members::replaceable(input);
    let new = members::add(input, down.len());
    [remove(input, lost, down), new].concat()
}
