//! Routes the messages of the course's pages, and gives lessons and drills their runs. *Own*
//! lessons and courses are those that a trainer has written; browser storage keeps them.

use std::rc::Rc;

use course::Lesson;
use scenario::deal::DrillCluster;
use scenario::{HandIn, RunRecord, SavedRun, Scenario, library};

use crate::Model;
use crate::choices::classroom::hand_in_all::{HandInAllMsg, HandInStage};
use crate::choices::classroom::own_lessons::OwnItem;
use crate::choices::classroom::progress::{
    ProgressMsg, ProgressRequest, attempt_id, first_own_input,
};
use crate::choices::classroom::{ClassroomMsg, CoursePage, OWN_LESSONS_HEADING_ID, PageRequest};
use crate::choices::file::FileText;
use crate::choices::share::Address;
use crate::messages::{Effect, Update};
use crate::runs::StoredRun;
use crate::runs::session::{AfterReplay, Session};

impl Model {
    /// Passes a message to the course's page that it is for, or handles it for the overview.
    pub(super) fn handle_classroom(&mut self, msg: ClassroomMsg) -> Update {
        let lang = self.choices.lang;
        let lab_address = self.state().lab_address();
        let classroom = &mut self.choices.classroom;
        let copied = &mut self.choices.share.copied;
        // After a change to the own lessons: store it, and move the focus to their list's heading.
        let sync_own_lessons =
            || vec![Effect::SyncOwnLessons, Effect::Focus(OWN_LESSONS_HEADING_ID.into())];
        let effects = match msg {
            ClassroomMsg::Lesson(msg) => return self.handle_lesson(msg),
            ClassroomMsg::Drill(msg) => return self.handle_drill(msg),
            ClassroomMsg::Debrief(msg) => return self.handle_debrief(msg),
            ClassroomMsg::Trainer(msg) => {
                return classroom.handle_trainer(msg, &lab_address, copied, lang);
            }
            ClassroomMsg::Editor(msg) => return self.handle_editor(msg),
            ClassroomMsg::HandInAll(msg) => {
                return classroom.handle_hand_in_all(msg, &lab_address, copied);
            }
            ClassroomMsg::Refresh => return classroom.reload_from_storage(),
            ClassroomMsg::Progress(msg) => self.handle_progress(msg),
            ClassroomMsg::OpenFile(text) => self.open_handout(text),
            ClassroomMsg::PageOnCluster(file) => self.open_cluster_file(&file),
            ClassroomMsg::Download(id) => {
                let download = classroom.own_lessons.get(&id).map(OwnItem::download);
                download.into_iter().chain(classroom.keep_handed_out()).collect()
            }
            ClassroomMsg::Remove(id) => {
                classroom.own_lessons.remove(&id);
                sync_own_lessons()
            }
            ClassroomMsg::UndoRemove => {
                classroom.own_lessons.undo_remove();
                sync_own_lessons()
            }
            ClassroomMsg::Copy(text) => {
                let copy = Effect::CopyToClipboard(text);
                [copy].into_iter().chain(classroom.keep_handed_out()).collect()
            }
            ClassroomMsg::KeepHandedOut => classroom.keep_handed_out().into_iter().collect(),
        };
        Update { redraw: true, effects }
    }

    /// Passes on a message about the student's name or progress, and carries out its request. The
    /// focus then goes to the name's field (`student`), or to the title of the reopened page.
    fn handle_progress(&mut self, msg: ProgressMsg) -> Vec<Effect> {
        let is_handing_in =
            matches!(self.choices.classroom.hand_in_stage(), Some(HandInStage::NeedsName));
        match self.choices.classroom.handle_progress(msg, &self.runs, &mut self.choices.exercise) {
            ProgressRequest::Effects(effects) => effects,
            ProgressRequest::Pause => {
                let mut effects = self.pause().effects;
                effects.push(Effect::Focus("student".into()));
                effects
            }
            ProgressRequest::Reopen(address) => {
                let mut effects = self.open_course_page(address).effects;
                effects.extend([Effect::SyncProgress, Effect::Focus("course-title".into())]);
                // "Submit all answers" has asked for the name, and now goes on.
                if is_handing_in {
                    effects.push(Effect::Send(HandInAllMsg::Start.into()));
                }
                effects
            }
        }
    }

    /// Opens a trainer's file with a lesson or a course, and keeps it in browser storage. The focus
    /// goes to the new page's title, or to the name's field if the page asks for a name.
    fn open_handout(&mut self, text: FileText) -> Vec<Effect> {
        let address = match self.choices.classroom.import_handout(text, &self.choices.share.page) {
            Ok(address) => address,
            Err(problem) => {
                self.choices.classroom.error = Some(problem);
                return vec![Effect::Focus("course-title".into())];
            }
        };
        let mut effects =
            vec![Effect::SyncOwnLessons, Effect::SetAddress(address.query_and_fragment())];
        effects.extend(self.open_course_page(address).effects);
        let asks_for_name = matches!(self.choices.classroom.page, Some(CoursePage::NamePrompt));
        effects.push(Effect::Focus(if asks_for_name { "student" } else { "course-title" }.into()));
        effects
    }

