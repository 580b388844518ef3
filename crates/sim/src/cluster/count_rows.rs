//! Answers `SELECT COUNT(*)` at one instant, with the result that TiDB would give after all its
//! retries.

use crate::base::ids::{RegionId, TableId};
use crate::base::region::{Key, Region};
use crate::cluster::Cluster;
use crate::proto::request::{ReadFrom, SqlError};
use crate::tidb::clients::tiflash;

impl Cluster {
    /// Counts the rows that clients have inserted into a table, and that still exist. Each write
    /// inserts one row; the table starts out empty. `None` if there is no such table.
    pub fn count_rows(&self, table: &str, from: ReadFrom) -> Option<Result<u64, SqlError>> {
        let table = self.tidb().table(table)?.id;
        Some(self.count_rows_of(table, from))
    }

    /// Walks over the table's Regions as PD knows them, and sums their rows.
    pub(super) fn count_rows_of(&self, table: TableId, from: ReadFrom) -> Result<u64, SqlError> {
        if !self.pd().is_serving() {
            return Err(SqlError::PdServerTimeout);
        }
        let end = Key::table_prefix(TableId(table.0 + 1));
        let mut next_key = Key::record_prefix(table);
        let mut rows = 0;
        while next_key < end {
            let first_region =
                self.pd().regions_in(&next_key, &end).next().map(|info| info.region.clone());
            // If PD's first Region begins after the key, there is a gap.
            let region = first_region.filter(|region| region.contains(&next_key));
            let region = region.ok_or(SqlError::RegionUnavailable)?;
            rows += self.rows_in(&region, table, from)?;
            // An empty end key is unbounded: this is the last Region.
            if region.end.is_empty() {
                break;
            }
            next_key = region.end.clone();
        }
        Ok(rows)
    }

    /// Counts the table's rows in one Region, or fails as a read from TiKV or TiFlash would.
    fn rows_in(&self, region: &Region, table: TableId, from: ReadFrom) -> Result<u64, SqlError> {
        // A force leader, which an unsafe recovery appoints without a majority, serves no reads.
        let rows_at_leader = |region: RegionId| {
            let leader = self.leader_of(region).filter(|peer| peer.force_leader().is_none());
            leader.map(|peer| peer.rows_of(table)).ok_or(SqlError::RegionUnavailable)
        };
        match from {
            // A leader that is paused times out. Any other Region that cannot commit is
            // unavailable.
            ReadFrom::TiKv => match self.working_leader_store(region.id) {
                Some(_) => rows_at_leader(region.id),
                None if self.is_leader_stalled(region.id) => Err(SqlError::TikvServerTimeout),
                None => Err(SqlError::RegionUnavailable),
            },
            // TiFlash catches up with the leader before it answers, so it has the leader's rows.
            ReadFrom::TiFlash if tiflash::is_served(region, &self.stores, &self.ctx) => {
                rows_at_leader(region.id)
            }
            ReadFrom::TiFlash => Err(SqlError::TiflashServerTimeout),
        }
    }

    fn is_leader_stalled(&self, region: RegionId) -> bool {
        let leader = self.leader_of(region);
        leader.is_some_and(|leader| self.ctx.machines.is_stalled(leader.store()))
    }
}
