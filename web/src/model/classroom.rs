//! The pages at `course/`: the overview, lessons, on-call drills, and the trainer's and the
//! author's pages. [`Classroom`] holds the open [`CoursePage`], the learners' progress, and the
//! *own* lessons and courses, which a trainer has written. A *handout* is an own lesson or course
//! as a file or link. Start at [`Classroom::open`], which opens the page that an address names.

pub(crate) mod answers;
pub(crate) mod checklist;
pub(crate) mod drill;
pub(crate) mod editor;
pub(crate) mod learners;
pub(crate) mod lesson;
pub(crate) mod progress;
pub(crate) mod shelf;
pub(crate) mod trainer;

use course::drill::Number;
use course::{Course, Drill, Handout, Lesson, Part};
use scenario::{Saved, Scenario, Text};
use text::{Lang, text};

use super::file::FileText;
use super::share::Address;
use super::storage::Area;
use super::{Effect, Update};
use answers::Answers;
use drill::{DrillMsg, OnCall};
use editor::{Editor, EditorMsg};
use learners::Learners;
use lesson::{Assignment, LessonMsg, Sitting};
use progress::{ProgressMsg, Question};
use shelf::Shelf;
use trainer::{Trainer, TrainerMsg};

/// The ID of the heading above the own lessons and courses.
pub(crate) const SHELF_HEADING: &str = "own-title";

/// A message of the course's pages.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ClassroomMsg {
    Lesson(LessonMsg),
    Drill(DrillMsg),
    Trainer(TrainerMsg),
    Editor(EditorMsg),
    Progress(ProgressMsg),
    /// Import the own lesson or course in a file, and open it.
    OpenFile(FileText),
    /// Download the own lesson or course with this ID.
    Download(String),
    /// Remove the own lesson or course with this ID.
    Remove(String),
    /// Undo the last removal.
    Restore,
    /// Another tab or a later page may have changed the storage.
    Refresh,
    /// Copy this text to the clipboard.
    Copy(String),
}

pub(crate) enum Page {
    Overview,
    /// Asks for the name that selects the learner's variant.
    Name,
    /// The real commands of each lesson.
    Cards(Vec<course::Card>),
    Lesson(Sitting),
    Drill(Box<OnCall>),
    Trainer(Box<Trainer>),
    Editor(Box<Editor>),
}

/// The change of the shown run that a newly opened page of the course needs.
pub(super) enum PageRequest {
    /// The run is left alone.
    Show(Update),
    /// Pause the run, and then carry out these effects.
    Pause(Vec<Effect>),
    Lesson(Box<Assignment>),
    Drill(Box<Drill>),
}

/// A key of `sessionStorage`. Its value is the page's query and, on a second line, the learner.
pub(crate) const TAB_LEARNER: &str = "regionscope.tab-learner";

/// The values that the pages read from the browser when they open.
#[derive(Default)]
pub(crate) struct Memory {
    /// The help that was taken in the last exercise: see `ExerciseState::persist_help`.
    pub(crate) help: String,
    /// The value of [`TAB_LEARNER_KEY`].
    pub(crate) learner: Option<String>,
    /// The trainer's answers from before a reload.
    pub(crate) answers: Answers,
    /// The seed of a drill that the learner is unlikely to have seen.
    pub(crate) seed: u32,
}

#[derive(Default)]
pub(crate) struct Classroom {
    /// `None` in the playground and the lab.
    pub(crate) page: Option<Page>,
    /// The lessons of the built-in course, or the one part of an own course.
    pub(crate) parts: Vec<Part>,
    /// Whether the address holds or names an own course.
    pub(crate) is_own_course: bool,
    pub(crate) learners: Learners,
    pub(crate) shelf: Shelf,
    /// The question that the learner has to answer before the progress is changed.
    pub(crate) question: Option<Question>,
    pub(crate) memory: Memory,
    /// The content of the name's field.
    pub(crate) name: String,
    /// Why the address or a file was not opened.
    pub(crate) problem: Option<Text>,
    /// The link to the learner's run of an earlier version of the open lesson or drill.
    pub(crate) earlier_run: Option<String>,
    /// Whether a file of progress has just been loaded.
    pub(crate) is_loaded: bool,
    address: Address,
}