    /// Goes to the link that deals a drill on the cluster of a scenario file.
    fn open_cluster_file(&mut self, file: &str) -> Vec<Effect> {
        let scenario = Scenario::parse("", file).ok();
        let Some(cluster) = scenario.as_ref().and_then(DrillCluster::from_scenario) else {
            return Vec::new();
        };
        let fragment = match Lesson::from_drill_cluster(&cluster).to_link() {
            Ok(link) => link,
            Err(problem) => {
                self.choices.classroom.error = Some(problem);
                return Vec::new();
            }
        };
        let page = self.choices.share.page.clone();
        let mut effects = vec![Effect::SetAddress(format!("{page}#{fragment}"))];
        let address = Address { page, query: String::new(), fragment };
        effects.extend(self.open_course_page(address).effects);
        effects
    }

    /// Opens the course's page that an address names, and pauses or replaces the run if that page
    /// needs it.
    pub(super) fn open_course_page(&mut self, address: Address) -> Update {
        self.choices.share.page.clone_from(&address.page);
        match self.choices.classroom.open(address, self.choices.lang) {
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

    /// Continues the student's last run of a scenario, or else begins with `start`. The last run is
    /// the current one if that fits, and otherwise the newest saved run that does.
    pub(super) fn resume_or_start(&mut self, start: SavedRun) {
        self.runs.update_lesson_texts(&start.scenario);

        // A run can be continued if it has the very same scenario, and is no other student's.
        let source = start.scenario.to_string();
        let students = &self.choices.classroom.students;
        let can_continue = |scenario: &Scenario, record: &RunRecord| {
            scenario.id == start.scenario.id
                && scenario.to_string() == source
                && students.may_continue(attempt_id(scenario, record))
        };
        if !can_continue(&self.runs.current.scenario, &self.runs.current.record()) {
            // A student's run has a single cluster; one with more is a comparison from the lab.
            let last = self.runs.find_last_saved(|run| {
                run.record.clusters.len() == 1 && can_continue(&run.scenario, &run.record)
            });
            if let Some(number) = last {
                self.continue_saved_run(number);
            } else {
                self.start_run(start);
            }
        }
        self.choices.classroom.earlier_version_link = self.earlier_version_link();
        self.choices.notice = None;
    }

    /// The link to the student's last run of another version of the open lesson or drill. Such a
    /// run cannot be continued, because the scenario has changed since. `None` once the student has
    /// given an input of their own in the present version.
    fn earlier_version_link(&self) -> Option<String> {
        let lesson = &self.runs.current.scenario;
        let source = lesson.to_string();
        // The ID identifies a built-in lesson. Unrelated own lessons may share an ID, so their
        // titles have to match as well.
        // The introduction is no lesson, so a lesson with its ID is an author's own.
        let is_built_in =
            lesson.id != library::INTRODUCTION && library::source_text(&lesson.id).is_some();
        let is_attempt = |run: &StoredRun| {
            run.scenario.id == lesson.id
                && run.scenario.variant == lesson.variant
                && run.scenario.deal == lesson.deal
                && (is_built_in || run.scenario.title == lesson.title)
                && self.choices.classroom.is_own_attempt(run)
        };
        let is_present_version = |run: &StoredRun| run.scenario.to_string() == source;

        let has_input = |record: &RunRecord| first_own_input(lesson, record).is_some();
        let mut attempts = self.runs.all_saved().filter(|run| is_attempt(run));
        if has_input(&self.runs.current.record())
            || attempts.any(|run| is_present_version(run) && has_input(&run.record))
        {
            return None;
        }

        let number =
            self.runs.find_last_saved(|run| is_attempt(run) && !is_present_version(run))?;
        let run = self.runs.saved(number)?;
        let saved = SavedRun {
            scenario: (*run.scenario).clone(),
            record: run.record.clone(),
            viewed_at: None,
        };
        // With an empty `HandIn`, the link has only the run, and no student's name.
        HandIn::default().to_link(&saved).ok()
    }

    /// Shows a new run. The one before stays among the saved runs.
    pub(super) fn start_run(&mut self, SavedRun { scenario, record, .. }: SavedRun) {
        let scenario = self.runs.intern_scenario(Rc::new(scenario));
        self.change_run(|runs| runs.show(Session::open(scenario, record, AfterReplay::default())));
        self.choices.notice = None;
        self.choices.select(None);
        self.choices.viewing.reset_zoom();
    }
}
