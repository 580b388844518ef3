//! Actions that take one click, and the commands that they run.

use commands::{Condition, Measure, Request, Wait};
use sim::command::MachineCommand;
use sim::fault::{Links, Node};
use sim::ids::{MINUTE, SECOND};
use sim::pd::leader::LEASE_MS;
use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::{AddOperator, ClientRequest, Command, PdCommand, RegionId, StoreId, TableId, TikvTest};
use text::text;

use super::allowed::Kind;
use super::verdict::dead_learners;
use crate::state::cluster_view::{Lane, MemberRole, Standing};
use crate::state::links::LinkFault;
use crate::{ClusterView, Lang};

/// An action that takes one click.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub label: String,
    pub kind: Kind,
    /// Its commands and waits, in order.
    pub requests: Vec<Request>,
    /// The only cluster that it applies to, as an index into the views that it was made from.
    pub only: Option<usize>,
}

impl Choice {
    pub(super) fn new(label: String, kind: Kind, requests: Vec<Request>) -> Choice {
        Choice { label, kind, requests, only: None }
    }

    pub(super) fn single(label: String, kind: Kind, command: impl Into<Command>) -> Choice {
        Choice::new(label, kind, vec![run(command)])
    }
}

/// Whether `next` is part of the same [`Choice`] when it directly follows `before`. A saved run has
/// only the commands, so Undo and the time line recognize an action by this.
pub fn continues(before: &Request, next: &Request) -> bool {
    use Command::{Heal, LoseDisk, Machine, Pd, SetTiflashReplica, StartStores, StopStores, Tiup};
    use Condition::{NoLearners, RecoveryFinished, Running, TiupFinished, Within};
    use MachineCommand::{FillDisk, ResizeDisk, Restart};
    use PdCommand::{
        CancelDeleteStore, DeleteStore, RecoverPd, RemoveFailedStores, RemoveTombstone, StartPd,
        StopPd,
    };
    let removes = |command: &Command| {
        matches!(command, Pd(PdCommand::AddOperator(AddOperator::RemovePeer { .. })))
    };
    let frees =
        |it: &Command| matches!(it, Machine(FillDisk { percent: 0, .. } | ResizeDisk { .. }));
    match (before, next) {
        (Request::Command(before), Request::Command(next)) => match (before, next) {
            (SetTiflashReplica { .. }, SetTiflashReplica { .. })
            | (Heal(_), Heal(_))
            | (StopStores(_), LoseDisk(_))
            | (Pd(RecoverPd), Pd(StopPd))
            | (Pd(StopPd), Pd(StartPd))
            | (Pd(RemoveTombstone), StartStores(_))
            | (Pd(DeleteStore(_)), Pd(DeleteStore(_)))
            | (Pd(CancelDeleteStore(_)), Pd(CancelDeleteStore(_) | RemoveFailedStores { .. })) => {
                true
            }
            _ => removes(before) && removes(next) || frees(before) && frees(next),
        },
        (Request::Command(before), Request::Wait(Wait::Until { condition, .. })) => matches!(
            (before, condition),
            (SetTiflashReplica { count: 0, .. }, NoLearners(_))
                | (Pd(PdCommand::AddOperator(_)), Within(Measure::Operators, _))
                | (Tiup(_), TiupFinished)
                | (StartStores(_), Running(_))
                | (Pd(RemoveFailedStores { .. }), RecoveryFinished)
        ),
        (Request::Wait(Wait::Until { condition, .. }), Request::Command(next)) => matches!(
            (condition, next),
            (NoLearners(_), SetTiflashReplica { .. })
                | (Within(Measure::Operators, _), Pd(PdCommand::AddOperator(_)))
                | (TiupFinished, Tiup(_))
                | (Running(_), Machine(Restart(_)))
                | (_, Pd(RemoveFailedStores { .. }))
        ),
        (Request::Wait(Wait::Until { condition, .. }), Request::Wait(Wait::Until { .. })) => {
            matches!(condition, NoLearners(_))
        }
        (Request::Command(Pd(StartPd) | Machine(Restart(_))), Request::Wait(Wait::For(_)))
        | (Request::Wait(Wait::For(_)), Request::Command(Machine(Restart(_)))) => true,
        _ => false,
    }
}

pub(super) fn run(command: impl Into<Command>) -> Request {
    Request::Command(command.into())
}

/// The IDs of the stores that match, if any do.
pub(super) fn stores(view: &ClusterView, test: impl Fn(&Lane) -> bool) -> Option<Vec<StoreId>> {
    let lanes = view.matrix.lanes.iter().filter(|lane| test(lane));
    Some(Vec::from_iter(lanes.map(|lane| lane.store))).filter(|ids| !ids.is_empty())
}

/// How many stores of an engine run and may hold replicas.
pub(super) fn usable(view: &ClusterView, engine: Engine) -> u64 {
    let is_leaving =
        |lane: &Lane| lane.is_gone() || lane.standing == Standing::Known(StoreStatus::Offline);
    let running = view.matrix.lanes.iter().filter(|lane| !lane.is_stopped());
    running.filter(|lane| lane.engine == engine && !is_leaving(lane)).count() as u64
}

