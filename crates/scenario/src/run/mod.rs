//! A run: worlds in lock-step, and the script they are taken through.
//!
//! Every world is given each command at the same simulated instant, and all clocks stand at the
//! same moment whenever a function of [`Run`] returns. A line is carried out as soon as the one
//! before it is done; only a wait lets time pass, and it ends when it holds in every world (or
//! its limit has passed, which is written down, and the script goes on).
//!
//! How a run is cut into slices by [`Run::advance`] changes nothing: conditions are looked at
//! only every 100 ms from the start of a wait, whatever the slices are.

mod judge;
mod limit;
pub(crate) mod record;
mod interrupt;

use sim::sorted::{SortedMap, SortedSet};
use std::collections::VecDeque;

use sim::limits::MAX_RUN_MS;
use sim::{Cluster, Command, Knobs, Millis, Release};

use crate::divergence::{Comparison, Divergence};
use crate::file::{Check, Expectation, Line, Scenario};
use commands::{ConditionStatus, status};
pub use commands::{Outcome, holds, measured};
use commands::{Problem, Request, Wait};
use judge::Watch;
pub use judge::{Attempt, Blame, Foul, Harm, Settling, is_change};
pub use limit::RunLimit;
use record::{Input, Record, RunInput};

/// How often, in simulated milliseconds, a waiting script looks whether it may go on.
const LOOK_EVERY_MS: u64 = 100;

/// A scenario on its way through one or more worlds.
pub struct Run {
    scenario: Scenario,
    record: Record,
    worlds: Vec<World>,
    /// Lines that are to be carried out, first to last.
    queue: VecDeque<(Origin, Request)>,
    waiting: Option<Waiting>,
    issued: Vec<Issued>,
    started: SortedSet<usize>,
    /// Steps that are started and not done, each with the value of `dequeued` after its last line.
    unfinished: VecDeque<(usize, usize)>,
    /// The number of lines that have left the queue.
    dequeued: usize,
    /// By step: see [`Run::right_choices`].
    right_choices: SortedMap<usize, Vec<usize>>,
    /// The judge's observations, from the start of the exercise on.
    watch: Option<Watch>,
    /// See [`Run::named_cause`].
    named_cause: Option<String>,
    /// The first world with each other one; of worlds that part, one parts with the first.
    comparisons: Vec<Comparison>,
    /// The moment that the worlds are on their way to, once some of what is due has happened.
    under_way: Option<Millis>,
    observer: Option<Observer>,
    /// See [`Run::work`].
    work: u64,
}

/// Is shown each request as soon as it is done, with the worlds as they are at that moment: what a
/// tool answers depends on it.
pub type Observer = Box<dyn FnMut(&Issued, &[World])>;

/// A cluster under one set of knobs.
pub struct World {
    /// The release whose knobs it was given; `None` for a mixture of a person's making.
    pub release: Option<Release>,
    pub cluster: Cluster,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    All,
    One(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A line of the scenario.
    Step {
        /// Which step, from 0.
        step: usize,
        /// The line's number in the file.
        line: usize,
    },
    /// A person, beside the scenario.
    Console,
}

impl Origin {
    /// The step that the request is part of.
    pub fn step(self) -> Option<usize> {
        match self {
            Origin::Step { step, .. } => Some(step),
            Origin::Console => None,
        }
    }
}

/// What was asked of the worlds, and what became of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Issued {
    pub at: Millis,
    pub origin: Origin,
    pub request: Request,
    /// By world; `None` for a world it was not for, and while a wait goes on.
    pub outcomes: Vec<Option<Outcome>>,
}

impl Issued {
    /// When it was done: a wait takes its time.
    fn end(&self) -> Millis {
        match self.outcomes.iter().flatten().next() {
            Some(Outcome::Reached(at) | Outcome::NotReached(at)) => *at,
            Some(Outcome::Done | Outcome::Refused(_) | Outcome::Asked) | None => self.at,
        }
    }
}

/// A wait that has begun and not yet ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiting {
    pub wait: Wait,
    pub since: Millis,
    /// When it ends at the latest.
    pub deadline: Millis,
    /// Its place in [`Run::issued`].
    pub issued: usize,
}

