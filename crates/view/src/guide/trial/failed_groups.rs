//! If a trial assumes that a stopped group's stores are lost, its members of PD are lost too.

use sim::command::MachineCommand;
use sim::{Cluster, Command, PdCommand, StoreId};

use crate::ClusterView;
use crate::judgement::matching_stores;
use crate::state::groups::Group;

/// Loses the machines of each group that has stores and members of PD, and in which none of them
/// runs. `view` shows the `copy` before that. Returns the stores that were lost.
pub(super) fn lose_failed_groups(copy: &mut Cluster, view: &ClusterView) -> Vec<StoreId> {
    let has_failed = |group: &&Group| {
        let stores = || view.matrix.stores.iter().filter(|store| store.groups.contains(group));
        stores().next().is_some()
            && stores().all(|store| store.is_stopped())
            && view.pd.running_members().all(|member| !member.groups.contains(group))
    };
    let mut groups: Vec<&Group> = Vec::new();
    let mut members = Vec::new();
    for member in view.pd.members.iter().filter(|member| member.can_start) {
        if let Some(widest) = member.groups.iter().find(has_failed) {
            groups.push(widest);
            members.push(member.id);
        }
    }
    if members.is_empty() {
        return Vec::new();
    }
    copy.apply(&PdCommand::LoseMemberMachines(members).into()).expect("they have their machines");

    let stores = matching_stores(view, |store| {
        !store.has_lost_machine && groups.iter().any(|group| store.groups.contains(group))
    });
    let Some(stores) = stores else { return Vec::new() };
    let loss = Command::Machine(MachineCommand::Lose(stores.clone()));
    copy.apply(&loss).expect("they have their machines");
    stores
}
