//! The trainer's page: what is handed out, the order of an own course, and the answers' check.

use course::class::Lessons;
use course::drill::Number;
use course::{Course, Entry, Handout, Lesson};
use scenario::Text;
use text::{Lang, text};

use super::answers::{Answers, Budget};
use super::shelf::{Shelf, is_same_text};
use super::{Classroom, Page};
use crate::model::file::FileText;
use crate::model::{Effect, Update};

/// The ID of the section with the table, which may be below the window's edge.
pub(crate) const RESULTS: &str = "class-results";

/// What can be handed out. Its lessons can also be added to an own course.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Choice {
    /// The built-in course.
    #[default]
    All,
    Lesson(String),
    Drill(Number),
    /// The lesson or course of this ID on the shelf.
    Own(String),
}

/// A message of the trainer's page. Lessons of the chosen course are given by their positions.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum TrainerMsg {
    Choose(Choice),
    /// The link or the file of an own lesson or course.
    Own(FileText),
    NewCourse,
    Title(String),
    /// Select the lesson that "Add" appends to the course.
    Pick(Choice),
    Add,
    /// Exchange two lessons, and keep the focus on the button of this ID.
    Swap(usize, usize, String),
    Remove(usize),
    /// Replace a lesson by its newer text on the shelf.
    Renew(usize),
    Input(String),
    /// The name and the text of a file that was handed in.
    File(String, FileText),
    /// Judge all answers anew.
    Check(Budget),
    /// Do a slice of that work.
    Judge,
    ClearAnswers,
    SaveCsv,
}

/// The own lesson or course that is chosen.
pub(crate) struct Own {
    pub(crate) handout: Handout,
    /// Its link from the version mark on, or why it has none.
    pub(crate) link: Result<String, Text>,
    /// The lessons of a course as the page lists them.
    pub(crate) entries: Vec<Entry>,
}

impl Own {
    fn of(handout: Handout) -> Own {
        let entries = match &handout {
            Handout::Course(course) => course.part().lessons,
            Handout::Lesson(_) => Vec::new(),
        };
        Own { link: handout.link(), entries, handout }
    }
}

#[derive(Default)]
pub(crate) struct Trainer {
    /// What is handed out, unless `own` is. The shelf knows the ID of that.
    built_in: Choice,
    pub(crate) own: Option<Own>,
    pub(crate) picked: Choice,
    /// Why a lesson or course was not opened or not added.
    pub(crate) refused: Option<Text>,
    pub(crate) answers: Answers,
    /// Whether a [`TrainerMsg::Judge`] is on its way. A second one would double the pace for good.
    is_judging: bool,
}

impl Trainer {
    pub(crate) fn chosen(&self, shelf: &Shelf) -> Choice {
        shelf.open.clone().map_or_else(|| self.built_in.clone(), Choice::Own)
    }

    /// The link for the class, on the course's `page`, or why there is none.
    pub(crate) fn link(&self, page: &str) -> Result<String, Text> {
        Ok(match (&self.own, &self.built_in) {
            (Some(own), _) => format!("{page}?class#{}", own.link.clone()?),
            (None, Choice::Lesson(id)) => format!("{page}?lesson={id}&class"),
            (None, Choice::Drill(number)) => format!("{page}{}&class", number.query()),
            (None, Choice::All | Choice::Own(_)) => format!("{page}?class"),
        })
    }

    fn choose(&mut self, choice: Choice, shelf: &mut Shelf) -> Result<(), Text> {
        if let Choice::Own(id) = choice {
            self.own = Some(Own::of(shelf.handout(&id)?));
            shelf.set_open(Some(id));
        } else {
            (self.own, self.built_in) = (None, choice);
            shelf.set_open(None);
        }
        Ok(())
    }

    /// Hands out the shelf's present text of the chosen item, unless that has a mistake.
    pub(super) fn follow(&mut self, shelf: &Shelf) {
        let Some(id) = &shelf.open else { return };
        self.refused = shelf.handout(id).map(|handout| self.own = Some(Own::of(handout))).err();
    }

    /// Puts a lesson or course on the shelf, and chooses it.
    fn open(&mut self, text: FileText, shelf: &mut Shelf) -> Result<(), Text> {
        let id = shelf.add(Handout::read(&text?)?.file());
        self.choose(Choice::Own(id), shelf)
    }

