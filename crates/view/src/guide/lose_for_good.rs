//! The action that loses the machines of a store or a group for good.

use sim::command::MachineCommand;
use sim::{Command, PdCommand, StoreId};
use text::text;

use super::allowed::ActionKind;
use super::quick_action::{QuickAction, command_request};
use crate::state::cluster_view::PdMember;
use crate::state::groups::Group;
use crate::{ClusterView, Lang};

/// The action that loses the machines of the stores `ids`, with the members of PD on them. If the
/// stores are a whole `group`, it also takes the other members of that group.
pub(super) fn lose_for_good(
    view: &ClusterView,
    ids: &[StoreId],
    group: Option<&Group>,
    lang: Lang,
) -> QuickAction {
    let mut stores = Vec::new();
    let mut places: Vec<&Group> = group.into_iter().collect();
    for store in ids.iter().filter_map(|id| view.matrix.store(*id)) {
        if !store.has_lost_machine {
            stores.push(store.id);
            places.extend(store.groups.iter().filter(|group| group.is_machine()));
        }
    }

    let is_hit = |member: &&PdMember| {
        !member.is_lost() && member.groups.iter().any(|group| places.contains(&group))
    };
    let members: Vec<_> = view.pd.members.iter().filter(is_hit).map(|member| member.id).collect();

    let mut requests = Vec::new();
    if !stores.is_empty() {
        requests.push(command_request(Command::Machine(MachineCommand::Lose(stores))));
    }
    if !members.is_empty() {
        requests.push(command_request(PdCommand::LoseMemberMachines(members)));
    }
    let is_already_lost = requests.is_empty();
    QuickAction::new(text!(lang, "choice-lose-for-good"), ActionKind::Fail, requests)
        .disabled_if(is_already_lost, lang.text("disabled-machine-lost"))
}
