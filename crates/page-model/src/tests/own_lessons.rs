//! Own lessons and courses: how the browser keeps them, hands them out and checks their answers.

use course::author::DraftField;
use course::class::Assessment::{self, NotChecked, NotSolved, Played, Solved};
use course::{Lesson, ProgressStatus};

use super::classroom::{solve, until};
use super::course_tab::CourseTab;
use super::tab::MemoryArea;
use super::*;
use crate::choices::classroom::CoursePage;
use crate::choices::classroom::answers::ReplayBudget;
use crate::choices::classroom::editor::{EXAMPLE, Edit, EditorMsg, StorySource};
use crate::choices::classroom::lesson::LessonMsg;
use crate::choices::classroom::trainer::{HandoutChoice, TrainerMsg, newer_text};
use crate::runs::storage::StorageArea;

const WRITE: &str = "?page=write";
/// Two lessons that the form of build 89ff3086 made, both with the ID `my-lesson`.
const MOVE_ZONE: &str = include_str!("../../../../tests/inputs/own-course/move-zone.scn");
const OTHER: &str = include_str!("../../../../tests/inputs/own-course/lesson-3.scn");
/// Three answers to the first of them, and one to a third lesson.
const CHAT: &str = include_str!("../../../../tests/inputs/own-course/chat.txt");

fn write(tab: &mut CourseTab, text: &str) {
    tab.send(EditorMsg::Input(text.to_owned()));
}

/// The editor's address for a run in the playground.
fn from_playground() -> String {
    let scenario = library::load(library::PLAYGROUND).expect("it is in the library");
    let mut model = Model::new(scenario, &[Release::V8_5_2, Release::V8_5_8]);
    replay(&mut model);
    for line in ["add store 6 tikv", "wait 20s"] {
        type_line(&mut model, line);
        until(&mut model, |model| model.runs.run().is_idle());
    }
    format!("{WRITE}#{}", model.runs.saved_run().to_link())
}

fn results(tab: &CourseTab) -> Vec<Assessment> {
    let table = tab.trainer().answers.table.as_ref().expect("the answers are checked");
    table.rows().iter().map(|row| row.result).collect()
}

#[test]
fn two_tabs_that_begin_a_lesson_each_keep_theirs() {
    let shared = MemoryArea::default();
    let [mut one, mut other] = [(); 2].map(|()| CourseTab::new(&shared, WRITE));
    assert_ne!(one.editor().text, other.editor().text, "each example has an ID of its own");
    assert_eq!(shared.used(), 0, "an untouched example is not kept");
    write(&mut one, "scenario one");
    write(&mut other, "scenario other");
    assert_eq!(CourseTab::new(&shared, "").texts(), ["scenario other", "scenario one"]);
    assert_eq!(one.reloaded().editor().text, "scenario one");
}

#[test]
fn two_tabs_that_edit_one_lesson_keep_both_versions() {
    let shared = MemoryArea::default();
    let mut one = CourseTab::new(&shared, WRITE);
    write(&mut one, "first");
    let mut other = CourseTab::new(&shared, WRITE);
    write(&mut one, "a long lesson");
    other.send(ClassroomMsg::Refresh);
    for text in ["first!", "first!!"] {
        write(&mut other, text);
    }
    write(&mut one, "a longer lesson");
    assert_eq!(
        [&one, &other].map(|tab| tab.model.choices.classroom.own_lessons.is_forked),
        [false, true]
    );
    assert_eq!(CourseTab::new(&shared, "").texts(), ["a longer lesson", "first!!"]);
    assert_eq!(other.reloaded().editor().text, "first!!");
}

#[test]
fn full_storage_warns_and_offers_each_lesson_until_there_is_room() {
    let shared = MemoryArea::default();
    shared.quota.set(Some(0));
    let mut tab = CourseTab::new(&shared, WRITE);
    assert!(!tab.model.choices.classroom.has_unsaved_work());
    write(&mut tab, "one");
    tab.send(EditorMsg::Open(StorySource::Example));
    write(&mut tab, "two");
    let unsaved: Vec<_> =
        tab.model.choices.classroom.own_lessons.unsaved().map(|it| it.id.clone()).collect();
    assert_eq!(unsaved.len(), 2);
    tab.send(ClassroomMsg::Download(unsaved[1].clone()));
    assert_eq!(tab.download, "one");
    shared.quota.set(None);
    tab.send(ClassroomMsg::Refresh);
    assert!(!tab.model.choices.classroom.has_unsaved_work());
    assert_eq!(tab.reloaded().texts(), ["two", "one"]);
}