impl Waiting {
    /// The next moment after `now` at which to look.
    fn next_look(&self, now: Millis) -> Millis {
        match self.wait {
            Wait::For(_) => self.deadline,
            Wait::Until { .. } => {
                let looks = now.since(self.since) / LOOK_EVERY_MS + 1;
                self.since.after(looks * LOOK_EVERY_MS).min(self.deadline)
            }
        }
    }

    fn is_look(&self, now: Millis) -> bool {
        let on_grid = now.since(self.since).is_multiple_of(LOOK_EVERY_MS);
        match self.wait {
            Wait::For(_) => now == self.deadline,
            Wait::Until { .. } => on_grid || now == self.deadline,
        }
    }
}

impl Run {
    /// A run at its beginning, one world for each set of knobs. Without a seed it has the
    /// scenario's.
    ///
    /// # Errors
    /// If the scenario's cluster cannot be built.
    pub fn new(
        scenario: Scenario,
        worlds: &[(Option<Release>, Knobs)],
        seed: Option<u64>,
    ) -> Result<Run, Problem> {
        let seed = seed.unwrap_or(scenario.seed);
        let record = Record {
            scenario: scenario.id.clone(),
            seed,
            worlds: worlds.to_vec(),
            inputs: Vec::new(),
            until: Millis::ZERO,
        };
        let build = |&(release, knobs): &(Option<Release>, Knobs)| {
            Cluster::new(&scenario.setup, knobs, seed)
                .map(|cluster| World { release, cluster })
                .map_err(Problem::Setup)
        };
        let worlds = worlds.iter().map(build).collect::<Result<Vec<World>, Problem>>()?;
        let comparisons = worlds.iter().skip(1).map(|_| Comparison::default()).collect();
        let mut run = Run {
            scenario,
            record,
            worlds,
            queue: VecDeque::new(),
            waiting: None,
            issued: Vec::new(),
            started: SortedSet::new(),
            unfinished: VecDeque::new(),
            dequeued: 0,
            right_choices: SortedMap::new(),
            watch: None,
            named_cause: None,
            comparisons,
            under_way: None,
            observer: None,
            work: 0,
        };
        run.watch_if_begun();
        Ok(run)
    }

    /// A run of these releases.
    ///
    /// # Errors
    /// If the scenario's cluster cannot be built.
    pub fn of_releases(
        scenario: Scenario,
        releases: &[Release],
        seed: Option<u64>,
    ) -> Result<Run, Problem> {
        let worlds: Vec<_> = releases.iter().map(|r| (Some(*r), r.knobs())).collect();
        Run::new(scenario, &worlds, seed)
    }

    /// A run in the release of the scenario's exercise, at the moment when that begins. All steps
    /// are started at once, so the task begins in the same state for everybody.
    ///
    /// # Panics
    /// If the scenario's cluster cannot be built. That of a parsed scenario can.
    pub fn at_task(scenario: Scenario) -> Run {
        let mut run = Run::towards_task(scenario);
        run.finish_script();
        run
    }

    /// The run of [`Run::at_task`] before any time has passed. It is there once it is idle.
    ///
    /// # Panics
    /// As [`Run::at_task`].
    pub fn towards_task(scenario: Scenario) -> Run {
        let release = scenario.releases[0];
        let mut run = Run::of_releases(scenario, &[release], None).expect("the reader checked it");
        while run.next_step().is_some_and(|step| step < run.scenario.exercise_step()) {
            run.start_next_step();
        }
        run
    }

    /// Shows `observer` each request from now on.
    pub fn observe(&mut self, observer: Observer) {
        self.observer = Some(observer);
    }

    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// What the scenario expects of this world in the end, and for each of its checks whether it is
    /// as expected now. `None` where it says nothing of the world's release.
    pub fn expectation(&self, world: usize) -> Option<(&Expectation, Vec<bool>)> {
        let World { release, cluster } = &self.worlds[world];
        let mut expectations = self.scenario.expectations.iter();
        let expected = expectations.find(|expected| Some(expected.release) == *release)?;
        Some((expected, met(&expected.checks, cluster)))
    }

