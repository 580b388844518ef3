//! Judges a student's attempt at a scenario's exercise, for the page and the command line alike.
//!
//! An exercise is solved if the run began as the scenario prescribes, its goals have held for a
//! while after the last command, and there is no [`Harm`] (damage that the rules do not allow).
//! The judge looks at the cluster's state, not at the commands; only `forbid` rules are about
//! those. The *story* is the scenario's non-optional steps; all other requests are the student's.
//!
//! Start with [`Run::attempt`]. `state` samples the clusters during the exercise, `outage` measures
//! the outages that the student caused, and `blame` finds the command that caused a harm.
//! `replicas` and `settings` examine the state that the student leaves. `hazards` finds the
//! dangerous commands that do not fail an attempt, and `copies` those that destroy data.
//! `working_stores` finds those that destroy replicas before PD has replaced them.

mod blame;
mod copies;
mod given_up;
mod harm;
mod hazards;
mod outage;
mod replicas;
mod settings;
mod state;
mod wording;
mod working_stores;

use commands::Request;
use sim::command::{MachineCommand, TiupAction, TiupCommand};
use sim::file::FileCommand;
use sim::host::{HostAction, ServiceVerb};
use sim::ids::{MINUTE, SECOND};
use sim::{Cluster, Command, Millis, PdCommand, Release, TableCommand};

use super::record::{ClusterConfig, RunInput};
use super::{ConsoleOutcome, IssuedRequest, Run, evaluate_checks, holds};
use crate::bilingual::Text;
use crate::file::{Ban, Criterion, Exercise, Step, StepRole};
use crate::library;
pub use blame::Blame;
pub use harm::{Harm, StartMismatch};
pub use hazards::Hazard;
pub use settings::PdSettings;
pub(super) use state::JudgeState;
use state::Observations;
use wording::request_starts_with;

/// The judge's assessment of a student's attempt at the exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// For each goal of the exercise, whether it is met now.
    pub goals_met: Vec<bool>,
    /// The damage beyond what the exercise allows.
    pub harms: Vec<Harm>,
    /// Why the attempt does not count, even if it meets the goals.
    pub start_mismatch: Option<StartMismatch>,
    /// The number of the student's commands that were accepted.
    pub command_count: usize,
    /// The index of the scenario's `mistake` step that the student's commands match.
    pub mistake_step: Option<usize>,
    /// Whether PD and TiUP are idle, although the last command has had time to start a repair.
    pub is_idle: bool,
    /// Whether a solution of the scenario was played.
    pub is_solution_played: bool,
    /// The hints whose `when` lines hold now.
    pub conditional_hints: Vec<Text>,
    /// The time for which the goals still have to hold.
    pub hold_left_ms: u64,
    /// The total time in which some table was not writable.
    pub downtime_ms: u64,
    pub lost_writes: u64,
    /// The number of Regions that were created anew, without their data. `lost_writes` counts only
    /// the simulated clients' writes, and not the rows that such a Region had before.
    pub empty_region_count: usize,
    /// The time from the start until the goals were reached, or until now.
    pub elapsed_ms: u64,
}

impl Attempt {
    /// Whether all goals are met at this moment, without harm.
    pub fn is_met(&self) -> bool {
        self.goals_met.iter().all(|met| *met) && self.harms.is_empty()
    }

    /// Whether the goals have also held for long enough, in a run that began as prescribed.
    pub fn is_solved(&self) -> bool {
        self.is_met() && self.hold_left_ms == 0 && self.start_mismatch.is_none()
    }

    /// Whether only starting over can solve the exercise.
    pub fn is_lost(&self) -> bool {
        self.start_mismatch.is_some() || self.harms.iter().any(Harm::is_final)
    }
}

/// How long a repair may take to begin. A command may have to wait for a Region's next heartbeat,
/// which comes every minute. TiKV: `pd-heartbeat-tick-interval`.
const REPAIR_START_TIMEOUT_MS: u64 = 2 * MINUTE;

