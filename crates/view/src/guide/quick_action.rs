//! Quick actions: the actions of free play that take one click, and the commands that each runs.
//!
//! Most functions here build one action from the cluster's current view, and return `None` if the
//! cluster has nothing for it to act on. Nothing runs until the user clicks.

use commands::{ClusterMeasure, Condition, Request, Wait};
use sim::command::MachineCommand;
use sim::fault::{Fault, Links, Node};
use sim::health::Code;
use sim::ids::{MINUTE, SECOND};
use sim::pd::membership::leader::LEASE_MS;
use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::{
    AddOperator, ClientRequest, Command, PdCommand, RegionId, StoreId, TableId, TableScope,
    TikvTest,
};
use text::text;

use super::allowed::ActionKind;
use super::groups::{fail_group, start_group};
use crate::judgement::{dead_learners, usable_store_count};
use crate::state::cluster_view::{MemberRole, StatusInPd, StoreView, TableView};
use crate::state::links::{LONG_DELAY_MS, LinkFault, group_links};
use crate::words::names::zone_or_store_names;
use crate::{ClusterView, Lang};

/// The most tables that a label lists by name.
const MAX_NAMED_TABLES: usize = 3;

/// An action that takes one click.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuickAction {
    pub label: String,
    pub kind: ActionKind,
    /// The commands and waits to run, in order.
    pub requests: Vec<Request>,
    /// The index of the only cluster that the action applies to, among the views that it was built
    /// from. `None` means all clusters.
    pub only_cluster: Option<usize>,
    /// Why the action does not apply now. Its menu still lists it, with this reason.
    pub disabled_reason: Option<&'static str>,
}

impl QuickAction {
    pub(super) fn new(label: String, kind: ActionKind, requests: Vec<Request>) -> QuickAction {
        QuickAction { label, kind, requests, only_cluster: None, disabled_reason: None }
    }

    /// Disables the action if `condition` holds. Of several reasons, the first stays.
    pub(super) fn disabled_if(mut self, condition: bool, reason: &'static str) -> QuickAction {
        if condition {
            self.disabled_reason.get_or_insert(reason);
        }
        self
    }

    /// An action that consists of one command.
    pub(super) fn from_command(
        label: String,
        kind: ActionKind,
        command: impl Into<Command>,
    ) -> QuickAction {
        QuickAction::new(label, kind, vec![command_request(command)])
    }
}

/// Whether `next` belongs to the same quick action as `before`, which it directly follows.
///
/// A saved run has only the requests, so Undo and the timeline use this to regroup them into
/// actions. The pairs listed here are those that occur within a quick action or a cure.
pub fn continues_action(before: &Request, next: &Request) -> bool {
    use Command::{ChangeTiflashReplicas, Machine, Pd, SetTiflashReplica, StartStores, Tiup};
    use Condition::{NoLearners, RecoveryFinished, Running, TiupFinished, Within};
    use MachineCommand::Restart;
    use PdCommand::{ForceNewPdCluster, RecoverPd, RemoveFailedStores, StartPd};

    match (before, next) {
        (Request::Command(before), Request::Command(next)) => continues_commands(before, next),
        // A command, then the wait for its effect.
        (Request::Command(before), Request::Wait(Wait::Until { condition, .. })) => matches!(
            (before, condition),
            (SetTiflashReplica { count: 0, .. }, NoLearners(_))
                | (Pd(PdCommand::AddOperator(_)), Within(ClusterMeasure::Operators, _))
                | (Tiup(_), TiupFinished)
                | (StartStores(_), Running(_))
                | (Pd(RemoveFailedStores { .. }), RecoveryFinished)
        ),
        // A wait, then the command that needed it.
        (Request::Wait(Wait::Until { condition, .. }), Request::Command(next)) => matches!(
            (condition, next),
            (NoLearners(_), SetTiflashReplica { .. } | ChangeTiflashReplicas(_))
                | (Within(ClusterMeasure::Operators, _), Pd(PdCommand::AddOperator(_)))
                | (TiupFinished, Tiup(_))
                | (Running(_), Machine(Restart(_)))
                | (_, Pd(RemoveFailedStores { .. }))
        ),
        // Waits for the learners of several tables to be gone.
        (Request::Wait(Wait::Until { condition, .. }), Request::Wait(Wait::Until { .. })) => {
            matches!(condition, NoLearners(_))
        }
        // Fixed pauses around restarts.
        (
            Request::Command(Pd(StartPd | ForceNewPdCluster) | Machine(Restart(_))),
            Request::Wait(Wait::For(_)),
        )
        | (Request::Wait(Wait::For(_)), Request::Command(Machine(Restart(_)) | Pd(RecoverPd))) => {
            true
        }
        _ => false,
    }
}

