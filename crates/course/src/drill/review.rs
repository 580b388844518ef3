//! Marks each command of a drill as useful, needless or harmful.
//!
//! The judge names the harmful ones. For each other command, the run is replayed without it: if it
//! ends no worse, the command was needless and stays out of the later replays. A command that only
//! undid a needless one becomes needless in turn, so the trials repeat until nothing changes.

use scenario::{Attempt, Origin, Outcome, Record, Request, Run, RunInput, Scenario, Text};
use sim::Millis;

use crate::class::{BUDGET, SLICE};
use crate::replay::{Replaying, Stepped};

/// The [`Run::work`] that all replays of one review may take.
const REVIEW_BUDGET: u64 = 10 * BUDGET;

/// A command's contribution to the repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// Its trials are not done yet, or took too long.
    Unknown,
    /// The run ends worse without it.
    Useful,
    /// The run ends no worse without it.
    Needless,
    /// It caused a harm.
    Harmful,
    /// It was refused, and changed nothing.
    Refused,
}

/// One of the learner's commands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reviewed {
    pub at: Millis,
    /// The command, as it is printed.
    pub command: String,
    /// Its contribution to the repair.
    pub mark: Mark,
    pub harms: Vec<Text>,
    /// Its place among the inputs of the record.
    input: usize,
}

/// The review of a run, which [`Review::work`] completes in slices.
pub struct Review {
    scenario: Scenario,
    record: Record,
    commands: Vec<Reviewed>,
    /// How the run ends with all its commands.
    baseline: Option<Attempt>,
    /// The replay under way, with the command that it leaves out. The baseline leaves none out.
    trial: Option<(Option<usize>, Replaying)>,
    /// The commands that are still to be tried in this round. The last is next, so that of two
    /// commands with the same effect the earlier one is useful.
    round: Vec<usize>,
    /// Whether this round has found a needless command.
    has_found: bool,
    spent: u64,
}

impl Review {
    /// Lists the commands of a run, and marks those that need no replay.
    pub fn begin(run: &Run) -> Review {
        let (scenario, record) = (run.scenario().clone(), run.record().clone());
        let attempt = run.attempt(0);
        let harms = attempt.iter().flat_map(|attempt| &attempt.harms);
        let blamed = Vec::from_iter(harms.filter_map(|it| Some((run.blame(0, it)?.issued, it))));
        let is_met = attempt.as_ref().is_some_and(|it| !it.met.contains(&false));
        let solutions = scenario.steps.iter().filter(|step| step.is_solution());
        let known = Vec::from_iter(solutions.flat_map(|it| &it.lines).map(|line| &line.request));

        // Typed commands are carried out at once, so both lists have them in the same order.
        let inputs = record.inputs.iter().enumerate().filter(|(_, input)| {
            matches!(input.action, RunInput::Issue { request: Request::Command(_), .. })
        });
        let typed = run.issued().iter().enumerate().filter(|(_, issued)| {
            issued.origin == Origin::Console && matches!(issued.request, Request::Command(_))
        });
        let mut commands = Vec::new();
        for ((input, _), (place, issued)) in inputs.zip(typed) {
            let own = blamed.iter().filter(|(blamed, _)| *blamed == place);
            let harms =
                Vec::from_iter(own.map(|(_, it)| Text::of(|lang| run.explain(0, it, lang))));
            let mark = if issued.outcomes[0] != Some(Outcome::Done) {
                Mark::Refused
            } else if !harms.is_empty() {
                Mark::Harmful
            } else if !is_met && known.contains(&&issued.request) {
                // The first steps of an unfinished repair reach no goal by themselves.
                Mark::Useful
            } else {
                Mark::Unknown
            };
            let command = scenario.named(&issued.request);
            commands.push(Reviewed { at: issued.at, command, mark, harms, input });
        }
        let (baseline, trial, round) = Default::default();
        let mut review = Review {
            scenario,
            record,
            commands,
            baseline,
            trial,
            round,
            has_found: true,
            spent: 0,
        };
        if review.commands.iter().any(|command| command.mark == Mark::Unknown) {
            review.try_without(None);
        }
        review
    }

    /// The commands in the order in which they were given.
    pub fn commands(&self) -> &[Reviewed] {
        &self.commands
    }

    /// Whether no replay is left.
    pub fn is_done(&self) -> bool {
        self.trial.is_none()
    }

    /// Does about a frame's worth of replaying.
    pub fn work(&mut self) {
        let Some((left_out, mut replaying)) = self.trial.take() else { return };
        let before = replaying.run.work();
        let mut stepped = Stepped::Going;
        while matches!(stepped, Stepped::Going) && replaying.run.work() < before + SLICE {
            stepped = replaying.step();
        }
        self.spent += replaying.run.work() - before;
        match stepped {
            Stepped::Going if self.spent < REVIEW_BUDGET => {
                self.trial = Some((left_out, replaying));
            }
            Stepped::Going | Stepped::Stopped(_) => {}
            Stepped::Done => {
                self.note(left_out, replaying.run.attempt(0));
                self.try_next();
            }
        }
    }

    /// Takes the result of a trial.
    fn note(&mut self, left_out: Option<usize>, attempt: Option<Attempt>) {
        let Some(left_out) = left_out else {
            self.baseline = attempt;
            return;
        };
        let (Some(with), Some(without)) = (&self.baseline, attempt) else { return };
        let keeps_goals = with.met.iter().zip(&without.met).all(|(with, without)| with <= without);
        if keeps_goals && without.harms.iter().all(|harm| with.harms.contains(harm)) {
            self.commands[left_out].mark = Mark::Needless;
            self.has_found = true;
        }
    }

    /// Begins the next trial, or else marks the commands that have survived a whole round.
    fn try_next(&mut self) {
        let open = (0..self.commands.len()).filter(|at| self.commands[*at].mark == Mark::Unknown);
        let open = Vec::from_iter(open);
        if self.round.is_empty() && std::mem::take(&mut self.has_found) {
            self.round.clone_from(&open);
        }
        match self.round.pop() {
            Some(next) => self.try_without(Some(next)),
            None => open.into_iter().for_each(|at| self.commands[at].mark = Mark::Useful),
        }
    }

    fn try_without(&mut self, left_out: Option<usize>) {
        let mut record = self.record.clone();
        for (at, command) in self.commands.iter().enumerate().rev() {
            if left_out == Some(at) || matches!(command.mark, Mark::Needless | Mark::Refused) {
                record.inputs.remove(command.input);
            }
        }
        // Each input has its time, and a wait for a state that no longer comes would only last.
        record.inputs.retain(|input| {
            !matches!(input.action, RunInput::Issue { request: Request::Wait(_), .. })
        });
        let replaying = Replaying::begin(self.scenario.clone(), &record, None);
        self.trial = replaying.ok().map(|replaying| (left_out, replaying));
    }
}
