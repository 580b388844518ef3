//! Runs a scenario on one or more simulated clusters in lock-step, usually one per release.
//!
//! Start with [`Run::perform`], which takes every user input, and [`Run::advance`], which lets
//! simulated time pass. `record` saves and replays the inputs, and `judge` grades exercises.
//!
//! The *script* is the queue of lines (commands, queries and waits) of the steps that were started.
//! A line is executed as soon as the previous one is done. Only a wait takes time: it ends when its
//! condition holds in every cluster, or when it times out, and the script continues either way.
//! The *judge* samples the clusters while an exercise runs, in order to grade the student.
//! The *story* consists of the steps that are not optional. A *moment* is a simulated millisecond.
//!
//! Every cluster gets each command at the same moment. How the caller slices the time changes
//! nothing, because a wait's condition is polled every 100 ms from the start of the wait.

mod implied_status;
mod judge;
mod limit;
pub(crate) mod record;
mod interrupt;
mod typed;

use sim::sorted::{SortedMap, SortedSet};
use std::collections::VecDeque;

use sim::limits::MAX_RUN_MS;
use sim::{Cluster, Command, Millis, Release, Version};

use crate::divergence::{Divergence, DivergenceFinder};
use crate::file::{ConditionCheck, Expectation, Scenario, Step, StepLine};
use commands::{ConditionStatus, wait_status};
pub use commands::{ConsoleOutcome, holds, measure_value};
use commands::{Problem, Request, Wait};
use judge::JudgeState;
pub use judge::{
    Attempt, AttemptSettler, Blame, Harm, Hazard, PdSettings, StartMismatch, begins_repair,
    changes_cluster,
};
pub use limit::RunLimit;
use record::{ClusterConfig, RecordedInput, RunInput, RunRecord};

/// How often the condition of a `wait until` is polled, in simulated milliseconds.
const POLL_INTERVAL_MS: u64 = 100;

/// A scenario that is being played on one or more simulated clusters.
pub struct Run {
    scenario: Scenario,
    record: RunRecord,
    clusters: Vec<SimulatedCluster>,
    /// The lines that have not been executed yet, in order.
    queue: VecDeque<(RequestOrigin, Request)>,
    active_wait: Option<ActiveWait>,
    issued: Vec<IssuedRequest>,
    started_steps: SortedSet<usize>,
    /// Each step that is started but not done, with the value that `dequeued_lines` will have
    /// after its last line.
    unfinished_steps: VecDeque<(usize, usize)>,
    /// The number of lines that have left the queue.
    dequeued_lines: usize,
    /// See [`Run::pause_script_before`].
    pause_before_line: Option<usize>,
    /// By step: see [`Run::right_choices`].
    right_choices: SortedMap<usize, Vec<usize>>,
    /// `None` until the exercise begins.
    judge: Option<JudgeState>,
    /// See [`Run::named_cause`].
    named_cause: Option<String>,
    /// Compares the first cluster with each other one. If any two diverge, one of them also
    /// diverges from the first.
    comparisons: Vec<DivergenceFinder>,
    /// The moment of which [`Run::advance_bounded`] has processed only some events.
    partial_moment: Option<Millis>,
    observers: Vec<Observer>,
    /// See [`Run::work`].
    work: u64,
}

/// A callback for each finished request. It gets the clusters in their state at that moment,
/// because the output of a tool such as pd-ctl depends on that state.
pub type Observer = Box<dyn FnMut(&IssuedRequest, &[SimulatedCluster])>;

/// One of the clusters that a run compares.
pub struct SimulatedCluster {
    /// The release that it simulates; `None` if the user has mixed behaviors of several releases.
    pub release: Option<Release>,
    pub cluster: Cluster,
}

impl SimulatedCluster {
    /// The release and the behaviors that it runs now.
    pub fn config(&self) -> ClusterConfig {
        let is_its_release =
            |version: &Version| Release::from_name(&version.to_string()) == self.release;
        let version = self.cluster.versions().iter().copied().find(is_its_release);
        ClusterConfig { release: self.release, behaviors: self.cluster.behaviors(), version }
    }

