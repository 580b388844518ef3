//! Recognizes the user's action from its commands, and says in a clause what was done.

use commands::link_clauses::cut_clause;
use sim::command::MachineCommand;
use sim::fault::{Links, Node};
use sim::store::{StoreMeta, StoreStatus};
use sim::tiup::{NodeSelector, TiupAction, TiupCommand, node_id};
use sim::{
    AddOperator, ClientRequest, Command, Event, EventKind, PdCommand, PdMemberId, RegionId,
    StoreId, TableId, TikvTest,
};
use text::text;

use super::other_commands;
use crate::state::cluster_view::{PdMember, StatusInPd, StoreView, TableView, TiupState};
use crate::words::names::{listed_stores, store_hosts, store_name};
use crate::{ClusterView, Lang};

/// An action, with the stores, Regions or tables that it has touched.
#[derive(Clone, Debug)]
pub(super) enum Action {
    Stop(Vec<StoreId>),
    LoseDisk(StoreId),
    /// Holds every store on the machines that are gone.
    LoseMachines(Vec<StoreId>),
    /// Cuts the links between one store and all other stores.
    Isolate(StoreId, CutDirection),
    CutLinks(Links),
    /// Freezes the processes of stores.
    Pause(Vec<StoreId>),
    ScaleInByForce(Vec<StoreId>),
    /// PD has stopped waiting for silent stores. This is the only action that is not the user's.
    MarkDown(Vec<StoreId>),
    /// Starts or resumes the processes of stores.
    Start(Vec<StoreId>),
    Restart(Vec<StoreId>),
    /// Restarts stores through TiUP, one at a time.
    Reload(Vec<StoreId>),
    /// Ends faults of links. Holds the store that all these links lead to, if there is one.
    RestoreLinks(Option<StoreId>),
    AddStores(Vec<StoreId>),
    ScaleIn(Vec<StoreId>),
    CancelScaleIn(StoreId),
    FillDisk {
        store: StoreId,
        percent: u64,
    },
    FreeDisk(Vec<StoreId>),
    StopPd,
    StartPd,
    PdMembers {
        ids: Vec<PdMemberId>,
        are_started: bool,
    },
    LosePdRecords,
    /// Gives a PD with empty disks the cluster's ID, and restarts PD and the stores.
    RebuildPd,
    /// Starts PD from this member, and replaces all others.
    RebuildPdFrom(PdMemberId),
    /// Removes the lost nodes, and adds members to PD.
    ReplacePdMembers,
    EraseTombstones,
    Recover,
    SetTiflashReplicas(Vec<TableId>),
    Write(RegionId),
    Split(RegionId),
    Merge {
        source: RegionId,
        target: RegionId,
    },
    TransferLeader(RegionId, StoreId),
    RemoveReplicas(Vec<(RegionId, StoreId)>),
    /// Adds or moves a replica of a Region.
    ChangeMembers(RegionId),
    /// Any other command of TiUP, with its verb.
    Tiup {
        verb: &'static str,
        state: TiupState,
    },
    Other(Command),
}

/// Which messages of an isolated store are lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CutDirection {
    Both,
    Outgoing,
    Incoming,
}

impl Action {
    /// The action whose commands are among `events`. `None` without a command.
    pub(super) fn from_events(events: &[Event], view: &ClusterView) -> Option<Action> {
        let commands: Vec<&Command> = events
            .iter()
            .filter_map(|event| match &event.kind {
                EventKind::Commanded(command) => Some(command),
                _ => None,
            })
            .collect();

        if let Some(action) = Action::from_member_repair(&commands) {
            return Some(action);
        }

        // Most procedures are named by their last command. These are named by an earlier one.
        Some(match commands.first()? {
            _ if commands.len() > 1 && commands.contains(&&Command::Pd(PdCommand::RecoverPd)) => {
                Action::LosePdRecords
            }
            Command::Pd(PdCommand::RebuildPd { .. }) if commands.len() > 1 => Action::RebuildPd,
            Command::StopStores(stores) if !matches!(commands.last()?, Command::LoseDisk(_)) => {
                Action::Stop(stores.clone())
            }
            Command::Machine(MachineCommand::Lose(stores)) => {
                Action::LoseMachines(stores_on_machines_of(stores, view))
            }
            // The commands that follow may only set the links' delays again.
            Command::Heal(_) => Action::RestoreLinks(store_on_all_healed_links(&commands)),
            Command::Tiup(command) => {
                let state = view.tiup;
                // A command that has failed says nothing about the stores that it names. But a
                // scale-in may fail after PD has taken it over, and then goes on.
                let has_effect = |action: &Action| match action {
                    Action::ScaleIn(stores) if are_all_leaving(stores, view) => true,
                    _ => state != TiupState::Failed,
                };
                let on_stores =
                    Action::from_tiup_command(command, &commands, view).filter(has_effect);
                on_stores.unwrap_or(Action::Tiup { verb: command.action.name(), state })
            }
            _ => Action::from_last_command(commands.last()?, &commands, view),
        })
    }

