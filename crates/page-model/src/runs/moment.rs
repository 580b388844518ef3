//! The run as it is at the *shown moment*: that of the cursor on the timeline, or else the newest.

use std::ops::Range;

use scenario::{ConsoleOutcome, Request, Run, SavedRun};
use sim::{Event, Millis, StoreId};
use view::judgement::{Setback, Verdict, has_same_faults};
use view::state::cluster_view::ClusterView;
use view::state::timeline::Frame;
use view::why::Question;

use super::Runs;
use super::actions::PastAction;
use super::playback::{self, StepUnit, TimeDirection};

impl Runs {
    /// Selects the frame at the cursor, or else the newest one.
    pub(crate) fn select_frame(&mut self) {
        let frame = match self.playback.cursor {
            // The previous run stays on the screen while its successor is replayed.
            None if self.previous.is_some() => return,
            None => self.current.timeline().newest(),
            Some(moment) => self.current.timeline().frame_at(moment),
        };
        let frame = frame.expect("a run has recorded its beginning");
        if *frame != self.frame {
            self.frame = frame.clone();
            self.frame_played_ms = self.playback.played_ms;
            self.verdicts = self.frame.clusters.iter().map(Verdict::from_view).collect();
        }
    }

    /// The health of a cluster at the shown moment.
    pub fn verdict(&self, cluster: usize) -> &Verdict {
        &self.verdicts[cluster]
    }

    /// The last action that has begun by the shown moment.
    pub fn last_action(&self) -> Option<&PastAction> {
        self.on_screen().actions().last_action_at(self.shown_at())
    }

    /// The store that the visitor's last action was about in one of these `clusters`, if any.
    pub(crate) fn store_of_last_action(&self, mut clusters: Range<usize>) -> Option<StoreId> {
        let action = self.last_action()?;
        clusters.find_map(|cluster| {
            let command = Question::Event((*action.first_events.get(cluster)?)?);
            command.subject(self.events_so_far(cluster))?.store()
        })
    }

    /// The moment at the cursor, or else that of the newest selected frame.
    pub fn shown_at(&self) -> Millis {
        self.playback.cursor.unwrap_or(self.frame.at)
    }

    /// Whether the newest moment is shown, and the run is not being replayed.
    pub(crate) fn is_live(&self) -> bool {
        self.playback.cursor.is_none() && !self.current.is_replaying()
    }

    /// Whether the run is paused at its very beginning.
    pub fn is_paused_at_start(&self) -> bool {
        self.run().now() == Millis::ZERO && !self.playback.clock.is_playing()
    }

    /// The view of a cluster at the shown moment.
    pub fn cluster_view(&self, cluster: usize) -> &ClusterView {
        &self.frame.clusters[cluster]
    }

    /// A cluster's events up to the shown moment.
    pub(crate) fn events_so_far(&self, cluster: usize) -> &[Event] {
        &self.on_screen().events(cluster)[..self.cluster_view(cluster).event_count]
    }

    /// The simulation at the shown moment. An earlier moment has one only after a replay.
    pub(crate) fn run_at_shown_moment(&self) -> Option<&Run> {
        match self.playback.cursor {
            None => Some(self.on_screen().run()),
            Some(_) => self.past_replay.ready_run().filter(|run| run.now() == self.frame.at),
        }
    }

    /// Whether a Region of the first cluster is electing a leader at the shown moment.
    pub(crate) fn is_electing(&self) -> bool {
        self.verdict(0).is_electing()
    }

    pub(crate) fn saved_run(&self) -> SavedRun {
        self.current.to_saved_run(self.playback.cursor)
    }

    /// The recorded moment that is one `unit` away from the shown one, if there is one.
    pub fn recorded_moment(&self, unit: StepUnit, direction: TimeDirection) -> Option<Millis> {
        playback::recorded_moment(&self.current, self.shown_at(), unit, direction)
    }

    /// The clusters just before an action.
    pub fn frame_before(&self, action: &PastAction) -> Option<&Frame> {
        Some(self.on_screen().timeline().frame_at(Millis(action.at.0.checked_sub(1)?))?)
    }

    /// The visitor's latest requests that have not helped these `clusters`. Each
    /// `cluster_index` is relative to the start of that range.
    pub(crate) fn setbacks(&self, clusters: Range<usize>) -> Vec<Setback<'_>> {
        let mut setbacks: Vec<_> =
            self.refused_requests().into_iter().map(Setback::Refused).collect();
        for (cluster_index, cluster) in clusters.enumerate() {
            // Include each action since the faults last changed. Otherwise the filled button
            // could alternate between two useless repairs.
            let actions = self.on_screen().actions().list.iter().rev();
            for action in actions.skip_while(|action| action.at > self.shown_at()) {
                let is_unchanged = self.frame_before(action).is_some_and(|before| {
                    has_same_faults(&before.clusters[cluster], self.cluster_view(cluster))
                });
                if action.step.is_some() || !is_unchanged {
                    break;
                }
                if action.first_events[cluster].is_some() {
                    let requests = action.requests.iter().collect();
                    setbacks.push(Setback::Ineffective { cluster_index, requests });
                }
            }
        }
        setbacks
    }

    /// The commands that the clusters have refused since the last one that was carried out.
    fn refused_requests(&self) -> Vec<&Request> {
        let newest_first = self.on_screen().run().issued().iter().rev();
        let commands = newest_first.filter(|issued| {
            issued.at <= self.shown_at() && matches!(issued.request, Request::Command(_))
        });
        let is_refusal = |outcome: &ConsoleOutcome| matches!(outcome, ConsoleOutcome::Refused(_));
        let refused =
            commands.take_while(|issued| issued.outcomes.iter().flatten().all(is_refusal));
        refused.map(|issued| &issued.request).collect()
    }
}
