//! Opens the exercise, and handles its buttons. `choices::exercise` says when a run has one.

use course::ProgressStatus;
use scenario::{ExerciseStatus, RecordedInput, RunInput};
use sim::Millis;

use crate::Model;
use crate::choices::action::InputSubmission;
use crate::choices::exercise::{ExerciseMsg, moment_to_go_back_to, turn_start};
use crate::messages::{Effect, SeekTarget, Update};
use crate::runs::clock::PlayMode;
use crate::runs::session::AfterReplay;

impl Model {
    /// Handles the exercise's buttons. Hints and the solution are recorded as help that was taken.
    pub(crate) fn handle_exercise(&mut self, msg: ExerciseMsg) -> Update {
        let effects = match msg {
            ExerciseMsg::Open => self.open_exercise(),
            ExerciseMsg::Hint => {
                self.choices.exercise.hints_shown += 1;
                let mut effects =
                    self.choices.classroom.record_hints(self.choices.exercise.hints_shown);
                effects.push(self.save_help());
                effects
            }
            // After solving the exercise, a look at the author's solution does not count as help.
            ExerciseMsg::SawSolution if self.state().is_solved() => Vec::new(),
            ExerciseMsg::SawSolution => {
                self.choices.exercise.saw_solution = true;
                let mut effects =
                    self.choices.classroom.record_status(ProgressStatus::Shown, &self.runs);
                effects.push(self.save_help());
                effects
            }
            ExerciseMsg::CopyAnswer => {
                let mut effects = self.copy_answer();
                effects.extend(self.choices.classroom.remember_typed_name());
                effects
            }
            ExerciseMsg::SaveAnswer => {
                let mut effects = vec![self.download_answer()];
                effects.extend(self.choices.classroom.remember_typed_name());
                effects
            }
            ExerciseMsg::BackToStart => {
                if let Some(lesson) = self.choices.classroom.lesson_mut() {
                    lesson.reset_checklist();
                    lesson.debrief = None;
                }
                self.runs.playback.clock.mode = PlayMode::Paused;
                self.choices.console.target = None;
                self.choices.select(None);
                self.branch_from_turn_start(Vec::new()).effects
            }
        };
        Update { redraw: true, effects }
    }

    /// Opens the exercise of an incident, in the state that its author has prepared.
    fn open_exercise(&mut self) -> Vec<Effect> {
        let mut effects;
        if moment_to_go_back_to(self.runs.run()).is_some() {
            let earlier = self.runs.current.record().into_owned();
            effects = self.handle_exercise(ExerciseMsg::BackToStart).effects;
            self.offer_earlier_run(&earlier);
        } else {
            self.runs.current.set_exercise_status(self.status_to_record(ExerciseStatus::Open));
            self.choices.console.target = None;
            effects = self.seek(SeekTarget::Newest).effects;
            effects.push(self.persist_runs());
        }
        effects.push(Effect::Focus("turn".into()));
        effects
    }

    /// The exercise status to write into a run's record. In the course there is none,
    /// because the lesson's stage decides there.
    pub(crate) fn status_to_record(&self, status: ExerciseStatus) -> Option<ExerciseStatus> {
        if self.runs.current.scenario.exercise.is_none() || self.state().activity().is_course() {
            return None;
        }
        Some(status)
    }

    /// Writes the status of the exercise into a record that only implies it, such as that of a
    /// short address or an earlier version. Otherwise the visitor's next command would change it.
    pub(crate) fn record_exercise_status(&mut self) {
        // The implied status depends on all inputs, so it is known only after the replay.
        if self.runs.current.is_replaying() && !self.state().activity().is_course() {
            return;
        }
        let status = self.status_to_record(self.runs.run().exercise_status());
        self.runs.current.set_exercise_status(status);
    }

    /// Goes back to the start of the visitor's turn, and performs `inputs` there. That opens the
    /// exercise. Whatever was done since is kept as a branch.
    pub(crate) fn branch_from_turn_start(&mut self, inputs: Vec<RunInput>) -> Update {
        let Some(start) = turn_start(self.runs.run()) else { return Update::nothing() };
        let mut record = self.runs.current.record().into_owned();
        record.exercise = self.status_to_record(ExerciseStatus::Open);
        let scenario = self.runs.run().scenario();
        // Steps after the exercise's start continue the story's comparison of releases. The visitor
        // leaves that story here, and goes on with the first cluster alone.
        let begins_within_story = scenario.exercise_step() < scenario.steps.len();
        if begins_within_story {
            record.keep_clusters(1);
        }

        let story_inputs = self.story_input_count(&record.inputs, start);
        let is_at_start = record.inputs.len() == story_inputs && record.until == start;
        // If nothing has happened since the start, no branch is needed.
        if is_at_start {
            self.runs.current.set_exercise_status(record.exercise);
            self.runs.current.judged = None;
            let update = self.seek(SeekTarget::Newest);
            return if inputs.is_empty() {
                update
            } else {
                self.submit(InputSubmission::Inputs(inputs))
            };
        }
        self.show_branch(&record, story_inputs, start, AfterReplay { inputs, show_at: None });
        Update { redraw: true, effects: vec![self.persist_runs()] }
    }

    /// How many of a run's `inputs` come before the visitor's turn, which begins at `start`: all up
    /// to the story's last step, and the visitor's commands while that step was playing.
    fn story_input_count(&self, inputs: &[RecordedInput], start: Millis) -> usize {
        let scenario = self.runs.run().scenario();
        let is_story_step = |input: &RecordedInput| {
            matches!(input.action, RunInput::StartStep(step)
                if step < scenario.exercise_step() && !scenario.steps[step].optional)
        };
        let after_story = inputs.iter().rposition(is_story_step).map_or(0, |last| last + 1);
        let is_early_command = |input: &&RecordedInput| {
            input.at < start && !matches!(input.action, RunInput::StartStep(_))
        };
        after_story + inputs[after_story..].iter().take_while(is_early_command).count()
    }
}
