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
pub enum Stretch {
    /// The time in between is drawn to scale.
    Eventful,
    /// The time in between is drawn compressed.
    Quiet,
}

/// The factor by which a quiet period is drawn shorter.
const QUIET_SHRINKS: u64 = 100;
/// A quiet period of at least this many milliseconds is marked as a wait.
pub const LONG_WAIT_MS: u64 = 20_000;
/// The gap between two frames is drawn no longer than this many milliseconds.
const LONGEST_MS: u64 = 5_000;

/// The recorded frames of a run, with its markers, stops and quiet periods.
#[derive(Clone, Debug, Default)]
pub struct Timeline {
    frames: Vec<Rc<Frame>>,
    marks: Vec<Mark>,
    /// The moments at which something notable happened, ascending.
    stops: Vec<Millis>,
    /// The periods in which nothing notable happened, in order.
    waits: Vec<Wait>,
}

/// All compared clusters at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    pub at: Millis,
    /// The position on the time bar: like `at`, but with quiet periods compressed.
    pub place: u64,
    /// One view for each cluster.
    pub worlds: Vec<ClusterView>,
}

/// A period in which nothing notable happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    pub from: Millis,
    pub to: Millis,
}

/// A tick on the time bar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    pub at: Millis,
    pub kind: MarkKind,
    /// A short description; empty if it follows from the event or the kind.
    pub label: String,
    /// The marked event: the index of its cluster, and its index among that cluster's events.
    pub event: Option<(usize, usize)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkKind {
    Command,
    /// A cluster refused a command.
    Refusal,
    Failure,
    Divergence,
}

impl Timeline {
    /// Records the clusters' views at `at`. A second frame of the same moment replaces the first.
    pub fn record(&mut self, at: Millis, views: Vec<ClusterView>, activity: Stretch) {
        let mut frame = Frame { at, place: 0, worlds: views };
        if let Some(last) = self.frames.last_mut() {
            assert!(last.at <= at, "a view of {at:?} comes after {:?}", last.at);
            frame.place = last.place + drawn(at.since(last.at), activity);
            if last.at == at {
                *last = Rc::new(frame);
                return;
            }
            if activity == Stretch::Quiet {
                let from = last.at;
                self.wait(from, at);
            }
        }

        if self.frames.len() == CAPACITY {
            self.thin();
        }
        self.frames.push(Rc::new(frame));
    }

    /// Drops the newest frame, so that a later one can replace it.
    pub fn drop_newest(&mut self) {
        self.frames.pop();
    }

    /// Adds a marker in time order, unless an equal one exists.
    pub fn mark(&mut self, marker: Mark) {
        if !self.marks.contains(&marker) {
            let index = self.marks.partition_point(|other| other.at <= marker.at);
            self.marks.insert(index, marker);
        }
    }

    /// Records that something notable happened at `at`, if that is after the last stop.
    pub fn stop(&mut self, at: Millis) {
        if self.stops.last().is_none_or(|last| *last < at) {
            self.stops.push(at);
        }
    }

    /// Records a quiet period, or extends the last one if they touch.
    fn wait(&mut self, from: Millis, to: Millis) {
        match self.waits.last_mut() {
            Some(last) if from <= last.to => last.to = to,
            Some(_) | None => self.waits.push(Wait { from, to }),
        }
    }

    /// The quiet periods of at least [`LONG_WAIT_MS`].
    pub fn waits(&self) -> impl Iterator<Item = Wait> {
        self.waits.iter().copied().filter(|wait| LONG_WAIT_MS <= wait.to.since(wait.from))
    }

    /// The last frame that is not later than `moment`, or else the first frame.
    pub fn seek(&self, moment: Millis) -> Option<&Rc<Frame>> {
        let after = self.frames.partition_point(|frame| frame.at <= moment);
        self.frames.get(after.saturating_sub(1))
    }

    /// The first moment after `moment` at which something notable happened.
    pub fn next_stop(&self, moment: Millis) -> Option<Millis> {
        self.stops.get(self.stops.partition_point(|stop| *stop <= moment)).copied()
    }

    /// The last moment before `moment` at which something notable happened.
    pub fn last_stop(&self, moment: Millis) -> Option<Millis> {
        let from = self.stops.partition_point(|stop| *stop < moment);
        from.checked_sub(1).map(|index| self.stops[index])
    }

    pub fn next_mark(&self, moment: Millis, is_wanted: fn(MarkKind) -> bool) -> Option<Millis> {
        let from = self.marks.partition_point(|marker| marker.at <= moment);
        self.marks[from..].iter().find(|marker| is_wanted(marker.kind)).map(|marker| marker.at)
    }

    pub fn last_mark(&self, moment: Millis, is_wanted: fn(MarkKind) -> bool) -> Option<Millis> {
        let upto = self.marks.partition_point(|marker| marker.at < moment);
        self.marks[..upto]
            .iter()
            .rev()
            .find(|marker| is_wanted(marker.kind))
            .map(|marker| marker.at)
    }

    pub fn next_after(&self, moment: Millis) -> Option<Millis> {
        let after = self.frames.partition_point(|frame| frame.at <= moment);
        self.frames.get(after).map(|frame| frame.at)
    }

    /// The position of a moment on the time bar, from 0 to `length`.
    pub fn place(&self, moment: Millis) -> u64 {
        let Some(frame) = self.seek(moment) else {
            return 0;
        };
        frame.place
    }