    fn set_course(&mut self, course: Course, shelf: &mut Shelf) {
        shelf.write(course.to_string(), String::new());
        self.own = Some(Own::of(Handout::Course(course)));
    }

    fn edit_course(&mut self, shelf: &mut Shelf, edit: impl FnOnce(&mut Course)) {
        if let Some(Own { handout: Handout::Course(course), .. }) = &self.own {
            let mut course = course.clone();
            edit(&mut course);
            self.set_course(course, shelf);
        }
    }

    fn add_picked(&mut self, shelf: &mut Shelf) -> Result<(), Text> {
        let lessons = match &self.picked {
            Choice::Own(id) => shelf.handout(id)?.lessons().to_vec(),
            Choice::Lesson(id) => Vec::from_iter(Lesson::built_in(id)),
            Choice::All | Choice::Drill(_) => Vec::new(),
        };
        self.edit_course(shelf, |course| lessons.into_iter().for_each(|it| course.add(it)));
        Ok(())
    }

    fn renew(&mut self, at: usize, shelf: &mut Shelf, lang: Lang) -> Result<(), Text> {
        let old = self.own.as_ref().and_then(|own| own.handout.lessons().get(at));
        let Some(newer) = old.and_then(|old| newer_text(old, shelf)) else { return Ok(()) };
        let newer = Handout::read(newer)?;
        // Answers are judged by the exercise that was handed out, so that stays on the shelf.
        if let Some(Own { handout: Handout::Course(course), .. }) = &self.own
            && newer.lessons().first().map(Lesson::key) != old.map(Lesson::key)
        {
            let title = text!(lang, "trainer-earlier-version", title = course.title);
            shelf.add(Course { title, ..course.clone() }.to_string());
        }
        self.edit_course(shelf, |course| {
            let mut lessons = std::mem::take(&mut course.lessons);
            lessons.splice(at..=at, newer.lessons().to_vec());
            lessons.into_iter().for_each(|lesson| course.add(lesson));
        });
        Ok(())
    }

    /// Begins a new table, for the lessons that are handed out, then all others on the shelf.
    fn check(&mut self, budget: Budget, shelf: &Shelf) {
        let mut lessons = Vec::new();
        if let Some(own) = &self.own {
            lessons.extend_from_slice(own.handout.lessons());
        }
        for handout in shelf.items().iter().filter_map(|item| Handout::read(&item.text).ok()) {
            lessons.extend_from_slice(handout.lessons());
        }
        self.answers.check(Lessons::WithLibrary(lessons), budget);
    }

    /// Asks for the next slice of the check, in a turn of its own so that the page stays usable.
    fn go_on(&mut self, effects: &mut Vec<Effect>) {
        if self.answers.is_checking() && !self.is_judging {
            self.is_judging = true;
            effects.push(Effect::Later(TrainerMsg::Judge.into()));
        }
    }

    fn judge(&mut self) -> Update {
        self.is_judging = false;
        let Some(table) = &mut self.answers.table else { return Update::nothing() };
        let rows = table.rows().len();
        table.work();
        let mut update = Update { redraw: rows < table.rows().len(), effects: Vec::new() };
        if !self.answers.is_checking() {
            update.effects.push(Effect::KeepAnswers);
        }
        self.go_on(&mut update.effects);
        update
    }
}

/// The text on the shelf that has taken the place of a lesson in a course, which holds a copy.
pub(crate) fn newer_text<'a>(lesson: &Lesson, shelf: &'a Shelf) -> Option<&'a str> {
    let first_line = format!("scenario {}", lesson.id());
    let lessons = shelf.items().iter().filter(|item| !item.is_course()).map(|it| it.text.as_str());
    let is_version = |text: &&str| text.lines().any(|line| line.trim_end() == first_line);
    let versions = Vec::from_iter(lessons.filter(is_version));
    // Of several files with one ID, nothing tells which has replaced the copy.
    match versions.as_slice() {
        [only] if !lesson.is_built_in() && !is_same_text(only, lesson.source()) => Some(only),
        _ => None,
    }
}

