//! Drives the run of a lesson: plays its steps, shows their answers, and begins the task. A *stage*
//! is the learner's place in the lesson, such as before a step or in the task.

use scenario::{Request, RunInput, Saved};
use view::guide::{Allowed, written_region};

use crate::model::classroom::Page;
use crate::model::classroom::lesson::{
    Assignment, LessonMsg, LessonRequest, Read, STAGE, Sitting, Stage, beginning,
};
use crate::model::console::answers;
use crate::model::refresh::Derived;
use crate::model::session::{OnReady, Session};
use crate::model::{Effect, Mode, Model, Submission, Update};

impl Model {
    /// Opens a lesson, and continues the learner's last run of it if there is one.
    pub(super) fn open_lesson(&mut self, assignment: Assignment) -> Update {
        if let Some(allowed) = assignment.allowed() {
            self.allowed = allowed;
        } else if self.mode != Mode::Embed {
            self.allowed = Allowed::default();
        }

        let Assignment { scenario, key, is_built_in } = assignment;
        let mut read = Read::Nothing;
        if self.mode == Mode::Embed {
            // The editor's preview stays at its step while the text changes.
            if let Some(lesson) = self.classroom.sitting() {
                read = lesson.passed(&self.runs.shown);
            }
            self.begin_with(beginning(scenario));
        } else {
            self.resume(beginning(scenario));
        }

        let lesson = Sitting::new(key, is_built_in, read, &self.runs.shown);
        self.classroom.page = Some(Page::Lesson(lesson));
        self.play_freely();
        Update { redraw: true, effects: self.follow_lesson() }
    }

    /// The learner's place in the open lesson. `None` outside a lesson.
    pub(crate) fn stage(&self) -> Option<Stage> {
        Some(self.classroom.sitting()?.stage_in(&self.runs.shown))
    }

    /// Whether the lesson keeps the clock from running.
    pub(crate) fn is_between_steps(&self) -> bool {
        matches!(self.stage(), Some(Stage::Before(_) | Stage::After(_) | Stage::End))
    }

    /// Whether a step of a lesson is playing.
    pub(crate) fn is_in_step(&self) -> bool {
        matches!(self.stage(), Some(Stage::Playing(_)))
    }

    /// Passes a message to the open lesson, and carries out its request.
    pub(super) fn use_lesson(&mut self, msg: LessonMsg) -> Update {
        let Some(lesson) = self.classroom.sitting_mut() else { return Update::nothing() };
        let mut effects = Vec::new();
        match lesson.update(msg, &self.runs.shown) {
            Some(LessonRequest::Focus(id)) => effects.push(Effect::Focus(id.into())),
            Some(LessonRequest::PlayStep(step)) => effects = self.play_step(step),
            Some(LessonRequest::Hurry) => {
                self.playback.cursor = None;
                self.play_freely();
            }
            Some(LessonRequest::NameCause(cause)) => {
                return self.submit(Submission::Inputs(vec![RunInput::NameCause(cause.into())]));
            }
            Some(LessonRequest::Restart) => {
                self.begin_with(beginning((*self.runs.shown.scenario).clone()));
                self.exercise.answer = None;
            }
            None => {}
        }
        effects.extend(self.follow_lesson());
        Update { redraw: true, effects }
    }

    /// Starts the lesson's step at this index, and the clock.
    fn play_step(&mut self, step: usize) -> Vec<Effect> {
        self.playback.cursor = None;
        self.play_freely();
        let is_query =
            matches!(self.run().scenario().steps[step].action(), Some(Request::Query(_)));
        let mut effects = self.submit(Submission::Inputs(vec![RunInput::StartStep(step)])).effects;
        // On a phone, the console is below the picture. Only a query has its result there.
        if !is_query {
            effects.push(Effect::ScrollToPicture);
        }
        effects
    }

    /// Keeps the open lesson in step with its run: begins the task when it is due, reveals a hidden
    /// picture, and reacts to a new stage.
    pub(crate) fn follow_lesson(&mut self) -> Vec<Effect> {
        let Some(lesson) = self.classroom.sitting() else { return Vec::new() };
        let mut stage = lesson.stage_in(&self.runs.shown);
        if lesson.is_task_due(stage, &self.runs.shown.scenario) {
            self.begin_task();
            stage = Stage::Task;
        }

        // A hidden picture is shown once its task is solved, or the solution was read.
        let should_reveal = stage == Stage::Task
            && self.activity().is_finding_out()
            && (self.exercise.saw_solution || self.is_solved());
        if should_reveal && let Some(lesson) = self.classroom.sitting_mut() {
            lesson.is_revealed = true;
            self.playback.redraw();
        }
        self.enter_stage(stage)
    }

    /// If the lesson's `stage` is a new one: moves the focus to it, plays a step that needs no
    /// learner, and saves the progress.
    fn enter_stage(&mut self, stage: Stage) -> Vec<Effect> {
        let scenario = self.runs.shown.scenario.clone();
        let lesson = self.classroom.sitting_mut().expect("only an open lesson has a stage");
        let Some(arrival) = lesson.arrive(stage, &scenario) else { return Vec::new() };
        let progress_key = lesson.key.clone();

        let mut effects = Vec::new();
        if arrival.takes_focus {
            effects.push(Effect::Focus(STAGE.into()));
        }
        if let Some(step) = arrival.play {
            effects.extend(self.play_step(step));
        }
        if stage == Stage::Task {
            effects.push(self.kept());
        }
        if let (Some(step), Some(key)) = (arrival.reached, progress_key) {
            self.classroom.learners.note(|progress| progress.reach(&key, step));
            effects.push(Effect::KeepProgress);
        }

        self.viewing.follow_monitoring(stage, &scenario);
        self.invalidate(Derived::Guide);
        self.playback.redraw();
        effects
    }

    /// Begins the lesson's task in a fresh run, so that it starts from the state that the judge
    /// expects, however the steps were played.
    fn begin_task(&mut self) {
        let scenario = self.runs.shown.scenario.clone();
        if scenario.exercise.as_ref().is_some_and(|task| task.is_without_picture) {
            // The answers to the steps would pass for evidence of the task's fault.
            self.console.clear();
        }
        let record = Saved::task((*scenario).clone()).record;
        let session = Session::open(scenario, record, OnReady::default());
        self.change_run(|runs| runs.replace(session));
        self.classroom.sitting_mut().expect("a lesson is open").begin_task();
        self.play_freely();
    }

    /// Shows in the console the answers to what a lesson's steps have issued since the last call.
    /// Returns whether that included a write, which is shown in slow motion.
    pub(crate) fn echo_steps(&mut self) -> bool {
        let Some(lesson) = self.classroom.sitting_mut() else { return false };
        let mut has_written = false;
        for index in lesson.take_unechoed(&self.runs.shown) {
            let issued = &self.run().issued()[index];
            let Some(step) = issued.origin.step() else { continue };
            if matches!(issued.request, Request::Wait(_)) {
                continue;
            }

            // The commands by which a step breaks the cluster would give the task away. Only the
            // learner's action, queries and optional steps such as the solution are shown.
            let step = &self.run().scenario().steps[step];
            let is_shown = step.optional
                || matches!(issued.request, Request::Query(_))
                || step.action() == Some(&issued.request);
            has_written |= written_region(&issued.request).is_some();
            let entries = answers(self.run(), index, self.lang);
            self.note_outcome(Some(index), &entries);
            if is_shown {
                self.console.show(entries);
            }
        }
        has_written
    }
}
