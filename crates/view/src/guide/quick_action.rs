//! Quick actions: the actions of free play that take one click, and the commands that each runs.
//!
//! Most functions here build one action from the cluster's current view, and return `None` if the
//! cluster has nothing for it to act on. Nothing runs until the user clicks.

use commands::{ClusterMeasure, Condition, Request, Wait};
use sim::command::MachineCommand;
use sim::fault::{Links, Node};
use sim::health::Code;
use sim::store::Engine;
use sim::tiup::TiupAction;
use sim::{
    AddOperator, ClientRequest, Command, PdCommand, RegionId, StoreId, TableId, TableScope,
    TikvTest,
};
use text::text;

use super::allowed::ActionKind;
use super::groups::{fail_group, start_group};
use crate::judgement::{Priority, Repair, dead_learners, usable_store_count};
pub(super) use crate::judgement::{command_request, matching_stores, pd_recover_requests};
use crate::state::cluster_view::{MemberRole, TableView};
use crate::state::links::LinkFault;
use crate::words::names::{store_hosts, zone_or_store_names};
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

    /// The action that carries out a repair. `None` if the cluster has nothing for it to act on.
    pub(super) fn from_repair(
        repair: &Repair,
        view: &ClusterView,
        lang: Lang,
    ) -> Option<QuickAction> {
        // Final waits would delay the next action, and the picture shows the progress.
        let mut requests = repair.requests(view);
        while let Some(Request::Wait(_)) = requests.last() {
            requests.pop();
        }
        let kind = if repair.priority() == Priority::Recovery {
            ActionKind::Recovery
        } else if matches!(repair, Repair::RestartPdFromSurvivor | Repair::ReplacePdMembers(_)) {
            ActionKind::Pd
        } else {
            requests.iter().find_map(ActionKind::from_request)?
        };
        (!requests.is_empty()).then(|| QuickAction::new(repair.label(view, lang), kind, requests))
    }
}

