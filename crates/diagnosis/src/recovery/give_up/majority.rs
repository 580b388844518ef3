//! Gives up stores whose loss has left Regions without a majority. From 6.1 on, PD's unsafe
//! recovery does that. Earlier releases need an *offline repair* of the survivors with tikv-ctl.

use std::collections::BTreeSet;

use cluster_snapshot::Snapshot;
use sim::event::RecoveryStage;
use sim::health::recovery::{RecoveryAssessment, RecoveryStep};
use sim::health::{Facts, RecoveryFacts};
use sim::store::Engine;
use sim::{Release, StoreId};

use super::{GiveUpMethod, GiveUpPlan, OfflineRepair, OnlineRecovery, new_stores};
use crate::cure::commands::PlannedCommand;
use crate::cure::cost::{EmptiedData, EmptiedTable};
use crate::cure::waits::StepWait;
use crate::facts::bugs;
use crate::recovery::forecast::Forecast;
use crate::recovery::plan::FailurePlan;
use crate::recovery::steps::table_repair_steps;

/// All steps that give up the plan's stores. A recovery that still runs is ended first. Empty if no
/// Region needs a recovery, or an obstacle prevents it.
pub(crate) fn recovery_steps(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    plan: &FailurePlan,
    forecast: Option<&Forecast>,
) -> Vec<PlannedCommand> {
    // A recovery that still runs may change the Regions on which the forecast rests.
    let table_forecast = if facts.is_recovering() { None } else { forecast };
    let table_repairs = table_repair_steps(snapshot, plan, facts.recovery.as_ref(), table_forecast);
    let resets_tiflash = table_repairs.iter().any(awaits_learners);
    let Some(method) = choose_method(snapshot, facts, plan, forecast, resets_tiflash) else {
        return Vec::new();
    };

    let new_stores = new_stores::after_recovery(snapshot, facts, plan);
    let give_up = GiveUpPlan {
        start_first: plan.assumed_to_return.clone(),
        table_repairs,
        ..GiveUpPlan::new(snapshot, stores_to_give_up(facts, plan), method, new_stores)
    };
    give_up.steps()
}

/// The same steps up to the end of the recovery itself, for a caller that diagnoses again then.
pub(crate) fn steps_until_recovered(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    plan: &FailurePlan,
) -> Vec<PlannedCommand> {
    let resets_tiflash = false;
    let Some(method) = choose_method(snapshot, facts, plan, None, resets_tiflash) else {
        return Vec::new();
    };
    let give_up = GiveUpPlan {
        start_first: plan.assumed_to_return.clone(),
        ..GiveUpPlan::new(snapshot, stores_to_give_up(facts, plan), method, Vec::new())
    };
    give_up.steps_until_majority()
}

/// The release to upgrade to, if a bug has made the `earlier` recovery fail.
pub(crate) fn required_upgrade(
    snapshot: &Snapshot,
    earlier: Option<&RecoveryFacts>,
) -> Option<Release> {
    // The bug in `--auto-detect` is known in advance, without an earlier failure.
    if bugs::auto_detect_fails(snapshot) {
        return Some(Release::V6_5_11);
    }
    bugs::bug_in_recovery(snapshot, earlier)?.upgrade_target(snapshot)
}

/// Whether a step waits until a reset has removed the TiFlash learners.
pub(super) fn awaits_learners(step: &PlannedCommand) -> bool {
    matches!(step, PlannedCommand::Await(StepWait::NoLearners { .. }))
}

/// The way to give every Region a majority again; `None` if there is no safe one.
fn choose_method(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    plan: &FailurePlan,
    forecast: Option<&Forecast>,
    resets_tiflash: bool,
) -> Option<GiveUpMethod> {
    if plan.can_repair_offline {
        let survivors = plan.recovery.remaining_stores(facts, Engine::TiKv);
        let survivors = survivors.map(|store| store.meta.id).collect();
        // An unsafe recovery destroys the TiFlash learners that are ahead of the new leader. An
        // offline repair does not, so their stores stay stopped until the reset has removed them.
        let paused_tiflash =
            if resets_tiflash { tiflash_of_lost_regions(facts, plan) } else { Vec::new() };
        return Some(GiveUpMethod::Offline(OfflineRepair { survivors, paused_tiflash }));
    }

    let commands = recovery_commands(facts, plan);
    if commands.is_empty() {
        return None;
    }
    let upgrade = required_upgrade(snapshot, facts.recovery.as_ref());
    // The forecast is for the old release.
    let forecast = if upgrade.is_some() { None } else { forecast };
    Some(GiveUpMethod::Online(OnlineRecovery {
        upgrade,
        // Only the present leader of PD knows of a recovery, so an upgrade ends it too.
        must_resign: facts.is_recovering() && upgrade.is_none(),
        risk: forecast.and_then(|forecast| forecast.failure_risk(snapshot)),
        commands,
        emptied: EmptiedData::from_plan(snapshot, plan),
    }))
}

/// The plan's stores, and those of an unfinished recovery. That has made its stores Tombstones, but
/// their nodes are still deployed.
fn stores_to_give_up(facts: &Facts<'_>, plan: &FailurePlan) -> Vec<StoreId> {
    let mut stores: BTreeSet<StoreId> = plan.given_up().into_iter().collect();
    for earlier in facts.recovery.iter().filter(|earlier| earlier.stage != RecoveryStage::Finished)
    {
        let is_tombstone = |id: &&StoreId| facts.stores.get(id).is_some_and(|old| old.is_removed());
        stores.extend(earlier.named_stores.iter().filter(is_tombstone));
    }
    stores.into_iter().collect()
}

/// The living TiFlash stores with a learner of a Region that has lost its majority.
fn tiflash_of_lost_regions(facts: &Facts<'_>, plan: &FailurePlan) -> Vec<StoreId> {
    let regions = facts.regions.iter().map(|region_facts| region_facts.region);
    let lost = regions.filter(|region| plan.majority_lost.binary_search(&region.id).is_ok());
    let stores: BTreeSet<StoreId> =
        lost.flat_map(|region| &region.peers).map(|peer| peer.store).collect();
    let living = plan.recovery.remaining_stores(facts, Engine::TiFlash).map(|store| store.meta.id);
    living.filter(|store| stores.contains(store)).collect()
}

/// The commands of the unsafe recovery. If one is running, returns those of the next attempt.
fn recovery_commands(facts: &Facts<'_>, plan: &FailurePlan) -> Vec<RecoveryStep> {
    if !facts.is_recovering() {
        return plan.recovery.steps.clone();
    }
    let mut ended = facts.clone();
    if let Some(recovery) = &mut ended.recovery {
        recovery.stage = RecoveryStage::Failed;
    }
    let next = RecoveryAssessment::new(&ended, &plan.failed.iter().copied().collect());
    // Even if PD shows every Region with a majority by now, the stores still have to be given up.
    if !next.is_needed() && next.obstacles.is_empty() && !next.named_stores.is_empty() {
        return vec![RecoveryStep::RemoveFailedStores(next.named_stores)];
    }
    next.steps
}

impl EmptiedData {
    pub(crate) fn from_plan(snapshot: &Snapshot, plan: &FailurePlan) -> EmptiedData {
        let affected = plan.tables.iter().filter(|table| table.emptied > 0);
        let tables = affected.map(|table| EmptiedTable {
            id: table.id,
            name: snapshot.table_names.get(&table.id).cloned(),
            loses_everything: table.emptied == table.regions,
        });
        EmptiedData { regions: plan.emptied.clone(), tables: tables.collect() }
    }
}
