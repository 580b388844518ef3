//! Routes the messages of the course's pages, and gives lessons and drills their runs. *Own*
//! lessons and courses are those that a trainer has written; browser storage keeps them.

use std::rc::Rc;

use scenario::{HandIn, Record, Saved, Scenario, library};

use crate::model::classroom::progress::{ProgressMsg, ProgressRequest, attempt_mark};
use crate::model::classroom::shelf::Item;
use crate::model::classroom::{Page, PageRequest, SHELF_HEADING};
use crate::model::file::FileText;
use crate::model::runs::RunKind;
use crate::model::session::{OnReady, Session};
use crate::model::share::Address;
use crate::model::{ClassroomMsg, Effect, Model, Update};

impl Model {
    /// Passes a message to the course's page that it is for, or handles it for the overview.
    pub(super) fn use_classroom(&mut self, msg: ClassroomMsg) -> Update {
        let lang = self.lang;
        let lab_address = self.lab_address();
        let classroom = &mut self.classroom;
        let copied = &mut self.share.copied;
        let sync_own_lessons = || vec![Effect::KeepOwn, Effect::Focus(SHELF_HEADING.into())];
        let effects = match msg {
            ClassroomMsg::Lesson(msg) => return self.use_lesson(msg),
            ClassroomMsg::Drill(msg) => return self.use_drill(msg),
            ClassroomMsg::Trainer(msg) => {
                return classroom.use_trainer(msg, &lab_address, copied, lang);
            }
            ClassroomMsg::Editor(msg) => return classroom.use_editor(msg, copied, lang),
            ClassroomMsg::Refresh => return classroom.refresh(),
            ClassroomMsg::Progress(msg) => self.use_progress(msg),
            ClassroomMsg::OpenFile(text) => self.open_handout(text),
            ClassroomMsg::Download(id) => {
                classroom.shelf.get(&id).map(Item::download).into_iter().collect()
            }
            ClassroomMsg::Remove(id) => {
                classroom.shelf.remove(&id);
                sync_own_lessons()
            }
            ClassroomMsg::Restore => {
                classroom.shelf.restore();
                sync_own_lessons()
            }
            ClassroomMsg::Copy(text) => vec![Effect::Copy(text)],
        };
        Update { redraw: true, effects }
    }

    /// Passes on a message about the learner's name or progress, and carries out its request.
    fn use_progress(&mut self, msg: ProgressMsg) -> Vec<Effect> {
        match self.classroom.use_progress(msg, &self.runs, &mut self.exercise) {
            ProgressRequest::Effects(effects) => effects,
            ProgressRequest::Pause => {
                let mut effects = self.pause().effects;
                effects.push(Effect::Focus("learner".into()));
                effects
            }
            ProgressRequest::Reopen(address) => {
                let mut effects = self.open_classroom(address).effects;
                effects.extend([Effect::KeepProgress, Effect::Focus("course-title".into())]);
                effects
            }
        }
    }

    /// Opens a trainer's file with a lesson or a course, and keeps it in browser storage.
    fn open_handout(&mut self, text: FileText) -> Vec<Effect> {
        let address = match self.classroom.take_file(text, &self.share.page) {
            Ok(address) => address,
            Err(problem) => {
                self.classroom.problem = Some(problem);
                return vec![Effect::Focus("course-title".into())];
            }
        };
        let mut effects = vec![Effect::KeepOwn, Effect::SetAddress(address.request())];
        effects.extend(self.open_classroom(address).effects);
        let asks_for_name = matches!(self.classroom.page, Some(Page::Name));
        effects.push(Effect::Focus(if asks_for_name { "learner" } else { "course-title" }.into()));
        effects
    }

    /// Opens the course's page that an address names.
    pub(super) fn open_classroom(&mut self, address: Address) -> Update {
        self.share.page.clone_from(&address.page);
        match self.classroom.open(address, &mut self.share.copied, self.lang) {
            PageRequest::Show(update) => update,
            PageRequest::Pause(effects) => {
                let mut update = self.pause();
                update.effects.extend(effects);
                update
            }
            PageRequest::Lesson(assignment) => self.open_lesson(*assignment),
            PageRequest::Drill(drill) => self.open_drill(*drill),
        }
    }

    /// Continues the learner's last run of a scenario, or else begins with `start`.
    pub(super) fn resume(&mut self, start: Saved) {
        self.runs.reword(&start.scenario);
        self.classroom.earlier_run = None;

        // A run can be continued if it has the very same scenario, and is no other learner's.
        let source = start.scenario.to_string();
        let learners = &self.classroom.learners;
        let can_continue = |scenario: &Scenario, record: &Record| {
            scenario.id == start.scenario.id
                && scenario.to_string() == source
                && learners.may_continue(attempt_mark(scenario, record))
        };
        if !can_continue(&self.runs.shown.scenario, &self.runs.shown.record()) {
            let last = self.runs.last_saved(|run| {
                run.record.worlds.len() == 1 && can_continue(&run.scenario, &run.record)
            });
            if let Some(number) = last {
                self.change_run(|runs| runs.switch(number));
                self.exercise.recall_help(&self.classroom.memory.help, &self.runs.shown.scenario);
            } else {
                self.classroom.earlier_run = self.earlier_run(&start.scenario);
                self.begin_with(start);
            }
        }
        self.notice = None;
    }

    /// The link to the learner's last run of another version of a lesson or drill.
    fn earlier_run(&self, lesson: &Scenario) -> Option<String> {
        // Own lessons that have nothing in common may share an ID.
        let is_built_in = library::text(&lesson.id).is_some();
        let number = self.runs.last_saved(|run| {
            (&run.scenario.id, run.scenario.variant) == (&lesson.id, lesson.variant)
                && (is_built_in || run.scenario.title == lesson.title)
                && run.kind == RunKind::Own
                && run.record.worlds.len() == 1
                && self.classroom.learners.may_continue(attempt_mark(&run.scenario, &run.record))
        })?;
        let run = self.runs.saved(number)?;
        let saved = Saved {
            scenario: (*run.scenario).clone(),
            record: run.record.clone(),
            looked_at: None,
        };
        HandIn::default().link(&saved).ok()
    }

    /// Shows a new run. The one before stays among the saved runs.
    pub(super) fn begin_with(&mut self, Saved { scenario, record, .. }: Saved) {
        let scenario = self.runs.shared(Rc::new(scenario));
        self.change_run(|runs| runs.show(Session::open(scenario, record, OnReady::default())));
        self.notice = None;
        self.selected = None;
        self.viewing.release_distance();
    }
}
