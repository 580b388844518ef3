//! `SPLIT TABLE`: which split points TiDB accepts, and their keys. Also the timing of TiDB's
//! garbage collection.
//! TiDB: `pkg/ddl/table.go`, `pkg/executor/split.go`, `pkg/store/gcworker/gc_worker.go`.

use crate::base::sorted::SortedSet;

use crate::base::ids::{MINUTE, TableId};
use crate::base::region::Key;
use crate::proto::command::SplitPoints;
use crate::proto::refusal::{MAX_SPLIT_REGIONS, MIN_SPLIT_STEP, TableError};

/// How often TiDB collects garbage. TiDB: `tidb_gc_run_interval`.
pub const GC_INTERVAL_MS: u64 = 10 * MINUTE;
/// A dropped table is kept for at least this long. TiDB: `tidb_gc_life_time`.
pub const GC_LIFE_TIME_MS: u64 = 10 * MINUTE;

impl SplitPoints {
    /// Checks that TiDB accepts these split points.
    ///
    /// # Errors
    /// TiDB's error, if the range of `BETWEEN` cannot be divided into that many Regions.
    pub(crate) fn check(&self) -> Result<(), TableError> {
        // Explicit split points (`BY`) are always accepted.
        let SplitPoints::Between { lower, upper, regions } = *self else { return Ok(()) };
        if regions > MAX_SPLIT_REGIONS {
            return Err(TableError::TooManyRegions);
        }
        if regions == 0 {
            return Err(TableError::NoRegions);
        }
        if upper <= lower {
            return Err(TableError::NotAscending { lower, upper });
        }
        let step = upper.abs_diff(lower) / regions;
        if step < MIN_SPLIT_STEP {
            return Err(TableError::TooNarrow { step });
        }
        Ok(())
    }

    /// The keys at which a table is split, ascending and without duplicates. Simulated tables have
    /// no indexes, so these are all keys of rows.
    pub(crate) fn keys(&self, table: TableId) -> Vec<Key> {
        let rows: Vec<i64> = match self {
            SplitPoints::By(rows) => rows.clone(),
            // `regions` equal parts need one split point fewer, the first one step above `lower`.
            SplitPoints::Between { lower, upper, regions } => {
                let step = upper.abs_diff(*lower) / regions;
                (1..*regions).map(|part| lower.wrapping_add_unsigned(part * step)).collect()
            }
        };
        rows.into_iter()
            .collect::<SortedSet<_>>()
            .into_iter()
            .map(|row| Key::record(table, row.cast_unsigned()))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn between(lower: i64, upper: i64, regions: u64) -> SplitPoints {
        SplitPoints::Between { lower, upper, regions }
    }

    #[test]
    fn rows_are_divided_evenly_and_the_keys_ascend() {
        let table = TableId(104);
        let row = |row: i64| Key::record(table, row.cast_unsigned());
        assert_eq!(between(0, 10_000, 4).keys(table), [row(2_500), row(5_000), row(7_500)]);
        assert_eq!(between(-3_000, 3_000, 2).keys(table), [row(0)]);
        assert_eq!(between(0, 1_000, 1).keys(table), []);
        let by = SplitPoints::By(vec![7, -7, 0, 7]);
        assert_eq!(by.keys(table), [row(-7), row(0), row(7)]);
        assert!(by.keys(table).is_sorted());
        let whole = between(i64::MIN, i64::MAX, 1_000);
        assert_eq!(whole.check(), Ok(()));
        assert!(whole.keys(table).is_sorted());
    }

    #[test]
    fn what_tidb_does_not_split_is_refused_in_its_words() {
        let error = |points: SplitPoints| points.check().expect_err("it is wrong").to_string();
        assert_eq!(
            error(between(0, 9_999, 10)),
            "ERROR 8212 (HY000): Failed to split region ranges: the region size is too small, \
             expected at least 1000, but got 999"
        );
        assert_eq!(
            error(between(2, 1, 10)),
            "ERROR 8212 (HY000): Failed to split region ranges: lower value 2 should less than \
             the upper value 1"
        );
        assert!(error(between(0, 1, 1_001)).ends_with("exceeded the limit 1000"));
        assert!(error(between(0, 1, 0)).ends_with("should more than 0"));
    }
}
