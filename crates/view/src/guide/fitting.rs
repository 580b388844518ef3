//! The few actions that a menu shows first. The rest of `control::actions` is under "More".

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

/// The actions that fit a part of the cluster now; without a part, the whole cluster.
pub fn fitting(
    view: &ClusterView,
    entity: Option<EntityRef>,
    allowed: Allowed,
    lang: Lang,
) -> Vec<Choice> {
    let choices = match entity {
        None => vec![
            Some(choice::add_stores(view, Engine::TiKv, 1, lang)),
            Some(choice::add_stores(view, Engine::TiFlash, 1, lang)),
            choice::reconnect(view, lang),
        ],
        Some(EntityRef::Pd) => of_pd(view, lang),
        Some(EntityRef::Store(store)) => {
            view.matrix.lane(store).map(|lane| of_store(view, lane, lang)).unwrap_or_default()
        }
        Some(EntityRef::Table(table)) => of_table(view, table, lang),
        Some(EntityRef::Region(region)) => {
            vec![choice::write(view, region, lang), Some(split(region, lang))]
        }
        Some(EntityRef::Peer(region, store)) => of_peer(view, region, store, lang),
    };
    choices.into_iter().flatten().filter(|it| allowed.has(it.kind)).take(MOST_FITTING).collect()
}

/// The actions on a zone or a folded card: stop all its stores, or start them.
pub fn fitting_group(
    view: &ClusterView,
    ids: &[StoreId],
    allowed: Allowed,
    lang: Lang,
) -> Vec<Choice> {
    let running = stores(view, |lane| ids.contains(&lane.store) && !lane.is_stopped());
    let stopped = stores(view, |lane| ids.contains(&lane.store) && lane.can_return());
    let stop = running.map(|ids| choice::stop(view, ids, lang));
    let start = stopped.map(|ids| choice::start(view, ids, lang));
    let is_allowed = allowed.has(Kind::Switch) || allowed.has(Kind::Fail);
    stop.into_iter().chain(start).filter(|_| is_allowed).collect()
}

fn of_pd(view: &ClusterView, lang: Lang) -> Vec<Option<Choice>> {
    let has_failed = stores(view, Lane::can_return).is_some();
    let can_recover = has_failed && view.pd.is_serving && !view.is_recovering();
    vec![
        choice::recover(view, lang).filter(|_| can_recover),
        Some(choice::switch_pd(view, lang)),
        choice::stop_pd_member(view, lang),
        choice::lose_records(view, lang),
    ]
}

fn of_store(view: &ClusterView, lane: &Lane, lang: Lang) -> Vec<Option<Choice>> {
    let (store, runs) = (lane.store, !lane.is_stopped());
    let others = view.matrix.lanes.iter().map(|it| it.store).filter(|id| *id != store);
    let to = others.map(Node::Store).chain([Node::Pd]).collect();
    let links = Links { from: vec![store.into()], to, both_ways: true };
    let isolate = Choice::single(text!(lang, "choice-isolate"), Kind::Fail, Command::Cut(links));
    let stop = runs.then(|| run(Command::StopStores(vec![store])));
    let lose_disk = stop.into_iter().chain([run(Command::LoseDisk(store))]).collect();
    let lose_disk = Choice::new(text!(lang, "choice-lose-disk"), Kind::Fail, lose_disk);
    let node = Nodes::At(vec![node_id(lane.engine, &lane.address)]);
    let scale: Option<(_, Command)> = match lane.standing {
        Standing::Unknown => None,
        Standing::Known(StoreStatus::Tombstone) => {
            Some(("command-remove-tombstone", PdCommand::RemoveTombstone.into()))
        }
        Standing::Known(StoreStatus::Offline) => {
            Some(("choice-cancel-scale-in", PdCommand::CancelDeleteStore(store).into()))
        }
        Standing::Known(_) => {
            Some(("choice-scale-in", TiupAction::ScaleIn { force: false }.on(node)))
        }
    };
    let (key, percent) = match lane.has_other_files {
        true => ("choice-free-disk", 0),
        false => ("choice-fill-disk", 100),
    };
    let fill = Command::Machine(MachineCommand::FillDisk { store, percent });
    vec![
        choice::switch(view, &[store], lang).filter(|_| runs || lane.can_return()),
        runs.then(|| choice::restart(view, store, lang)),
        choice::reconnect(view, lang).filter(|_| lane.marks.contains(&StoreMark::Cut)),
        runs.then_some(isolate),
        (!lane.has_lost_disk && !lane.is_gone()).then_some(lose_disk),
        scale.map(|(key, command)| Choice::single(lang.text(key).to_owned(), Kind::Scale, command)),
        runs.then(|| Choice::single(lang.text(key).to_owned(), Kind::Fail, fill)),
    ]
}

fn of_table(view: &ClusterView, id: TableId, lang: Lang) -> Vec<Option<Choice>> {
    let Some(table) = view.tables.iter().find(|table| table.id == id) else { return Vec::new() };
    let row = view.matrix.rows.iter().find(|row| row.table_id == Some(id) && !row.is_index);
    let mut choices = vec![
        row.and_then(|row| choice::write(view, row.region, lang)),
        choice::remove_dead_learners(view, Some(id), lang),
    ];
    choices.extend((0..=usable(view, Engine::TiFlash).min(2)).map(|count| {
        let command = Command::SetTiflashReplica { table: table.name.to_string(), count };
        let label = text!(lang, "choice-tiflash", count);
        (count != table.replica_count).then(|| Choice::single(label, Kind::Tiflash, command))
    }));
    choices.push(row.map(|row| split(row.region, lang)));
    choices
}

fn split(region: RegionId, lang: Lang) -> Choice {
    let policy = sim::command::SplitPolicy::Scan;
    let command = PdCommand::SplitRegion { region, policy, keys: Vec::new() };
    Choice::single(text!(lang, "choice-split", region), Kind::Region, command)
}

fn of_peer(
    view: &ClusterView,
    region: RegionId,
    store: StoreId,
    lang: Lang,
) -> Vec<Option<Choice>> {
    let Some(row) = view.matrix.row(region) else { return Vec::new() };
    let Some((cell, lane)) = view.matrix.members(row).find(|(_, lane)| lane.store == store) else {
        return vec![choice::write(view, region, lang)];
    };
    let operator = |key, operator| Choice::single(lang.text(key).into(), Kind::Region, operator);
    let mut remove = operator("choice-remove", AddOperator::RemovePeer { region, store });
    remove.only = cell.is_destroyed().then_some(0);
    let can_lead = cell.shape == Shape::Voter && cell.runs_on(lane) && row.leader.is_some();
    vec![
        can_lead.then(|| operator("choice-lead", AddOperator::TransferLeader { region, store })),
        (1 < view.matrix.members(row).count()).then_some(remove),
        if cell.is_destroyed() {
            choice::remove_dead_learners(view, row.table_id, lang)
        } else {
            None
        },
        choice::write(view, region, lang),
    ]
}
