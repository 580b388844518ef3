//! Rates each of the student's commands in a drill as useful, needless, mistaken or harmful.
//!
//! The judge identifies the harmful ones. Each other command gets a *trial*: a replay without it.
//! If that ends no worse than the *baseline*, the replay with all commands, the command was
//! needless and stays out of later trials. The trials then begin anew. If a later command was
//! needed until then, and no longer is, it has only undone the omitted one, which was a mistake.
//! Such a *correction* may have undone several commands, so each needless one before it is put back
//! for a last trial. A needless command counts as harmless only if its trial shows that.

use scenario::{
    ConsoleOutcome, IssuedRequest, Request, RequestOrigin, Run, RunInput, RunRecord, Scenario, Text,
};
use sim::Millis;

use super::ending::ReplayEnding;
use crate::class::{ANSWER_BUDGET, WORK_PER_SLICE};
use crate::replay::{AnswerReplay, ReplayStatus};
use crate::verdict::warnings;

/// The [`Run::work`] that all replays of one review may take.
const REVIEW_BUDGET: u64 = 10 * ANSWER_BUDGET;

/// A command's contribution to the repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandRating {
    /// Its trials are not done yet, or took too long.
    Unknown,
    /// The run ends worse without it.
    Useful,
    /// The run ends no worse without it.
    Needless,
    /// It did not help, and a later command had to undo it.
    Mistake,
    /// It was needed, but only to undo a mistake.
    Correction,
    /// It caused a harm.
    Harmful,
    /// It was refused, and changed nothing.
    Refused,
}

/// One of the student's commands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReviewedCommand {
    pub at: Millis,
    /// The command, as it is printed.
    pub command: String,
    /// The command's contribution to the repair.
    pub rating: CommandRating,
    /// The explanation of each harm that it caused.
    pub harms: Vec<Text>,
    /// Whether it caused a part of the debrief's warning.
    pub has_warning: bool,
    /// Whether it is needless, and its trial has shown that it did no harm.
    pub is_harmless: bool,
    /// Whether a trial has ended worse without it.
    was_needed: bool,
    is_in_a_solution: bool,
    /// The command's index in the record's inputs.
    input_index: usize,
}

/// The commands that a replay includes. Each number is the index of a command.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ReplayKind {
    Baseline,
    Without(usize),
    /// With a needless command put back, and without the corrections.
    PutBack(usize),
}

/// The review of a run, which [`DrillReview::work_slice`] completes bit by bit.
pub struct DrillReview {
    scenario: Scenario,
    record: RunRecord,
    commands: Vec<ReviewedCommand>,
    /// How the run ends with all its commands.
    baseline: Option<ReplayEnding>,
    /// How it ends without the commands that are known to be needless, once there are any.
    shortened: Option<ReplayEnding>,
    trial: Option<(ReplayKind, AnswerReplay)>,
    /// The indices of the commands that are yet to be tried. The last is tried first, so that
    /// of two commands with the same effect, the earlier one counts as useful.
    untried: Vec<usize>,
    /// The indices of the needless commands that have not been put back for a trial.
    suspects: Vec<usize>,
    /// The index of the command that was last found to be needless.
    last_needless: Option<usize>,
    /// The [`Run::work`] of all replays so far.
    work_spent: u64,
}

impl DrillReview {
    /// Lists the student's commands in `run`, rates those that need no trial, and starts the
    /// baseline replay if any others remain.
    pub fn new(run: &Run) -> DrillReview {
        let mut review = DrillReview {
            scenario: run.scenario().clone(),
            record: run.record().clone(),
            commands: list_commands(run),
            baseline: None,
            shortened: None,
            trial: None,
            untried: Vec::new(),
            suspects: Vec::new(),
            last_needless: None,
            work_spent: 0,
        };
        review.untried = review.unrated();
        if !review.untried.is_empty() {
            review.start_replay(ReplayKind::Baseline);
        }
        review
    }

    /// The commands in the order in which they were issued.
    pub fn commands(&self) -> &[ReviewedCommand] {
        &self.commands
    }

