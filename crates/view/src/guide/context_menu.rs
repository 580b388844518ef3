//! The few quick actions that a context menu shows first, because they fit the clicked part of the
//! cluster in its current state. The full list from `control::actions` is under "More".

use sim::command::MachineCommand;
use sim::fault::{Links, Node};
use sim::region::Key;
use sim::store::StoreStatus;
use sim::tiup::{NodeSelector, TiupAction, node_id};
use sim::{AddOperator, Command, PdCommand, RegionId, StoreId, TableId};
use text::text;

use super::allowed::{ActionKind, AllowedActions};
use super::groups::{fail_group, fail_groups_of, start_group};
use super::lose_for_good::lose_for_good;
use super::quick_action::{
    self, QuickAction, command_request, matching_stores, tiflash_store_count,
};
use crate::judgement::{Explanation, Repair, Subject};
use crate::state::cluster_view::{CellRole, StatusInPd, StoreView};
use crate::state::links::LinkFault;
use crate::{ClusterView, EntityRef, Lang};

/// The highest TiFlash replica count that a table's menu offers.
const MAX_OFFERED_TIFLASH_REPLICAS: u64 = 2;

/// The top actions in the menu of `entity`, or of the whole cluster if `entity` is `None`.
pub fn top_actions(
    view: &ClusterView,
    entity: Option<EntityRef>,
    allowed: AllowedActions,
    lang: Lang,
) -> Vec<QuickAction> {
    let mut actions = match entity {
        None => cluster_actions(view, lang),
        Some(EntityRef::Pd) => pd_actions(view, lang),
        Some(EntityRef::Store(store)) => store_actions(view, store, lang),
        Some(EntityRef::Table(table)) => table_actions(view, table, lang),
        Some(EntityRef::Region(region)) => region_actions(view, region, lang),
        Some(EntityRef::Peer(region, store)) => peer_actions(view, region, store, lang),
    };
    actions.retain(|action| allowed.contains(action.kind));
    actions
}

/// The actions that change the range of a Region of `table`: its split, and its merge into each
/// neighbor that has rows of that table too. The menu of a bar among key ranges begins with these.
pub fn range_actions(
    view: &ClusterView,
    region: RegionId,
    table: TableId,
    allowed: AllowedActions,
    lang: Lang,
) -> Vec<QuickAction> {
    let Some(row) = view.matrix.row(region) else { return Vec::new() };
    if !allowed.contains(ActionKind::Region) {
        return Vec::new();
    }

    let mut merges = Vec::new();
    let (start, end) = Key::row_range(table);
    for other in view.matrix.rows.iter() {
        let range = &other.configuration;
        if range.is_adjacent_to(&row.configuration) && range.overlaps_range(&start, &end) {
            let label = text!(lang, "choice-merge", target = other.region);
            let merge = AddOperator::MergeRegion { source: region, target: other.region };
            merges.push(QuickAction::from_command(label, ActionKind::Region, merge));
        }
    }
    if merges.is_empty() {
        let label = text!(lang, "choice-merge-neighbor");
        let merge = QuickAction::new(label, ActionKind::Region, Vec::new());
        merges.push(merge.disabled_if(true, lang.text("disabled-no-neighbor")));
    }

    let mut actions = vec![split_region(region, lang)];
    actions.append(&mut merges);
    let if_led = |action: QuickAction| {
        action.disabled_if(row.leader.is_none(), lang.text("disabled-no-leader"))
    };
    actions.into_iter().map(if_led).collect()
}

/// The actions for a group of stores, such as a zone or a merged card: stop those that are running,
/// start those that are stopped, cut the group off or restore its links, and lose it for good.
pub fn store_group_actions(
    view: &ClusterView,
    ids: &[StoreId],
    allowed: AllowedActions,
    lang: Lang,
) -> Vec<QuickAction> {
    let mut actions = Vec::new();
    // Stopping stores counts both as a switch and as a failure, so either permission is enough.
    if !allowed.contains(ActionKind::Switch) && !allowed.contains(ActionKind::Fail) {
        return actions;
    }
    let whole_group = view.matrix.group_of_exactly(ids);
    if let Some(running) =
        matching_stores(view, |store| ids.contains(&store.id) && !store.is_stopped())
    {
        actions.push(match whole_group {
            Some(group) => fail_group(view, group, lang),
            None => quick_action::stop_stores(view, running, lang),
        });
    }
    if let Some(stopped) = matching_stores(view, |store| {
        ids.contains(&store.id) && store.can_return() && !store.has_lost_machine
    }) {
        actions.push(match whole_group {
            Some(group) => start_group(view, group, stopped, lang),
            None => quick_action::start_stores(view, stopped, lang),
        });
    }
    if allowed.contains(ActionKind::Fail) {
        if ids.iter().any(|id| view.matrix.link_faults_of(*id).any(LinkFault::is_blocking)) {
            actions.extend(QuickAction::from_repair(&Repair::Reconnect, view, lang));
        }
        if view.matrix.stores.iter().any(|store| ids.contains(&store.id) && !store.is_stopped()) {
            actions.push(isolate_stores(view, ids, lang));
        }
        actions.push(lose_for_good(view, ids, whole_group, lang));
    }
    actions
}

