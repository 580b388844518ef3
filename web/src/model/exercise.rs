//! After the story it is the reader's turn: the exercise, and the moment at which repairs begin.

use course::Status;
use scenario::{Attempt, Condition, Input, Run, RunInput, Text};
use sim::{Millis, RegionId, StoreId};
use view::state::replicas::Replicas;

use super::classroom::lesson::Stage;
use super::clock::Playing;
use super::session::OnReady;
use super::{Mode, Model, Seek, Update};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ExerciseMsg {
    Hint,
    /// Go back to where it begins.
    Back,
    SawSolution,
    CopyAnswer,
    SaveAnswer,
}

/// What the exercise remembers beside the run.
#[derive(Debug, Default)]
pub(crate) struct Exercise {
    pub(crate) hints: usize,
    pub(crate) saw_solution: bool,
    /// The link that was handed in, or why there is none, until the run changes.
    pub(crate) answer: Option<Result<String, Text>>,
    /// Whether time stops as soon as it is solved.
    pub(super) is_awaited: bool,
}

/// Where the exercise and what there is to try begin. `None` while the story is still told: an
/// exercise that begins before its end is only for those who came for it, alone with the release
/// that needs it.
pub(crate) fn turn_start(run: &Run) -> Option<Millis> {
    let is_turn = run.story_end().is_some() || run.worlds().len() == 1;
    run.exercise_start().filter(|_| is_turn)
}

impl Model {
    pub(super) fn exercise(&mut self, msg: ExerciseMsg) -> Update {
        let effects = match msg {
            ExerciseMsg::Hint => {
                self.exercise.hints += 1;
                vec![self.exercise.kept_help(&self.runs.shown.scenario)]
            }
            // Comparing one's own solution with the author's is no help.
            ExerciseMsg::SawSolution if self.is_solved() => Vec::new(),
            ExerciseMsg::SawSolution => {
                self.exercise.saw_solution = true;
                let mut effects = self.classroom.note_status(Status::Shown, &self.runs);
                effects.push(self.exercise.kept_help(&self.runs.shown.scenario));
                effects
            }
            ExerciseMsg::CopyAnswer => self.copy_answer(),
            ExerciseMsg::SaveAnswer => vec![self.save_answer()],
            ExerciseMsg::Back => {
                self.playback.clock.playing = Playing::Paused;
                (self.console.target, self.selected) = (None, None);
                self.go_on_from_turn(Vec::new()).effects
            }
        };
        Update { redraw: true, effects }
    }

    /// Whether the exercise has begun, and the first world is of the release that needs a repair.
    pub(crate) fn is_in_exercise(&self) -> bool {
        let run = self.runs.on_screen().run();
        let is_faulty = run.record().worlds[0].0 == Some(run.scenario().releases[0]);
        let is_begun = turn_start(run).is_some_and(|start| start <= self.shown_at());
        run.scenario().exercise.is_some() && is_faulty && is_begun && self.offers_exercise()
    }

    /// An embedded cluster has no exercise, and a lesson has its own only after its steps.
    fn offers_exercise(&self) -> bool {
        match self.stage() {
            Some(stage) => stage == Stage::Task,
            None => self.mode != Mode::Embed,
        }
    }

    /// Whether time may pass quickly, since no waiting is left for the learner: the goals only
    /// have to keep holding, or a played solution is taking effect.
    pub(crate) fn is_settling(&self) -> bool {
        let Some(attempt) = self.attempt() else { return false };
        let run = self.runs.on_screen().run();
        let step = run.issued().last().and_then(|issued| issued.origin.step());
        let is_played = step.is_some_and(|step| run.scenario().steps[step].is_solution());
        (attempt.is_met() || is_played && !attempt.is_idle)
            && !attempt.is_solved()
            && !attempt.is_lost()
    }

