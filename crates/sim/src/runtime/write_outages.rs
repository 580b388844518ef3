//! What did a failure cost the application? A [`WriteOutage`] is one stretch of time in which some
//! Region took no writes. The log only observes: the course of a run never depends on it.
//!
//! A Region begins to fail when the health rules say so, or when its writes have gone unanswered
//! for [`SLOW_WRITE_MS`]. It recovers with its next acknowledged write. While no write waits for
//! it, the health rules decide that too, so an outage does not grow with the pause between two
//! writes. `cluster/write_outages.rs` asks the rules.

use std::collections::BTreeMap;

use crate::base::ids::{Millis, RegionId, SECOND};
use crate::base::sorted::{SortedMap, SortedSet};
use crate::proto::request::SqlError;

/// A Region that takes writes may answer none for this long, while clients retry after a change of
/// its leader or wait for a slow link. The application sees a slow write then, and no error.
pub const SLOW_WRITE_MS: u64 = 10 * SECOND;

/// A shorter outage is not reported.
const MIN_OUTAGE_MS: u64 = SECOND;

/// Failures with a shorter break between them are one outage.
const MIN_BREAK_MS: u64 = SECOND;

/// One stretch of time in which at least one Region took no writes. While clients write, only
/// their Regions count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WriteOutage {
    pub start: Millis,
    /// `None` while it lasts.
    pub end: Option<Millis>,
    pub first_region: RegionId,
    /// How many Regions have failed at some time during it.
    pub region_count: usize,
    /// How many Regions clients write to. Without clients, how many the cluster has.
    pub region_total: usize,
    /// How many Regions have failed only briefly: while it lasts, those that have recovered, and
    /// afterwards those that failed for at most half of it.
    pub brief_region_count: usize,
    /// The longest time for which one of those has failed.
    pub brief_ms: u64,
    /// Whether some Region has begun to fail clearly later than the first.
    pub has_late_region: bool,
    /// Whether clients were writing.
    pub has_clients: bool,
    /// The errors with which TiDB has ended writes, after all its retries.
    pub errors: SortedSet<SqlError>,
    /// Whether a leader has accepted a write, and left it unanswered until it timed out.
    pub has_timeouts: bool,
    /// The acknowledged writes that were lost.
    pub lost_writes: u64,
    /// Whether a Region was created empty. `lost_writes` does not count the rows that it had.
    pub has_empty_region: bool,
    /// Whether writes have waited for a snapshot, which takes longer with more data.
    pub includes_copying: bool,
}

impl WriteOutage {
    fn new(start: Millis, first_region: RegionId) -> WriteOutage {
        WriteOutage {
            start,
            end: None,
            first_region,
            region_count: 1,
            region_total: 1,
            brief_region_count: 0,
            brief_ms: 0,
            has_late_region: false,
            has_clients: false,
            errors: SortedSet::new(),
            has_timeouts: false,
            lost_writes: 0,
            has_empty_region: false,
            includes_copying: false,
        }
    }

    /// Its length, or if it lasts, its length up to `now`.
    pub fn length_ms(&self, now: Millis) -> u64 {
        self.end.unwrap_or(now).since(self.start)
    }

    /// Whether it lasts, or has ended later than `moment`.
    pub fn lasts_beyond(&self, moment: Millis) -> bool {
        self.end.is_none_or(|end| end > moment)
    }
}

/// The outages of a run, for the whole cluster and for each Region.
#[derive(Debug, Default)]
pub(crate) struct WriteOutageLog {
    cluster: OutageSeries,
    by_region: BTreeMap<RegionId, OutageSeries>,
    /// Since when each Region has been failing.
    failing: BTreeMap<RegionId, Millis>,
    /// Since when a client has been waiting for an answer from each Region.
    unanswered: BTreeMap<RegionId, Millis>,
    /// The `total` of the last survey.
    region_total: usize,
    /// When the last unsafe recovery began.
    unsafe_recovery_at: Option<Millis>,
}

