//! The pages at `course/`: which one the address names, the learner's progress, and which of the
//! playground's controls they offer.

pub(crate) mod answers;
pub(crate) mod checklist;
pub(crate) mod drill;
pub(crate) mod editor;
pub(crate) mod learners;
pub(crate) mod lesson;
pub(crate) mod progress;
pub(crate) mod shelf;
pub(crate) mod trainer;

use std::rc::Rc;

use course::drill::Number;
use course::{Course, Handout, Lesson, Part};
use scenario::{Record, Saved, Scenario, Text};
use text::text;

use super::file::FileText;
use super::session::{OnReady, Session};
use super::share::Address;
use super::storage::Area;
use super::{BranchMsg, Effect, Model, Msg, OverlayMsg, Sheet, Update};
use answers::Answers;
use drill::{DrillMsg, OnCall};
use editor::{Editor, EditorMsg};
use learners::Learners;
use lesson::{LessonMsg, Sitting};
use progress::{ProgressMsg, Question, attempt_mark};
use shelf::{Item, Shelf};
use trainer::{Trainer, TrainerMsg};

/// The ID of the heading above the own lessons and courses.
pub(crate) const SHELF_HEADING: &str = "own-title";

/// A message of the course's pages. Own lessons and courses are given by their IDs on the shelf.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ClassroomMsg {
    Lesson(LessonMsg),
    Drill(DrillMsg),
    Trainer(TrainerMsg),
    Editor(EditorMsg),
    Progress(ProgressMsg),
    /// Take the lesson or course in a file.
    OpenFile(FileText),
    Download(String),
    Remove(String),
    /// Undo the last removal.
    Restore,
    /// Another tab or a later page may have changed the storage.
    Refresh,
    Copy(String),
}

/// A page of the course.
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

/// The key under which a tab keeps the query of its page and, on a second line, who works there.
pub(crate) const TAB_LEARNER: &str = "regionscope.tab-learner";

/// The values that the pages read from the browser when they open.
#[derive(Default)]
pub(crate) struct Memory {
    /// The help that was taken in the last exercise.
    pub(crate) help: String,
    /// The content of [`TAB_LEARNER`].
    pub(crate) learner: Option<String>,
    /// The trainer's answers from before a reload.
    pub(crate) answers: Answers,
    /// The seed of a drill that the learner is unlikely to have seen.
    pub(crate) seed: u32,
}

/// The state of the course.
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
    pub(crate) question: Option<Question>,
    pub(crate) memory: Memory,
    /// The content of the name's field.
    pub(crate) name: String,
    /// Why the address or a file was not opened.
    pub(crate) problem: Option<Text>,
    /// Whether a file of progress has just been loaded.
    pub(crate) is_loaded: bool,
    address: Address,
}

impl Classroom {
    /// Whether the address is one that a trainer handed out.
    pub(crate) fn is_handed_out(&self) -> bool {
        self.parameter("class").is_some()
    }

    fn parameter(&self, name: &str) -> Option<&str> {
        let parts = self.address.query.split(['?', '&']);
        let mut pairs = parts.map(|part| part.split_once('=').unwrap_or((part, "")));
        // A chat may take the full stop of a sentence for part of the link.
        let is_mark = |c: char| !c.is_ascii_alphanumeric();
        let (_, value) = pairs.find(|(key, _)| key.trim_end_matches(is_mark) == name)?;
        Some(value.trim_end_matches(is_mark))
    }

    /// The address of a lesson of the open course, or else of its overview.
    pub(crate) fn href(&self, lesson: Option<&str>) -> String {
        self.href_with(lesson.map(|key| format!("lesson={key}")))
    }

    /// The address of the open course's cards of commands.
    pub(crate) fn cards_href(&self) -> String {
        self.href_with(Some("page=cards".to_owned()))
    }

    /// An address within the open course. An own course has to be named in each.
    fn href_with(&self, parameter: Option<String>) -> String {
        let mut query = Vec::from_iter(parameter);
        if !self.is_own_course {
            return query.pop().map_or_else(|| "index.html".into(), |query| format!("?{query}"));
        }
        if self.is_handed_out() {
            query.push("class".into());
        }
        query.extend(self.parameter("own").map(|id| format!("own={id}")));
        match self.address.fragment.as_str() {
            "" => format!("?{}", query.join("&")),
            link => format!("?{}#{link}", query.join("&")),
        }
    }

    /// Goes on as the learner who was last selected in any tab.
    pub(crate) fn read_learner(&mut self, shared: &impl Area) {
        self.learners.open(shared);
        self.name = self.learners.name().to_owned();
    }