impl Classroom {
    /// Whether the address is a trainer's link for a class, which asks each learner for a name.
    pub(crate) fn is_handed_out(&self) -> bool {
        self.parameter("class").is_some()
    }

    /// The value of a parameter in the address's query. It is empty if the parameter has no `=`.
    fn parameter(&self, name: &str) -> Option<&str> {
        let parts = self.address.query.split(['?', '&']);
        let mut pairs = parts.map(|part| part.split_once('=').unwrap_or((part, "")));
        // A chat program may take the full stop of a sentence for part of the link.
        let is_punctuation = |c: char| !c.is_ascii_alphanumeric();
        let (_, value) = pairs.find(|(key, _)| key.trim_end_matches(is_punctuation) == name)?;
        Some(value.trim_end_matches(is_punctuation))
    }

    /// The address of a lesson of the open course, or else of its overview.
    pub(crate) fn href(&self, lesson: Option<&str>) -> String {
        self.href_with(lesson.map(|key| format!("lesson={key}")))
    }

    pub(crate) fn cards_href(&self) -> String {
        self.href_with(Some("page=cards".to_owned()))
    }

    /// An address within the open course, with one optional query `parameter`. For an own course,
    /// the address also carries the course's ID or link, because the site does not have it.
    fn href_with(&self, parameter: Option<String>) -> String {
        if !self.is_own_course {
            return parameter.map_or_else(|| "index.html".into(), |query| format!("?{query}"));
        }

        let mut query: Vec<String> = parameter.into_iter().collect();
        if self.is_handed_out() {
            query.push("class".into());
        }
        query.extend(self.parameter("own").map(|id| format!("own={id}")));
        match self.address.fragment.as_str() {
            "" => format!("?{}", query.join("&")),
            link => format!("?{}#{link}", query.join("&")),
        }
    }

    /// Continues as the learner who was last selected in any tab.
    pub(crate) fn read_learner(&mut self, shared: &impl Area) {
        self.learners.open(shared);
        self.name = self.learners.name().to_owned();
    }

    /// Carries out one of the effects that store or read the course's state. `shared` is
    /// `localStorage`, and `tab` is `sessionStorage`.
    pub(crate) fn keep<A: Area>(
        &mut self,
        effect: &Effect,
        shared: &A,
        tab: &A,
        unix_ms: u64,
    ) -> Update {
        let mut update = Update::redraw();
        match (effect, &mut self.page) {
            (Effect::KeepProgress, _) => {
                self.learners.sync(shared);
                tab.set(TAB_LEARNER, &format!("{}\n{}", self.address.query, self.learners.name()));
            }
            (Effect::ReadLearner, _) => self.read_learner(shared),
            (Effect::KeepAnswers, Some(Page::Trainer(trainer))) => trainer.answers.store(tab),
            (Effect::KeepOwn, page) => {
                self.shelf.sync(shared, unix_ms);
                // The trainer's page takes over another tab's change to the open item. The editor
                // does not, since that would replace the text while the author types.
                if let Some(Page::Trainer(trainer)) = page
                    && self.shelf.read_open(shared)
                {
                    trainer.follow(&self.shelf);
                }
                update.effects.extend(self.name_open_item());
            }
            _ => {}
        }
        update
    }

    /// Returns the effect that puts the ID of the edited lesson or course into the address, so that
    /// a reload continues with it. `None` if the item is not stored, or the address has it already.
    fn name_open_item(&mut self) -> Option<Effect> {
        let query = format!("?page={}&own={}", self.parameter("page")?, self.shelf.stored_open()?);
        if query == self.address.query && self.address.fragment.is_empty() {
            return None;
        }
        self.address.query.clone_from(&query);
        self.address.fragment = String::new();
        Some(Effect::SetAddress(query))
    }

    /// Whether leaving the page would lose a lesson, a course or collected answers.
    pub(crate) fn has_unsaved_work(&self) -> bool {
        let has_answers =
            matches!(&self.page, Some(Page::Trainer(trainer)) if trainer.answers.is_unsaved);
        has_answers || self.shelf.unsaved().next().is_some()
    }

