//! Turns a recovery plan into commands: the repairs of tables that have to follow a recovery, and
//! the alternative of starting failed stores again. [`give_up`] has the recovery itself.

use std::collections::BTreeMap;

use cluster_snapshot::Snapshot;
use sim::event::RecoveryStage;
use sim::health::{Facts, RecoveryFacts};
use sim::sorted::StableSort;
use sim::store::Engine;
use sim::{StoreId, TableId};

use crate::cure::commands::{NamedTable, PlannedCommand, ResetReason};
use crate::cure::deploy::DeployTask;
use crate::cure::drafts::{CureDraft, CureKind};
use crate::cure::safeguards::{Cure, CureRefusal};
use crate::cure::waits::StepWait;
use crate::facts::damage::RecoveryDamage;
use crate::facts::disk_space::was_full;
use crate::facts::given_up::GivenUpStores;
use crate::facts::recovery_account::RecoveryAccount;
use crate::recovery::forecast::Forecast;
use crate::recovery::give_up;
use crate::recovery::give_up::required_upgrade;
use crate::recovery::plan::FailurePlan;
use crate::recovery::progress::RecoveryProgress;
use crate::recovery::simulation::Chance;
use crate::recovery::tiflash::TiflashResets;

impl PlannedCommand {
    /// The steps of the plan's recovery on the forecast's release, for a caller that only lists
    /// them. Empty if no recovery is advised.
    pub fn for_recovery(
        snapshot: &Snapshot,
        plan: &FailurePlan,
        forecast: Option<&Forecast>,
    ) -> Vec<PlannedCommand> {
        let facts = crate::facts::from_snapshot(snapshot);
        Cure::check(draft_plan(snapshot, &facts, plan, forecast), snapshot, &facts)
            .map_or(Vec::new(), |cure| cure.steps.clone())
    }
}

/// The plan's recovery on the forecast's release; if it is over, only the checks that remain.
/// It has no steps if no Region needs a recovery, or an obstacle prevents it. The plan warns of
/// those.
pub(crate) fn draft_plan(
    snapshot: &Snapshot,
    facts: &Facts<'_>,
    plan: &FailurePlan,
    forecast: Option<&Forecast>,
) -> CureDraft {
    let progress = RecoveryProgress::from_snapshot(snapshot);
    // Files from before a finished recovery still show the Regions as lost.
    let is_over = progress
        .as_ref()
        .is_some_and(|progress| progress.stage == RecoveryStage::Finished && progress.has_given_up);
    let steps = if plan.regions.lost() == 0 || is_over {
        RecoveryDamage::from_snapshot(snapshot).repair_steps(snapshot)
    } else {
        // The forecast simulates a later release, so it does not apply to an offline repair.
        let forecast = if plan.can_repair_offline { None } else { forecast };
        let is_possible = !plan.recovery.steps.is_empty() || plan.can_repair_offline;
        if !is_possible || forecast.is_some_and(|forecast| forecast.fails == Chance::Always) {
            Vec::new()
        } else {
            give_up::recovery_steps(snapshot, facts, plan, forecast)
        }
    };
    recovery_draft(snapshot, plan, steps)
}

/// The `steps` of the plan's recovery as a draft.
pub(crate) fn recovery_draft(
    snapshot: &Snapshot,
    plan: &FailurePlan,
    steps: Vec<PlannedCommand>,
) -> CureDraft {
    if !steps.iter().any(PlannedCommand::gives_up_stores) {
        return CureDraft::new(CureKind::Repair, steps);
    }
    let has_begun = is_retry(snapshot, plan) || is_repair_begun(snapshot, plan);
    let kind = if has_begun { CureKind::Resume } else { CureKind::GiveUp };
    CureDraft { kind, gives_up: plan.given_up(), steps }
}

/// Whether an offline repair has got as far as giving up all of its stores.
fn is_repair_begun(snapshot: &Snapshot, plan: &FailurePlan) -> bool {
    let given_up = GivenUpStores::from_snapshot(snapshot).certain;
    plan.can_repair_offline && plan.given_up().iter().all(|id| given_up.contains(id))
}

