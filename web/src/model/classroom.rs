//! The pages at `course/`: which one the address names, the learner's progress, and which of the
//! playground's controls they offer.

pub(crate) mod drill;
pub(crate) mod editor;
pub(crate) mod lesson;
pub(crate) mod trainer;

use std::rc::Rc;

use course::{Lesson, Part, Progress};
use scenario::{Saved, Scenario, Text};
use text::text;

use super::session::{OnReady, Session};
use super::share::{Address, unreadable_file};
use super::{BranchMsg, Effect, Model, Msg, OverlayMsg, Sheet, Update};
use drill::{DrillMsg, OnCall};
use editor::{Editor, EditorMsg};
use lesson::{LessonMsg, Sitting};
use trainer::{Trainer, TrainerMsg};

/// The name under which the browser remembers the progress.
pub(crate) const PROGRESS: &str = "course";

/// A message of the course's pages.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ClassroomMsg {
    Lesson(LessonMsg),
    Drill(DrillMsg),
    Trainer(TrainerMsg),
    Editor(EditorMsg),
    /// Ask for the learner's name.
    AskName,
    NameInput(String),
    SubmitName,
    SaveProgress,
    /// A file of progress was chosen. It has no text if it is too large or binary.
    LoadProgress(Option<String>),
    /// The progress in the browser's storage, which another tab may have changed.
    Stored(String),
    /// The browser refused to store the progress.
    NotStored,
    Copy(String),
}

/// A page of the course.
pub(crate) enum Page {
    Overview,
    /// Asks for the name that selects the learner's variant.
    Name,
    Lesson(Sitting),
    Drill(Box<OnCall>),
    Trainer(Box<Trainer>),
    Editor(Box<Editor>),
}

/// The values that the pages read from the browser when they open.
#[derive(Default)]
pub(crate) struct Memory {
    /// The help that was taken in the last exercise.
    pub(crate) help: String,
    /// The author's text, and the one that it replaced.
    pub(crate) drafts: [String; 2],
    /// The seed of a drill that the learner is unlikely to have seen.
    pub(crate) seed: u32,
}

/// The state of the course.
#[derive(Default)]
pub(crate) struct Classroom {
    /// `None` in the playground and the lab.
    pub(crate) page: Option<Page>,
    pub(crate) parts: Vec<Part>,
    pub(crate) progress: Progress,
    pub(crate) memory: Memory,
    /// The content of the name's field.
    pub(crate) name: String,
    /// Why the address or a file was not opened, or the progress is not stored.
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

    /// Adds the stored progress, and returns the text to store. Text that this version cannot
    /// read is never replaced.
    pub(crate) fn merge_stored(&mut self, stored: &str) -> Option<String> {
        if !stored.is_empty() {
            let stored = Progress::parse(stored).map_err(|why| self.problem = Some(why)).ok()?;
            let learner = self.progress.learner.clone();
            self.progress.merge(stored);
            self.progress.learner = learner;
        }
        Some(self.progress.to_string())
    }
}

