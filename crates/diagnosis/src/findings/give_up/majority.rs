//! Gives up stores whose loss has left Regions without a majority. From 6.1 on, PD's unsafe
//! recovery does that. Earlier releases need an *offline repair* of the survivors with tikv-ctl.

use std::collections::BTreeSet;

use cluster_files::Snapshot;
use sim::event::RecoveryStage;
use sim::health::recovery::{RecoveryAssessment, RecoveryStep};
use sim::health::{Facts, RecoveryFacts};
use sim::store::Engine;
use sim::{Release, StoreId};

use super::{Procedure, holds_its_address, new_stores};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{DeployTask, Deployment};
use crate::cure::waits::StepWait;
use crate::findings::bugs;
use crate::recovery::steps::table_repair_steps;
use crate::{FailurePlan, Forecast};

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
    let mut table_steps =
        table_repair_steps(snapshot, plan, facts.recovery.as_ref(), table_forecast);

    // An unsafe recovery destroys the TiFlash learners that are ahead of the new leader. An offline
    // repair does not, so their stores stay stopped until the reset has removed the learners.
    let mut stopped_tiflash = Vec::new();
    let awaits_learners =
        |step: &PlannedCommand| matches!(step, PlannedCommand::Await(StepWait::NoLearners { .. }));
    if plan.can_repair_offline
        && let Some(index) = table_steps.iter().position(awaits_learners)
    {
        stopped_tiflash = tiflash_of_lost_regions(facts, plan);
        if !stopped_tiflash.is_empty() {
            let start = PlannedCommand::start_stores(snapshot, &stopped_tiflash);
            table_steps.splice(index + 1..index + 1, start);
        }
    }

    let Some(mut procedure) = recover(snapshot, facts, plan, forecast, stopped_tiflash) else {
        return Vec::new();
    };
    // Tombstones hold no address.
    procedure.add_stores(new_stores::after_recovery(snapshot, facts, plan), &[]);
    procedure.steps.extend(table_steps);
    procedure.finish()
}

/// The same steps up to the end of the recovery itself, for a caller that diagnoses again then.
pub(crate) fn steps_until_recovered(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    plan: &FailurePlan,
) -> Vec<PlannedCommand> {
    recover(snapshot, facts, plan, None, Vec::new())
        .map_or_else(Vec::new, |procedure| procedure.steps)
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

/// The procedure up to the point at which every Region has a majority again, and the stores are
/// Tombstones. `None` if there is no safe way to get there.
fn recover<'a>(
    snapshot: &'a Snapshot,
    facts: &Facts<'_>,
    plan: &FailurePlan,
    forecast: Option<&Forecast>,
    stopped_tiflash: Vec<StoreId>,
) -> Option<Procedure<'a>> {
    let commands = recovery_commands(facts, plan);
    if commands.is_empty() && !plan.can_repair_offline {
        return None;
    }

    // An unfinished recovery has made its stores Tombstones, but their nodes are still deployed.
    let mut stores: BTreeSet<StoreId> = plan.given_up().into_iter().collect();
    for earlier in facts.recovery.iter().filter(|earlier| earlier.stage != RecoveryStage::Finished)
    {
        let is_tombstone = |id: &&StoreId| facts.stores.get(id).is_some_and(|old| old.is_removed());
        stores.extend(earlier.named_stores.iter().filter(is_tombstone));
    }
    let mut procedure = Procedure::begin(snapshot, facts, stores.into_iter().collect());

    // Every store that is not given up has to take part, so these must run first.
    if !plan.assumed_to_return.is_empty() {
        let start = PlannedCommand::start_stores(snapshot, &plan.assumed_to_return);
        procedure.steps.splice(0..0, start);
    }
    if plan.can_repair_offline {
        procedure.stopped_tiflash = stopped_tiflash;
        procedure.repair_offline(facts, plan);
    } else {
        procedure.recover_online(facts, &commands, forecast);
    }
    Some(procedure)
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