    /// The action that ends with `last`. Where an action repeats a command for several targets,
    /// these are collected from all its `commands`.
    pub(super) fn from_last_command(
        last: &Command,
        commands: &[&Command],
        view: &ClusterView,
    ) -> Action {
        match last {
            Command::StartStores(stores) | Command::Machine(MachineCommand::Resume(stores)) => {
                Action::Start(stores.clone())
            }
            Command::Machine(MachineCommand::Pause(stores)) => Action::Pause(stores.clone()),
            Command::Machine(MachineCommand::Restart(_)) => {
                Action::Restart(commands.iter().flat_map(|other| restarted_stores(other)).collect())
            }
            Command::LoseDisk(store) => Action::LoseDisk(*store),
            Command::Machine(MachineCommand::Lose(stores)) => {
                Action::LoseMachines(stores_on_machines_of(stores, view))
            }
            Command::AddStores(_) => {
                let added = commands.iter().flat_map(|other| added_stores(other));
                Action::AddStores(added.map(|store| store.id).collect())
            }
            Command::Cut(links) => match isolated_store(links, view) {
                Some((store, direction)) => Action::Isolate(store, direction),
                None => Action::CutLinks(links.clone()),
            },
            Command::Heal(_) => Action::RestoreLinks(store_on_all_healed_links(commands)),
            Command::Machine(MachineCommand::FillDisk { percent: 0, .. }) => {
                Action::FreeDisk(commands.iter().filter_map(|other| freed_store(other)).collect())
            }
            Command::Machine(MachineCommand::FillDisk { store, percent }) => {
                Action::FillDisk { store: *store, percent: *percent }
            }
            Command::SetTiflashReplica { .. } | Command::ChangeTiflashReplicas(_) => {
                Action::SetTiflashReplicas(changed_tables(commands, view))
            }
            Command::TikvTest(TikvTest::Request { region, request: ClientRequest::Put }) => {
                Action::Write(*region)
            }
            Command::Pd(command) => Action::from_pd_command(command, commands)
                .unwrap_or_else(|| Action::Other(last.clone())),
            _ => Action::Other(last.clone()),
        }
    }

    /// The action of several `commands` that give PD its lost members back.
    fn from_member_repair(commands: &[&Command]) -> Option<Action> {
        let [_, .., last] = commands else { return None };
        for command in commands {
            if let Command::Pd(PdCommand::ForceNewPdClusterOn(survivor)) = command {
                return Some(Action::RebuildPdFrom(*survivor));
            }
        }
        match last {
            Command::Tiup(TiupCommand { action: TiupAction::ScaleOutPd(_), .. }) => {
                Some(Action::ReplacePdMembers)
            }
            _ => None,
        }
    }

    /// The action of a TiUP command that names stores, and that is the first of `commands`.
    fn from_tiup_command(
        command: &TiupCommand,
        commands: &[&Command],
        view: &ClusterView,
    ) -> Option<Action> {
        let NodeSelector::At(nodes) = &command.nodes else { return None };
        let stores = stores_at(nodes, view);
        if stores.is_empty() {
            return None;
        }
        Some(match command.action {
            TiupAction::ScaleIn { force: false } => Action::ScaleIn(stores),
            TiupAction::ScaleIn { force: true } => Action::ScaleInByForce(stores),
            // A cure reloads each engine with a command of its own.
            TiupAction::Reload(rolling) if !rolling.skip_restart => Action::Reload(
                commands.iter().flat_map(|other| reloaded_stores(other, view)).collect(),
            ),
            _ => return None,
        })
    }

