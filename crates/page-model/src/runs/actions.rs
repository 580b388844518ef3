//! Groups a run's requests into actions. An action is a step of the scenario, or commands
//! of the visitor that belong together, such as those of one click.

use scenario::{ConsoleOutcome, IssuedRequest, RecordedInput, Request, Run, RunInput, Wait};
use sim::{Command, EventId, EventKind, Millis, PdCommand};

/// An action of the visitor, or a step of the scenario.
pub struct PastAction {
    pub at: Millis,
    /// The moment of its last request so far.
    pub(crate) last_request_at: Millis,
    /// Its requests that at least one cluster has carried out.
    pub lines: Vec<ActionLine>,
    /// Its commands and waits. Empty for a step.
    pub requests: Vec<Request>,
    /// For each cluster, the event of the action's first command, if it has carried one out. Empty
    /// for a step.
    pub first_events: Vec<Option<EventId>>,
    /// The index of the step, if the action is one.
    pub step: Option<usize>,
}

/// A request with its text, which is kept so that it is not printed again for each frame.
pub struct ActionLine {
    pub request: Request,
    pub text: String,
}

/// The line that stands for a whole action: its first `heal` or `--force-new-cluster`, and
/// otherwise its last request that is not a wait. The commands after those two only clean up.
pub fn main_line(lines: &[ActionLine]) -> Option<&ActionLine> {
    let main = lines.iter().find(|line| {
        let Request::Command(command) = &line.request else { return false };
        matches!(command, Command::Heal(_) | Command::Pd(PdCommand::ForceNewPdClusterOn(_)))
    });
    main.or_else(|| lines.iter().rfind(|line| !matches!(line.request, Request::Wait(_))))
}

/// The actions of a run.
#[derive(Default)]
pub struct ActionHistory {
    /// Oldest first.
    pub list: Vec<PastAction>,
    /// The number of the run's requests that were grouped.
    request_count: usize,
    /// The index of the first request of the last group, which later requests may continue.
    last_group_start: usize,
    /// The number of actions before that group.
    closed_count: usize,
}

impl ActionHistory {
    /// Adds the requests that `run` has issued since the last call.
    pub(super) fn update(&mut self, run: &Run) {
        let issued = run.issued();
        if self.request_count == issued.len() {
            return;
        }
        self.request_count = issued.len();

        // A step's requests form one action. The visitor's do if each continues the one before.
        let mut group_start = self.last_group_start;
        let groups = issued[group_start..].chunk_by(|first, next| {
            match (first.origin.step(), next.origin.step()) {
                (None, None) => {
                    belong_to_one_action((first.at, &first.request), (next.at, &next.request))
                }
                (step, next_step) => step == next_step,
            }
        });
        self.list.truncate(self.closed_count);
        for group in groups {
            self.last_group_start = group_start;
            self.closed_count = self.list.len();
            self.list.extend(match group[0].origin.step() {
                Some(step) => step_action(run, step, group),
                None => visitor_action(run, &issued[..group_start], group),
            });
            group_start += group.len();
        }
    }

    /// The index of the last step of the scenario that has begun by `moment`.
    pub(crate) fn last_step_at(&self, moment: Millis) -> Option<usize> {
        self.list.iter().rev().filter(|action| action.at <= moment).find_map(|action| action.step)
    }

    /// The index of the last step that has begun by `moment`, and the visitor's first action after
    /// it. `None` if the visitor has not acted by then.
    pub(crate) fn first_action_after_step(&self, moment: Millis) -> Option<(usize, &PastAction)> {
        let begun = &self.list[..self.list.partition_point(|action| action.at <= moment)];
        let position = begun.iter().rposition(|action| action.step.is_some())?;
        Some((begun[position].step?, begun.get(position + 1)?))
    }

    pub(crate) fn last_action_at(&self, moment: Millis) -> Option<&PastAction> {
        self.list.iter().rfind(|action| action.at <= moment)
    }
}

/// The action for the scenario's step at index `step`, which has issued `requests`. The warm-up of
/// the playground or the tour is no action.
fn step_action(run: &Run, step: usize, requests: &[IssuedRequest]) -> Option<PastAction> {
    let scenario = run.scenario();
    if step == 0 && scenario.warm_up_end().is_some() {
        return None;
    }
    Some(PastAction {
        at: requests[0].at,
        last_request_at: requests.last()?.at,
        lines: action_lines(run, requests),
        requests: Vec::new(),
        first_events: Vec::new(),
        step: Some(step),
    })
}

/// The action for the visitor's `requests`, which follow the `earlier` ones. `None` if no cluster
/// has carried out a command of them.
fn visitor_action(
    run: &Run,
    earlier: &[IssuedRequest],
    requests: &[IssuedRequest],
) -> Option<PastAction> {
    let at = succeeded(requests).next()?.at;
    let clusters = 0..run.clusters().len();
    let first_events: Vec<Option<EventId>> =
        clusters.map(|cluster| first_event(run, cluster, earlier, requests)).collect();
    if first_events.iter().all(Option::is_none) {
        return None;
    }
    let last_request_at = requests.last()?.at;
    let lines = action_lines(run, requests);
    let requests = requests.iter().map(|issued| issued.request.clone()).collect();
    Some(PastAction { at, last_request_at, lines, requests, first_events, step: None })
}

fn action_lines(run: &Run, requests: &[IssuedRequest]) -> Vec<ActionLine> {
    let line = |issued: &IssuedRequest| ActionLine {
        request: issued.request.clone(),
        text: run.command_text(&issued.request),
    };
    succeeded(requests).map(line).collect()
}

/// The event of the first command among `requests` that a cluster has carried out.
fn first_event(
    run: &Run,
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
    let events = run.clusters()[cluster].cluster.events();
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

#[cfg(test)]
mod tests {
    use sim::StoreId;

    use super::*;

    #[test]
    fn an_action_is_shown_by_its_heal_or_else_by_its_last_command() {
        let lines = [
            Request::Command(Command::Heal(None)),
            Request::Command(Command::StopStores(vec![StoreId(1)])),
            Request::Command(Command::StartStores(vec![StoreId(1)])),
            Request::Wait(Wait::For(1_000)),
        ]
        .map(|request| ActionLine { request, text: String::new() });
        let main_from = |first: usize| main_line(&lines[first..]).map(|line| &line.request);

        assert_eq!(main_from(0), Some(&lines[0].request));
        assert_eq!(main_from(1), Some(&lines[2].request));
        assert_eq!(main_from(3), None);
    }
}