fn cluster_actions(view: &ClusterView, lang: Lang) -> Vec<QuickAction> {
    let mut actions = quick_action::add_store_of_each_engine(view, lang);
    actions.extend(QuickAction::from_repair(&Repair::Reconnect, view, lang));
    actions
}

/// The actions in PD's menu: what repairs PD, then unsafe recovery if it is among the repairs, and
/// last the failures.
fn pd_actions(view: &ClusterView, lang: Lang) -> Vec<QuickAction> {
    let mut actions = Vec::new();
    if view.pd.has_wrong_cluster_id() {
        actions.extend(QuickAction::from_repair(&Repair::RebuildPd, view, lang));
    }
    let repairs = Explanation::all_repairs(view, &[], Subject::Cluster);
    for repair in &repairs {
        use Repair::{DeployPd, ReplacePdMembers, RestartPdFromSurvivor};
        if matches!(repair, RestartPdFromSurvivor | DeployPd | ReplacePdMembers(_)) {
            actions.extend(QuickAction::from_repair(repair, view, lang));
        }
    }
    let can_start = view.pd.members.iter().any(|member| member.can_start);
    if can_start {
        actions.extend(quick_action::toggle_pd(view, lang));
    }

    if repairs.contains(&Repair::Recover) {
        actions.extend(QuickAction::from_repair(&Repair::Recover, view, lang));
    }

    if !can_start {
        actions.extend(quick_action::toggle_pd(view, lang));
    }
    actions.extend(quick_action::stop_pd_member(view, lang));
    actions.extend(quick_action::lose_store_records(view, lang));
    actions
}

/// The actions in a store's menu.
fn store_actions(view: &ClusterView, id: StoreId, lang: Lang) -> Vec<QuickAction> {
    let Some(store) = view.matrix.store(id) else { return Vec::new() };
    let if_running = |action: QuickAction| {
        action.disabled_if(store.is_stopped(), lang.text("disabled-store-stopped"))
    };
    let has_left = store.is_stopped() && !store.can_return();
    let unless_gone = |action: QuickAction| {
        action
            .disabled_if(store.has_lost_machine, lang.text("disabled-machine-lost"))
            .disabled_if(has_left, lang.text("disabled-store-gone"))
    };

    let mut actions = Vec::new();
    actions.extend(quick_action::toggle_stores(view, &[id], lang).map(unless_gone));
    actions.push(if_running(quick_action::restart_store(view, id, lang)));
    actions.extend(fail_groups_of(view, store, lang));
    if view.matrix.link_faults_of(id).any(LinkFault::is_blocking) {
        actions.extend(QuickAction::from_repair(&Repair::Reconnect, view, lang));
    }
    actions.push(if_running(isolate_stores(view, &[id], lang)));
    actions.push(unless_gone(lose_disk(store, lang)));
    actions.push(unless_gone(lose_for_good(view, &[id], None, lang)));
    actions.push(scale_in_step(store, lang));
    actions.push(if_running(fill_or_free_disk(store, lang)));
    actions
}

/// The action that cuts the links of some stores to PD and to all other stores.
pub(super) fn isolate_stores(view: &ClusterView, ids: &[StoreId], lang: Lang) -> QuickAction {
    let others =
        view.matrix.stores.iter().map(|store| store.id).filter(|other| !ids.contains(other));
    let to = others.map(Node::Store).chain([Node::Pd]).collect();
    let from = ids.iter().copied().map(Node::Store).collect();
    let links = Links { from, to, both_ways: true };
    QuickAction::from_command(text!(lang, "choice-isolate"), ActionKind::Fail, Command::Cut(links))
}

/// The action that destroys a store's data. A running store is stopped first.
fn lose_disk(store: &StoreView, lang: Lang) -> QuickAction {
    let mut requests = Vec::new();
    if !store.is_stopped() {
        requests.push(command_request(Command::StopStores(vec![store.id])));
    }
    requests.push(command_request(Command::LoseDisk(store.id)));
    QuickAction::new(text!(lang, "choice-lose-disk"), ActionKind::Fail, requests)
        .disabled_if(store.has_lost_disk, lang.text("disabled-disk-lost"))
}