    /// The choices of a step's prediction that were right when it ended, in the first world.
    pub fn right_choices(&self, step: usize) -> &[usize] {
        self.right_choices.get(&step).map_or(&[], Vec::as_slice)
    }

    /// The answer to a step's prediction, once the step is done.
    pub fn right_choice(&self, step: usize) -> Option<usize> {
        self.right_choices(step).first().copied()
    }

    /// When the last step was done that is not optional.
    pub fn story_end(&self) -> Option<Millis> {
        self.done_before(self.scenario.steps.len())
    }

    /// When the last step was done before the exercise, and before what there is to try.
    pub fn exercise_start(&self) -> Option<Millis> {
        self.done_before(self.scenario.exercise_step())
    }

    /// When every step before this one was done that is not optional.
    fn done_before(&self, step: usize) -> Option<Millis> {
        let steps = &self.scenario.steps;
        let Some(last) = steps[..step].iter().rposition(|step| !step.optional) else {
            return Some(Millis::ZERO);
        };
        let is_over = self.next_step().is_none_or(|next| last < next) && self.is_done(last);
        // A step that only explains has no lines.
        let acting = steps[..=last].iter().rposition(|it| !it.optional && !it.lines.is_empty());
        let line = self.issued.iter().rfind(|it| acting.is_some() && it.origin.step() == acting);
        is_over.then(|| line.map_or(Millis::ZERO, Issued::end))
    }

    /// The last moment that belongs to a step, once it is done.
    pub fn last_moment(&self, step: usize) -> Option<Millis> {
        let is_own = |issued: &&Issued| issued.origin.step() == Some(step);
        let end = self.issued.iter().rfind(is_own).filter(|_| self.is_done(step))?.end();
        // The next one may begin in the millisecond in which it ends.
        let is_left = self.step_at(end) != Some(step);
        Some(Millis(end.0.saturating_sub(u64::from(is_left))))
    }

    /// The worlds, in the order in which they were given.
    pub fn worlds(&self) -> &[World] {
        &self.worlds
    }

    pub fn now(&self) -> Millis {
        self.record.until
    }

    /// The moments and the events of the queue that [`Run::advance`] and [`Run::advance_script`]
    /// have gone through. It measures their cost alike on every machine.
    pub fn work(&self) -> u64 {
        self.work
    }

    pub fn seed(&self) -> u64 {
        self.record.seed
    }

    /// Everything that was asked so far, in order.
    pub fn issued(&self) -> &[Issued] {
        &self.issued
    }

    pub fn waiting(&self) -> Option<&Waiting> {
        self.waiting.as_ref()
    }

    /// Whether everything that was begun is done: no wait goes on and no line is left.
    pub fn is_idle(&self) -> bool {
        self.waiting.is_none() && self.queue.is_empty()
    }

    pub fn is_started(&self, step: usize) -> bool {
        self.started.contains(&step)
    }

    /// The step whose line was the last to be carried out at that moment.
    pub fn step_at(&self, moment: Millis) -> Option<usize> {
        let mut before = self.issued.iter().rev().skip_while(|issued| moment < issued.at);
        before.find_map(|issued| issued.origin.step())
    }

    /// When an input began to act: a step waits until those before it are done.
    pub fn begun_at(&self, input: &Input) -> Millis {
        let RunInput::StartStep(step) = input.action else { return input.at };
        let first = self.scenario.steps[step].lines.first().map(|line| line.number);
        let is_first = |issued: &&Issued| match issued.origin {
            Origin::Step { step: other, line } => other == step && Some(line) == first,
            Origin::Console => false,
        };
        self.issued.iter().rfind(is_first).map_or(input.at, |issued| issued.at)
    }

    /// Whether the step was started and its last line is done.
    pub fn is_done(&self, step: usize) -> bool {
        self.is_started(step) && self.unfinished.iter().all(|(other, _)| *other != step)
    }

    /// The first step that is part of the run and has not been started.
    pub fn next_step(&self) -> Option<usize> {
        let steps = self.scenario.steps.iter().enumerate();
        let mut waiting = steps.filter(|(i, step)| !step.optional && !self.is_started(*i));
        waiting.next().map(|(index, _)| index)
    }

