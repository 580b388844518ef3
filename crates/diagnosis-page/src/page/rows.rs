//! The tables and stores of a real cluster in a picture that fits the page, however many there are.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use cluster_files::Snapshot;
use diagnosis::recovery::rehearsal::TiflashRepair;
use diagnosis::recovery::tables::TableIds;
use diagnosis::{Forecast, Plan, Report};
use sim::health::{Code, Severity};
use sim::region::{Peer, PeerRole};
use sim::sorted::SortedSet;
use sim::store::Engine;
use sim::{PeerId, RegionId, StoreId, TableId};
use view::picture::Mark;

/// How many stores get a column of their own.
const MOST_COLUMNS: usize = 14;

/// How many rows there are for tables that lose something. The last one has all further tables.
const MOST_ROWS: usize = 20;

/// The picture: a row for tables that are alike, a column for each store.
pub(super) struct Rows {
    pub(super) columns: Vec<Column>,
    pub(super) rows: Vec<TableGroup>,
}

/// A store; or the living stores of a zone, where there are too many.
pub(super) struct Column {
    pub(super) stores: Vec<StoreId>,
    pub(super) zone: String,
    pub(super) is_failed: bool,
    pub(super) is_tiflash: bool,
}

/// Tables of which there is the same to say; or, without any, the Regions that belong to none.
pub(super) struct TableGroup {
    pub(super) tables: Vec<TableId>,
    /// The worst of their members in each column.
    pub(super) marks: Vec<Option<Mark>>,
    /// The most important finding about them, unless a majority is lost.
    pub(super) finding: Option<Code>,
    /// How many Regions each has, how many of them cannot elect a leader, and how many a recovery
    /// replaces by empty ones.
    pub(super) regions: usize,
    pub(super) hit: usize,
    pub(super) emptied: usize,
    /// Whether these are the numbers of all tables together: so in the row of all further tables.
    pub(super) is_sum: bool,
    /// What brings their TiFlash replicas back on each release; `None` without any.
    pub(super) tiflash: Vec<Option<TiflashRepair>>,
}

impl TableGroup {
    /// The same with the numbers of all its tables together.
    fn together(mut self) -> TableGroup {
        let tables = self.tables.len();
        for number in [&mut self.regions, &mut self.hit, &mut self.emptied] {
            *number *= tables;
        }
        self.is_sum = true;
        self
    }

    /// The tables of both, with the sum of what they lose.
    fn with(mut self, other: TableGroup) -> TableGroup {
        self.tables.extend(other.tables);
        for (mark, other) in self.marks.iter_mut().zip(other.marks) {
            *mark = (*mark).max(other);
        }
        for (repair, other) in self.tiflash.iter_mut().zip(other.tiflash) {
            *repair = (*repair).max(other);
        }
        self.regions += other.regions;
        self.hit += other.hit;
        self.emptied += other.emptied;
        self
    }
}

impl Rows {
    pub(super) fn of(report: &Report<'_>) -> Rows {
        let Report { input: snapshot, plan, .. } = report;
        let columns = columns(snapshot, plan);
        let mut column_of = BTreeMap::new();
        for (at, column) in columns.iter().enumerate() {
            column_of.extend(column.stores.iter().map(|store| (*store, at)));
        }
        let ids = TableIds::of(snapshot);
        // Those of Regions that belong to no table are under `None`.
        let mut marks: BTreeMap<Option<TableId>, Vec<Option<Mark>>> = BTreeMap::new();
        for region in snapshot.with_ranges() {
            let tables = ids.of_region(region);
            let outside = tables.is_empty().then_some(None);
            for table in tables.iter().copied().map(Some).chain(outside) {
                let marks = marks.entry(table).or_insert_with(|| vec![None; columns.len()]);
                for peer in &region.peers {
                    let Some(at) = column_of.get(&peer.store) else { continue };
                    let mark = mark(report, region.id, *peer, &columns[*at]);
                    marks[*at] = marks[*at].max(Some(mark));
                }
            }
        }
        Rows { rows: rows(report, marks), columns }
    }
}

/// The mark of a member in its store's column.
fn mark(report: &Report<'_>, region: RegionId, peer: Peer, column: &Column) -> Mark {
    let Report { input, plan, .. } = report;
    let is_learner = peer.role == PeerRole::Learner;
    // A store that is assumed to return brings its peers back.
    let is_in = |marked: &SortedSet<PeerId>| {
        marked.contains(&peer.id) && !plan.assumed_to_return.contains(&peer.store)
    };
    if plan.gone.contains(&peer.store) || report.is_dead_on_living_store(region, peer) {
        Mark::Dead
    } else if column.is_failed {
        Mark::Stopped
    } else if is_in(&input.down_peers) {
        Mark::Down
    } else if is_in(&input.pending_peers) {
        Mark::Pending
    } else if is_learner && column.is_tiflash {
        Mark::Learner
    } else if !is_learner && plan.without_leader.binary_search(&region).is_ok() {
        Mark::Leaderless
    } else {
        Mark::Follower
    }
}

