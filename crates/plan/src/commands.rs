//! The commands that a recovery takes from here, in their order, ready to copy.

use std::collections::{BTreeMap, BTreeSet};

use sim::event::RecoveryStage;
use sim::store::{Engine, StoreStatus};
use sim::{StoreId, TableId};
use text::{Lang, text};

use crate::rehearsal::Chance;
use crate::shell::start;
use crate::tiflash::Resets;
use crate::warning::Warning;
use crate::{Forecast, Plan, Progress, Snapshot, Store};

/// A command to copy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlannedCommand {
    /// Starts the stores again that the plan assumes to come back.
    StartStores {
        /// Their ids.
        stores: Vec<StoreId>,
        /// What starts them.
        command: String,
    },
    /// The store stays in the cluster until the recovery is over.
    CancelDelete(StoreId),
    /// Shows the operators that run. PD does not cancel them when a recovery begins (pd#10908).
    ShowOperators,
    /// Gives up these stores, all at once. Tombstones among them are accepted.
    RemoveFailedStores(Vec<StoreId>),
    /// Gives up the stores that PD has no record of, which no command can name.
    AutoDetect,
    /// Shows how far the recovery is.
    Show,
    /// Adds TiKV stores, since PD has none on which it could replace the lost replicas.
    AddTikvStores {
        /// How many are alive.
        left: u64,
        /// How many replicas a Region shall have, each on a store of its own.
        wanted: u64,
    },
    /// Asks for so many TiFlash replicas of a table.
    SetTiflashReplica {
        /// The table, as SQL takes its name.
        table: String,
        /// How many.
        count: u64,
        /// How many it had.
        before: u64,
    },
    /// Asks for none, so that PD removes each learner of the table.
    RemoveTiflashReplicas(String),
    /// Compares the table's rows with its indexes.
    CheckTable(String),
}

impl PlannedCommand {
    /// The steps of the recovery that the plan is about, on the release of the forecast; after it,
    /// what remains of them. None where no Region needs it, or a warning forbids it.
    pub fn all(
        snapshot: &Snapshot,
        plan: &Plan,
        forecast: Option<&Forecast>,
    ) -> Vec<PlannedCommand> {
        let shown = Progress::of(snapshot);
        let check = |tables: &mut dyn Iterator<Item = TableId>| {
            let tables = by_sql_name(snapshot, tables).into_iter();
            tables
                .map(|(table, _)| PlannedCommand::CheckTable(table))
                .collect::<Vec<PlannedCommand>>()
        };
        let is_over = shown.as_ref().is_some_and(|shown| shown.stage == RecoveryStage::Finished);
        let has_given_up = shown.as_ref().is_some_and(|shown| shown.has_given_up);
        if plan.regions.lost() == 0 || is_over && has_given_up {
            let affected = shown.map_or_else(Vec::new, |shown| shown.affected);
            return check(&mut affected.into_iter());
        }
        if snapshot.stores.is_empty()
            || forecast.is_some_and(|forecast| forecast.fails == Chance::Always)
            || !Warning::against_recovery(snapshot, plan).is_empty()
            || shown.is_some_and(|shown| shown.stage.is_running())
        {
            return Vec::new();
        }
        let named = named(snapshot, plan);
        let is_named = |store: &StoreId| named.binary_search(store).is_ok();
        let returning = &plan.assumed_to_return;
        let start = (!returning.is_empty()).then(|| PlannedCommand::StartStores {
            stores: returning.clone(),
            command: start(snapshot, returning),
        });
        let mut steps: Vec<PlannedCommand> = start.into_iter().collect();
        steps.extend(offline(snapshot, &named).into_iter().map(PlannedCommand::CancelDelete));
        steps.push(PlannedCommand::ShowOperators);
        if !named.is_empty() {
            steps.extend([PlannedCommand::RemoveFailedStores(named.clone()), PlannedCommand::Show]);
        }
        if !plan.gone.iter().all(is_named) && snapshot.has_auto_detect() {
            steps.extend([PlannedCommand::AutoDetect, PlannedCommand::Show]);
        }
        let missing = missing_tikv_stores(snapshot, plan);
        steps.extend(missing.map(|(left, wanted)| PlannedCommand::AddTikvStores { left, wanted }));
        let left = left(snapshot, plan, Engine::TiFlash).count() as u64;
        let with_tiflash = snapshot.tiflash_replicas.iter().filter(|(_, wanted)| 0 < **wanted);
        let resets = Resets::of(snapshot, plan, forecast);
        // All tables wait for their learners to go at the same time.
        let mut set_again = Vec::new();
        for (table, ids) in by_sql_name(snapshot, with_tiflash.map(|(id, _)| *id)) {
            let before = ids.iter().map(|id| snapshot.tiflash_replicas[id]).max().unwrap_or(0);
            let is_reset = ids.iter().any(|id| resets.contains(id));
            if is_reset || left == 0 {
                steps.push(PlannedCommand::RemoveTiflashReplicas(table.clone()));
            }
            if 0 < left && (is_reset || left < before) {
                set_again.push(PlannedCommand::SetTiflashReplica {
                    table,
                    count: left.min(before),
                    before,
                });
            }
        }
        steps.extend(set_again);
        let hit = plan.tables.iter().filter(|table| 0 < table.hit);
        steps.extend(check(&mut hit.map(|table| table.id)));
        steps
    }