/// The longest time that [`Run::settle_attempt`] waits for the goals, since some repairs never end.
const SETTLE_TIMEOUT_MS: u64 = 30 * MINUTE;

impl Exercise {
    /// How long the goals have to hold. By default that is as long as a store trusts a cached
    /// address, and as a Region can wait for its next heartbeat.
    pub fn hold_ms(&self) -> u64 {
        self.rules.hold_ms.unwrap_or(MINUTE)
    }
}

impl Run {
    /// Assesses the student's attempt in one cluster. `None` if the scenario has no exercise, or
    /// the exercise has not begun.
    pub fn attempt(&self, cluster_index: usize) -> Option<Attempt> {
        let exercise = self.scenario.exercise.as_ref()?;
        let observed = &self.judge.as_ref()?.observations[cluster_index];
        // The judge may start during the story's last wait, before the exercise has begun.
        self.exercise_start()?;
        let cluster = &self.clusters[cluster_index].cluster;
        let now = self.now();

        let tried: Vec<&IssuedRequest> = self.student_requests(cluster_index).collect();
        let accepted: Vec<&IssuedRequest> =
            tried.iter().copied().filter(|issued| issued.is_accepted_in(cluster_index)).collect();
        let last_command_at = accepted.last().map(|issued| issued.at);
        let goals_met = evaluate_checks(&exercise.goals, cluster);
        // `observed` is as old as the latest sample, and a goal may have failed since.
        let met_since = if goals_met.contains(&false) { None } else { observed.met_since };

        Some(Attempt {
            goals_met,
            harms: self.all_harms(cluster_index, exercise, observed),
            start_mismatch: self.start_mismatch(cluster_index, observed.was_met_at_start),
            command_count: accepted.len(),
            mistake_step: listed_mistake(&self.scenario.steps, &tried, &accepted),
            is_idle: is_repair_stalled(cluster, last_command_at, now),
            is_solution_played: self.includes_solution(&tried),
            conditional_hints: applicable_hints(exercise, cluster, &tried, cluster_index),
            hold_left_ms: hold_left_ms(exercise, met_since, last_command_at, now),
            downtime_ms: observed.downtime_ms(now),
            lost_writes: observed.lost_writes(cluster),
            empty_region_count: observed.empty_regions(cluster).len(),
            elapsed_ms: met_since.unwrap_or(now).since(observed.started_at),
        })
    }

    /// All harms of an attempt, with those that cannot be undone first.
    fn all_harms(
        &self,
        cluster_index: usize,
        exercise: &Exercise,
        observed: &Observations,
    ) -> Vec<Harm> {
        let cluster = &self.clusters[cluster_index].cluster;
        let mut harms = observed.final_harms(exercise, cluster);
        let mut forbidden_requests = Vec::new();
        for (ban, reason) in &exercise.rules.bans {
            if let Ban::Command(words) = ban
                && let Some(request_index) = self.first_student_command(cluster_index, words)
            {
                harms.push(Harm::Banned(ban.clone(), reason.clone()));
                forbidden_requests.push(request_index);
            }
        }
        for (request_index, stores) in self.destructions(cluster_index) {
            // The author's reason for a ban already says what its command destroys.
            if self.is_drill() && !forbidden_requests.contains(&request_index) {
                harms.push(Harm::DestroyedReplicas(stores));
            }
        }
        harms.extend(observed.reversible_harms(exercise, cluster));
        harms
    }