impl Model {
    pub(super) fn use_classroom(&mut self, msg: ClassroomMsg) -> Update {
        let (room, mut effects) = (&mut self.classroom, Vec::new());
        match msg {
            ClassroomMsg::Lesson(msg) => return self.use_lesson(msg),
            ClassroomMsg::Drill(msg) => return self.use_drill(msg),
            ClassroomMsg::Trainer(msg) => return self.use_trainer(msg),
            ClassroomMsg::Editor(msg) => return self.use_editor(msg),
            ClassroomMsg::AskName => {
                room.page = Some(Page::Name);
                effects = self.pause().effects;
                effects.push(Effect::Focus("learner".into()));
            }
            ClassroomMsg::NameInput(name) => {
                room.name = name;
                self.exercise.answer = None;
            }
            ClassroomMsg::SubmitName => {
                room.progress.learner = room.name.trim().to_owned();
                let address = room.address.clone();
                effects = self.open_classroom(address).effects;
                effects.extend([Effect::KeepProgress, Effect::Focus("course-title".into())]);
            }
            ClassroomMsg::SaveProgress => effects.push(Effect::Save {
                name: "regionscope-progress.txt".into(),
                kind: "text/plain",
                text: room.progress.to_string(),
            }),
            ClassroomMsg::LoadProgress(text) => {
                let loaded = text.ok_or_else(unreadable_file).and_then(|it| Progress::parse(&it));
                (room.is_loaded, room.problem) = (loaded.is_ok(), loaded.as_ref().err().cloned());
                if let Ok(loaded) = loaded {
                    room.progress.merge(loaded);
                    room.name.clone_from(&room.progress.learner);
                    effects.push(Effect::KeepProgress);
                }
            }
            ClassroomMsg::Stored(text) if text.is_empty() => {}
            ClassroomMsg::Stored(text) => match Progress::parse(&text) {
                Ok(stored) => {
                    room.progress.merge(stored);
                    room.name.clone_from(&room.progress.learner);
                }
                Err(why) => room.problem = Some(why),
            },
            ClassroomMsg::NotStored => {
                room.problem = Some(Text::of(|lang| lang.text("overview-not-stored").into()));
            }
            ClassroomMsg::Copy(text) => effects.push(Effect::Copy(text)),
        }
        Update { redraw: true, effects }
    }

    /// Opens the page that an address names, or else the overview with the reason.
    pub(super) fn open_classroom(&mut self, address: Address) -> Update {
        self.share.page.clone_from(&address.page);
        (self.classroom.address, self.classroom.parts) = (address, course::parts());
        self.open_named_page().unwrap_or_else(|why| {
            (self.classroom.page, self.classroom.problem) = (Some(Page::Overview), Some(why));
            self.pause()
        })
    }

    fn open_named_page(&mut self) -> Result<Update, Text> {
        let room = &self.classroom;
        let link = Some(room.address.fragment.clone()).filter(|it| Saved::is_link(it));
        let [page, lesson, drill] =
            ["page", "lesson", "drill"].map(|name| room.parameter(name).map(str::to_owned));
        let unknown = |name: &str| {
            let name: String = name.chars().take(60).collect();
            Text::of(|lang| text!(lang, "overview-unknown", name))
        };
        let needs_name = room.is_handed_out() && room.progress.learner.is_empty();
        let page = match (page.as_deref(), link, lesson, drill) {
            (Some("trainer"), link, ..) => Page::Trainer(Box::new(Trainer::new(link))),
            (Some("write"), link, ..) => return Ok(self.open_editor(link)),
            (Some(page), ..) => return Err(unknown(page)),
            _ if needs_name => Page::Name,
            (_, Some(link), ..) => return self.open_lesson(&Lesson::from_link(&link)?, false),
            (_, _, Some(id), _) => {
                let lesson = Lesson::built_in(&id).filter(|_| !course::drill::is_drill(&id));
                return self.open_lesson(&lesson.ok_or_else(|| unknown(&id))?, true);
            }
            (_, _, _, Some(seed)) => {
                let drill = seed.parse().ok().and_then(course::Drill::new);
                return Ok(self.open_drill(drill.ok_or_else(|| unknown(&seed))?));
            }
            (None, None, None, None) => Page::Overview,
        };
        self.classroom.page = Some(page);
        Ok(Update::redraw())
    }

    /// Continues the learner's last run of a scenario, or else begins with `start`.
    fn resume(&mut self, start: Saved) {
        self.runs.reword(&start.scenario);
        let text = start.scenario.to_string();
        let is_same = |other: &Scenario| other.id == start.scenario.id && other.to_string() == text;
        let last =
            self.runs.last_saved(|run| run.record.worlds.len() == 1 && is_same(&run.scenario));
        match last.filter(|_| !is_same(&self.runs.shown.scenario)) {
            Some(number) => {
                self.change_run(|runs| runs.switch(number));
                self.recall_help();
            }
            None if is_same(&self.runs.shown.scenario) => {}
            None => self.begin_with(start),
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
            Page::Overview | Page::Name => return Some(lang.text("course-page-title").to_owned()),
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

impl From<ClassroomMsg> for Msg {
    fn from(msg: ClassroomMsg) -> Self {
        Msg::Classroom(msg)
    }
}