impl Classroom {
    /// Opens the page, with the own lesson or course that the address holds or names.
    pub(super) fn open_trainer(&mut self, link: Option<String>, own: Option<String>) -> Update {
        let mut trainer = match self.page.take() {
            Some(Page::Trainer(trainer)) => trainer,
            Some(_) | None => {
                let answers = std::mem::take(&mut self.memory.answers);
                Box::new(Trainer { answers, ..Trainer::default() })
            }
        };
        let opened = match (link, own) {
            (Some(link), _) => trainer.open(Ok(link), &mut self.shelf),
            (None, Some(id)) => trainer.choose(Choice::Own(id), &mut self.shelf),
            (None, None) => Ok(()),
        };
        trainer.refused = opened.err();
        let mut effects = vec![Effect::KeepOwn];
        if trainer.answers.was_checked {
            trainer.check(Budget::Usual, &self.shelf);
            effects.push(Effect::KeepAnswers);
            trainer.go_on(&mut effects);
        }
        self.page = Some(Page::Trainer(trainer));
        Update { redraw: true, effects }
    }

    /// Resets `copied`, the result of the last copying, when the link changes. The table's links
    /// lead to the address `lab`.
    pub(crate) fn use_trainer(
        &mut self,
        msg: TrainerMsg,
        lab: &str,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> Update {
        let shelf = &mut self.shelf;
        let Some(Page::Trainer(trainer)) = &mut self.page else {
            return Update::nothing();
        };
        let link = trainer.link("");
        let mut effects = vec![Effect::KeepOwn, Effect::KeepAnswers];
        match msg {
            TrainerMsg::Choose(choice) => trainer.refused = trainer.choose(choice, shelf).err(),
            TrainerMsg::Own(text) => {
                trainer.refused = trainer.open(text, shelf).err();
                if trainer.refused.is_none() && trainer.answers.table.is_some() {
                    trainer.check(Budget::Usual, shelf);
                }
            }
            TrainerMsg::NewCourse => {
                let id = shelf.new_id(true);
                shelf.set_open(Some(id));
                trainer.set_course(Course::default(), shelf);
                effects.push(Effect::Focus("own-course-title".into()));
            }
            TrainerMsg::Title(title) => trainer.edit_course(shelf, |course| course.title = title),
            TrainerMsg::Pick(choice) => trainer.picked = choice,
            TrainerMsg::Add => trainer.refused = trainer.add_picked(shelf).err(),
            TrainerMsg::Swap(one, other, button) => {
                trainer.edit_course(shelf, |course| {
                    if one.max(other) < course.lessons.len() {
                        course.lessons.swap(one, other);
                    }
                });
                effects.push(Effect::Focus(button));
            }
            TrainerMsg::Remove(at) => {
                trainer.edit_course(shelf, |course| {
                    if at < course.lessons.len() {
                        course.lessons.remove(at);
                    }
                });
                effects.push(Effect::Focus("pick-lesson".into()));
            }
            TrainerMsg::Renew(at) => {
                trainer.refused = trainer.renew(at, shelf, lang).err();
                effects.push(Effect::Focus("pick-lesson".into()));
            }
            TrainerMsg::Input(text) => trainer.answers.pasted = text,
            TrainerMsg::File(name, text) => {
                let file = (name, text);
                if !trainer.answers.files.contains(&file) {
                    trainer.answers.files.push(file);
                }
                trainer.check(Budget::Usual, shelf);
            }
            TrainerMsg::Check(budget) => {
                trainer.check(budget, shelf);
                effects.push(Effect::Focus(RESULTS.into()));
            }
            TrainerMsg::Judge => return trainer.judge(),
            TrainerMsg::ClearAnswers => {
                trainer.answers = Answers::default();
                effects.push(Effect::Focus("answers".into()));
            }
            TrainerMsg::SaveCsv => {
                if let Some(table) = &trainer.answers.table {
                    let (name, text) = ("regionscope-class.csv".into(), table.csv(lang, lab));
                    effects.push(Effect::Save { name, kind: "text/csv", text });
                }
            }
        }
        if link != trainer.link("") {
            *copied = None;
        }
        trainer.go_on(&mut effects);
        Update { redraw: true, effects }
    }
}