/// Whether two commands in a row belong to one action: they are the steps of one procedure, or the
/// same command for several targets.
fn continues_commands(before: &Command, next: &Command) -> bool {
    use Command::{Delay, Heal, LoseDisk, Machine, Pd, StartStores, StopStores};
    use MachineCommand::{FillDisk, MountDisks, ResizeDisk};
    use PdCommand::{
        CancelDeleteStore, DeleteStore, ForceNewPdCluster, RebuildPd, RecoverPd,
        RemoveFailedStores, RemoveTombstone, StartMembers, StartPd, StopMembers, StopPd,
    };
    let removes_peer = |command: &Command| {
        matches!(command, Pd(PdCommand::AddOperator(AddOperator::RemovePeer { .. })))
    };
    let sets_table_replicas = |command: &Command| {
        command.tiflash_change().is_some_and(|change| matches!(change.scope, TableScope::Table(_)))
    };
    let frees_disk = |command: &Command| {
        matches!(command, Machine(FillDisk { percent: 0, .. } | ResizeDisk { .. }))
    };

    let is_next_step = matches!(
        (before, next),
        (StopStores(_), LoseDisk(_) | Pd(StopMembers(_) | RecoverPd))
            | (Pd(RecoverPd | RebuildPd { .. }), Pd(StopPd))
            | (StartStores(_), Pd(StartMembers(_)))
            | (Pd(StopPd), Pd(StartPd))
            | (Heal(_), Delay { .. })
            | (Pd(StopMembers(_)), Pd(ForceNewPdCluster))
            | (Pd(RemoveTombstone) | Machine(MountDisks(_)), StartStores(_))
            | (Pd(CancelDeleteStore(_)), Pd(RemoveFailedStores { .. }))
    );
    let is_next_table = sets_table_replicas(before) && sets_table_replicas(next);
    let is_next_target = is_next_table
        || matches!(
            (before, next),
            (Heal(_), Heal(_))
                | (Delay { .. }, Delay { .. })
                | (Pd(DeleteStore(_)), Pd(DeleteStore(_)))
                | (Pd(CancelDeleteStore(_)), Pd(CancelDeleteStore(_)))
        );
    is_next_step
        || is_next_target
        || (removes_peer(before) && removes_peer(next))
        || (frees_disk(before) && frees_disk(next))
}

pub(super) fn command_request(command: impl Into<Command>) -> Request {
    Request::Command(command.into())
}

/// The IDs of the stores that satisfy `predicate`, or `None` if no store does.
pub(super) fn matching_stores(
    view: &ClusterView,
    predicate: impl Fn(&StoreView) -> bool,
) -> Option<Vec<StoreId>> {
    let matching = view.matrix.stores.iter().filter(|store| predicate(store));
    let ids: Vec<_> = matching.map(|store| store.id).collect();
    if ids.is_empty() { None } else { Some(ids) }
}

/// The number of TiFlash stores, also those that are out of service.
pub(super) fn tiflash_store_count(view: &ClusterView) -> u64 {
    view.matrix.stores.iter().filter(|store| store.engine == Engine::TiFlash).count() as u64
}

pub(super) fn stop_stores(view: &ClusterView, ids: Vec<StoreId>, lang: Lang) -> QuickAction {
    let label = text!(lang, "choice-stop", stores = zone_or_store_names(view, &ids, lang));
    QuickAction::from_command(label, ActionKind::Switch, Command::StopStores(ids))
}

pub(super) fn start_stores(view: &ClusterView, ids: Vec<StoreId>, lang: Lang) -> QuickAction {
    let label = text!(lang, "choice-start", stores = zone_or_store_names(view, &ids, lang));
    QuickAction::from_command(label, ActionKind::Switch, Command::StartStores(ids))
}

/// The action of the on/off switch on a store card: starts the stores if they are stopped, and
/// stops them otherwise. The stores of one card are all in the same state. The card of a whole zone
/// also stands for its members of PD.
pub fn toggle_stores(view: &ClusterView, ids: &[StoreId], lang: Lang) -> Option<QuickAction> {
    let first = view.matrix.store(*ids.first()?)?;
    let is_off = first.is_stopped() && !first.waits_for_pd();
    let group = if ids.len() > 1 { view.matrix.group_of_exactly(ids) } else { None };
    Some(match group {
        Some(group) if is_off => start_group(view, group, ids.to_vec(), lang),
        Some(group) if !first.waits_for_pd() => fail_group(view, group, lang),
        None if is_off => start_stores(view, ids.to_vec(), lang),
        Some(_) | None => stop_stores(view, ids.to_vec(), lang),
    })
}

