//! The bars of the timeline, which show when writes succeeded and when they failed. Each bar
//! compares the counts of answered and refused writes in two recorded frames.

use sim::RegionId;
use sim::health::Health;

use super::cluster_view::ClusterView;
use super::requests::RequestCounts;
use super::timeline::Timeline;

/// The number of bars in each cluster's row.
const BAR_COUNT: u64 = 100;

/// A bar looks back at least this far, or it could fall between two writes and look empty.
const MIN_SPAN_MS: u64 = 1_200;

/// The outcome of the writes during the time that one bar covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WriteBar {
    pub has_succeeded: bool,
    pub has_failed: bool,
}

/// A cluster's bars, from left to right: for the writes to `region`, or else for all requests.
pub fn write_bars(timeline: &Timeline, cluster: usize, region: Option<RegionId>) -> Vec<WriteBar> {
    let frames = timeline.frames();
    // The index of the first frame at or after the left edge of a bar.
    let frame_at = |bar: u64| {
        let moment =
            timeline.time_at_position(timeline.length() * bar / BAR_COUNT).unwrap_or_default();
        frames.partition_point(|frame| frame.at < moment).min(frames.len() - 1)
    };

    let bar = |bar: u64| {
        let end = frame_at(bar + 1);
        let older_count =
            frames.partition_point(|frame| frame.at.after(MIN_SPAN_MS) <= frames[end].at);
        let start = frame_at(bar).min(older_count.saturating_sub(1));
        let [first, last] = [start, end].map(|index| &frames[index].clusters[cluster]);
        match region {
            Some(region) => WriteBar::for_region(first, last, region),
            None => WriteBar::for_cluster(first, last),
        }
    };
    (0..BAR_COUNT).map(bar).collect()
}

impl WriteBar {
    fn for_cluster(first: &ClusterView, last: &ClusterView) -> WriteBar {
        let has_succeeded = last.requests.answered > first.requests.answered;
        let has_refusal = last.requests.refused > first.requests.refused;
        // While a request waits for a leader, it is neither answered nor refused. So a hanging
        // write counts as failing, too, and so does an unavailable cluster that answers nothing.
        let is_silent = last.findings.health == Health::Unavailable && !has_succeeded;
        WriteBar { has_succeeded, has_failed: has_refusal || last.has_hanging_writes || is_silent }
    }

    fn for_region(first: &ClusterView, last: &ClusterView, region: RegionId) -> WriteBar {
        // The bar turns red in the same moment as the picture's "Writes fail", although it looks
        // back to the last writes that succeeded.
        if are_writes_blocked(last, region) {
            return WriteBar { has_succeeded: false, has_failed: true };
        }
        let [first, last] = [first, last].map(|view| view.writes_to(region).unwrap_or_default());
        WriteBar {
            has_succeeded: last.answered > first.answered,
            has_failed: last.refused > first.refused,
        }
    }
}

/// Whether clients write to a Region that takes no writes, or get no timestamps for them.
fn are_writes_blocked(view: &ClusterView, region: RegionId) -> bool {
    let table_id = view.matrix.row(region).and_then(|row| row.table_id);
    let is_written = view.tables.iter().any(|table| Some(table.id) == table_id && table.is_written);
    is_written && (view.matrix.outages.contains_key(&region) || !view.pd.gives_timestamps)
}

impl ClusterView {
    /// The attempted writes to a Region. `None` if it has had none, or they are not counted.
    pub fn writes_to(&self, region: RegionId) -> Option<RequestCounts> {
        let (_, counts) = self.writes_by_region.iter().find(|(id, _)| *id == region)?;
        if *counts == RequestCounts::default() { None } else { Some(*counts) }
    }
}