    fn from_pd_command(last: &PdCommand, commands: &[&Command]) -> Option<Action> {
        Some(match last {
            PdCommand::StopPd => Action::StopPd,
            PdCommand::StartPd => Action::StartPd,
            PdCommand::StopMembers(ids) | PdCommand::LoseMemberMachines(ids) => {
                Action::PdMembers { ids: ids.clone(), are_started: false }
            }
            PdCommand::StartMembers(ids) => {
                Action::PdMembers { ids: ids.clone(), are_started: true }
            }
            PdCommand::RemoveFailedStores { .. } => Action::Recover,
            PdCommand::RemoveTombstone => Action::EraseTombstones,
            PdCommand::DeleteStore(_) => {
                Action::ScaleIn(commands.iter().filter_map(|other| deleted_store(other)).collect())
            }
            PdCommand::DestroyStore(store) => Action::ScaleIn(vec![*store]),
            PdCommand::CancelDeleteStore(store) | PdCommand::UpStore(store) => {
                Action::CancelScaleIn(*store)
            }
            PdCommand::SplitRegion { region, .. } => Action::Split(*region),
            PdCommand::AddOperator(operator) => match *operator {
                AddOperator::TransferLeader { region, store } => {
                    Action::TransferLeader(region, store)
                }
                AddOperator::RemovePeer { .. } => Action::RemoveReplicas(
                    commands.iter().filter_map(|other| removed_replica(other)).collect(),
                ),
                AddOperator::AddLearner { region, .. }
                | AddOperator::AddPeer { region, .. }
                | AddOperator::TransferPeer { region, .. } => Action::ChangeMembers(region),
                AddOperator::MergeRegion { source, target } => Action::Merge { source, target },
            },
            _ => return None,
        })
    }

    /// The Region that the action is for, if it is for one.
    pub(super) fn region(&self) -> Option<RegionId> {
        match self {
            Action::Write(region)
            | Action::Split(region)
            | Action::Merge { target: region, .. }
            | Action::TransferLeader(region, _)
            | Action::ChangeMembers(region) => Some(*region),
            Action::RemoveReplicas(replicas) if replicas.len() == 1 => Some(replicas[0].0),
            _ => None,
        }
    }

    /// Like [`Action::clause`], but claims no result. "Recovery has finished" may be true of only
    /// one release, and "you ran unsafe recovery" is true of all.
    pub(super) fn clause_without_result(&self, view: &ClusterView, lang: Lang) -> String {
        let names = |ids: &[StoreId]| listed_stores(view, ids, lang);
        match self {
            Action::Start(ids) => text!(lang, "asked-start", stores = names(ids)),
            Action::Reload(ids) => text!(lang, "asked-reload", stores = names(ids)),
            Action::ScaleIn(ids) => text!(lang, "asked-scale-in", stores = names(ids)),
            Action::Recover => text!(lang, "asked-recovery"),
            Action::Merge { source, target } => text!(lang, "asked-merge", source, target),
            Action::ChangeMembers(region) => text!(lang, "asked-replica", region),
            Action::Tiup { verb, .. } => text!(lang, "asked-tiup", action = verb),
            _ => self.clause(view, lang),
        }
    }

