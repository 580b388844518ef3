//! What a [`Repair`] is called, on the filled button, in menus and in "What helps".

use commands::Request;
use diagnosis::cure::deploy::DeployTask;
use diagnosis::simulated::PlayableCure;
use diagnosis::words::{code_name, label_name};
use sim::command::MachineCommand;
use sim::health::Code;
use sim::location::{Labels, is_host_label, label_value};
use sim::sorted::SortedSet;
use sim::store::Engine;
use sim::{AddOperator, Command, PdCommand, StoreId};
use text::text;

use super::Repair;
use super::cures::{main_command, recovers};
use crate::state::cluster_view::short_table_name;
use crate::state::flags::StoreFault;
use crate::words::names::{table_names, zone_or_store_names};
use crate::{ClusterView, Lang};

impl Repair {
    pub fn label(&self, view: &ClusterView, lang: Lang) -> String {
        let name = |ids: &[StoreId]| zone_or_store_names(view, ids, lang);
        let is_unmounted = |id: &StoreId| {
            view.matrix
                .store(*id)
                .is_some_and(|store| store.faults.contains(&StoreFault::Unmounted))
        };
        match self {
            Repair::StartPd => start_pd_label(view, lang),
            Repair::RebuildPd => text!(lang, "choice-rebuild-pd"),
            Repair::RestartPdFromSurvivor => text!(lang, "choice-pd-from-survivor"),
            Repair::DeployPd => text!(lang, "choice-deploy-pd"),
            Repair::ReplacePdMembers(count) => text!(lang, "choice-replace-pd-members", count),
            Repair::Start(ids) if ids.iter().any(is_unmounted) => text!(lang, "choice-mount-disk"),
            Repair::Start(ids) => text!(lang, "choice-start", stores = name(ids)),
            Repair::Restart(ids) => text!(lang, "choice-restart", stores = name(ids)),
            Repair::Resume(ids) => text!(lang, "choice-resume", stores = name(ids)),
            Repair::ResumeApply(id) => text!(lang, "choice-resume-apply", store = name(&[*id])),
            Repair::FreeDisks(ids) => {
                text!(lang, "choice-free-disks-of", stores = name(ids), count = ids.len())
            }
            Repair::SpeedUpDisk(id) => text!(lang, "choice-speed-up-disk", store = name(&[*id])),
            Repair::Reconnect => text!(lang, "choice-reconnect"),
            Repair::RestoreLinks(_) => text!(lang, "choice-restore-link"),
            Repair::AddStores(engine, labels) => add_stores_label(*engine, labels, view, lang),
            Repair::Recover => text!(lang, "choice-recover"),
            Repair::LowerTiflashReplicas { tables, count } => {
                text!(lang, "choice-tiflash-for", count, tables = table_names(tables, lang))
            }
            Repair::Cure(cure) => cure_label(cure, view, lang),
        }
    }
}

/// Says so if each of the new stores is the first of its zone.
fn add_stores_label(engine: Engine, labels: &[Labels], view: &ClusterView, lang: Lang) -> String {
    let (count, engine) = (labels.len(), engine.name());
    let zone_label = &view.matrix.zone_label;
    let is_new = |zone: &&str| {
        !zone.is_empty() && view.matrix.stores.iter().all(|store| store.zone != *zone)
    };
    let zones = labels.iter().map(|labels| label_value(labels, zone_label));
    let new_zones: SortedSet<&str> = zones.filter(is_new).collect();
    if new_zones.len() < count || is_host_label(zone_label) {
        return text!(lang, "choice-add", count, engine);
    }
    text!(lang, "choice-add-in-new-zones", count, engine, kind = label_name(zone_label, lang))
}

/// "Start PD", or the name of the only member that can be started.
fn start_pd_label(view: &ClusterView, lang: Lang) -> String {
    let members = view.pd.members.iter();
    let stopped: Vec<_> = members.filter(|member| member.can_start).collect();
    match stopped[..] {
        [only] if view.pd.members.len() > 1 => text!(lang, "choice-start", stores = only.name),
        _ => text!(lang, "choice-start-pd"),
    }
}