    /// From now on, shows `version` (7.5.6) in place of the name of its simulated release (7.5.5).
    fn adopt_version(&mut self, version: Option<Version>) {
        let versions = version.iter().chain(self.cluster.versions()).copied().collect();
        self.cluster.set_names(self.cluster.name().map(str::to_owned), versions);
    }

    /// Applies a command. An accepted upgrade also changes the release.
    fn apply(&mut self, command: &Command) -> ConsoleOutcome {
        match self.cluster.apply(command) {
            Ok(_) => {
                if let Some(target) = command.upgraded_to() {
                    self.release = Some(target.release);
                    self.adopt_version(Release::later_patch(&target.version));
                }
                ConsoleOutcome::Done
            }
            Err(refusal) => ConsoleOutcome::Refused(refusal),
        }
    }
}

/// The clusters that a request is sent to: all, or the one with this index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterTarget {
    All,
    One(usize),
}

impl ClusterTarget {
    /// The index of the first of its clusters.
    pub fn first_index(self) -> usize {
        match self {
            ClusterTarget::All => 0,
            ClusterTarget::One(index) => index,
        }
    }

    fn includes(self, cluster_index: usize) -> bool {
        self == ClusterTarget::All || self == ClusterTarget::One(cluster_index)
    }
}

/// Where a request comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestOrigin {
    /// A line of the scenario.
    Step {
        /// The index of the step.
        step: usize,
        /// The line's number in the file.
        line: usize,
    },
    /// The user, who typed or clicked it.
    Console,
}

impl RequestOrigin {
    /// The step that the request is part of.
    pub fn step(self) -> Option<usize> {
        match self {
            RequestOrigin::Step { step, .. } => Some(step),
            RequestOrigin::Console => None,
        }
    }
}

/// A request that was sent to the clusters, with its outcomes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IssuedRequest {
    pub at: Millis,
    pub origin: RequestOrigin,
    pub request: Request,
    /// By cluster index; `None` for a cluster that was not targeted, and during a wait.
    pub outcomes: Vec<Option<ConsoleOutcome>>,
}

impl IssuedRequest {
    /// When the request finished. Only a wait finishes later than it was issued.
    fn finished_at(&self) -> Millis {
        match self.outcomes.iter().flatten().next() {
            Some(ConsoleOutcome::Reached(at) | ConsoleOutcome::NotReached(at)) => *at,
            Some(ConsoleOutcome::Done | ConsoleOutcome::Refused(_) | ConsoleOutcome::Asked)
            | None => self.at,
        }
    }
}

/// A wait that has begun and not yet ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActiveWait {
    pub wait: Wait,
    pub since: Millis,
    /// When it times out.
    pub deadline: Millis,
    /// Its index in [`Run::issued`].
    pub request_index: usize,
}

impl ActiveWait {
    /// The first moment after `now` at which the wait may end. A condition is polled at fixed
    /// intervals from the start of the wait, and once more at the deadline.
    fn next_poll(&self, now: Millis) -> Millis {
        match self.wait {
            Wait::For(_) => self.deadline,
            Wait::Until { .. } => {
                let next_poll_number = now.since(self.since) / POLL_INTERVAL_MS + 1;
                self.since.after(next_poll_number * POLL_INTERVAL_MS).min(self.deadline)
            }
        }
    }

    /// Whether the wait may end at `now`.
    fn is_poll_due(&self, now: Millis) -> bool {
        let is_at_poll_interval = now.since(self.since).is_multiple_of(POLL_INTERVAL_MS);
        match self.wait {
            Wait::For(_) => now == self.deadline,
            Wait::Until { .. } => is_at_poll_interval || now == self.deadline,
        }
    }
}