    /// Whether the exercise has begun, or the run is being replayed to where it begins.
    pub(crate) fn shows_exercise(&self) -> bool {
        if !self.offers_exercise() {
            return false;
        }
        if self.is_in_exercise() {
            return true;
        }
        let (shown, scenario) = (&self.runs.shown, &self.runs.shown.scenario);
        if !shown.is_replaying() || scenario.exercise.is_none() || self.frame.worlds.len() != 1 {
            return false;
        }
        let record = shown.record();
        let mut before = scenario.steps[..scenario.exercise_step()].iter().enumerate();
        let is_played =
            |at| record.inputs.iter().any(|input| input.action == RunInput::StartStep(at));
        record.worlds[0].0 == Some(scenario.releases[0])
            && before.all(|(at, step)| step.optional || is_played(at))
    }

    /// How far the exercise is solved. `None` outside of it.
    pub(crate) fn attempt(&self) -> Option<Attempt> {
        self.is_in_exercise().then(|| self.runs.on_screen().run().attempt(0)).flatten()
    }

    /// The replicas that have to change for the exercise's open goals, by Region and store.
    pub(crate) fn wanted(&self, world: usize) -> Vec<(RegionId, StoreId)> {
        let exercise = &self.runs.on_screen().run().scenario().exercise;
        let attempt = self.attempt().filter(|_| world == 0);
        let (Some(exercise), Some(attempt)) = (exercise, attempt) else { return Vec::new() };
        let goals = exercise.goals.iter().zip(&attempt.met).filter(|(_, met)| !**met);
        let goals: Vec<&Condition> = goals.map(|(goal, _)| &goal.condition).collect();
        Replicas::of(self.world(world)).wanted(&goals)
    }

    pub(super) fn is_solved(&self) -> bool {
        self.attempt().is_some_and(|attempt| attempt.is_solved())
    }

    /// The step whose text is shown: the last one at the moment looked at, or the first of all. In
    /// a cluster without a course none is once something else was done.
    pub(crate) fn explained_step(&self) -> Option<usize> {
        if self.has_steps() {
            return self.shown_step().or(Some(0));
        }
        let mut issued = self.runs.on_screen().run().issued().iter();
        issued.rfind(|issued| issued.at <= self.shown_at())?.origin.step()
    }

    /// The last step at the moment looked at.
    pub(super) fn shown_step(&self) -> Option<usize> {
        let asked = self.playback.step.filter(|_| self.playback.cursor.is_some());
        asked.or_else(|| self.runs.on_screen().run().step_at(self.shown_at()))
    }

    /// Performs inputs where the reader's turn began, whatever was done since. That is kept as a
    /// branch.
    pub(super) fn go_on_from_turn(&mut self, inputs: Vec<RunInput>) -> Update {
        let Some(start) = turn_start(self.run()) else { return Update::nothing() };
        let mut record = self.runs.shown.record().into_owned();
        let scenario = self.run().scenario();
        if scenario.exercise_step() < scenario.steps.len() {
            record.keep_clusters(1);
        }
        let shown = self.story_inputs(&record.inputs, start);
        if (record.inputs.len(), record.until) == (shown, start) {
            let update = self.seek(Seek::Now);
            return if inputs.is_empty() { update } else { self.perform_now(inputs) };
        }
        self.show_branch(&record, shown, start, OnReady { inputs, look_at: None });
        Update { redraw: true, effects: vec![self.kept()] }
    }

    /// How many of a run's inputs belong to the story before the reader's turn, from `start` on.
    fn story_inputs(&self, inputs: &[Input], start: Millis) -> usize {
        let scenario = self.run().scenario();
        let shown = |input: &Input| match input.action {
            RunInput::StartStep(step) => {
                Some(step < scenario.exercise_step() && !scenario.steps[step].optional)
            }
            RunInput::Issue { .. } | RunInput::SetKnobs { .. } | RunInput::NameCause(_) => None,
        };
        let steps = inputs.iter().rposition(|input| shown(input) == Some(true));
        let steps = steps.map_or(0, |last| last + 1);
        let own = |input: &&Input| input.at < start && shown(input).is_none();
        steps + inputs[steps..].iter().take_while(own).count()
    }
}
