//! Groups a run's requests into actions. An action is a step of the scenario, or commands
//! of the visitor that belong together, such as those of one click.

use std::rc::Rc;

use scenario::{ConsoleOutcome, IssuedRequest, RecordedInput, Request, RunInput, Wait};
use sim::{EventId, EventKind, Millis};

use super::session::Session;

/// An action of the visitor, or a step of the scenario.
pub(crate) struct PastAction {
    pub(crate) at: Millis,
    /// Its commands, as they are typed.
    pub(crate) lines: Vec<String>,
    /// For each cluster, the event of the action's first command, if it has carried one out. Empty
    /// for a step.
    pub(crate) first_events: Vec<Option<EventId>>,
    /// The index of the step, if the action is one.
    pub(crate) step: Option<usize>,
}

/// The actions of the run on the screen, oldest first.
#[derive(Default)]
pub(crate) struct ActionHistory {
    pub(crate) actions: Vec<Rc<PastAction>>,
    /// The source of the list: the run's number, and its count of requests.
    source: Option<(u32, usize)>,
}

impl ActionHistory {
    /// Rebuilds the list if the run has changed. Returns whether it was rebuilt.
    pub(crate) fn update(&mut self, session: &Session) -> bool {
        let issued = session.run().issued();
        let source = Some((session.number, issued.len()));
        if self.source == source {
            return false;
        }
        self.source = source;

        // A step's requests form one action. The visitor's do if each continues the one before.
        let groups =
            issued.chunk_by(|first, next| match (first.origin.step(), next.origin.step()) {
                (None, None) => {
                    belong_to_one_action((first.at, &first.request), (next.at, &next.request))
                }
                (step, next_step) => step == next_step,
            });
        self.actions.clear();
        let mut group_start = 0;
        for group in groups {
            let action = match group[0].origin.step() {
                Some(step) => step_action(session, step, group),
                None => visitor_action(session, &issued[..group_start], group),
            };
            self.actions.extend(action.map(Rc::new));
            group_start += group.len();
        }
        true
    }

    /// The index of the last step of the scenario that has begun by `moment`.
    pub(crate) fn last_step_at(&self, moment: Millis) -> Option<usize> {
        self.actions
            .iter()
            .rev()
            .filter(|action| action.at <= moment)
            .find_map(|action| action.step)
    }

    /// The index of the last step that has begun by `moment`, and the visitor's first action after
    /// it. `None` if the visitor has not acted by then.
    pub(crate) fn first_action_after_step(&self, moment: Millis) -> Option<(usize, &PastAction)> {
        let begun = &self.actions[..self.actions.partition_point(|action| action.at <= moment)];
        let position = begun.iter().rposition(|action| action.step.is_some())?;
        Some((begun[position].step?, begun.get(position + 1)?))
    }

    pub(crate) fn last_action_at(&self, moment: Millis) -> Option<Rc<PastAction>> {
        self.actions.iter().rfind(|action| action.at <= moment).cloned()
    }
}

/// The action for the scenario's step at index `step`, which has issued `requests`. The warm-up of
/// the playground or the tour is no action.
fn step_action(session: &Session, step: usize, requests: &[IssuedRequest]) -> Option<PastAction> {
    let scenario = session.run().scenario();
    if step == 0 && scenario.warm_up_end().is_some() {
        return None;
    }
    Some(PastAction {
        at: requests[0].at,
        lines: succeeded(requests)
            .map(|issued| scenario.with_cluster_name(&issued.request))
            .collect(),
        first_events: Vec::new(),
        step: Some(step),
    })
}

/// The action for the visitor's `requests`, which follow the `earlier` ones. `None` if no cluster
/// has carried out a command of them.
fn visitor_action(
    session: &Session,
    earlier: &[IssuedRequest],
    requests: &[IssuedRequest],
) -> Option<PastAction> {
    let at = succeeded(requests).next()?.at;
    let clusters = 0..session.run().clusters().len();
    let first_events: Vec<Option<EventId>> =
        clusters.map(|cluster| first_event(session, cluster, earlier, requests)).collect();
    if first_events.iter().all(Option::is_none) {
        return None;
    }
    let scenario = session.run().scenario();
    let lines =
        succeeded(requests).map(|issued| scenario.with_cluster_name(&issued.request)).collect();
    Some(PastAction { at, lines, first_events, step: None })
}

/// The event of the first command among `requests` that a cluster has carried out.
fn first_event(
    session: &Session,
    cluster: usize,
    earlier: &[IssuedRequest],
    requests: &[IssuedRequest],
) -> Option<EventId> {
    let is_carried_out = |issued: &&IssuedRequest| {
        matches!(issued.request, Request::Command(_))
            && issued.outcomes[cluster] == Some(ConsoleOutcome::Done)
    };
    let at = requests.iter().find(is_carried_out)?.at;

    // Each command that is carried out records one event. Several actions can share a moment, so
    // the events of the `earlier` ones at this moment are skipped.
    let same_moment = earlier.iter().rev().take_while(|issued| issued.at == at);
    let skipped = same_moment.filter(is_carried_out).count();
    let events = session.events(cluster);
    let start = events.partition_point(|event| event.at < at);
    let mut commands = (start..events.len())
        .filter(|index| matches!(events[*index].kind, EventKind::Commanded(_)));
    commands.nth(skipped).map(|index| EventId(index as u64))
}

/// The requests that at least one cluster has carried out.
fn succeeded(requests: &[IssuedRequest]) -> impl Iterator<Item = &IssuedRequest> {
    requests.iter().filter(|issued| issued.outcomes.contains(&Some(ConsoleOutcome::Done)))
}

/// Whether two consecutive requests, each with its time, belong to one action. The second has to be
/// a natural continuation of the first. It also has to follow at the same moment, or, if the first
/// is a wait, before that wait's time is up.
fn belong_to_one_action(
    (at, first): (Millis, &Request),
    (next_at, next): (Millis, &Request),
) -> bool {
    let longest_gap_ms = match first {
        Request::Wait(Wait::For(ms) | Wait::Until { at_most_ms: ms, .. }) => *ms,
        Request::Command(_) | Request::Query(_) => 0,
    };
    next_at <= at.after(longest_gap_ms) && view::guide::continues_action(first, next)
}

/// Whether the input at this index continues the action of the input before it.
pub(crate) fn continues_action(inputs: &[RecordedInput], index: usize) -> bool {
    let request = |index: usize| match inputs.get(index)? {
        RecordedInput { at, action: RunInput::Issue { request, .. } } => Some((*at, request)),
        RecordedInput { .. } => None,
    };
    let Some(previous) = index.checked_sub(1).and_then(request) else { return false };
    request(index).is_some_and(|next| belong_to_one_action(previous, next))
}