    /// The index in [`Run::issued`] of the student's first accepted command that starts with
    /// `words`, as it was typed or as the cluster has resolved it. After `USE shop`, the table
    /// `orders` is `shop.orders`.
    fn first_student_command(&self, cluster_index: usize, words: &str) -> Option<usize> {
        let moments = &self.judge.as_ref()?.observations[cluster_index].before_commands;
        let first_match = moments.iter().find(|moment| {
            let issued = &self.issued[moment.request_index];
            let resolved = Request::Command(moment.resolved.clone());
            issued.is_accepted_in(cluster_index)
                && [&issued.request, &resolved].iter().any(|form| request_starts_with(form, words))
        });
        first_match.map(|moment| moment.request_index)
    }

    /// The damage that does not fail the attempt, only because its exercise lacks the `keep` rule
    /// against it. The earlier revisions of the drills are such exercises.
    pub fn tolerated_harms(&self, cluster_index: usize) -> Vec<Harm> {
        let Some(judge) = &self.judge else { return Vec::new() };
        let Some(exercise) = &self.scenario.exercise else { return Vec::new() };
        let observed = &judge.observations[cluster_index];
        let cluster = &self.clusters[cluster_index].cluster;

        let mut harms = Vec::new();
        if !observed.keeps_given_up_stopped {
            harms.extend(observed.node_starts.harms(cluster));
        }
        if exercise.rules.kept_replicas.is_empty() {
            harms.extend(observed.replica_harms(cluster));
        }
        harms
    }

    /// The student's commands that have left a setting or scheduler of PD changed which no solution
    /// changes, as indices in [`Run::issued`].
    pub fn leftover_changes(&self, cluster_index: usize) -> Vec<usize> {
        let Some(judge) = &self.judge else { return Vec::new() };
        let solutions = self.scenario.steps.iter().filter(|step| step.is_solution());
        // Without a solution, it is unknown which settings the repair needs.
        if solutions.clone().next().is_none() {
            return Vec::new();
        }
        let exempt =
            commands_among(solutions.flat_map(|step| &step.lines).map(|line| &line.request));

        let settings = &judge.observations[cluster_index].settings;
        settings
            .lasting_changes(&self.clusters[cluster_index].cluster, &exempt)
            .into_iter()
            .collect()
    }

    /// Whether one of the requests is a line of a `solution` step.
    fn includes_solution(&self, requests: &[&IssuedRequest]) -> bool {
        let mut played_steps = requests.iter().filter_map(|issued| issued.origin.step());
        played_steps.any(|step| self.scenario.steps[step].is_solution())
    }

    /// The student's requests to this cluster since the exercise began, including refused ones.
    pub fn student_requests(&self, cluster_index: usize) -> impl Iterator<Item = &IssuedRequest> {
        let first = self.judge.as_ref().map_or(self.issued.len(), |judge| judge.first_request);
        self.issued[first..].iter().filter(move |issued| {
            !self.is_story_request(issued) && issued.outcomes[cluster_index].is_some()
        })
    }

    /// The ID of the cause that the student named last before the repair began.
    pub fn named_cause(&self) -> Option<&str> {
        self.named_cause.as_deref()
    }

    /// Whether the first cluster has carried out a command of the student that [`begins_repair`].
    /// A refused command does not count, so the student can use one to test a suspicion.
    pub fn is_repair_begun(&self) -> bool {
        self.student_requests(0)
            .any(|issued| issued.is_accepted_in(0) && begins_repair(&issued.request))
    }

    /// Lets the commands of an attempt take effect: time passes until the exercise is solved or
    /// lost, or until PD and TiUP have had nothing to do for a while.
    pub fn settle_attempt(&mut self, cluster_index: usize) {
        let mut settler = AttemptSettler::new(self, cluster_index);
        while settler.step(self) {}
    }