#[test]
fn a_removal_can_be_undone_and_spares_what_another_tab_has_written_since() {
    let shared = MemoryArea::default();
    let mut editor = CourseTab::new(&shared, WRITE);
    write(&mut editor, "one");
    let mut overview = CourseTab::new(&shared, "");
    let id = overview.model.choices.classroom.own_lessons.items()[0].id.clone();
    overview.send(ClassroomMsg::Remove(id.clone()));
    assert_eq!(shared.used(), 0);
    overview.send(ClassroomMsg::UndoRemove);
    assert_eq!(overview.reloaded().texts(), ["one"]);
    write(&mut editor.reloaded(), "two");
    overview.send(ClassroomMsg::Remove(id));
    assert_eq!(overview.texts(), ["two"]);
}

#[test]
fn a_damaged_item_is_shown_as_text_and_a_newer_one_is_left_alone() {
    let (shared, newer) = (MemoryArea::default(), "regionscope own 2 5\n\nfuture");
    shared.set("regionscope.own.a", "regionscope ow");
    shared.set("regionscope.own.b", newer);
    assert_eq!(CourseTab::new(&shared, WRITE).texts(), ["regionscope ow"]);
    assert_eq!(shared.get("regionscope.own.b").as_deref(), Some(newer));
}

#[test]
fn the_form_is_opened_again_and_renaming_keeps_the_id() {
    let (shared, address) = (MemoryArea::default(), from_playground());
    write(&mut CourseTab::new(&shared, WRITE), "written");
    let mut tab = CourseTab::new(&shared, &address);
    let id = |tab: &CourseTab| tab.editor().text.lines().next().map(str::to_owned);
    let first = id(&tab);
    tab.send(EditorMsg::SetField(DraftField::Title, "Renamed ".into()));
    let mut again = tab.reloaded();
    assert_eq!((&again.editor().draft, id(&again)), (&tab.editor().draft, id(&tab)));
    assert!(!again.editor().shows_text());
    assert_ne!(id(&CourseTab::new(&shared, &address)), first);

    // A story's ID follows its title only until the story has a task.
    again.send(Edit::AddTask);
    again.send(EditorMsg::SetField(DraftField::Title, "A lesson".into()));
    assert_eq!(id(&again).as_deref(), Some("scenario renamed"));

    let edited = again.editor().text.replace("A lesson", "Edited") + "# a comment\n";
    again.send(EditorMsg::ShowText(true));
    write(&mut again, &edited);
    let again = again.reloaded();
    assert!(again.editor().shows_text());
    assert_eq!(again.editor().field(DraftField::Title), "Edited");
    let texts = again.texts();
    assert!(texts.len() == 3 && texts.contains(&"written") && texts.contains(&edited.as_str()));
}

#[test]
fn answers_are_checked_against_every_lesson_of_the_browser() {
    let shared = MemoryArea::default();
    let mut tab = CourseTab::new(&shared, "?page=trainer");
    tab.send(TrainerMsg::SetPastedAnswers(CHAT.into()));
    tab.send(TrainerMsg::Check(ReplayBudget::Usual));
    assert_eq!(results(&tab), [NotChecked; 4]);
    tab.send(TrainerMsg::OpenHandout(Ok(OTHER.into())));
    assert_eq!(results(&tab)[..3], [NotChecked; 3], "a lesson of the same ID is not the lesson");
    for lesson in [MOVE_ZONE, OTHER] {
        tab.send(TrainerMsg::OpenHandout(Ok(lesson.into())));
        assert_eq!(results(&tab)[..3], [Solved, NotSolved, Played]);
    }
    assert_eq!(tab.texts().len(), 2);

    tab.send(TrainerMsg::AddAnswerFile("a.scn".into(), Ok("é\n1\n".into())));
    let mut again = tab.reloaded();
    assert_eq!(results(&again), results(&tab));
    assert_eq!(again.trainer().answers.files, tab.trainer().answers.files);
    again.send(TrainerMsg::ClearAnswers);
    assert!(again.reloaded().trainer().answers.is_empty());
    again.session.quota.set(Some(0));
    again.send(TrainerMsg::SetPastedAnswers(CHAT.into()));
    assert!(again.model.choices.classroom.has_unsaved_work());
}