/// The scale-in action that fits the store's status in PD: start the scale-in, cancel it, or remove
/// the tombstone.
fn scale_in_step(store: &StoreView, lang: Lang) -> QuickAction {
    let (label_key, command): (_, Command) = match store.pd_status {
        StatusInPd::Known(StoreStatus::Tombstone) => {
            ("command-remove-tombstone", PdCommand::RemoveTombstone.into())
        }
        StatusInPd::Known(StoreStatus::Offline) => {
            ("choice-cancel-scale-in", PdCommand::CancelDeleteStore(store.id).into())
        }
        StatusInPd::Known(_) | StatusInPd::Unknown => {
            let node = NodeSelector::At(vec![node_id(store.engine, &store.address)]);
            ("choice-scale-in", TiupAction::ScaleIn { force: false }.on(node))
        }
    };
    QuickAction::from_command(lang.text(label_key).to_owned(), ActionKind::Scale, command)
        .disabled_if(store.pd_status == StatusInPd::Unknown, lang.text("disabled-no-record"))
}

/// The action that fills a store's disk with other files, or removes them if there are some.
pub(super) fn fill_or_free_disk(store: &StoreView, lang: Lang) -> QuickAction {
    let (label_key, percent) =
        if store.has_other_files { ("choice-free-disk", 0) } else { ("choice-fill-disk", 100) };
    let command = Command::Machine(MachineCommand::FillDisk { store: store.id, percent });
    QuickAction::from_command(lang.text(label_key).to_owned(), ActionKind::Fail, command)
}

/// The actions in a table's menu. The write and the split go to the table's first Region of rows.
fn table_actions(view: &ClusterView, id: TableId, lang: Lang) -> Vec<QuickAction> {
    let Some(table) = view.tables.iter().find(|table| table.id == id) else { return Vec::new() };
    let first_row = view.matrix.rows.iter().find(|row| row.table_id == Some(id) && !row.is_index);

    let mut actions = Vec::new();
    if let Some(row) = first_row {
        actions.push(quick_action::write_row(view, row.region, lang));
    }
    actions.extend(quick_action::remove_dead_learners(view, Some(id), lang));
    // Offer each TiFlash replica count up to the number of TiFlash stores, except the current one.
    for count in 0..=tiflash_store_count(view).min(MAX_OFFERED_TIFLASH_REPLICAS) {
        if count != table.replica_count {
            actions.push(quick_action::set_tiflash(view, &[table], count, lang));
        }
    }
    if let Some(row) = first_row {
        actions.push(split_region(row.region, lang));
    }
    actions
}

fn region_actions(view: &ClusterView, region: RegionId, lang: Lang) -> Vec<QuickAction> {
    vec![quick_action::write_row(view, region, lang), split_region(region, lang)]
}

fn split_region(region: RegionId, lang: Lang) -> QuickAction {
    let policy = sim::command::SplitPolicy::Scan;
    let command = PdCommand::SplitRegion { region, policy, keys: Vec::new() };
    QuickAction::from_command(text!(lang, "choice-split", region), ActionKind::Region, command)
}

/// The actions in the menu of a Region's replica on one store.
fn peer_actions(
    view: &ClusterView,
    region: RegionId,
    store: StoreId,
    lang: Lang,
) -> Vec<QuickAction> {
    let Some(row) = view.matrix.row(region) else { return Vec::new() };
    let member = view.matrix.members(row).find(|(_, store_view)| store_view.id == store);
    let add_operator = |label_key, operator| {
        QuickAction::from_command(lang.text(label_key).into(), ActionKind::Region, operator)
    };

    let mut actions = Vec::new();
    if let Some((cell, _)) = member {
        if cell.role == CellRole::Voter {
            let transfer = AddOperator::TransferLeader { region, store };
            actions.push(
                add_operator("choice-lead", transfer)
                    .disabled_if(
                        !cell.participation.is_running(),
                        lang.text("disabled-replica-absent"),
                    )
                    .disabled_if(row.leader.is_none(), lang.text("disabled-no-leader")),
            );
        }
        let mut remove = add_operator("choice-remove", AddOperator::RemovePeer { region, store });
        // A destroyed peer is removed only in the cluster of `view` (index 0), because the same
        // peer may be healthy in a cluster that it is compared with.
        if cell.is_destroyed() {
            remove.only_cluster = Some(0);
        }
        actions.push(
            remove.disabled_if(row.replicas().count() == 1, lang.text("disabled-last-member")),
        );
        if cell.is_destroyed() {
            actions.extend(quick_action::remove_dead_learners(view, row.table_id, lang));
        }
    }
    actions.push(quick_action::write_row(view, region, lang));
    actions
}
