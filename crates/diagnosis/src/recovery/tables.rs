//! Counts each table's losses: how many of its Regions are *hit*, that is cannot elect a leader,
//! and how many a recovery would empty.

use cluster_snapshot::Snapshot;
use sim::TableId;
use sim::health::recovery::RecoveryAction;

use crate::facts::table_ids::TableIds;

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
