//! The trainer's page. The trainer chooses what the class gets as a link, arranges the lessons of
//! an own course, and has the students' answers judged. A *handout* is an own lesson or course.

mod cluster_drills;

use course::class::{AcceptedLessons, ClassScores, ResultRow};
use course::drill::DrillKey;
use course::{Course, DEFAULT_PASS_MARK, Handout, Lesson, OutlineEntry, ScoredExercise};
use scenario::Text;
use text::{Lang, text};

use super::answers::{CellPosition, CollectedAnswers, ReplayBudget};
use super::class_settings::{ClassSettings, parse_pass_mark};
use super::own_lessons::{OwnLessons, is_copy_of};
use super::{Classroom, CoursePage};
use crate::choices::file::FileText;
use crate::messages::{Effect, Update};
use cluster_drills::AddedDrills;

/// The ID of the section with the table, which may be below the window's edge.
pub const RESULTS_ID: &str = "class-results";
/// The ID of the list of the selected cell's answers.
pub const CELL_ANSWERS_ID: &str = "cell-answers";

const TRAINER_QUERY: &str = "?page=trainer";

/// The choice of a handout. Its lessons can also be added to an own course.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum HandoutChoice {
    /// The built-in course.
    #[default]
    BuiltInCourse,
    Lesson(String),
    Drill(DrillKey),
    /// The own lesson or course with this ID.
    Own(String),
}

/// A message of the trainer's page. Lessons of the chosen course are given by their positions.
#[derive(Clone, Debug, PartialEq)]
pub enum TrainerMsg {
    Choose(HandoutChoice),
    /// Import an own lesson or course from this link or file, and choose it.
    OpenHandout(FileText),
    NewCourse,
    SetTitle(String),
    /// Select the lesson that "Add" appends to the course.
    Pick(HandoutChoice),
    Add,
    /// Add drills on the cluster in this link or file to the course.
    AddDrills(FileText),
    /// Do a slice of the work of trying those drills.
    SurveySlice,
    /// Exchange two lessons, and keep the focus on the button of this ID.
    Swap(usize, usize, String),
    Remove(usize),
    /// Replace the course's copy of a lesson with the newer text among the own lessons.
    UpdateLesson(usize),
    SetPastedAnswers(String),
    /// The name and the text of a file that was handed in.
    AddAnswerFile(String, FileText),
    /// Judge all answers anew.
    Check(ReplayBudget),
    /// Do a slice of that work.
    JudgeSlice,
    /// List the answers of a cell of the grid, and move the focus to the cell.
    MoveToCell(CellPosition),
    /// List the answers of a cell of the grid, and move the focus to that list.
    OpenCell(CellPosition),
    ToggleAllAnswers,
    ClearAnswers,
    SaveCsv,
    /// The content of the pass mark's field.
    SetPassMark(String),
    SaveStudentsCsv,
}

/// The own lesson or course that is chosen.
pub struct OwnHandout {
    pub handout: Handout,
    /// Its link from the version mark on, or why it has none.
    pub link: Result<String, Text>,
    /// Whether each of its tasks has a goal. Otherwise it cannot be handed out in any form.
    pub has_goals: bool,
    /// The lessons of a course as the page lists them.
    pub entries: Vec<OutlineEntry>,
}

impl OwnHandout {
    fn new(handout: Handout) -> OwnHandout {
        let entries = match &handout {
            Handout::Course(course) => course.to_part().lessons,
            Handout::Lesson(_) => Vec::new(),
        };
        let goals = course::ensure_goals(handout.lessons());
        let has_goals = goals.is_ok();
        OwnHandout { link: goals.and_then(|()| handout.to_link()), has_goals, entries, handout }
    }
}

#[derive(Default)]
pub struct TrainerPage {
    /// The built-in material that is handed out, unless `own` is.
    built_in: HandoutChoice,
    pub own: Option<OwnHandout>,
    /// The lesson that "Add" would append to the course.
    pub picked: HandoutChoice,
    drills: AddedDrills,
    /// Why a lesson or course was not opened or not added.
    pub error: Option<Text>,
    pub answers: CollectedAnswers,
    /// The pass mark, if the trainer has set one.
    pass_mark: Option<u8>,
    /// Each student's result in what is handed out. `None` until the answers are checked.
    pub scores: Option<ClassScores>,
    /// Whether a [`TrainerMsg::JudgeSlice`] is on its way. Each sends the next, so there must be
    /// only one.
    is_judging: bool,
}

