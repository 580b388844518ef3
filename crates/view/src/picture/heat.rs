//! The heatmap, which shows ten thousand Regions at a glance. A cell stands for as many adjacent
//! Regions as needed, and shows the worst flag of any of them. `rows` are the Regions in order.

use sim::sorted::SortedSet;
use std::rc::Rc;

use sim::RegionId;

use crate::Lang;
use crate::state::cluster_view::RegionRow;
use crate::state::flags::RegionFlag;
use crate::words::flags as words;

/// More cells than this are never drawn.
pub const MAX_CELLS: usize = 1_200;
/// The limits of a cell's width and height, in pixels.
const MIN_SIDE: f64 = 9.0;
const MAX_SIDE: f64 = 92.0;
/// Zooming in stops at this many Regions.
const MIN_ZOOMED_ROWS: f64 = 8.0;

/// Neighbouring regions of one table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeatCell {
    /// The row index of its first Region.
    pub first: usize,
    pub count: usize,
    /// The table's position, for its colour.
    pub table_index: usize,
    /// The worst flag of any of its Regions.
    pub worst: Option<RegionFlag>,
    /// How many of its Regions have that flag as their worst.
    pub affected: usize,
    /// Whether the compared clusters differ in any of its Regions.
    pub differs: bool,
}

/// Divides the Regions into cells of equal size. Only the last cell of a table may be smaller.
pub fn cells(rows: &[Rc<RegionRow>], differing: &SortedSet<RegionId>) -> Vec<HeatCell> {
    let regions_per_cell = rows.len().div_ceil(MAX_CELLS).max(1);
    let mut cells: Vec<HeatCell> = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        match cells.last_mut() {
            Some(cell) if cell.table_index == row.table_index && cell.count < regions_per_cell => {
                cell.count += 1;
                cell.add_region(row, differing);
            }
            Some(_) | None => {
                let mut cell = HeatCell {
                    first: index,
                    count: 1,
                    table_index: row.table_index,
                    worst: None,
                    affected: 0,
                    differs: false,
                };
                cell.add_region(row, differing);
                cells.push(cell);
            }
        }
    }
    cells
}

impl HeatCell {
    /// Updates the worst flag and its count for one more Region.
    fn add_region(&mut self, row: &RegionRow, differing: &SortedSet<RegionId>) {
        if let Some(flag) = row.flags.worst() {
            if self.worst == Some(flag) {
                self.affected += 1;
            } else if self.worst.is_none_or(|worst| flag < worst) {
                // Worse flags sort first.
                self.worst = Some(flag);
                self.affected = 1;
            }
        }
        // With a single cluster the set is empty, and the lookup can be skipped.
        self.differs |= !differing.is_empty() && differing.contains(&row.region);
    }

    /// The label for a cell that is large enough: the Region's ID, and its table without the
    /// database. `None` for a cell of several Regions.
    pub fn name(&self, rows: &[Rc<RegionRow>]) -> Option<(RegionId, String)> {
        if self.count != 1 {
            return None;
        }
        let row = rows.get(self.first)?;
        let table = row.table.as_deref().unwrap_or_default();
        let table = table.rsplit('.').next().unwrap_or_default();
        Some((row.region, table.to_owned()))
    }

    /// The cell's description, such as `Region 1004 … 1044 (41) · shop.orders · dead peer ×2`.
    pub fn text(&self, rows: &[Rc<RegionRow>], lang: Lang) -> String {
        let (Some(first), Some(last)) =
            (rows.get(self.first), rows.get(self.first + self.count - 1))
        else {
            return String::new();
        };
        let mut text = match self.count {
            1 => format!("Region {}", first.region),
            count => format!("Region {} … {} ({count})", first.region, last.region),
        };
        if let Some(table) = &first.table {
            text += &format!(" · {table}");
        }
        if let Some(flag) = self.worst {
            text += &format!(" · {}", words::region_flag_name(flag, lang));
            if self.count != 1 {
                text += &format!(" ×{}", self.affected);
            }
        }
        text
    }
}

/// The positions of the cells: row by row from the top left.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct HeatLayout {
    /// The side of a cell, in pixels.
    pub side: f64,
    /// How many stand in a row.
    pub columns: usize,
    pub cells: usize,
}

impl HeatLayout {
    /// The layout with the largest square cells that fit into a box.
    pub fn new(width: f64, height: f64, cells: usize) -> HeatLayout {
        // Start with the side at which the cells would cover the box exactly.
        let area = width * height / cells.max(1) as f64;
        let mut side = area.sqrt().floor().clamp(MIN_SIDE, MAX_SIDE);
        let columns = |side: f64| ((width / side).floor() as usize).max(1);
        // Whole cells leave a margin at the right and in the last row, so shrink them until all
        // fit. If they do not fit at the minimum size either, the box scrolls.
        while side > MIN_SIDE && cells.div_ceil(columns(side)) as f64 * side > height {
            side -= 0.5;
        }
        HeatLayout { side, columns: columns(side), cells }
    }

    pub fn corner(&self, cell: usize) -> (f64, f64) {
        ((cell % self.columns) as f64 * self.side, (cell / self.columns) as f64 * self.side)
    }

    /// The index of the cell at a point, in pixels from the top left.
    pub fn cell_at(&self, x: f64, y: f64) -> Option<usize> {
        let column = (x / self.side).floor();
        let row = (y / self.side).floor();
        if x < 0.0 || y < 0.0 || column >= self.columns as f64 {
            return None;
        }
        let cell = row as usize * self.columns + column as usize;
        (cell < self.cells).then_some(cell)
    }

