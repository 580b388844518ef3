//! Drives the run of a lesson: plays its steps, shows their answers, and begins the task. A *stage*
//! is the student's place in the lesson, such as before a step or in the task.

use scenario::{Request, RunInput, SavedRun};
use view::guide::{AllowedActions, written_region};
use view::scene::Layer;

use crate::Model;
use crate::choices::action::InputSubmission;
use crate::choices::classroom::CoursePage;
use crate::choices::classroom::checklist::is_unsafe_recovery;
use crate::choices::classroom::lesson::{
    Assignment, LessonMsg, LessonRequest, LessonStage, LessonState, ReadSteps, STAGE_ID,
    initial_lesson_run,
};
use crate::choices::console::answer_entries;
use crate::choices::drawer::Drawer;
use crate::choices::screen::LayoutMode;
use crate::messages::{Effect, Update};
use crate::runs::session::{AfterReplay, Session};

impl Model {
    /// Opens a lesson, and continues the student's last run of it if there is one.
    pub(super) fn open_lesson(&mut self, assignment: Assignment) -> Update {
        // Without a list in the lesson, all actions are allowed, but an embed keeps its author's.
        if let Some(allowed) = assignment.allowed_actions() {
            self.choices.allowed_actions = allowed;
        } else if self.choices.mode != LayoutMode::Embed {
            self.choices.allowed_actions = AllowedActions::default();
        }

        let Assignment { scenario, progress_key, is_in_course, is_built_in } = assignment;
        let mut read_steps = ReadSteps::Nothing;
        if self.choices.mode == LayoutMode::Embed {
            // The editor's preview is an embed that is reopened at each change of the text. It
            // starts a new run, but remembers the steps that were passed, to stay at its place.
            if let Some(lesson) = self.choices.classroom.lesson() {
                read_steps = lesson.passed_steps(&self.runs.current);
            }
            self.start_run(initial_lesson_run(scenario));
        } else {
            self.resume_or_start(initial_lesson_run(scenario));
            // The progress may come from another browser, which has the run.
            if self.runs.current.record().inputs.is_empty() {
                let progress = self.choices.classroom.students.progress().lesson(&progress_key);
                read_steps = ReadSteps::from_progress(progress, &self.runs.current.scenario);
            }
        }

        let lesson = LessonState::new(
            progress_key,
            is_in_course,
            is_built_in,
            read_steps,
            &self.runs.current,
        );
        self.choices.classroom.page = Some(CoursePage::Lesson(lesson));
        self.choices.drawer = Drawer::default();
        self.play_freely();
        Update { redraw: true, effects: self.sync_lesson() }
    }

    /// Passes a message to the open lesson, and carries out its request.
    pub(super) fn handle_lesson(&mut self, msg: LessonMsg) -> Update {
        let Some(lesson) = self.choices.classroom.lesson_mut() else { return Update::nothing() };
        let mut effects = Vec::new();
        match lesson.update(msg, &self.runs.current) {
            Some(LessonRequest::Focus(id)) => effects.push(Effect::Focus(id.into())),
            Some(LessonRequest::PlayStep(step)) => effects = self.play_lesson_step(step),
            // The student skips to the step's end. The step gets there only if the clock runs.
            Some(LessonRequest::Hurry) => {
                self.runs.playback.cursor = None;
                self.play_freely();
            }
            Some(LessonRequest::NameCause(cause)) => {
                return self
                    .submit(InputSubmission::Inputs(vec![RunInput::NameCause(cause.into())]));
            }
            Some(LessonRequest::Restart) => {
                self.start_run(initial_lesson_run((*self.runs.current.scenario).clone()));
                self.choices.exercise.answer_link = None;
                self.choices.drawer = Drawer::default();
            }
            None => {}
        }
        effects.extend(self.sync_lesson());
        Update { redraw: true, effects }
    }

    /// Starts the lesson's step at this index, and the clock.
    fn play_lesson_step(&mut self, step: usize) -> Vec<Effect> {
        self.runs.playback.cursor = None;
        self.play_freely();
        let is_query = matches!(
            self.runs.run().scenario().steps[step].student_request(),
            Some(Request::Query(_))
        );
        let mut effects =
            self.submit(InputSubmission::Inputs(vec![RunInput::StartStep(step)])).effects;
        // Scroll to the step's result. On a phone the console is below the picture, so for a query,
        // whose result is in the console, the page stays where it is.
        if !is_query {
            effects.push(Effect::ScrollToPicture);
        }
        effects
    }