impl TrainerPage {
    pub fn chosen(&self, own_lessons: &OwnLessons) -> HandoutChoice {
        own_lessons.open_id.clone().map_or_else(|| self.built_in.clone(), HandoutChoice::Own)
    }

    pub(super) fn settings(&self, own_lessons: &OwnLessons) -> ClassSettings {
        ClassSettings { handout: self.chosen(own_lessons), pass_mark: self.pass_mark() }
    }

    /// The chosen handout, if that is a single own lesson.
    pub(super) fn own_lesson(&self) -> Option<&Lesson> {
        match &self.own.as_ref()?.handout {
            Handout::Lesson(lesson) => Some(lesson),
            Handout::Course(_) => None,
        }
    }

    /// The link for the class, on the course's `page`, or why there is none. An own handout travels
    /// in the fragment. `class` makes the page ask each student for a name.
    pub fn link(&self, page: &str) -> Result<String, Text> {
        Ok(match (&self.own, &self.built_in) {
            (Some(own), _) => format!("{page}?class#{}", own.link.clone()?),
            (None, HandoutChoice::Lesson(id)) => format!("{page}?lesson={id}&class"),
            (None, HandoutChoice::Drill(key)) => format!("{page}{}&class", key.to_query()),
            (None, HandoutChoice::BuiltInCourse | HandoutChoice::Own(_)) => format!("{page}?class"),
        })
    }

    pub fn pass_mark(&self) -> u8 {
        self.pass_mark.unwrap_or(DEFAULT_PASS_MARK)
    }

    /// The command that packs the chosen handout for a learning platform. `None` for a drill.
    pub fn scorm_command(&self, own_lessons: &OwnLessons) -> Option<String> {
        let course = match self.chosen(own_lessons) {
            HandoutChoice::BuiltInCourse => String::new(),
            HandoutChoice::Lesson(id) => format!(" {id}"),
            HandoutChoice::Own(id) => format!(" {}", own_lessons.get(&id)?.file_name()),
            HandoutChoice::Drill(_) => return None,
        };
        Some(format!("regionscope scorm{course} --pass {} --out course.zip", self.pass_mark()))
    }

    /// Brings the students' results up to date with the answers, the handout and the pass mark.
    pub(super) fn score_students(&mut self, own_lessons: &OwnLessons) {
        let (Some(table), Some(checked_at)) = (&self.answers.table, self.answers.checked_at) else {
            self.scores = None;
            return;
        };
        let exercises = match (&self.own, &self.built_in) {
            (Some(own), _) => ScoredExercise::from_lessons(own.handout.lessons()),
            (None, HandoutChoice::Lesson(id)) => vec![ScoredExercise::Lesson(id.clone())],
            (None, HandoutChoice::Drill(key)) => vec![ScoredExercise::Drill(*key)],
            (None, HandoutChoice::BuiltInCourse | HandoutChoice::Own(_)) => {
                ScoredExercise::from_built_in_course()
            }
        };
        let rows = self.merge_versions(table.rows(), own_lessons);
        let scores = ClassScores::new(&rows, &exercises, self.pass_mark(), checked_at);
        self.scores =
            if scores.students.is_empty() || exercises.is_empty() { None } else { Some(scores) };
    }

    /// Lets the answers to each handed-out version of the chosen own lesson count for that lesson.
    fn merge_versions(&self, rows: &[ResultRow], own_lessons: &OwnLessons) -> Vec<ResultRow> {
        let mut rows = rows.to_vec();
        if let (Some(lesson), Some(id)) = (self.own_lesson(), &own_lessons.open_id) {
            let present_key = lesson.key();
            for row in &mut rows {
                if own_lessons.handed_out.contains(id, &row.exercise_key) {
                    row.exercise_key.clone_from(&present_key);
                }
            }
        }
        rows
    }

    /// Whether students' answers are checked, and none of them belongs to the chosen handout.
    pub fn has_only_other_answers(&self) -> bool {
        let mut rows = self.answers.table.iter().flat_map(|table| table.answers());
        self.scores.is_none()
            && self.answers.checked_at.is_some()
            && rows.any(|row| !row.student.is_empty() && row.grade().is_some())
    }

    /// Chooses what is handed out. Fails if an own lesson or course is missing or does not parse.
    fn choose(&mut self, choice: HandoutChoice, own_lessons: &mut OwnLessons) -> Result<(), Text> {
        if let HandoutChoice::Own(id) = choice {
            self.own = Some(OwnHandout::new(own_lessons.handout(&id)?));
            own_lessons.set_open(Some(id));
        } else {
            (self.own, self.built_in) = (None, choice);
            own_lessons.set_open(None);
        }
        Ok(())
    }

