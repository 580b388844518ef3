//! The few quick actions that a context menu shows first, because they fit the clicked part of the
//! cluster in its current state. The full list from `control::actions` is under "More".

use sim::command::MachineCommand;
use sim::fault::{Links, Node};
use sim::store::{Engine, StoreStatus};
use sim::tiup::{Nodes, TiupAction, node_id};
use sim::{AddOperator, Command, PdCommand, RegionId, StoreId, TableId};
use text::text;

use super::allowed::{Allowed, Kind};
use super::choice::{self, Choice, run, stores, usable};
use crate::state::cluster_view::{Lane, Shape, Standing};
use crate::state::marks::StoreMark;
use crate::{ClusterView, EntityRef, Lang};

/// The most actions that a menu shows first.
const MOST_FITTING: usize = 6;
/// The highest TiFlash replica count that a table's menu offers.
const MAX_OFFERED_TIFLASH_REPLICAS: u64 = 2;

/// The top actions in the menu of `entity`, or of the whole cluster if `entity` is `None`.
pub fn fitting(
    view: &ClusterView,
    entity: Option<EntityRef>,
    allowed: Allowed,
    lang: Lang,
) -> Vec<Choice> {
    let mut actions = match entity {
        None => cluster_actions(view, lang),
        Some(EntityRef::Pd) => pd_actions(view, lang),
        Some(EntityRef::Store(store)) => store_actions(view, store, lang),
        Some(EntityRef::Table(table)) => table_actions(view, table, lang),
        Some(EntityRef::Region(region)) => region_actions(view, region, lang),
        Some(EntityRef::Peer(region, store)) => peer_actions(view, region, store, lang),
    };
    actions.retain(|action| allowed.has(action.kind));
    actions.truncate(MOST_FITTING);
    actions
}

/// The actions for a group of stores, such as a zone or a merged card: stop those that are running,
/// and start those that are stopped.
pub fn fitting_group(
    view: &ClusterView,
    ids: &[StoreId],
    allowed: Allowed,
    lang: Lang,
) -> Vec<Choice> {
    let mut actions = Vec::new();
    if !allowed.has(Kind::Switch) && !allowed.has(Kind::Fail) {
        return actions;
    }
    if let Some(running) = stores(view, |store| ids.contains(&store.store) && !store.is_stopped()) {
        actions.push(choice::stop(view, running, lang));
    }
    if let Some(stopped) = stores(view, |store| ids.contains(&store.store) && store.can_return()) {
        actions.push(choice::start(view, stopped, lang));
    }
    actions
}

fn cluster_actions(view: &ClusterView, lang: Lang) -> Vec<Choice> {
    let mut actions = vec![
        choice::add_stores(view, Engine::TiKv, 1, lang),
        choice::add_stores(view, Engine::TiFlash, 1, lang),
    ];
    actions.extend(choice::reconnect(view, lang));
    actions
}

/// The actions in PD's menu. Unsafe recovery comes first if a store has failed and PD can run it.
fn pd_actions(view: &ClusterView, lang: Lang) -> Vec<Choice> {
    let mut actions = Vec::new();
    let has_failed_store = view.matrix.lanes.iter().any(Lane::can_return);
    if has_failed_store && view.pd.is_serving && !view.is_recovering() {
        actions.extend(choice::recover(view, lang));
    }
    actions.push(choice::switch_pd(view, lang));
    actions.extend(choice::stop_pd_member(view, lang));
    actions.extend(choice::lose_records(view, lang));
    actions
}

/// The actions that apply to a store in its current state, in the order of the menu.
fn store_actions(view: &ClusterView, id: StoreId, lang: Lang) -> Vec<Choice> {
    let Some(store) = view.matrix.lane(id) else { return Vec::new() };
    let is_running = !store.is_stopped();

    let mut actions = Vec::new();
    if is_running || store.can_return() {
        actions.extend(choice::switch(view, &[id], lang));
    }
    if is_running {
        actions.push(choice::restart(view, id, lang));
    }
    if store.marks.contains(&StoreMark::Cut) {
        actions.extend(choice::reconnect(view, lang));
    }
    if is_running {
        actions.push(isolate_store(view, id, lang));
    }
    if !store.has_lost_disk && !store.is_gone() {
        actions.push(lose_disk(store, lang));
    }
    actions.extend(scale_in_step(store, lang));
    if is_running {
        actions.push(fill_or_free_disk(store, lang));
    }
    actions
}

/// The action that cuts a store's links to PD and to all other stores.
fn isolate_store(view: &ClusterView, id: StoreId, lang: Lang) -> Choice {
    let others = view.matrix.lanes.iter().map(|store| store.store).filter(|other| *other != id);
    let to = others.map(Node::Store).chain([Node::Pd]).collect();
    let links = Links { from: vec![id.into()], to, both_ways: true };
    Choice::single(text!(lang, "choice-isolate"), Kind::Fail, Command::Cut(links))
}