    /// The width and the height that all of them take.
    pub fn size(&self) -> (f64, f64) {
        let rows = self.cells.div_ceil(self.columns);
        (self.columns as f64 * self.side, rows as f64 * self.side)
    }
}

/// A range of rows: the index of the first, and the index after the last.
pub type RowRange = (usize, usize);

/// Scales the visible range by `factor` around the row `anchor`. `None` stands for all `total`
/// rows, both as argument and as result.
pub fn zoomed(
    range: Option<RowRange>,
    total: usize,
    anchor: usize,
    factor: f64,
) -> Option<RowRange> {
    let (start, end) = range.unwrap_or((0, total));
    let length = ((end - start) as f64 * factor).round().max(MIN_ZOOMED_ROWS) as usize;
    if length >= total {
        return None;
    }

    // The anchor keeps its relative position, so that it stays under the pointer.
    let share = anchor.saturating_sub(start) as f64 / (end - start).max(1) as f64;
    let start = anchor.saturating_sub((length as f64 * share) as usize).min(total - length);
    Some((start, start + length))
}

/// Moves the visible range by `offset` rows, within `total` rows.
pub fn panned((start, end): RowRange, total: usize, offset: i64) -> RowRange {
    let max_start = total.saturating_sub(end - start) as i64;
    let new_start = (start as i64 + offset).clamp(0, max_start) as usize;
    (new_start, new_start + (end - start))
}

#[cfg(test)]
mod tests {
    use sim::{Cluster, Millis, Release};

    use super::*;
    use crate::Projector;
    use crate::state::project::testing::two_tables;

    fn many(count: usize) -> Vec<Rc<RegionRow>> {
        let mut cluster = Cluster::new(&two_tables(), Release::V8_5_2.behaviors(), 1)
            .expect("the setup is sound");
        cluster.advance(Millis(30_000));
        let row = Projector::default().project(&cluster).matrix.rows[0].clone();
        let row = |n: usize| {
            let mut row = (*row).clone();
            row.region = RegionId(n as u64);
            row.table_index = usize::from(n >= 6_001);
            if n == 5_000 || n == 5_001 {
                row.flags = row.flags.with(RegionFlag::DeadPeer, true);
            }
            if n == 5_002 {
                row.flags = row.flags.with(RegionFlag::PendingPeer, true);
            }
            Rc::new(row)
        };
        (0..count).map(row).collect()
    }

    #[test]
    fn ten_thousand_regions_are_few_cells_and_none_is_lost() {
        let rows = many(10_000);
        let cells = cells(&rows, &SortedSet::from([RegionId(9_999)]));
        assert!(cells.len() <= MAX_CELLS + 1, "{}", cells.len());
        assert_eq!(cells.iter().map(|cell| cell.count).sum::<usize>(), 10_000);
        let ill: Vec<&HeatCell> = cells.iter().filter(|cell| cell.worst.is_some()).collect();
        let affected: usize = ill.iter().map(|cell| cell.affected).sum();
        assert!(ill.iter().any(|cell| cell.worst == Some(RegionFlag::DeadPeer)) && affected >= 2);
        assert_eq!(cells.iter().filter(|cell| cell.differs).count(), 1);
        let first_of_second =
            cells.iter().find(|cell| cell.table_index == 1).expect("it has regions");
        assert_eq!(first_of_second.first, 6_001, "no cell holds regions of two tables");
    }

    #[test]
    fn a_cell_shows_the_most_severe_issue_and_how_many_it_concerns() {
        let rows = many(10_000);
        let cells = cells(&rows[4_995..5_010], &SortedSet::new());
        assert_eq!(cells.len(), 15);
        assert_eq!(
            cells[5].text(&rows[4_995..], Lang::En),
            "Region 5000 · shop.orders · dead peer"
        );
        assert_eq!(cells[5].name(&rows[4_995..]), Some((RegionId(5_000), "orders".to_owned())));
        let mut both = cells[5].clone();
        both.count = 3;
        assert_eq!(both.name(&rows[4_995..]), None, "three regions have no one name");
        both.add_region(&rows[5_001], &SortedSet::new());
        both.add_region(&rows[5_002], &SortedSet::new());
        assert!(both.text(&rows[4_995..], Lang::En).ends_with("(3) · shop.orders · dead peer ×2"));
    }

    #[test]
    fn every_cell_is_found_again_where_it_stands() {
        for (width, height, count) in
            [(540.0, 560.0, 1_112), (360.0, 600.0, 40), (300.0, 90.0, 900)]
        {
            let layout = HeatLayout::new(width, height, count);
            for cell in 0..count {
                let (x, y) = layout.corner(cell);
                assert_eq!(layout.cell_at(x + 1.0, y + 1.0), Some(cell));
                assert!(x + layout.side <= width + 0.01);
            }
            assert_eq!(layout.cell_at(-1.0, 5.0), None);
            assert_eq!(layout.cell_at(1.0, layout.size().1 + 1.0), None);
        }
    }

    #[test]
    fn zooming_keeps_what_is_under_the_pointer_and_ends_at_all() {
        let near = zoomed(None, 10_000, 5_000, 0.1).expect("it is less than all");
        assert_eq!(near, (4_500, 5_500));
        assert_eq!(zoomed(Some(near), 10_000, 4_500, 0.5), Some((4_500, 5_000)));
        assert_eq!(zoomed(Some(near), 10_000, 5_000, 100.0), None);
        assert_eq!(zoomed(None, 10_000, 9_999, 0.01), Some((9_900, 10_000)));
        assert_eq!(panned(near, 10_000, 99_999), (9_000, 10_000));
        assert_eq!(panned(near, 10_000, -99_999), (0, 1_000));
    }
}