/// The state of all Regions at one moment, by the health rules.
pub(crate) struct RegionSurvey {
    /// How many Regions can be `failing`.
    pub(crate) total: usize,
    /// The Regions that clients write to.
    pub(crate) written: SortedSet<RegionId>,
    /// The Regions that take no writes. If any are `written`, the others are left out.
    pub(crate) failing: SortedSet<RegionId>,
}

impl WriteOutageLog {
    /// The outages of `region`, or else of the whole cluster, oldest first.
    pub(crate) fn outages(
        &self,
        region: Option<RegionId>,
        now: Millis,
    ) -> impl Iterator<Item = &WriteOutage> {
        let series = region.map_or(Some(&self.cluster), |region| self.by_region.get(&region));
        let outages = series.into_iter().flat_map(|series| &series.outages);
        outages.filter(move |outage| outage.length_ms(now) >= MIN_OUTAGE_MS)
    }

    pub(crate) fn has_failing_region(&self) -> bool {
        !self.failing.is_empty()
    }

    /// Whether a Region fails, and no waiting write will show when it has recovered.
    pub(crate) fn is_failing_without_waiting_write(&self, region: RegionId) -> bool {
        self.failing.contains_key(&region) && !self.unanswered.contains_key(&region)
    }

    pub(crate) fn record_survey(&mut self, survey: &RegionSurvey, now: Millis) {
        self.region_total = survey.total;
        self.unanswered.retain(|region, _| survey.written.contains(region));
        for region in &survey.failing {
            self.record_failure(*region, now, !survey.written.is_empty());
        }

        let mut recovered: Vec<RegionId> = self.failing.keys().copied().collect();
        recovered.retain(|id| {
            !survey.failing.contains(id) && self.is_failing_without_waiting_write(*id)
        });
        for region in recovered {
            self.record_recovery(region, now);
        }
    }

    /// Records that a client sends a write, or retries one.
    pub(crate) fn record_attempt(&mut self, region: RegionId, now: Millis) {
        let since = *self.unanswered.entry(region).or_insert(now);
        if now.since(since) >= SLOW_WRITE_MS {
            self.record_failure(region, since, true);
        }
    }

    /// Records that a leader has acknowledged a write, which it accepted at `accepted_at`.
    pub(crate) fn record_answer(&mut self, region: RegionId, accepted_at: Millis, now: Millis) {
        if let Some(since) = self.unanswered.remove(&region)
            && now.since(since) >= SLOW_WRITE_MS
        {
            self.record_failure(region, since, true);
        }
        // A write that was under way when the Region began to fail may still get its answer.
        if let Some(&since) = self.failing.get(&region)
            && (accepted_at > since || now.since(since) >= SLOW_WRITE_MS)
        {
            self.record_recovery(region, now);
        }
    }

    /// Records that a leader has given up its pending writes. The simulated clients do not send
    /// these again, so nobody waits for the Region until the next write.
    pub(crate) fn record_dropped_writes(&mut self, region: RegionId) {
        self.unanswered.remove(&region);
    }

    pub(crate) fn record_error(&mut self, region: RegionId, error: SqlError) {
        self.update_current(region, |outage| {
            outage.errors.insert(error);
        });
    }

    pub(crate) fn record_timeout(&mut self, region: RegionId) {
        if self.failing.contains_key(&region) {
            self.update_current(region, |outage| outage.has_timeouts = true);
        }
    }

    pub(crate) fn record_unsafe_recovery(&mut self, now: Millis) {
        self.unsafe_recovery_at = Some(now);
    }

    /// An unsafe recovery can lose writes after its outage, such as those that a leader on a
    /// given-up store goes on to acknowledge.
    pub(crate) fn record_lost_writes(&mut self, region: RegionId, count: u64) {
        let recovery_at = self.unsafe_recovery_at;
        for outage in self.last_outages(region) {
            if outage.end.is_none() || recovery_at.is_some_and(|at| outage.lasts_beyond(at)) {
                outage.lost_writes += count;
            }
        }
    }

    /// Records that an empty Region has taken the place of `region`.
    pub(crate) fn record_emptied(&mut self, region: RegionId) {
        self.update_current(region, |outage| outage.has_empty_region = true);
    }