/// Whether `next` belongs to the same quick action as `before`, which it directly follows.
///
/// A saved run has only the requests, so Undo and the timeline use this to regroup them into
/// actions. The pairs listed here are those that occur within a quick action or a cure.
pub fn continues_action(before: &Request, next: &Request) -> bool {
    use Command::{ChangeTiflashReplicas, Machine, Pd, SetTiflashReplica, StartStores, Tiup};
    use Condition::{NoLearners, PdHasLeader, RecoveryFinished, Running, TiupFinished, Within};
    use MachineCommand::Restart;
    use PdCommand::{
        ForceNewPdCluster, ForceNewPdClusterOn, RecoverPd, RemoveFailedStores, StartMembers,
        StartPd,
    };

    match (before, next) {
        (Request::Command(before), Request::Command(next)) => continues_commands(before, next),
        // A command, then the wait for its effect.
        (Request::Command(before), Request::Wait(Wait::Until { condition, .. })) => matches!(
            (before, condition),
            (SetTiflashReplica { count: 0, .. }, NoLearners(_))
                | (Pd(PdCommand::AddOperator(_)), Within(ClusterMeasure::Operators, _))
                | (Tiup(_), TiupFinished)
                | (StartStores(_), Running(_))
                | (Pd(ForceNewPdClusterOn(_) | StartMembers(_)), PdHasLeader)
                | (Pd(RemoveFailedStores { .. }), RecoveryFinished)
        ),
        // A wait, then the command that needed it.
        (Request::Wait(Wait::Until { condition, .. }), Request::Command(next)) => matches!(
            (condition, next),
            (NoLearners(_), SetTiflashReplica { .. } | ChangeTiflashReplicas(_))
                | (Within(ClusterMeasure::Operators, _), Pd(PdCommand::AddOperator(_)))
                | (PdHasLeader, Pd(RecoverPd) | Tiup(_))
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
            Request::Command(
                Pd(StartPd | StartMembers(_) | ForceNewPdCluster) | Machine(Restart(_)),
            ),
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
    use Command::{AddStores, Delay, Heal, LoseDisk, Machine, Pd, StartStores, StopStores};
    use MachineCommand::{FillDisk, Lose, MountDisks, ResizeDisk};
    use PdCommand::{
        CancelDeleteStore, DeleteMember, DeleteStore, ForceNewPdCluster, ForceNewPdClusterOn,
        LoseMemberMachines, RebuildPd, RecoverPd, RemoveFailedStores, RemoveTombstone,
        StartMembers, StartPd, StopMembers, StopPd,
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
    let replaces_nodes = |command: &Command| match command {
        Command::Tiup(tiup) => {
            matches!(tiup.action, TiupAction::ScaleIn { force: true } | TiupAction::ScaleOutPd(_))
        }
        _ => matches!(command, Pd(DeleteMember(_))),
    };

    let is_next_step = matches!(
        (before, next),
        (StopStores(_), LoseDisk(_) | Pd(StopMembers(_) | ForceNewPdClusterOn(_) | RecoverPd))
            | (Pd(RecoverPd | RebuildPd { .. }), Pd(StopPd))
            | (StartStores(_), Pd(StartMembers(_)))
            | (Machine(Lose(_)), Pd(LoseMemberMachines(_)))
            | (Pd(StopPd), Pd(StartPd | StartMembers(_)))
            | (Heal(_), Delay { .. })
            | (Pd(StopMembers(_)), Pd(ForceNewPdCluster | ForceNewPdClusterOn(_)))
            | (Pd(RemoveTombstone) | Machine(MountDisks(_)), StartStores(_))
            | (Pd(CancelDeleteStore(_)), Pd(RemoveFailedStores { .. }))
    );
    let is_next_table = sets_table_replicas(before) && sets_table_replicas(next);
    // Stores with different labels take a command each.
    let is_next_zone = matches!((before, next), (AddStores(first), AddStores(second))
        if first[0].engine == second[0].engine && first[0].labels != second[0].labels);
    let is_next_target = is_next_table
        || is_next_zone
        || matches!(
            (before, next),
            (Heal(_), Heal(_))
                | (Delay { .. }, Delay { .. })
                | (Pd(DeleteStore(_)), Pd(DeleteStore(_)))
                | (Pd(CancelDeleteStore(_)), Pd(CancelDeleteStore(_)))
        );
    is_next_step
        || is_next_target
        || (replaces_nodes(before)
            && matches!(next, Command::Tiup(_) | StartStores(_) | Pd(DeleteMember(_))))
        || (removes_peer(before) && removes_peer(next))
        || (frees_disk(before) && frees_disk(next))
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

/// The action that starts PD's stopped members, or stops PD if it has none that can be started.
/// `None` if all members are lost.
pub(super) fn toggle_pd(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    QuickAction::from_repair(&Repair::StartPd, view, lang).or_else(|| {
        view.pd.running_members().next()?;
        let label = text!(lang, "choice-stop-pd");
        Some(QuickAction::from_command(label, ActionKind::Pd, PdCommand::StopPd))
    })
}

/// The action that stops PD's leader or, if there is none, the first running member.
pub(super) fn stop_pd_member(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    // `false` sorts first, so the leader is the minimum if there is one.
    let member =
        view.pd.running_members().min_by_key(|member| member.role != MemberRole::Leader)?;
    let name = store_hosts(view).naming(lang).pd_members(&[member.id]);
    let label = text!(lang, "choice-stop-pd-member", member = name);
    Some(QuickAction::from_command(label, ActionKind::Pd, PdCommand::StopMembers(vec![member.id])))
}

/// Whether the cluster has a fault of the kind that unsafe recovery repairs: a Region without its
/// majority, or rows that have lost their Region.
pub(super) fn may_need_recovery(view: &ClusterView) -> bool {
    !view.matrix.has_majorities() || view.findings.get(Code::RowsWithoutRegion).is_some()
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

/// The actions that add a TiKV store, and a TiFlash store.
pub(super) fn add_store_of_each_engine(view: &ClusterView, lang: Lang) -> Vec<QuickAction> {
    let add = |engine| QuickAction::from_repair(&Repair::add_store(engine, view), view, lang);
    [Engine::TiKv, Engine::TiFlash].into_iter().filter_map(add).collect()
}

/// The action that rebuilds PD without its store records. It then restarts the running stores, so
/// that they register again. `None` if no store is running.
pub(super) fn lose_store_records(view: &ClusterView, lang: Lang) -> Option<QuickAction> {
    let requests = pd_recover_requests(view, PdCommand::RecoverPd, None)?;
    let action = QuickAction::new(text!(lang, "choice-lose-records"), ActionKind::Pd, requests);
    Some(action.disabled_if(!view.pd.is_serving, lang.text("disabled-pd-silent")))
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