impl Run {
    /// Creates a run at time zero, with one cluster for each configuration. The seed defaults to
    /// the scenario's.
    ///
    /// # Errors
    /// If the scenario's cluster cannot be built.
    pub fn new(
        scenario: Scenario,
        clusters: &[ClusterConfig],
        seed: Option<u64>,
    ) -> Result<Run, Problem> {
        let seed = seed.unwrap_or(scenario.seed);
        let record = RunRecord {
            scenario_id: scenario.id.clone(),
            seed,
            clusters: clusters.to_vec(),
            inputs: Vec::new(),
            until: Millis::ZERO,
            exercise: None,
        };

        let build = |&ClusterConfig { release, behaviors, version }: &ClusterConfig| {
            let mut cluster =
                Cluster::new(&scenario.setup, behaviors, seed).map_err(Problem::Setup)?;
            cluster.set_names(scenario.cluster_name.clone(), scenario.versions.clone());
            let mut simulated = SimulatedCluster { release, cluster };
            simulated.adopt_version(version);
            Ok(simulated)
        };
        let clusters =
            clusters.iter().map(build).collect::<Result<Vec<SimulatedCluster>, Problem>>()?;
        // Each further cluster is compared with the first.
        let comparisons = clusters.iter().skip(1).map(|_| DivergenceFinder::default()).collect();

        let mut run = Run {
            scenario,
            record,
            clusters,
            queue: VecDeque::new(),
            active_wait: None,
            issued: Vec::new(),
            started_steps: SortedSet::new(),
            unfinished_steps: VecDeque::new(),
            dequeued_lines: 0,
            pause_before_line: None,
            right_choices: SortedMap::new(),
            judge: None,
            named_cause: None,
            comparisons,
            partial_moment: None,
            observers: Vec::new(),
            work: 0,
        };
        run.start_judge_if_due();
        Ok(run)
    }

    /// Creates a run with one cluster for each release.
    ///
    /// # Errors
    /// If the scenario's cluster cannot be built.
    pub fn from_releases(
        scenario: Scenario,
        releases: &[Release],
        seed: Option<u64>,
    ) -> Result<Run, Problem> {
        let clusters: Vec<_> = releases.iter().copied().map(ClusterConfig::from_release).collect();
        Run::new(scenario, &clusters, seed)
    }

    /// Plays the scenario in its first release up to the start of the exercise. All steps are
    /// queued at once, so the exercise begins in the same state for every student.
    ///
    /// # Panics
    /// If the scenario's cluster cannot be built. That of a parsed scenario can.
    pub fn at_exercise_start(scenario: Scenario) -> Run {
        let mut run = Run::with_story_queued(scenario);
        run.finish_script();
        run
    }

    /// Like [`Run::at_exercise_start`], but only queues the steps and lets no time pass. The
    /// exercise begins once the caller has advanced the run until it is idle.
    ///
    /// # Panics
    /// As [`Run::at_exercise_start`].
    pub fn with_story_queued(scenario: Scenario) -> Run {
        let release = scenario.releases[0];
        // Without a seed of its own, the run uses the scenario's.
        let mut run =
            Run::from_releases(scenario, &[release], None).expect("the reader checked it");
        while run.next_step().is_some_and(|step| step < run.scenario.exercise_step()) {
            run.start_next_step();
        }
        run
    }

    /// Calls `observer` for each request that finishes from now on.
    pub fn add_observer(&mut self, observer: Observer) {
        self.observers.push(observer);
    }

    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Gives the run a scenario with other words and views, without playing it again. The cluster,
    /// the exercise and the requests of each step that has started have to be the same.
    pub fn reword(&mut self, scenario: Scenario) {
        self.record.scenario_id.clone_from(&scenario.id);
        for SimulatedCluster { cluster, .. } in &mut self.clusters {
            // The versions that the user has typed stay.
            let mut versions = cluster.versions().to_vec();
            versions.retain(|version| !self.scenario.versions.contains(version));
            versions.extend(&scenario.versions);
            cluster.set_names(scenario.cluster_name.clone(), versions);
        }
        self.scenario = scenario;
    }

    /// The scenario's `expect` block for this cluster's release, and for each of its checks whether
    /// it passes now. `None` if the scenario has no block for that release.
    pub fn expectation(&self, cluster_index: usize) -> Option<(&Expectation, Vec<bool>)> {
        let SimulatedCluster { release, cluster } = &self.clusters[cluster_index];
        let mut expectations = self.scenario.expectations.iter();
        let expected = expectations.find(|expected| Some(expected.release) == *release)?;
        Some((expected, evaluate_checks(&expected.checks, cluster)))
    }

    /// The choices of a step's prediction that were right in the first cluster when the step ended.
    pub fn right_choices(&self, step: usize) -> &[usize] {
        self.right_choices.get(&step).map_or(&[], Vec::as_slice)
    }

