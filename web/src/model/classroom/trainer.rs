//! The trainer's page. The trainer chooses what the class gets as a link, arranges the lessons of
//! an own course, and has the learners' answers judged. A *handout* is an own lesson or course.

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
    /// The own lesson or course with this ID.
    Own(String),
}

/// A message of the trainer's page. Lessons of the chosen course are given by their positions.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum TrainerMsg {
    Choose(Choice),
    /// Import an own lesson or course from this link or file, and choose it.
    Own(FileText),
    NewCourse,
    Title(String),
    /// Select the lesson that "Add" appends to the course.
    Pick(Choice),
    Add,
    /// Exchange two lessons, and keep the focus on the button of this ID.
    Swap(usize, usize, String),
    Remove(usize),
    /// Replace the course's copy of a lesson with the newer text among the own lessons.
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
    /// The built-in material that is handed out, unless `own` is.
    built_in: Choice,
    pub(crate) own: Option<Own>,
    /// The lesson that "Add" would append to the course.
    pub(crate) picked: Choice,
    /// Why a lesson or course was not opened or not added.
    pub(crate) refused: Option<Text>,
    pub(crate) answers: Answers,
    /// Whether a [`TrainerMsg::JudgeSlice`] is on its way. Each sends the next, so there must be
    /// only one.
    is_judging: bool,
}

impl Trainer {
    pub(crate) fn chosen(&self, own_lessons: &Shelf) -> Choice {
        own_lessons.open.clone().map_or_else(|| self.built_in.clone(), Choice::Own)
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

    /// Chooses what is handed out. Fails if an own lesson or course is missing or does not parse.
    fn choose(&mut self, choice: Choice, own_lessons: &mut Shelf) -> Result<(), Text> {
        if let Choice::Own(id) = choice {
            self.own = Some(Own::of(own_lessons.handout(&id)?));
            own_lessons.set_open(Some(id));
        } else {
            (self.own, self.built_in) = (None, choice);
            own_lessons.set_open(None);
        }
        Ok(())
    }

    /// Parses the chosen own lesson or course again, after another tab has changed it. If the new
    /// text has a mistake, shows that and keeps the old one.
    pub(super) fn follow(&mut self, own_lessons: &Shelf) {
        let Some(id) = &own_lessons.open else { return };
        match own_lessons.handout(id) {
            Ok(handout) => {
                self.own = Some(Own::of(handout));
                self.refused = None;
            }
            Err(error) => self.refused = Some(error),
        }
    }

    /// Adds a lesson or course to the own ones, and chooses it.
    fn open(&mut self, text: FileText, own_lessons: &mut Shelf) -> Result<(), Text> {
        let id = own_lessons.add(Handout::read(&text?)?.file());
        self.choose(Choice::Own(id), own_lessons)
    }

    fn set_course(&mut self, course: Course, own_lessons: &mut Shelf) {
        own_lessons.write(course.to_string(), String::new());
        self.own = Some(Own::of(Handout::Course(course)));
    }

    /// Edits and stores the chosen own course. Does nothing if something else is chosen.
    fn edit_course(&mut self, own_lessons: &mut Shelf, edit: impl FnOnce(&mut Course)) {
        if let Some(Own { handout: Handout::Course(course), .. }) = &self.own {
            let mut course = course.clone();
            edit(&mut course);
            self.set_course(course, own_lessons);
        }
    }

    /// Appends the picked lesson, or all lessons of the picked course, to the chosen own course.
    fn add_picked(&mut self, own_lessons: &mut Shelf) -> Result<(), Text> {
        let lessons = match &self.picked {
            Choice::Own(id) => own_lessons.handout(id)?.lessons().to_vec(),
            Choice::Lesson(id) => Vec::from_iter(Lesson::built_in(id)),
            Choice::All | Choice::Drill(_) => Vec::new(),
        };
        self.edit_course(own_lessons, |course| {
            lessons.into_iter().for_each(|lesson| course.add(lesson))
        });
        Ok(())
    }

    /// Replaces the course's lesson at `index` with its newer text among the own lessons, if any.
    fn renew(&mut self, index: usize, own_lessons: &mut Shelf, lang: Lang) -> Result<(), Text> {
        let old = self.own.as_ref().and_then(|own| own.handout.lessons().get(index));
        let Some(newer) = old.and_then(|old| newer_text(old, own_lessons)) else { return Ok(()) };
        let newer = Handout::read(newer)?;

        // If the exercise has changed, the old course is kept as a copy: answers are judged by the
        // exercise that was handed out.
        if let Some(Own { handout: Handout::Course(course), .. }) = &self.own
            && newer.lessons().first().map(Lesson::key) != old.map(Lesson::key)
        {
            let title = text!(lang, "trainer-earlier-version", title = course.title);
            own_lessons.add(Course { title, ..course.clone() }.to_string());
        }

        self.edit_course(own_lessons, |course| {
            let mut lessons = std::mem::take(&mut course.lessons);
            lessons.splice(index..=index, newer.lessons().to_vec());
            lessons.into_iter().for_each(|lesson| course.add(lesson));
        });
        Ok(())
    }

    /// Starts to judge all answers: against the lessons that are handed out, and then all other own
    /// and built-in ones.
    fn check(&mut self, budget: Budget, own_lessons: &Shelf) {
        let mut lessons = Vec::new();
        if let Some(own) = &self.own {
            lessons.extend_from_slice(own.handout.lessons());
        }
        for handout in own_lessons.items().iter().filter_map(|item| Handout::read(&item.text).ok())
        {
            lessons.extend_from_slice(handout.lessons());
        }
        self.answers.check(Lessons::WithLibrary(lessons), budget);
    }

    /// If answers are waiting, adds the effect that judges the next slice. Each slice has its own
    /// turn of the event loop, so that the page stays usable.
    fn go_on(&mut self, effects: &mut Vec<Effect>) {
        if self.answers.is_checking() && !self.is_judging {
            self.is_judging = true;
            effects.push(Effect::Later(TrainerMsg::Judge.into()));
        }
    }

    /// Judges a slice of the answers. Redraws if that has completed a row, and stores the answers
    /// once all are judged.
    fn judge(&mut self) -> Update {
        self.is_judging = false;
        let Some(table) = &mut self.answers.table else { return Update::nothing() };
        let old_row_count = table.rows().len();
        table.work();

        let mut update = Update { redraw: table.rows().len() > old_row_count, effects: Vec::new() };
        if !self.answers.is_checking() {
            update.effects.push(Effect::KeepAnswers);
        }
        self.go_on(&mut update.effects);
        update
    }
}

/// A course holds copies of its lessons. Returns the text of the own lesson that `lesson` is a copy
/// of, if that has been edited since.
pub(crate) fn newer_text<'a>(lesson: &Lesson, own_lessons: &'a Shelf) -> Option<&'a str> {
    let id_line = format!("scenario {}", lesson.id());
    let texts =
        own_lessons.items().iter().filter(|item| !item.is_course()).map(|item| item.text.as_str());
    let has_same_id = |text: &&str| text.lines().any(|line| line.trim_end() == id_line);
    let versions: Vec<&str> = texts.filter(has_same_id).collect();

    // Of several files with one ID, nothing tells which has replaced the copy.
    match versions.as_slice() {
        [only] if !lesson.is_built_in() && !is_same_text(only, lesson.source()) => Some(only),
        _ => None,
    }
}