    /// Parses the chosen own lesson or course again, after another tab has changed it. If the new
    /// text has a mistake, shows that and keeps the old one.
    pub(super) fn reload_chosen(&mut self, own_lessons: &OwnLessons) {
        let Some(id) = &own_lessons.open_id else { return };
        match own_lessons.handout(id) {
            Ok(handout) => {
                self.own = Some(OwnHandout::new(handout));
                self.error = None;
            }
            Err(error) => self.error = Some(error),
        }
    }

    /// Adds a lesson or course to the own ones, and chooses it. A cluster for drills goes into a
    /// course instead.
    fn import_handout(&mut self, text: FileText, own_lessons: &mut OwnLessons) -> Result<(), Text> {
        let handout = Handout::from_file_or_link(&text?)?;
        if let Handout::Lesson(lesson) = &handout
            && let Some(cluster) = lesson.drill_cluster()
        {
            self.add_drills_on(cluster, own_lessons);
            return Ok(());
        }
        let id = own_lessons.add(handout.to_file());
        self.choose(HandoutChoice::Own(id), own_lessons)
    }

    fn new_course(&mut self, own_lessons: &mut OwnLessons) {
        let id = own_lessons.new_course_id();
        own_lessons.set_open(Some(id));
        self.set_course(Course::default(), own_lessons);
    }

    fn set_course(&mut self, course: Course, own_lessons: &mut OwnLessons) {
        own_lessons.update_open_item(course.to_string(), String::new());
        self.own = Some(OwnHandout::new(Handout::Course(course)));
    }

    /// Edits and stores the chosen own course. Does nothing if something else is chosen.
    fn edit_course(&mut self, own_lessons: &mut OwnLessons, edit: impl FnOnce(&mut Course)) {
        if let Some(OwnHandout { handout: Handout::Course(course), .. }) = &self.own {
            let mut course = course.clone();
            edit(&mut course);
            self.set_course(course, own_lessons);
        }
    }

    /// Appends the picked lesson, or all lessons of the picked course, to the chosen own course.
    fn add_picked(&mut self, own_lessons: &mut OwnLessons) -> Result<(), Text> {
        let lessons = match &self.picked {
            HandoutChoice::Own(id) => own_lessons.handout(id)?.lessons().to_vec(),
            HandoutChoice::Lesson(id) => Lesson::built_in(id).into_iter().collect::<Vec<_>>(),
            HandoutChoice::BuiltInCourse | HandoutChoice::Drill(_) => Vec::new(),
        };
        for lesson in lessons {
            match lesson.drill_cluster() {
                // A cluster that was opened by itself has not been tried yet.
                Some(cluster) if lesson.causes().is_empty() => {
                    self.add_drills_on(cluster, own_lessons);
                }
                Some(_) | None => self.edit_course(own_lessons, |course| course.add(lesson)),
            }
        }
        Ok(())
    }

    /// Replaces the course's lesson at `index` with its newer text among the own lessons, if any.
    fn update_lesson(
        &mut self,
        index: usize,
        own_lessons: &mut OwnLessons,
        lang: Lang,
    ) -> Result<(), Text> {
        let old = self.own.as_ref().and_then(|own| own.handout.lessons().get(index));
        let Some(newer) = old.and_then(|old| newer_text(old, own_lessons)) else { return Ok(()) };
        let newer = Handout::from_file_or_link(newer)?;

        // A lesson's key changes with its exercise. The old course is then kept as a copy, because
        // answers are judged by the exercise that was handed out.
        if let Some(OwnHandout { handout: Handout::Course(course), .. }) = &self.own
            && newer.lessons().first().map(Lesson::key) != old.map(Lesson::key)
        {
            let title = text!(lang, "trainer-earlier-version", title = course.title);
            own_lessons.add(Course { title, ..course.clone() }.to_string());
        }

        self.edit_course(own_lessons, |course| {
            // All lessons are added again, because `add` merges those that have the same key.
            let mut lessons = std::mem::take(&mut course.lessons);
            lessons.splice(index..=index, newer.lessons().to_vec());
            lessons.into_iter().for_each(|lesson| course.add(lesson));
        });
        Ok(())
    }

