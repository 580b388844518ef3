//! The commands and waits that carry out a [`Repair`].

use commands::{Condition, Request, Wait};
use sim::command::MachineCommand;
use sim::fault::{Fault, Links, Node};
use sim::ids::MINUTE;
use sim::location::Labels;
use sim::store::{Engine, StoreMeta, StoreStatus};
use sim::{Command, PdCommand, StoreId};

use super::{Repair, pd};
use crate::ClusterView;
use crate::state::cluster_view::{StatusInPd, StoreView};
use crate::state::flags::StoreFault;
use crate::state::links::{LONG_DELAY_MS, group_links};

impl Repair {
    /// Empty if the cluster has nothing for the repair to act on.
    pub fn requests(&self, view: &ClusterView) -> Vec<Request> {
        let machine = |command: MachineCommand| vec![command_request(Command::Machine(command))];
        match self {
            Repair::StartPd => pd::start_requests(view),
            Repair::RebuildPd => pd::cluster_id_requests(view),
            Repair::RestartPdFromSurvivor => pd::survivor_requests(view),
            Repair::DeployPd => vec![command_request(PdCommand::DeployPd)],
            Repair::ReplacePdMembers(_) => pd::replacement_requests(view),
            Repair::Start(stores) => start_requests(stores, view),
            Repair::Restart(stores) => machine(MachineCommand::Restart(stores.clone())),
            Repair::Resume(stores) => machine(MachineCommand::Resume(stores.clone())),
            Repair::ResumeApply(store) => machine(MachineCommand::ResumeApply(*store)),
            Repair::FreeDisks(stores) => stores
                .iter()
                .flat_map(|&store| machine(MachineCommand::FillDisk { store, percent: 0 }))
                .collect(),
            Repair::SpeedUpDisk(store) => {
                machine(MachineCommand::SlowDisk { store: *store, by_ms: 0 })
            }
            Repair::Reconnect => {
                // The links of stopped stores are restored too, or they would still be cut when
                // those return.
                let cut = view.matrix.faulty_links.iter().filter(|link| link.fault.is_blocking());
                heal_requests(view, group_links(cut.map(|link| link.ends).collect(), true))
            }
            Repair::RestoreLinks(links) => heal_requests(view, vec![links.clone()]),
            Repair::AddStores(engine, labels) => add_store_requests(view, *engine, labels),
            Repair::Recover => recovery_requests(view),
            Repair::LowerTiflashReplicas { tables, count } => {
                let lower = |table| Command::SetTiflashReplica { table, count: *count };
                tables.iter().map(|table| command_request(lower(table.to_string()))).collect()
            }
            Repair::Cure(cure) => pd::with_lost_nodes_replaced(&cure.requests, view),
        }
    }
}

pub(crate) fn command_request(command: impl Into<Command>) -> Request {
    Request::Command(command.into())
}

/// The IDs of the stores that satisfy `predicate`, or `None` if no store does.
pub(crate) fn matching_stores(
    view: &ClusterView,
    predicate: impl Fn(&StoreView) -> bool,
) -> Option<Vec<StoreId>> {
    let matching = view.matrix.stores.iter().filter(|store| predicate(store));
    let ids: Vec<_> = matching.map(|store| store.id).collect();
    if ids.is_empty() { None } else { Some(ids) }
}

fn start_requests(stores: &[StoreId], view: &ClusterView) -> Vec<Request> {
    let mut unmounted = stores.to_vec();
    unmounted.retain(|id| {
        view.matrix.store(*id).is_some_and(|store| store.faults.contains(&StoreFault::Unmounted))
    });

    let mut requests = Vec::new();
    if !unmounted.is_empty() {
        requests.push(command_request(Command::Machine(MachineCommand::MountDisks(unmounted))));
    }
    requests.push(command_request(Command::StartStores(stores.to_vec())));
    requests
}

/// The commands that end the faults of some links. A short delay is no fault, and stays.
fn heal_requests(view: &ClusterView, groups: Vec<Links>) -> Vec<Request> {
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

/// Unsafe recovery of the stopped stores. Empty if none is stopped.
fn recovery_requests(view: &ClusterView) -> Vec<Request> {
    let mut requests = Vec::new();
    if !view.matrix.stores.iter().any(StoreView::is_stopped) {
        return requests;
    }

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
    requests
}

/// Adds a store for each set of `labels`. One command can give its stores only one set.
fn add_store_requests(view: &ClusterView, engine: Engine, labels: &[Labels]) -> Vec<Request> {
    // The new IDs follow the engine's highest ID, skipping those that the other engine uses.
    let same_engine = view.matrix.stores.iter().filter(|store| store.engine == engine);
    let highest_id = same_engine.map(|store| store.id.0).max().unwrap_or(0);
    let free_ids = (highest_id + 1..).map(StoreId).filter(|id| view.matrix.store(*id).is_none());

    let mut stores = Vec::new();
    for (labels, id) in labels.iter().cloned().zip(free_ids) {
        stores.push(StoreMeta {
            id,
            engine,
            address: StoreMeta::default_address(id, engine),
            labels,
        });
    }
    let batches = stores.chunk_by(|store, next| store.labels == next.labels);
    batches.map(|batch| command_request(Command::AddStores(batch.to_vec()))).collect()
}