    pub(crate) fn sitting(&self) -> Option<&Sitting> {
        if let Some(Page::Lesson(lesson)) = &self.page { Some(lesson) } else { None }
    }

    pub(super) fn sitting_mut(&mut self) -> Option<&mut Sitting> {
        if let Some(Page::Lesson(lesson)) = &mut self.page { Some(lesson) } else { None }
    }

    pub(crate) fn on_call(&self) -> Option<&OnCall> {
        if let Some(Page::Drill(drill)) = &self.page { Some(drill) } else { None }
    }

    /// Returns the effects that read browser storage again, if the open page shows any of it.
    pub(super) fn refresh(&self) -> Update {
        let effects = match self.page {
            // The overview's links open as the last selected learner, so it shows that one.
            Some(Page::Overview) => vec![Effect::ReadLearner, Effect::KeepOwn],
            Some(Page::Trainer(_) | Page::Editor(_)) => vec![Effect::KeepOwn],
            Some(Page::Name | Page::Cards(_) | Page::Lesson(_) | Page::Drill(_)) | None => {
                return Update::nothing();
            }
        };
        Update { redraw: true, effects }
    }

    /// Adds a trainer's file to the own lessons. Returns the class link to it, on this `page`.
    pub(super) fn take_file(&mut self, text: FileText, page: &str) -> Result<Address, Text> {
        let handout = Handout::read(&text?)?;
        let id = self.shelf.add(handout.file());
        // A link with the content is preferred to the ID: it also works without browser storage.
        let (query, fragment) = match handout.link() {
            Ok(link) => ("?class".to_owned(), link),
            Err(_) => (format!("?class&own={id}"), String::new()),
        };
        self.problem = None;
        Ok(Address { page: page.to_owned(), query, fragment })
    }

