//! Groups a real cluster's tables into rows and its stores into columns, so that the picture fits
//! the page however many there are.
//!
//! A Region is *hit* if it has lost its majority, and *emptied* if a recovery would replace it by
//! an empty one.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use cluster_files::Snapshot;
use diagnosis::facts::table_ids::TableIds;
use diagnosis::recovery::simulation::TiflashRepair;
use diagnosis::{FailurePlan, Forecast, Report};
use sim::health::{Code, Severity};
use sim::region::{Peer, PeerRole};
use sim::sorted::SortedSet;
use sim::store::Engine;
use sim::{PeerId, RegionId, StoreId, TableId};
use view::judgement::ReplicaState;

/// How many stores get a column of their own.
const MAX_COLUMNS: usize = 14;

/// How many rows there are for tables with hit Regions. The last one has all further tables.
const MAX_LOSS_ROWS: usize = 20;

/// The worst replica state of a table in each column. `None` where it has no replica.
type StatesByColumn = Vec<Option<ReplicaState>>;

/// The picture's grid: a row for each group of tables that are alike, and a column for each store.
pub(super) struct TableGrid {
    pub(super) columns: Vec<GridColumn>,
    pub(super) rows: Vec<TableGroup>,
}

/// One store, or the running stores of a zone if there are too many stores.
pub(super) struct GridColumn {
    pub(super) stores: Vec<StoreId>,
    pub(super) zone: String,
    pub(super) is_failed: bool,
    pub(super) is_tiflash: bool,
}

impl GridColumn {
    fn sort_key(&self) -> (bool, &str, bool, &[StoreId]) {
        (self.zone.is_empty(), &self.zone, self.is_tiflash, &self.stores)
    }
}

/// Tables that share a row. A group without tables stands for the Regions outside any table.
pub(super) struct TableGroup {
    pub(super) tables: Vec<TableId>,
    pub(super) replica_states: StatesByColumn,
    /// The most important finding about them, unless a majority is lost.
    pub(super) finding: Option<Code>,
    /// How many Regions each table has, and how many of them are hit and emptied.
    pub(super) regions: usize,
    pub(super) hit: usize,
    pub(super) emptied: usize,
    /// Whether the numbers are totals over all tables, as in the row of all further tables.
    pub(super) is_sum: bool,
    /// The repair of their TiFlash replicas, for each release; `None` without such replicas.
    pub(super) tiflash_repairs: Vec<Option<TiflashRepair>>,
}

impl TableGroup {
    /// Converts the numbers per table to totals.
    fn into_sum(mut self) -> TableGroup {
        let table_count = self.tables.len();
        for number in [&mut self.regions, &mut self.hit, &mut self.emptied] {
            *number *= table_count;
        }
        self.is_sum = true;
        self
    }

    /// Merges two groups whose numbers are totals: adds these, and keeps the worst of the rest.
    fn merge(mut self, other: TableGroup) -> TableGroup {
        self.tables.extend(other.tables);
        keep_worst(&mut self.replica_states, other.replica_states);
        for (repair, other_repair) in self.tiflash_repairs.iter_mut().zip(other.tiflash_repairs) {
            *repair = (*repair).max(other_repair);
        }
        self.regions += other.regions;
        self.hit += other.hit;
        self.emptied += other.emptied;
        self
    }
}

impl TableGrid {
    pub(super) fn from_report(report: &Report<'_>) -> TableGrid {
        let columns = build_columns(report.snapshot, &report.plan);
        let states = states_by_table(report, &columns);
        TableGrid { rows: build_rows(report, states), columns }
    }
}

/// Raises each state to the other one in its column, if that is worse.
fn keep_worst(states: &mut StatesByColumn, others: StatesByColumn) {
    for (state, other) in states.iter_mut().zip(others) {
        *state = (*state).max(other);
    }
}

