//! The causes and cures for given-up stores that still run, or whose nodes are still deployed.

use cluster_snapshot::topology::NodeListing;
use cluster_snapshot::{Snapshot, UNNAMED_STORE};
use sim::StoreId;
use sim::health::log::LogMessage;
use sim::health::{Code, HealthFinding};
use sim::store::Engine;

use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{DeployTask, is_kubernetes};
use crate::cure::drafts::{CureDraft, CureKind};
use crate::cure::note::{NoteValue, note};
use crate::cure::region_list::RegionCondition;
use crate::facts::given_up::find_logged;
use crate::facts::last_copies::last_copy_risk;
use crate::facts::regions_on;
use crate::facts::stop_harm::has_healthy_majority;
use crate::facts::tombstone_logs::log_of_running_store;
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis, repair_obstacles};
use crate::recovery::give_up;

/// The name of a log that shows a store as given up, if PD's own answers do not show that.
pub(crate) fn log_as_only_evidence(context: ExplainContext<'_>, id: StoreId) -> Option<&str> {
    let ExplainContext { snapshot, facts, .. } = context;
    let is_named = facts.recovery.iter().any(|recovery| recovery.named_stores.contains(&id));
    let is_destroyed = snapshot.stores.get(&id).is_some_and(|store| store.is_destroyed);
    let demotion = snapshot.log_matches.iter().find(|line| line.demoted_store() == Some(id));
    let lines = demotion.or_else(|| find_logged(snapshot, LogMessage::RemovedOffline(id)))?;
    (!is_named && !is_destroyed).then_some(&lines.file)
}

/// Advises stopping the given-up stores that run, and names the Regions that depend on them by now.
pub(crate) fn explain_running_stores(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let stores = &observation.stores;
    Explanation::new(Prognosis::Stays)
        .because(causes_of_running_stores(context, stores))
        .cured_by(steps_to_stop(context.snapshot, stores))
}

/// Why these given-up `stores` run, and the Regions that lack a majority without them.
fn causes_of_running_stores(context: ExplainContext<'_>, stores: &[StoreId]) -> Vec<Cause> {
    let ExplainContext { snapshot, facts, .. } = context;
    let mut causes = Vec::new();
    for id in stores {
        let cause = cause_of_running(snapshot, *id);
        if !causes.contains(&cause) {
            causes.push(cause);
        }
    }
    if stores.iter().any(|id| !facts.given_up_stores.contains(id)) {
        causes.push(Cause::RunsWithoutNode);
    }
    if stores.iter().any(|id| log_as_only_evidence(context, *id).is_some()) {
        causes.push(Cause::RecoveryOnlyLogged);
    }

    let dependent =
        regions_on(facts, stores).filter(|region| !has_healthy_majority(facts, region, stores));
    let dependent: Vec<_> = dependent.map(|region_facts| region_facts.region.id).collect();
    if !dependent.is_empty() {
        causes.push(Cause::NeedGivenUpStores(dependent));
    }
    causes
}

/// The steps that stop these given-up `stores`. They have no gate: such stores must never run.
fn steps_to_stop(snapshot: &Snapshot, stores: &[StoreId]) -> Vec<PlannedCommand> {
    // An address that another store has taken would lead the command to that store.
    let has_own_address = |id: &&StoreId| {
        snapshot.stores.get(*id).is_some_and(|store| !snapshot.has_successor(store))
    };
    let (addressed, unaddressed): (Vec<StoreId>, Vec<StoreId>) =
        stores.iter().partition(has_own_address);

    // Even if TiUP's list lacks a node only because it was filtered, the stop on its host works.
    let is_forgotten =
        |id: &&StoreId| snapshot.node_listing(&snapshot.stores[*id]) >= NodeListing::MaybeUnlisted;
    let (forgotten, deployed): (Vec<StoreId>, Vec<StoreId>) =
        addressed.iter().partition(is_forgotten);

    let mut tasks = Vec::new();
    if !deployed.is_empty() {
        tasks.push(DeployTask::StopLost(deployed.clone()));
        if !is_kubernetes(snapshot) {
            tasks.push(DeployTask::Disable(deployed));
        }
    }
    tasks.extend(forgotten.into_iter().map(DeployTask::StopOnHost));
    let mut steps: Vec<_> = tasks.into_iter().map(|task| task.into_step(snapshot)).collect();
    if !unaddressed.is_empty() {
        let stores = NoteValue::short_list(&unaddressed);
        steps.push(PlannedCommand::by_hand(note!("step-stop-log-writer", stores)));
    }
    steps
}

/// How the files show that a running store was given up, or that a given-up one runs.
fn cause_of_running(snapshot: &Snapshot, id: StoreId) -> Cause {
    if snapshot.is_store_removed(id) {
        let own_log = log_of_running_store(snapshot, id);
        match log_of_running_store(snapshot, UNNAMED_STORE) {
            Some(log) if own_log.is_none() => Cause::SomeTombstoneRuns { log: log.to_owned() },
            Some(_) | None => Cause::RunsUnseenByPd,
        }
    } else if snapshot.stores[&id].is_destroyed {
        Cause::MarkedDestroyed(id)
    } else if let Some(lines) = find_logged(snapshot, LogMessage::RemovedOffline(id)) {
        Cause::GivenUpInLog { store: id, log: lines.file.clone() }
    } else {
        Cause::NamedByRecovery(id)
    }
}

/// Advises removing the nodes of given-up stores, which is the last step of giving them up.
pub(crate) fn explain_deployed_nodes(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    let danger = Cause::NodesMayReturn;
    // The removal deletes their data. It also waits for the cure of an outage or a failed recovery.
    let is_needed = last_copy_risk(facts, &observation.stores).is_some();
    if is_needed
        || repair_obstacles::has_outage(context)
        || context.has_finding(Code::RecoveryFailed)
    {
        let keep = Cause::KeepGivenUpData;
        return Explanation::new(Prognosis::WithOthers).because([keep, danger]);
    }

    let mut explanation = Explanation::new(Prognosis::Stays).because([danger]);
    let is_tiflash = |id: &StoreId| facts.engine(*id) == Some(Engine::TiFlash);
    if observation.stores.is_empty() || !observation.stores.iter().all(is_tiflash) {
        explanation.causes.push(Cause::CopyBeforeRemoval);
    }
    if observation.stores.is_empty() {
        let save = "pd-ctl store --state Tombstone > tombstones.json";
        return explanation.cured_by([PlannedCommand::SaveOutput(save.to_owned())]);
    }

    let gives_up = observation.stores.clone();
    let recovered = RegionCondition::MajorityWithout(gives_up.clone());
    let steps = give_up::removal_steps(snapshot, &gives_up, Vec::new(), &[], Some(recovered));
    explanation.with_draft(CureDraft { kind: CureKind::Resume, gives_up, steps })
}
