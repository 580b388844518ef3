//! The recorded views of a run, by time, which the time bar shows and seeks in.
//!
//! A *frame* holds the views of all compared clusters at one moment. A *marker* is a tick on the
//! time bar for a command, a failure or a divergence. A *stop* is a moment at which something
//! notable happened, and to which the user can step. Quiet periods are drawn compressed, so a
//! *position* on the bar is not proportional to time.

use std::rc::Rc;

use sim::Millis;

use crate::state::cluster_view::ClusterView;

/// The most frames that are kept. When it is reached, every second frame is dropped.
pub const CAPACITY: usize = 4_096;

/// Whether something notable happened between the previous frame and a new one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StretchKind {
    /// The time in between is drawn to scale.
    Eventful,
    /// The time in between is drawn compressed.
    Quiet,
}

/// The factor by which a quiet period is drawn shorter.
const QUIET_COMPRESSION: u64 = 100;
/// A quiet period of at least this many milliseconds is marked as a wait.
pub const LONG_WAIT_MS: u64 = 20_000;
/// The gap between two frames is drawn no longer than this many milliseconds.
const MAX_DRAWN_MS: u64 = 5_000;

/// The recorded frames of a run, with its markers, stops and quiet periods.
#[derive(Clone, Debug, Default)]
pub struct Timeline {
    frames: Vec<Rc<Frame>>,
    markers: Vec<TimelineMarker>,
    /// The moments at which something notable happened, ascending.
    stops: Vec<Millis>,
    /// The periods in which nothing notable happened, in order.
    waits: Vec<QuietPeriod>,
}

/// All compared clusters at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    pub at: Millis,
    /// The position on the time bar: like `at`, but with quiet periods compressed.
    pub position: u64,
    /// One view for each cluster.
    pub clusters: Vec<ClusterView>,
}

/// A period in which nothing notable happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuietPeriod {
    pub from: Millis,
    pub to: Millis,
}

/// A tick on the time bar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimelineMarker {
    pub at: Millis,
    pub kind: MarkerKind,
    /// A short description; empty if it follows from the event or the kind.
    pub label: String,
    /// The marked event: the index of its cluster, and its index among that cluster's events.
    pub event: Option<(usize, usize)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkerKind {
    Command,
    /// A cluster refused a command.
    Refusal,
    Failure,
    Divergence,
}

impl Timeline {
    /// Records the clusters' views at `at`. A second frame of the same moment replaces the first.
    /// `activity` says whether the time since the last frame was quiet, and is drawn compressed.
    pub fn record(&mut self, at: Millis, views: Vec<ClusterView>, activity: StretchKind) {
        // The first frame is at position 0, and each later one follows its predecessor.
        let mut frame = Frame { at, position: 0, clusters: views };
        if let Some(last) = self.frames.last_mut() {
            assert!(last.at <= at, "a view of {at:?} comes after {:?}", last.at);
            frame.position = last.position + drawn_length(at.since(last.at), activity);
            if last.at == at {
                *last = Rc::new(frame);
                return;
            }
            if activity == StretchKind::Quiet {
                let from = last.at;
                self.add_wait(from, at);
            }
        }

        if self.frames.len() == CAPACITY {
            self.thin_out();
        }
        self.frames.push(Rc::new(frame));
    }

    /// Drops the newest frame, so that a later one can replace it.
    pub fn drop_newest(&mut self) {
        self.frames.pop();
    }

    /// Adds a marker in time order, unless an equal one exists.
    pub fn add_marker(&mut self, marker: TimelineMarker) {
        if !self.markers.contains(&marker) {
            let index = self.markers.partition_point(|other| other.at <= marker.at);
            self.markers.insert(index, marker);
        }
    }

    /// Records that something notable happened at `at`, if that is after the last stop.
    pub fn add_stop(&mut self, at: Millis) {
        if self.stops.last().is_none_or(|last| *last < at) {
            self.stops.push(at);
        }
    }

    /// Records a quiet period, or extends the last one if they touch.
    fn add_wait(&mut self, from: Millis, to: Millis) {
        match self.waits.last_mut() {
            Some(last) if from <= last.to => last.to = to,
            Some(_) | None => self.waits.push(QuietPeriod { from, to }),
        }
    }

