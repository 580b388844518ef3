//! Divides a step into *phases*, each with one line that says what is running while the step plays:
//! "Now: TiKV 1 and 2 stop", then "Now: waiting 30 minutes". Queries change nothing, and have none.
//! While time passes in a phase, a [`WorkNarrator`] replaces that line with what the clusters do.

use scenario::{ConsoleOutcome, IssuedRequest, Request, RequestOrigin, Run, Step, Wait};
use sim::ids::{MINUTE, SECOND};
use sim::{Command, Millis};
use text::{Lang, text};
use view::ClusterView;
use view::guide::{ClusterWork, are_of_one_kind, running_clause};
use view::scene::Scene;

/// The most lines about the clusters' work in one phase. Time stands still while each is read, so
/// work that keeps changing would make the step endless.
const MAX_WORK_LINES: usize = 8;

/// PD's work on replicas still counts as going on during a pause of this length.
const MAX_WORK_PAUSE_MS: u64 = 30 * SECOND;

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

    /// Whether it only lets time pass.
    pub fn is_wait(&self) -> bool {
        !matches!(self.activity, PhaseActivity::Commands(_))
    }

    /// Its first line, once `run` has executed its commands. `view` names the stores.
    pub fn line(&self, run: &Run, view: &ClusterView, lang: Lang) -> String {
        let PhaseActivity::Commands(commands) = &self.activity else {
            return self.waiting_line(None, lang);
        };
        let clause = running_clause(&commands.iter().collect::<Vec<_>>(), view, lang);
        let clause = with_refusal(clause, &self.issued_commands(commands.len(), run), run, lang);
        text!(lang, "running-line", clause).replace('`', "")
    }

    /// The line while time passes, and the clusters do this `work`, or none.
    pub fn waiting_line(&self, work: Option<ClusterWork>, lang: Lang) -> String {
        let clause = match (work, &self.activity) {
            (Some(work), _) => work.clause(lang),
            (None, PhaseActivity::WaitFor(ms)) if ms % MINUTE == 0 => {
                text!(lang, "running-wait-minutes", count = ms / MINUTE)
            }
            (None, PhaseActivity::WaitFor(ms)) => {
                text!(lang, "running-wait-seconds", count = ms.div_ceil(SECOND))
            }
            (None, _) => text!(lang, "running-wait"),
        };
        text!(lang, "running-line", clause)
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

/// Decides which work of the clusters the line tells, during one phase.
#[derive(Debug, Default)]
pub struct WorkNarrator {
    told: Option<ClusterWork>,
    /// When that work was last seen.
    seen_at: Millis,
    line_count: usize,
}

impl WorkNarrator {
    pub fn told(&self) -> Option<ClusterWork> {
        self.told
    }

    /// Looks at the `views` of the shown clusters. Returns whether the line has to change. It names
    /// no release, so it tells only the work that all of them do.
    pub fn follow(&mut self, views: &[&ClusterView], scene: &Scene) -> bool {
        let Some(first) = views.first() else { return false };
        let mut work = ClusterWork::from_view(first, scene);
        let is_shared = views[1..].iter().all(|view| ClusterWork::from_view(view, scene) == work);
        if !is_shared {
            work = None;
        }
        if work == self.told {
            self.seen_at = first.at;
            return false;
        }

        let is_pause = is_shared
            && work.is_none()
            && self.told.is_some_and(ClusterWork::has_pauses)
            && first.at.since(self.seen_at) <= MAX_WORK_PAUSE_MS;
        if is_pause {
            return false;
        }
        if self.line_count >= MAX_WORK_LINES {
            return self.told.take().is_some();
        }
        *self = WorkNarrator { told: work, seen_at: first.at, line_count: self.line_count + 1 };
        true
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
