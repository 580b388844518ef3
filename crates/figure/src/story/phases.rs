//! Divides a step into *phases*, each with one line that says what is running while the step plays:
//! "Now: TiKV 1 and 2 stop", then "Now: waiting 30 minutes". Queries change nothing, and have none.
//! [`super::step_play`] decides for which of these lines there is time.
//!
//! A *warm-up* is a short wait before a step's first command other than `load`. It only gives the
//! cluster a past, such as some writes and heartbeats, so it has no line and takes no time.
//! A story *opens* on the state after the loads and warm-ups with which its first step begins.

use scenario::{ConsoleOutcome, IssuedRequest, Request, RequestOrigin, Run, Scenario, Step, Wait};
use sim::ids::{MINUTE, SECOND};
use sim::{Command, PdCommand};
use text::{Lang, text};
use view::ClusterView;
use view::narrator::{are_of_one_kind, running_clause};

/// A wait of this length is part of a step's event, as in "Half an hour later".
const LONG_WAIT_MS: u64 = 2 * MINUTE;

/// A part of a step that has one line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepPhase {
    /// The number of the line in the scenario's file with which it begins.
    pub line_number: usize,
    activity: PhaseActivity,
    /// Whether the step's first command other than `load` is still to come.
    is_before_action: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum PhaseActivity {
    /// Commands of one kind, between which no time passes.
    Commands(Vec<Command>),
    /// Commands with one purpose, and with short waits between them.
    Sequence(Vec<Command>),
    /// A wait for so many milliseconds.
    WaitFor(u64),
    /// A wait for a condition.
    WaitUntil,
}

impl StepPhase {
    /// The phases of the step at `step_index`, in their order.
    pub fn all_in(scenario: &Scenario, step_index: usize) -> Vec<StepPhase> {
        use PhaseActivity::{Commands, WaitFor, WaitUntil};

        let step = &scenario.steps[step_index];
        let mut phases: Vec<StepPhase> = Vec::new();
        // Whether time has passed since the last phase began.
        let mut has_waited = false;
        let warm_up_end = warm_up_end(step, step_index);
        for (index, line) in step.lines.iter().enumerate() {
            let is_before_action = warm_up_end.is_some_and(|end| index < end);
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
                (Request::Wait(wait), Some(Commands(earlier)))
                    if !has_waited
                        && !is_before_action
                        && is_wait_for_effect(wait, &earlier[0]) =>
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
            phases.push(StepPhase { line_number: line.line_number, activity, is_before_action });
            has_waited = false;
        }
        join_sequences(&phases, step)
    }

    /// Whether it only prepares the step's first action, by a warm-up or by setting a load.
    pub(crate) fn is_preparation(&self) -> bool {
        self.is_warm_up() || (self.is_before_action && !self.is_wait())
    }

    /// Its commands; none if it only lets time pass.
    fn commands(&self) -> &[Command] {
        match &self.activity {
            PhaseActivity::Commands(commands) | PhaseActivity::Sequence(commands) => commands,
            PhaseActivity::WaitFor(_) | PhaseActivity::WaitUntil => &[],
        }
    }

    pub(crate) fn is_wait(&self) -> bool {
        self.commands().is_empty()
    }

    pub(crate) fn is_warm_up(&self) -> bool {
        self.is_before_action
            && matches!(self.activity, PhaseActivity::WaitFor(ms) if ms < LONG_WAIT_MS)
    }

    /// Whether time has to pass before all that its line says has happened.
    pub(crate) fn is_sequence(&self) -> bool {
        matches!(self.activity, PhaseActivity::Sequence(_))
    }

    pub(crate) fn starts_recovery(&self) -> bool {
        self.commands().iter().any(is_recovery)
    }

    /// Whether the step cannot be followed without its line. A short wait and a preparation, which
    /// changes no store or replica, can do without one.
    pub(crate) fn is_essential(&self) -> bool {
        match &self.activity {
            PhaseActivity::Commands(commands) => !matches!(
                commands[0],
                Command::SetLoad { .. }
                    | Command::Heal(_)
                    | Command::Pd(PdCommand::SetMaxReplicas(_) | PdCommand::RemoveOperator(_))
            ),
            PhaseActivity::Sequence(_) => true,
            PhaseActivity::WaitFor(ms) => *ms >= LONG_WAIT_MS,
            PhaseActivity::WaitUntil => false,
        }
    }

