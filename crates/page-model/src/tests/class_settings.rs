//! A class keeps what was handed out, its pass mark and its results, over a reload and an edit.

use course::class::Assessment;
use course::drill::DrillKey;
use course::{CourseResult, HandIn, Lesson};
use scenario::{ClusterTarget, Run, SavedRun};

use super::course_tab::CourseTab;
use super::tab::MemoryArea;
use crate::choices::classroom::ClassroomMsg;
use crate::choices::classroom::answers::ReplayBudget;
use crate::choices::classroom::editor::{EXAMPLE, EditorMsg, OutputMsg};
use crate::choices::classroom::trainer::{HandoutChoice, TrainerMsg};
use crate::runs::storage::StorageArea;

const TRAINER: &str = "?page=trainer";
const WRITE: &str = "?page=write";

fn example() -> Lesson {
    Lesson::parse(EXAMPLE).expect("it is a lesson")
}

fn example_with_another_goal() -> String {
    EXAMPLE.replace("running {A},{B}", "running {A},{B},{C}")
}

/// Pastes Ann's solved answer to `lesson`, and checks it.
fn check_answer(tab: &mut CourseTab, lesson: &Lesson) {
    let scenario = lesson.scenario_for_student("Ann").expect("it has her variant");
    let mut run = Run::at_exercise_start(scenario.clone());
    for line in &scenario.steps[scenario.solution_step().expect("it has a solution")].lines {
        run.issue(line.request.clone(), ClusterTarget::All);
        run.finish_script();
    }
    let saved = SavedRun { scenario, record: run.record().clone(), viewed_at: None };
    let hand_in = HandIn { student: "Ann".into(), ..HandIn::default() };
    let link = course::answer_link(&saved, &hand_in).expect("it has a link");

    tab.send(TrainerMsg::SetPastedAnswers(format!("Ann: https://h/lab/#{link}")));
    tab.send(TrainerMsg::Check(ReplayBudget::Usual));
}

/// The score and the result of the only student.
fn student_result(tab: &CourseTab) -> Option<(usize, CourseResult)> {
    let student = tab.trainer().scores.as_ref()?.students.first()?;
    Some((student.score.percent(), student.result))
}

fn chosen(tab: &CourseTab) -> HandoutChoice {
    tab.trainer().chosen(&tab.model.choices.classroom.own_lessons)
}

#[test]
fn a_reload_keeps_a_built_in_choice_that_follows_an_own_one() {
    let mut tab = CourseTab::new(&MemoryArea::default(), TRAINER);
    for choice in [
        HandoutChoice::Lesson("majority".into()),
        HandoutChoice::Drill(DrillKey::Ticket(4_711)),
        HandoutChoice::BuiltInCourse,
    ] {
        tab.send(TrainerMsg::OpenHandout(Ok(EXAMPLE.into())));
        tab.send(TrainerMsg::Choose(choice.clone()));
        assert_eq!(chosen(&tab.reloaded().reloaded()), choice);
    }
}

#[test]
fn a_student_keeps_the_result_after_a_reload_and_after_a_visit_to_the_overview() {
    let mut tab = CourseTab::new(&MemoryArea::default(), TRAINER);
    tab.send(TrainerMsg::OpenHandout(Ok(EXAMPLE.into())));
    let own = chosen(&tab);
    tab.send(TrainerMsg::NewCourse);
    for choice in [own, HandoutChoice::Lesson("majority".into())] {
        tab.send(TrainerMsg::Pick(choice));
        tab.send(TrainerMsg::Add);
    }
    tab.send(TrainerMsg::SetPassMark("50".into()));
    check_answer(&mut tab, &example());

    for later in [&tab, &tab.reloaded(), &tab.at("").at(TRAINER)] {
        assert_eq!(student_result(later), Some((50, CourseResult::Passed)));
        assert!(!later.trainer().has_only_other_answers());
    }

    tab.send(TrainerMsg::Choose(HandoutChoice::BuiltInCourse));
    assert!(tab.trainer().has_only_other_answers());
}

#[test]
fn damaged_settings_have_their_defaults() {
    let tab = CourseTab::new(&MemoryArea::default(), "");
    tab.session.set("regionscope.class.1", "pass 0\nticket x\nles");
    let tab = tab.at(TRAINER);
    assert_eq!((chosen(&tab), tab.trainer().pass_mark()), (HandoutChoice::BuiltInCourse, 80));
}

#[test]
fn an_answer_counts_after_an_edit_of_the_lesson_that_was_handed_out() {
    let mut tab = CourseTab::new(&MemoryArea::default(), WRITE);
    tab.send(EditorMsg::Input(EXAMPLE.into()));
    let mut tab = tab.at(&format!("{TRAINER}#{}", example().to_link().expect("it has a link")));
    check_answer(&mut tab, &example());

    let mut editor = tab.at(WRITE);
    editor.send(EditorMsg::Input(example_with_another_goal()));

    let tab = editor.at(TRAINER);
    assert_eq!(tab.texts(), [example_with_another_goal()]);
    assert_eq!(student_result(&tab), Some((100, CourseResult::Passed)));
}

#[test]
fn only_a_version_that_has_left_the_editor_is_kept() {
    for (output, expected) in [
        (OutputMsg::Copy("a link".into()), Assessment::Solved),
        (OutputMsg::SaveFile, Assessment::Solved),
        (OutputMsg::PicturesFailed, Assessment::NotChecked),
    ] {
        let shared = MemoryArea::default();
        let mut editor = CourseTab::new(&shared, WRITE);
        editor.send(EditorMsg::Input(EXAMPLE.into()));
        editor.send(output);
        editor.send(EditorMsg::Input(example_with_another_goal()));

        let mut tab = CourseTab::new(&shared, TRAINER);
        check_answer(&mut tab, &example());
        let table = tab.trainer().answers.table.as_ref().expect("the answer is checked");
        assert_eq!(table.rows()[0].result, expected);
    }
}

#[test]
fn the_versions_of_a_lesson_go_with_it_and_come_back_with_undo() {
    let shared = MemoryArea::default();
    CourseTab::new(&shared, TRAINER).send(TrainerMsg::OpenHandout(Ok(EXAMPLE.into())));
    let keys = shared.keys();
    assert_eq!(keys.len(), 2, "{keys:?}");

    let mut overview = CourseTab::new(&shared, "");
    let id = overview.model.choices.classroom.own_lessons.items()[0].id.clone();
    overview.send(ClassroomMsg::Remove(id));
    assert_eq!(shared.used(), 0);
    overview.send(ClassroomMsg::UndoRemove);
    assert_eq!(shared.keys(), keys);
}

#[test]
fn a_task_without_a_goal_gets_no_link_alone_or_in_a_course() {
    let without_goal = EXAMPLE.replace("    writable shop.orders\n    running {A},{B}\n", "");
    let mut tab = CourseTab::new(&MemoryArea::default(), TRAINER);
    tab.send(TrainerMsg::OpenHandout(Ok(without_goal)));
    let alone = tab.trainer().link("");

    tab.send(TrainerMsg::Pick(chosen(&tab)));
    tab.send(TrainerMsg::NewCourse);
    tab.send(TrainerMsg::Add);

    for link in [alone, tab.trainer().link("")] {
        let reason = link.expect_err("it is refused").en;
        assert!(reason.contains("“Bring a store back” has no goal"), "{reason}");
    }
}
