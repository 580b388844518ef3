//! The pages at `course/`: the overview, lessons, on-call drills, and the trainer's and the
//! author's pages. [`Classroom`] holds the open [`CoursePage`], the students' progress, and the
//! *own* lessons and courses, which a trainer has written. A *handout* is an own lesson or course
//! as a file or link. Start at [`Classroom::open`], which opens the page that an address names.

pub mod answers;
pub mod checklist;
pub mod class_settings;
mod course_deal;
pub mod dealing;
pub mod debrief;
pub mod drill;
pub mod editor;
pub mod hand_in_all;
mod handed_out;
pub mod students;
pub mod lesson;
pub mod package;
pub mod progress;
pub mod own_lessons;
mod stage;
pub mod trainer;

use course::drill::DrillKey;
use course::{Course, CoursePart, Drill, Handout, Lesson};
use scenario::{SavedRun, Scenario, Text};
use text::{Lang, text};

use super::file::FileText;
use super::share::Address;
use crate::messages::{Effect, Update};
use crate::runs::storage::StorageArea;
use crate::runs::texts::tab_title;
use answers::CollectedAnswers;
use class_settings::ClassSettings;
use dealing::DealingState;
use debrief::DebriefMsg;
use drill::{DrillMsg, DrillState};
use editor::{EditorMsg, StoryEditor};
use hand_in_all::{HandInAll, HandInAllMsg};
use lesson::{Assignment, LessonMsg, LessonState};
use own_lessons::OwnLessons;
use package::Package;
use progress::{Confirmation, ProgressMsg};
use students::Students;
use trainer::{TrainerMsg, TrainerPage};

/// The ID of the heading above the own lessons and courses.
pub const OWN_LESSONS_HEADING_ID: &str = "own-title";

/// A message of the course's pages.
#[derive(Clone, Debug, PartialEq)]
pub enum ClassroomMsg {
    Lesson(LessonMsg),
    Drill(DrillMsg),
    Debrief(DebriefMsg),
    Trainer(TrainerMsg),
    Editor(EditorMsg),
    Progress(ProgressMsg),
    HandInAll(HandInAllMsg),
    /// Import the own lesson or course in a file, and open it.
    OpenFile(FileText),
    /// Deal a drill on the cluster of this scenario file, which another page has passed.
    PageOnCluster(String),
    /// Download the own lesson or course with this ID.
    Download(String),
    /// Remove the own lesson or course with this ID.
    Remove(String),
    /// Undo the last removal.
    UndoRemove,
    /// Another tab or a later page may have changed the storage.
    Refresh,
    /// Copy this text to the clipboard.
    Copy(String),
    /// Keep this version of the open lesson: its link was copied by hand.
    KeepHandedOut,
}

pub enum CoursePage {
    Overview,
    /// Asks for the name that selects the student's variant.
    NamePrompt,
    /// The real commands of each lesson.
    Cards(Vec<course::CommandCard>),
    Lesson(LessonState),
    /// A drill is being dealt on a user's cluster.
    Dealing(Box<DealingState>),
    Drill(Box<DrillState>),
    Trainer(Box<TrainerPage>),
    Editor(Box<StoryEditor>),
}

/// The change of the shown run that a newly opened page of the course needs.
pub enum PageRequest {
    /// The run is left alone.
    Show(Update),
    /// Pause the run, and then carry out these effects.
    Pause(Vec<Effect>),
    Lesson(Box<Assignment>),
    Drill(Box<Drill>),
}

/// A key of `sessionStorage`. Its value is the page's query and, on a second line, the student's
/// name.
pub const TAB_STUDENT_KEY: &str = "regionscope.tab-learner";

/// The values that the pages read from the browser when they open.
#[derive(Default)]
pub struct StoredCourseState {
    /// A line for each exercise in which help was taken: see `ExerciseState::serialize_help`.
    pub help: String,
    /// The value of [`TAB_STUDENT_KEY`].
    pub tab_student: Option<String>,
    /// The trainer's answers from before a reload.
    pub answers: CollectedAnswers,
    /// The trainer's settings from before a reload.
    pub class_settings: ClassSettings,
    /// The seed of a drill that the student is unlikely to have seen.
    pub drill_seed: u32,
}

