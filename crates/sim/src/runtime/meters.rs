//! The durations and counters that TiDB and TiKV export to Prometheus. Only the monitor reads them,
//! so they decide nothing and are no part of a fingerprint.

use crate::base::ids::StoreId;
use crate::base::sorted::SortedMap;
use crate::proto::request::RequestOutcome;

/// A histogram of durations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DurationMetric {
    /// A client's statement with all its retries: `tidb_server_handle_query_duration_seconds`.
    Statement,
    /// A successful write at its leader, from the proposal until it is applied:
    /// `tikv_storage_engine_async_request_duration_seconds{type="write"}`.
    Write(StoreId),
    /// `tikv_raftstore_append_log_duration_seconds`. Only a slow disk takes any time.
    Append(StoreId),
    /// `tikv_raftstore_apply_log_duration_seconds`. Only a slow disk takes any time.
    Apply(StoreId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Counter {
    /// `tidb_tikvclient_region_err_total`, by type.
    RegionError(RequestOutcome),
    /// `tidb_tikvclient_backoff_seconds_count`, by the number of its cause.
    Backoff(usize),
    /// `tikv_server_report_failure_msg_total{type="unreachable"}`, by the store that was not
    /// reached.
    Unreachable(StoreId),
    /// `tidb_server_execute_error_total`, by error code.
    Failure(u64),
}

/// The number of observations of each histogram and duration in milliseconds.
pub(crate) type Durations = SortedMap<(DurationMetric, u64), u64>;

/// The measurements that the monitor collects.
#[derive(Debug, Default)]
pub(crate) struct Meters {
    /// The observations since the last scrape.
    pub(crate) durations: Durations,
    /// The totals since the start.
    pub(crate) counters: SortedMap<Counter, u64>,
}

impl Meters {
    /// Records a duration. Rounding it up to three digits keeps the histogram small.
    pub(crate) fn record_duration(&mut self, timing: DurationMetric, ms: u64) {
        let step = 10_u64.pow(ms.max(100).ilog10() - 2);
        *self.durations.entry((timing, ms.next_multiple_of(step))).or_default() += 1;
    }

    pub(crate) fn count(&mut self, counter: Counter) {
        *self.counters.entry(counter).or_default() += 1;
    }

    /// Counts a failed attempt, if the error is one of a Region and not of a connection.
    /// client-go: `region_request.go:regionErrorToLabel`.
    pub(crate) fn count_region_error(&mut self, outcome: RequestOutcome) {
        match outcome {
            // TiKV has no error of its own for this: it answers NotLeader, and names no leader.
            RequestOutcome::NoLeader => self.count(Counter::RegionError(RequestOutcome::NotLeader)),
            RequestOutcome::NotLeader
            | RequestOutcome::EpochNotMatch
            | RequestOutcome::RegionNotFound
            | RequestOutcome::RecoveryInProgress
            | RequestOutcome::ProposalInMergingMode
            | RequestOutcome::StaleCommand
            | RequestOutcome::DiskFull => self.count(Counter::RegionError(outcome)),
            RequestOutcome::Answered
            | RequestOutcome::StoreNotReachable
            | RequestOutcome::TimedOut
            | RequestOutcome::NoTimestamp
            | RequestOutcome::RegionUnknown => {}
        }
    }
}

/// The 99th percentile of each histogram that has observations in these intervals.
pub(crate) fn p99_by_metric<'a>(
    intervals: impl Iterator<Item = &'a Durations>,
) -> SortedMap<DurationMetric, u64> {
    let mut merged = Durations::new();
    let mut totals: SortedMap<DurationMetric, u64> = SortedMap::new();
    for (&(metric, ms), count) in intervals.flatten() {
        *merged.entry((metric, ms)).or_default() += count;
        *totals.entry(metric).or_default() += count;
    }

    // Each metric's durations come in ascending order. Its percentile is the first duration at
    // which the running count reaches 99% of the metric's total.
    let mut cumulative: SortedMap<DurationMetric, u64> = SortedMap::new();
    let mut percentiles = SortedMap::new();
    for ((metric, ms), count) in merged {
        let so_far = cumulative.entry(metric).or_default();
        *so_far += count;
        if *so_far * 100 >= totals[&metric] * 99 {
            percentiles.entry(metric).or_insert(ms);
        }
    }
    percentiles
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_percentile_ignores_the_slowest_hundredth() {
        for (slow, expected) in [(1, 2), (2, 1_210)] {
            let (mut first, mut second) = (Meters::default(), Meters::default());
            (0..99).for_each(|_| first.record_duration(DurationMetric::Statement, 2));
            (0..slow).for_each(|_| second.record_duration(DurationMetric::Statement, 1_204));
            second.record_duration(DurationMetric::Write(StoreId(1)), 999);
            let found = p99_by_metric([&first.durations, &second.durations].into_iter());
            assert_eq!(found[&DurationMetric::Statement], expected);
            assert_eq!(found[&DurationMetric::Write(StoreId(1))], 999);
        }
    }
}
