//! Routes the messages of the course's pages, gives those pages their runs, and keeps the
//! playground's controls from leading out of them.

use std::rc::Rc;

use scenario::{HandIn, Record, Saved, Scenario, library};

use crate::model::classroom::drill::DrillMsg;
use crate::model::classroom::lesson::LessonMsg;
use crate::model::classroom::progress::{ProgressMsg, ProgressRequest, attempt_mark};
use crate::model::classroom::shelf::Item;
use crate::model::classroom::{Page, PageRequest, SHELF_HEADING};
use crate::model::file::FileText;
use crate::model::runs::RunKind;
use crate::model::session::{OnReady, Session};
use crate::model::share::Address;
use crate::model::{BranchMsg, ClassroomMsg, Effect, Model, Msg, OverlayMsg, Sheet, Update};

impl Model {
    pub(super) fn use_classroom(&mut self, msg: ClassroomMsg) -> Update {
        let (lab, lang) = (self.lab_address(), self.lang);
        let (room, copied) = (&mut self.classroom, &mut self.share.copied);
        let on_shelf = vec![Effect::KeepOwn, Effect::Focus(SHELF_HEADING.into())];
        let effects = match msg {
            ClassroomMsg::Lesson(msg) => return self.use_lesson(msg),
            ClassroomMsg::Drill(msg) => return self.use_drill(msg),
            ClassroomMsg::Trainer(msg) => return room.use_trainer(msg, &lab, copied, lang),
            ClassroomMsg::Editor(msg) => return room.use_editor(msg, copied, lang),
            ClassroomMsg::Refresh => return room.refresh(),
            ClassroomMsg::Progress(msg) => self.use_progress(msg),
            ClassroomMsg::OpenFile(text) => self.open_handout(text),
            ClassroomMsg::Download(id) => Vec::from_iter(room.shelf.get(&id).map(Item::download)),
            ClassroomMsg::Remove(id) => {
                room.shelf.remove(&id);
                on_shelf
            }
            ClassroomMsg::Restore => {
                room.shelf.restore();
                on_shelf
            }
            ClassroomMsg::Copy(text) => vec![Effect::Copy(text)],
        };
        Update { redraw: true, effects }
    }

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

    fn open_handout(&mut self, text: FileText) -> Vec<Effect> {
        let address = match self.classroom.take_file(text, &self.share.page) {
            Ok(address) => address,
            Err(why) => {
                self.classroom.problem = Some(why);
                return vec![Effect::Focus("course-title".into())];
            }
        };
        let mut effects = vec![Effect::KeepOwn, Effect::SetAddress(address.request())];
        effects.extend(self.open_classroom(address).effects);
        let is_asked = matches!(self.classroom.page, Some(Page::Name));
        effects.push(Effect::Focus(if is_asked { "learner" } else { "course-title" }.into()));
        effects
    }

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
        let (text, learners) = (start.scenario.to_string(), &self.classroom.learners);
        let is_own = |scenario: &Scenario, record: &Record| {
            scenario.id == start.scenario.id
                && scenario.to_string() == text
                && learners.may_continue(attempt_mark(scenario, record))
        };
        if !is_own(&self.runs.shown.scenario, &self.runs.shown.record()) {
            let last = self.runs.last_saved(|run| {
                run.record.worlds.len() == 1 && is_own(&run.scenario, &run.record)
            });
            match last {
                Some(number) => {
                    self.change_run(|runs| runs.switch(number));
                    self.exercise
                        .recall_help(&self.classroom.memory.help, &self.runs.shown.scenario);
                }
                None => {
                    self.classroom.earlier_run = self.earlier_run(&start.scenario);
                    self.begin_with(start);
                }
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
        let (scenario, record) = ((*run.scenario).clone(), run.record.clone());
        HandIn::default().link(&Saved { scenario, record, looked_at: None }).ok()
    }

    /// Shows a new run. The one before stays among the saved runs.
    pub(super) fn begin_with(&mut self, Saved { scenario, record, .. }: Saved) {
        let scenario = self.runs.shared(Rc::new(scenario));
        self.change_run(|runs| runs.show(Session::open(scenario, record, OnReady::default())));
        (self.notice, self.selected) = (None, None);
        self.viewing.release_distance();
    }

    pub(crate) fn is_in_course(&self) -> bool {
        self.classroom.page.is_some()
    }

    /// Whether the page shows a run, as all but some of the course's pages do.
    pub(crate) fn shows_run(&self) -> bool {
        matches!(self.classroom.page, None | Some(Page::Lesson(_) | Page::Drill(_)))
    }

    /// Handles the messages that mean something else in the course, or nothing: keys and menus
    /// must not lead out of a lesson, or show a drill's cluster.
    #[expect(clippy::wildcard_enum_match_arm, reason = "a few messages out of all")]
    pub(super) fn redirect(&mut self, msg: &Msg) -> Option<Update> {
        if !self.is_in_course() {
            return None;
        }
        let is_off = match msg {
            Msg::Step(None) => return Some(self.use_lesson(LessonMsg::Continue)),
            Msg::Restart if self.classroom.sitting().is_some() => {
                return Some(self.use_lesson(LessonMsg::Restart));
            }
            Msg::Restart => return Some(self.use_drill(DrillMsg::Restart)),
            Msg::PlayAll
            | Msg::SetRelease(..)
            | Msg::Bookmark(_)
            | Msg::Sheet(Some(Sheet::History | Sheet::Build))
            | Msg::Overlays(OverlayMsg::Palette(_))
            | Msg::Branch(BranchMsg::Switch(_) | BranchMsg::Delete(_)) => true,
            Msg::Branch(_) => self.is_concealed() || !self.is_in_exercise(),
            Msg::Seek(_) | Msg::Side(_) | Msg::Overlays(_) | Msg::Graph(_) => self.is_concealed(),
            _ => false,
        };
        is_off.then(Update::nothing)
    }
}