    /// Says what was done, as a clause without a full stop.
    pub(super) fn clause(&self, view: &ClusterView, lang: Lang) -> String {
        let name = |id: &StoreId| store_name(view, *id, lang);
        let names = |ids: &[StoreId]| listed_stores(view, ids, lang);
        match self {
            Action::Stop(ids) => match failed_zone(ids, view) {
                Some(zone) => {
                    let kind = diagnosis::words::label_name(&view.matrix.zone_label, lang);
                    text!(lang, "done-zone-failed", kind, zone)
                }
                None => text!(lang, "done-stopped", stores = names(ids)),
            },
            Action::LoseDisk(id) => text!(lang, "done-lost-disk", store = name(id)),
            Action::LoseMachines(ids) => match failed_zone(ids, view) {
                Some(zone) if is_zone_lost(zone, view) => {
                    let kind = diagnosis::words::label_name(&view.matrix.zone_label, lang);
                    text!(lang, "done-zone-lost", kind, zone)
                }
                Some(_) | None => {
                    text!(lang, "done-lost-for-good", stores = names(ids), count = ids.len())
                }
            },
            Action::Isolate(id, CutDirection::Both) => {
                text!(lang, "done-isolated", store = name(id))
            }
            Action::Isolate(id, CutDirection::Outgoing) => {
                text!(lang, "done-muted", store = name(id))
            }
            Action::Isolate(id, CutDirection::Incoming) => {
                text!(lang, "done-deafened", store = name(id))
            }
            Action::MarkDown(ids) => text!(lang, "done-down", stores = names(ids)),
            Action::CutLinks(links) => {
                // The explanation begins with the lower ID, and would seem to name a second cut.
                let mut links = links.clone();
                if links.both_ways
                    && links.from.len() == 1
                    && links.to.len() == 1
                    && links.to < links.from
                {
                    std::mem::swap(&mut links.from, &mut links.to);
                }
                cut_clause(&links, &names, lang)
            }
            Action::Pause(ids) => text!(lang, "done-paused", stores = names(ids)),
            Action::ScaleInByForce(ids) => {
                text!(lang, "done-forced-out", stores = names(ids), count = ids.len())
            }
            Action::Start(ids) => {
                text!(lang, "done-started", stores = names(ids), count = ids.len())
            }
            Action::Restart(ids) | Action::Reload(ids) => {
                text!(lang, "done-restarted", stores = names(ids))
            }
            Action::RestoreLinks(Some(id)) => text!(lang, "done-reconnected", store = name(id)),
            Action::RestoreLinks(None) => text!(lang, "done-healed"),
            Action::AddStores(ids) => text!(lang, "done-added", stores = names(ids)),
            Action::ScaleIn(ids) => {
                text!(lang, "done-scale-in", stores = names(ids), count = ids.len())
            }
            Action::CancelScaleIn(id) => text!(lang, "done-scale-in-cancelled", store = name(id)),
            Action::FillDisk { store, percent } => {
                text!(lang, "done-disk-filled", store = name(store), percent)
            }
            Action::FreeDisk(ids) => {
                text!(lang, "done-disk-freed", stores = names(ids), count = ids.len())
            }
            Action::StopPd => text!(lang, "done-stopped", stores = "PD"),
            Action::StartPd => text!(lang, "done-started", stores = "PD", count = 1),
            Action::PdMembers { ids, are_started } => {
                let members = store_hosts(view).naming(lang).pd_members(ids);
                let mut named = view.pd.members.iter().filter(|member| ids.contains(&member.id));
                if *are_started {
                    text!(lang, "done-started", stores = members, count = ids.len())
                } else if named.any(PdMember::is_lost) {
                    text!(lang, "done-lost-for-good", stores = members, count = ids.len())
                } else {
                    text!(lang, "done-stopped", stores = members)
                }
            }
            Action::LosePdRecords => text!(lang, "done-records-lost"),
            Action::RebuildPd => text!(lang, "done-pd-rebuilt"),
            Action::RebuildPdFrom(survivor) => {
                text!(lang, "done-pd-rebuilt-from", member = view.pd_names.name(*survivor))
            }
            Action::ReplacePdMembers => text!(lang, "done-pd-members-replaced"),
            Action::EraseTombstones => text!(lang, "done-erase-tombstones"),
            Action::Recover => text!(lang, "done-recovered"),
            Action::SetTiflashReplicas(ids) => {
                let table = view.tables.iter().find(|table| ids.contains(&table.id));
                match table.map(TableView::wanted_replica_count) {
                    Some(count) => text!(lang, "done-tiflash", count),
                    None => text!(lang, "done-command"),
                }
            }
            Action::Write(region) => text!(lang, "done-write", region),
            Action::Split(region) => text!(lang, "done-split", region),
            Action::Merge { source, target } => text!(lang, "done-merge", source, target),
            Action::TransferLeader(region, id) => {
                text!(lang, "done-transfer", store = name(id), region)
            }
            Action::RemoveReplicas(replicas) => match &replicas[..] {
                [(_, id)] => text!(lang, "done-remove-one", store = name(id)),
                _ => text!(lang, "done-remove", count = replicas.len()),
            },
            Action::ChangeMembers(region) => text!(lang, "done-change", region),
            Action::Tiup { verb, state: TiupState::Running } => {
                text!(lang, "done-tiup-running", action = verb)
            }
            Action::Tiup { verb, state: TiupState::Finished } => {
                text!(lang, "done-tiup-ended", action = verb)
            }
            Action::Tiup { verb, state: TiupState::Failed } => {
                text!(lang, "done-tiup-failed", action = verb)
            }
            Action::Other(command) => other_commands::clause(command, view, lang),
        }
    }
}

/// Whether PD is scaling in all of the stores `ids`, or has finished that.
fn are_all_leaving(ids: &[StoreId], view: &ClusterView) -> bool {
    let is_leaving = |store: &StoreView| {
        matches!(store.pd_status, StatusInPd::Known(StoreStatus::Offline | StoreStatus::Tombstone))
    };
    ids.iter().all(|id| view.matrix.store(*id).is_some_and(is_leaving))
}