    /// Whether no replay is left.
    pub fn is_done(&self) -> bool {
        self.trial.is_none()
    }

    /// Replays for about one frame of the page. The review stops early, and leaves commands
    /// unrated, if it exceeds its budget or a limit of the simulation.
    pub fn work_slice(&mut self) {
        let Some((kind, mut replay)) = self.trial.take() else { return };

        let work_before = replay.run.work();
        let mut status = ReplayStatus::Running;
        while matches!(status, ReplayStatus::Running)
            && replay.run.work() < work_before + WORK_PER_SLICE
        {
            status = replay.step();
        }
        self.work_spent += replay.run.work() - work_before;

        match status {
            ReplayStatus::Running if self.work_spent < REVIEW_BUDGET => {
                self.trial = Some((kind, replay));
            }
            ReplayStatus::Running | ReplayStatus::Stopped(_) => self.clear_unproven_harmlessness(),
            ReplayStatus::Done => {
                self.record_result(kind, ReplayEnding::from_run(&replay.run));
                self.start_next_trial();
            }
        }
    }

    fn record_result(&mut self, kind: ReplayKind, ending: Option<ReplayEnding>) {
        match kind {
            ReplayKind::Baseline => self.baseline = ending,
            ReplayKind::Without(index) => self.rate_omitted(index, ending),
            ReplayKind::PutBack(index) => {
                if let (Some(baseline), Some(trial)) = (&self.baseline, ending)
                    && trial.is_worse_than(baseline)
                {
                    self.commands[index].rating = CommandRating::Mistake;
                    self.commands[index].is_harmless = false;
                }
            }
        }
    }

    /// Rates a command as needless if the run ends no worse without it.
    fn rate_omitted(&mut self, omitted: usize, ending: Option<ReplayEnding>) {
        let (Some(baseline), Some(trial)) = (&self.baseline, ending) else { return };
        if trial.is_worse_than(baseline) {
            self.commands[omitted].was_needed = true;
            return;
        }

        // That replay differs from the trial in this one command only.
        let with_command = self.shortened.as_ref().unwrap_or(baseline);
        let command = &mut self.commands[omitted];
        command.rating = CommandRating::Needless;
        // In a cluster that is still broken, one damage can hide another.
        command.is_harmless =
            baseline.is_repaired() && !command.has_warning && with_command.shows_no_harm(&trial);
        self.shortened = Some(trial);
        self.untried = self.unrated();

        if let Some(mistake) = self.mistake_undone_by(omitted) {
            for (index, rating) in
                [(mistake, CommandRating::Mistake), (omitted, CommandRating::Correction)]
            {
                self.commands[index].rating = rating;
                self.commands[index].is_harmless = false;
            }
        } else {
            self.last_needless = Some(omitted);
            self.suspects.push(omitted);
        }
    }

    /// The earlier command that the one at `index` only undid. A precaution
    /// of the known solution, such as evicting leaders for a restart, is no mistake.
    fn mistake_undone_by(&self, index: usize) -> Option<usize> {
        if !self.commands[index].was_needed {
            return None;
        }
        self.last_needless
            .filter(|earlier| *earlier < index && !self.commands[*earlier].is_in_a_solution)
    }

    fn unrated(&self) -> Vec<usize> {
        let indexes = 0..self.commands.len();
        indexes.filter(|index| self.commands[*index].rating == CommandRating::Unknown).collect()
    }

    /// Starts the next trial. Once all commands are tried, the unrated ones are useful.
    fn start_next_trial(&mut self) {
        if let Some(index) = self.untried.pop() {
            self.start_replay(ReplayKind::Without(index));
            return;
        }
        for index in self.unrated() {
            self.commands[index].rating = CommandRating::Useful;
        }
        while let Some(index) = self.suspects.pop() {
            if self.may_have_been_undone(index) {
                self.start_replay(ReplayKind::PutBack(index));
                return;
            }
        }
    }

