//! Turns a recovery plan into commands: the unsafe recovery itself, the repairs that have to follow
//! it, and the alternative of starting failed stores again.

use std::collections::BTreeMap;

use sim::event::RecoveryStage;
use sim::health::RecoveryFacts;
use sim::health::recovery::RecoveryStep;
use sim::sorted::StableSort;
use sim::store::Engine;
use sim::{Release, StoreId, TableId};

use crate::cure::commands::{NamedTable, PlannedCommand};
use crate::cure::deploy::{DeployTask, is_kubernetes};
use crate::cure::waits::StepWait;
use crate::findings::{bugs, lost_nodes, placement};
use crate::recovery::simulation::Chance;
use crate::recovery::tiflash::TiflashResets;
use crate::{FailurePlan, Forecast, RecoveryProgress};
use cluster_files::Snapshot;

impl PlannedCommand {
    /// All steps of the plan's recovery on the forecast's release; if it is over, only the checks
    /// that remain. Empty if no Region needs a recovery, or an obstacle prevents it.
    pub fn for_recovery(
        snapshot: &Snapshot,
        plan: &FailurePlan,
        forecast: Option<&Forecast>,
    ) -> Vec<PlannedCommand> {
        let progress = RecoveryProgress::from_snapshot(snapshot);
        let is_over =
            progress.as_ref().is_some_and(|progress| progress.stage == RecoveryStage::Finished);
        let has_given_up = progress.as_ref().is_some_and(|progress| progress.has_given_up);
        // Files from before a finished recovery still show the Regions as lost.
        let is_recovered = plan.regions.lost() == 0 || (is_over && has_given_up);
        if is_recovered {
            return check_table_steps(
                snapshot,
                progress.into_iter().flat_map(|progress| progress.affected),
            );
        }

        let is_impossible = plan.recovery.steps.is_empty()
            || forecast.is_some_and(|forecast| forecast.fails == Chance::Always);
        if is_impossible {
            return Vec::new();
        }
        let earlier = RecoveryProgress::facts(snapshot);
        let mut steps = PlannedCommand::until_recovered(snapshot, plan, earlier.as_ref());

        // If the forecast says that the recovery may fail, warn just before its first command. If
        // the steps include an upgrade, the forecast is for the old release and does not apply.
        let is_upgraded = required_upgrade(snapshot, earlier.as_ref()).is_some();
        if !is_upgraded
            && let Some(risk) = forecast.and_then(|forecast| forecast.failure_risk(snapshot))
        {
            let first = steps.iter().position(PlannedCommand::gives_up_stores).unwrap_or(0);
            steps.insert(first, PlannedCommand::MayFail(risk));
        }

        // Replace the lost nodes. With TiUP, they were removed before the upgrade already.
        let scale_out = PlannedCommand::scale_out(
            snapshot,
            placement::stores_needed_after_recovery(snapshot, plan),
        );
        let (scale_out, removal) = if is_upgraded && !is_kubernetes(snapshot) {
            (scale_out, Vec::new())
        } else {
            lost_nodes::replacement_steps(snapshot, &plan.given_up(), scale_out)
        };
        steps.extend(scale_out);
        steps.extend(table_repair_steps(snapshot, plan, forecast));
        steps.extend(removal);
        steps
    }

    /// The steps up to the end of the recovery itself. If an `earlier` recovery has failed because
    /// of a bug, they begin with an upgrade.
    pub(crate) fn until_recovered(
        snapshot: &Snapshot,
        plan: &FailurePlan,
        earlier: Option<&RecoveryFacts>,
    ) -> Vec<PlannedCommand> {
        let mut steps = Vec::new();
        // The recovery waits for every store that it does not give up, so these must run first.
        if !plan.assumed_to_return.is_empty() {
            steps.extend(PlannedCommand::start_stores(snapshot, &plan.assumed_to_return));
        }

        // The wait looks for PD's words for the end of a recovery, which depend on the release.
        let mut await_recovery = PlannedCommand::await_recovery(snapshot);
        if let Some(release) = required_upgrade(snapshot, earlier) {
            steps.extend(lost_nodes::steps_before_upgrade(snapshot, &plan.given_up()));
            steps.push(DeployTask::Upgrade(release).into_step(snapshot));
            await_recovery = PlannedCommand::AwaitRecovery(release.behaviors().show_words);
        }

        for step in &plan.recovery.steps {
            let command = match step {
                RecoveryStep::CancelDelete(store) => {
                    steps.push(PlannedCommand::cancel_delete(snapshot, *store));
                    continue;
                }
                RecoveryStep::RemoveFailedStores(stores) => {
                    PlannedCommand::RemoveFailedStores(stores.clone())
                }
                RecoveryStep::AutoDetect => PlannedCommand::AutoDetect,
            };
            // PD does not cancel running operators, so look at them before the first recovery.
            if !steps.contains(&PlannedCommand::ShowOperators) {
                steps.push(PlannedCommand::ShowOperators);
            }
            steps.extend([command, await_recovery.clone()]);
        }
        steps
    }
}