/// The action that ends the delays and message faults on a store's links. Cut links stay cut.
pub fn restore_links(view: &ClusterView, store: StoreId, lang: Lang) -> Option<QuickAction> {
    let node = Node::Store(store);
    let unreliable = view.matrix.faulty_links.iter().filter(|link| link.fault != LinkFault::Cut);
    let other_ends: Vec<Node> = unreliable
        .filter_map(|link| match link.ends {
            (end, other) | (other, end) if end == node => Some(other),
            _ => None,
        })
        .collect();
    if other_ends.is_empty() {
        return None;
    }
    let links = Links { from: vec![node], to: other_ends, both_ways: true };
    Some(QuickAction::from_command(
        text!(lang, "choice-restore-link"),
        ActionKind::Fail,
        Command::Heal(Some(links)),
    ))
}

pub(super) fn restart_store(view: &ClusterView, id: StoreId, lang: Lang) -> QuickAction {
    let label = text!(lang, "choice-restart", stores = zone_or_store_names(view, &[id], lang));
    QuickAction::from_command(
        label,
        ActionKind::Switch,
        Command::Machine(MachineCommand::Restart(vec![id])),
    )
}

/// The action that stops the running stores and PD members of a zone.
pub(super) fn fail_zone(view: &ClusterView, zone: &str, lang: Lang) -> Option<QuickAction> {
    // Stores without a zone label have the empty zone, which is no zone to fail.
    (!zone.is_empty()).then(|| fail_group(view, &view.matrix.zone_group(zone), lang))
}

/// The action that restores all cut links, or `None` if none is cut.
pub(super) fn reconnect(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    // The links of stopped stores are restored too, or they would still be cut when those return.
    let blocking = view.matrix.faulty_links.iter().filter(|link| link.fault.is_blocking());
    let groups = group_links(blocking.map(|link| link.ends).collect(), true);
    if groups.is_empty() {
        return None;
    }
    let requests = heal_requests(view, groups);
    Some(QuickAction::new(text!(lang, "choice-reconnect"), ActionKind::Fail, requests))
}

/// The commands that end the faults of some links. A short delay is no fault, and stays.
pub(super) fn heal_requests(view: &ClusterView, groups: Vec<Links>) -> Vec<Request> {
    let joins = |links: &Links, from: &Node, to: &Node| {
        let leads = |from, to| links.from.contains(from) && links.to.contains(to);
        leads(from, to) || (links.both_ways && leads(to, from))
    };
    let mut requests: Vec<Request> =
        groups.iter().map(|links| command_request(Command::Heal(Some(links.clone())))).collect();

    // `heal` also ends the delay of a link, which therefore has to be set again. `faults` lists
    // each link by itself.
    for fault in view.matrix.faults.iter() {
        if let Fault::Delay(links, by_ms @ ..LONG_DELAY_MS) = fault
            && groups.iter().any(|group| {
                let (from, to) = (&links.from[0], &links.to[0]);
                joins(group, from, to) || (links.both_ways && joins(group, to, from))
            })
        {
            requests.push(command_request(Command::Delay { links: links.clone(), by_ms: *by_ms }));
        }
    }
    requests
}

/// The action that stops PD if all its members are running, and starts it otherwise.
pub(super) fn toggle_pd(view: &ClusterView, lang: Lang) -> QuickAction {
    if view.pd.are_all_members_running() {
        QuickAction::from_command(text!(lang, "choice-stop-pd"), ActionKind::Pd, PdCommand::StopPd)
    } else {
        QuickAction::from_command(start_pd_label(view, lang), ActionKind::Pd, PdCommand::StartPd)
    }
}

/// "Start PD", or the name of its only stopped member.
pub(super) fn start_pd_label(view: &ClusterView, lang: Lang) -> String {
    let members = view.pd.members.iter();
    let stopped: Vec<_> = members.filter(|member| member.role == MemberRole::Stopped).collect();
    match stopped[..] {
        [only] if view.pd.members.len() > 1 => text!(lang, "choice-start", stores = only.name),
        _ => text!(lang, "choice-start-pd"),
    }
}

/// The action that stops PD's leader or, if there is none, the first running member.
pub(super) fn stop_pd_member(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    // `false` sorts first, so the leader is the minimum if there is one.
    let member =
        view.pd.running_members().min_by_key(|member| member.role != MemberRole::Leader)?;
    let label = text!(lang, "choice-stop-pd-member", member = member.name);
    Some(QuickAction::from_command(label, ActionKind::Pd, PdCommand::StopMembers(vec![member.id])))
}

