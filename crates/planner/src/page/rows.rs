//! The tables and stores of a real cluster in a picture that fits the page, however many there are.

use std::collections::{BTreeMap, BTreeSet};

use plan::rehearsal::TiflashRepair;
use plan::tables::TableIds;
use plan::{Forecast, Plan, Snapshot};
use sim::region::PeerRole;
use sim::{StoreId, TableId};

use super::is_tiflash;
use super::marks::Members;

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
    /// What they have in each column.
    pub(super) marks: Vec<Members>,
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
    pub(super) fn of(snapshot: &Snapshot, plan: &Plan, forecasts: &[Forecast]) -> Rows {
        let columns = columns(snapshot, plan);
        let mut column_of = BTreeMap::new();
        for (at, column) in columns.iter().enumerate() {
            column_of.extend(column.stores.iter().map(|store| (*store, at)));
        }
        let ids = TableIds::of(snapshot);
        // Those of Regions that belong to no table are under `None`.
        let mut marks: BTreeMap<Option<TableId>, Vec<Members>> = BTreeMap::new();
        for region in snapshot.with_ranges() {
            let tables = ids.of_region(region);
            let outside = tables.is_empty().then_some(None);
            for table in tables.iter().copied().map(Some).chain(outside) {
                let marks =
                    marks.entry(table).or_insert_with(|| vec![Members::None; columns.len()]);
                for peer in &region.peers {
                    let Some(at) = column_of.get(&peer.store) else { continue };
                    let mark = match (columns[*at].is_failed, peer.role) {
                        (true, _) => Members::Dead,
                        (false, PeerRole::Learner) if columns[*at].is_tiflash => Members::TiFlash,
                        (false, _) => Members::Replica,
                    };
                    marks[*at] = marks[*at].max(mark);
                }
            }
        }
        Rows { rows: rows(snapshot, plan, forecasts, marks), columns }
    }
}

/// Tables that lose something come first. Of the others those with the same TiFlash replicas share
/// a row.
fn rows(
    snapshot: &Snapshot,
    plan: &Plan,
    forecasts: &[Forecast],
    mut marks: BTreeMap<Option<TableId>, Vec<Members>>,
) -> Vec<TableGroup> {
    let forecasts = || forecasts.iter().filter(|forecast| forecast.has_tiflash());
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
        let row = rows.entry((loss, tiflash.clone())).or_insert_with(|| TableGroup {
            tables: Vec::new(),
            marks: marks.clone(),
            regions: table.regions,
            hit: table.hit,
            emptied: table.emptied,
            is_sum: false,
            tiflash,
        });
        row.tables.push(table.id);
        for (sum, mark) in row.marks.iter_mut().zip(marks) {
            *sum = (*sum).max(mark);
        }
    }
    let outside = plan.outside_tables;
    let outside = (0 < outside.hit).then(|| TableGroup {
        tables: Vec::new(),
        marks: marks.remove(&None).unwrap_or_default(),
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
            is_tiflash: is_tiflash(snapshot, id),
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
            Some(_) | None => columns.push(column),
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
