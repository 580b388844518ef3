//! The pages at `course/`: which one the address names, and the learner's progress.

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
    Restore,
    /// Another tab or a later page may have changed the storage.
    Refresh,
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
    /// Nothing.
    Show(Update),
    /// Stop it, before these effects.
    Pause(Vec<Effect>),
    Lesson(Box<Assignment>),
    Drill(Box<Drill>),
}

/// The key under which a tab keeps the query of its page and, on a second line, who works there.
pub(crate) const TAB_LEARNER: &str = "regionscope.tab-learner";

/// The values that the pages read from the browser when they open.
#[derive(Default)]
pub(crate) struct Memory {
    pub(crate) help: String,
    /// The content of [`TAB_LEARNER`].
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

    pub(crate) fn sitting(&self) -> Option<&Sitting> {
        if let Some(Page::Lesson(sitting)) = &self.page { Some(sitting) } else { None }
    }

    pub(super) fn sitting_mut(&mut self) -> Option<&mut Sitting> {
        if let Some(Page::Lesson(sitting)) = &mut self.page { Some(sitting) } else { None }
    }

    pub(crate) fn on_call(&self) -> Option<&OnCall> {
        if let Some(Page::Drill(on_call)) = &self.page { Some(on_call) } else { None }
    }

    /// Reads again what the open page shows of the storage.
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

    /// Puts a trainer's file on the shelf. Returns the trainer's link to it on this `page`.
    pub(super) fn take_file(&mut self, text: FileText, page: &str) -> Result<Address, Text> {
        let handout = Handout::read(&text?)?;
        let id = self.shelf.add(handout.file());
        // The link also works where the browser stores nothing.
        let (query, fragment) = match handout.link() {
            Ok(link) => ("?class".to_owned(), link),
            Err(_) => (format!("?class&own={id}"), String::new()),
        };
        self.problem = None;
        Ok(Address { page: page.to_owned(), query, fragment })
    }

    /// Opens the page that an address names, or else the overview with the reason. The editor
    /// resets `copied`.
    pub(super) fn open(
        &mut self,
        address: Address,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> PageRequest {
        // A lesson that is loaded again stays with its learner, whoever another tab has selected.
        if let Some((query, name)) =
            self.memory.learner.take().as_ref().and_then(|it| it.split_once('\n'))
            && query == address.query
            && query.contains("lesson=")
            && !name.is_empty()
        {
            self.learners.continue_as(name);
            self.name = name.to_owned();
        }
        (self.address, self.parts, self.is_own_course) = (address, course::parts(), false);
        self.open_named_page(copied, lang).unwrap_or_else(|why| {
            (self.page, self.problem) = (Some(Page::Overview), Some(why));
            PageRequest::Pause(Vec::new())
        })
    }

    fn open_named_page(
        &mut self,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> Result<PageRequest, Text> {
        let link = Some(self.address.fragment.clone()).filter(|it| Saved::is_link(it));
        let [page, lesson, own] =
            ["page", "lesson", "own"].map(|name| self.parameter(name).map(str::to_owned));
        let mut forms = ["ticket", "drill"].into_iter();
        let drill = forms.find_map(|form| Some((form, self.parameter(form)?.to_owned())));
        match page.as_deref() {
            Some("trainer") => return Ok(PageRequest::Show(self.open_trainer(link, own))),
            Some("write") => {
                return Ok(PageRequest::Show(self.open_editor(link, own, copied, lang)));
            }
            Some("cards") | None => {}
            Some(page) => return Err(unknown(page)),
        }
        // A damaged link is reported before the learner is asked for anything.
        let handout = match (link, own) {
            (Some(link), _) => Some(Handout::read(&link)?),
            (None, Some(id)) => Some(self.shelf.handout(&id)?),
            (None, None) => None,
        };
        if self.is_handed_out() && self.learners.name().is_empty() {
            self.page = Some(Page::Name);
            return Ok(PageRequest::Show(Update::redraw()));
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
                let drill = Number::parse(form, &seed).and_then(Drill::new);
                Ok(PageRequest::Drill(Box::new(drill.ok_or_else(|| unknown(&seed))?)))
            }
            (None, None, None) => {
                self.page = Some(Page::Overview);
                Ok(PageRequest::Show(Update::redraw()))
            }
        }
    }

    /// Opens the cards of an own course or lesson, or else those of the built-in course.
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
        let scenarios = lessons.iter().filter_map(|it| it.for_learner(self.learners.name()).ok());
        self.page = Some(Page::Cards(scenarios.map(|it| course::Card::of(&it)).collect()));
        PageRequest::Pause(Vec::new())
    }

    /// Opens the lesson of this key in an own course, or else the course's overview.
    fn open_course(&mut self, course: &Course, key: Option<String>) -> Result<PageRequest, Text> {
        (self.parts, self.is_own_course) = (vec![course.part()], true);
        let carried = course.carry_over(self.learners.progress());
        if !carried.is_empty() {
            self.learners.note(|progress| progress.merge(carried));
        }
        let Some(key) = key else {
            self.page = Some(Page::Overview);
            let mut effects = Vec::new();
            // The header leads to the built-in course, which then lists this one.
            if self.is_handed_out() {
                self.shelf.add(course.to_string());
                effects.push(Effect::KeepOwn);
            }
            return Ok(PageRequest::Pause(effects));
        };
        let lesson = course.lesson(&key).ok_or_else(|| unknown(&key))?;
        self.open_lesson(lesson, Some(lesson.key()))
    }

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

/// Says that an address names something that the course does not have.
fn unknown(name: &str) -> Text {
    let name: String = name.chars().take(60).collect();
    Text::of(|lang| text!(lang, "overview-unknown", name))
}