/// The action that destroys a store's data. A running store is stopped first.
fn lose_disk(store: &Lane, lang: Lang) -> Choice {
    let mut requests = Vec::new();
    if !store.is_stopped() {
        requests.push(run(Command::StopStores(vec![store.store])));
    }
    requests.push(run(Command::LoseDisk(store.store)));
    Choice::new(text!(lang, "choice-lose-disk"), Kind::Fail, requests)
}

/// The scale-in action that fits the store's status in PD: start the scale-in, cancel it, or remove
/// the tombstone. `None` if PD has no record of the store.
fn scale_in_step(store: &Lane, lang: Lang) -> Option<Choice> {
    let (label_key, command): (_, Command) = match store.standing {
        Standing::Unknown => return None,
        Standing::Known(StoreStatus::Tombstone) => {
            ("command-remove-tombstone", PdCommand::RemoveTombstone.into())
        }
        Standing::Known(StoreStatus::Offline) => {
            ("choice-cancel-scale-in", PdCommand::CancelDeleteStore(store.store).into())
        }
        Standing::Known(_) => {
            let node = Nodes::At(vec![node_id(store.engine, &store.address)]);
            ("choice-scale-in", TiupAction::ScaleIn { force: false }.on(node))
        }
    };
    Some(Choice::single(lang.text(label_key).to_owned(), Kind::Scale, command))
}

/// The action that fills a store's disk with other files, or removes them if there are some.
fn fill_or_free_disk(store: &Lane, lang: Lang) -> Choice {
    let (label_key, percent) =
        if store.has_other_files { ("choice-free-disk", 0) } else { ("choice-fill-disk", 100) };
    let command = Command::Machine(MachineCommand::FillDisk { store: store.store, percent });
    Choice::single(lang.text(label_key).to_owned(), Kind::Fail, command)
}

/// The actions in a table's menu. The write and the split go to the table's first Region of rows.
fn table_actions(view: &ClusterView, id: TableId, lang: Lang) -> Vec<Choice> {
    let Some(table) = view.tables.iter().find(|table| table.id == id) else { return Vec::new() };
    let first_row = view.matrix.rows.iter().find(|row| row.table_id == Some(id) && !row.is_index);

    let mut actions = Vec::new();
    if let Some(row) = first_row {
        actions.extend(choice::write(view, row.region, lang));
    }
    actions.extend(choice::remove_dead_learners(view, Some(id), lang));
    for count in 0..=usable(view, Engine::TiFlash).min(MAX_OFFERED_TIFLASH_REPLICAS) {
        if count != table.replica_count {
            let command = Command::SetTiflashReplica { table: table.name.to_string(), count };
            let label = text!(lang, "choice-tiflash", count);
            actions.push(Choice::single(label, Kind::Tiflash, command));
        }
    }
    if let Some(row) = first_row {
        actions.push(split(row.region, lang));
    }
    actions
}

fn region_actions(view: &ClusterView, region: RegionId, lang: Lang) -> Vec<Choice> {
    let mut actions = Vec::new();
    actions.extend(choice::write(view, region, lang));
    actions.push(split(region, lang));
    actions
}

fn split(region: RegionId, lang: Lang) -> Choice {
    let policy = sim::command::SplitPolicy::Scan;
    let command = PdCommand::SplitRegion { region, policy, keys: Vec::new() };
    Choice::single(text!(lang, "choice-split", region), Kind::Region, command)
}

/// The actions in the menu of a Region's replica on one store.
fn peer_actions(view: &ClusterView, region: RegionId, store: StoreId, lang: Lang) -> Vec<Choice> {
    let Some(row) = view.matrix.row(region) else { return Vec::new() };
    let member = view.matrix.members(row).find(|(_, store_view)| store_view.store == store);
    let add_operator =
        |label_key, operator| Choice::single(lang.text(label_key).into(), Kind::Region, operator);

    let mut actions = Vec::new();
    if let Some((cell, store_view)) = member {
        let can_lead =
            cell.shape == Shape::Voter && cell.runs_on(store_view) && row.leader.is_some();
        if can_lead {
            let transfer = AddOperator::TransferLeader { region, store };
            actions.push(add_operator("choice-lead", transfer));
        }
        if view.matrix.members(row).count() > 1 {
            let mut remove =
                add_operator("choice-remove", AddOperator::RemovePeer { region, store });
            // In a compared cluster the same peer may be healthy, so remove it only in this one.
            if cell.is_destroyed() {
                remove.only = Some(0);
            }
            actions.push(remove);
        }
        if cell.is_destroyed() {
            actions.extend(choice::remove_dead_learners(view, row.table_id, lang));
        }
    }
    actions.extend(choice::write(view, region, lang));
    actions
}
