//! A *landmark* is a place in the run that has a subject and words of its own: a step, an event, an
//! outage of writes, or the place at which the clusters diverge. Sending the cursor there *visits*
//! it, until the visitor acts, moves in time or looks at another Region.

use scenario::{Request, Run};
use sim::{Event, EventId, Millis, RegionId, WriteOutage};
use view::EntityRef;
use view::state::entity::event_subject;

use super::Runs;
use super::comparison::DivergenceCause;
use super::session::Session;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Landmark {
    /// The scenario's step at this index.
    Step(usize),
    Event(ClusterEvent),
    Divergence(DivergenceCause),
    Outage(OutageId),
}

/// A red stretch of the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OutageId {
    pub cluster: usize,
    /// The Region whose writes the timeline shows; `None` for all.
    pub region: Option<RegionId>,
    pub start: Millis,
}

impl OutageId {
    /// The outage as the newest frame has it, and the time of that frame.
    pub(crate) fn in_session(self, session: &Session) -> Option<(&WriteOutage, Millis)> {
        let view = session.timeline().newest()?.clusters.get(self.cluster)?;
        let mut outages = view.write_outages_of(self.region).iter();
        Some((outages.find(|outage| outage.lasts_beyond(self.start))?, view.at))
    }
}

/// An event of one cluster. Each cluster numbers its events by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClusterEvent {
    pub cluster: usize,
    pub id: EventId,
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

/// The moment that shows the result of a finished step. A step ends in the millisecond in which the
/// next one begins. If the next one begins with a command, this is the millisecond before.
pub(crate) fn moment_of_result(run: &Run, step: usize) -> Option<Millis> {
    let last_own = run.last_moment_of_step(step)?;
    let shared = last_own.after(1);
    let mut of_later_steps = run
        .issued()
        .iter()
        .filter(|issued| issued.at == shared && issued.origin.step() > Some(step))
        .peekable();
    let is_undisturbed = of_later_steps.peek().is_some()
        && of_later_steps.all(|issued| !matches!(issued.request, Request::Command(_)));
    Some(if is_undisturbed && shared < run.now() { shared } else { last_own })
}

impl Runs {
    /// The event that the visitor has selected, or at which the releases diverge.
    pub(crate) fn visited_event(&self) -> Option<ClusterEvent> {
        match self.playback.visited? {
            Landmark::Event(event)
            | Landmark::Divergence(DivergenceCause::Release { event, .. }) => Some(event),
            Landmark::Step(_)
            | Landmark::Outage(_)
            | Landmark::Divergence(DivergenceCause::Command) => None,
        }
    }

    pub(crate) fn visited_subject(&self) -> Option<EntityRef> {
        event_subject(&self.visited_event()?.in_run(self.on_screen().run()).kind)
    }
}
