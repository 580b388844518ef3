//! Plays a lesson's run as its sitting asks: the steps, their answers, and the task.

use scenario::{Request, RunInput, Saved};
use view::guide::{Allowed, written_region};

use crate::model::classroom::Page;
use crate::model::classroom::checklist::CHECKLIST;
use crate::model::classroom::lesson::{
    Assignment, Interception, LessonMsg, LessonRequest, Read, STAGE, Sitting, Stage, beginning,
};
use crate::model::console::answers;
use crate::model::menu::{Note, Place};
use crate::model::session::{OnReady, Session};
use crate::model::{Effect, Mode, Model, Update};

impl Model {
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
            read =
                self.classroom.sitting().map_or(read, |sitting| sitting.passed(&self.runs.shown));
            self.begin_with(beginning(scenario));
        } else {
            self.resume(beginning(scenario));
        }
        let sitting = Sitting::new(key, is_built_in, read, &self.runs.shown);
        self.classroom.page = Some(Page::Lesson(sitting));
        self.play_freely();
        Update { redraw: true, effects: self.follow_lesson() }
    }

    pub(crate) fn stage(&self) -> Option<Stage> {
        Some(self.classroom.sitting()?.stage_in(&self.runs.shown))
    }

    pub(crate) fn is_finding_out(&self) -> bool {
        self.classroom.sitting().is_some_and(|sitting| sitting.is_finding_out(&self.runs.shown))
    }

    /// Whether the task is played like a drill, and is not over yet.
    pub(crate) fn is_like_drill(&self) -> bool {
        let has_cause =
            self.run().scenario().exercise.as_ref().is_some_and(|it| it.cause.is_some());
        has_cause && self.stage() == Some(Stage::Task) && self.is_finding_out()
    }

    /// Whether the lesson keeps the clock from running.
    pub(crate) fn is_between_steps(&self) -> bool {
        matches!(self.stage(), Some(Stage::Before(_) | Stage::After(_) | Stage::End))
    }

    pub(crate) fn is_in_step(&self) -> bool {
        matches!(self.stage(), Some(Stage::Playing(_)))
    }

    pub(super) fn use_lesson(&mut self, msg: LessonMsg) -> Update {
        let Some(sitting) = self.classroom.sitting_mut() else { return Update::nothing() };
        let mut effects = Vec::new();
        match sitting.update(msg, &self.runs.shown) {
            Some(LessonRequest::Focus(id)) => effects.push(Effect::Focus(id.into())),
            Some(LessonRequest::PlayStep(step)) => effects = self.play_step(step),
            Some(LessonRequest::Hurry) => {
                self.playback.cursor = None;
                self.play_freely();
            }
            Some(LessonRequest::NameCause(cause)) => {
                return self.perform(RunInput::NameCause(cause.into()));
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

    fn play_step(&mut self, step: usize) -> Vec<Effect> {
        self.playback.cursor = None;
        self.play_freely();
        // On a phone, the console is below the picture. Only a query has its result there.
        let is_query =
            matches!(self.run().scenario().steps[step].action(), Some(Request::Query(_)));
        let mut effects = self.perform_now(vec![RunInput::StartStep(step)]).effects;
        effects.extend((!is_query).then_some(Effect::ScrollToPicture));
        effects
    }

    /// Does what a new stage asks for: notes the progress, plays a step that needs no learner, and
    /// begins the task.
    pub(crate) fn follow_lesson(&mut self) -> Vec<Effect> {
        let Some(sitting) = self.classroom.sitting() else { return Vec::new() };
        let mut stage = sitting.stage_in(&self.runs.shown);
        if sitting.is_task_due(stage, &self.runs.shown.scenario) {
            self.begin_task();
            stage = Stage::Task;
        }
        // A hidden picture is shown once its task is solved, or the solution was read.
        let is_over = stage == Stage::Task
            && self.is_finding_out()
            && (self.exercise.saw_solution || self.is_solved());
        let sitting = self.classroom.sitting_mut().expect("it has a stage");
        if is_over {
            sitting.is_revealed = true;
            self.playback.redraw();
        }
        let scenario = self.runs.shown.scenario.clone();
        let Some(arrival) = sitting.arrive(stage, &scenario) else { return Vec::new() };
        let key = sitting.key.clone();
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
        if let (Some(step), Some(key)) = (arrival.reached, key) {
            self.classroom.learners.note(|progress| progress.reach(&key, step));
            effects.push(Effect::KeepProgress);
        }
        self.viewing.follow_monitoring(stage, &scenario);
        self.refresh_guide();
        self.playback.redraw();
        effects
    }

    /// The task starts from the state that the judge expects, however the steps were played.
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

    /// Lets a lesson handle requests. It refuses one at the click's `place`, or in the console.
    pub(crate) fn intercept(
        &mut self,
        requests: &[&Request],
        place: Option<&Place>,
    ) -> Option<Update> {
        let (request, key, focus) =
            match self.classroom.sitting_mut()?.intercept(requests, &self.runs.shown)? {
                Interception::Continue => return Some(self.use_lesson(LessonMsg::Continue)),
                Interception::Held(request) => (request, "checklist-first", Some(CHECKLIST)),
                Interception::Refused(request, key) => (request, key, None),
            };
        let reason = self.lang.text(key);
        let mut update = Update::redraw();
        match place {
            Some(place) => {
                let name = self.lang.text("lesson-refused").to_owned();
                update = self.show_note(name, Note::plain(reason), place.clone());
            }
            None => self.console.refuse(request, reason),
        }
        update.effects.extend(focus.map(|id| Effect::Focus(id.into())));
        Some(update)
    }

    /// Shows the answers to the action and the queries of a step, and to the solution, since the
    /// last call. Returns whether a line was a write, which is shown in slow motion.
    pub(crate) fn echo_steps(&mut self) -> bool {
        let Some(sitting) = self.classroom.sitting_mut() else { return false };
        let mut has_written = false;
        for at in sitting.take_unechoed(&self.runs.shown) {
            let issued = &self.run().issued()[at];
            let is_wait = matches!(issued.request, Request::Wait(_));
            let Some(step) = issued.origin.step().filter(|_| !is_wait) else { continue };
            let step = &self.run().scenario().steps[step];
            // The commands by which a step breaks the cluster would give the task away.
            let is_shown = step.optional
                || matches!(issued.request, Request::Query(_))
                || step.action() == Some(&issued.request);
            let written = written_region(&issued.request);
            let entries = answers(self.run(), at, self.lang);
            self.note_outcome(Some(at), &entries);
            if is_shown {
                self.console.show(entries);
            }
            has_written |= written.is_some();
        }
        has_written
    }
}