    /// Carries out one of the effects that store or read the course's state.
    pub(crate) fn keep<A: Area>(
        &mut self,
        effect: &Effect,
        shared: &A,
        tab: &A,
        ms: u64,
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
                self.shelf.sync(shared, ms);
                // Unlike the editor, this page has no text that the change would pull away.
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

    /// Puts the ID of what the page edits into the address, so that a reload goes on with it.
    fn name_open_item(&mut self) -> Option<Effect> {
        let query = format!("?page={}&own={}", self.parameter("page")?, self.shelf.stored_open()?);
        if query == self.address.query && self.address.fragment.is_empty() {
            return None;
        }
        (self.address.query, self.address.fragment) = (query.clone(), String::new());
        Some(Effect::SetAddress(query))
    }

    /// Whether leaving the page would lose a lesson, a course or collected answers.
    pub(crate) fn has_unsaved_work(&self) -> bool {
        let has_answers = matches!(&self.page, Some(Page::Trainer(it)) if it.answers.is_unsaved);
        has_answers || self.shelf.unsaved().next().is_some()
    }
}

impl Model {
    pub(super) fn use_classroom(&mut self, msg: ClassroomMsg) -> Update {
        let room = &mut self.classroom;
        let on_shelf = vec![Effect::KeepOwn, Effect::Focus(SHELF_HEADING.into())];
        let effects = match msg {
            ClassroomMsg::Lesson(msg) => return self.use_lesson(msg),
            ClassroomMsg::Drill(msg) => return self.use_drill(msg),
            ClassroomMsg::Trainer(msg) => return self.use_trainer(msg),
            ClassroomMsg::Editor(msg) => return self.use_editor(msg),
            ClassroomMsg::Progress(msg) => return self.use_progress(msg),
            ClassroomMsg::OpenFile(text) => self.take_file(text).unwrap_or_else(|why| {
                self.classroom.problem = Some(why);
                vec![Effect::Focus("course-title".into())]
            }),
            ClassroomMsg::Download(id) => Vec::from_iter(room.shelf.get(&id).map(Item::download)),
            ClassroomMsg::Remove(id) => {
                room.shelf.remove(&id);
                on_shelf
            }
            ClassroomMsg::Restore => {
                room.shelf.restore();
                on_shelf
            }
            ClassroomMsg::Refresh => match room.page {
                // The overview's links open as the last selected learner, so it shows that one.
                Some(Page::Overview) => vec![Effect::ReadLearner, Effect::KeepOwn],
                Some(Page::Trainer(_) | Page::Editor(_)) => vec![Effect::KeepOwn],
                Some(Page::Name | Page::Cards(_) | Page::Lesson(_) | Page::Drill(_)) | None => {
                    return Update::nothing();
                }
            },
            ClassroomMsg::Copy(text) => vec![Effect::Copy(text)],
        };
        Update { redraw: true, effects }
    }

    /// Puts a trainer's file on the shelf, and opens it as the trainer's link would.
    fn take_file(&mut self, text: FileText) -> Result<Vec<Effect>, Text> {
        let handout = Handout::read(&text?)?;
        let id = self.classroom.shelf.add(handout.file());
        // The link also works where the browser stores nothing.
        let (query, fragment) = match handout.link() {
            Ok(link) => ("?class".to_owned(), link),
            Err(_) => (format!("?class&own={id}"), String::new()),
        };
        let address = Address { page: self.share.page.clone(), query, fragment };
        let mut effects = vec![Effect::KeepOwn, Effect::SetAddress(address.request())];
        self.classroom.problem = None;
        effects.extend(self.open_classroom(address).effects);
        let is_asked = matches!(self.classroom.page, Some(Page::Name));
        effects.push(Effect::Focus(if is_asked { "learner" } else { "course-title" }.into()));
        Ok(effects)
    }

    /// Opens the page that an address names, or else the overview with the reason.
    pub(super) fn open_classroom(&mut self, address: Address) -> Update {
        self.share.page.clone_from(&address.page);
        let room = &mut self.classroom;
        // A lesson that is loaded again stays with its learner, whoever another tab has selected.
        if let Some((query, name)) =
            room.memory.learner.take().as_ref().and_then(|it| it.split_once('\n'))
            && query == address.query
            && query.contains("lesson=")
            && !name.is_empty()
        {
            room.learners.continue_as(name);
            room.name = name.to_owned();
        }
        (room.address, room.parts, room.is_own_course) = (address, course::parts(), false);
        self.open_named_page().unwrap_or_else(|why| {
            (self.classroom.page, self.classroom.problem) = (Some(Page::Overview), Some(why));
            self.pause()
        })
    }

