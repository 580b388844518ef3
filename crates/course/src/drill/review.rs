//! Tries each of the student's commands in a drill, so that `rating` can rate it.
//!
//! In a run that passes, a command's *trial* is a replay without it. The *baseline* has them all.
//!
//! 1. If a trial ends no worse than the baseline, its command is *spare*. It stays out of later
//!    trials, and the other commands are tried anew.
//! 2. Say that A stops a store, and B starts it. B seems needed until A is left out. Then B is
//!    spare too, so A was a mistake, and B its correction. But B corrects nothing if it leaves a
//!    change of its own, as a scale-in of that store would.
//! 3. B may have corrected several commands. So each spare command before it is put back once, to
//!    see whether the run then ends worse.
//! 4. Commands may only need each other: an eviction of leaders keeps a store's removal from
//!    interrupting clients, and the removal ends the eviction. So all commands about one store that
//!    seem needed are also left out together.
//!
//! In a run that fails, the trials look for the commands that undid a goal with a delay. (The judge
//! sees those that do it at once.) They take the commands away one by one, from the last. If an
//! open goal is met once a command is gone, and was met when that command was given, then the
//! command undid it. A goal that fails by itself is no mistake.

use scenario::{Request, Run, RunInput, RunRecord, Scenario};
use sim::StoreId;
use sim::sorted::SortedSet;

use super::ending::ReplayEnding;
use super::rating::{ReviewedCommand, StudentCommand, TrialResult};
use crate::replay::{ANSWER_BUDGET, AnswerReplay, ReplayStatus, WORK_PER_SLICE};

/// The [`Run::work`] that all replays of one review may take.
const REVIEW_BUDGET: u64 = 10 * ANSWER_BUDGET;

/// The commands that a replay includes. Each number is the index of a command.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ReplayKind {
    Baseline,
    Without(usize),
    /// Without any command about this store.
    WithoutStore(StoreId),
    /// With a spare command put back, and without the corrections.
    PutBack(usize),
    /// Only the commands before this one.
    Before(usize),
}

/// The review of a run, which [`DrillReview::work_slice`] completes bit by bit.
pub struct DrillReview {
    scenario: Scenario,
    record: RunRecord,
    commands: Vec<StudentCommand>,
    /// How the run ends with all its commands.
    baseline: Option<ReplayEnding>,
    /// How it ends without the commands that are known to be spare, once there are any.
    shortened: Option<ReplayEnding>,
    trial: Option<(ReplayKind, AnswerReplay)>,
    /// The indices of the commands that are yet to be tried. The last is tried first, so that
    /// of two commands with the same effect, the earlier one counts as needed.
    untried: Vec<usize>,
    /// The stores whose commands are yet to be left out together.
    untried_stores: Vec<StoreId>,
    /// The indices of the spare commands that have not been put back for a trial.
    suspects: Vec<usize>,
    /// The index of the command that was last found to be spare.
    last_spare: Option<usize>,
    /// The indices of the goals that the run has left open, and no trial has met yet.
    open_goals: Vec<usize>,
    /// The [`Run::work`] of all replays so far.
    work_spent: u64,
}

impl DrillReview {
    /// Lists the student's commands in `run`, and starts the first replay if any needs a trial.
    pub fn new(run: &Run) -> DrillReview {
        let goals_met = run.attempt(0).map(|attempt| attempt.goals_met).unwrap_or_default();
        let mut review = DrillReview {
            scenario: run.scenario().clone(),
            record: run.record().clone(),
            commands: StudentCommand::list(run),
            baseline: None,
            shortened: None,
            trial: None,
            untried: Vec::new(),
            untried_stores: Vec::new(),
            suspects: Vec::new(),
            last_spare: None,
            open_goals: (0..goals_met.len()).filter(|goal| !goals_met[*goal]).collect(),
            work_spent: 0,
        };
        review.queue_trials();
        // In a run that fails, no command is pending. The trials look for undone goals instead.
        if review.untried.is_empty() {
            review.start_trial_before(review.commands.len());
        } else {
            review.start_replay(ReplayKind::Baseline);
        }
        review
    }

