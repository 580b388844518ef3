//! The exercise: after a scenario's story has broken the cluster, the visitor repairs it. The
//! visitor's *turn* begins at the moment from which repairs and optional steps start.
//!
//! The end of a story is free play. The exercise opens only when the visitor asks for it, or plays
//! a cure. The run's record says whether it is open, so branches, links and reloads keep that.

use course::ProgressStatus;
use scenario::{Attempt, Condition, ExerciseStatus, RecordedInput, Run, RunInput, Text};
use sim::{Millis, RegionId, StoreId};
use view::state::replicas::ReplicasByTable;

use super::classroom::lesson::LessonStage;
use super::screen::LayoutMode;
use crate::model::runs::clock::PlayMode;
use crate::model::runs::landmark::Landmark;
use crate::model::runs::session::AfterReplay;
use crate::model::update::inputs::InputSubmission;
use crate::model::{Effect, Model, SeekTarget, Update};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ExerciseMsg {
    /// Show the exercise of an incident in place of its steps.
    Open,
    Hint,
    /// Go back to where the exercise begins.
    BackToStart,
    SawSolution,
    CopyAnswer,
    SaveAnswer,
}

/// The state of the exercise, apart from the run.
#[derive(Debug, Default)]
pub(crate) struct ExerciseState {
    /// The number of hints that were shown.
    pub(crate) hints_shown: usize,
    pub(crate) saw_solution: bool,
    /// The link that was handed in, or why there is none, until the run changes.
    pub(crate) answer_link: Option<Result<String, Text>>,
    /// Whether the clock stops as soon as the exercise is solved.
    pub(crate) pauses_when_solved: bool,
}

/// The moment at which the visitor's turn begins, or `None` while the story is still playing. A run
/// with a single cluster was opened for the exercise, and need not wait for the story's end.
pub(crate) fn turn_start(run: &Run) -> Option<Millis> {
    let is_turn = run.story_end().is_some() || run.clusters().len() == 1;
    if is_turn { run.exercise_start() } else { None }
}

impl Model {
    /// Handles the exercise's buttons. Hints and the solution are recorded as help that was taken.
    pub(crate) fn handle_exercise(&mut self, msg: ExerciseMsg) -> Update {
        let effects = match msg {
            ExerciseMsg::Open => self.open_exercise(),
            ExerciseMsg::Hint => {
                self.exercise.hints_shown += 1;
                let mut effects = self.classroom.record_hints(self.exercise.hints_shown);
                effects.push(self.save_help());
                effects
            }
            // After solving the exercise, a look at the author's solution does not count as help.
            ExerciseMsg::SawSolution if self.is_solved() => Vec::new(),
            ExerciseMsg::SawSolution => {
                self.exercise.saw_solution = true;
                let mut effects = self.classroom.record_status(ProgressStatus::Shown, &self.runs);
                effects.push(self.save_help());
                effects
            }
            ExerciseMsg::CopyAnswer => self.copy_answer(),
            ExerciseMsg::SaveAnswer => vec![self.download_answer()],
            ExerciseMsg::BackToStart => {
                if let Some(lesson) = self.classroom.lesson_mut() {
                    lesson.reset_checklist();
                }
                self.playback.clock.mode = PlayMode::Paused;
                self.console.target = None;
                self.selected = None;
                self.branch_from_turn_start(Vec::new()).effects
            }
        };
        Update { redraw: true, effects }
    }

    /// Opens the exercise of an incident, in the state that its author has prepared.
    fn open_exercise(&mut self) -> Vec<Effect> {
        let run = self.run();
        // An exercise in prevention begins before the story's failure.
        let is_start_passed = turn_start(run) < run.story_end();
        // A store that was stopped in free play must not count as the learner's harm.
        let mut attempts = (0..run.clusters().len()).filter_map(|cluster| run.attempt(cluster));
        let has_played_freely = attempts.any(|attempt| attempt.command_count > 0);

        let mut effects;
        if is_start_passed || has_played_freely {
            let earlier = self.runs.current.record().into_owned();
            effects = self.handle_exercise(ExerciseMsg::BackToStart).effects;
            self.offer_earlier_run(&earlier);
        } else {
            self.runs.current.set_exercise_status(self.status_to_record(ExerciseStatus::Open));
            self.console.target = None;
            effects = self.seek(SeekTarget::Newest).effects;
            effects.push(self.persist_runs());
        }
        effects.push(Effect::Focus("turn".into()));
        effects
    }

    /// The exercise status to write into a run's record. In the course there is none,
    /// because the lesson's stage decides there.
    pub(crate) fn status_to_record(&self, status: ExerciseStatus) -> Option<ExerciseStatus> {
        if self.runs.current.scenario.exercise.is_none() || self.activity().is_course() {
            return None;
        }
        Some(status)
    }

    /// Writes the status of the exercise into a record that only implies it, such as that of a
    /// short address or an earlier version. Otherwise the visitor's next command would change it.
    pub(crate) fn record_exercise_status(&mut self) {
        // The implied status depends on all inputs, so it is known only after the replay.
        if self.runs.current.is_replaying() && !self.activity().is_course() {
            return;
        }
        let status = self.status_to_record(self.run().exercise_status());
        self.runs.current.set_exercise_status(status);
    }

    /// Whether the exercise is open, and has begun at the shown moment.
    pub(crate) fn is_in_exercise(&self) -> bool {
        let is_open = self.runs.on_screen().run().exercise_status() == ExerciseStatus::Open;
        is_open && self.exercise_start().is_some_and(|start| start <= self.shown_at())
    }

