//! The tables that the files show, by their names or by the keys of Regions.

use std::ops::Range;

use cluster_snapshot::Snapshot;
use sim::TableId;
use sim::region::{Key, Region};
use sim::sorted::StableSort;

/// The IDs of all tables that are known, in the order of their keys.
pub struct TableIds {
    pub(crate) ids: Vec<TableId>,
    /// The first key of each table, and the first key after it.
    ranges: Vec<(Key, Key)>,
}

impl TableIds {
    /// Finds the tables that have a name in the snapshot, or a key at which a Region begins or
    /// ends.
    pub fn from_snapshot(snapshot: &Snapshot) -> TableIds {
        let mut ids: Vec<TableId> = snapshot.table_names.keys().copied().collect();
        for region in snapshot.regions_with_ranges() {
            // Add the table in which the Region begins, unless it has just been added.
            let start_table = snapshot.table_of(&region.start);
            if let Some(table) = start_table
                && ids.last() != Some(&table)
            {
                ids.push(table);
            }
            // Add the table in which it ends. The end key is exclusive, so a Region that ends at a
            // table's first key holds none of that table.
            if let Some(table) = snapshot.table_of(&region.end)
                && Some(table) != start_table
                && region.end != snapshot.table_prefix(table)
            {
                ids.push(table);
            }
        }

        // Sort by ID to remove duplicates, then by key, as `index_range` needs.
        ids.stable_sort();
        ids.dedup();
        ids.stable_sort_by_cached_key(|id| snapshot.table_prefix(*id));
        let range = |id: &TableId| {
            (snapshot.table_prefix(*id), snapshot.table_prefix(TableId(id.0.wrapping_add(1))))
        };
        TableIds { ranges: ids.iter().map(range).collect(), ids }
    }

    pub(crate) fn into_ids(self) -> Vec<TableId> {
        self.ids
    }

    /// The tables that overlap a Region, which must have a known key range.
    pub fn of_region(&self, region: &Region) -> &[TableId] {
        &self.ids[self.index_range(region)]
    }

    /// The indexes of the tables that overlap a Region.
    pub(crate) fn index_range(&self, region: &Region) -> Range<usize> {
        let from = self.ranges.partition_point(|(_, end)| *end <= region.start);
        let reaches = |(start, _): &(Key, Key)| region.end.is_empty() || *start < region.end;
        from..from + self.ranges[from..].iter().take_while(|range| reaches(range)).count()
    }
}