    /// Keeps the open lesson in step with its run: begins the task when it is due, reveals a hidden
    /// picture, reacts to a new stage, and records how the task has ended.
    pub(crate) fn sync_lesson(&mut self) -> Vec<Effect> {
        let Some(lesson) = self.choices.classroom.lesson() else { return Vec::new() };
        let mut stage = lesson.stage_in(&self.runs.current);
        if lesson.is_task_due(stage, &self.runs.current.scenario) {
            self.begin_task();
            stage = LessonStage::Task;
        }

        // A hidden picture is shown once its task is solved, or the solution was read.
        let should_reveal = stage == LessonStage::Task
            && self.state().activity().is_find_out_task()
            && (self.choices.exercise.saw_solution || self.state().is_solved());
        if should_reveal && let Some(lesson) = self.choices.classroom.lesson_mut() {
            lesson.is_revealed = true;
            self.needs_redraw = true;
        }
        let mut effects = self.enter_stage(stage);
        effects.extend(self.record_explained_failure());
        effects.extend(self.record_solved_task());
        effects
    }

    /// Reacts to the lesson's `stage` if it has just been reached: moves the focus to it, plays a
    /// step that needs no action by the student, and saves the progress.
    fn enter_stage(&mut self, stage: LessonStage) -> Vec<Effect> {
        let scenario = self.runs.current.scenario.clone();
        let lesson = self.choices.classroom.lesson_mut().expect("only an open lesson has a stage");
        let Some(arrival) = lesson.enter_stage(stage, &scenario) else { return Vec::new() };
        let progress_key = lesson.progress_key.clone();

        let mut effects = Vec::new();
        if arrival.takes_focus {
            effects.push(Effect::Focus(STAGE_ID.into()));
        }
        if let Some(step) = arrival.step_to_play {
            effects.extend(self.play_lesson_step(step));
        }
        // The task has a fresh run, which a reload must find.
        if stage == LessonStage::Task {
            effects.push(self.persist_runs());
        }
        if let Some(step) = arrival.reached_step {
            self.choices
                .classroom
                .students
                .update_progress(|progress| progress.record_step(&progress_key, step));
            effects.push(Effect::SyncProgress);
        }

        // The charts do not all fit above the console, which is folded unless the step needs it.
        if let LessonStage::Before(index) = stage
            && let step = &scenario.steps[index]
            && step.student_request().is_none()
            && step.scenes.iter().any(|scene| scene.added_layers.has(Layer::Monitoring))
        {
            self.choices.drawer = Drawer::default();
        }

        self.choices.viewing.follow_lesson(stage, &scenario);
        self.needs_redraw = true;
        effects
    }

    /// Begins the lesson's task in a fresh run, so that it starts from the state that the judge
    /// expects, however the steps were played.
    fn begin_task(&mut self) {
        let scenario = self.runs.current.scenario.clone();
        if scenario.exercise.as_ref().is_some_and(|task| task.is_without_picture) {
            // The student has to find the fault with the console. Old answers from the steps could
            // be mistaken for evidence of that fault.
            self.choices.console.clear();
        }
        let record = SavedRun::at_exercise_start((*scenario).clone()).record;
        let session = Session::open(scenario, record, AfterReplay::default());
        self.change_run(|runs| runs.replace(session));
        // For the student, the task continues the steps.
        self.choices.console.remove_last_divider();
        self.choices.classroom.lesson_mut().expect("a lesson is open").begin_task();
        self.play_freely();
    }

    /// Shows in the console the answers to what a lesson's steps have issued since the last call.
    /// Returns whether that included a write, which is shown in slow motion.
    pub(crate) fn echo_lesson_steps(&mut self) -> bool {
        let Some(lesson) = self.choices.classroom.lesson_mut() else { return false };
        let unechoed = lesson.take_unechoed(&self.runs.current);
        let all_issued = self.runs.current.run().issued();
        if unechoed.clone().any(|index| is_unsafe_recovery(&all_issued[index].request)) {
            lesson.hide_checklist();
        }

        let mut has_written = false;
        for index in unechoed {
            let issued = &self.runs.run().issued()[index];
            // The student's own requests are answered when they are performed, and a wait has no
            // answer.
            let Some(step) = issued.origin.step() else { continue };
            if matches!(issued.request, Request::Wait(_)) {
                continue;
            }

            // Only optional steps (such as the solution), queries and the student's own action are
            // printed. A step's other commands break the cluster, and would give the task away.
            let step = &self.runs.run().scenario().steps[step];
            let is_shown = step.optional
                || matches!(issued.request, Request::Query(_))
                || step.student_request() == Some(&issued.request);
            has_written |= written_region(&issued.request).is_some();
            let entries = answer_entries(self.runs.run(), index, self.choices.lang);
            self.update_pace_after_input(Some(index), &entries);
            if is_shown {
                self.choices.console.show_answer(entries);
                self.reveal_console();
            }
        }
        has_written
    }
}