/// Tables that lose something come first, then those with a finding. Of the others, those with the
/// same TiFlash repair share a row.
fn rows(
    report: &Report<'_>,
    mut marks: BTreeMap<Option<TableId>, Vec<Option<Mark>>>,
) -> Vec<TableGroup> {
    let Report { input: snapshot, plan, forecasts, .. } = report;
    let with_tiflash = Vec::from_iter(forecasts.iter().filter(|it| it.has_tiflash()));
    let forecasts = || with_tiflash.iter().copied();
    // Beside a lost majority, other findings would only multiply the rows.
    let mut findings: BTreeMap<TableId, Code> = BTreeMap::new();
    let faults = report.findings.iter().filter(|it| Severity::Note < it.code.severity());
    for finding in faults.filter(|_| plan.regions.lost() == 0).rev() {
        findings.extend(finding.table_ids.iter().map(|table| (*table, finding.code)));
    }
    let names = &snapshot.table_names;
    let mut rows: BTreeMap<_, TableGroup> = BTreeMap::new();
    for table in &plan.tables {
        // PD has Regions that begin where a table would, and no table is there.
        if table.hit == 0 && !names.is_empty() && !names.contains_key(&table.id) {
            continue;
        }
        let marks = marks.remove(&Some(table.id)).unwrap_or_default();
        let repair = |one: &Forecast| one.tables.get(&table.id).and_then(|table| table.tiflash);
        let tiflash: Vec<Option<TiflashRepair>> = forecasts().map(repair).collect();
        let loss =
            (0 < table.hit).then(|| (table.emptied, table.hit, table.regions, marks.clone()));
        let finding = findings.get(&table.id).copied();
        let row = rows.entry((loss, finding.map(Reverse), tiflash.clone())).or_insert_with(|| {
            TableGroup {
                tables: Vec::new(),
                marks: marks.clone(),
                finding,
                regions: table.regions,
                hit: table.hit,
                emptied: table.emptied,
                is_sum: false,
                tiflash,
            }
        });
        row.tables.push(table.id);
        for (sum, mark) in row.marks.iter_mut().zip(marks) {
            *sum = (*sum).max(mark);
        }
    }
    let outside = plan.outside_tables;
    let marks = marks.remove(&None).unwrap_or_default();
    let has_fault = plan.regions.lost() == 0 && marks.iter().any(|it| Some(Mark::Learner) < *it);
    let is_shown = 0 < outside.hit || has_fault || rows.is_empty() && 0 < outside.regions;
    let outside = is_shown.then(|| TableGroup {
        tables: Vec::new(),
        marks,
        finding: None,
        regions: outside.regions,
        hit: outside.hit,
        emptied: outside.emptied,
        is_sum: false,
        tiflash: forecasts().map(|_| None).collect(),
    });
    let (mut hit, others): (Vec<TableGroup>, Vec<TableGroup>) =
        rows.into_values().rev().partition(|row| 0 < row.hit);
    if MOST_ROWS < hit.len() {
        let rest = hit.split_off(MOST_ROWS - 1);
        hit.extend(rest.into_iter().map(TableGroup::together).reduce(TableGroup::with));
    }
    // The worst have a row of their own. Among those that lose the same, a reader looks for a name.
    let first = |row: &TableGroup| (names.get(&row.tables[0]), row.tables[0]);
    hit.sort_by_key(|row| (row.is_sum, row.emptied == 0, first(row)));
    hit.into_iter().chain(others).chain(outside).collect()
}

/// The stores by zone. Those that PD has no record of, but that still have members, come last.
fn columns(snapshot: &Snapshot, plan: &Plan) -> Vec<Column> {
    let members = snapshot.regions.iter().flat_map(|region| &region.peers);
    let used: BTreeSet<StoreId> = members.map(|peer| peer.store).collect();
    let known =
        snapshot.stores.keys().filter(|store| used.contains(store) || !plan.gone.contains(store));
    let stores: BTreeSet<StoreId> = known.chain(&used).copied().collect();
    let is_folded = MOST_COLUMNS < stores.len();
    let mut columns: Vec<Column> = Vec::new();
    for id in stores {
        let store = snapshot.stores.get(&id);
        let column = Column {
            stores: vec![id],
            zone: store.map(|store| store.meta.label("zone").to_owned()).unwrap_or_default(),
            is_failed: plan.failed.contains(&id) || plan.gone.contains(&id),
            is_tiflash: store.is_some_and(|store| store.meta.engine == Engine::TiFlash),
        };
        // A dead store that is said to come back can be ticked again.
        let can_share =
            |one: &Column| !one.is_failed && !plan.assumed_to_return.contains(&one.stores[0]);
        let alike = columns.iter_mut().find(|other| {
            can_share(&column)
                && can_share(other)
                && other.zone == column.zone
                && other.is_tiflash == column.is_tiflash
        });
        match alike {
            Some(alike) if is_folded => alike.stores.push(id),
            _ => columns.push(column),
        }
    }
    columns.sort_by(|a, b| {
        (a.zone.is_empty(), &a.zone, a.is_tiflash, &a.stores).cmp(&(
            b.zone.is_empty(),
            &b.zone,
            b.is_tiflash,
            &b.stores,
        ))
    });
    columns
}
