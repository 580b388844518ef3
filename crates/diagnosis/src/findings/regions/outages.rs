//! The causes and cures for Regions that cannot be read or written, and for unsafe recoveries that
//! do not end. Each `explain_` function handles one kind of *observation* of the health rules. It
//! returns the causes, a *prognosis* (whether the problem ends by itself) and the *cures*, which
//! are alternative lists of steps. The *plan* describes the unsafe recovery of the failed stores.

use std::collections::BTreeSet;

use sim::StoreId;
use sim::event::RecoveryStage;
use sim::health::log::LogMessage;
use sim::health::{Code, HealthFinding, PdMismatch, StoreRecordState};
use sim::store::{Engine, StoreStatus};

use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::drafts::{CureDraft, CureKind};
use crate::cure::note::note;
use crate::cure::region_list::RegionCondition;
use crate::cure::safeguards::Cure;
use crate::cure::shell;
use crate::cure::waits::StepWait;
use crate::facts::bugs;
use crate::facts::given_up::GivenUpStores;
use crate::facts::recovery_failure::RecoveryFailure;
use crate::findings::stores::readmit::readmit_steps;
use crate::findings::stores::silent_stores::{AfterStart, StartPlan};
use crate::findings::{Cause, ExplainContext, Explanation, Prognosis};
use crate::recovery::failure::{check_blockers_step, check_reports_step};
use crate::recovery::give_up;
use crate::recovery::steps::{recovery_draft, retry_step};
use crate::recovery::warning::PlanWarning;

/// Explains Regions without a majority. The first cure starts the failed stores again. The second,
/// an unsafe recovery, is only for the case that their data is lost.
pub(crate) fn explain_no_majority(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, plan, .. } = context;
    let returning = stores_that_can_return(context, observation);

    let mut explanation = Explanation::new(Prognosis::Stays);
    if context.regions_of(observation).any(|listed| context.facts.may_be_obsolete(listed.region)) {
        explanation.causes.push(Cause::LostOrObsolete);
    }
    if !plan.may_return.is_empty() {
        explanation
            .causes
            .push(Cause::PlanWarning(PlanWarning::MayReturn(plan.may_return.clone())));
    }
    if !plan.majority_in_doubt.is_empty() {
        let regions = plan.majority_in_doubt.clone();
        explanation.causes.push(Cause::PlanWarning(PlanWarning::MajorityInDoubt(regions)));
    }
    // Unless the files show why the stores are silent, they may still run and serve.
    let start = StartPlan::new(context, &returning);
    if !returning.is_empty() && !start.has_obstacles() {
        explanation.causes.push(Cause::MayStillServe);
    }

    // First cure: bring the stores back.
    let mistaken = tombstones_by_mistake(context, &observation.stores);
    if !mistaken.is_empty() {
        let steps = readmit_steps(context, &mistaken);
        let cause = Cause::TombstoneByMistake(mistaken);
        explanation = explanation.because([cause]).cured_by(steps).with_bug(&bugs::LIVE_TOMBSTONE);
    } else if !returning.is_empty() {
        // With tikv#19980, the running stores have blacklisted the stores that PD had no record of,
        // and need a restart before they connect to them again.
        let is_blacklisted =
            bugs::BLACKLIST.if_affects(snapshot).is_some() && !plan.may_return.is_empty();
        let after = match context.task_on_running_stores(Engine::TiKv, DeployTask::Restart) {
            Some(restart) if is_blacklisted => AfterStart::Then(Box::new(restart)),
            Some(_) | None => AfterStart::AwaitMajority,
        };
        explanation = start.add_to(context, explanation, after);
    }
    explanation.bug =
        explanation.bug.or(bugs::bug_in_recovery(snapshot, context.facts.recovery.as_ref()));
    with_recovery_cure(context, explanation)
}

