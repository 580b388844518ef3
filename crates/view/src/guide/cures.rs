//! Turns the diagnosis's cures (the commands that repair a finding) into one-click actions.

#![warn(clippy::wildcard_enum_match_arm, reason = "cures decide what is run")]

use std::rc::Rc;

use commands::Request;
use diagnosis::cure::deploy::DeployTask;
use diagnosis::simulated::{PlayableCure, StoppedStores, playable_cures};
use sim::command::MachineCommand;
use sim::fault::Links;
use sim::file::{FileCommand, FileContent};
use sim::health::Code;
use sim::store::Engine;
use sim::{AddOperator, Cluster, Command, Millis, PdCommand, StoreId};
use text::text;

use super::allowed::ActionKind;
use super::quick_action::{self, QuickAction};
use crate::state::cluster_view::{TableView, short_table_name};
use crate::state::findings::Findings;
use crate::state::links::LinkFault;
use crate::words::names::zone_or_store_names;
use crate::{ClusterView, Lang};

/// How long cached cures stay valid. They expire because cures also depend on facts that no finding
/// shows, such as a heartbeat that PD has just received.
const CACHE_LIFETIME_MS: u64 = 10_000;

/// The cures for one cluster, cached between frames because a diagnosis looks at every Region.
#[derive(Default)]
pub struct CureCache {
    /// `None` before the first update.
    inputs: Option<CureInputs>,
    cures: Vec<PlayableCure>,
}

/// The state for which the cached cures were computed.
struct CureInputs {
    findings: Rc<Findings>,
    tables: Rc<[TableView]>,
    is_tiup_busy: bool,
    computed_at: Millis,
}

impl CureCache {
    /// Recomputes the cures if the findings, the tables or TiUP's activity have changed, or the
    /// cache is old.
    pub fn update(&mut self, cluster: &Cluster, view: &ClusterView) {
        let now = cluster.now();
        let is_tiup_busy = cluster.tiup().is_busy();
        let is_cache_valid = self.inputs.as_ref().is_some_and(|cached| {
            // The range also rejects a cache from the future, after the run has been rewound.
            let lifetime = cached.computed_at..cached.computed_at.after(CACHE_LIFETIME_MS);
            cached.findings == view.findings
                && cached.tables == view.tables
                && cached.is_tiup_busy == is_tiup_busy
                && lifetime.contains(&now)
        });
        if is_cache_valid {
            return;
        }

        let findings = Rc::clone(&view.findings);
        let tables = Rc::clone(&view.tables);
        self.inputs = Some(CureInputs { findings, tables, is_tiup_busy, computed_at: now });
        self.cures.clear();
        if !view.findings.faults.is_empty() {
            self.cures = playable_cures(cluster, StoppedStores::Return);
        }
    }

    /// Whether TiUP is carrying out a command.
    pub(super) fn is_tiup_busy(&self) -> bool {
        self.inputs.as_ref().is_some_and(|inputs| inputs.is_tiup_busy)
    }

    /// The actions for the cures that satisfy `predicate`, the most urgent first.
    pub(super) fn actions(
        &self,
        view: &ClusterView,
        predicate: fn(&PlayableCure) -> bool,
        lang: Lang,
    ) -> Vec<QuickAction> {
        let matching = self.cures.iter().filter(|cure| predicate(cure) && !is_outdated(cure, view));
        matching.map(|cure| action_for_cure(cure, view, lang)).collect()
    }
}

/// Whether a cure is for disks that have been freed already, which PD has yet to hear.
fn is_outdated(cure: &PlayableCure, view: &ClusterView) -> bool {
    let is_freed =
        |id: &StoreId| view.matrix.store(*id).is_some_and(|store| store.is_low_space_outdated);
    cure.code == Code::LowSpace && cure.stores.iter().all(is_freed)
}

/// The one-click action that carries out a cure.
pub(super) fn action_for_cure(cure: &PlayableCure, view: &ClusterView, lang: Lang) -> QuickAction {
    // Drop the final waits: the picture shows the progress, and they would delay the next action.
    let mut requests = cure.requests.clone();
    while let Some(Request::Wait(_)) = requests.last() {
        requests.pop();
    }

    if let Some(scale_out) = initial_scale_outs(cure, view, lang).into_iter().next() {
        // The cure's own scale-out commands need host names, and the simulation can add stores
        // without them. So only add the stores of the first engine; the next diagnosis offers the
        // rest of the cure.
        return scale_out;
    }

    let (label, kind) = label_and_kind(cure, view, lang);
    QuickAction::new(label, kind, requests)
}