    /// Whether it gives up stores for good.
    pub fn gives_up(&self) -> bool {
        match self {
            PlannedCommand::RemoveFailedStores(_) | PlannedCommand::AutoDetect => true,
            PlannedCommand::StartStores { .. }
            | PlannedCommand::CancelDelete(_)
            | PlannedCommand::ShowOperators
            | PlannedCommand::Show
            | PlannedCommand::AddTikvStores { .. }
            | PlannedCommand::SetTiflashReplica { .. }
            | PlannedCommand::RemoveTiflashReplicas(_)
            | PlannedCommand::CheckTable(_) => false,
        }
    }

    /// Whether the next step has to wait until this one is done, as its note says.
    pub fn is_waited_for(&self) -> bool {
        match self {
            PlannedCommand::StartStores { .. }
            | PlannedCommand::Show
            | PlannedCommand::AddTikvStores { .. }
            | PlannedCommand::RemoveTiflashReplicas(_) => true,
            PlannedCommand::CancelDelete(_)
            | PlannedCommand::ShowOperators
            | PlannedCommand::RemoveFailedStores(_)
            | PlannedCommand::AutoDetect
            | PlannedCommand::SetTiflashReplica { .. }
            | PlannedCommand::CheckTable(_) => false,
        }
    }

    /// What to type.
    pub fn command(&self) -> String {
        match self {
            PlannedCommand::StartStores { command, .. } => command.clone(),
            PlannedCommand::CancelDelete(store) => format!("pd-ctl store cancel-delete {store}"),
            PlannedCommand::ShowOperators => "pd-ctl operator show".to_owned(),
            PlannedCommand::RemoveFailedStores(stores) => {
                let stores: Vec<String> = stores.iter().map(StoreId::to_string).collect();
                format!("pd-ctl unsafe remove-failed-stores {}", stores.join(","))
            }
            PlannedCommand::AutoDetect => {
                "pd-ctl unsafe remove-failed-stores --auto-detect".to_owned()
            }
            PlannedCommand::Show => "pd-ctl unsafe remove-failed-stores show".to_owned(),
            PlannedCommand::AddTikvStores { .. } => {
                "tiup cluster scale-out CLUSTER_NAME scale-out.yml".to_owned()
            }
            PlannedCommand::SetTiflashReplica { table, count, .. } => {
                format!("ALTER TABLE {table} SET TIFLASH REPLICA {count};")
            }
            PlannedCommand::RemoveTiflashReplicas(table) => {
                format!("ALTER TABLE {table} SET TIFLASH REPLICA 0;")
            }
            PlannedCommand::CheckTable(table) => format!("ADMIN CHECK TABLE {table};"),
        }
    }

    /// What it is for, in words.
    pub fn note(&self, lang: Lang) -> String {
        let key = match self {
            PlannedCommand::StartStores { .. } => "step-start-stores",
            PlannedCommand::CancelDelete(_) => "step-cancel-delete",
            PlannedCommand::ShowOperators => "step-show-operators",
            PlannedCommand::RemoveFailedStores(_) => "step-remove-failed-stores",
            PlannedCommand::AutoDetect => "step-auto-detect",
            PlannedCommand::Show => "step-show",
            PlannedCommand::AddTikvStores { left, wanted } => {
                return text!(lang, "step-add-tikv-stores", left, wanted, more = wanted - left);
            }
            PlannedCommand::SetTiflashReplica { count, before, .. } if count < before => {
                return text!(lang, "step-fewer-tiflash-replicas", before, count);
            }
            PlannedCommand::SetTiflashReplica { .. } => "step-set-tiflash-replica",
            PlannedCommand::RemoveTiflashReplicas(_) => "step-remove-tiflash-replicas",
            PlannedCommand::CheckTable(_) => "step-check-table",
        };
        lang.text(key).to_owned()
    }
}

/// The steps as lines to copy, each with its note. Commands that give up stores, and those that
/// depend on a previous step, are commented out, so that pasting all lines does not run them.
pub fn lines(steps: &[PlannedCommand], lang: Lang) -> Vec<(String, String)> {
    let mut waits = false;
    let line = |step: &PlannedCommand| {
        let comment = if waits || step.gives_up() { "# " } else { "" };
        waits |= step.is_waited_for();
        (format!("{comment}{}", step.command()), step.note(lang))
    };
    steps.iter().map(line).collect()
}