    /// The answer to a step's prediction, once the step is done.
    pub fn right_choice(&self, step: usize) -> Option<usize> {
        self.right_choices(step).first().copied()
    }

    /// When the last non-optional step finished; `None` if it has not.
    pub fn story_end(&self) -> Option<Millis> {
        self.story_done_before(self.scenario.steps.len())
    }

    /// When the exercise began; `None` while the steps before it are not done.
    pub fn exercise_start(&self) -> Option<Millis> {
        self.story_done_before(self.scenario.exercise_step())
    }

    /// When the non-optional steps before index `step` finished; `None` if they have not.
    fn story_done_before(&self, step: usize) -> Option<Millis> {
        let steps = &self.scenario.steps;
        let Some(last_step) = steps[..step].iter().rposition(|step| !step.optional) else {
            // There is nothing to play first.
            return Some(Millis::ZERO);
        };
        let are_all_started = self.next_step().is_none_or(|next| next > last_step);
        if !are_all_started || !self.is_step_done(last_step) {
            return None;
        }

        // A step that only has text issues no request, and so has no time of its own. Take the time
        // from the last step that has lines, or time zero if none has.
        let has_lines = |step: &Step| !step.optional && !step.lines.is_empty();
        let Some(timed_step) = steps[..=last_step].iter().rposition(has_lines) else {
            return Some(Millis::ZERO);
        };
        Some(self.last_request_of_step(timed_step).map_or(Millis::ZERO, IssuedRequest::finished_at))
    }

    /// The last moment that belongs to a step; `None` until the step is done.
    pub fn last_moment_of_step(&self, step: usize) -> Option<Millis> {
        if !self.is_step_done(step) {
            return None;
        }
        let end = self.last_request_of_step(step)?.finished_at();
        // If the next step begins in the same millisecond, that millisecond belongs to it.
        if self.step_at(end) == Some(step) {
            Some(end)
        } else {
            Some(Millis(end.0.saturating_sub(1)))
        }
    }

    fn last_request_of_step(&self, step: usize) -> Option<&IssuedRequest> {
        self.issued.iter().rfind(|issued| issued.origin.step() == Some(step))
    }

    /// The clusters, in the order in which they were given to [`Run::new`].
    pub fn clusters(&self) -> &[SimulatedCluster] {
        &self.clusters
    }

    pub fn now(&self) -> Millis {
        self.record.until
    }

    /// The number of moments and events that [`Run::advance`] and [`Run::advance_script`] have
    /// processed: a measure of their cost that is the same on every machine.
    pub fn work(&self) -> u64 {
        self.work
    }

    pub fn seed(&self) -> u64 {
        self.record.seed
    }

    /// All requests so far, in order.
    pub fn issued(&self) -> &[IssuedRequest] {
        &self.issued
    }

    pub fn active_wait(&self) -> Option<&ActiveWait> {
        self.active_wait.as_ref()
    }

    /// Whether the script is done: no wait is active and no line is queued.
    pub fn is_idle(&self) -> bool {
        self.active_wait.is_none() && self.queue.is_empty()
    }

    /// Lets the script go on, but only up to the line with this number in the scenario's file, so
    /// that a page can show the effect of the lines before it. `None` ends the pause.
    ///
    /// The pause is not recorded. So no time may pass while [`Run::is_script_paused`], or a replay
    /// would execute the line earlier.
    pub fn pause_script_before(&mut self, line_number: Option<usize>) {
        self.finish_partial_moment();
        self.pause_before_line = line_number;
        self.execute_due_lines();
    }

    /// Whether the script's next line is due, and only [`Run::pause_script_before`] holds it back.
    pub fn is_script_paused(&self) -> bool {
        let Some((RequestOrigin::Step { line, .. }, _)) = self.queue.front() else { return false };
        self.active_wait.is_none() && self.pause_before_line == Some(*line)
    }

    pub fn is_step_started(&self, step: usize) -> bool {
        self.started_steps.contains(&step)
    }

    /// The step of the last line that was executed at or before `moment`.
    pub fn step_at(&self, moment: Millis) -> Option<usize> {
        let mut before = self.issued.iter().rev().skip_while(|issued| issued.at > moment);
        before.find_map(|issued| issued.origin.step())
    }