    /// Its line, once `run` has begun it. `view` names the stores.
    pub fn line(&self, run: &Run, view: &ClusterView, lang: Lang) -> String {
        let clause = match &self.activity {
            PhaseActivity::Sequence(commands) if matches!(commands[0], Command::Pd(_)) => {
                text!(lang, "running-pd-rebuild")
            }
            PhaseActivity::Commands(commands) | PhaseActivity::Sequence(commands) => {
                running_clause(&commands.iter().collect::<Vec<_>>(), view, lang)
            }
            PhaseActivity::WaitFor(ms) if ms % MINUTE == 0 => {
                text!(lang, "running-wait-minutes", count = ms / MINUTE)
            }
            PhaseActivity::WaitFor(ms) => {
                text!(lang, "running-wait-seconds", count = ms.div_ceil(SECOND))
            }
            PhaseActivity::WaitUntil => text!(lang, "running-wait"),
        };
        let issued = self.issued_commands(self.commands().len(), run);
        let clause = with_refusal(clause, &issued, run, lang);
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

/// The index of the line at which the step's warm-up ends at the latest. `None` if it has none.
fn warm_up_end(step: &Step, step_index: usize) -> Option<usize> {
    let action = step.lines.iter().position(|line| is_action(&line.request));
    if action.is_some() || step_index > 0 {
        return action;
    }
    // A new cluster has no past. So the first wait of a scenario is a warm-up even if only a later
    // step has a command.
    let wait = step.lines.iter().position(|line| matches!(line.request, Request::Wait(_)))?;
    Some(wait + 1)
}

/// Whether a request ends a step's warm-up.
fn is_action(request: &Request) -> bool {
    matches!(request, Request::Command(command) if !matches!(command, Command::SetLoad { .. }))
}

/// Whether a wait only lets the `command` before it take effect. The command's line then stays.
fn is_wait_for_effect(wait: &Wait, command: &Command) -> bool {
    match wait {
        Wait::For(ms) => *ms < MINUTE || is_recovery(command),
        Wait::Until { .. } => true,
    }
}

fn is_recovery(command: &Command) -> bool {
    matches!(command, Command::Pd(PdCommand::RemoveFailedStores { .. }))
}

/// Joins the neighboring phases that rebuild PD, and those that start stores which the step's
/// `look` does not name.
fn join_sequences(phases: &[StepPhase], step: &Step) -> Vec<StepPhase> {
    use PdCommand::{
        ForceNewPdCluster, ForceNewPdClusterOn, RebuildPd, RecoverPd, StartPd, StopPd,
    };

    let runs_pd_recover =
        |phase: &StepPhase| matches!(phase.commands(), [Command::Pd(RecoverPd | RebuildPd { .. })]);
    let is_part_of_rebuild = |phase: &StepPhase| {
        runs_pd_recover(phase)
            || matches!(
                phase.commands(),
                [Command::Pd(StopPd | StartPd | ForceNewPdCluster | ForceNewPdClusterOn(_))]
            )
    };
    let starts_other_stores = |phase: &StepPhase| match (phase.commands(), step.scenes.first()) {
        ([Command::StartStores(stores)], Some(look)) => {
            !look.stores.is_empty() && stores.iter().all(|store| !look.stores.contains(store))
        }
        _ => false,
    };
    let belong_together = |a: &StepPhase, b: &StepPhase| {
        (is_part_of_rebuild(a) && is_part_of_rebuild(b))
            || (starts_other_stores(a) && starts_other_stores(b))
    };

    let mut joined = Vec::new();
    for group in phases.chunk_by(belong_together) {
        let is_sequence = starts_other_stores(&group[0]) || group.iter().any(runs_pd_recover);
        if is_sequence && group.len() > 1 {
            let commands = group.iter().flat_map(StepPhase::commands).cloned().collect();
            let activity = PhaseActivity::Sequence(commands);
            joined.push(StepPhase { activity, ..group[0] });
        } else {
            joined.extend_from_slice(group);
        }
    }
    joined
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
    let names: Vec<String> = releases.map(|release| run.scenario().release_name(release)).collect();
    text!(lang, "running-refused-in", clause, releases = lang.list(&names))
}
