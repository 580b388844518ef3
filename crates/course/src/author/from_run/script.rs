//! Divides the requests of a run into steps, and turns the time between them into waits.

use commands::{Request, Wait};
use scenario::{ConsoleOutcome, IssuedRequest, Run, Scenario};
use sim::ids::SECOND;
use sim::{Millis, Release};
use view::guide::continues_action;

/// Commands that follow each other within this many milliseconds share a step.
const AT_ONCE_MS: u64 = SECOND;

#[derive(Clone, Default, PartialEq)]
pub(super) struct RecordedStep {
    /// Whether it is the time before the first action, with the scenario's own preparations.
    pub(super) is_setup: bool,
    /// The index of the scenario's step that it comes from.
    pub(super) source: Option<usize>,
    lines: Vec<RecordedLine>,
}

#[derive(Clone, PartialEq)]
struct RecordedLine {
    request: Request,
    /// The release that has refused the command, while the other has carried it out.
    refused_in: Option<Release>,
}

impl RecordedStep {
    /// The lines of a scenario file, without indentation.
    pub(super) fn script(&self, scenario: &Scenario) -> Vec<String> {
        let names = scenario.node_names();
        let mut script = Vec::new();
        for line in &self.lines {
            script.push(names.print(&line.request));
            // Without this line, `figure` would take the refusal for a mistake.
            if let Some(release) = line.refused_in {
                script.push(format!("check in {} refused", scenario.release_name(release)));
            }
        }
        script
    }

    pub(super) fn requests(&self) -> impl Iterator<Item = &Request> {
        self.lines.iter().map(|line| &line.request)
    }

    pub(super) fn is_refused_in_one_release(&self) -> bool {
        self.lines.iter().any(|line| line.refused_in.is_some())
    }

    /// The duration of each timed wait, in milliseconds.
    pub(super) fn waits_mut(&mut self) -> impl Iterator<Item = &mut u64> {
        self.lines.iter_mut().filter_map(|line| {
            if let Request::Wait(Wait::For(ms)) = &mut line.request { Some(ms) } else { None }
        })
    }

    /// Appends a wait of `ms`, or adds that time to the wait with which the step ends.
    fn push_wait(&mut self, ms: u64) {
        if let Some(RecordedLine { request: Request::Wait(Wait::For(last_ms)), .. }) =
            self.lines.last_mut()
        {
            *last_ms += ms;
        } else if ms > 0 {
            self.lines
                .push(RecordedLine { request: Request::Wait(Wait::For(ms)), refused_in: None });
        }
    }
}

/// The steps that repeat what these `clusters` of a run were told, at the very same times. Commands
/// that none of them has carried out are left out.
pub(super) fn record_steps(run: &Run, clusters: &[usize]) -> Vec<RecordedStep> {
    let has_happened = |issued: &&IssuedRequest| {
        let is_answered = |cluster: &usize| {
            matches!(issued.outcomes[*cluster], Some(ConsoleOutcome::Done | ConsoleOutcome::Asked))
        };
        matches!(issued.request, Request::Wait(_)) || clusters.iter().any(is_answered)
    };
    let requests: Vec<&IssuedRequest> = run.issued().iter().filter(has_happened).collect();
    let scenario = run.scenario();
    let setup_count =
        if scenario.warm_up_end().is_some() { 1 } else { scenario.setup_steps().len() };

    let mut steps = Vec::new();
    let mut current = RecordedStep { is_setup: true, ..RecordedStep::default() };
    // The time up to which the lines so far take the clusters.
    let mut reached = Millis::ZERO;
    for (index, issued) in requests.iter().enumerate() {
        current.push_wait(issued.at.since(reached));
        reached = issued.at;

        let source = issued.origin.step();
        let begins_step = match source {
            Some(step) => step >= setup_count && source != current.source,
            None if !matches!(issued.request, Request::Command(_)) => false,
            None => current.is_setup || !continues_step(&requests[..index], issued),
        };
        if begins_step {
            let next = RecordedStep { source, ..RecordedStep::default() };
            steps.push(std::mem::replace(&mut current, next));
        }

        match issued.request {
            Request::Command(_) | Request::Query(_) => {}
            // A timed wait is skipped, because the gap to the next request replaces it.
            Request::Wait(Wait::For(_)) => continue,
            // `wait until` is kept only if it ended before the next request, and if the story has
            // all the clusters that it waited for.
            Request::Wait(Wait::Until { .. }) => {
                let next_at = requests.get(index + 1).map_or(run.now(), |next| next.at);
                match end_of_wait(issued) {
                    Some(end) if end <= next_at && clusters.len() == run.clusters().len() => {
                        reached = end;
                    }
                    Some(_) | None => continue,
                }
            }
        }
        let refusing =
            clusters.iter().find(|cluster| is_refusal(issued.outcomes[**cluster].as_ref()));
        let refused_in = refusing.and_then(|cluster| run.record().clusters[*cluster].release);
        current.lines.push(RecordedLine { request: issued.request.clone(), refused_in });
    }
    current.push_wait(run.now().since(reached));

    steps.push(current);
    steps.retain(|step| !step.lines.is_empty());
    steps
}

pub(super) fn is_refusal(outcome: Option<&ConsoleOutcome>) -> bool {
    matches!(outcome, Some(ConsoleOutcome::Refused(_)))
}

fn end_of_wait(wait: &IssuedRequest) -> Option<Millis> {
    match wait.outcomes.iter().flatten().next()? {
        ConsoleOutcome::Reached(at) | ConsoleOutcome::NotReached(at) => Some(*at),
        ConsoleOutcome::Done | ConsoleOutcome::Refused(_) | ConsoleOutcome::Asked => None,
    }
}

/// Whether the visitor's `command` belongs to the step of the `earlier` requests: it follows the
/// last command at once, or both are parts of one click with waits between them.
fn continues_step(earlier: &[&IssuedRequest], command: &IssuedRequest) -> bool {
    let is_command = |issued: &&IssuedRequest| matches!(issued.request, Request::Command(_));
    let Some(last_command) = earlier.iter().rposition(is_command) else { return false };
    if command.at.since(earlier[last_command].at) < AT_ONCE_MS {
        return true;
    }

    let chain = [&earlier[last_command..], &[command]].concat();
    chain.windows(2).all(|pair| {
        let finished_at = end_of_wait(pair[0]).unwrap_or(pair[0].at);
        pair[1].at < finished_at.after(AT_ONCE_MS)
            && continues_action(&pair[0].request, &pair[1].request)
    })
}