/// The labels of the actions that carry out a cure. A scale-out has one label for each engine
/// whose stores it adds.
pub(super) fn labels_for_cure(cure: &PlayableCure, view: &ClusterView, lang: Lang) -> Vec<String> {
    let scale_outs = initial_scale_outs(cure, view, lang);
    if scale_outs.is_empty() {
        let (label, _) = label_and_kind(cure, view, lang);
        return vec![label];
    }
    scale_outs.into_iter().map(|action| action.label).collect()
}

/// If a cure begins with a scale-out, one action for each engine whose stores it adds. Otherwise
/// empty.
fn initial_scale_outs(cure: &PlayableCure, view: &ClusterView, lang: Lang) -> Vec<QuickAction> {
    // A scale-out begins by describing the new stores.
    let Command::File(FileCommand::Write(_, file)) = main_command(cure) else { return Vec::new() };
    let FileContent::Topology(stores) = file.as_ref() else { return Vec::new() };

    let mut actions = Vec::new();
    for engine in [Engine::TiKv, Engine::TiFlash] {
        let count = stores.iter().filter(|store| store.engine == engine).count();
        if count > 0 {
            actions.push(quick_action::add_stores(view, engine, count as u64, lang));
        }
    }
    actions
}

/// The first command of a cure, apart from the settings that it restores to prepare for the rest.
fn main_command(cure: &PlayableCure) -> &Command {
    let mut commands = cure.requests.iter().filter_map(|request| match request {
        Request::Command(command) => Some(command),
        Request::Query(_) | Request::Wait(_) => None,
    });
    let is_setting = |command: &&Command| {
        matches!(command, Command::Pd(PdCommand::Set(_) | PdCommand::SetHaltScheduling(_)))
    };
    let main = commands.clone().find(|command| !is_setting(command));
    main.or(commands.next()).expect("a cure has a command")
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

/// Whether a cure upgrades the cluster in order to run an unsafe recovery.
pub(super) fn upgrades_and_recovers(cure: &PlayableCure) -> bool {
    let is_recovery = |request: &Request| {
        matches!(request, Request::Command(Command::Pd(PdCommand::RemoveFailedStores { .. })))
    };
    cure.steps.iter().any(|step| matches!(step.task(), Some(DeployTask::Upgrade(_))))
        && cure.requests.iter().any(is_recovery)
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

fn is_any_cut(links: &Links, view: &ClusterView) -> bool {
    let is_cut = |from, to| view.matrix.link_fault(from, to) == Some(LinkFault::Cut);
    links.from.iter().any(|from| links.to.iter().any(|to| is_cut(*from, *to)))
}

/// The button label and the action kind for a cure, chosen by its main command.
#[expect(clippy::wildcard_enum_match_arm, reason = "rare cures share a label")]
fn label_and_kind(cure: &PlayableCure, view: &ClusterView, lang: Lang) -> (String, ActionKind) {
    let name = |ids: &[_]| zone_or_store_names(view, ids, lang);
    // A cure that reloads nodes is named after the reload, whichever command comes first.
    if cure.steps.iter().any(|step| matches!(step.task(), Some(DeployTask::Reload(..)))) {
        return (text!(lang, "choice-reload"), ActionKind::Switch);
    }

    if cure.requests.contains(&Request::Command(PdCommand::ForceNewPdCluster.into())) {
        return (text!(lang, "choice-pd-from-survivor"), ActionKind::Pd);
    }
    if upgrades_and_recovers(cure) {
        return (text!(lang, "choice-upgrade-and-recover"), ActionKind::Recovery);
    }

    match main_command(cure) {
        Command::Pd(PdCommand::StartPd) => {
            (quick_action::start_pd_label(view, lang), ActionKind::Pd)
        }
        Command::StartStores(ids) => {
            (text!(lang, "choice-start", stores = name(ids)), ActionKind::Switch)
        }
        Command::Machine(MachineCommand::Restart(ids)) => {
            (text!(lang, "choice-restart", stores = name(ids)), ActionKind::Switch)
        }
        Command::Pd(PdCommand::RebuildPd { .. }) => {
            (text!(lang, "choice-rebuild-pd"), ActionKind::Pd)
        }
        Command::Machine(MachineCommand::Resume(ids)) => {
            (text!(lang, "choice-resume", stores = name(ids)), ActionKind::Fail)
        }
        Command::Machine(MachineCommand::ResumeApply(id)) => {
            (text!(lang, "choice-resume-apply", store = name(&[*id])), ActionKind::Fail)
        }
        Command::Machine(MachineCommand::MountDisks(_)) => {
            (text!(lang, "choice-mount-disk"), ActionKind::Fail)
        }
        Command::Machine(MachineCommand::SlowDisk { store, .. }) => {
            (text!(lang, "choice-speed-up-disk", store = name(&[*store])), ActionKind::Fail)
        }
        Command::Machine(MachineCommand::FillDisk { .. }) => {
            let freed = freed_stores(cure);
            let label =
                text!(lang, "choice-free-disks-of", stores = name(&freed), count = freed.len());
            (label, ActionKind::Fail)
        }
        Command::AddStores(stores) => {
            let engine = stores[0].engine.name();
            (text!(lang, "choice-add", count = stores.len(), engine), ActionKind::Scale)
        }
        Command::Pd(PdCommand::SetHaltScheduling(_)) => {
            (text!(lang, "choice-resume-scheduling"), ActionKind::Scale)
        }
        Command::Heal(links) if links.as_ref().is_some_and(|links| is_any_cut(links, view)) => {
            (text!(lang, "choice-reconnect"), ActionKind::Fail)
        }
        Command::Heal(_) => (text!(lang, "choice-restore-link"), ActionKind::Fail),
        // Setting 0 replicas with more to follow is a reset: the replicas are set again afterwards.
        Command::SetTiflashReplica { count: 0, .. } if cure.requests.len() > 1 => {
            (reset_label(cure, lang), ActionKind::Tiflash)
        }
        Command::SetTiflashReplica { table, count } => {
            let tables = short_table_name(table);
            (text!(lang, "choice-tiflash-for", count, tables), ActionKind::Tiflash)
        }
        Command::ChangeTiflashReplicas(change) => {
            let tables = short_table_name(change.scope.name());
            (text!(lang, "choice-tiflash-for", count = change.count, tables), ActionKind::Tiflash)
        }
        Command::Pd(PdCommand::AddOperator(_)) if cure.code == Code::DeadLearner => {
            (text!(lang, "choice-remove-learners"), ActionKind::Region)
        }
        Command::Pd(PdCommand::AddOperator(AddOperator::RemovePeer { .. }))
            if cure.code == Code::DeadPeer =>
        {
            (text!(lang, "choice-remove-members"), ActionKind::Scale)
        }
        Command::Pd(PdCommand::AddOperator(AddOperator::AddLearner { .. })) => {
            (text!(lang, "choice-add-learners"), ActionKind::Scale)
        }
        Command::Pd(PdCommand::DeleteRegionStorage(_) | PdCommand::DeleteRegionCache(_))
            if cure.code == Code::RegionRefused =>
        {
            (text!(lang, "choice-delete-stored-region"), ActionKind::Scale)
        }
        Command::Pd(PdCommand::RemoveEvictLeader | PdCommand::RemoveScheduler(_))
            if cure.code == Code::EvictLeader =>
        {
            (text!(lang, "choice-remove-scheduler"), ActionKind::Scale)
        }
        Command::Pd(PdCommand::Set(_)) if cure.code == Code::LimitZero => {
            (text!(lang, "choice-raise-limit"), ActionKind::Scale)
        }
        Command::Pd(PdCommand::CancelDeleteStore(_)) => {
            (text!(lang, "choice-cancel-scale-in"), ActionKind::Scale)
        }
        Command::Pd(PdCommand::DeleteStore(_)) => {
            (text!(lang, "choice-give-up", stores = name(&cure.gives_up)), ActionKind::Scale)
        }
        // An offline repair begins by marking the lost stores as destroyed.
        Command::Pd(PdCommand::RemoveFailedStores { .. } | PdCommand::DestroyStore(_)) => {
            (text!(lang, "choice-recover"), ActionKind::Recovery)
        }
        _ => {
            let finding = diagnosis::words::code_name(cure.code, lang);
            (text!(lang, "choice-cure", finding), ActionKind::Scale)
        }
    }
}
