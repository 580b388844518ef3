//! Records one Region's messages after the fact. A run is deterministic, so a copy of the cluster
//! that gets the same commands sends the same messages. The copy can follow the original for as
//! long as that runs on.

use super::Cluster;
use crate::base::ids::{Millis, RegionId};
use crate::proto::event::{Event, EventKind};
use crate::runtime::recorder::{Recorder, Recording};

/// A copy of a cluster that records the messages of one Region.
pub struct MessageReplay {
    copy: Cluster,
    /// The moment up to which the copy has dispatched everything.
    reached: Millis,
    /// The index of the first event of the original that may still be an input to replay.
    next_event: usize,
}

impl MessageReplay {
    /// A copy of `original` at its start.
    pub fn new(original: &Cluster, region: RegionId) -> MessageReplay {
        let origin = &original.origin;
        let recorder = Recorder::for_region(region, &origin.setup, &origin.behaviors);
        let copy = Cluster::with_recorder(&origin.setup, origin.behaviors, origin.seed, recorder)
            .expect("the original was built from this setup");
        MessageReplay { copy, reached: Millis::ZERO, next_event: 0 }
    }

    /// Replays `original` up to `until` at once.
    pub fn up_to(original: &Cluster, region: RegionId, until: Millis) -> MessageReplay {
        let mut replay = MessageReplay::new(original, region);
        let mut budget = usize::MAX;
        replay.catch_up(original, until, &mut budget);
        replay
    }

    /// Replays more of `original`, dispatching at most `budget` items of the event queue. Returns
    /// whether the copy has reached `until`, which must not be later than the original's time.
    pub fn catch_up(&mut self, original: &Cluster, until: Millis, budget: &mut usize) -> bool {
        while let Some(index) = self.next_input(original, until) {
            self.next_event = index;
            let event = &original.events()[index];
            if !self.advance(event.at, budget) {
                return false;
            }
            self.repeat_input(event);
            self.next_event = index + 1;
        }
        // No later call has to look at these events again.
        let passed = original.events().partition_point(|event| event.at <= until);
        self.next_event = self.next_event.max(passed);
        self.advance(until, budget)
    }

    /// Whether [`MessageReplay::catch_up`] has nothing to do.
    pub fn has_reached(&self, original: &Cluster, until: Millis) -> bool {
        self.reached >= until && self.next_input(original, until).is_none()
    }

    /// The moment up to which the recording is complete.
    pub fn reached(&self) -> Millis {
        self.reached
    }

    pub fn recording(&self) -> &Recording {
        self.copy.ctx.recorder.recording().expect("the copy was built with a recording")
    }

    pub fn copy(&self) -> &Cluster {
        &self.copy
    }

    /// The index of the next event by `until` that came from outside the cluster.
    fn next_input(&self, original: &Cluster, until: Millis) -> Option<usize> {
        let events = original.events().iter().enumerate().skip(self.next_event);
        let (index, _) =
            events.take_while(|(_, event)| event.at <= until).find(|(index, event)| {
                matches!(event.kind, EventKind::Commanded(_))
                    || original.refused_start_events.binary_search(index).is_ok()
            })?;
        Some(index)
    }

    /// Runs the copy towards `until`, and returns whether the budget was enough to get there.
    fn advance(&mut self, until: Millis, budget: &mut usize) -> bool {
        // The commands of one moment follow each other without an item in between, and those at
        // time zero come before the first item. So the copy runs only towards a later moment.
        if self.reached >= until {
            return true;
        }
        let is_done = self.copy.advance_bounded(until, budget);
        if is_done {
            self.reached = until;
        } else {
            // The copy's current millisecond may be only partly simulated.
            self.reached = self.reached.max(Millis(self.copy.now().0.saturating_sub(1)));
        }
        is_done
    }

    fn repeat_input(&mut self, event: &Event) {
        if let EventKind::Commanded(command) = &event.kind {
            self.copy.apply(command).expect("the original has carried it out");
            return;
        }
        // A refused command has changed nothing, but its log line takes an event's ID. Without
        // it, the causes in the recording would not be the IDs of the original's events.
        self.copy.ctx.emit(event.kind.clone(), event.causes.iter().copied());
        self.copy.logged_refusals += 1;
    }
}