    /// Performs an input now, and what the script then has to do at this moment. This is the only
    /// way in which a person changes a run: a replay performs the same inputs at the same times.
    ///
    /// Returns the place in [`Run::issued`] of a command or a query. A wait follows what the script
    /// is still doing, and has no place yet.
    ///
    /// # Panics
    /// If the scenario has no such step, or the run no such world.
    pub fn perform(&mut self, action: RunInput) -> Option<usize> {
        self.settle();
        self.record.inputs.push(Input { at: self.now(), action: action.clone() });
        let issued = match action {
            RunInput::StartStep(step) => {
                self.started.insert(step);
                for Line { number, request, .. } in &self.scenario.steps[step].lines {
                    let origin = Origin::Step { step, line: *number };
                    self.queue.push_back((origin, request.clone()));
                }
                self.unfinished.push_back((step, self.dequeued + self.queue.len()));
                None
            }
            RunInput::Issue { request: request @ Request::Wait(_), .. } => {
                self.queue.push_back((Origin::Console, request));
                None
            }
            RunInput::Issue { request, target } => {
                if let Target::One(world) = target {
                    assert!(world < self.worlds.len(), "there is no world {world} in this run");
                }
                self.carry_out(Origin::Console, request, target);
                Some(self.issued.len() - 1)
            }
            RunInput::NameCause(cause) => {
                if !self.is_repair_begun() {
                    self.named_cause = Some(cause);
                }
                None
            }
            RunInput::SetKnobs { world, release, knobs } => {
                self.worlds[world].release = release;
                let changed = self.worlds[world].cluster.apply(&Command::SetKnobs(knobs));
                changed.expect("a change of knobs is never refused");
                None
            }
        };
        self.run_due();
        issued
    }

    /// Starts a step: its lines follow whatever is not done yet. Optional steps too, and again one
    /// that has run before.
    pub fn start_step(&mut self, step: usize) {
        self.perform(RunInput::StartStep(step));
    }

    /// Issues a request beside the scenario: see [`Run::perform`].
    pub fn issue(&mut self, request: Request, target: Target) -> Option<usize> {
        self.perform(RunInput::Issue { request, target })
    }

    /// Starts the next step, and returns which; `None` if all are started.
    pub fn start_next_step(&mut self) -> Option<usize> {
        let step = self.next_step()?;
        self.start_step(step);
        Some(step)
    }

    /// Starts every step that is left, each after the one before it.
    pub fn start_all(&mut self) {
        while self.start_next_step().is_some() {}
    }

    /// Lets time pass in all worlds, and carries out the script's lines as they fall due, also
    /// those at `until` itself. It ends earlier at a [`Run::limit`].
    ///
    /// # Panics
    /// If `until` is in the past.
    pub fn advance(&mut self, until: Millis) {
        self.settle();
        assert!(self.now() <= until, "a run cannot go back from {:?} to {until:?}", self.now());
        self.run_due();
        while self.can_go_towards(until) {
            self.advance_to_next_look(until);
        }
        self.compare();
    }

    /// The same, but no further than to the moment at which the script is done.
    pub fn advance_script(&mut self, until: Millis) {
        self.settle();
        self.run_due();
        while self.can_go_towards(until) && !self.is_idle() {
            self.advance_to_next_look(until);
        }
        self.compare();
    }

    /// Lets time pass until the script is done: no wait goes on, and no line is left.
    pub fn finish_script(&mut self) {
        self.advance_script(Millis(u64::MAX));
    }

    /// Plays every step before the exercise, and before what there is to try.
    pub fn play_to_exercise(&mut self) {
        while self.next_step().is_some_and(|step| step < self.scenario.exercise_step()) {
            self.start_next_step();
            self.finish_script();
        }
    }

    /// Lets time pass until the script wants to look whether its wait is over, or to `until`.
    fn advance_to_next_look(&mut self, until: Millis) {
        let now = self.now();
        let next = self.waiting.as_ref().map_or(until, |waiting| waiting.next_look(now));
        self.advance_worlds(next.min(until));
        self.run_due();
    }

