//! Turns a recovery plan into commands: the unsafe recovery itself, the repairs that have to follow
//! it, and the alternative of starting failed stores again.

use std::collections::BTreeMap;

use sim::event::RecoveryStage;
use sim::health::RecoveryFacts;
use sim::health::recovery::RecoveryStep;
use sim::sorted::Order;
use sim::store::Engine;
use sim::{Release, StoreId, TableId};

use crate::cure::commands::{NamedTable, PlannedCommand};
use crate::cure::deploy::{Task, is_kubernetes};
use crate::cure::waits::Wait;
use crate::findings::{bugs, lost, placement};
use crate::recovery::rehearsal::Chance;
use crate::recovery::tiflash::Resets;
use crate::{Forecast, Plan, Progress};
use cluster_files::Snapshot;

impl PlannedCommand {
    /// All steps of the plan's recovery on the forecast's release; if it is over, only the checks
    /// that remain. Empty if no Region needs a recovery, or an obstacle prevents it.
    pub fn all(
        snapshot: &Snapshot,
        plan: &Plan,
        forecast: Option<&Forecast>,
    ) -> Vec<PlannedCommand> {
        let progress = Progress::of(snapshot);
        let is_over =
            progress.as_ref().is_some_and(|progress| progress.stage == RecoveryStage::Finished);
        let has_given_up = progress.as_ref().is_some_and(|progress| progress.has_given_up);
        if plan.regions.lost() == 0 || is_over && has_given_up {
            return checks(snapshot, progress.into_iter().flat_map(|progress| progress.affected));
        }

        if plan.recovery.steps.is_empty()
            || forecast.is_some_and(|forecast| forecast.fails == Chance::Always)
        {
            return Vec::new();
        }
        let earlier = Progress::facts(snapshot);
        let mut steps = PlannedCommand::recover(snapshot, plan, earlier.as_ref());

        // After an upgrade, the forecast for the old release no longer applies.
        let is_upgraded = upgrade(snapshot, earlier.as_ref()).is_some();
        if !is_upgraded && let Some(risk) = forecast.and_then(|forecast| forecast.risk(snapshot)) {
            let first = steps.iter().position(PlannedCommand::gives_up).unwrap_or(0);
            steps.insert(first, PlannedCommand::MayFail(risk));
        }

        // Replace the lost nodes. With TiUP, they were removed before the upgrade already.
        let scale_out =
            PlannedCommand::scale_out(snapshot, placement::after_recovery(snapshot, plan));
        let (scale_out, removal) = if is_upgraded && !is_kubernetes(snapshot) {
            (scale_out, Vec::new())
        } else {
            lost::replace(snapshot, &plan.given_up(), scale_out)
        };
        steps.extend(scale_out);

        // A recovery empties PD's cache, and SQL fails for a Region until its leader has reported.
        let mut sql = tiflash(snapshot, plan, forecast);
        sql.extend(checks(
            snapshot,
            plan.tables.iter().filter(|table| table.hit > 0).map(|table| table.id),
        ));
        if !sql.is_empty() {
            steps.push(Wait::AllRegions.into());
        }
        steps.extend(sql);
        steps.extend(removal);
        steps
    }

    /// The steps up to the end of the recovery itself. If an `earlier` recovery has failed because
    /// of a bug, they begin with an upgrade.
    pub(crate) fn recover(
        snapshot: &Snapshot,
        plan: &Plan,
        earlier: Option<&RecoveryFacts>,
    ) -> Vec<PlannedCommand> {
        let mut steps = Vec::new();
        if !plan.assumed_to_return.is_empty() {
            steps.extend(PlannedCommand::start(snapshot, &plan.assumed_to_return));
        }

        let mut show = PlannedCommand::show(snapshot);
        if let Some(release) = upgrade(snapshot, earlier) {
            steps.extend(lost::before_upgrade(snapshot, &plan.given_up()));
            steps.push(Task::Upgrade(release).on(snapshot));
            show = PlannedCommand::Show(release.knobs().show_words);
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
            steps.extend([command, show.clone()]);
        }
        steps
    }
}