    /// Whether the visitor could open the exercise now, and has not.
    pub(crate) fn can_open_exercise(&self) -> bool {
        self.exercise_start().is_some() && !self.shows_exercise()
    }

    /// The moment at which the exercise would begin, if the run has reached it, and the first
    /// cluster has the release that needs a repair.
    pub(crate) fn exercise_start(&self) -> Option<Millis> {
        let run = self.runs.on_screen().run();
        let release = run.record().clusters[0].release;
        let is_buggy = release == Some(run.scenario().releases[0]);
        if run.scenario().exercise.is_none() || !is_buggy || !self.offers_exercise() {
            return None;
        }
        turn_start(run)
    }

    /// Whether the side panel shows the exercise. The course has a panel of its own.
    pub(crate) fn has_exercise_in_panel(&self) -> bool {
        self.shows_exercise() && !self.activity().is_course()
    }

    /// An embedded cluster has no exercise, and a lesson has its own only after its steps.
    fn offers_exercise(&self) -> bool {
        match self.lesson_stage() {
            Some(stage) => stage == LessonStage::Task,
            None => self.mode != LayoutMode::Embed,
        }
    }

    /// Whether the exercise only needs more time to count as solved, so that time may pass quickly.
    /// Either its goals are met and have to keep holding, or the played solution is taking effect.
    pub(crate) fn is_settling(&self) -> bool {
        let Some(attempt) = self.attempt() else { return false };
        let run = self.runs.on_screen().run();
        let last_step = run.issued().last().and_then(|issued| issued.origin.step());
        let is_solution_played =
            last_step.is_some_and(|step| run.scenario().steps[step].is_solution());
        let is_solution_at_work = is_solution_played && !attempt.is_idle;
        (attempt.is_met() || is_solution_at_work) && !attempt.is_solved() && !attempt.is_lost()
    }

    /// Whether the exercise has begun, or a replay is heading into it.
    pub(crate) fn shows_exercise(&self) -> bool {
        self.offers_exercise() && (self.is_in_exercise() || self.is_replaying_to_exercise())
    }

    /// Whether the run that is being replayed will be in its exercise once the replay ends.
    fn is_replaying_to_exercise(&self) -> bool {
        let session = &self.runs.current;
        let scenario = &session.scenario;
        if !session.is_replaying() || scenario.exercise.is_none() {
            return false;
        }
        if session.run().exercise_status() == ExerciseStatus::Closed {
            return false;
        }

        let record = session.record();
        let release = record.clusters[0].release;
        let buggy_release = scenario.releases[0];
        if release != Some(buggy_release) {
            return false;
        }

        // The replay has not got there yet, so look at the inputs that it will play.
        let is_recorded =
            |index| record.inputs.iter().any(|input| input.action == RunInput::StartStep(index));
        let earlier_steps = &scenario.steps[..scenario.exercise_step()];
        earlier_steps.iter().enumerate().all(|(index, step)| step.optional || is_recorded(index))
    }

    /// How far the exercise is solved. `None` outside of it.
    pub(crate) fn attempt(&self) -> Option<Attempt> {
        if self.is_in_exercise() { self.runs.on_screen().run().attempt(0) } else { None }
    }

    /// The replicas that have to change for the exercise's open goals, by Region and store. Only
    /// the first cluster has an exercise.
    pub(crate) fn replicas_to_fix(&self, cluster: usize) -> Vec<(RegionId, StoreId)> {
        if cluster != 0 {
            return Vec::new();
        }
        let exercise = &self.runs.on_screen().run().scenario().exercise;
        let (Some(exercise), Some(attempt)) = (exercise, self.attempt()) else { return Vec::new() };
        let open_goals =
            exercise.goals.iter().zip(&attempt.goals_met).filter(|(_, is_met)| !**is_met);
        let conditions: Vec<&Condition> = open_goals.map(|(goal, _)| &goal.condition).collect();
        ReplicasByTable::from_view(self.cluster_view(cluster)).replicas_to_fix(&conditions)
    }

    pub(crate) fn is_solved(&self) -> bool {
        self.attempt().is_some_and(|attempt| attempt.is_solved())
    }

    /// The step whose text is shown: the current one, or else the first. If all steps are optional,
    /// a step's text is shown only until the visitor does something else.
    pub(crate) fn explained_step(&self) -> Option<usize> {
        if self.has_steps() {
            return self.shown_step().or(Some(0));
        }
        let mut issued = self.runs.on_screen().run().issued().iter();
        issued.rfind(|issued| issued.at <= self.shown_at())?.origin.step()
    }

    /// The index of the step that the shown moment belongs to. If the cursor was sent to a step,
    /// that step counts, because steps that take no time share their moment with others.
    pub(crate) fn shown_step(&self) -> Option<usize> {
        if let Some(Landmark::Step(step)) = self.playback.visited {
            return Some(step);
        }
        self.runs.on_screen().run().step_at(self.shown_at())
    }

    /// Goes back to the start of the visitor's turn, and performs `inputs` there. That opens the
    /// exercise. Whatever was done since is kept as a branch.
    pub(crate) fn branch_from_turn_start(&mut self, inputs: Vec<RunInput>) -> Update {
        let Some(start) = turn_start(self.run()) else { return Update::nothing() };
        let mut record = self.runs.current.record().into_owned();
        record.exercise = self.status_to_record(ExerciseStatus::Open);
        let scenario = self.run().scenario();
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
        let scenario = self.run().scenario();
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