impl Classroom {
    /// Opens the trainer's page, with the own lesson or course in `link` or with the ID `own_id`.
    /// The collected answers stay, and are judged again if that was complete before a reload.
    pub(super) fn open_trainer(&mut self, link: Option<String>, own_id: Option<String>) -> Update {
        let mut trainer = match self.page.take() {
            Some(Page::Trainer(trainer)) => trainer,
            Some(_) | None => {
                let answers = std::mem::take(&mut self.memory.answers);
                Box::new(Trainer { answers, ..Trainer::default() })
            }
        };

        let opened = match (link, own_id) {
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

    /// Handles a message of the trainer's page. The links in the exported table lead to
    /// `lab_address`. If the link for the class changes, resets `copied`, the result of the last
    /// copy to the clipboard.
    pub(crate) fn use_trainer(
        &mut self,
        msg: TrainerMsg,
        lab_address: &str,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> Update {
        let own_lessons = &mut self.shelf;
        let Some(Page::Trainer(trainer)) = &mut self.page else {
            return Update::nothing();
        };
        let old_link = trainer.link("");

        let mut effects = vec![Effect::KeepOwn, Effect::KeepAnswers];
        match msg {
            TrainerMsg::Choose(choice) => {
                trainer.refused = trainer.choose(choice, own_lessons).err()
            }
            TrainerMsg::Own(text) => {
                trainer.refused = trainer.open(text, own_lessons).err();
                // The new lessons may be those that some answers were missing.
                if trainer.refused.is_none() && trainer.answers.table.is_some() {
                    trainer.check(Budget::Usual, own_lessons);
                }
            }
            TrainerMsg::NewCourse => {
                let id = own_lessons.new_id(true);
                own_lessons.set_open(Some(id));
                trainer.set_course(Course::default(), own_lessons);
                effects.push(Effect::Focus("own-course-title".into()));
            }
            TrainerMsg::Title(title) => {
                trainer.edit_course(own_lessons, |course| course.title = title)
            }
            TrainerMsg::Pick(choice) => trainer.picked = choice,
            TrainerMsg::Add => trainer.refused = trainer.add_picked(own_lessons).err(),
            TrainerMsg::Swap(first, second, button) => {
                trainer.edit_course(own_lessons, |course| {
                    if first.max(second) < course.lessons.len() {
                        course.lessons.swap(first, second);
                    }
                });
                effects.push(Effect::Focus(button));
            }
            TrainerMsg::Remove(index) => {
                trainer.edit_course(own_lessons, |course| {
                    if index < course.lessons.len() {
                        course.lessons.remove(index);
                    }
                });
                effects.push(Effect::Focus("pick-lesson".into()));
            }
            TrainerMsg::Renew(index) => {
                trainer.refused = trainer.renew(index, own_lessons, lang).err();
                effects.push(Effect::Focus("pick-lesson".into()));
            }
            TrainerMsg::Input(text) => trainer.answers.pasted = text,
            TrainerMsg::File(name, text) => {
                let file = (name, text);
                if !trainer.answers.files.contains(&file) {
                    trainer.answers.files.push(file);
                }
                trainer.check(Budget::Usual, own_lessons);
            }
            TrainerMsg::Check(budget) => {
                trainer.check(budget, own_lessons);
                effects.push(Effect::Focus(RESULTS.into()));
            }
            TrainerMsg::Judge => return trainer.judge(),
            TrainerMsg::ClearAnswers => {
                trainer.answers = Answers::default();
                effects.push(Effect::Focus("answers".into()));
            }
            TrainerMsg::SaveCsv => {
                if let Some(table) = &trainer.answers.table {
                    let name = "regionscope-class.csv".into();
                    effects.push(Effect::Save {
                        name,
                        kind: "text/csv",
                        text: table.csv(lang, lab_address),
                    });
                }
            }
        }

        if trainer.link("") != old_link {
            *copied = None;
        }
        trainer.go_on(&mut effects);
        Update { redraw: true, effects }
    }
}