    /// When an input took effect. For a step this can be later than the input, because its first
    /// line is queued behind those of earlier steps.
    pub fn begun_at(&self, input: &RecordedInput) -> Millis {
        let RunInput::StartStep(step) = input.action else { return input.at };
        let first_line = self.scenario.steps[step].lines.first().map(|line| line.line_number);
        let is_first_line = |issued: &&IssuedRequest| match issued.origin {
            RequestOrigin::Step { step: issuing_step, line } => {
                issuing_step == step && Some(line) == first_line
            }
            RequestOrigin::Console => false,
        };
        // A step without lines, or one that is still queued, has only the time of its input.
        self.issued.iter().rfind(is_first_line).map_or(input.at, |issued| issued.at)
    }

    /// Whether the step was started and its last line is done.
    pub fn is_step_done(&self, step: usize) -> bool {
        self.is_step_started(step) && self.unfinished_steps.iter().all(|(other, _)| *other != step)
    }

    /// The first non-optional step that has not been started.
    pub fn next_step(&self) -> Option<usize> {
        let mut steps = self.scenario.steps.iter().enumerate();
        steps.position(|(index, step)| !step.optional && !self.is_step_started(index))
    }

    /// Records and applies a user input, and executes the lines that are then due. Users change a
    /// run only through this function, so replaying the recorded inputs reproduces the run.
    ///
    /// Returns the index in [`Run::issued`] of a command or query, which is executed at once.
    /// A wait is queued behind the script, and has no index yet.
    ///
    /// # Panics
    /// If the scenario has no such step, or the run no such cluster.
    pub fn perform(&mut self, action: RunInput) -> Option<usize> {
        self.finish_partial_moment();
        self.record.inputs.push(RecordedInput { at: self.now(), action: action.clone() });

        let request_index = match action {
            RunInput::StartStep(step) => {
                self.queue_step(step);
                None
            }
            RunInput::Issue { request: request @ Request::Wait(_), .. } => {
                self.queue.push_back((RequestOrigin::Console, request));
                None
            }
            RunInput::Issue { request, target } => {
                if let ClusterTarget::One(index) = target {
                    assert!(index < self.clusters.len(), "there is no cluster {index} in this run");
                }
                self.execute_request(RequestOrigin::Console, request, target);
                Some(self.issued.len() - 1)
            }
            RunInput::NameCause(cause) => {
                // A diagnosis only counts before the student begins the repair.
                if !self.is_repair_begun() {
                    self.named_cause = Some(cause);
                }
                None
            }
            RunInput::SetBehaviors { cluster_index, release, behaviors } => {
                let simulated = &mut self.clusters[cluster_index];
                simulated.release = release;
                let result = simulated.cluster.apply(&Command::SetBehaviors(behaviors));
                result.expect("a change of knobs is never refused");
                None
            }
        };

        self.execute_due_lines();
        request_index
    }

    /// Marks a step as started, and appends its lines to the script.
    fn queue_step(&mut self, step: usize) {
        self.started_steps.insert(step);
        for StepLine { line_number, request, .. } in &self.scenario.steps[step].lines {
            let origin = RequestOrigin::Step { step, line: *line_number };
            self.queue.push_back((origin, request.clone()));
        }
        // The step is done once all lines that are queued now have been executed.
        let lines_when_done = self.dequeued_lines + self.queue.len();
        self.unfinished_steps.push_back((step, lines_when_done));
    }

    /// Appends a step's lines to the script. The step may be optional, or have run before.
    pub fn start_step(&mut self, step: usize) {
        self.perform(RunInput::StartStep(step));
    }

    /// Issues a request of the user: see [`Run::perform`].
    pub fn issue(&mut self, request: Request, target: ClusterTarget) -> Option<usize> {
        self.perform(RunInput::Issue { request, target })
    }

    /// Starts the next step and returns its index; `None` if all are started.
    pub fn start_next_step(&mut self) -> Option<usize> {
        let step = self.next_step()?;
        self.start_step(step);
        Some(step)
    }

    /// Queues all remaining non-optional steps, in order.
    pub fn start_all_steps(&mut self) {
        while self.start_next_step().is_some() {}
    }

