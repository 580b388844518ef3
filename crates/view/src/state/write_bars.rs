//! The bars of the timeline, which show when writes succeeded and when they failed. They are
//! computed from the counts of answered and refused writes in the recorded frames, and from the
//! outages.

use sim::health::Health;
use sim::ids::SECOND;
use sim::{Millis, RegionId, SLOW_WRITE_MS};

use super::cluster_view::ClusterView;
use super::timeline::Timeline;
use super::write_counts::WriteCounts;

/// The number of bars in each cluster's row.
const BAR_COUNT: u64 = 100;

/// A bar looks back at least this far, or it could fall between two writes and look empty.
const MIN_SPAN_MS: u64 = SECOND;

/// The outcome of the writes during the time that one bar covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WriteBar {
    pub has_succeeded: bool,
    pub has_failed: bool,
}

/// A cluster's bars, from left to right: for the writes to `region`, or else for all writes.
pub fn write_bars(timeline: &Timeline, cluster: usize, region: Option<RegionId>) -> Vec<WriteBar> {
    let frames = ClusterFrames { timeline, cluster };
    let left_edge = |bar: u64| {
        let moment = timeline.time_at_position(timeline.length() * bar / BAR_COUNT);
        frames.frame_from(moment.unwrap_or_default())
    };
    (0..BAR_COUNT).map(|bar| frames.bar(region, left_edge(bar), left_edge(bar + 1))).collect()
}

/// Whether a bar for this `moment` alone would be green.
pub fn do_writes_succeed_at(
    timeline: &Timeline,
    cluster: usize,
    region: Option<RegionId>,
    moment: Millis,
) -> bool {
    let frames = ClusterFrames { timeline, cluster };
    let frame = timeline.frame_index_at(moment);
    frames.bar(region, frame, frame) == WriteBar::SUCCEEDED
}

/// The recorded views of one cluster. Its functions take and return the indexes of frames.
#[derive(Clone, Copy)]
struct ClusterFrames<'a> {
    timeline: &'a Timeline,
    cluster: usize,
}

impl<'a> ClusterFrames<'a> {
    fn view(self, frame: usize) -> &'a ClusterView {
        &self.timeline.frames()[frame].clusters[self.cluster]
    }

    /// The first frame at or after `moment`, or else the last.
    fn frame_from(self, moment: Millis) -> usize {
        let frames = self.timeline.frames();
        frames.partition_point(|frame| frame.at < moment).min(frames.len() - 1)
    }

    /// The last frame that is at least `ms` older than the frame `end`, or else the first.
    fn frame_before(self, end: usize, ms: u64) -> usize {
        let frames = self.timeline.frames();
        frames.partition_point(|frame| frame.at.after(ms) <= frames[end].at).saturating_sub(1)
    }

    /// The views of the last `SLOW_WRITE_MS` before the frame `end`.
    fn recent_views(self, end: usize) -> impl Iterator<Item = &'a ClusterView> {
        (self.frame_before(end, SLOW_WRITE_MS)..end).map(move |frame| self.view(frame))
    }

    /// The bar between two frames: for the writes to `region`, or else for all writes.
    fn bar(self, region: Option<RegionId>, start: usize, end: usize) -> WriteBar {
        if let Some(region) = region {
            return self.region_bar(region, start, end);
        }
        // The Regions' own bars are joined, so that zooming in or out changes no color.
        let regions = self.view(end).written_regions();
        let region_bars = regions.map(|region| self.region_bar(region, start, end));
        region_bars.reduce(WriteBar::join).unwrap_or_else(|| {
            let first = start.min(self.frame_before(end, MIN_SPAN_MS));
            let mut bar = WriteBar::from_totals(self.view(first), self.view(end));
            bar.has_failed |= self.has_outage_between(start, end);
            bar
        })
    }

    /// Whether any Region has failed between two frames. The newest view knows that best, because
    /// unanswered writes are noticed late.
    fn has_outage_between(self, start: usize, end: usize) -> bool {
        let outages = self.view(self.timeline.len() - 1).write_outages_of(None);
        let next = outages.partition_point(|outage| !outage.lasts_beyond(self.view(start).at));
        outages.get(next).is_some_and(|outage| outage.start <= self.view(end).at)
    }

    fn region_bar(self, region: RegionId, start: usize, end: usize) -> WriteBar {
        let mut bar = WriteBar::for_region(region, self.view(end), self.recent_views(end));
        // In a long run, a whole outage can lie within one bar.
        let mut within = (start + 1..end).map(|frame| self.view(frame));
        bar.has_failed |= !is_blocked(self.view(start), region)
            && within.any(|view| is_blocked(view, region) && view.is_written(region));
        bar
    }
}

impl WriteBar {
    const NO_WRITES: WriteBar = WriteBar { has_succeeded: false, has_failed: false };
    const SUCCEEDED: WriteBar = WriteBar { has_succeeded: true, has_failed: false };
    const FAILED: WriteBar = WriteBar { has_succeeded: false, has_failed: true };

    fn join(self, other: WriteBar) -> WriteBar {
        WriteBar {
            has_succeeded: self.has_succeeded || other.has_succeeded,
            has_failed: self.has_failed || other.has_failed,
        }
    }

    /// The bar for all writes between two views, if no Region has counts of its own: clients write
    /// to none, or to too many. A refusal is no failure here, since a change of leader causes one.
    fn from_totals(first: &ClusterView, last: &ClusterView) -> WriteBar {
        let has_clients = last.tables.iter().any(|table| table.is_written);
        if has_clients && !last.pd.gives_timestamps {
            return WriteBar::FAILED;
        }

        let has_succeeded = last.writes.answered > first.writes.answered;
        let is_silent = last.findings.health == Health::Unavailable && !has_succeeded;
        // Without clients, the bar shows what writes would meet: an outage may spare some Regions.
        if is_silent && !has_clients && !last.matrix.outages.is_empty() {
            let is_partial = last.matrix.rows.iter().any(|row| !is_blocked(last, row.region));
            return WriteBar { has_succeeded: is_partial, has_failed: true };
        }
        WriteBar { has_succeeded, has_failed: last.has_hanging_writes || is_silent }
    }

    /// The bar for a Region's writes at the view `now`. `recent` are the views of the last
    /// `SLOW_WRITE_MS` before it. The bar changes its color together with the picture's "Writes
    /// fail", unless the Region looks well and still refuses every write.
    fn for_region<'a>(
        region: RegionId,
        now: &ClusterView,
        recent: impl Iterator<Item = &'a ClusterView>,
    ) -> WriteBar {
        let writes = now.writes_to(region);
        if !now.is_written(region) || writes == WriteCounts::default() {
            return WriteBar::NO_WRITES;
        }
        if is_blocked(now, region) {
            return WriteBar::FAILED;
        }

        let mut recent = recent.peekable();
        let has_only_refused = recent.peek().is_some_and(|oldest| {
            let earlier = oldest.writes_to(region);
            now.at.since(oldest.at) >= SLOW_WRITE_MS
                && writes.answered == earlier.answered
                && writes.refused > earlier.refused
        });
        // Refusals during an outage that has just ended say nothing about the present.
        if has_only_refused && !recent.any(|earlier| is_blocked(earlier, region)) {
            WriteBar::FAILED
        } else {
            WriteBar::SUCCEEDED
        }
    }
}

/// Whether a Region takes no writes, has answered none since an outage, or clients get no
/// timestamps for them.
fn is_blocked(view: &ClusterView, region: RegionId) -> bool {
    view.matrix.outages.contains_key(&region)
        || view.awaiting_first_write.contains(&region)
        || !view.pd.gives_timestamps
}