/// The worst replica state of each table in each column. The Regions outside any table are under
/// `None`.
fn states_by_table(
    report: &Report<'_>,
    columns: &[GridColumn],
) -> BTreeMap<Option<TableId>, StatesByColumn> {
    let mut column_indexes = BTreeMap::new();
    for (index, column) in columns.iter().enumerate() {
        column_indexes.extend(column.stores.iter().map(|store| (*store, index)));
    }

    let mut by_table: BTreeMap<Option<TableId>, StatesByColumn> = BTreeMap::new();
    let table_ids = TableIds::from_snapshot(report.snapshot);
    for region in report.snapshot.regions_with_ranges() {
        let mut add_region_to = |table: Option<TableId>| {
            let states = by_table.entry(table).or_insert_with(|| vec![None; columns.len()]);
            for peer in &region.peers {
                let Some(&index) = column_indexes.get(&peer.store) else { continue };
                let state = replica_state(report, region.id, *peer, &columns[index]);
                states[index] = states[index].max(Some(state));
            }
        };
        let tables = table_ids.of_region(region);
        if tables.is_empty() {
            add_region_to(None);
        }
        for table in tables {
            add_region_to(Some(*table));
        }
    }
    by_table
}

/// The state in which a peer is drawn in its store's column.
fn replica_state(
    report: &Report<'_>,
    region: RegionId,
    peer: Peer,
    column: &GridColumn,
) -> ReplicaState {
    let Report { snapshot, plan, .. } = report;
    let is_learner = peer.role == PeerRole::Learner;
    // A store that is assumed to return brings its peers back.
    let is_among = |peers: &SortedSet<PeerId>| {
        peers.contains(&peer.id) && !plan.assumed_to_return.contains(&peer.store)
    };
    if plan.gone_stores.contains(&peer.store) || report.is_dead_on_living_store(region, peer) {
        ReplicaState::Dead
    } else if column.is_failed {
        ReplicaState::Stopped
    } else if is_among(&snapshot.down_peers) {
        ReplicaState::Down
    } else if is_among(&snapshot.pending_peers) {
        ReplicaState::Pending
    } else if is_learner && column.is_tiflash {
        ReplicaState::Learner
    } else if !is_learner && plan.without_leader.binary_search(&region).is_ok() {
        ReplicaState::Leaderless
    } else {
        ReplicaState::Follower
    }
}

/// The picture's rows: tables with hit Regions, then those with a finding, then the other tables,
/// and last the Regions outside any table.
fn build_rows(
    report: &Report<'_>,
    mut states: BTreeMap<Option<TableId>, StatesByColumn>,
) -> Vec<TableGroup> {
    let with_tiflash: Vec<&Forecast> =
        report.forecasts.iter().filter(|forecast| forecast.has_tiflash()).collect();
    let groups = group_tables(report, &with_tiflash, &mut states);
    let outside_states = states.remove(&None).unwrap_or_default();
    let outside = outside_row(&report.plan, outside_states, with_tiflash.len(), groups.is_empty());

    // The worst groups keep rows of their own, and the rest share the last one.
    let (mut hit, others): (Vec<TableGroup>, Vec<TableGroup>) =
        groups.into_iter().partition(|row| row.hit > 0);
    if hit.len() > MAX_LOSS_ROWS {
        let rest = hit.split_off(MAX_LOSS_ROWS - 1);
        hit.extend(rest.into_iter().map(TableGroup::into_sum).reduce(TableGroup::merge));
    }

    // Tables that lose data come first. Otherwise sort by name, which is what a reader looks for.
    let names = &report.snapshot.table_names;
    let first_table = |row: &TableGroup| (names.get(&row.tables[0]), row.tables[0]);
    hit.sort_by_key(|row| (row.is_sum, row.emptied == 0, first_table(row)));
    hit.into_iter().chain(others).chain(outside).collect()
}