    /// Advances all clusters to `until`, and executes the script's lines as they fall due,
    /// including those at `until`. Stops earlier if the run reaches a [`Run::limit`].
    ///
    /// # Panics
    /// If `until` is in the past.
    pub fn advance(&mut self, until: Millis) {
        self.finish_partial_moment();
        assert!(self.now() <= until, "a run cannot go back from {:?} to {until:?}", self.now());
        self.execute_due_lines();
        while self.can_advance_towards(until) {
            self.advance_to_next_poll(until);
        }
        self.compare_clusters();
    }

    /// Like [`Run::advance`], but stops as soon as the script is done or paused.
    pub fn advance_script(&mut self, until: Millis) {
        self.finish_partial_moment();
        self.execute_due_lines();
        while self.can_advance_towards(until) && !self.is_idle() && !self.is_script_paused() {
            self.advance_to_next_poll(until);
        }
        self.compare_clusters();
    }

    /// Advances until the script is done or paused.
    pub fn finish_script(&mut self) {
        self.advance_script(Millis(u64::MAX));
    }

    /// Plays the steps before the exercise, one after the other.
    pub fn play_to_exercise(&mut self) {
        while self.next_step().is_some_and(|step| step < self.scenario.exercise_step()) {
            self.start_next_step();
            self.finish_script();
        }
    }

    /// Advances to the next poll of the active wait, or to `until` if that is earlier.
    fn advance_to_next_poll(&mut self, until: Millis) {
        let now = self.now();
        let next = self.active_wait.as_ref().map_or(until, |waiting| waiting.next_poll(now));
        self.advance_clusters(next.min(until));
        self.execute_due_lines();
    }

    /// Advances until some cluster emits an event, the script finishes, or `limit` is reached.
    /// Returns whether there was an event.
    pub fn advance_to_event(&mut self, limit: Millis) -> bool {
        self.finish_partial_moment();
        let events_before = self.event_count();
        let was_idle = self.is_idle();

        // With an unlimited budget, each call simulates one whole moment.
        let mut budget = usize::MAX;
        while self.can_advance_towards(limit)
            && self.event_count() == events_before
            && self.is_idle() == was_idle
        {
            self.advance_bounded(limit, &mut budget);
        }
        self.event_count() != events_before
    }

    fn event_count(&self) -> usize {
        self.clusters.iter().map(|simulated| simulated.cluster.events().len()).sum()
    }

    /// Advances to the next moment at which something is due, or to `limit`. Processes at most
    /// `budget` queued events, and subtracts them from it.
    ///
    /// With 10,000 Regions one moment can be more work than fits into a frame, so it may take
    /// several calls. Until it is complete, [`Run::now`] remains the previous moment.
    pub fn advance_bounded(&mut self, limit: Millis, budget: &mut usize) {
        // The clock of a run that has reached its maximum time or history size stands still.
        if self.limit().is_some() {
            return;
        }
        // The judge samples the current moment just before the clock leaves it. If the next moment
        // is already partly simulated, an earlier call has taken that sample.
        if self.partial_moment.is_none() && self.now() < limit {
            self.sample_for_judge();
        }

        // Resume the moment that ran out of budget, or else begin the next one.
        let moment = self.partial_moment.take().unwrap_or_else(|| self.next_moment(limit));
        for simulated in &mut self.clusters {
            let is_complete = simulated.cluster.advance_bounded(moment, budget);
            if !is_complete {
                self.partial_moment = Some(moment);
                return;
            }
        }
        self.record.until = moment;
        self.execute_due_lines();
        self.compare_clusters();
    }

    /// Whether [`Run::advance_bounded`] has left a moment partly simulated.
    pub fn is_mid_moment(&self) -> bool {
        self.partial_moment.is_some()
    }

    /// Finishes a partly simulated moment, so that no request lands inside one.
    pub fn finish_partial_moment(&mut self) {
        if let Some(moment) = self.partial_moment.take() {
            self.finish_moment(moment);
            self.execute_due_lines();
        }
    }