/// What to say above such lines.
pub fn on_comments(lines: &[(String, String)], lang: Lang) -> Option<&'static str> {
    let is_comment = |(line, _): &(String, String)| line.starts_with("# ");
    lines.iter().any(is_comment).then(|| lang.text("commands-wait"))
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
pub fn start_again(snapshot: &Snapshot, plan: &Plan) -> Vec<(Vec<StoreId>, String)> {
    let mut sets = sets(snapshot, plan).to_vec();
    if sets.is_empty() && !plan.assumed_to_return.is_empty() {
        sets.push(Vec::new());
    }
    for set in &mut sets {
        set.extend(&plan.assumed_to_return);
        set.sort_unstable();
    }
    // First the stores that help most by themselves.
    let alone: BTreeMap<StoreId, usize> = plan.bring_back.alone.iter().copied().collect();
    let regained = |set: &Vec<StoreId>| set.iter().filter_map(|store| alone.get(store)).max();
    sets.sort_by_key(|set| std::cmp::Reverse(regained(set).copied()));
    sets.into_iter().map(|set| (set.clone(), start(snapshot, &set))).collect()
}

/// The stores that a recovery has to name, ascending: the failed ones, and Tombstones on which
/// Regions have members. PD refuses a command that names a store without a record. `pd-ctl store`
/// leaves out Tombstones, but a recovery that was begun has named them.
pub(crate) fn named(snapshot: &Snapshot, plan: &Plan) -> Vec<StoreId> {
    let before = Progress::of(snapshot).map_or_else(BTreeSet::new, |shown| shown.failed);
    let given_up: BTreeSet<StoreId> = plan.failed.iter().chain(&plan.gone).copied().collect();
    let has_record = |id: &StoreId| snapshot.stores.contains_key(id) || before.contains(id);
    given_up.into_iter().filter(has_record).collect()
}

/// The stores of a kind that are left once the plan's are given up.
pub(crate) fn left<'a>(
    snapshot: &'a Snapshot,
    plan: &'a Plan,
    engine: Engine,
) -> impl Iterator<Item = &'a Store> {
    let stores = snapshot.stores.iter().filter(move |(id, store)| {
        store.meta.engine == engine
            && store.status != Some(StoreStatus::Tombstone)
            && plan.failed.binary_search(id).is_err()
    });
    stores.map(|(_, store)| store)
}

/// How many TiKV stores are left, and how many it takes, where these are more. Without them PD
/// cannot replace a lost replica: no store gets two of a Region.
pub(crate) fn missing_tikv_stores(snapshot: &Snapshot, plan: &Plan) -> Option<(u64, u64)> {
    let left = left(snapshot, plan, Engine::TiKv).count() as u64;
    let wanted = snapshot.max_replicas();
    (!snapshot.stores.is_empty() && left < wanted).then_some((left, wanted))
}

/// Whether PD finds other stores for the replicas of one that is being taken offline.
pub(crate) fn can_be_emptied(snapshot: &Snapshot, plan: &Plan, store: StoreId) -> bool {
    let Some(store) = snapshot.stores.get(&store) else { return true };
    let wanted = match store.meta.engine {
        Engine::TiKv => snapshot.max_replicas(),
        Engine::TiFlash => snapshot.tiflash_replicas.values().copied().max().unwrap_or(0),
    };
    let others = left(snapshot, plan, store.meta.engine);
    wanted <= others.filter(|other| other.status != Some(StoreStatus::Offline)).count() as u64
}

/// The stores that are being taken offline and are not given up.
fn offline(snapshot: &Snapshot, named: &[StoreId]) -> Vec<StoreId> {
    let stores = snapshot.stores.iter().filter(|(id, store)| {
        store.status == Some(StoreStatus::Offline) && named.binary_search(id).is_err()
    });
    stores.map(|(id, _)| *id).collect()
}

/// Tables as SQL takes their names, each once with its ids: the partitions of a table have ids of
/// their own. Those that cannot be named are left out.
fn by_sql_name(
    snapshot: &Snapshot,
    ids: impl Iterator<Item = TableId>,
) -> Vec<(String, Vec<TableId>)> {
    let mut tables: Vec<(String, Vec<TableId>)> = Vec::new();
    let mut places: BTreeMap<String, usize> = BTreeMap::new();
    for id in ids {
        let Some(name) = snapshot.sql_name(id) else { continue };
        let place = *places.entry(name.clone()).or_insert(tables.len());
        match tables.get_mut(place) {
            Some((_, ids)) => ids.push(id),
            None => tables.push((name, vec![id])),
        }
    }
    tables
}
