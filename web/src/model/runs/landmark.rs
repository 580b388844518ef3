//! A *landmark* is a place in the run that has a subject and words of its own: a step, an event, or
//! the place at which the clusters diverge. Selecting one *visits* it: the focus takes its subject
//! and its moment, until the visitor acts, moves in time or looks at another Region.

use figure::staging;
use scenario::Run;
use sim::ids::SECOND;
use sim::{Event, EventId, Millis, RegionId};
use view::EntityRef;
use view::scene::ZoomLevel;
use view::why::event_subject;

use super::comparison::DivergenceCause;
use super::session::Session;
use crate::model::Model;
use crate::model::choices::activity::Activity;
use crate::model::choices::screen::LayoutMode;
use crate::model::shown::focus::SceneStep;

/// How long after its end a step's words still describe the cluster.
const STEP_AFTERMATH_MS: u64 = 10 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Landmark {
    /// The scenario's step at this index.
    Step(usize),
    Event(ClusterEvent),
    Divergence(DivergenceCause),
}

/// An event of one cluster. Each cluster numbers its events by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ClusterEvent {
    pub(crate) cluster: usize,
    pub(crate) id: EventId,
}

impl ClusterEvent {
    pub(crate) fn in_run(self, run: &Run) -> &Event {
        &run.clusters()[self.cluster].cluster.events()[self.id.0 as usize]
    }

    /// The same event at the same time in `cluster`, if it has happened there.
    pub(crate) fn counterpart_in(self, cluster: usize, session: &Session) -> Option<EventId> {
        let event = self.in_run(session.run());
        let events = session.events(cluster);
        let start = events.partition_point(|other| other.at < event.at);
        let mut simultaneous = events[start..].iter().take_while(|other| other.at == event.at);
        let offset = simultaneous.position(|other| other.kind == event.kind)?;
        Some(EventId((start + offset) as u64))
    }

    /// The first recorded moment at which the event has happened.
    pub(crate) fn first_shown_at(self, session: &Session) -> Option<Millis> {
        let has_happened = |view: &view::ClusterView| view.event_count as u64 > self.id.0;
        let mut frames = session.timeline().frames().iter();
        Some(frames.find(|frame| frame.clusters.get(self.cluster).is_some_and(has_happened))?.at)
    }
}

impl Model {
    /// The event that the visitor has selected, or at which the releases diverge.
    pub(crate) fn visited_event(&self) -> Option<ClusterEvent> {
        match self.playback.visited? {
            Landmark::Event(event)
            | Landmark::Divergence(DivergenceCause::Release { event, .. }) => Some(event),
            Landmark::Step(_) | Landmark::Divergence(DivergenceCause::Command) => None,
        }
    }

    pub(crate) fn visited_subject(&self) -> Option<EntityRef> {
        event_subject(&self.visited_event()?.in_run(self.runs.on_screen().run()).kind)
    }

    /// Ends a visit once time passes, or once the visitor enlarges a Region other than the event's.
    pub(crate) fn end_visit_if_left(&mut self) {
        let own_region = self.visited_subject().and_then(EntityRef::region);
        let looks_elsewhere = self.visited_event().is_some()
            && self.enlarged_by_visitor().is_some_and(|region| Some(region) != own_region);
        if looks_elsewhere || self.playback.clock.is_playing() {
            self.playback.visited = None;
        }
    }

    pub(crate) fn choose_landmark(&self) -> Option<Landmark> {
        match self.focus.step {
            Some(step) => self.does_step_describe_screen(step).then_some(Landmark::Step(step.step)),
            None => self.playback.visited.filter(|visited| !matches!(visited, Landmark::Step(_))),
        }
    }

    /// Whether a step's words are about the shown Region and moment. The tour, lessons and embedded
    /// stories keep their words, because their readers find their way by them.
    fn does_step_describe_screen(&self, scene_step: SceneStep) -> bool {
        if !matches!(self.activity(), Activity::Free) || self.mode == LayoutMode::Embed {
            return true;
        }
        if self.is_scenario_altered() {
            return false;
        }
        let session = self.runs.on_screen();
        let step = scene_step.step_in(session);

        let scene = staging::scene_from_looks(&step.scenes).unwrap_or_default();
        let is_outside =
            |region| scene.link_to(EntityRef::Region(region), self.cluster_view(0)).is_some();
        if self.enlarged_by_visitor().is_some_and(is_outside) {
            return false;
        }

        let Some(end) = session.run().last_moment_of_step(scene_step.step) else {
            // The step is still playing.
            return !self.focus.is_past;
        };
        // The clock runs on after a cure, until the exercise is judged.
        scene_step.is_done && (step.optional || self.focus.moment <= end.after(STEP_AFTERMATH_MS))
    }

    fn enlarged_by_visitor(&self) -> Option<RegionId> {
        match self.viewing.overrides.zoom? {
            ZoomLevel::Region(region) => Some(region),
            ZoomLevel::Cluster => None,
        }
    }
}