/// Whether the cluster has a fault of the kind that unsafe recovery repairs: a Region without its
/// majority, or rows that have lost their Region.
pub(super) fn may_need_recovery(view: &ClusterView) -> bool {
    !view.matrix.has_majorities() || view.findings.get(Code::RowsWithoutRegion).is_some()
}

/// The action that runs unsafe recovery to remove the stopped stores. `None` if none is stopped.
pub(super) fn unsafe_recovery(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    if !view.matrix.stores.iter().any(StoreView::is_stopped) {
        return None;
    }
    let mut requests = Vec::new();

    // PD refuses the recovery until it considers the failed stores disconnected.
    let not_yet_disconnected = matching_stores(view, |store| {
        store.is_stopped()
            && matches!(store.pd_status, StatusInPd::Known(StoreStatus::Up | StoreStatus::Offline))
    });
    if let Some(ids) = not_yet_disconnected {
        let condition = Condition::Disconnected(ids);
        requests.push(Request::Wait(Wait::Until { condition, at_most_ms: MINUTE }));
    }

    // Name the stopped stores that PD has a record of. If there is none, let PD detect them.
    let known_to_pd =
        matching_stores(view, |store| store.is_stopped() && store.pd_status != StatusInPd::Unknown);
    requests.push(command_request(PdCommand::RemoveFailedStores {
        auto_detect: known_to_pd.is_none(),
        stores: known_to_pd.unwrap_or_default(),
        timeout_s: None,
        options: sim::RecoveryOptions::default(),
    }));
    Some(QuickAction::new(text!(lang, "choice-recover"), ActionKind::Recovery, requests))
}

/// The tables that the action bar's TiFlash actions change: those that have TiFlash replicas, or
/// else those that had some earlier, or else all.
pub(super) fn tiflash_tables(view: &ClusterView) -> Vec<&TableView> {
    let present: Vec<_> = view.tables.iter().filter(|table| table.wants_tiflash()).collect();
    if !present.is_empty() {
        return present;
    }
    let former: Vec<_> = view.tables.iter().filter(|table| table.has_had_tiflash).collect();
    if former.is_empty() { view.tables.iter().collect() } else { former }
}

/// A name for a set of tables: a few by their names, and more by their number. The database is left
/// out unless another table has the same name.
fn tables_name(view: &ClusterView, tables: &[&TableView], lang: Lang) -> String {
    if tables.len() > MAX_NAMED_TABLES {
        return text!(lang, "picture-tables", count = tables.len());
    }
    let name = |table: &&TableView| {
        let namesakes = view.tables.iter().filter(|other| other.short_name() == table.short_name());
        if namesakes.count() > 1 { table.name.to_string() } else { table.short_name().to_owned() }
    };
    lang.list(&tables.iter().map(name).collect::<Vec<_>>())
}

fn set_tiflash_request(table: &TableView, count: u64) -> Request {
    command_request(Command::SetTiflashReplica { table: table.name.to_string(), count })
}

/// The action that sets the TiFlash replica count of some tables.
pub(super) fn set_tiflash(
    view: &ClusterView,
    tables: &[&TableView],
    count: u64,
    lang: Lang,
) -> QuickAction {
    let requests = tables.iter().map(|table| set_tiflash_request(table, count)).collect();
    let label = text!(lang, "choice-tiflash-for", count, tables = tables_name(view, tables, lang));
    let lacks_stores = count > usable_store_count(view, Engine::TiFlash);
    QuickAction::new(label, ActionKind::Tiflash, requests)
        .disabled_if(lacks_stores, lang.text("disabled-few-tiflash"))
}

/// The action that sets 0 TiFlash replicas and immediately sets each table's count again, as far as
/// the remaining stores allow. The operator in tikv#18440 did that. `None` if no replica could be
/// set again.
pub(super) fn reset_tiflash(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    let tables: Vec<_> = view.tables.iter().filter(|table| table.replica_count > 0).collect();
    let store_count = usable_store_count(view, Engine::TiFlash);
    if tables.is_empty() || store_count == 0 {
        return None;
    }

    let mut requests: Vec<_> = tables.iter().map(|table| set_tiflash_request(table, 0)).collect();
    for table in &tables {
        requests.push(set_tiflash_request(table, table.replica_count.min(store_count)));
    }
    let names = tables_name(view, &tables, lang);
    let label = if tables.iter().all(|table| table.replica_count > store_count) {
        text!(lang, "choice-tiflash-fewer", tables = names, count = store_count)
    } else {
        text!(lang, "choice-tiflash-again", tables = names)
    };
    Some(QuickAction::new(label, ActionKind::Tiflash, requests))
}