/// The zone of the stopped stores `ids`, if they are several and no store of that zone runs.
fn failed_zone<'a>(ids: &[StoreId], view: &'a ClusterView) -> Option<&'a str> {
    let zone = view.matrix.store(*ids.first()?)?.zone.as_str();
    let has_failed = view.matrix.stores.iter().all(|store| {
        if store.zone == zone { store.is_stopped() } else { !ids.contains(&store.id) }
    });
    (ids.len() > 1 && !zone.is_empty() && has_failed).then_some(zone)
}

fn is_zone_lost(zone: &str, view: &ClusterView) -> bool {
    view.matrix.stores.iter().all(|store| store.zone != zone || store.has_lost_machine)
}

/// The stores `ids`, and those that share a machine with one of them.
fn stores_on_machines_of(ids: &[StoreId], view: &ClusterView) -> Vec<StoreId> {
    let hosts: Vec<&str> =
        ids.iter().filter_map(|id| Some(view.matrix.store(*id)?.host())).collect();
    let on_hosts = view.matrix.stores.iter().filter(|store| hosts.contains(&store.host()));
    on_hosts.map(|store| store.id).collect()
}

/// The store that `links` separate from all other running stores, if there is one.
fn isolated_store(links: &Links, view: &ClusterView) -> Option<(StoreId, CutDirection)> {
    let (isolated, other_ends, one_way) = match (&links.from[..], &links.to[..]) {
        ([Node::Store(store)], to) => (*store, to, CutDirection::Outgoing),
        (from, [Node::Store(store)]) => (*store, from, CutDirection::Incoming),
        _ => return None,
    };
    let mut others = view.matrix.stores.iter().filter(|store| store.id != isolated);
    let is_cut_from_all =
        others.all(|store| store.is_stopped() || other_ends.contains(&Node::Store(store.id)));
    let direction = if links.both_ways { CutDirection::Both } else { one_way };
    is_cut_from_all.then_some((isolated, direction))
}

/// The only store that is an end of each link that the `commands` heal.
fn store_on_all_healed_links(commands: &[&Command]) -> Option<StoreId> {
    let mut pairs = Vec::new();
    for command in commands {
        let links = match command {
            Command::Heal(links) => links.as_ref()?,
            _ => continue,
        };
        for from in &links.from {
            pairs.extend(links.to.iter().map(|to| [*from, *to]));
        }
    }
    let mut common =
        pairs.first()?.iter().filter(|end| pairs.iter().all(|pair| pair.contains(end)));
    match (common.next(), common.next()) {
        (Some(Node::Store(store)), None) => Some(*store),
        _ => None,
    }
}

/// The stores with these node IDs of TiUP.
pub(super) fn stores_at(nodes: &[String], view: &ClusterView) -> Vec<StoreId> {
    let stores = view.matrix.stores.iter();
    let named = stores.filter(|store| nodes.contains(&node_id(store.engine, &store.address)));
    named.map(|store| store.id).collect()
}

/// The tables whose TiFlash replicas the `commands` set.
fn changed_tables(commands: &[&Command], view: &ClusterView) -> Vec<TableId> {
    let changes: Vec<_> = commands.iter().filter_map(|command| command.tiflash_change()).collect();
    let is_changed = |name: &str| changes.iter().any(|change| change.scope.contains(name));
    view.tables.iter().filter(|table| is_changed(&table.name)).map(|table| table.id).collect()
}

fn restarted_stores(command: &Command) -> Vec<StoreId> {
    let Command::Machine(MachineCommand::Restart(stores)) = command else { return Vec::new() };
    stores.clone()
}

fn reloaded_stores(command: &Command, view: &ClusterView) -> Vec<StoreId> {
    match command {
        Command::Tiup(TiupCommand {
            action: TiupAction::Reload(_),
            nodes: NodeSelector::At(nodes),
            ..
        }) => stores_at(nodes, view),
        _ => Vec::new(),
    }
}

fn freed_store(command: &Command) -> Option<StoreId> {
    let Command::Machine(MachineCommand::FillDisk { store, .. }) = command else { return None };
    Some(*store)
}

fn added_stores(command: &Command) -> &[StoreMeta] {
    if let Command::AddStores(stores) = command { stores } else { &[] }
}

fn deleted_store(command: &Command) -> Option<StoreId> {
    let Command::Pd(PdCommand::DeleteStore(store)) = command else { return None };
    Some(*store)
}

fn removed_replica(command: &Command) -> Option<(RegionId, StoreId)> {
    let Command::Pd(PdCommand::AddOperator(AddOperator::RemovePeer { region, store })) = command
    else {
        return None;
    };
    Some((*region, *store))
}