    /// Lets time pass until something has happened in some world, until the script is done, or to
    /// `limit`. Returns whether anything has happened.
    pub fn advance_to_event(&mut self, limit: Millis) -> bool {
        self.settle();
        let count = |run: &Run| -> usize {
            run.worlds.iter().map(|world| world.cluster.events().len()).sum()
        };
        let (before, was_idle, mut left) = (count(self), self.is_idle(), usize::MAX);
        while self.can_go_towards(limit) && count(self) == before && self.is_idle() == was_idle {
            self.advance_bounded(limit, &mut left);
        }
        count(self) != before
    }

    /// Goes to the next moment at which something is due, or to `limit`; but lets no more happen on
    /// the way than is `left`, and takes that from it. A busy moment of ten thousand regions is
    /// gone through in slices: while it is under way, [`Run::now`] is still the moment before.
    pub fn advance_bounded(&mut self, limit: Millis, left: &mut usize) {
        if self.limit().is_some() {
            return;
        }
        if self.under_way.is_none() && self.now() < limit {
            self.sample();
        }
        let moment = self.under_way.take().unwrap_or_else(|| self.next_moment(limit));
        if !self.worlds.iter_mut().all(|world| world.cluster.advance_bounded(moment, left)) {
            self.under_way = Some(moment);
            return;
        }
        self.record.until = moment;
        self.run_due();
    }

    pub fn is_under_way(&self) -> bool {
        self.under_way.is_some()
    }

    /// Ends the moment that is under way: whatever is asked of a run comes between two of them.
    pub fn settle(&mut self) {
        if let Some(moment) = self.under_way.take() {
            self.finish_moment(moment);
            self.run_due();
        }
    }

    /// When something may happen next, by `limit`: nothing does in between, but a wait may end.
    fn next_moment(&self, limit: Millis) -> Millis {
        let due = self.worlds.iter().filter_map(|world| world.cluster.next_due()).min();
        let next = self.waiting.as_ref().map(|waiting| waiting.next_look(self.now()));
        let sample = self.watch.as_ref().map(|watch| watch.next);
        let next = due.into_iter().chain(next).chain(sample).min().unwrap_or(limit);
        next.max(self.now().after(1)).min(limit).min(Millis(MAX_RUN_MS))
    }

    /// Takes the scenario from where it stands through its remaining steps and on to its end (or
    /// later, where its waits take longer).
    pub fn run_to_end(&mut self) {
        self.start_all();
        self.advance(self.scenario.end.max(self.now()));
        self.finish_script();
    }

    /// Where the first two worlds parted, if they have.
    pub fn divergence(&self) -> Option<&Divergence> {
        self.comparisons.first()?.divergence()
    }

    /// Where worlds first parted, if any have: the two of them, and how they did.
    pub fn first_divergence(&self) -> Option<(usize, usize, &Divergence)> {
        let pairs = self.comparisons.iter().zip(1..);
        let parted =
            pairs.filter_map(|(comparison, other)| Some((other, comparison.divergence()?)));
        let (other, divergence) = parted.min_by_key(|(_, divergence)| divergence.at)?;
        Some((0, other, divergence))
    }

    /// All that is needed to replay the run: see [`Run::replay`].
    pub fn record(&self) -> &Record {
        &self.record
    }

    fn compare(&mut self) {
        if let [first, others @ ..] = self.worlds.as_slice() {
            for (comparison, other) in self.comparisons.iter_mut().zip(others) {
                comparison.look(first.cluster.events(), other.cluster.events());
            }
        }
    }

    /// Goes from one moment to the next, so that all worlds stop together if one reaches a limit.
    fn advance_worlds(&mut self, until: Millis) {
        while self.can_go_towards(until) {
            self.sample();
            let (moment, mut left) = (self.next_moment(until), usize::MAX);
            for world in &mut self.worlds {
                world.cluster.dispatch_due(moment, &mut left);
            }
            self.work += 1 + (usize::MAX - left) as u64;
            self.record.until = moment;
        }
        self.finish_moment(self.now());
    }

    fn finish_moment(&mut self, moment: Millis) {
        for world in &mut self.worlds {
            world.cluster.advance(moment);
            let now = world.cluster.now();
            assert!(now == moment, "a world stopped at {now:?} on its way to {moment:?}");
        }
        self.record.until = moment;
    }