    /// Opens the page that an address names. If that fails, opens the overview with the error.
    /// `copied` is the result of the last copy to the clipboard, which the editor resets.
    pub(super) fn open(
        &mut self,
        address: Address,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> PageRequest {
        self.restore_tab_learner(&address.query);
        self.address = address;
        self.parts = course::parts();
        self.is_own_course = false;

        self.open_named_page(copied, lang).unwrap_or_else(|error| {
            self.page = Some(Page::Overview);
            self.problem = Some(error);
            PageRequest::Pause(Vec::new())
        })
    }

    /// If `query` reloads this tab's lesson, continues as its learner, even if another tab has
    /// selected somebody else since.
    fn restore_tab_learner(&mut self, query: &str) {
        let Some(stored) = self.memory.learner.take() else { return };
        let Some((stored_query, name)) = stored.split_once('\n') else { return };
        if stored_query == query && query.contains("lesson=") && !name.is_empty() {
            self.learners.continue_as(name);
            self.name = name.to_owned();
        }
    }

    /// Opens the page that the address's query and fragment name.
    fn open_named_page(
        &mut self,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> Result<PageRequest, Text> {
        let fragment = &self.address.fragment;
        let link = Saved::is_link(fragment).then(|| fragment.clone());
        let [page, lesson_key, own_id] =
            ["page", "lesson", "own"].map(|name| self.parameter(name).map(str::to_owned));
        match page.as_deref() {
            Some("trainer") => return Ok(PageRequest::Show(self.open_trainer(link, own_id))),
            Some("write") => {
                return Ok(PageRequest::Show(self.open_editor(link, own_id, copied, lang)));
            }
            Some("cards") | None => {}
            Some(page) => return Err(unknown(page)),
        }

        // A damaged link is reported before the learner is asked for a name.
        let handout = match (link, own_id) {
            (Some(link), _) => Some(Handout::read(&link)?),
            (None, Some(id)) => Some(self.shelf.handout(&id)?),
            (None, None) => None,
        };
        if self.is_handed_out() && self.learners.name().is_empty() {
            self.page = Some(Page::Name);
            return Ok(PageRequest::Show(Update::redraw()));
        }

        if page.as_deref() == Some("cards") {
            return Ok(self.open_cards(handout));
        }
        match (handout, lesson_key) {
            (Some(Handout::Course(course)), key) => self.open_course(&course, key),
            (Some(Handout::Lesson(lesson)), _) => self.open_lesson(&lesson, None),
            (None, Some(id)) => match Lesson::built_in(&id) {
                Some(lesson) if !course::drill::is_drill(&id) => {
                    self.open_lesson(&lesson, Some(id))
                }
                Some(_) | None => Err(unknown(&id)),
            },
            (None, None) => self.open_drill_or_overview(),
        }
    }

    /// Opens the drill that the address names with `ticket=` or `drill=`, or else the overview.
    fn open_drill_or_overview(&mut self) -> Result<PageRequest, Text> {
        for name in ["ticket", "drill"] {
            if let Some(value) = self.parameter(name) {
                let drill = Number::parse(name, value).and_then(Drill::new);
                return Ok(PageRequest::Drill(Box::new(drill.ok_or_else(|| unknown(value))?)));
            }
        }
        self.page = Some(Page::Overview);
        Ok(PageRequest::Show(Update::redraw()))
    }

    /// Opens the cards, which list each lesson's real commands: those of an own course or lesson,
    /// or else those of the built-in course.
    fn open_cards(&mut self, handout: Option<Handout>) -> PageRequest {
        self.is_own_course = handout.is_some();
        let lessons = match handout {
            Some(Handout::Course(course)) => course.lessons,
            Some(Handout::Lesson(lesson)) => vec![lesson],
            None => {
                let entries = self.parts.iter().flat_map(|part| &part.lessons);
                entries.filter_map(|entry| Lesson::built_in(&entry.id)).collect()
            }
        };

        let scenarios =
            lessons.iter().filter_map(|lesson| lesson.for_learner(self.learners.name()).ok());
        self.page =
            Some(Page::Cards(scenarios.map(|scenario| course::Card::of(&scenario)).collect()));
        PageRequest::Pause(Vec::new())
    }

    /// Opens the lesson of this key in an own course, or else the course's overview.
    fn open_course(&mut self, course: &Course, key: Option<String>) -> Result<PageRequest, Text> {
        self.parts = vec![course.part()];
        self.is_own_course = true;
        let carried = course.carry_over(self.learners.progress());
        if !carried.is_empty() {
            self.learners.note(|progress| progress.merge(carried));
        }

        let Some(key) = key else {
            self.page = Some(Page::Overview);
            let mut effects = Vec::new();
            // The header links to the built-in course. Store this one, so that it is listed there.
            if self.is_handed_out() {
                self.shelf.add(course.to_string());
                effects.push(Effect::KeepOwn);
            }
            return Ok(PageRequest::Pause(effects));
        };
        let lesson = course.lesson(&key).ok_or_else(|| unknown(&key))?;
        self.open_lesson(lesson, Some(lesson.key()))
    }

    /// Requests a lesson in the current learner's variant. Its progress is stored under `key`.
    fn open_lesson(&self, lesson: &Lesson, key: Option<String>) -> Result<PageRequest, Text> {
        let scenario = lesson.for_learner(self.learners.name());
        let scenario = scenario.map_err(|error| Text::of(|lang| error.problem.text(lang)))?;
        Ok(PageRequest::Lesson(Box::new(Assignment {
            scenario,
            key,
            is_built_in: lesson.is_built_in(),
        })))
    }

    /// The document's title, on a page of the course.
    pub(crate) fn title(&self, scenario: &Scenario, lang: Lang) -> Option<String> {
        let name = match self.page.as_ref()? {
            Page::Overview if self.is_own_course => self.parts[0].title.get(lang),
            Page::Overview | Page::Name => return Some(lang.text("course-page-title").to_owned()),
            Page::Cards(_) => lang.text("cards-title"),
            Page::Lesson(_) => scenario.title.get(lang),
            Page::Drill(_) => lang.text("oncall-title"),
            Page::Trainer(_) => lang.text("trainer-title"),
            Page::Editor(_) => lang.text("editor-title"),
        };
        Some(format!("{} · RegionScope", name.replace('`', "")))
    }
}

/// The error for an address that names something that the course does not have.
fn unknown(name: &str) -> Text {
    const MAX_NAME_CHARS: usize = 60;
    let name: String = name.chars().take(MAX_NAME_CHARS).collect();
    Text::of(|lang| text!(lang, "overview-unknown", name))
}