    /// Answers a step's prediction (a multiple-choice question about its result) from the first
    /// cluster's current state. Returns the indices of the right choices.
    pub(super) fn right_choices_now(&self, step: usize) -> Vec<usize> {
        let Some(prediction) = &self.scenario.steps[step].prediction else { return Vec::new() };
        let cluster_index = 0;
        let cluster = &self.clusters[cluster_index].cluster;
        let requests: Vec<&IssuedRequest> =
            self.issued.iter().filter(|issued| issued.origin.step() == Some(step)).collect();

        let is_right = |choice: &usize| {
            let criteria = &prediction.choices[*choice].criteria;
            // A `refused` test is about the step's first request.
            let is_true = |criterion| {
                criterion_holds(criterion, cluster, &requests, requests.first(), cluster_index)
            };
            // A choice without an `if` line is always wrong.
            !criteria.is_empty() && criteria.iter().all(is_true)
        };
        (0..prediction.choices.len()).filter(is_right).collect()
    }

    pub(super) fn is_drill(&self) -> bool {
        library::DRILLS.contains(&self.scenario.id.as_str())
    }

    fn is_story_request(&self, issued: &IssuedRequest) -> bool {
        issued.origin.step().is_some_and(|step| !self.scenario.steps[step].optional)
    }

    /// How the run's start deviates from the one that the scenario prescribes, if it does.
    /// `was_met_at_start` says whether the goals were already met when the exercise began.
    fn start_mismatch(
        &self,
        cluster_index: usize,
        was_met_at_start: bool,
    ) -> Option<StartMismatch> {
        // An exercise is set in the scenario's first release, with the scenario's seed.
        let release = self.scenario.releases[0];
        if !self.keeps_release(cluster_index, release) {
            return Some(StartMismatch::OtherRelease(release));
        }
        if self.record.seed != self.scenario.seed {
            return Some(StartMismatch::OtherSeed);
        }

        // The student must not change the cluster before the exercise begins.
        let first_request = self.judge.as_ref()?.first_request;
        if let Some(issued) = self.student_command_before(first_request, cluster_index) {
            return Some(StartMismatch::EarlyCommand(issued.request.to_string()));
        }
        if !self.follows_story(was_met_at_start) {
            return Some(StartMismatch::OtherSteps);
        }
        None
    }

    /// The student's first accepted command, among the requests before index `end`.
    fn student_command_before(&self, end: usize, cluster_index: usize) -> Option<&IssuedRequest> {
        self.issued[..end]
            .iter()
            .find(|issued| !self.is_story_request(issued) && issued.is_accepted_in(cluster_index))
    }

    /// Whether the story's steps were played once each, in order, and left the student something to
    /// repair. `was_met_at_start` says whether the goals were already met when the exercise began.
    fn follows_story(&self, was_met_at_start: bool) -> bool {
        let mut story_starts = Vec::new();
        for input in &self.record.inputs {
            if let RunInput::StartStep(step) = input.action
                && !self.scenario.steps[step].optional
            {
                story_starts.push((step, input.at));
            }
        }
        let is_in_order = story_starts.is_sorted_by(|(step, _), (next_step, _)| step < next_step);

        // Without a pause, all steps are queued at time zero.
        let has_paused = story_starts.iter().any(|(_, at)| *at > Millis::ZERO);
        // Students may pause between steps. But a cluster can repair itself during a long pause,
        // and goals that were met in this way do not count.
        let is_solved_by_pausing = was_met_at_start && has_paused;
        is_in_order && !is_solved_by_pausing
    }

    /// Whether the cluster began as `release`, and no input has given it other behaviors.
    fn keeps_release(&self, cluster_index: usize, release: Release) -> bool {
        let is_switched = self.record.inputs.iter().any(|input| {
            matches!(input.action, RunInput::SetBehaviors { cluster_index: target, behaviors, .. }
                if target == cluster_index && behaviors != release.behaviors())
        });
        self.record.clusters[cluster_index] == ClusterConfig::from_release(release) && !is_switched
    }
}

impl IssuedRequest {
    /// Whether it is a command that this cluster has carried out.
    fn is_accepted_in(&self, cluster_index: usize) -> bool {
        self.outcomes[cluster_index] == Some(ConsoleOutcome::Done)
    }
}