    /// Starts to judge all answers: against the lessons that are handed out, and then all other own
    /// and built-in ones.
    fn check_answers(&mut self, budget: ReplayBudget, own_lessons: &OwnLessons) {
        let mut lessons = Vec::new();
        if let Some(own) = &self.own {
            lessons.extend_from_slice(own.handout.lessons());
        }
        lessons.extend(own_lessons.all_versions());
        self.answers.start_check(AcceptedLessons::WithLibrary(lessons), budget);
    }

    /// If answers are waiting, adds the effect that judges the next slice. Each slice has its own
    /// turn of the event loop, so that the page stays usable.
    fn schedule_judging(&mut self, effects: &mut Vec<Effect>) {
        if self.answers.is_checking() && !self.is_judging {
            self.is_judging = true;
            effects.push(Effect::SendNextTurn(TrainerMsg::JudgeSlice.into()));
        }
    }

    /// The lessons of the chosen own course, or else those of the built-in course.
    fn course_outline(&self) -> Vec<OutlineEntry> {
        match &self.own {
            Some(own) if !own.entries.is_empty() => own.entries.clone(),
            Some(_) | None => {
                course::built_in_parts().into_iter().flat_map(|part| part.lessons).collect()
            }
        }
    }

    /// Judges a slice of the answers. Once all are judged, arranges and stores them.
    fn judge_slice(&mut self) -> Update {
        self.is_judging = false;
        let mut update = Update { redraw: self.answers.work_slice(), effects: Vec::new() };
        if !self.answers.is_checking() {
            self.answers.arrange_grid(&self.course_outline());
            update.effects.push(Effect::PersistClass);
        }
        self.schedule_judging(&mut update.effects);
        update
    }
}

/// A course holds copies of its lessons. Returns the text of the own lesson that `lesson` is a copy
/// of, if that has been edited since.
pub fn newer_text<'a>(lesson: &Lesson, own_lessons: &'a OwnLessons) -> Option<&'a str> {
    // All clusters for drills have the same ID.
    if !lesson.causes().is_empty() {
        return None;
    }
    let id_line = format!("scenario {}", lesson.id());
    let texts =
        own_lessons.items().iter().filter(|item| !item.is_course()).map(|item| item.text.as_str());
    let has_same_id = |text: &&str| text.lines().any(|line| line.trim_end() == id_line);
    let versions: Vec<&str> = texts.filter(has_same_id).collect();

    // If several own lessons have this ID, it is unknown which of them the copy was made from.
    match versions.as_slice() {
        [only] if !lesson.is_built_in() && !is_copy_of(lesson.source(), only) => Some(only),
        _ => None,
    }
}

impl Classroom {
    /// Opens the trainer's page, with the own lesson or course in `link` or with the ID `own_id`.
    /// Without either, it has the tab's last choice. The pass mark and the collected answers stay,
    /// and these are judged again if that was complete before a reload.
    pub(super) fn open_trainer(&mut self, link: Option<String>, own_id: Option<String>) -> Update {
        let (mut trainer, last_choice) = match self.page.take() {
            Some(CoursePage::Trainer(trainer)) => {
                let choice = trainer.chosen(&self.own_lessons);
                (trainer, choice)
            }
            Some(_) | None => {
                let settings = std::mem::take(&mut self.stored.class_settings);
                let trainer = TrainerPage {
                    answers: std::mem::take(&mut self.stored.answers),
                    pass_mark: Some(settings.pass_mark),
                    ..TrainerPage::default()
                };
                (Box::new(trainer), settings.handout)
            }
        };

        let opened = match (link, own_id) {
            (Some(link), _) => trainer.import_handout(Ok(link), &mut self.own_lessons),
            (None, Some(id)) => trainer.choose(HandoutChoice::Own(id), &mut self.own_lessons),
            (None, None) => trainer.choose(last_choice, &mut self.own_lessons),
        };
        trainer.error = opened.err();

        let mut effects = vec![Effect::SyncOwnLessons, Effect::PersistClass];
        if trainer.answers.was_checked {
            trainer.check_answers(ReplayBudget::Usual, &self.own_lessons);
            trainer.schedule_judging(&mut effects);
        }
        trainer.schedule_survey(&self.own_lessons, &mut effects);
        self.page = Some(CoursePage::Trainer(trainer));
        effects.extend(self.keep_handed_out());
        Update { redraw: true, effects }
    }