    /// Records that a voter has got a snapshot while the Region's leader could not commit.
    pub(crate) fn record_awaited_snapshot(&mut self, region: RegionId, now: Millis) {
        if let Some(&since) = self.unanswered.get(&region)
            && now.since(since) >= MIN_OUTAGE_MS
        {
            self.record_failure(region, since, true);
        }
        if self.failing.contains_key(&region) {
            self.update_current(region, |outage| outage.includes_copying = true);
        }
    }

    /// Ends the failure of a Region, if it has one.
    pub(crate) fn record_recovery(&mut self, region: RegionId, now: Millis) {
        let Some(since) = self.failing.remove(&region) else { return };
        for series in [&mut self.cluster, self.by_region.entry(region).or_default()] {
            series.remove_failing(region, now.since(since), now);
        }
    }

    fn record_failure(&mut self, region: RegionId, since: Millis, has_clients: bool) {
        if !self.failing.contains_key(&region) {
            for series in [&mut self.cluster, self.by_region.entry(region).or_default()] {
                series.add_failing(region, since, self.region_total);
            }
        }
        self.failing.entry(region).or_insert(since);
        self.update_current(region, |outage| outage.has_clients |= has_clients);
    }

    /// Changes the outage that the cluster is in, and the one that the Region is in.
    fn update_current(&mut self, region: RegionId, change: impl Fn(&mut WriteOutage)) {
        self.last_outages(region).filter(|outage| outage.end.is_none()).for_each(change);
    }

    /// The last outage of the cluster, and that of the Region.
    fn last_outages(&mut self, region: RegionId) -> impl Iterator<Item = &mut WriteOutage> {
        let series = std::iter::once(&mut self.cluster).chain(self.by_region.get_mut(&region));
        series.filter_map(|series| series.outages.last_mut())
    }
}

/// Joins the failures of Regions that overlap in time into outages.
#[derive(Debug, Default)]
struct OutageSeries {
    outages: Vec<WriteOutage>,
    /// The Regions of the last outage, each with the length of its failures that have ended.
    failed_ms: SortedMap<RegionId, u64>,
    /// The longest of those lengths.
    longest_ms: u64,
    failing_count: usize,
}

impl OutageSeries {
    fn add_failing(&mut self, region: RegionId, since: Millis, region_total: usize) {
        let continues_last =
            |last: &WriteOutage| last.end.is_none_or(|end| since < end.after(MIN_BREAK_MS));
        if !self.outages.last().is_some_and(continues_last) {
            self.outages.push(WriteOutage::new(since, region));
            self.failed_ms.clear();
            self.longest_ms = 0;
        }
        self.failed_ms.entry(region).or_default();
        self.failing_count += 1;

        // Unanswered writes are noticed late, so `since` may lie before the outage that they join.
        let (last, earlier) = self.outages.split_last_mut().expect("there is an outage now");
        let previous_end = earlier.last().and_then(|previous| previous.end).unwrap_or_default();
        last.start = last.start.min(since).max(previous_end);
        last.end = None;
        last.has_late_region |= since >= last.start.after(MIN_BREAK_MS);
        last.region_count = self.failed_ms.len();
        last.region_total = last.region_total.max(region_total).max(last.region_count);
        last.brief_region_count = last.region_count - self.failing_count;
        last.brief_ms = self.longest_ms;
    }

    fn remove_failing(&mut self, region: RegionId, failed_ms: u64, now: Millis) {
        let total_ms = self.failed_ms.entry(region).or_default();
        *total_ms += failed_ms;
        self.longest_ms = self.longest_ms.max(*total_ms);
        self.failing_count -= 1;

        let last = self.outages.last_mut().expect("a failing Region is in an outage");
        if self.failing_count > 0 {
            last.brief_region_count = last.region_count - self.failing_count;
            last.brief_ms = self.longest_ms;
            return;
        }
        last.end = Some(now);
        let half_ms = last.length_ms(now) / 2;
        let brief = || self.failed_ms.values().copied().filter(|ms| *ms <= half_ms);
        last.brief_region_count = brief().count();
        last.brief_ms = brief().max().unwrap_or(0);
    }
}