/// Stores as the picture names them: `TiKV 5`, a whole zone, or `3 stores`.
pub fn stores_name(view: &ClusterView, ids: &[StoreId], lang: Lang) -> String {
    let fills = |zone: &str| {
        let mut lanes = view.matrix.lanes.iter();
        !zone.is_empty() && lanes.all(|lane| (lane.zone == zone) == ids.contains(&lane.store))
    };
    match ids.first().and_then(|id| view.matrix.lane(*id)) {
        Some(lane) if ids.len() == 1 => format!("{} {}", lane.engine.name(), lane.store),
        Some(lane) if fills(&lane.zone) => lane.zone.clone(),
        Some(_) | None => text!(lang, "guide-stores", count = ids.len()),
    }
}

pub(super) fn stop(view: &ClusterView, ids: Vec<StoreId>, lang: Lang) -> Choice {
    let label = text!(lang, "choice-stop", stores = stores_name(view, &ids, lang));
    Choice::single(label, Kind::Switch, Command::StopStores(ids))
}

pub(super) fn start(view: &ClusterView, ids: Vec<StoreId>, lang: Lang) -> Choice {
    let label = text!(lang, "choice-start", stores = stores_name(view, &ids, lang));
    Choice::single(label, Kind::Switch, Command::StartStores(ids))
}

/// The action of a card's switch. The stores of a card all run, or are all stopped.
pub fn switch(view: &ClusterView, ids: &[StoreId], lang: Lang) -> Option<Choice> {
    let action = if view.matrix.lane(*ids.first()?)?.is_stopped() { start } else { stop };
    Some(action(view, ids.to_vec(), lang))
}

/// Ends the delays and message faults on the links of a store.
pub fn restore_links(view: &ClusterView, store: StoreId, lang: Lang) -> Option<Choice> {
    let own = Node::Store(store);
    let faulty = view.matrix.links.iter().filter(|link| link.fault != LinkFault::Cut);
    let to: Vec<Node> = faulty
        .filter_map(|link| match link.ends {
            (end, other) | (other, end) if end == own => Some(other),
            _ => None,
        })
        .collect();
    if to.is_empty() {
        return None;
    }
    let links = Links { from: vec![own], to, both_ways: true };
    Some(Choice::single(text!(lang, "choice-restore-link"), Kind::Fail, Command::Heal(Some(links))))
}

pub(super) fn restart(view: &ClusterView, id: StoreId, lang: Lang) -> Choice {
    let label = text!(lang, "choice-restart", stores = stores_name(view, &[id], lang));
    Choice::single(label, Kind::Switch, Command::Machine(MachineCommand::Restart(vec![id])))
}

pub(super) fn fail_zone(view: &ClusterView, zone: &str, lang: Lang) -> Option<Choice> {
    let ids = stores(view, |lane| !zone.is_empty() && lane.zone == zone && !lane.is_stopped())?;
    let label = text!(lang, "choice-fail-zone", zone);
    let mut requests = vec![run(Command::StopStores(ids))];
    let members = view.pd.running().filter(|member| *member.zone == *zone);
    let members = Vec::from_iter(members.map(|member| member.id));
    if !members.is_empty() {
        requests.push(run(PdCommand::StopMembers(members)));
    }
    Some(Choice::new(label, Kind::Fail, requests))
}

/// Restores the links that are cut. Other slow links stay slow.
pub(super) fn reconnect(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let mut groups: Vec<Links> = Vec::new();
    for link in view.matrix.live_links().filter(|link| link.fault == LinkFault::Cut) {
        let (from, to) = link.ends;
        match groups.last_mut().filter(|group| group.from == [from]) {
            Some(group) => group.to.push(to),
            None => groups.push(Links { from: vec![from], to: vec![to], both_ways: true }),
        }
    }
    let heals = Vec::from_iter(groups.into_iter().map(|links| run(Command::Heal(Some(links)))));
    (!heals.is_empty()).then(|| Choice::new(text!(lang, "choice-reconnect"), Kind::Fail, heals))
}

pub(super) fn switch_pd(view: &ClusterView, lang: Lang) -> Choice {
    match view.pd.is_complete() {
        true => Choice::single(text!(lang, "choice-stop-pd"), Kind::Pd, PdCommand::StopPd),
        false => Choice::single(text!(lang, "choice-start-pd"), Kind::Pd, PdCommand::StartPd),
    }
}

/// Stops PD's leader, or without one, the first member that runs.
pub(super) fn stop_pd_member(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let member = view.pd.running().min_by_key(|member| member.role != MemberRole::Leader)?.id;
    let label = text!(lang, "choice-stop-pd-member", member = member.name());
    Some(Choice::single(label, Kind::Pd, PdCommand::StopMembers(vec![member])))
}