/// The release to upgrade to, if a bug has made the `earlier` recovery fail.
pub(super) fn upgrade(snapshot: &Snapshot, earlier: Option<&RecoveryFacts>) -> Option<Release> {
    if bugs::auto_detect_fails(snapshot) {
        return Some(Release::V6_5_11);
    }
    bugs::of_recovery(snapshot, earlier)?.upgrade_to(snapshot)
}

/// The step that says how to go on after a failed recovery; `None` unless one has failed and these
/// `steps` run it again.
pub(crate) fn after_failure(
    snapshot: &Snapshot,
    steps: &[PlannedCommand],
) -> Option<PlannedCommand> {
    let failed =
        Progress::facts(snapshot).filter(|recovery| recovery.stage == RecoveryStage::Failed)?;
    let again = PlannedCommand::RecoverAgain(upgrade(snapshot, Some(&failed)));
    steps.iter().any(PlannedCommand::gives_up).then_some(again)
}

/// Whether a failed recovery has made all stores of the plan Tombstone already, so that running it
/// again gives up nothing more.
pub(crate) fn is_repeat(snapshot: &Snapshot, plan: &Plan) -> bool {
    Progress::facts(snapshot).is_some_and(|earlier| {
        earlier.stage == RecoveryStage::Failed
            && plan.given_up().iter().all(|store| earlier.named.contains(store))
    })
}

/// `ADMIN CHECK TABLE` for each of the tables whose name is known.
fn checks(snapshot: &Snapshot, tables: impl Iterator<Item = TableId>) -> Vec<PlannedCommand> {
    let tables = NamedTable::all(snapshot, tables).into_iter();
    tables.map(|table| PlannedCommand::CheckTable(table.name)).collect()
}

/// The SQL that resets the TiFlash replicas that need it after the recovery, and lowers the replica
/// counts that exceed the TiFlash stores left.
fn tiflash(snapshot: &Snapshot, plan: &Plan, forecast: Option<&Forecast>) -> Vec<PlannedCommand> {
    let stores_left = plan.left(Engine::TiFlash);
    let resets = Resets::of(snapshot, plan, forecast);
    let with_replicas = snapshot.tiflash_replicas.iter().filter(|(_, wanted)| **wanted > 0);
    let (to_reset, others): (Vec<NamedTable>, Vec<NamedTable>) =
        NamedTable::all(snapshot, with_replicas.map(|(id, _)| *id))
            .into_iter()
            .partition(|table| stores_left == 0 || table.ids.iter().any(|id| resets.contains(id)));

    let mut steps = PlannedCommand::reset_tiflash(snapshot, &to_reset, stores_left);
    let too_many =
        others.iter().filter(|table| table.tiflash_replicas(snapshot) > Some(stores_left));
    steps.extend(too_many.map(|table| table.set_tiflash(snapshot, stores_left)));
    steps
}

/// The smallest sets of stores to bring back instead of a recovery; none once that has begun.
pub fn sets<'a>(snapshot: &Snapshot, plan: &'a Plan) -> &'a [Vec<StoreId>] {
    if Progress::of(snapshot).is_some_and(|progress| progress.has_given_up) {
        return &[];
    }
    &plan.bring_back.sets
}

/// One alternative step for each smallest set of stores whose return saves every Region. It starts
/// that set, together with the stores that the plan assumes to come back.
pub fn start_again(snapshot: &Snapshot, plan: &Plan) -> Vec<PlannedCommand> {
    let mut sets = sets(snapshot, plan).to_vec();
    if sets.is_empty() && !plan.assumed_to_return.is_empty() {
        sets.push(Vec::new());
    }
    for set in &mut sets {
        set.extend(&plan.assumed_to_return);
        set.order();
    }

    // Put first the set with the store that helps most by itself.
    let regained_by_store: BTreeMap<StoreId, usize> =
        plan.bring_back.alone.iter().copied().collect();
    let regained =
        |set: &Vec<StoreId>| set.iter().filter_map(|store| regained_by_store.get(store)).max();
    sets.order_by_key(|set| std::cmp::Reverse(regained(set).copied()));
    sets.into_iter().map(|set| Task::Start(set).on(snapshot)).collect()
}
