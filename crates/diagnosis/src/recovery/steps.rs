//! The steps of an unsafe recovery from here, with what has to follow it, and the way around it.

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
    /// The steps of the recovery that the plan is about, on the release of the forecast; after it,
    /// what remains of them. None where no Region needs it, or there is an obstacle.
    pub fn all(
        snapshot: &Snapshot,
        plan: &Plan,
        forecast: Option<&Forecast>,
    ) -> Vec<PlannedCommand> {
        let shown = Progress::of(snapshot);
        let is_over = shown.as_ref().is_some_and(|shown| shown.stage == RecoveryStage::Finished);
        let has_given_up = shown.as_ref().is_some_and(|shown| shown.has_given_up);
        if plan.regions.lost() == 0 || is_over && has_given_up {
            return checks(snapshot, shown.into_iter().flat_map(|shown| shown.affected));
        }
        if plan.recovery.steps.is_empty() || forecast.is_some_and(|it| it.fails == Chance::Always) {
            return Vec::new();
        }
        let earlier = Progress::facts(snapshot);
        let mut steps = PlannedCommand::recover(snapshot, plan, earlier.as_ref());

        // After an upgrade, the forecast for the old release no longer applies.
        let is_upgraded = upgrade(snapshot, earlier.as_ref()).is_some();
        if !is_upgraded && let Some(risk) = forecast.and_then(|it| it.risk(snapshot)) {
            let first = steps.iter().position(PlannedCommand::gives_up).unwrap_or(0);
            steps.insert(first, PlannedCommand::MayFail(risk));
        }

        // With TiUP, the lost nodes have made way for the upgrade already.
        let new = PlannedCommand::scale_out(snapshot, placement::after_recovery(snapshot, plan));
        let (new, removal) = if is_upgraded && !is_kubernetes(snapshot) {
            (new, Vec::new())
        } else {
            lost::replace(snapshot, &plan.given_up(), new)
        };
        steps.extend(new);

        // A recovery empties PD's cache, and SQL fails for a Region until its leader has reported.
        let mut sql = tiflash(snapshot, plan, forecast);
        sql.extend(checks(snapshot, plan.tables.iter().filter(|it| it.hit > 0).map(|it| it.id)));
        if !sql.is_empty() {
            steps.push(Wait::AllRegions.into());
        }
        steps.extend(sql);
        steps.extend(removal);
        steps
    }

    /// The steps up to the end of the recovery itself. An `earlier` one may have met a bug.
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
                RecoveryStep::RemoveFailedStores(all) => {
                    PlannedCommand::RemoveFailedStores(all.clone())
                }
                RecoveryStep::AutoDetect => PlannedCommand::AutoDetect,
            };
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

/// The way on after a recovery that has failed, if these `steps` run it again.
pub(crate) fn after_failure(
    snapshot: &Snapshot,
    steps: &[PlannedCommand],
) -> Option<PlannedCommand> {
    let failed = Progress::facts(snapshot).filter(|it| it.stage == RecoveryStage::Failed)?;
    let again = PlannedCommand::RecoverAgain(upgrade(snapshot, Some(&failed)));
    steps.iter().any(PlannedCommand::gives_up).then_some(again)
}

/// Whether a recovery that failed has made all stores of the plan Tombstone, so that none is left
/// to decide about.
pub(crate) fn is_repeat(snapshot: &Snapshot, plan: &Plan) -> bool {
    Progress::facts(snapshot).is_some_and(|earlier| {
        earlier.stage == RecoveryStage::Failed
            && plan.given_up().iter().all(|store| earlier.named.contains(store))
    })
}

fn checks(snapshot: &Snapshot, tables: impl Iterator<Item = TableId>) -> Vec<PlannedCommand> {
    let tables = NamedTable::all(snapshot, tables).into_iter();
    tables.map(|table| PlannedCommand::CheckTable(table.name)).collect()
}

/// Resets the TiFlash replicas that need it, and lowers the numbers that exceed the stores left.
fn tiflash(snapshot: &Snapshot, plan: &Plan, forecast: Option<&Forecast>) -> Vec<PlannedCommand> {
    let left = plan.left(Engine::TiFlash);
    let resets = Resets::of(snapshot, plan, forecast);
    let wanting = snapshot.tiflash_replicas.iter().filter(|(_, wanted)| **wanted > 0);
    let (reset, others): (Vec<NamedTable>, Vec<NamedTable>) =
        NamedTable::all(snapshot, wanting.map(|(id, _)| *id))
            .into_iter()
            .partition(|table| left == 0 || table.ids.iter().any(|id| resets.contains(id)));
    let mut steps = PlannedCommand::reset_tiflash(snapshot, &reset, left);
    let too_many = others.iter().filter(|table| table.tiflash_replicas(snapshot) > Some(left));
    steps.extend(too_many.map(|table| table.set_tiflash(snapshot, left)));
    steps
}

/// The smallest sets of stores to bring back instead of a recovery; none once that has begun.
pub fn sets<'a>(snapshot: &Snapshot, plan: &'a Plan) -> &'a [Vec<StoreId>] {
    match Progress::of(snapshot).is_some_and(|shown| shown.has_given_up) {
        true => &[],
        false => &plan.bring_back.sets,
    }
}

/// For each smallest set of stores whose return saves every Region, what starts it again, together
/// with the stores that the plan assumes to come back.
pub fn start_again(snapshot: &Snapshot, plan: &Plan) -> Vec<PlannedCommand> {
    let mut sets = sets(snapshot, plan).to_vec();
    if sets.is_empty() && !plan.assumed_to_return.is_empty() {
        sets.push(Vec::new());
    }
    for set in &mut sets {
        set.extend(&plan.assumed_to_return);
        set.order();
    }
    // First the stores that help most by themselves.
    let alone: BTreeMap<StoreId, usize> = plan.bring_back.alone.iter().copied().collect();
    let regained = |set: &Vec<StoreId>| set.iter().filter_map(|store| alone.get(store)).max();
    sets.order_by_key(|set| std::cmp::Reverse(regained(set).copied()));
    sets.into_iter().map(|set| Task::Start(set).on(snapshot)).collect()
}