    /// The time of the frame at this position of the time bar, or of the last frame before it.
    pub fn at_place(&self, position: u64) -> Option<Millis> {
        let after = self.frames.partition_point(|frame| frame.place <= position);
        self.frames.get(after.saturating_sub(1)).map(|frame| frame.at)
    }

    /// The length of the time bar, in the unit of [`Frame::position`].
    pub fn length(&self) -> u64 {
        self.frames.last().map_or(0, |frame| frame.place)
    }

    /// Every recorded moment, by time.
    pub fn frames(&self) -> &[Rc<Frame>] {
        &self.frames
    }

    pub fn newest(&self) -> Option<&Rc<Frame>> {
        self.frames.last()
    }

    /// The markers, by time.
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    pub fn marks_at(&self, moment: Millis) -> impl Iterator<Item = &Mark> {
        let from = self.marks.partition_point(|marker| marker.at < moment);
        self.marks[from..].iter().take_while(move |marker| marker.at == moment)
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
    fn thin(&mut self) {
        let has_marker =
            |at: &Millis| self.marks.binary_search_by_key(at, |marker| marker.at).is_ok();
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
fn drawn(ms: u64, activity: Stretch) -> u64 {
    match activity {
        Stretch::Eventful => ms.min(LONGEST_MS),
        Stretch::Quiet => (ms / QUIET_SHRINKS).min(LONGEST_MS),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seen(timeline: &Timeline, moment: u64) -> Option<u64> {
        timeline.seek(Millis(moment)).map(|frame| frame.at.0)
    }

    #[test]
    fn seek_finds_what_was_to_be_seen_then() {
        let mut timeline = Timeline::default();
        assert_eq!(seen(&timeline, 5), None);
        for at in [0, 100, 200] {
            timeline.record(Millis(at), Vec::new(), Stretch::Eventful);
        }
        for (moment, then) in [(0, 0), (99, 0), (100, 100), (150, 100), (900, 200)] {
            assert_eq!(seen(&timeline, moment), Some(then), "at {moment}");
        }
        assert_eq!(timeline.next_after(Millis(100)), Some(Millis(200)));
    }

    #[test]
    fn a_quiet_stretch_is_short_on_the_time_line() {
        let mut timeline = Timeline::default();
        for at in [0, 1_000] {
            timeline.record(Millis(at), Vec::new(), Stretch::Eventful);
        }
        timeline.record(Millis(601_000), Vec::new(), Stretch::Quiet);
        timeline.record(Millis(602_000), Vec::new(), Stretch::Eventful);
        assert_eq!(timeline.length(), 1_000 + 5_000 + 1_000);
        assert_eq!(timeline.at_place(timeline.place(Millis(601_000))), Some(Millis(601_000)));
        assert_eq!(timeline.at_place(0), Some(Millis(0)));
    }

    #[test]
    fn one_steps_from_what_happened_to_what_happened_in_both_directions() {
        let mut timeline = Timeline::default();
        for at in [0, 40, 40, 90] {
            timeline.stop(Millis(at));
        }
        assert_eq!(timeline.next_stop(Millis(0)), Some(Millis(40)));
        assert_eq!(timeline.next_stop(Millis(90)), None);
        assert_eq!(timeline.last_stop(Millis(90)), Some(Millis(40)));
        assert_eq!(timeline.last_stop(Millis(65)), Some(Millis(40)));
        assert_eq!(timeline.last_stop(Millis(0)), None);
    }

    #[test]
    fn only_marks_of_the_wanted_kind_are_stops() {
        let mut timeline = Timeline::default();
        for (at, kind) in [(1, MarkKind::Command), (2, MarkKind::Failure), (3, MarkKind::Command)] {
            let at = Millis(at);
            timeline.mark(Mark { at, kind, label: String::new(), event: None });
        }
        let commands = |kind| kind == MarkKind::Command;
        assert_eq!(timeline.next_mark(Millis(1), commands), Some(Millis(3)));
        assert_eq!(timeline.last_mark(Millis(3), commands), Some(Millis(1)));
        assert_eq!(timeline.next_mark(Millis(3), commands), None);
    }

    #[test]
    fn neighbouring_quiet_stretches_are_one_wait_and_short_ones_are_none() {
        let mut timeline = Timeline::default();
        timeline.record(Millis(0), Vec::new(), Stretch::Eventful);
        for at in [15_000, 30_000] {
            timeline.record(Millis(at), Vec::new(), Stretch::Quiet);
        }
        timeline.record(Millis(31_000), Vec::new(), Stretch::Eventful);
        timeline.record(Millis(40_000), Vec::new(), Stretch::Quiet);
        let waits: Vec<_> = timeline.waits().map(|wait| (wait.from.0, wait.to.0)).collect();
        assert_eq!(waits, [(0, 30_000)]);
    }

    #[test]
    fn a_long_run_is_thinned_and_keeps_its_marks() {
        let mut timeline = Timeline::default();
        let kind = MarkKind::Failure;
        let mark = Mark { at: Millis(7), kind, label: String::new(), event: None };
        for at in 0..CAPACITY as u64 * 3 {
            timeline.record(Millis(at), Vec::new(), Stretch::Eventful);
            if at == mark.at.0 {
                timeline.mark(mark.clone());
            }
        }
        assert!(timeline.len() <= CAPACITY);
        assert_eq!(seen(&timeline, 7), Some(7));
        assert_eq!(seen(&timeline, 0), Some(0));
    }
}
