//! One query over a whole table, `SELECT COUNT(*)`, at one instant: what TiDB would answer once its
//! retries have come to an end.

use crate::base::ids::{RegionId, TableId};
use crate::base::region::{Key, Region};
use crate::cluster::Cluster;
use crate::proto::request::{ReadFrom, SqlError};
use crate::tidb::clients::tiflash;

impl Cluster {
    /// How many rows clients have inserted into a table, as far as they are still there: each of
    /// their writes inserts one, and what there was at the start is not counted. `None` if there is
    /// no such table.
    pub fn count_rows(&self, table: &str, from: ReadFrom) -> Option<Result<u64, SqlError>> {
        let table = self.tidb().table(table)?.id;
        Some(self.count_rows_of(table, from))
    }

    fn count_rows_of(&self, table: TableId, from: ReadFrom) -> Result<u64, SqlError> {
        if !self.pd().is_serving() {
            return Err(SqlError::PdServerTimeout);
        }
        let end = Key::table_prefix(TableId(table.0 + 1));
        let mut next = Key::record_prefix(table);
        let mut rows = 0;
        while next < end {
            let found = self.pd().regions_in(&next, &end).next().map(|info| info.region.clone());
            let region = found.filter(|region| region.contains(&next));
            let region = region.ok_or(SqlError::RegionUnavailable)?;
            rows += self.rows_in(&region, table, from)?;
            if region.end.is_empty() {
                break;
            }
            next = region.end.clone();
        }
        Ok(rows)
    }

    fn rows_in(&self, region: &Region, table: TableId, from: ReadFrom) -> Result<u64, SqlError> {
        let rows = |region: RegionId| {
            let leader = self.leader_of(region).filter(|peer| peer.force_leader().is_none());
            leader.map(|peer| peer.rows_of(table)).ok_or(SqlError::RegionUnavailable)
        };
        match from {
            ReadFrom::TiKv => match self.able_leader(region.id) {
                Some(_) => rows(region.id),
                None if self.leader_stalls(region.id) => Err(SqlError::TikvServerTimeout),
                None => Err(SqlError::RegionUnavailable),
            },
            ReadFrom::TiFlash if tiflash::is_served(region, &self.stores, &self.ctx) => {
                rows(region.id)
            }
            ReadFrom::TiFlash => Err(SqlError::TiflashServerTimeout),
        }
    }

    fn leader_stalls(&self, region: RegionId) -> bool {
        let leader = self.leader_of(region);
        leader.is_some_and(|leader| self.ctx.machines.is_stalled(leader.store()))
    }
}
