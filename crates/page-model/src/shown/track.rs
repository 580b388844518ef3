//! The timeline's track: a row of bars for each cluster that show when writes succeeded and failed,
//! the outages, the quiet periods, and the markers. Moving the cursor changes it only if the focus
//! changes.

use std::ops::Range;
use std::rc::Rc;

use sim::ids::SECOND;
use sim::sorted::StableSort;
use sim::{Millis, RegionId};
use text::text;
use view::state::timeline::{Frame, MarkerKind, QuietPeriod, Timeline};
use view::state::write_bars::{WriteBar, write_bars};

use super::focus::Focus;
use crate::choices::state::State;
use crate::runs::landmark::OutageId;

/// The track's width in the unit of its x coordinates, however long the run is.
pub const TRACK_WIDTH: u64 = 10_000;

#[derive(Debug, Default, PartialEq, Eq)]
pub struct TimelineTrack {
    /// The last position of the slider.
    pub length: u64,
    /// The Region whose writes the bars show; `None` for all.
    pub region: Option<RegionId>,
    /// The name of the bars.
    pub label: String,
    /// The index of each cluster that has a panel, with its bars.
    pub rows: Vec<(usize, Vec<WriteBar>)>,
    /// The outages of all rows, by their start.
    pub outages: Vec<TrackOutage>,
    /// The x coordinates that each long quiet period spans, and its length in milliseconds.
    pub quiet_periods: Vec<(Range<u64>, u64)>,
    pub markers: Vec<(MarkerKind, u64)>,
}

#[derive(Debug, PartialEq, Eq)]
pub struct TrackOutage {
    pub id: OutageId,
    /// The x coordinate of its start.
    pub x: u64,
    pub length_ms: u64,
    pub is_over: bool,
}

/// All that [`TimelineTrack::derive`] reads.
#[derive(PartialEq)]
pub(super) struct TrackInputs {
    /// The `serial` of the session on the screen.
    session: u32,
    /// The newest frame that has been on the screen.
    end: Option<Rc<Frame>>,
    marker_count: usize,
    enlarged: Option<RegionId>,
    panels: Vec<usize>,
    label: String,
}

impl TrackInputs {
    pub(super) fn new(state: State<'_>, focus: &Focus) -> TrackInputs {
        let runs = state.runs;
        let timeline = runs.on_screen().timeline();
        TrackInputs {
            session: runs.on_screen().serial,
            end: if focus.is_past { timeline.newest().cloned() } else { Some(runs.frame.clone()) },
            marker_count: timeline.markers().len(),
            enlarged: focus.scene.region(),
            panels: focus.panels.clone(),
            label: timeline_label(state, None),
        }
    }
}

impl TimelineTrack {
    pub(super) fn derive(state: State<'_>, focus: &Focus) -> TimelineTrack {
        let timeline = state.runs.on_screen().timeline();
        let region = timeline_region(state, focus);
        let x = |moment| x_on_track(moment, timeline);
        let row = |&cluster: &usize| (cluster, write_bars(timeline, cluster, region));
        let quiet_period = |QuietPeriod { from, to }| (x(from)..x(to), to.since(from));
        TimelineTrack {
            length: timeline.length(),
            region,
            label: timeline_label(state, region),
            rows: focus.panels.iter().map(row).collect(),
            outages: track_outages(timeline, &focus.panels, region),
            quiet_periods: timeline.waits().map(quiet_period).collect(),
            markers: timeline.markers().iter().map(|marker| (marker.kind, x(marker.at))).collect(),
        }
    }
}

/// The outages of these `clusters`. One that they have alike is listed once.
fn track_outages(
    timeline: &Timeline,
    clusters: &[usize],
    region: Option<RegionId>,
) -> Vec<TrackOutage> {
    let Some(newest) = timeline.newest() else { return Vec::new() };
    let mut outages = Vec::new();
    for &cluster in clusters {
        for outage in newest.clusters[cluster].write_outages_of(region) {
            // A Region's own bars are gray while nobody writes to it.
            if region.is_none() || outage.has_clients {
                outages.push(TrackOutage {
                    id: OutageId { cluster, region, start: outage.start },
                    x: x_on_track(outage.start, timeline),
                    length_ms: outage.length_ms(newest.at),
                    is_over: outage.end.is_some(),
                });
            }
        }
    }
    outages.stable_sort_by_key(|outage| outage.id.start);
    outages.dedup_by_key(|outage| (outage.id.start, outage.length_ms / SECOND, outage.is_over));
    outages
}

/// A moment's distance from the track's left end. Long quiet periods are compressed, so it is not
/// proportional to time.
pub fn x_on_track(moment: Millis, timeline: &Timeline) -> u64 {
    TRACK_WIDTH * timeline.position_of(moment) / timeline.length().max(1)
}

/// The Region whose writes the timeline's bars show: the enlarged one, if it has had any. Bars
/// for all Regions would contradict the picture whenever only some Regions fail.
fn timeline_region(state: State<'_>, focus: &Focus) -> Option<RegionId> {
    let region = focus.scene.region()?;
    let frames = state.runs.on_screen().timeline().frames();
    let is_counted = frames.last()?.clusters.iter().all(|view| view.writes_to(region).answered > 0);
    // A single row that the user has written would leave the bars empty.
    let has_had_clients = || frames.iter().any(|frame| frame.clusters[0].is_written(region));
    if is_counted && has_had_clients() { Some(region) } else { None }
}

/// The name of the timeline's bars. It names their Region, or else the only table that clients
/// write to, because the bars stay green while something else takes no writes.
fn timeline_label(state: State<'_>, region: Option<RegionId>) -> String {
    if let Some(region) = region {
        return text!(state.choices.lang, "picture-writes-to-region", region);
    }
    let tables = &state.runs.cluster_view(0).tables;
    let written: Vec<_> = tables.iter().filter(|table| table.is_written).collect();
    match written[..] {
        [only] if tables.len() > 1 => {
            text!(state.choices.lang, "picture-writes-to", table = only.short_name())
        }
        _ => text!(state.choices.lang, "picture-writes"),
    }
}