/// The diagnosis gives a cure only steps, so it is named after the main one.
fn cure_label(cure: &PlayableCure, view: &ClusterView, lang: Lang) -> String {
    let name = |ids: &[StoreId]| zone_or_store_names(view, ids, lang);
    let tasks = || cure.steps.iter().filter_map(|step| step.task());
    // These cures are named after a later step, whichever command comes first.
    if tasks().any(|task| matches!(task, DeployTask::Reload(..))) {
        return text!(lang, "choice-reload");
    }
    if recovers(cure) {
        let upgrades = tasks().any(|task| matches!(task, DeployTask::Upgrade(_)));
        let key = if upgrades { "choice-upgrade-and-recover" } else { "choice-recover" };
        return lang.text(key).to_owned();
    }

    match (main_command(cure), cure.code) {
        (Command::Pd(PdCommand::StartPd), _) => start_pd_label(view, lang),
        (Command::StartStores(ids) | Command::Machine(MachineCommand::MountDisks(ids)), _) => {
            Repair::Start(ids.clone()).label(view, lang)
        }
        (Command::Machine(MachineCommand::Restart(ids)), _) => {
            text!(lang, "choice-restart", stores = name(ids))
        }
        (Command::Machine(MachineCommand::FillDisk { .. }), _) => {
            Repair::FreeDisks(freed_stores(cure)).label(view, lang)
        }
        (Command::Pd(PdCommand::SetHaltScheduling(_)), _) => {
            text!(lang, "choice-resume-scheduling")
        }
        (Command::Heal(_), _) => text!(lang, "choice-restore-link"),
        // Setting 0 replicas with more to follow is a reset: the replicas are set again afterwards.
        (Command::SetTiflashReplica { count: 0, .. }, _) if cure.requests.len() > 1 => {
            reset_label(cure, lang)
        }
        (Command::SetTiflashReplica { table, count }, _) => {
            text!(lang, "choice-tiflash-for", count, tables = short_table_name(table))
        }
        (Command::ChangeTiflashReplicas(change), _) => {
            let tables = short_table_name(change.scope.name());
            text!(lang, "choice-tiflash-for", count = change.count, tables)
        }
        (Command::Pd(PdCommand::AddOperator(_)), Code::DeadLearner) => {
            text!(lang, "choice-remove-learners")
        }
        (Command::Pd(PdCommand::AddOperator(AddOperator::RemovePeer { .. })), Code::DeadPeer) => {
            text!(lang, "choice-remove-members")
        }
        (Command::Pd(PdCommand::AddOperator(AddOperator::AddLearner { .. })), _) => {
            text!(lang, "choice-add-learners")
        }
        (
            Command::Pd(PdCommand::DeleteRegionStorage(_) | PdCommand::DeleteRegionCache(_)),
            Code::RegionRefused,
        ) => text!(lang, "choice-delete-stored-region"),
        (
            Command::Pd(PdCommand::RemoveEvictLeader | PdCommand::RemoveScheduler(_)),
            Code::EvictLeader,
        ) => text!(lang, "choice-remove-scheduler"),
        (Command::Pd(PdCommand::Set(_)), Code::LimitZero) => text!(lang, "choice-raise-limit"),
        (Command::Pd(PdCommand::CancelDeleteStore(_)), _) => text!(lang, "choice-cancel-scale-in"),
        (Command::Pd(PdCommand::DeleteStore(_)), _) => {
            text!(lang, "choice-give-up", stores = name(&cure.gives_up))
        }
        // An offline repair begins by marking the lost stores as destroyed.
        (Command::Pd(PdCommand::DestroyStore(_)), _) => text!(lang, "choice-recover"),
        (_, code) => text!(lang, "choice-cure", finding = code_name(code, lang)),
    }
}

/// The label of a cure that sets 0 TiFlash replicas, and then sets them again. It names the wait in
/// between, because the same two commands without that wait leave a dead learner in place.
fn reset_label(cure: &PlayableCure, lang: Lang) -> String {
    let is_wait = |request: &&Request| matches!(request, Request::Wait(_));
    let mut after_wait = cure.requests.iter().skip_while(|request| !is_wait(request));
    let sets_replicas = |request: &Request| {
        let Request::Command(command) = request else { return false };
        command.tiflash_change().is_some_and(|change| change.count > 0)
    };
    if after_wait.any(sets_replicas) {
        text!(lang, "choice-reset-tiflash-with-wait")
    } else {
        text!(lang, "choice-reset-tiflash")
    }
}

/// The stores whose disks a cure frees. Its finding may name none, as one about a table does.
fn freed_stores(cure: &PlayableCure) -> Vec<StoreId> {
    let mut stores = Vec::new();
    for request in &cure.requests {
        if let Request::Command(Command::Machine(MachineCommand::FillDisk { store, .. })) = request
        {
            stores.push(*store);
        }
    }
    stores
}