    /// The quiet periods of at least [`LONG_WAIT_MS`].
    pub fn waits(&self) -> impl Iterator<Item = QuietPeriod> {
        self.waits.iter().copied().filter(|wait| wait.to.since(wait.from) >= LONG_WAIT_MS)
    }

    /// The last frame that is not later than `moment`, or else the first frame.
    pub fn frame_at(&self, moment: Millis) -> Option<&Rc<Frame>> {
        self.frames.get(self.frame_index_at(moment))
    }

    /// The index of the last frame at or before `moment`, or else 0.
    pub(super) fn frame_index_at(&self, moment: Millis) -> usize {
        self.frames.partition_point(|frame| frame.at <= moment).saturating_sub(1)
    }

    /// The first moment after `moment` at which something notable happened.
    pub fn next_stop(&self, moment: Millis) -> Option<Millis> {
        self.stops.get(self.stops.partition_point(|stop| *stop <= moment)).copied()
    }

    /// The last moment before `moment` at which something notable happened.
    pub fn previous_stop(&self, moment: Millis) -> Option<Millis> {
        let from = self.stops.partition_point(|stop| *stop < moment);
        from.checked_sub(1).map(|index| self.stops[index])
    }

    /// The time of the first marker after `moment` whose kind `is_wanted` accepts.
    pub fn next_marker(&self, moment: Millis, is_wanted: fn(MarkerKind) -> bool) -> Option<Millis> {
        let from = self.markers.partition_point(|marker| marker.at <= moment);
        self.markers[from..].iter().find(|marker| is_wanted(marker.kind)).map(|marker| marker.at)
    }

    /// The time of the last marker before `moment` whose kind `is_wanted` accepts.
    pub fn previous_marker(
        &self,
        moment: Millis,
        is_wanted: fn(MarkerKind) -> bool,
    ) -> Option<Millis> {
        let upto = self.markers.partition_point(|marker| marker.at < moment);
        self.markers[..upto]
            .iter()
            .rev()
            .find(|marker| is_wanted(marker.kind))
            .map(|marker| marker.at)
    }

    /// The position of a moment on the time bar, from 0 to `length`.
    pub fn position_of(&self, moment: Millis) -> u64 {
        let Some(frame) = self.frame_at(moment) else {
            return 0;
        };
        frame.position
    }

    /// The time of the frame at this position of the time bar, or of the last frame before it.
    pub fn time_at_position(&self, position: u64) -> Option<Millis> {
        let after = self.frames.partition_point(|frame| frame.position <= position);
        self.frames.get(after.saturating_sub(1)).map(|frame| frame.at)
    }

    /// The length of the time bar, in the unit of [`Frame::position`].
    pub fn length(&self) -> u64 {
        self.frames.last().map_or(0, |frame| frame.position)
    }

    /// Every recorded moment, by time.
    pub fn frames(&self) -> &[Rc<Frame>] {
        &self.frames
    }

    pub fn newest(&self) -> Option<&Rc<Frame>> {
        self.frames.last()
    }

    /// The markers, by time.
    pub fn markers(&self) -> &[TimelineMarker] {
        &self.markers
    }

    pub fn markers_at(&self, moment: Millis) -> impl Iterator<Item = &TimelineMarker> {
        let from = self.markers.partition_point(|marker| marker.at < moment);
        self.markers[from..].iter().take_while(move |marker| marker.at == moment)
    }

    /// The number of frames.
    pub fn len(&self) -> usize {
        self.frames.len()
    }

    pub fn is_empty(&self) -> bool {
        self.frames.is_empty()
    }

    /// Drops every second frame to make room. Keeps the first, the newest and those at a marker,
    /// and also those at a stop unless there are too many stops.
    fn thin_out(&mut self) {
        let has_marker =
            |at: &Millis| self.markers.binary_search_by_key(at, |marker| marker.at).is_ok();
        let is_stop = |at: &Millis| self.stops.binary_search(at).is_ok();
        let keeps_stops = self.stops.len() <= CAPACITY / 2;

        let newest = self.frames.len() - 1;
        let mut index = 0;
        self.frames.retain(|frame| {
            let is_notable = has_marker(&frame.at) || keeps_stops && is_stop(&frame.at);
            let is_kept = index % 2 == 0 || index == newest || is_notable;
            index += 1;
            is_kept
        });
    }
}