    /// A review that stops early has not ruled out that these commands were mistakes.
    fn clear_unproven_harmlessness(&mut self) {
        for index in 0..self.commands.len() {
            if self.may_have_been_undone(index) {
                self.commands[index].is_harmless = false;
            }
        }
    }

    fn may_have_been_undone(&self, index: usize) -> bool {
        let command = &self.commands[index];
        command.rating == CommandRating::Needless
            && !command.is_in_a_solution
            && self.commands[index..].iter().any(|later| later.rating == CommandRating::Correction)
    }

    /// Starts a replay. It leaves out the commands that were refused or are known not to help.
    fn start_replay(&mut self, kind: ReplayKind) {
        use CommandRating::{Correction, Mistake, Needless, Refused};
        let mut record = self.record.clone();
        // Remove from the back, so that the remaining indices stay valid.
        for (index, command) in self.commands.iter().enumerate().rev() {
            if kind == ReplayKind::PutBack(index) {
                continue;
            }
            if kind == ReplayKind::Without(index)
                || matches!(command.rating, Needless | Mistake | Correction | Refused)
            {
                record.inputs.remove(command.input_index);
            }
        }

        // Inputs have their own times, so waits are not needed. A wait for a state that no longer
        // comes would only prolong the replay.
        record.inputs.retain(|input| {
            !matches!(input.action, RunInput::Issue { request: Request::Wait(_), .. })
        });

        let replay = AnswerReplay::new(self.scenario.clone(), &record, None);
        self.trial = replay.ok().map(|replay| (kind, replay));
    }
}

/// The student's commands in `run`. Those that need a trial are rated `Unknown`.
fn list_commands(run: &Run) -> Vec<ReviewedCommand> {
    let attempt = run.attempt(0);
    let are_goals_met = attempt.as_ref().is_some_and(|attempt| !attempt.goals_met.contains(&false));
    // Each harm that a command caused, with that command's index in `run.issued()`.
    let harms = attempt.iter().flat_map(|attempt| &attempt.harms);
    let blamed_harms: Vec<_> =
        harms.filter_map(|harm| Some((run.blame(0, harm)?.request_index, harm))).collect();
    let warnings = warnings(run);

    // Typed commands are executed at once, so both lists have them in the same order.
    let inputs = run.record().inputs.iter().enumerate().filter(|(_, input)| {
        matches!(input.action, RunInput::Issue { request: Request::Command(_), .. })
    });
    let typed = run.issued().iter().enumerate().filter(|(_, issued)| {
        issued.origin == RequestOrigin::Console && matches!(issued.request, Request::Command(_))
    });

    let mut commands = Vec::new();
    for ((input_index, _), (request_index, issued)) in inputs.zip(typed) {
        let harms: Vec<Text> = blamed_harms
            .iter()
            .filter(|(blamed_index, _)| *blamed_index == request_index)
            .map(|(_, harm)| Text::from_fn(|lang| run.explain_harm(0, harm, lang)))
            .collect();
        let rating = if !harms.is_empty() {
            CommandRating::Harmful
        } else if issued.outcomes[0] != Some(ConsoleOutcome::Done) {
            CommandRating::Refused
        } else if !are_goals_met && is_in_a_solution(run.scenario(), issued) {
            // The first steps of an unfinished repair reach no goal, so a trial cannot rate them.
            CommandRating::Useful
        } else {
            CommandRating::Unknown
        };
        let command = run.scenario().with_cluster_name(&issued.request);
        commands.push(ReviewedCommand {
            at: issued.at,
            command,
            rating,
            harms,
            has_warning: warnings
                .iter()
                .any(|warning| warning.request_index == Some(request_index)),
            is_harmless: false,
            was_needed: false,
            is_in_a_solution: is_in_a_solution(run.scenario(), issued),
            input_index,
        });
    }
    commands
}

fn is_in_a_solution(scenario: &Scenario, issued: &IssuedRequest) -> bool {
    let solutions = scenario.steps.iter().filter(|step| step.is_solution());
    solutions.flat_map(|step| &step.lines).any(|line| line.request == issued.request)
}