    /// The commands in the order in which they were issued, with their ratings so far.
    pub fn commands(&self) -> Vec<ReviewedCommand> {
        let Some(exercise) = &self.scenario.exercise else { return Vec::new() };
        self.commands.iter().map(|command| command.to_reviewed(exercise, self.is_done())).collect()
    }

    /// Whether no replay is left.
    pub fn is_done(&self) -> bool {
        self.trial.is_none()
    }

    /// Replays for about one frame of the page. The review stops early, and leaves ratings
    /// undecided, if it exceeds its budget or a limit of the simulation.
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
            ReplayStatus::Running | ReplayStatus::Stopped(_) => {}
            ReplayStatus::Done => self.finish_trial(kind, ReplayEnding::from_run(&replay.run)),
        }
    }

    /// Rates the command that a finished replay has tried, and starts the next trial.
    fn finish_trial(&mut self, kind: ReplayKind, ending: Option<ReplayEnding>) {
        match kind {
            // The replay with all commands tries none. The others are compared with it.
            ReplayKind::Baseline => self.baseline = ending,
            ReplayKind::Without(index) => self.rate_omitted(index, ending),
            ReplayKind::WithoutStore(store) => self.rate_omitted_store(store, ending),
            ReplayKind::PutBack(index) => self.rate_put_back(index, ending),
            ReplayKind::Before(index) => {
                self.blame_open_goals(index, ending);
                return self.start_trial_before(index);
            }
        }
        self.start_next_trial();
    }

    /// Starts the trial of the last accepted command before the index `end`, unless no command up
    /// to there can have undone an open goal.
    fn start_trial_before(&mut self, end: usize) {
        let earlier = &self.commands[..end];
        let had_open_goal = earlier.iter().any(|command| {
            self.open_goals.iter().any(|goal| command.goals_met.get(*goal) == Some(&true))
        });
        let last = earlier.iter().rposition(|command| command.trial != TrialResult::Refused);
        if had_open_goal && let Some(index) = last {
            self.start_replay(ReplayKind::Before(index));
        }
    }

    /// Blames a command for the open goals that a replay meets if the student stops just before it.
    fn blame_open_goals(&mut self, index: usize, ending: Option<ReplayEnding>) {
        let Some(trial) = ending else { return };
        let (mut met, still_open): (Vec<usize>, Vec<usize>) =
            self.open_goals.iter().partition(|goal| trial.meets_goal(**goal));
        self.open_goals = still_open;

        let command = &mut self.commands[index];
        met.retain(|goal| command.goals_met.get(*goal) == Some(&true));
        met.retain(|goal| !command.undone_goals.contains(goal));
        command.undone_goals.extend(met);
    }

    /// Rates a command that seemed to make no difference, after a replay with it but without the
    /// student's later corrections. If that ends worse, it was a mistake that they have undone.
    fn rate_put_back(&mut self, index: usize, ending: Option<ReplayEnding>) {
        let (Some(baseline), Some(trial)) = (&self.baseline, ending) else { return };
        if trial.is_worse_than(baseline) {
            self.commands[index].trial = TrialResult::Undone;
        }
    }

    /// Marks a command as spare if the run ends no worse without it.
    fn rate_omitted(&mut self, omitted: usize, ending: Option<ReplayEnding>) {
        let (Some(baseline), Some(trial)) = (&self.baseline, ending) else { return };
        if trial.is_worse_than(baseline) {
            self.commands[omitted].was_needed = true;
            return;
        }

        // That replay differs from the trial in this one command only.
        let with_command = self.shortened.as_ref().unwrap_or(baseline);
        let command = &mut self.commands[omitted];
        let is_harmless = !command.has_warning && with_command.shows_no_harm(&trial);
        let leaves_no_change = with_command.has_same_state(&trial);
        command.trial = TrialResult::Spare { is_harmless };
        self.shortened = Some(trial);
        self.queue_trials();

        if leaves_no_change && let Some(mistake) = self.mistake_undone_by(omitted) {
            self.commands[mistake].trial = TrialResult::Undone;
            self.commands[omitted].trial = TrialResult::Undoing;
        } else {
            self.last_spare = Some(omitted);
            self.suspects.push(omitted);
        }
    }

    /// Marks the commands about a store as spare if the run ends no worse without them all.
    fn rate_omitted_store(&mut self, store: StoreId, ending: Option<ReplayEnding>) {
        let (Some(baseline), Some(trial)) = (&self.baseline, ending) else { return };
        if trial.is_worse_than(baseline) {
            return;
        }

        for index in self.pending_about(store) {
            self.commands[index].trial = TrialResult::Spare { is_harmless: false };
        }
        self.shortened = Some(trial);
        self.queue_trials();
    }

    /// The earlier command that the one at `index` only undid. A precaution
    /// of the known solution, such as evicting leaders for a restart, is no mistake.
    fn mistake_undone_by(&self, index: usize) -> Option<usize> {
        if !self.commands[index].was_needed {
            return None;
        }
        self.last_spare
            .filter(|earlier| *earlier < index && !self.commands[*earlier].is_in_a_solution)
    }

    fn pending(&self) -> Vec<usize> {
        let indexes = 0..self.commands.len();
        indexes.filter(|index| self.commands[*index].trial == TrialResult::Pending).collect()
    }

    fn pending_about(&self, store: StoreId) -> Vec<usize> {
        let mut pending = self.pending();
        pending.retain(|index| self.commands[*index].stores.contains(&store));
        pending
    }

    /// Queues a trial of each pending command, and of each store that several of them name.
    fn queue_trials(&mut self) {
        self.untried = self.pending();
        let named = self.commands.iter().flat_map(|command| command.stores.iter().copied());
        let stores: SortedSet<StoreId> = named.collect();
        self.untried_stores =
            stores.iter().copied().filter(|store| self.pending_about(*store).len() > 1).collect();
    }

    /// Starts the next trial. Once all commands are tried, the pending ones are needed.
    fn start_next_trial(&mut self) {
        if let Some(index) = self.untried.pop() {
            self.start_replay(ReplayKind::Without(index));
            return;
        }
        if let Some(store) = self.untried_stores.pop() {
            self.start_replay(ReplayKind::WithoutStore(store));
            return;
        }
        for index in self.pending() {
            self.commands[index].trial = TrialResult::Needed;
        }
        while let Some(index) = self.suspects.pop() {
            if self.may_have_been_undone(index) {
                self.start_replay(ReplayKind::PutBack(index));
                return;
            }
        }
    }

    fn may_have_been_undone(&self, index: usize) -> bool {
        let command = &self.commands[index];
        matches!(command.trial, TrialResult::Spare { .. })
            && !command.is_in_a_solution
            && self.commands[index..].iter().any(|later| later.trial == TrialResult::Undoing)
    }

    /// Starts a replay. It leaves out the commands that were refused or are known not to help.
    fn start_replay(&mut self, kind: ReplayKind) {
        use TrialResult::{Refused, Spare, Undoing, Undone};
        let mut record = self.record.clone();
        // Remove from the back, so that the remaining indices stay valid.
        for (index, command) in self.commands.iter().enumerate().rev() {
            if kind == ReplayKind::PutBack(index) {
                continue;
            }
            if kind == ReplayKind::Without(index)
                || matches!(kind, ReplayKind::WithoutStore(id) if command.stores.contains(&id))
                || matches!(kind, ReplayKind::Before(first_omitted) if index >= first_omitted)
                || matches!(command.trial, Spare { .. } | Undone | Undoing | Refused)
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