/// [`Run::settle_attempt`] in steps, for a caller that must not block.
#[derive(Clone, Copy, Debug)]
pub struct AttemptSettler {
    cluster_index: usize,
    deadline: Millis,
    /// When the goals last held, or the cluster or the script last had something to do.
    last_active_at: Millis,
}

impl AttemptSettler {
    /// Starts at the run's current time.
    pub fn new(run: &Run, cluster_index: usize) -> AttemptSettler {
        let hold_ms = run.scenario.exercise.as_ref().map_or(0, Exercise::hold_ms);
        let deadline = run.now().after(SETTLE_TIMEOUT_MS).after(hold_ms);
        AttemptSettler { cluster_index, deadline, last_active_at: run.now() }
    }

    /// Advances the run by five seconds and returns `true`, unless the attempt is decided or no
    /// repair is in progress.
    pub fn step(&mut self, run: &mut Run) -> bool {
        // Give up at the deadline, or earlier if nothing has happened for as long as a repair can
        // take to start.
        let give_up_at = self.deadline.min(self.last_active_at.after(REPAIR_START_TIMEOUT_MS));
        if !run.can_advance_towards(give_up_at) {
            return false;
        }
        let Some(attempt) = run.attempt(self.cluster_index) else { return false };
        let is_script_running = !run.is_idle();

        // Before the student's first command, there is no repair to wait for.
        let is_untried = attempt.command_count == 0 && !attempt.is_met() && !is_script_running;
        if is_untried || attempt.is_solved() || attempt.is_lost() {
            return false;
        }

        // Goals that are met count as activity: they still have to hold for a while.
        let cluster = &run.clusters[self.cluster_index].cluster;
        if attempt.is_met() || is_cluster_busy(cluster) || is_script_running {
            self.last_active_at = run.now();
        }
        run.advance(run.now().after(5 * SECOND));
        true
    }
}

/// Whether a request can change the cluster. Writing a file and selecting a database only prepare.
pub fn changes_cluster(request: &Request) -> bool {
    let Request::Command(command) = request else { return false };
    !matches!(command, Command::File(FileCommand::Write(..)) | Command::Table(TableCommand::Use(_)))
}

/// Whether a request ends the investigation, so that the cause has to be named before it. That is
/// any change except a start: trying to start a silent node is how an operator finds out what is
/// wrong with it. A restart or a scale-out is no such trial.
pub fn begins_repair(request: &Request) -> bool {
    let Request::Command(command) = request else { return false };
    let is_start = matches!(
        command,
        Command::StartStores(_)
            | Command::Pd(PdCommand::StartPd | PdCommand::StartMembers(_))
            | Command::Tiup(TiupCommand { action: TiupAction::Start, .. })
            | Command::Machine(MachineCommand::OnHost(
                _,
                HostAction::Systemctl(ServiceVerb::Start, _)
            ))
    );
    changes_cluster(request) && !is_start
}

/// Whether an operator, an unsafe recovery or a TiUP command is running.
fn is_cluster_busy(cluster: &Cluster) -> bool {
    cluster.pd().operators().next().is_some()
        || cluster.pd().recovery().stage().is_running()
        || cluster.tiup().is_busy()
}

/// Whether the cluster is doing nothing, although the student's last command was long enough ago
/// for a repair to have started. Right after a command, an idle cluster is normal.
fn is_repair_stalled(cluster: &Cluster, last_command_at: Option<Millis>, now: Millis) -> bool {
    let is_overdue = last_command_at.is_some_and(|at| now >= at.after(REPAIR_START_TIMEOUT_MS));
    is_overdue && !is_cluster_busy(cluster)
}

