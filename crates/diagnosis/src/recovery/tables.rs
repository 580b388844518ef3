//! Counts each table's losses: how many of its Regions are *hit*, that is cannot elect a leader,
//! and how many a recovery would empty.

use std::ops::Range;

use sim::TableId;
use sim::health::recovery::RecoveryAction;
use sim::region::{Key, Region};
use sim::sorted::StableSort;

use cluster_snapshot::Snapshot;

/// A table, and how many of its Regions are lost. PD merges small tables into one Region: such a
/// Region counts for each of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TableLoss {
    /// The table's id, as in the keys of its rows. A partition has an id of its own.
    pub id: TableId,
    pub regions: usize,
    /// How many of them cannot elect a leader.
    pub hit: usize,
    /// How many of them lose all their data.
    pub emptied: usize,
    /// How many of its Regions begin before the table does.
    pub shared: usize,
    /// How many of those cannot elect a leader.
    pub shared_hit: usize,
}

/// Regions of which no table has a part, such as those of TiDB's own metadata.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OutsideLoss {
    pub regions: usize,
    /// How many of them cannot elect a leader.
    pub hit: usize,
    /// How many of them lose all their data.
    pub emptied: usize,
}

/// Returns the losses of each table, and those outside tables. `actions` has the recovery's action
/// for each Region of the snapshot. Regions without a known key range are left out.
pub(crate) fn count_losses(
    snapshot: &Snapshot,
    actions: &[RecoveryAction],
) -> (Vec<TableLoss>, OutsideLoss) {
    let ids = TableIds::from_snapshot(snapshot);
    let no_loss =
        |id: &_| TableLoss { id: *id, regions: 0, hit: 0, emptied: 0, shared: 0, shared_hit: 0 };
    let mut tables: Vec<TableLoss> = ids.ids.iter().map(no_loss).collect();
    let mut outside = OutsideLoss::default();

    for (region, action) in snapshot.regions_with_ranges().iter().zip(actions) {
        let hit = usize::from(*action != RecoveryAction::None);
        let emptied = usize::from(action.loses_all_data());
        let range = ids.index_range(region);
        if range.is_empty() {
            outside.regions += 1;
            outside.hit += hit;
            outside.emptied += emptied;
        }
        for table in &mut tables[range] {
            // The Region is shared if it begins before this table does.
            let shared = usize::from(snapshot.table_of(&region.start) != Some(table.id));
            table.regions += 1;
            table.hit += hit;
            table.emptied += emptied;
            table.shared += shared;
            table.shared_hit += shared * hit;
        }
    }

    tables.retain(|table| table.regions > 0);
    (tables, outside)
}

/// The IDs of all tables that are known, in the order of their keys.
pub struct TableIds {
    ids: Vec<TableId>,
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
    fn index_range(&self, region: &Region) -> Range<usize> {
        let from = self.ranges.partition_point(|(_, end)| *end <= region.start);
        let reaches = |(start, _): &(Key, Key)| region.end.is_empty() || *start < region.end;
        from..from + self.ranges[from..].iter().take_while(|range| reaches(range)).count()
    }
}