#[derive(Default)]
pub struct Classroom {
    /// `None` in the playground and the lab.
    pub page: Option<CoursePage>,
    /// The lessons of the built-in course, or the one part of an own course.
    pub parts: Vec<CoursePart>,
    /// Whether the address holds or names an own course.
    pub is_own_course: bool,
    /// The lessons of the open course, if that is an own one.
    own_course_lessons: Vec<Lesson>,
    hand_in_all: Option<HandInAll>,
    /// `None` unless the page is part of a SCORM package.
    pub package: Option<Package>,
    pub students: Students,
    pub own_lessons: OwnLessons,
    /// The question that the student has to answer before the progress is changed.
    pub confirmation: Option<Confirmation>,
    pub stored: StoredCourseState,
    /// The content of the name's field.
    pub name_input: String,
    /// Why the address or a file was not opened.
    pub error: Option<Text>,
    /// The link to the student's run of an earlier version of the open lesson or drill.
    pub earlier_version_link: Option<String>,
    /// Whether a file of progress has just been loaded.
    pub has_loaded_progress: bool,
    address: Address,
}

impl Classroom {
    /// Whether the address is a trainer's link for a class, which asks each student for a name.
    pub fn is_class_link(&self) -> bool {
        self.query_parameter("class").is_some()
    }

    /// The value of a parameter in the address's query. It is empty if the parameter has no `=`.
    fn query_parameter(&self, name: &str) -> Option<&str> {
        let parts = self.address.query.split(['?', '&']);
        let mut pairs = parts.map(|part| part.split_once('=').unwrap_or((part, "")));
        // Trailing punctuation is ignored: if a link ends a sentence in a chat, the chat program
        // may include the full stop in the link.
        let is_punctuation = |c: char| !c.is_ascii_alphanumeric();
        let (_, value) = pairs.find(|(key, _)| key.trim_end_matches(is_punctuation) == name)?;
        Some(value.trim_end_matches(is_punctuation))
    }

    /// The address of a lesson of the open course, or else of its overview.
    pub fn href(&self, lesson: Option<&str>) -> String {
        self.href_with(lesson.map(|key| format!("lesson={key}")))
    }

    pub fn cards_href(&self) -> String {
        self.href_with(Some("page=cards".to_owned()))
    }

    /// An address within the open course, with one optional query `parameter`. For an own course,
    /// the address also carries the course's ID or link, because the site does not have it.
    fn href_with(&self, parameter: Option<String>) -> String {
        if !self.is_own_course {
            return parameter.map_or_else(|| "index.html".into(), |query| format!("?{query}"));
        }

        let mut query: Vec<String> = parameter.into_iter().collect();
        if self.is_class_link() {
            query.push("class".into());
        }
        query.extend(self.query_parameter("own").map(|id| format!("own={id}")));
        match self.address.fragment.as_str() {
            "" => format!("?{}", query.join("&")),
            link => format!("?{}#{link}", query.join("&")),
        }
    }

    /// Continues as the student who was last selected in any tab.
    pub fn read_student(&mut self, shared: &impl StorageArea) {
        self.students.load(shared);
        self.name_input = self.students.name().to_owned();
    }

    /// Carries out one of the effects that store or read the course's state. `shared` is
    /// `localStorage`, and `tab` is `sessionStorage`.
    pub fn sync_storage<A: StorageArea>(
        &mut self,
        effect: &Effect,
        shared: &A,
        tab: &A,
        unix_ms: u64,
    ) -> Update {
        let mut update = Update::redraw();
        match (effect, &mut self.page) {
            (Effect::SyncProgress, _) => {
                self.students.sync(shared);
                // Remember this tab's page and student, for `restore_tab_student` after a reload.
                tab.set(
                    TAB_STUDENT_KEY,
                    &format!("{}\n{}", self.address.query, self.students.name()),
                );
            }
            (Effect::ReadStudent, _) => self.read_student(shared),
            (Effect::PersistClass, Some(CoursePage::Trainer(trainer))) => {
                trainer.settings(&self.own_lessons).store(tab);
                trainer.answers.store(tab);
                trainer.answers.note_end_of_check(unix_ms);
                trainer.score_students(&self.own_lessons);
            }
            (Effect::SyncOwnLessons, page) => {
                self.own_lessons.sync(shared, unix_ms);
                // The trainer's page takes over another tab's change to the open item. The editor
                // does not, since that would replace the text while the author types.
                if let Some(CoursePage::Trainer(trainer)) = page
                    && self.own_lessons.reload_open_item(shared)
                {
                    trainer.reload_chosen(&self.own_lessons);
                }
                update.effects.extend(self.put_open_item_in_address());
            }
            _ => {}
        }
        update
    }