/// The release to upgrade to, if a bug has made the `earlier` recovery fail.
pub(super) fn required_upgrade(
    snapshot: &Snapshot,
    earlier: Option<&RecoveryFacts>,
) -> Option<Release> {
    // The bug in `--auto-detect` is known in advance, without an earlier failure.
    if bugs::auto_detect_fails(snapshot) {
        return Some(Release::V6_5_11);
    }
    bugs::bug_in_recovery(snapshot, earlier)?.upgrade_target(snapshot)
}

/// The step that says how to go on after a failed recovery; `None` unless one has failed and these
/// `steps` run it again.
pub(crate) fn retry_step(snapshot: &Snapshot, steps: &[PlannedCommand]) -> Option<PlannedCommand> {
    let earlier = RecoveryProgress::facts(snapshot)?;
    if earlier.stage != RecoveryStage::Failed {
        return None;
    }
    let upgrade = required_upgrade(snapshot, Some(&earlier));
    let runs_recovery = steps.iter().any(PlannedCommand::gives_up_stores);
    runs_recovery.then_some(PlannedCommand::RecoverAgain(upgrade))
}

/// Whether a failed recovery has made all stores of the plan Tombstone already, so that running it
/// again gives up nothing more.
pub(crate) fn is_retry(snapshot: &Snapshot, plan: &FailurePlan) -> bool {
    RecoveryProgress::facts(snapshot).is_some_and(|earlier| {
        earlier.stage == RecoveryStage::Failed
            && plan.given_up().iter().all(|store| earlier.named_stores.contains(store))
    })
}

/// The SQL that follows a recovery: it repairs TiFlash replicas, and checks the tables that had a
/// Region without a majority.
fn table_repair_steps(
    snapshot: &Snapshot,
    plan: &FailurePlan,
    forecast: Option<&Forecast>,
) -> Vec<PlannedCommand> {
    let mut steps = tiflash_repair_steps(snapshot, plan, forecast);
    let affected_tables = plan.tables.iter().filter(|table| table.hit > 0).map(|table| table.id);
    steps.extend(check_table_steps(snapshot, affected_tables));

    // A recovery empties PD's cache of Regions, and SQL fails for a Region until its leader has
    // reported to PD again. So wait for all Regions first.
    if !steps.is_empty() {
        steps.insert(0, StepWait::AllRegions.into());
    }
    steps
}

/// `ADMIN CHECK TABLE` for each of the tables whose name is known.
fn check_table_steps(
    snapshot: &Snapshot,
    tables: impl Iterator<Item = TableId>,
) -> Vec<PlannedCommand> {
    let tables = NamedTable::from_ids(snapshot, tables).into_iter();
    tables.map(|table| PlannedCommand::CheckTable(table.name)).collect()
}

/// The SQL that resets the TiFlash replicas that need it after the recovery, and lowers the replica
/// counts that exceed the TiFlash stores left.
fn tiflash_repair_steps(
    snapshot: &Snapshot,
    plan: &FailurePlan,
    forecast: Option<&Forecast>,
) -> Vec<PlannedCommand> {
    let stores_left = plan.stores_left(Engine::TiFlash);
    let resets = TiflashResets::new(snapshot, plan, forecast);
    let with_replicas = snapshot.tiflash_replicas.iter().filter(|(_, wanted)| **wanted > 0);
    // Without any TiFlash store left, every table has to give up its replicas.
    let (to_reset, others): (Vec<NamedTable>, Vec<NamedTable>) =
        NamedTable::from_ids(snapshot, with_replicas.map(|(id, _)| *id))
            .into_iter()
            .partition(|table| stores_left == 0 || table.ids.iter().any(|id| resets.contains(id)));

    let mut steps = PlannedCommand::reset_tiflash(snapshot, &to_reset, stores_left);
    for table in &others {
        if table.tiflash_replicas(snapshot).is_some_and(|count| count > stores_left) {
            steps.push(table.set_tiflash_step(snapshot, stores_left));
        }
    }
    steps
}

/// The smallest sets of stores to bring back instead of a recovery; none once that has begun.
pub fn bring_back_sets<'a>(snapshot: &Snapshot, plan: &'a FailurePlan) -> &'a [Vec<StoreId>] {
    if RecoveryProgress::from_snapshot(snapshot).is_some_and(|progress| progress.has_given_up) {
        return &[];
    }
    &plan.bring_back.sets
}

/// One alternative step for each smallest set of stores whose return saves every Region. It starts
/// that set, together with the stores that the plan assumes to come back.
pub fn bring_back_steps(snapshot: &Snapshot, plan: &FailurePlan) -> Vec<PlannedCommand> {
    let mut sets = bring_back_sets(snapshot, plan).to_vec();
    // Even if no failed store has to return, the assumed ones still have to be started.
    if sets.is_empty() && !plan.assumed_to_return.is_empty() {
        sets.push(Vec::new());
    }
    for set in &mut sets {
        set.extend(&plan.assumed_to_return);
        set.stable_sort();
    }

    // Put first the set with the store that helps most by itself.
    let regained_by_store: BTreeMap<StoreId, usize> =
        plan.bring_back.regained_by_store.iter().copied().collect();
    let regained =
        |set: &Vec<StoreId>| set.iter().filter_map(|store| regained_by_store.get(store)).max();
    sets.stable_sort_by_key(|set| std::cmp::Reverse(regained(set).copied()));
    sets.into_iter().map(|set| DeployTask::Start(set).into_step(snapshot)).collect()
}
