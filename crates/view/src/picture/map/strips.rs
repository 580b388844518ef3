//! Builds the *strips* above a map. A strip has the Regions of a table in the order of their keys,
//! and each of its *cells* stands for one Region, or for several adjacent ones.

use sim::sorted::{SortedMap, SortedSet, StableSort};
use sim::{RegionId, TableId};

use crate::ClusterView;
use crate::judgement::{RegionHealth, region_health};
use crate::picture::layout::Span;
use crate::picture::rows::{RowSource, TableBlock};
use crate::scene::{Grade, Scene};
use crate::state::cluster_view::RegionRow;

/// The least and the greatest width of a cell with its gap, in ems.
const MIN_CELL_WIDTH: f64 = 0.55;
const MAX_CELL_WIDTH: f64 = 2.0;

/// The state of a Region as its cell shows it, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CellState {
    Healthy,
    /// A recovery has created it empty.
    RowsLost,
    /// It takes writes, but a replica is missing, behind or silent.
    LacksReplica,
    /// It takes writes, but has a dead member that PD does not replace.
    DeadMember,
    NoWrites,
}

impl CellState {
    fn from_row(row: &RegionRow, view: &ClusterView) -> CellState {
        if !view.do_writes_work(row) {
            return CellState::NoWrites;
        }
        match region_health(row, &view.matrix) {
            RegionHealth::Broken => CellState::DeadMember,
            RegionHealth::AtRisk => CellState::LacksReplica,
            RegionHealth::Healthy if row.table.is_some() && view.is_emptied(row) => {
                CellState::RowsLost
            }
            RegionHealth::Healthy => CellState::Healthy,
        }
    }

    pub fn grade(self) -> Grade {
        match self {
            CellState::Healthy => Grade::Good,
            CellState::LacksReplica | CellState::RowsLost => Grade::AtRisk,
            CellState::DeadMember | CellState::NoWrites => Grade::Broken,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Strip {
    /// The names and the status of its tables, without rows.
    pub tables: TableBlock,
    pub cells: Vec<StripCell>,
    /// How many of its Regions are in each state.
    pub counts: SortedMap<CellState, usize>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StripCell {
    /// Its place, with the gap that separates it from its neighbors.
    pub span: Span,
    pub region_count: usize,
    /// The worst state of its Regions, how many have it, and the first that does.
    pub state: CellState,
    pub count_in_state: usize,
    pub region: RegionId,
    /// Whether it has the Region that is drawn on the map.
    pub has_drawn_region: bool,
    /// Whether one of its Regions has a member on the selected store.
    pub is_on_selected_store: bool,
}

impl Strip {
    pub fn region_count(&self) -> usize {
        self.counts.values().sum()
    }
}

/// The tables of all panels. Those that the scene names come first.
pub(super) fn tables_in_order(views: &[&ClusterView], scene: &Scene) -> Vec<TableId> {
    let mut seen = SortedSet::new();
    let mut tables: Vec<_> = views.iter().flat_map(|view| view.tables.iter()).collect();
    tables.retain(|table| seen.insert(table.id));
    tables.stable_sort_by_key(|table| !scene.names_table(Some(&table.name)));
    tables.iter().map(|table| table.id).collect()
}

/// Divides the tables among `strip_count` strips. `None` stands for the Regions outside all tables.
pub(super) fn divide_tables(
    tables: &[TableId],
    has_other_data: bool,
    strip_count: usize,
) -> Vec<SortedSet<Option<TableId>>> {
    let mut all: Vec<Option<TableId>> = tables.iter().copied().map(Some).collect();
    if has_other_data {
        all.push(None);
    }
    let mut strips = vec![SortedSet::new(); strip_count];
    for (index, table) in all.into_iter().enumerate() {
        strips[index.min(strip_count - 1)].insert(table);
    }
    strips
}

/// The inputs of one panel's strips.
pub(super) struct StripSource<'a> {
    pub(super) rows: &'a RowSource<'a>,
    /// The width that the cells may take.
    pub(super) span: Span,
    pub(super) em: f64,
    pub(super) drawn_region: Option<RegionId>,
    /// The index of the selected store in the matrix.
    pub(super) selected_store: Option<usize>,
}

impl StripSource<'_> {
    pub(super) fn strip(&self, tables: &SortedSet<Option<TableId>>) -> Strip {
        let view = self.rows.view;
        let mut regions: Vec<(&RegionRow, CellState)> = Vec::new();
        let mut counts: SortedMap<CellState, usize> = SortedMap::new();
        for row in view.matrix.rows.iter().filter(|row| tables.contains(&row.table_id)) {
            let state = CellState::from_row(row, view);
            *counts.entry(state).or_default() += 1;
            regions.push((&**row, state));
        }

        let max_cells = ((self.span.width / (MIN_CELL_WIDTH * self.em)) as usize).max(1);
        let by_cell = regions.chunks(regions.len().div_ceil(max_cells).max(1));
        let width = (self.span.width / by_cell.len() as f64).min(MAX_CELL_WIDTH * self.em);
        let mut cells = Vec::new();
        for (index, regions) in by_cell.enumerate() {
            let left = self.span.left + index as f64 * width;
            cells.push(self.cell(regions, Span { left, width }));
        }
        Strip { tables: self.rows.table_status(tables), cells, counts }
    }

    fn cell(&self, regions: &[(&RegionRow, CellState)], span: Span) -> StripCell {
        let worst = regions.iter().map(|(_, state)| *state).max().expect("a cell has a Region");
        let mut in_worst = regions.iter().filter(|(_, state)| *state == worst);
        let (first_worst, _) = in_worst.next().expect("some Region has the worst state");
        let is_on_selected_store = |row: &RegionRow| {
            self.selected_store.is_some_and(|store| row.cells[store].member.is_some())
        };
        StripCell {
            span,
            region_count: regions.len(),
            state: worst,
            count_in_state: 1 + in_worst.count(),
            region: first_worst.region,
            has_drawn_region: regions.iter().any(|(row, _)| Some(row.region) == self.drawn_region),
            is_on_selected_store: regions.iter().any(|(row, _)| is_on_selected_store(row)),
        }
    }
}