    /// Returns the effect that puts the ID of the edited lesson or course into the address, so that
    /// a reload continues with it. `None` if the item is not stored, or the address has it already.
    fn put_open_item_in_address(&mut self) -> Option<Effect> {
        let query = format!(
            "?page={}&own={}",
            self.query_parameter("page")?,
            self.own_lessons.stored_open_id()?
        );
        if query == self.address.query && self.address.fragment.is_empty() {
            return None;
        }
        self.address.query.clone_from(&query);
        self.address.fragment = String::new();
        Some(Effect::SetAddress(query))
    }

    /// Keeps the version of the own lesson that the editor or the trainer's page gives out, so that
    /// its answers can be checked after an edit. Returns the effect that stores it.
    pub(crate) fn keep_handed_out(&mut self) -> Option<Effect> {
        let lesson = match self.page.as_ref()? {
            CoursePage::Editor(editor) => &editor.parsed.as_ref().ok()?.lesson,
            CoursePage::Trainer(trainer) => trainer.own_lesson()?,
            CoursePage::Overview
            | CoursePage::NamePrompt
            | CoursePage::Cards(_)
            | CoursePage::Lesson(_)
            | CoursePage::Dealing(_)
            | CoursePage::Drill(_) => return None,
        };
        if !course::has_goal(lesson) {
            return None;
        }
        self.own_lessons.handed_out.add(self.own_lessons.open_id.as_ref()?, lesson);
        Some(Effect::SyncOwnLessons)
    }

    /// Whether leaving the page would lose a lesson, a course or collected answers.
    pub fn has_unsaved_work(&self) -> bool {
        let has_answers =
            matches!(&self.page, Some(CoursePage::Trainer(trainer)) if trainer.answers.is_unsaved);
        has_answers || self.own_lessons.unsaved().next().is_some()
    }

    pub fn lesson(&self) -> Option<&LessonState> {
        if let Some(CoursePage::Lesson(lesson)) = &self.page { Some(lesson) } else { None }
    }

    pub(crate) fn lesson_mut(&mut self) -> Option<&mut LessonState> {
        if let Some(CoursePage::Lesson(lesson)) = &mut self.page { Some(lesson) } else { None }
    }

    pub fn drill(&self) -> Option<&DrillState> {
        if let Some(CoursePage::Drill(drill)) = &self.page { Some(drill) } else { None }
    }

    /// Returns the effects that read browser storage again, if the open page shows any of it.
    pub(crate) fn reload_from_storage(&self) -> Update {
        let effects = match self.page {
            // The overview's links open as the last selected student, so it shows that one.
            Some(CoursePage::Overview) => vec![Effect::ReadStudent, Effect::SyncOwnLessons],
            Some(CoursePage::Trainer(_) | CoursePage::Editor(_)) => vec![Effect::SyncOwnLessons],
            Some(
                CoursePage::NamePrompt
                | CoursePage::Cards(_)
                | CoursePage::Lesson(_)
                | CoursePage::Dealing(_)
                | CoursePage::Drill(_),
            )
            | None => {
                return Update::nothing();
            }
        };
        Update { redraw: true, effects }
    }