/// How much longer the goals have to hold. `met_since` is `None` while they are not met.
fn hold_left_ms(
    exercise: &Exercise,
    met_since: Option<Millis>,
    last_command_at: Option<Millis>,
    now: Millis,
) -> u64 {
    let Some(met_since) = met_since else { return exercise.hold_ms() };
    // Each command restarts the count, since its effects may yet undo the goals.
    let counted_from = last_command_at.map_or(met_since, |at| met_since.max(at));
    exercise.hold_ms().saturating_sub(now.since(counted_from))
}

/// The hints whose `when` lines all hold. None appears before the student has tried something.
fn applicable_hints(
    exercise: &Exercise,
    cluster: &Cluster,
    tried: &[&IssuedRequest],
    cluster_index: usize,
) -> Vec<Text> {
    if tried.is_empty() {
        return Vec::new();
    }
    let is_true =
        |criterion| criterion_holds(criterion, cluster, tried, tried.last(), cluster_index);
    let hints = exercise.conditional_hints.iter().filter(|hint| hint.criteria.iter().all(is_true));
    hints.map(|hint| hint.text.clone()).collect()
}

/// Evaluates the test of an `if` or `when` line. A `tried` test searches all of `requests`, and a
/// `refused` test is about the single request `subject`.
fn criterion_holds(
    criterion: &Criterion,
    cluster: &Cluster,
    requests: &[&IssuedRequest],
    subject: Option<&&IssuedRequest>,
    cluster_index: usize,
) -> bool {
    match criterion {
        Criterion::State(check) => holds(&check.condition, cluster) == check.holds,
        Criterion::Tried { holds: expected, words } => {
            let was_tried =
                requests.iter().any(|issued| request_starts_with(&issued.request, words));
            was_tried == *expected
        }
        Criterion::Refused { holds: expected, text } => {
            let outcome = subject.and_then(|issued| issued.outcomes[cluster_index].as_ref());
            let was_refused = matches!(outcome, Some(ConsoleOutcome::Refused(refusal))
                if refusal.to_string().contains(text));
            was_refused == *expected
        }
    }
}

/// The index of the step whose commands the student has repeated, among the steps that are known
/// not to solve the exercise. These are `mistake` steps, and plain optional steps that offer a
/// remedy which does not help. `tried` includes refused requests, and `accepted` does not.
fn listed_mistake(
    steps: &[Step],
    tried: &[&IssuedRequest],
    accepted: &[&IssuedRequest],
) -> Option<usize> {
    // A step may consist of a command that is refused, so compare with both lists.
    let sequences = [tried, accepted]
        .map(|requests| commands_among(requests.iter().map(|issued| &issued.request)));

    let failing_steps = steps.iter().enumerate().filter(|(_, step)| step.is_mistake());
    let repeated_steps = failing_steps.filter_map(|(index, step)| {
        let step_commands = commands_among(step.lines.iter().map(|line| &line.request));
        let is_repeated =
            sequences.iter().any(|commands| repeats_step(commands, &step_commands, step));
        is_repeated.then_some((step_commands.len(), index))
    });
    // If the student's commands end with those of several steps, the longest is the best match.
    repeated_steps.max().map(|(_command_count, index)| index)
}

/// Whether the student's commands repeat `step_commands`, which are those of a failing `step`.
fn repeats_step(student_commands: &[&Command], step_commands: &[&Command], step: &Step) -> bool {
    if step_commands.is_empty() {
        return false;
    }
    if step.role == StepRole::Mistake {
        // A `mistake` step is often the right command without its preparation. A student who did
        // prepare ends with the same command, so all of the student's commands have to match.
        student_commands == step_commands
    } else {
        // A remedy that does not help is recognized whatever the student did before it.
        student_commands.ends_with(step_commands)
    }
}

/// The commands among `requests`, without the queries and waits.
fn commands_among<'a>(requests: impl Iterator<Item = &'a Request>) -> Vec<&'a Command> {
    let command = |request: &'a Request| match request {
        Request::Command(command) => Some(command),
        Request::Query(_) | Request::Wait(_) => None,
    };
    requests.filter_map(command).collect()
}
