//! Divides a step into *phases*, each with one line that says what is running while the step plays:
//! "Now: TiKV 1 and 2 stop", then "Now: waiting 30 minutes". Queries change nothing, and have none.

use scenario::{ConsoleOutcome, IssuedRequest, Request, RequestOrigin, Run, Step, Wait};
use sim::Command;
use sim::ids::{MINUTE, SECOND};
use text::{Lang, text};
use view::ClusterView;
use view::guide::{are_of_one_kind, running_clause};

/// A part of a step that has one line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepPhase {
    /// The number of the line in the scenario's file with which it begins.
    pub line_number: usize,
    activity: PhaseActivity,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum PhaseActivity {
    /// Commands of one kind, between which no time passes.
    Commands(Vec<Command>),
    /// A wait for so many milliseconds.
    WaitFor(u64),
    /// A wait for a condition.
    WaitUntil,
}

impl StepPhase {
    /// The phases of a step, in their order.
    pub fn all_in(step: &Step) -> Vec<StepPhase> {
        use PhaseActivity::{Commands, WaitFor, WaitUntil};

        let mut phases: Vec<StepPhase> = Vec::new();
        // Whether time has passed since the last phase began.
        let mut has_waited = false;
        for line in &step.lines {
            let last = phases.last_mut().map(|phase| &mut phase.activity);
            let activity = match (&line.request, last) {
                (Request::Query(_), _) => continue,
                // These lines join the last phase.
                (Request::Command(command), Some(Commands(earlier)))
                    if !has_waited && are_of_one_kind(&earlier[0], command) =>
                {
                    earlier.push(command.clone());
                    continue;
                }
                (Request::Wait(wait), Some(Commands(_)))
                    if !has_waited && is_wait_for_effect(wait) =>
                {
                    has_waited = true;
                    continue;
                }
                (Request::Wait(Wait::For(ms)), Some(WaitFor(total_ms))) => {
                    *total_ms += ms;
                    continue;
                }
                // Any other line begins a phase.
                (Request::Command(command), _) => Commands(vec![command.clone()]),
                (Request::Wait(Wait::For(ms)), _) => WaitFor(*ms),
                (Request::Wait(Wait::Until { .. }), _) => WaitUntil,
            };
            phases.push(StepPhase { line_number: line.line_number, activity });
            has_waited = false;
        }
        phases
    }

    /// The phase's line, once `run` has executed its commands. `view` names the stores.
    pub fn line(&self, run: &Run, view: &ClusterView, lang: Lang) -> String {
        let clause = match &self.activity {
            PhaseActivity::Commands(commands) => {
                let clause = running_clause(&commands.iter().collect::<Vec<_>>(), view, lang);
                with_refusal(clause, &self.issued_commands(commands.len(), run), run, lang)
            }
            PhaseActivity::WaitUntil => text!(lang, "running-wait"),
            PhaseActivity::WaitFor(ms) if ms % MINUTE == 0 => {
                text!(lang, "running-wait-minutes", count = ms / MINUTE)
            }
            PhaseActivity::WaitFor(ms) => {
                text!(lang, "running-wait-seconds", count = ms.div_ceil(SECOND))
            }
        };
        text!(lang, "running-line", clause).replace('`', "")
    }

    /// The first `count` commands that `run` has issued since the phase began.
    fn issued_commands<'a>(&self, count: usize, run: &'a Run) -> Vec<&'a IssuedRequest> {
        let begins_phase = |issued: &IssuedRequest| match issued.origin {
            RequestOrigin::Step { line, .. } => line == self.line_number,
            RequestOrigin::Console => false,
        };
        let since = run.issued().iter().skip_while(|issued| !begins_phase(issued));
        since.filter(|issued| matches!(issued.request, Request::Command(_))).take(count).collect()
    }
}

/// Whether a wait only lets the commands before it take effect. Their line then stays.
fn is_wait_for_effect(wait: &Wait) -> bool {
    match wait {
        Wait::For(ms) => *ms < MINUTE,
        Wait::Until { .. } => true,
    }
}

/// Adds which releases have refused one of the `requests`, because the clause is not true of them.
fn with_refusal(clause: String, requests: &[&IssuedRequest], run: &Run, lang: Lang) -> String {
    let has_refused = |cluster: &usize| {
        let mut outcomes = requests.iter().map(|issued| &issued.outcomes[*cluster]);
        outcomes.any(|outcome| matches!(outcome, Some(ConsoleOutcome::Refused(_))))
    };
    let refusing: Vec<usize> = (0..run.clusters().len()).filter(has_refused).collect();
    if refusing.is_empty() {
        return clause;
    }
    if refusing.len() == run.clusters().len() {
        return text!(lang, "running-refused", clause);
    }

    let releases = refusing.iter().filter_map(|cluster| run.clusters()[*cluster].release);
    let names: Vec<String> = releases.map(|release| release.name().to_owned()).collect();
    text!(lang, "running-refused-in", clause, releases = lang.list(&names))
}