#[test]
fn a_course_is_ordered_handed_out_taken_and_checked() {
    let shared = MemoryArea::default();
    let mut editor = CourseTab::new(&shared, WRITE);
    write(&mut editor, EXAMPLE);
    let mut trainer = CourseTab::new(&shared, "?page=trainer");
    let own = HandoutChoice::Own(trainer.model.choices.classroom.own_lessons.items()[0].id.clone());
    trainer.send(TrainerMsg::NewCourse);
    trainer.send(TrainerMsg::SetTitle("On call".into()));
    let built_in = |id: &str| HandoutChoice::Lesson(id.into());
    for choice in [built_in("majority"), built_in("scale-in"), own.clone(), own] {
        trainer.send(TrainerMsg::Pick(choice));
        trainer.send(TrainerMsg::Add);
    }
    trainer.send(TrainerMsg::Remove(1));
    trainer.send(TrainerMsg::Swap(1, 0, String::new()));
    write(&mut editor, &EXAMPLE.replace("Bring a store back", "Reworded"));
    let mut trainer = trainer.reloaded();
    let example = Lesson::parse(EXAMPLE).expect("it is a lesson");
    assert!(newer_text(&example, &trainer.model.choices.classroom.own_lessons).is_some());
    trainer.send(TrainerMsg::UpdateLesson(0));
    let link = trainer.trainer().link("").expect("the course has a link");

    let cut =
        CourseTab::new(&MemoryArea::default(), &link[..link.len() - 40]).model.choices.classroom;
    assert!(cut.error.is_some_and(|why| why.en.contains("incomplete")));

    let mut student = CourseTab::new(&MemoryArea::default(), &link);
    student.sign_in("Ann");
    let entries = student.model.choices.classroom.parts[0].lessons.clone();
    assert_eq!(
        (entries.len(), &*entries[0].title.en, &*entries[1].id),
        (2, "Reworded", "majority")
    );
    let mut chat = String::new();
    for entry in &entries {
        student = student.at(&student.model.choices.classroom.href(Some(&entry.id)));
        student.send(LessonMsg::ToTask);
        solve(&mut student.model);
        student.keep_progress();
        student.send(Msg::Exercise(ExerciseMsg::CopyAnswer));
        let answer = student.model.choices.exercise.answer_link.clone().expect("it was handed in");
        chat += &format!("Ann: {}\n", answer.expect("it has a link"));
    }
    let room = student.at(&student.model.choices.classroom.href(None)).model.choices.classroom;
    assert!(matches!(room.page, Some(CoursePage::Overview)) && room.is_own_course);
    assert!(
        entries
            .iter()
            .all(|it| room.students.progress().lesson(&it.id).status == ProgressStatus::Solved)
    );

    trainer.send(TrainerMsg::SetPastedAnswers(chat));
    trainer.send(TrainerMsg::Check(ReplayBudget::Usual));
    assert_eq!(results(&trainer), [Solved; 2]);

    let id =
        trainer.model.choices.classroom.own_lessons.open_id.clone().expect("the course is chosen");
    trainer.send(ClassroomMsg::Download(id));
    let mut by_file = CourseTab::new(&MemoryArea::default(), "");
    by_file.send(ClassroomMsg::OpenFile(Ok(trainer.download.clone())));
    assert_eq!(by_file.address, link);
}

#[test]
fn the_trainers_page_follows_a_lesson_that_another_tab_edits() {
    let shared = MemoryArea::default();
    let mut trainer = CourseTab::new(&shared, "?page=trainer");
    trainer.send(TrainerMsg::OpenHandout(Ok(EXAMPLE.into())));
    let edited = EXAMPLE.replace("wait 15s", "wait 16s");
    write(&mut CourseTab::new(&shared, WRITE), &edited);
    trainer.send(ClassroomMsg::Refresh);
    let link = trainer.trainer().link("").expect("it has a link");
    // A link has an empty line in place of each comment.
    let lines = edited.split_inclusive('\n');
    let in_link: String =
        lines.map(|line| if line.starts_with('#') { "\n" } else { line }).collect();
    assert_eq!(Lesson::from_link(&link).expect("it opens").source(), in_link);
}