/// The length on the time bar of a gap of `ms` between two frames.
fn drawn_length(ms: u64, activity: StretchKind) -> u64 {
    match activity {
        StretchKind::Eventful => ms.min(MAX_DRAWN_MS),
        StretchKind::Quiet => (ms / QUIET_COMPRESSION).min(MAX_DRAWN_MS),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seen(timeline: &Timeline, moment: u64) -> Option<u64> {
        timeline.frame_at(Millis(moment)).map(|frame| frame.at.0)
    }

    #[test]
    fn seek_finds_what_was_to_be_seen_then() {
        let mut timeline = Timeline::default();
        assert_eq!(seen(&timeline, 5), None);
        for at in [0, 100, 200] {
            timeline.record(Millis(at), Vec::new(), StretchKind::Eventful);
        }
        for (moment, then) in [(0, 0), (99, 0), (100, 100), (150, 100), (900, 200)] {
            assert_eq!(seen(&timeline, moment), Some(then), "at {moment}");
        }
    }

    #[test]
    fn a_quiet_stretch_is_short_on_the_time_line() {
        let mut timeline = Timeline::default();
        for at in [0, 1_000] {
            timeline.record(Millis(at), Vec::new(), StretchKind::Eventful);
        }
        timeline.record(Millis(601_000), Vec::new(), StretchKind::Quiet);
        timeline.record(Millis(602_000), Vec::new(), StretchKind::Eventful);
        assert_eq!(timeline.length(), 1_000 + 5_000 + 1_000);
        assert_eq!(
            timeline.time_at_position(timeline.position_of(Millis(601_000))),
            Some(Millis(601_000))
        );
        assert_eq!(timeline.time_at_position(0), Some(Millis(0)));
    }

    #[test]
    fn one_steps_from_what_happened_to_what_happened_in_both_directions() {
        let mut timeline = Timeline::default();
        for at in [0, 40, 40, 90] {
            timeline.add_stop(Millis(at));
        }
        assert_eq!(timeline.next_stop(Millis(0)), Some(Millis(40)));
        assert_eq!(timeline.next_stop(Millis(90)), None);
        assert_eq!(timeline.previous_stop(Millis(90)), Some(Millis(40)));
        assert_eq!(timeline.previous_stop(Millis(65)), Some(Millis(40)));
        assert_eq!(timeline.previous_stop(Millis(0)), None);
    }

    #[test]
    fn only_marks_of_the_wanted_kind_are_stops() {
        let mut timeline = Timeline::default();
        for (at, kind) in
            [(1, MarkerKind::Command), (2, MarkerKind::Failure), (3, MarkerKind::Command)]
        {
            let at = Millis(at);
            timeline.add_marker(TimelineMarker { at, kind, label: String::new(), event: None });
        }
        let commands = |kind| kind == MarkerKind::Command;
        assert_eq!(timeline.next_marker(Millis(1), commands), Some(Millis(3)));
        assert_eq!(timeline.previous_marker(Millis(3), commands), Some(Millis(1)));
        assert_eq!(timeline.next_marker(Millis(3), commands), None);
    }

    #[test]
    fn neighbouring_quiet_stretches_are_one_wait_and_short_ones_are_none() {
        let mut timeline = Timeline::default();
        timeline.record(Millis(0), Vec::new(), StretchKind::Eventful);
        for at in [15_000, 30_000] {
            timeline.record(Millis(at), Vec::new(), StretchKind::Quiet);
        }
        timeline.record(Millis(31_000), Vec::new(), StretchKind::Eventful);
        timeline.record(Millis(40_000), Vec::new(), StretchKind::Quiet);
        let waits: Vec<_> = timeline.waits().map(|wait| (wait.from.0, wait.to.0)).collect();
        assert_eq!(waits, [(0, 30_000)]);
    }

    #[test]
    fn a_long_run_is_thinned_and_keeps_its_marks() {
        let mut timeline = Timeline::default();
        let kind = MarkerKind::Failure;
        let mark = TimelineMarker { at: Millis(7), kind, label: String::new(), event: None };
        for at in 0..CAPACITY as u64 * 3 {
            timeline.record(Millis(at), Vec::new(), StretchKind::Eventful);
            if at == mark.at.0 {
                timeline.add_marker(mark.clone());
            }
        }
        assert!(timeline.len() <= CAPACITY);
        assert_eq!(seen(&timeline, 7), Some(7));
        assert_eq!(seen(&timeline, 0), Some(0));
    }
}