    fn can_go_towards(&self, goal: Millis) -> bool {
        self.now() < goal && self.limit().is_none()
    }

    /// Ends the wait if it has come to its end, and carries out what follows until the next wait.
    fn run_due(&mut self) {
        loop {
            if self.waiting.is_some() && !self.end_wait() {
                if self.limit().is_some() {
                    self.queue.clear();
                    self.close_wait(vec![Some(Outcome::NotReached(self.now())); self.worlds.len()]);
                    self.unfinished.clear();
                }
                return;
            }
            self.finish_steps();
            let Some((origin, request)) = self.queue.pop_front() else {
                break;
            };
            self.dequeued += 1;
            self.carry_out(origin, request, Target::All);
        }
        self.compare();
    }

    /// Ends the steps whose last line is done.
    fn finish_steps(&mut self) {
        while let Some((step, _)) = self.unfinished.pop_front_if(|(_, end)| *end <= self.dequeued) {
            self.right_choices.insert(step, self.right_choices_now(step));
            self.watch_if_begun();
        }
    }

    fn carry_out(&mut self, origin: Origin, request: Request, target: Target) {
        let at = self.now();
        let mut outcomes: Vec<Option<Outcome>> = vec![None; self.worlds.len()];
        match &request {
            Request::Command(command) => {
                self.watch_command(origin);
                for (index, world) in self.worlds.iter_mut().enumerate() {
                    if target == Target::All || target == Target::One(index) {
                        outcomes[index] = Some(match world.cluster.apply(command) {
                            Ok(_) => {
                                world.release = command.upgraded_to().or(world.release);
                                Outcome::Done
                            }
                            Err(refusal) => Outcome::Refused(refusal),
                        });
                    }
                }
            }
            Request::Query(_) => {
                for (index, outcome) in outcomes.iter_mut().enumerate() {
                    if target == Target::All || target == Target::One(index) {
                        *outcome = Some(Outcome::Asked);
                    }
                }
            }
            Request::Wait(wait) => {
                let (Wait::For(ms) | Wait::Until { at_most_ms: ms, .. }) = wait;
                let (wait, deadline, issued) = (wait.clone(), at.after(*ms), self.issued.len());
                self.waiting = Some(Waiting { wait, since: at, deadline, issued });
            }
        }
        let is_done = !matches!(request, Request::Wait(_));
        self.issued.push(Issued { at, origin, request, outcomes });
        if is_done {
            self.show(self.issued.len() - 1);
        }
        self.compare();
    }

    /// Shows the observer a request that is done.
    fn show(&mut self, issued: usize) {
        if let Some(observer) = &mut self.observer {
            observer(&self.issued[issued], &self.worlds);
        }
    }

    /// Looks whether the wait is over; if so, writes down how it ended. It is over when it is
    /// settled in every world: it holds there, or it no longer can.
    fn end_wait(&mut self) -> bool {
        let now = self.now();
        let Some(waiting) = self.waiting.as_ref().filter(|waiting| waiting.is_look(now)) else {
            return false;
        };
        let statuses: Vec<ConditionStatus> =
            self.worlds.iter().map(|world| status(&waiting.wait, &world.cluster)).collect();
        if now < waiting.deadline && statuses.contains(&ConditionStatus::NotYet) {
            return false;
        }
        let outcomes = statuses.into_iter().map(|status| {
            Some(match status {
                ConditionStatus::Holds => Outcome::Reached(now),
                ConditionStatus::NotYet | ConditionStatus::Never => Outcome::NotReached(now),
            })
        });
        self.close_wait(outcomes.collect());
        true
    }

    fn close_wait(&mut self, outcomes: Vec<Option<Outcome>>) {
        if let Some(Waiting { issued, .. }) = self.waiting.take() {
            self.issued[issued].outcomes = outcomes;
            self.show(issued);
        }
    }
}

/// For each check, whether it is as it should be.
fn met(checks: &[Check], cluster: &Cluster) -> Vec<bool> {
    checks.iter().map(|check| holds(&check.condition, cluster) == check.holds).collect()
}