    fn open_named_page(&mut self) -> Result<Update, Text> {
        let room = &self.classroom;
        let link = Some(room.address.fragment.clone()).filter(|it| Saved::is_link(it));
        let [page, lesson, own] =
            ["page", "lesson", "own"].map(|name| room.parameter(name).map(str::to_owned));
        let mut forms = ["ticket", "drill"].into_iter();
        let drill = forms.find_map(|form| Some((form, room.parameter(form)?.to_owned())));
        match page.as_deref() {
            Some("trainer") => return Ok(self.open_trainer(link, own)),
            Some("write") => return Ok(self.open_editor(link, own)),
            Some("cards") | None => {}
            Some(page) => return Err(unknown(page)),
        }
        // A damaged link is reported before the learner is asked for anything.
        let handout = match (link, own) {
            (Some(link), _) => Some(Handout::read(&link)?),
            (None, Some(id)) => Some(room.shelf.handout(&id)?),
            (None, None) => None,
        };
        if room.is_handed_out() && room.learners.name().is_empty() {
            self.classroom.page = Some(Page::Name);
            return Ok(Update::redraw());
        }
        if page.is_some() {
            return Ok(self.open_cards(handout));
        }
        match (handout, lesson, drill) {
            (Some(Handout::Course(course)), lesson, _) => self.open_course(&course, lesson),
            (Some(Handout::Lesson(lesson)), ..) => self.open_lesson(&lesson, None),
            (None, Some(id), _) => match Lesson::built_in(&id) {
                Some(lesson) if !course::drill::is_drill(&id) => {
                    self.open_lesson(&lesson, Some(id))
                }
                Some(_) | None => Err(unknown(&id)),
            },
            (None, None, Some((form, seed))) => {
                let drill = Number::parse(form, &seed).and_then(course::Drill::new);
                Ok(self.open_drill(drill.ok_or_else(|| unknown(&seed))?))
            }
            (None, None, None) => {
                self.classroom.page = Some(Page::Overview);
                Ok(Update::redraw())
            }
        }
    }

    /// Opens the cards of an own course or lesson, or else those of the built-in course.
    fn open_cards(&mut self, handout: Option<Handout>) -> Update {
        let room = &mut self.classroom;
        room.is_own_course = handout.is_some();
        let lessons = match handout {
            Some(Handout::Course(course)) => course.lessons,
            Some(Handout::Lesson(lesson)) => vec![lesson],
            None => {
                let entries = room.parts.iter().flat_map(|part| &part.lessons);
                entries.filter_map(|entry| Lesson::built_in(&entry.id)).collect()
            }
        };
        let scenarios = lessons.iter().filter_map(|it| it.for_learner(room.learners.name()).ok());
        room.page = Some(Page::Cards(scenarios.map(|it| course::Card::of(&it)).collect()));
        self.pause()
    }

    /// Opens the lesson of this key in an own course, or else the course's overview.
    fn open_course(&mut self, course: &Course, key: Option<String>) -> Result<Update, Text> {
        (self.classroom.parts, self.classroom.is_own_course) = (vec![course.part()], true);
        let carried = course.carry_over(self.classroom.learners.progress());
        if !carried.is_empty() {
            self.classroom.learners.note(|progress| progress.merge(carried));
        }
        let Some(key) = key else {
            self.classroom.page = Some(Page::Overview);
            let mut update = self.pause();
            // The header leads to the built-in course, which then lists this one.
            if self.classroom.is_handed_out() {
                self.classroom.shelf.add(course.to_string());
                update.effects.push(Effect::KeepOwn);
            }
            return Ok(update);
        };
        let lesson = course.lesson(&key).ok_or_else(|| unknown(&key))?;
        self.open_lesson(lesson, Some(lesson.key()))
    }

    /// Continues the learner's last run of a scenario, or else begins with `start`.
    fn resume(&mut self, start: Saved) {
        self.runs.reword(&start.scenario);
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
                    self.recall_help();
                }
                None => self.begin_with(start),
            }
        }
        self.notice = None;
    }

    /// Shows a new run. The one before stays among the saved runs.
    fn begin_with(&mut self, Saved { scenario, record, .. }: Saved) {
        let scenario = self.runs.shared(Rc::new(scenario));
        self.change_run(|runs| runs.show(Session::open(scenario, record, OnReady::default())));
        (self.notice, self.selected) = (None, None);
        self.viewing.release_distance();
    }

    /// Whether the page belongs to the course.
    pub(crate) fn is_in_course(&self) -> bool {
        self.classroom.page.is_some()
    }

    /// The document's title, on a page of the course.
    pub(crate) fn course_title(&self) -> Option<String> {
        let lang = self.lang;
        let name = match self.classroom.page.as_ref()? {
            Page::Overview if self.classroom.is_own_course => {
                self.classroom.parts[0].title.get(lang)
            }
            Page::Overview | Page::Name => return Some(lang.text("course-page-title").to_owned()),
            Page::Cards(_) => lang.text("cards-title"),
            Page::Lesson(_) => self.run().scenario().title.get(lang),
            Page::Drill(_) => lang.text("oncall-title"),
            Page::Trainer(_) => lang.text("trainer-title"),
            Page::Editor(_) => lang.text("editor-title"),
        };
        Some(format!("{} · RegionScope", name.replace('`', "")))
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
            Msg::Restart if self.sitting().is_some() => {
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

/// Says that an address names something that the course does not have.
fn unknown(name: &str) -> Text {
    let name: String = name.chars().take(60).collect();
    Text::of(|lang| text!(lang, "overview-unknown", name))
}

impl From<ClassroomMsg> for Msg {
    fn from(msg: ClassroomMsg) -> Self {
        Msg::Classroom(msg)
    }
}