/// The action that adds `count` stores to the last zone that has a running store.
pub(super) fn add_stores(
    view: &ClusterView,
    engine: Engine,
    count: u64,
    lang: Lang,
) -> QuickAction {
    let stores = &view.matrix.stores;
    let zone_label = &view.matrix.zone_label;
    let neighbor = stores.iter().rfind(|store| !store.is_stopped() && !store.zone.is_empty());

    // The new IDs follow the engine's highest ID, skipping those that the other engine uses.
    let same_engine = stores.iter().filter(|store| store.engine == engine);
    let highest_id = same_engine.map(|store| store.id.0).max().unwrap_or(0);
    let free_ids = (highest_id + 1..).map(StoreId).filter(|id| view.matrix.store(*id).is_none());
    let new_stores = free_ids.take(count as usize).map(|id| StoreMeta {
        id,
        engine,
        address: StoreMeta::default_address(id, engine),
        labels: neighbor.iter().map(|store| (zone_label.clone(), store.zone.clone())).collect(),
    });

    let label = text!(lang, "choice-add", count, engine = engine.name());
    QuickAction::from_command(label, ActionKind::Scale, Command::AddStores(new_stores.collect()))
}

/// The action that rebuilds PD without its store records. It then restarts the running stores, so
/// that they register again. `None` if no store is running.
pub(super) fn lose_store_records(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    let requests = pd_recover_requests(view, PdCommand::RecoverPd, None)?;
    let action = QuickAction::new(text!(lang, "choice-lose-records"), ActionKind::Pd, requests);
    Some(action.disabled_if(!view.pd.is_serving, lang.text("disabled-pd-silent")))
}

/// A command of `pd-recover`, and the restarts that have to follow it. The store `left_out` is
/// not restarted. `None` if no other store runs.
pub(super) fn pd_recover_requests(
    view: &ClusterView,
    command: PdCommand,
    left_out: Option<StoreId>,
) -> Option<Vec<Request>> {
    let running = matching_stores(view, |store| !store.is_stopped() && Some(store.id) != left_out)?;
    Some(vec![
        // As on a real cluster, PD has to be restarted after `pd-recover`.
        command_request(command),
        command_request(PdCommand::StopPd),
        command_request(PdCommand::StartPd),
        // Give PD time to elect a leader.
        Request::Wait(Wait::For(LEASE_MS + SECOND)),
        command_request(Command::Machine(MachineCommand::Restart(running))),
    ])
}

/// The action that removes the destroyed learners of `table`, or of all tables, from their Regions.
pub(super) fn remove_dead_learners(
    view: &ClusterView,
    table: Option<TableId>,
    lang: Lang,
) -> Option<QuickAction> {
    let in_table = dead_learners(view).filter(|(row, _)| table.is_none() || row.table_id == table);
    let mut learners: Vec<_> = in_table.map(|(row, store)| (row.region, store)).collect();
    // PD runs one operator per Region at a time, so remove only each Region's first dead learner.
    learners.dedup_by_key(|(region, _)| *region);
    if learners.is_empty() {
        return None;
    }

    let remove_peer = |(region, store)| command_request(AddOperator::RemovePeer { region, store });
    let requests = learners.into_iter().map(remove_peer).collect();
    let label = text!(lang, "choice-remove-learners");
    // Only for the cluster of `view` (index 0): in another one, the same stores may hold working
    // replicas.
    Some(QuickAction {
        only_cluster: Some(0),
        ..QuickAction::new(label, ActionKind::Region, requests)
    })
}

/// The action that writes one row to a Region. An application needs a timestamp from PD for that.
pub(super) fn write_row(view: &ClusterView, region: RegionId, lang: Lang) -> QuickAction {
    let put = TikvTest::Request { region, request: ClientRequest::Put };
    QuickAction::from_command(
        text!(lang, "choice-write"),
        ActionKind::Write,
        Command::TikvTest(put),
    )
    .disabled_if(!view.pd.gives_timestamps, lang.text("disabled-pd-silent"))
}

/// The Region that a request writes one row to.
pub fn written_region(request: &Request) -> Option<RegionId> {
    let Request::Command(Command::TikvTest(TikvTest::Request { region, request })) = request else {
        return None;
    };
    (*request == ClientRequest::Put).then_some(*region)
}