/// The observation's stores that may come back with their data: failed ones that are not marked as
/// destroyed, and those without a record in PD that may register again.
fn stores_that_can_return(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Vec<StoreId> {
    let ExplainContext { snapshot, plan, .. } = context;
    let can_return = |store: &&StoreId| {
        let is_destroyed = snapshot.stores.get(store).is_some_and(|store| store.is_destroyed);
        // If TiUP shows Tombstones, a store that PD does not list may be one of them. TiUP's rows
        // have no store IDs that would tell.
        let may_return = plan.may_return.contains(store) && snapshot.tombstone_nodes.is_empty();
        (plan.failed.contains(store) && !is_destroyed) || may_return
    };
    observation.stores.iter().filter(can_return).copied().collect()
}

/// Adds the cure for Regions whose failed stores are lost for good: the unsafe recovery or, on
/// releases without it, an offline repair. Any obstacles to a recovery are added to the causes.
fn with_recovery_cure(context: ExplainContext<'_>, mut explanation: Explanation) -> Explanation {
    let ExplainContext { snapshot, plan, .. } = context;
    if plan.recovery.is_needed() {
        explanation
            .causes
            .extend(plan.recovery.obstacles.iter().cloned().map(Cause::RecoveryObstacle));
    }
    let has_recovery_command = context.recovery_steps.iter().any(PlannedCommand::gives_up_stores);
    if !has_recovery_command {
        return explanation;
    }

    // The steps have no SQL for tables without a known name, so say which those are.
    let unnamed = plan.unnamed_tables(snapshot);
    if !unnamed.is_empty() {
        explanation.causes.push(Cause::PlanWarning(PlanWarning::Unnamed(unnamed)));
    }
    explanation.with_draft(recovery_draft(snapshot, plan, context.recovery_steps.to_vec()))
}

/// Those of the `stores` that are Tombstone although the finished recovery did not name them. PD
/// took them for empty, and they still have their data. See
/// `docs/findings/live-store-tombstone.md`.
fn tombstones_by_mistake(context: ExplainContext<'_>, stores: &[StoreId]) -> Vec<StoreId> {
    let ExplainContext { snapshot, facts, .. } = context;
    let Some(recovery) = &facts.recovery else { return Vec::new() };
    if recovery.stage != RecoveryStage::Finished || recovery.named_stores.is_empty() {
        return Vec::new();
    }
    let given_up = GivenUpStores::new(snapshot, Some(recovery)).certain;
    let is_mistake = |id: &StoreId| {
        !given_up.contains(id)
            && facts.store_record(*id) == StoreRecordState::Status(StoreStatus::Tombstone)
    };
    stores.iter().copied().filter(is_mistake).collect()
}

/// Explains Regions that have not reported to PD. Their leaders do so within six minutes, unless
/// the store with their last voters has become a Tombstone.
pub(crate) fn explain_unreported_regions(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    // The observation names stores only if it suspects such Tombstones.
    if observation.stores.is_empty() {
        return Explanation::new(Prognosis::Unknown).cured_by_waiting([StepWait::AllRegions]);
    }

    let cause = Cause::MaybeTombstoneByMistake(observation.stores.clone());
    // These may be the Tombstones of an earlier scale-in, unless Regions without a majority still
    // list them, or PD has refused the start of the only one.
    let is_refused =
        context.has_logged(LogMessage::RefusedAsTombstone) && observation.stores.len() == 1;
    let outage = context.diagnosis.finding(Code::NoMajority);
    let listed = outage.map_or(&[][..], |outage| &outage.stores);
    let suspects = if is_refused { &observation.stores } else { listed };
    let explanation = if tombstones_by_mistake(context, suspects) == observation.stores {
        Explanation::new(Prognosis::Stays).cured_by(readmit_steps(context, &observation.stores))
    } else {
        let stores = context.snapshot.describe_stores(&observation.stores, context.lang);
        let step = PlannedCommand::by_hand(note!("step-find-force-leader", stores));
        Explanation::new(Prognosis::Unknown).cured_by([step])
    };
    explanation.because([cause]).with_bug(&bugs::LIVE_TOMBSTONE)
}

/// Explains Regions that have a majority but no leader. Unless another finding accounts for them,
/// it asks for logs, and suggests that PD may hold stale Regions.
pub(crate) fn explain_no_leader(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    if [Code::StoreBlacklisted, Code::NetworkFault, Code::StoreDown]
        .iter()
        .any(|code| context.has_finding(*code))
    {
        return Explanation::new(Prognosis::WithOthers);
    }

    let ExplainContext { snapshot, facts, .. } = context;
    // The voters' stores may all be dead.
    if !facts.knows_stores {
        return Explanation::new(Prognosis::Unknown).cured_by(context.save_missing_lists());
    }
    let mut explanation =
        Explanation::new(Prognosis::Unknown).with_bug(bugs::BLACKLIST.if_affects(snapshot));
    if !facts.knows_logs {
        let search = "grep -E 'resolve store|connect' tikv.log > connections.log".to_owned();
        explanation = explanation.cured_by([PlannedCommand::SaveOutput(search)]);
    }

    // A few Regions that stay without a leader may be stale: they exist only in PD. The cure asks
    // each of their running stores whether it has the Region, and then deletes them from PD.
    if observation.regions.len() > MAX_STALE_REGIONS {
        return explanation;
    }
    let mut steps = Vec::new();
    for region in context.regions_of(observation).map(|region_facts| region_facts.region) {
        let stores = region.peers.iter().filter_map(|peer| facts.stores.get(&peer.store));
        let running = stores.filter(|store| store.is_running() == Some(true));
        let find = running.map(|store| shell::find_region_command(snapshot, store.meta, region.id));
        steps.extend(find.map(PlannedCommand::FindRegion));
    }
    steps.extend(forget_region_steps(context, observation));
    explanation.because([Cause::MaybeStaleRegion]).cured_by(steps)
}

/// If more Regions than this lack a leader, they have a common cause, and are not merely stale.
const MAX_STALE_REGIONS: usize = 10;

/// The steps that delete stale Regions from PD.
fn forget_region_steps(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Vec<PlannedCommand> {
    // In a simulation, the observation names the Regions that PD refuses, and their facts name the
    // stale ones. Without such facts, as for a real log, its Regions are the stale ones themselves.
    let mut stale = BTreeSet::new();
    for refused in context.regions_of(observation) {
        if let Some(PdMismatch::RefusedFor(region)) = refused.pd_mismatch {
            stale.insert(region);
        }
    }
    if stale.is_empty() {
        stale.extend(&observation.regions);
    }
    stale
        .into_iter()
        .map(|region| PlannedCommand::forget_region(context.snapshot, region))
        .collect()
}

/// Advises deleting the obsolete Regions for which PD refuses the heartbeats of recovered ones.
/// That changes only PD's leader. The other members keep their copies until splits have given the
/// recovered Regions the same versions. PD: `admin.go:DeleteRegionStorage`, `region.go:check`.
pub(crate) fn explain_region_refused(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let mut steps = forget_region_steps(context, observation);
    steps.push(StepWait::AllRegions.into());

    // A simulation names the refused Regions instead, and its members of PD share one storage.
    let listed = context.regions_of(observation).filter(|listed| listed.pd_mismatch.is_none());
    let obsolete: Vec<_> = listed.map(|listed| listed.region.clone()).collect();
    let confirmed = context.facts.obsolete_regions();
    let is_confirmed = obsolete.iter().all(|region| confirmed.contains(&region.id));
    if !obsolete.is_empty() {
        steps.insert(0, PlannedCommand::ShowObsolete(obsolete.clone()));
        steps.push(PlannedCommand::SplitRecovered(obsolete.clone()));
        steps.push(StepWait::Regions(RegionCondition::NotOlderThan(obsolete)).into());
    }

    Explanation::new(Prognosis::Stays)
        .because([if is_confirmed { Cause::LoggedAsRecovered } else { Cause::LostOrObsolete }])
        .cured_by(steps)
        .with_bug(&bugs::STORED_REGION)
}

/// Explains a recovery that does not end. It waits for a dead store, or has met a known bug.
pub(crate) fn explain_hanging_recovery(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Explanation {
    let ExplainContext { snapshot, plan, .. } = context;
    let dead: Vec<StoreId> =
        observation.stores.iter().copied().filter(|store| plan.failed.contains(store)).collect();
    if !dead.is_empty() {
        return explain_wait_for_dead_stores(context, dead);
    }

    let Some(bug) = bugs::bug_in_recovery(snapshot, context.facts.recovery.as_ref()) else {
        // The cause is unknown. Some releases have a bug by which a store never reports.
        return Explanation::new(Prognosis::Unknown)
            .cured_by(check_reports_step(&observation.stores))
            .with_bug(bugs::NEVER_REPORTS.if_affects(snapshot));
    };

    // An upgrade fixes the bug and ends the recovery. Before it, the nodes of the stores that the
    // recovery named have to be removed, which deletes their data. So the first cure only names
    // the release, and the steps are the second.
    let upgrade = bug.upgrade_target(snapshot);
    let steps = next_recovery_steps(context);
    Explanation::new(Prognosis::Stays)
        .because([Cause::TiflashLearnerAhead])
        .cured_by(upgrade.map(|release| PlannedCommand::RecoverAgain(Some(release))))
        .with_draft(CureDraft { kind: CureKind::Resume, gives_up: plan.given_up(), steps })
        .with_bug(bug)
}

/// The steps that end the running recovery and run the next. The context of a simulated cluster has
/// them already, up to the point at which it is diagnosed again.
fn next_recovery_steps(context: ExplainContext<'_>) -> Vec<PlannedCommand> {
    let ExplainContext { snapshot, facts, plan, recovery_steps, forecast, .. } = context;
    if recovery_steps.iter().any(PlannedCommand::gives_up_stores) {
        return recovery_steps.to_vec();
    }
    give_up::recovery_steps(snapshot, facts, plan, forecast)
}

/// Explains a recovery that waits for `dead` stores that its command did not name. Either they are
/// started, or the recovery is ended and run again with them.
fn explain_wait_for_dead_stores(context: ExplainContext<'_>, dead: Vec<StoreId>) -> Explanation {
    let ExplainContext { snapshot, plan, .. } = context;
    let mut explanation = Explanation::new(Prognosis::Stays)
        .because([Cause::RecoveryWaits(dead.clone())])
        .because(plan.recovery.obstacles.iter().cloned().map(Cause::RecoveryObstacle));
    // Beside the advice to start some stores, say which ones must not run.
    let given_up = GivenUpStores::new(snapshot, context.facts.recovery.as_ref()).certain;
    if !given_up.is_empty() {
        explanation.causes.push(Cause::KeepGivenUpStopped(given_up.into_iter().collect()));
    }
    let after = AfterStart::Then(Box::new(PlannedCommand::await_recovery(snapshot)));
    StartPlan::new(context, &dead)
        .add_to(context, explanation, after)
        .cured_if_lost(dead, next_recovery_steps(context))
        .with_bug(&bugs::NO_TIMEOUT)
}

/// Explains a recovery that has failed. The steps of the next one belong to the finding of the lost
/// majority, so this cure only points there.
pub(crate) fn explain_failed_recovery(context: ExplainContext<'_>) -> Explanation {
    let has_lists = context.facts.knows_stores && context.facts.knows_regions;
    let prognosis = if has_lists { Prognosis::WithOthers } else { Prognosis::Stays };
    let recovery = recovery_draft(context.snapshot, context.plan, context.recovery_steps.to_vec());
    let is_offered = Cure::check(recovery, context.snapshot, context.facts).is_ok();
    let steps = match retry_step(context.snapshot, context.recovery_steps) {
        Some(retry @ PlannedCommand::RecoverAgain(None)) if is_offered => {
            let check = check_blockers_step(context.snapshot, &context.plan.given_up());
            check.into_iter().chain([retry]).collect()
        }
        Some(retry) if is_offered => vec![retry],
        Some(_) | None => context.save_missing_lists(),
    };
    let cause = RecoveryFailure::from_snapshot(context.snapshot).map(RecoveryFailure::cause);
    let mut explanation = Explanation::new(prognosis).because(cause).cured_by(steps);
    if bugs::auto_detect_fails(context.snapshot) {
        return explanation.because([Cause::AutoDetectFails]);
    }
    let bug = bugs::bug_in_recovery(context.snapshot, context.facts.recovery.as_ref());
    if bug.is_some() {
        explanation.causes.push(Cause::TiflashLearnerAhead);
    }
    // If no bug fits the recovery's course, mention the one by which a store never reports.
    explanation.with_bug(bug.or(bugs::NEVER_REPORTS.if_affects(context.snapshot)))
}

impl RecoveryFailure {
    pub(crate) fn cause(self) -> Cause {
        match self {
            RecoveryFailure::Unreported(stores) => Cause::RecoveryTimedOut(stores),
            RecoveryFailure::NamedStoreRan(store) => Cause::NamedStoreRan(store),
            RecoveryFailure::NoPlan => Cause::NoRecoveryPlan,
        }
    }
}