    /// The next moment at which a cluster has an event due, the active wait is polled or the judge
    /// takes a sample; `limit` if that is earlier.
    fn next_moment(&self, limit: Millis) -> Millis {
        let event = self.clusters.iter().filter_map(|simulated| simulated.cluster.next_due()).min();
        let poll = self.active_wait.as_ref().map(|wait| wait.next_poll(self.now()));
        let sample = self.judge.as_ref().map(|judge| judge.next_sample_at);
        let earliest = event.into_iter().chain(poll).chain(sample).min().unwrap_or(limit);
        // Time has to move by at least a millisecond, but not beyond the longest possible run.
        earliest.max(self.now().after(1)).min(limit).min(Millis(MAX_RUN_MS))
    }

    /// Plays the remaining steps, and advances to the scenario's `end`, or beyond it if the waits
    /// take longer.
    pub fn run_to_end(&mut self) {
        self.start_all_steps();
        self.advance(self.scenario.end.max(self.now()));
        self.finish_script();
    }

    /// The first difference between the first two clusters, if they have diverged.
    pub fn divergence(&self) -> Option<&Divergence> {
        self.comparisons.first()?.divergence()
    }

    /// The earliest difference between any two clusters, preceded by their indices.
    pub fn first_divergence(&self) -> Option<(usize, usize, &Divergence)> {
        // Each finder compares cluster 0 with one of the clusters 1, 2, …
        let finders = self.comparisons.iter().zip(1..);
        let diverged = finders.filter_map(|(finder, other)| Some((other, finder.divergence()?)));
        let (other, divergence) = diverged.min_by_key(|(_, divergence)| divergence.at)?;
        Some((0, other, divergence))
    }

    /// All that is needed to replay the run: see [`Run::replay`].
    pub fn record(&self) -> &RunRecord {
        &self.record
    }

    /// Searches the clusters' new events for a divergence.
    fn compare_clusters(&mut self) {
        if let [first, others @ ..] = self.clusters.as_slice() {
            for (finder, other) in self.comparisons.iter_mut().zip(others) {
                finder.compare(first.cluster.events(), other.cluster.events());
            }
        }
    }

    /// Advances moment by moment, so that all clusters stop together if one reaches a limit.
    fn advance_clusters(&mut self, until: Millis) {
        while self.can_advance_towards(until) {
            self.sample_for_judge();
            let moment = self.next_moment(until);
            // The budget is unlimited, and only serves to count the events.
            let mut budget = usize::MAX;
            for simulated in &mut self.clusters {
                simulated.cluster.dispatch_due(moment, &mut budget);
            }
            let event_count = usize::MAX - budget;
            self.work += 1 + event_count as u64;
            self.record.until = moment;
        }
        // `dispatch_due` skips the costly check of the invariants, so run it once at the end.
        self.finish_moment(self.now());
    }

    /// Processes all remaining events up to `moment`, and sets all clocks to it.
    fn finish_moment(&mut self, moment: Millis) {
        for SimulatedCluster { cluster, .. } in &mut self.clusters {
            cluster.advance(moment);
            let now = cluster.now();
            assert!(now == moment, "a cluster stopped at {now:?} on its way to {moment:?}");
        }
        self.record.until = moment;
    }

    fn can_advance_towards(&self, goal: Millis) -> bool {
        self.now() < goal && self.limit().is_none()
    }

    /// Ends the active wait if it is over, and executes the queued lines up to the next wait.
    fn execute_due_lines(&mut self) {
        loop {
            let is_still_waiting = self.active_wait.is_some() && !self.poll_wait();
            if is_still_waiting {
                // At the run's time or history limit the clock stands still, so the wait would
                // never end.
                if self.limit().is_some() {
                    self.abandon_script();
                }
                return;
            }

            self.finish_steps();
            if self.is_script_paused() {
                break;
            }
            let Some((origin, request)) = self.queue.pop_front() else {
                break;
            };
            self.dequeued_lines += 1;
            let target = self.target_of_line(origin, &request);
            self.execute_request(origin, request, target);
        }
        self.compare_clusters();
    }

    /// The clusters that a line of the script goes to: all, except for a command of the tour's
    /// optional step. That repairs the first cluster, and would harm the one with the fix.
    fn target_of_line(&self, origin: RequestOrigin, request: &Request) -> ClusterTarget {
        let is_optional = origin.step().is_some_and(|step| self.scenario.steps[step].optional);
        if is_optional && matches!(request, Request::Command(_)) && self.scenario.is_tour() {
            ClusterTarget::One(0)
        } else {
            ClusterTarget::All
        }
    }