/// The step that says how to go on after a failed recovery; `None` unless one has failed and these
/// `steps` run it again.
pub(crate) fn retry_step(snapshot: &Snapshot, steps: &[PlannedCommand]) -> Option<PlannedCommand> {
    let earlier = RecoveryAccount::facts(snapshot)?;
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
    RecoveryAccount::facts(snapshot).is_some_and(|earlier| {
        earlier.stage == RecoveryStage::Failed
            && plan.given_up().iter().all(|store| earlier.named_stores.contains(store))
    })
}

/// The SQL that follows a recovery: it repairs TiFlash replicas, and checks the tables that had a
/// Region without a majority.
pub(crate) fn table_repair_steps(
    snapshot: &Snapshot,
    plan: &FailurePlan,
    earlier: Option<&RecoveryFacts>,
    forecast: Option<&Forecast>,
) -> Vec<PlannedCommand> {
    let mut steps = tiflash_repair_steps(snapshot, plan, earlier, forecast);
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
    earlier: Option<&RecoveryFacts>,
    forecast: Option<&Forecast>,
) -> Vec<PlannedCommand> {
    let stores_left = plan.stores_left(Engine::TiFlash);
    let resets = TiflashResets::new(snapshot, plan, earlier, forecast);
    let with_replicas = snapshot.tiflash_replicas.iter().filter(|(_, wanted)| **wanted > 0);
    // Without any TiFlash store left, every table has to give up its replicas.
    let (to_reset, others): (Vec<NamedTable>, Vec<NamedTable>) =
        NamedTable::from_ids(snapshot, with_replicas.map(|(id, _)| *id))
            .into_iter()
            .partition(|table| stores_left == 0 || table.ids.iter().any(|id| resets.contains(id)));

    let mut steps =
        PlannedCommand::reset_tiflash(snapshot, &to_reset, stores_left, ResetReason::Precaution);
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

/// The only step of each of the alternatives to a recovery.
pub fn bring_back_steps(snapshot: &Snapshot, plan: &FailurePlan) -> Vec<PlannedCommand> {
    start_cures(snapshot, plan).iter().flatten().flat_map(|cure| cure.steps.clone()).collect()
}

/// One cure for each smallest set of stores whose return saves every Region. It starts that set,
/// together with the stores that the plan assumes to come back. The plan warns of full disks.
pub(crate) fn start_cures(
    snapshot: &Snapshot,
    plan: &FailurePlan,
) -> Vec<Result<Cure, CureRefusal>> {
    let mut sets = bring_back_sets(snapshot, plan).to_vec();
    // Even if no failed store has to return, the assumed ones still have to be started.
    if sets.is_empty() && !plan.assumed_to_return.is_empty() {
        sets.push(Vec::new());
    }
    if sets.is_empty() {
        return Vec::new();
    }
    for set in &mut sets {
        set.extend(&plan.assumed_to_return);
        set.stable_sort();
    }

    // Put first the sets that can start at once. Among them, prefer the one with the store that
    // helps most by itself.
    let regained_by_store: BTreeMap<StoreId, usize> =
        plan.bring_back.regained_by_store.iter().copied().collect();
    let regained =
        |set: &Vec<StoreId>| set.iter().filter_map(|store| regained_by_store.get(store)).max();
    let needs_space = |set: &Vec<StoreId>| set.iter().any(|store| was_full(snapshot, *store));
    sets.stable_sort_by_key(|set| (needs_space(set), std::cmp::Reverse(regained(set).copied())));

    let facts = crate::facts::from_snapshot(snapshot);
    let starts = sets.into_iter().map(|set| DeployTask::Start(set).into_step(snapshot));
    let drafts = starts.map(|start| CureDraft::new(CureKind::Start, vec![start]));
    drafts.map(|draft| Cure::check(draft, snapshot, &facts)).collect()
}