/// Groups the tables that have the same losses, finding and TiFlash repairs, worst group first.
/// Takes each table's entry out of `states`.
fn group_tables(
    report: &Report<'_>,
    forecasts: &[&Forecast],
    states: &mut BTreeMap<Option<TableId>, StatesByColumn>,
) -> Vec<TableGroup> {
    let names = &report.snapshot.table_names;
    let findings = main_findings(report);
    let mut groups: BTreeMap<_, TableGroup> = BTreeMap::new();
    for table in &report.plan.tables {
        // PD has Regions that begin where a table would, although no such table exists.
        if table.hit == 0 && !names.is_empty() && !names.contains_key(&table.id) {
            continue;
        }

        let table_states = states.remove(&Some(table.id)).unwrap_or_default();
        let repair = |forecast: &&Forecast| forecast.tables.get(&table.id)?.tiflash;
        let repairs: Vec<Option<TiflashRepair>> = forecasts.iter().map(repair).collect();
        let loss = (table.hit > 0)
            .then(|| (table.emptied, table.hit, table.regions, table_states.clone()));
        let finding = findings.get(&table.id).copied();

        // The key sorts worse groups last.
        let key = (loss, finding.map(Reverse), repairs.clone());
        let group = groups.entry(key).or_insert_with(|| TableGroup {
            tables: Vec::new(),
            replica_states: table_states.clone(),
            finding,
            regions: table.regions,
            hit: table.hit,
            emptied: table.emptied,
            is_sum: false,
            tiflash_repairs: repairs,
        });
        group.tables.push(table.id);
        keep_worst(&mut group.replica_states, table_states);
    }
    groups.into_values().rev().collect()
}

/// The most important finding about each table, other than notes. Empty if a majority is lost:
/// beside that, findings would only multiply the rows.
fn main_findings(report: &Report<'_>) -> BTreeMap<TableId, Code> {
    let mut by_table = BTreeMap::new();
    if report.plan.regions.lost() > 0 {
        return by_table;
    }
    // The first finding is the most important, so it is inserted last.
    let faults = report.findings.iter().filter(|finding| finding.code.severity() > Severity::Note);
    for finding in faults.rev() {
        by_table.extend(finding.table_ids.iter().map(|table| (*table, finding.code)));
    }
    by_table
}

/// The row for the Regions outside any table. It is shown only if something is wrong with them, or
/// the picture has no other row. `release_count` is the number of forecasts with TiFlash.
fn outside_row(
    plan: &FailurePlan,
    states: StatesByColumn,
    release_count: usize,
    is_only_row: bool,
) -> Option<TableGroup> {
    let outside = plan.outside_tables;
    // The states after `Learner` are the unhealthy ones.
    let has_unhealthy_replica = states.iter().any(|state| *state > Some(ReplicaState::Learner));
    let is_shown = outside.hit > 0
        || (plan.regions.lost() == 0 && has_unhealthy_replica)
        || (is_only_row && outside.regions > 0);
    is_shown.then(|| TableGroup {
        tables: Vec::new(),
        replica_states: states,
        finding: None,
        regions: outside.regions,
        hit: outside.hit,
        emptied: outside.emptied,
        is_sum: false,
        tiflash_repairs: vec![None; release_count],
    })
}

/// The picture's columns, sorted by zone. Stores without a zone come last, such as those that PD
/// has no record of, but that still have peers. If there are too many stores, the running ones of
/// each zone and engine share a column.
fn build_columns(snapshot: &Snapshot, plan: &FailurePlan) -> Vec<GridColumn> {
    let peers = snapshot.regions.iter().flat_map(|region| &region.peers);
    let mut stores: BTreeSet<StoreId> = peers.map(|peer| peer.store).collect();
    stores.extend(snapshot.stores.keys().filter(|store| !plan.gone_stores.contains(store)));
    let has_too_many_stores = stores.len() > MAX_COLUMNS;
    // A dead store that is assumed to return keeps its own switch, so that it can be failed again.
    let can_share = |column: &GridColumn| {
        !column.is_failed && !plan.assumed_to_return.contains(&column.stores[0])
    };

    let mut columns: Vec<GridColumn> = Vec::new();
    for id in stores {
        let store = snapshot.stores.get(&id);
        let column = GridColumn {
            stores: vec![id],
            zone: store.map(|store| store.meta.label("zone").to_owned()).unwrap_or_default(),
            is_failed: plan.failed.contains(&id) || plan.gone_stores.contains(&id),
            is_tiflash: store.is_some_and(|store| store.meta.engine == Engine::TiFlash),
        };
        let is_alike = |other: &&mut GridColumn| {
            can_share(other) && other.zone == column.zone && other.is_tiflash == column.is_tiflash
        };
        if has_too_many_stores
            && can_share(&column)
            && let Some(shared) = columns.iter_mut().find(is_alike)
        {
            shared.stores.push(id);
        } else {
            columns.push(column);
        }
    }

    columns.sort_by(|a, b| a.sort_key().cmp(&b.sort_key()));
    columns
}