/// Unsafe recovery without the stopped stores. PD refuses it until they are Disconnected.
pub(super) fn recover(view: &ClusterView, lang: Lang) -> Option<Choice> {
    stores(view, Lane::is_stopped)?;
    let known = stores(view, |lane| lane.is_stopped() && lane.standing != Standing::Unknown);
    let unnoticed = stores(view, |lane| {
        lane.is_stopped()
            && matches!(lane.standing, Standing::Known(StoreStatus::Up | StoreStatus::Offline))
    });
    let wait = unnoticed.map(|ids| {
        Request::Wait(Wait::Until { condition: Condition::Disconnected(ids), at_most_ms: MINUTE })
    });
    let command = PdCommand::RemoveFailedStores {
        auto_detect: known.is_none(),
        stores: known.unwrap_or_default(),
        timeout_s: None,
        options: sim::RecoveryOptions::default(),
    };
    let requests = wait.into_iter().chain([run(command)]).collect();
    Some(Choice::new(text!(lang, "choice-recover"), Kind::Recovery, requests))
}

/// Sets the TiFlash replicas of the tables that have some, or of all tables if none has.
pub(super) fn set_tiflash(view: &ClusterView, count: u64, lang: Lang) -> Choice {
    let none_has = view.headline.tables == 0;
    let tables = view.tables.iter().filter(|table| none_has || table.is_wanted());
    let set = |name: &str| run(Command::SetTiflashReplica { table: name.to_owned(), count });
    let requests = tables.map(|table| set(&table.name)).collect();
    Choice::new(text!(lang, "choice-tiflash", count), Kind::Tiflash, requests)
}

/// Sets 0 TiFlash replicas and at once as many as fit, as the operator in tikv#18440 did.
pub(super) fn reset_tiflash(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let wanted = view.tables.iter().map(|table| table.replica_count).max()?;
    let count = wanted.min(usable(view, Engine::TiFlash));
    let requests = [0, count].map(|count| set_tiflash(view, count, lang).requests).concat();
    (0 < count).then(|| Choice::new(text!(lang, "choice-tiflash-again"), Kind::Tiflash, requests))
}

/// Adds stores to the last zone in which a store runs.
pub(super) fn add_stores(view: &ClusterView, engine: Engine, count: u64, lang: Lang) -> Choice {
    let lanes = &view.matrix.lanes;
    let zone = lanes.iter().rfind(|lane| !lane.is_stopped() && !lane.zone.is_empty());
    let last = lanes.iter().filter(|lane| lane.engine == engine).map(|lane| lane.store.0).max();
    let metas = (last.unwrap_or(0) + 1..).map(StoreId).map(|id| StoreMeta {
        id,
        engine,
        address: StoreMeta::usual_address(id, engine),
        labels: zone.iter().map(|lane| ("zone".to_owned(), lane.zone.clone())).collect(),
    });
    let free = metas.filter(|meta| view.matrix.lane(meta.id).is_none());
    let label = text!(lang, "choice-add", count, engine = engine.name());
    Choice::single(label, Kind::Scale, Command::AddStores(free.take(count as usize).collect()))
}

/// Rebuilds PD without its store records. Running stores register again when they restart.
pub(super) fn lose_records(view: &ClusterView, lang: Lang) -> Option<Choice> {
    let running = stores(view, |lane| !lane.is_stopped()).filter(|_| view.pd.is_serving)?;
    let requests = vec![
        run(PdCommand::RecoverPd),
        run(PdCommand::StopPd),
        run(PdCommand::StartPd),
        Request::Wait(Wait::For(LEASE_MS + SECOND)),
        run(Command::Machine(MachineCommand::Restart(running))),
    ];
    Some(Choice::new(text!(lang, "choice-lose-records"), Kind::Pd, requests))
}

/// Removes the destroyed learners of a table, or of all tables.
pub(super) fn remove_dead_learners(
    view: &ClusterView,
    table: Option<TableId>,
    lang: Lang,
) -> Option<Choice> {
    let dead = dead_learners(view).filter(|(row, _)| table.is_none() || row.table_id == table);
    let mut dead = Vec::from_iter(dead.map(|(row, store)| (row.region, store)));
    // PD runs one operator per Region at a time.
    dead.dedup_by_key(|(region, _)| *region);
    if dead.is_empty() {
        return None;
    }
    let remove = |(region, store)| run(AddOperator::RemovePeer { region, store });
    let requests = dead.into_iter().map(remove).collect();
    let label = text!(lang, "choice-remove-learners");
    Some(Choice { label, kind: Kind::Region, requests, only: Some(0) })
}

/// Writes one row. An application cannot do that while TiDB gets no timestamps.
pub(super) fn write(view: &ClusterView, region: RegionId, lang: Lang) -> Option<Choice> {
    if !view.pd.gives_timestamps {
        return None;
    }
    let put = TikvTest::Request { region, request: ClientRequest::Put };
    Some(Choice::single(text!(lang, "choice-write"), Kind::Write, Command::TikvTest(put)))
}

/// The Region that a request writes one row to.
pub fn written_region(request: &Request) -> Option<RegionId> {
    let Request::Command(Command::TikvTest(TikvTest::Request { region, request })) = request else {
        return None;
    };
    (*request == ClientRequest::Put).then_some(*region)
}