    /// Handles a message of the trainer's page. The links in the exported table lead to
    /// `lab_address`. If the link for the class changes, resets `copied`, the result of the last
    /// copy to the clipboard.
    pub(crate) fn handle_trainer(
        &mut self,
        msg: TrainerMsg,
        lab_address: &str,
        copied: &mut Option<bool>,
        lang: Lang,
    ) -> Update {
        let own_lessons = &mut self.own_lessons;
        let Some(CoursePage::Trainer(trainer)) = &mut self.page else {
            return Update::nothing();
        };
        // The page's address is left out: the link is only compared with its later self.
        let old_link = trainer.link("");

        let mut effects = vec![Effect::SyncOwnLessons, Effect::PersistClass];
        match msg {
            TrainerMsg::Choose(choice) => {
                trainer.error = trainer.choose(choice, own_lessons).err();
                // A reload would return to the own item that the address still names.
                if trainer.own.is_none() {
                    TRAINER_QUERY.clone_into(&mut self.address.query);
                    self.address.fragment.clear();
                    effects.push(Effect::SetAddress(TRAINER_QUERY.into()));
                }
            }
            TrainerMsg::OpenHandout(text) => {
                trainer.error = trainer.import_handout(text, own_lessons).err();
                // The new lessons may be those that some answers were missing.
                if trainer.error.is_none() && trainer.answers.table.is_some() {
                    trainer.check_answers(ReplayBudget::Usual, own_lessons);
                }
            }
            TrainerMsg::NewCourse => {
                trainer.new_course(own_lessons);
                effects.push(Effect::Focus("own-course-title".into()));
            }
            TrainerMsg::SetTitle(title) => {
                trainer.edit_course(own_lessons, |course| course.title = title)
            }
            TrainerMsg::Pick(choice) => trainer.picked = choice,
            TrainerMsg::Add => trainer.error = trainer.add_picked(own_lessons).err(),
            TrainerMsg::AddDrills(text) => trainer.add_drills(text, own_lessons),
            TrainerMsg::SurveySlice => return trainer.survey_slice(own_lessons),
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
                // The clicked button has gone with its lesson, so the focus needs a new place.
                effects.push(Effect::Focus("pick-lesson".into()));
            }
            TrainerMsg::UpdateLesson(index) => {
                trainer.error = trainer.update_lesson(index, own_lessons, lang).err();
                effects.push(Effect::Focus("pick-lesson".into()));
            }
            TrainerMsg::SetPastedAnswers(text) => trainer.answers.pasted = text,
            TrainerMsg::AddAnswerFile(name, text) => {
                let file = (name, text);
                if !trainer.answers.files.contains(&file) {
                    trainer.answers.files.push(file);
                }
                trainer.check_answers(ReplayBudget::Usual, own_lessons);
                effects.push(Effect::Focus(RESULTS_ID.into()));
            }
            TrainerMsg::Check(budget) => {
                trainer.check_answers(budget, own_lessons);
                effects.push(Effect::Focus(RESULTS_ID.into()));
            }
            TrainerMsg::JudgeSlice => return trainer.judge_slice(),
            TrainerMsg::MoveToCell(cell) => {
                trainer.answers.selected_cell = Some(cell);
                effects = vec![Effect::Focus(cell.element_id())];
            }
            TrainerMsg::OpenCell(cell) => {
                trainer.answers.selected_cell = Some(cell);
                effects = vec![Effect::Focus(CELL_ANSWERS_ID.into())];
            }
            TrainerMsg::ToggleAllAnswers => trainer.answers.lists_all = !trainer.answers.lists_all,
            TrainerMsg::ClearAnswers => {
                trainer.answers = CollectedAnswers::default();
                effects.push(Effect::Focus("answers".into()));
            }
            TrainerMsg::SetPassMark(typed) => {
                trainer.pass_mark = parse_pass_mark(&typed).or(trainer.pass_mark);
            }
            TrainerMsg::SaveStudentsCsv => {
                if let Some(scores) = &trainer.scores {
                    let name = "regionscope-students.csv".into();
                    effects.push(Effect::Download {
                        name,
                        kind: "text/csv",
                        text: scores.to_csv(lang),
                    });
                }
            }
            TrainerMsg::SaveCsv => {
                if let Some(table) = &trainer.answers.table {
                    let name = "regionscope-class.csv".into();
                    effects.push(Effect::Download {
                        name,
                        kind: "text/csv",
                        text: table.to_csv(lang, lab_address),
                    });
                }
            }
        }

        trainer.schedule_survey(own_lessons, &mut effects);
        trainer.schedule_judging(&mut effects);
        if trainer.link("") != old_link {
            *copied = None;
            effects.extend(self.keep_handed_out());
        }
        Update { redraw: true, effects }
    }
}