    /// Adds a trainer's file to the own lessons. Returns the address on `page` that opens it as a
    /// class link, which asks the student for a name.
    pub(crate) fn import_handout(&mut self, text: FileText, page: &str) -> Result<Address, Text> {
        let handout = Handout::from_file_or_link(&text?)?;
        let id = self.own_lessons.add(handout.to_file());
        // A link with the content is preferred to the ID: it also works without browser storage.
        let (query, fragment) = match handout.to_link() {
            Ok(link) => ("?class".to_owned(), link),
            Err(_) => (format!("?class&own={id}"), String::new()),
        };
        self.error = None;
        Ok(Address { page: page.to_owned(), query, fragment })
    }

    /// Opens the page that an address names. If that fails, opens the overview with the error.
    pub fn open(&mut self, address: Address, lang: Lang) -> PageRequest {
        self.restore_tab_student(&address.query);
        self.address = address;
        self.parts = course::built_in_parts();
        self.is_own_course = false;
        self.hand_in_all = None;

        self.open_named_page(lang).unwrap_or_else(|error| {
            self.page = Some(CoursePage::Overview);
            self.error = Some(error);
            PageRequest::Pause(Vec::new())
        })
    }

    /// After a reload of a lesson, selects the student who was working on it in this tab, even if
    /// another tab has selected somebody else since. `query` is that of the address being opened.
    fn restore_tab_student(&mut self, query: &str) {
        // The tab stores two lines: the query of its page, and the student's name.
        let Some(stored) = self.stored.tab_student.take() else { return };
        let Some((stored_query, name)) = stored.split_once('\n') else { return };

        let is_reloaded_lesson = stored_query == query && query.contains("lesson=");
        if is_reloaded_lesson && !name.is_empty() {
            self.students.continue_as(name);
            self.name_input = name.to_owned();
        }
    }

    /// Opens the page that the address's query and fragment name.
    fn open_named_page(&mut self, lang: Lang) -> Result<PageRequest, Text> {
        let fragment = &self.address.fragment;
        let link = SavedRun::is_link(fragment).then(|| fragment.clone());
        let [page, lesson_key, own_id] =
            ["page", "lesson", "own"].map(|name| self.query_parameter(name).map(str::to_owned));
        match page.as_deref() {
            Some("trainer") => return Ok(PageRequest::Show(self.open_trainer(link, own_id))),
            Some("write") => {
                return Ok(PageRequest::Show(self.open_editor(link, own_id, lang)));
            }
            // The cards are opened below, once the lessons that they list are known.
            Some("cards") | None => {}
            Some(page) => return Err(unknown_name_error(page)),
        }

        // Parse the handout first, so that a damaged link is reported before the name's prompt.
        let handout = match (link, own_id) {
            (Some(link), _) => Some(Handout::from_file_or_link(&link)?),
            (None, Some(id)) => Some(self.own_lessons.handout(&id)?),
            (None, None) => {
                let packed = self.package.as_ref().and_then(|package| package.course.clone());
                packed.map(Handout::Course)
            }
        };
        if self.is_class_link() && self.students.name().is_empty() {
            self.page = Some(CoursePage::NamePrompt);
            return Ok(PageRequest::Show(Update::redraw()));
        }

        if page.as_deref() == Some("cards") {
            return Ok(self.open_cards(handout));
        }
        match (handout, lesson_key) {
            (Some(Handout::Course(course)), key) => self.open_course(&course, key),
            (Some(Handout::Lesson(lesson)), _) => self.open_lesson(&lesson, false),
            (None, Some(id)) => match Lesson::built_in(&id) {
                // A drill is opened with `drill=` or `ticket=`, never as a lesson.
                Some(lesson) if !course::is_drill(&id) => self.open_lesson(&lesson, true),
                Some(_) | None => Err(unknown_name_error(&id)),
            },
            (None, None) => self.open_drill_or_overview(),
        }
    }

    /// Opens the drill that the address names with `ticket=` or `drill=`, or else the overview.
    fn open_drill_or_overview(&mut self) -> Result<PageRequest, Text> {
        for name in ["ticket", "drill"] {
            if let Some(value) = self.query_parameter(name) {
                let drill = DrillKey::parse(name, value).and_then(Drill::new);
                return Ok(PageRequest::Drill(Box::new(
                    drill.ok_or_else(|| unknown_name_error(value))?,
                )));
            }
        }
        self.page = Some(CoursePage::Overview);
        Ok(PageRequest::Show(Update::redraw()))
    }