    /// Ends the active wait as not reached, and drops the lines that are queued behind it.
    fn abandon_script(&mut self) {
        self.queue.clear();
        let not_reached = Some(ConsoleOutcome::NotReached(self.now()));
        self.close_wait(vec![not_reached; self.clusters.len()]);
        self.unfinished_steps.clear();
    }

    /// Marks the steps whose last line is done as finished, and records the right answers to their
    /// predictions (the questions that a lesson asks about a step's result).
    fn finish_steps(&mut self) {
        while let Some((step, _)) = self
            .unfinished_steps
            .pop_front_if(|(_, lines_when_done)| *lines_when_done <= self.dequeued_lines)
        {
            self.right_choices.insert(step, self.right_choices_now(step));
            self.start_judge_if_due();
        }
    }

    /// Applies a command, notes a query or begins a wait, and appends it to [`Run::issued`].
    fn execute_request(&mut self, origin: RequestOrigin, request: Request, target: ClusterTarget) {
        let at = self.now();
        let request_index = self.issued.len();
        let mut outcomes: Vec<Option<ConsoleOutcome>> = vec![None; self.clusters.len()];

        match &request {
            Request::Command(command) => {
                self.notify_judge_of_command(origin, command);
                for (index, simulated) in self.clusters.iter_mut().enumerate() {
                    if target.includes(index) {
                        outcomes[index] = Some(simulated.apply(command));
                    }
                }
            }
            // A query changes nothing, so it is only marked as asked. The `Observer` callback
            // computes its answer.
            Request::Query(_) => {
                for (index, outcome) in outcomes.iter_mut().enumerate() {
                    if target.includes(index) {
                        *outcome = Some(ConsoleOutcome::Asked);
                    }
                }
            }
            Request::Wait(wait) => {
                let (Wait::For(ms) | Wait::Until { at_most_ms: ms, .. }) = wait;
                let deadline = at.after(*ms);
                self.active_wait =
                    Some(ActiveWait { wait: wait.clone(), since: at, deadline, request_index });
            }
        }

        // An observer hears of a wait only when the wait ends.
        let is_done = !matches!(request, Request::Wait(_));
        self.issued.push(IssuedRequest { at, origin, request, outcomes });
        if is_done {
            self.notify_observers(request_index);
        }
        self.compare_clusters();
    }

    fn notify_observers(&mut self, request_index: usize) {
        for observer in &mut self.observers {
            observer(&self.issued[request_index], &self.clusters);
        }
    }

    /// Ends the active wait if it is over, and returns whether it did. A wait is over when it times
    /// out, or when in every cluster its condition either holds or can no longer hold.
    fn poll_wait(&mut self) -> bool {
        let now = self.now();
        let Some(active) = &self.active_wait else { return false };
        if !active.is_poll_due(now) {
            return false;
        }

        let statuses: Vec<ConditionStatus> = self
            .clusters
            .iter()
            .map(|simulated| wait_status(&active.wait, &simulated.cluster))
            .collect();
        if now < active.deadline && statuses.contains(&ConditionStatus::NotYet) {
            return false;
        }

        let outcomes = statuses.into_iter().map(|status| {
            Some(match status {
                ConditionStatus::Holds => ConsoleOutcome::Reached(now),
                ConditionStatus::NotYet | ConditionStatus::Never => ConsoleOutcome::NotReached(now),
            })
        });
        self.close_wait(outcomes.collect());
        true
    }

    /// Ends the active wait with these outcomes, one per cluster.
    fn close_wait(&mut self, outcomes: Vec<Option<ConsoleOutcome>>) {
        if let Some(ActiveWait { request_index, .. }) = self.active_wait.take() {
            self.issued[request_index].outcomes = outcomes;
            self.notify_observers(request_index);
        }
    }
}

/// For each check, whether it passes in the cluster's current state.
fn evaluate_checks(checks: &[ConditionCheck], cluster: &Cluster) -> Vec<bool> {
    checks.iter().map(|check| holds(&check.condition, cluster) == check.holds).collect()
}
