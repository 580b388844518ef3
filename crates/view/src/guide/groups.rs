//! The actions on a whole group, such as a zone or a machine. They include its members of PD.

use sim::{Command, PdCommand, StoreId};
use text::text;

use super::allowed::ActionKind;
use super::quick_action::{QuickAction, command_request, matching_stores, start_stores};
use crate::state::cluster_view::StoreView;
use crate::state::groups::Group;
use crate::words::names::group_kind;
use crate::{ClusterView, Lang};

/// The action that stops the running stores and PD members of a group.
pub(super) fn fail_group(view: &ClusterView, group: &Group, lang: Lang) -> QuickAction {
    let is_running_here = |store: &StoreView| store.groups.contains(group) && !store.is_stopped();
    let running_stores = matching_stores(view, is_running_here).unwrap_or_default();
    let is_stopped = running_stores.is_empty();
    let mut requests = vec![command_request(Command::StopStores(running_stores))];

    let members = view.pd.running_members().filter(|member| member.groups.contains(group));
    let member_ids: Vec<_> = members.map(|member| member.id).collect();
    if !member_ids.is_empty() {
        requests.push(command_request(PdCommand::StopMembers(member_ids)));
    }

    let label = match group.label.as_deref() {
        Some("zone") => text!(lang, "choice-fail-zone", zone = group.name),
        Some(_) | None => {
            text!(lang, "choice-fail-group", kind = group_kind(group, lang), name = group.name)
        }
    };
    QuickAction::new(label, ActionKind::Fail, requests)
        .disabled_if(is_stopped, lang.text("disabled-zone-stopped"))
}

/// The action that starts these stores of a group, and its stopped members of PD.
pub(super) fn start_group(
    view: &ClusterView,
    group: &Group,
    stores: Vec<StoreId>,
    lang: Lang,
) -> QuickAction {
    let mut action = start_stores(view, stores, lang);
    let stopped = view.pd.members.iter().filter(|member| member.can_start);
    let member_ids: Vec<_> =
        stopped.filter(|member| member.groups.contains(group)).map(|member| member.id).collect();
    if !member_ids.is_empty() {
        action.requests.push(command_request(PdCommand::StartMembers(member_ids)));
    }
    action
}

/// The actions that fail the groups of a store, the narrowest first. One that would stop no more
/// than the one before it is left out.
pub(super) fn fail_groups_of(
    view: &ClusterView,
    store: &StoreView,
    lang: Lang,
) -> Vec<QuickAction> {
    let mut actions = Vec::new();
    // Where there are only zones, their frames and the action bar are enough.
    let has_only_zone =
        store.groups.iter().all(|group| *group == view.matrix.zone_group(&store.zone));
    if has_only_zone || store.is_stopped() {
        return actions;
    }
    let mut narrower = vec![command_request(Command::StopStores(vec![store.id]))];
    for group in store.groups.iter().rev() {
        let action = fail_group(view, group, lang);
        if action.requests != narrower {
            narrower.clone_from(&action.requests);
            actions.push(action);
        }
    }
    actions
}