    fn built_in_lessons(&self) -> Vec<Lesson> {
        let entries = self.parts.iter().flat_map(|part| &part.lessons);
        entries.filter_map(|entry| Lesson::built_in(&entry.id)).collect()
    }

    /// Opens the cards, which list each lesson's real commands: those of an own course or lesson,
    /// or else those of the built-in course.
    fn open_cards(&mut self, handout: Option<Handout>) -> PageRequest {
        self.is_own_course = handout.is_some();
        let lessons = match handout {
            Some(Handout::Course(course)) => course.lessons,
            Some(Handout::Lesson(lesson)) => vec![lesson],
            None => self.built_in_lessons(),
        };

        let scenarios = lessons
            .iter()
            .filter(|lesson| lesson.causes().is_empty())
            .filter_map(|lesson| lesson.scenario_for_student(self.students.name()).ok());
        self.page = Some(CoursePage::Cards(
            scenarios.map(|scenario| course::CommandCard::from_lesson(&scenario)).collect(),
        ));
        PageRequest::Pause(Vec::new())
    }

    /// Opens the lesson of this key in an own course, or else the course's overview.
    fn open_course(&mut self, course: &Course, key: Option<String>) -> Result<PageRequest, Text> {
        self.parts = vec![course.to_part()];
        self.is_own_course = true;
        self.own_course_lessons.clone_from(&course.lessons);

        // Carry over the results that build 89ff3086 recorded under other lesson keys.
        let migrated = course.migrate_progress(self.students.progress());
        if !migrated.is_empty() {
            self.students.update_progress(|progress| progress.merge(migrated));
        }

        let Some(key) = key else {
            self.page = Some(CoursePage::Overview);
            let mut effects = Vec::new();
            // The page's header links to the built-in course's overview, which lists the stored own
            // courses. Store this course, so that the student can find the way back to it.
            if self.is_class_link() {
                self.own_lessons.add(course.to_string());
                effects.push(Effect::SyncOwnLessons);
            }
            return Ok(PageRequest::Pause(effects));
        };
        let lesson = course.lesson(&key).ok_or_else(|| unknown_name_error(&key))?;
        self.open_lesson(lesson, true)
    }

    /// Requests a lesson in the current student's variant. Outside a course it has progress too, so
    /// that a course which has it later knows the help that was taken.
    fn open_lesson(&mut self, lesson: &Lesson, is_in_course: bool) -> Result<PageRequest, Text> {
        if let Some(request) = self.open_dealing(lesson) {
            return Ok(request);
        }
        let scenario = lesson.scenario_for_student(self.students.name());
        let scenario = scenario.map_err(|error| Text::from_fn(|lang| error.problem.text(lang)))?;
        Ok(PageRequest::Lesson(Box::new(Assignment {
            scenario,
            progress_key: lesson.key(),
            is_in_course,
            is_built_in: lesson.is_built_in(),
        })))
    }

    /// The document's title, on a page of the course.
    pub fn title(&self, scenario: &Scenario, lang: Lang) -> Option<String> {
        let name = match self.page.as_ref()? {
            CoursePage::Overview if self.is_own_course => self.parts[0].title.get(lang),
            CoursePage::Overview | CoursePage::NamePrompt => {
                return Some(lang.text("course-page-title").to_owned());
            }
            CoursePage::Cards(_) => lang.text("cards-title"),
            CoursePage::Lesson(_) => scenario.title.get(lang),
            CoursePage::Dealing(_) | CoursePage::Drill(_) => lang.text("oncall-title"),
            CoursePage::Trainer(_) => lang.text("trainer-title"),
            CoursePage::Editor(_) => lang.text("editor-title"),
        };
        Some(tab_title(name))
    }
}

/// The error for an address that names something that the course does not have.
fn unknown_name_error(name: &str) -> Text {
    const MAX_NAME_CHARS: usize = 60;
    let name: String = name.chars().take(MAX_NAME_CHARS).collect();
    Text::from_fn(|lang| text!(lang, "overview-unknown", name))
}