impl Procedure<'_> {
    /// Runs the `commands` of `pd-ctl unsafe remove-failed-stores`, after an upgrade if a bug has
    /// held up an earlier recovery.
    fn recover_online(
        &mut self,
        facts: &Facts<'_>,
        commands: &[RecoveryStep],
        forecast: Option<&Forecast>,
    ) {
        let snapshot = self.snapshot;
        // Operator v2 removes the node of a Tombstone by itself, before the recovery has succeeded.
        // tidb-operator v2.0.1: `tikv/builder.go`, `tikv/tasks/finalizer.go`.
        if self.deployment == Deployment::OperatorV2 {
            self.steps.push(PlannedCommand::RetainVolumes);
            self.must_remove_nodes = false;
        }

        // The wait looks for PD's words for the end of a recovery, which depend on the release.
        let mut await_recovery = PlannedCommand::await_recovery(snapshot);
        let mut risk = forecast.and_then(|forecast| forecast.failure_risk(snapshot));
        // Only the present leader of PD knows of a recovery, so an upgrade ends it too.
        if let Some(release) = required_upgrade(snapshot, facts.recovery.as_ref()) {
            self.remove_nodes_if_tiup();
            self.steps.push(DeployTask::Upgrade(release).into_step(snapshot));
            await_recovery = PlannedCommand::AwaitRecovery(release.behaviors().show_words);
            // The forecast is for the old release.
            risk = None;
        } else if facts.is_recovering() {
            self.steps.extend([PlannedCommand::ResignLeader, StepWait::NoRecovery.into()]);
        }

        for step in commands {
            let command = match step {
                RecoveryStep::CancelDelete(store) => {
                    self.steps.push(PlannedCommand::cancel_delete(snapshot, *store));
                    continue;
                }
                RecoveryStep::RemoveFailedStores(stores) => {
                    PlannedCommand::RemoveFailedStores(stores.clone())
                }
                RecoveryStep::AutoDetect => PlannedCommand::AutoDetect,
            };
            // PD does not cancel running operators, so look at them before the first recovery.
            if !self.steps.contains(&PlannedCommand::ShowOperators) {
                self.steps.push(PlannedCommand::ShowOperators);
            }
            self.steps.extend(risk.take().map(PlannedCommand::MayFail));
            self.steps.extend([command, await_recovery.clone()]);
        }
    }

    /// Removes the stores from the Regions on each surviving store, while that is stopped.
    fn repair_offline(&mut self, facts: &Facts<'_>, plan: &FailurePlan) {
        let snapshot = self.snapshot;
        let survivors = plan.recovery.remaining_stores(facts, Engine::TiKv);
        let survivors: Vec<StoreId> = survivors.map(|store| store.meta.id).collect();
        // tikv-ctl takes `--data-dir` since 5.1. An unknown release is assumed to be recent.
        let has_data_dir = snapshot.is_older_than((5, 1)) != Some(true);
        if !self.stopped_tiflash.is_empty() {
            let stop = DeployTask::StopTiflash(self.stopped_tiflash.clone());
            self.steps.push(stop.into_step(snapshot));
        }
        self.steps.push(DeployTask::Stop(survivors.clone()).into_step(snapshot));

        // tikv-ctl does not tell PD of the repair. If the lost stores started again, their peers
        // would form a second majority. So mark them as destroyed before it: then no diagnosis
        // advises starting them, even if the operator stops halfway. That cannot be undone, so it
        // follows the survivors' backup.
        let undeleted = self.store_ids(holds_its_address);
        self.steps.extend(undeleted.into_iter().map(PlannedCommand::DestroyStore));
        for &store in &survivors {
            let failed = plan.given_up();
            self.steps.push(PlannedCommand::RepairOffline { store, failed, has_data_dir });
        }
        self.steps.extend(PlannedCommand::start_stores(snapshot, &survivors));
        self.await_tombstones(StepWait::Repaired);
    }
}
