//! The axis of a table's rows. It is *cut* wherever a Region begins or ends, in the view of PD or
//! of any store. The rows between two neighboring cuts are a *part*. The *window* is the parts that
//! a picture has room for.

use std::ops::Range;

use sim::TableId;
use sim::region::{Key, Region};
use sim::sorted::StableSort;

use super::range_grade::grade_of;
use crate::ClusterView;
use crate::scene::Grade;

/// The label of a cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CutLabel {
    FirstRow,
    LastRow,
    /// The part on its right begins with this row.
    Row(i64),
    /// It lies within one row's key, or a merge has undone it and it only keeps its place.
    Unlabeled,
}

/// The parts of a table that are outside the window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HiddenParts {
    pub count: usize,
    /// How many of them take no writes, or PD has in no Region.
    pub broken: usize,
    /// How many of the others are at risk.
    pub at_risk: usize,
    /// The row to show next: that of the next broken part, or else of the next part.
    pub next_row: Option<i64>,
}

/// The keys of some cuts, ascending. The first and the last are the two ends.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct RowAxis {
    pub(super) keys: Vec<Key>,
}

impl RowAxis {
    /// The whole table, with the cuts of all clusters.
    pub(super) fn for_table(table: TableId, views: &[&ClusterView]) -> RowAxis {
        let (start, end) = Key::row_range(table);
        let mut keys = Vec::new();
        for view in views {
            let newest = view.matrix.rows.iter().map(|row| &row.configuration);
            for region in newest.chain(view.deviating_ranges.iter().map(|held| &held.region)) {
                for key in [&region.start, &region.end] {
                    if start < *key && *key < end {
                        keys.push(key.clone());
                    }
                }
            }
        }
        keys.push(start);
        keys.push(end);
        keys.stable_sort();
        keys.dedup();
        RowAxis { keys }
    }

    pub(super) fn part_count(&self) -> usize {
        self.keys.len() - 1
    }

    pub(super) fn start(&self) -> &Key {
        &self.keys[0]
    }

    pub(super) fn end(&self) -> &Key {
        &self.keys[self.part_count()]
    }

    /// The parts that have a key from `start` up to `end`. An empty `end` is unbounded.
    fn parts_between(&self, start: &Key, end: &Key) -> Range<usize> {
        let first = self.keys[1..].partition_point(|part_end| part_end <= start);
        let starts = &self.keys[..self.part_count()];
        first..starts.partition_point(|part_start| end.is_empty() || part_start < end)
    }

    /// The parts that have a key of `region`.
    pub(super) fn parts_of(&self, region: &Region) -> Range<usize> {
        // A peer that has received nothing yet knows no members, and has no range.
        if region.peers.is_empty() {
            return 0..0;
        }
        self.parts_between(&region.start, &region.end)
    }

    /// Up to `size` parts. They begin with that of the key `from`, unless too few follow it.
    pub(super) fn window(&self, from: &Key, size: usize) -> RowAxis {
        let size = size.min(self.part_count());
        let first = self.parts_between(from, self.end()).start.min(self.part_count() - size);
        RowAxis { keys: self.keys[first..=first + size].to_vec() }
    }

    /// Whether this axis has a cut within `window` that the window lacks.
    pub(super) fn has_new_cut_in(&self, window: &RowAxis) -> bool {
        let mut inside =
            self.keys.iter().filter(|key| (window.start()..window.end()).contains(key));
        inside.any(|key| !window.keys.contains(key))
    }

    /// Whether merges have left `window` a poor view of this axis, of which `size` parts fit. A
    /// window that hides nothing is never one.
    pub(super) fn has_merged_away(&self, window: &RowAxis, size: usize) -> bool {
        if window.start() == self.start() && window.end() == self.end() {
            return false;
        }
        // An end that is no cut any more has no label.
        let has_both_ends = self.keys.contains(window.start()) && self.keys.contains(window.end());
        let parts_left = self.parts_between(window.start(), window.end()).len();
        !has_both_ends || self.part_count() <= size || 2 * parts_left <= window.part_count()
    }

    /// The labels of the cuts of `window`, from left to right.
    pub(super) fn labels(&self, window: &RowAxis) -> Vec<CutLabel> {
        let label = |key: &Key| match key.row() {
            _ if key == self.start() => CutLabel::FirstRow,
            _ if key == self.end() => CutLabel::LastRow,
            Some(row) if self.keys.contains(key) => CutLabel::Row(row.cast_signed()),
            Some(_) | None => CutLabel::Unlabeled,
        };
        window.keys.iter().map(label).collect()
    }

    /// Counts the parts outside `window`, with their faults in `view`; `None` if there are none.
    pub(super) fn hidden_parts(&self, window: &RowAxis, view: &ClusterView) -> Option<HiddenParts> {
        let shown = self.parts_between(window.start(), window.end());
        if shown.len() == self.part_count() {
            return None;
        }

        let mut grades = vec![Grade::Neutral; self.part_count()];
        for row in view.matrix.rows.iter() {
            for part in self.parts_of(&row.configuration) {
                grades[part] = grades[part].max(grade_of(row, view));
            }
        }

        let mut hidden = HiddenParts { count: 0, broken: 0, at_risk: 0, next_row: None };
        // The parts after the window come first, so that a visitor can go once round the table.
        for part in (shown.end..self.part_count()).chain(0..shown.start) {
            let is_broken = grades[part] == Grade::Broken;
            if hidden.count == 0 || is_broken && hidden.broken == 0 {
                hidden.next_row = self.keys[part].row().map(u64::cast_signed);
            }
            hidden.count += 1;
            hidden.broken += usize::from(is_broken);
            hidden.at_risk += usize::from(grades[part] == Grade::AtRisk);
        }
        Some(hidden)
    }
}
