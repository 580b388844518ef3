//! The debrief, the progress and the handed-in answers agree on a run, and on the help taken.

use course::class::{AcceptedLessons, AnswerGrade, ResultRow, ResultsTable};
use course::drill::DrillKey;
use course::files::Submission;
use course::{Course, Lesson, ProgressStatus};

use super::classroom::{lesson, solve, until};
use super::course_tab::CourseTab;
use super::tab::MemoryArea;
use super::*;
use crate::choices::classroom::debrief::DebriefMsg;
use crate::choices::classroom::drill::DrillMsg;
use crate::choices::classroom::editor::EXAMPLE;
use crate::choices::classroom::hand_in_all::{HandInAllMsg, HandInStage};
use crate::choices::classroom::lesson::{LessonMsg, LessonStage};
use crate::choices::classroom::progress::ProgressMsg;
use crate::runs::clock::PlayMode;

fn signed_in(address: &str) -> CourseTab {
    let mut tab = CourseTab::new(&MemoryArea::default(), "");
    tab.sign_in("Li Ming");
    tab.at(address)
}

/// Selects "Submit all answers" on an overview, and returns the trainer's row for its only answer.
fn hand_in_all(overview: &mut CourseTab, own_lessons: Vec<Lesson>) -> ResultRow {
    overview.send(HandInAllMsg::Start);
    let Some(HandInStage::Ready(bundle)) = overview.model.choices.classroom.hand_in_stage() else {
        panic!("the answers are not ready");
    };
    assert_eq!(bundle.links.len(), 1);
    let mut table = ResultsTable::new(AcceptedLessons::WithLibrary(own_lessons));
    table.add(&Submission::from_file("", &bundle.links[0]));
    table.rows()[0].clone()
}

fn is_passed(tab: &CourseTab) -> bool {
    tab.model.choices.classroom.debrief().expect("it is open").result.is_passed()
}

#[test]
fn giving_up_right_after_the_repair_passes_for_the_student_and_the_trainer() {
    let key = DrillKey::Ticket(12);
    let mut tab = signed_in(&key.to_query());
    tab.send(DrillMsg::NameCause(key.scenario_id()));
    type_line(&mut tab.model, "pd-ctl scheduler add evict-leader-scheduler 2");

    tab.send(DebriefMsg::Open);

    assert!(is_passed(&tab));
    let mut overview = tab.at("");
    let status = overview.model.choices.classroom.students.progress().drill(key);
    assert_eq!(status, ProgressStatus::Solved);
    assert_eq!(hand_in_all(&mut overview, Vec::new()).grade(), Some(AnswerGrade::Solved));
}

#[test]
fn hand_in_all_adds_to_the_progress_a_task_that_was_left_before_its_goals_had_held() {
    let mut tab = signed_in("?lesson=majority");
    tab.send(LessonMsg::ToTask);
    let scenario = tab.model.runs.run().scenario().clone();
    let solution = &scenario.steps[scenario.solution_step().expect("it has one")];
    type_line(&mut tab.model, &solution.lines[0].request.to_string());
    tab.send(LessonMsg::ToConsole);

    let mut overview = tab.at("");
    let status =
        |tab: &CourseTab| tab.model.choices.classroom.students.progress().lesson("majority").status;
    assert_eq!(status(&overview), ProgressStatus::Begun);
    assert_eq!(hand_in_all(&mut overview, Vec::new()).grade(), Some(AnswerGrade::Solved));
    assert_eq!(status(&overview.reloaded()), ProgressStatus::Solved);
}

#[test]
fn help_in_a_single_lesson_is_handed_in_with_the_course_that_has_it() {
    let own = Lesson::parse(EXAMPLE).expect("the example is a lesson");
    let course = Course { title: String::new(), lessons: vec![own.clone()] };
    let mut tab = signed_in(&format!("#{}", own.to_link().expect("it is short")));
    tab.send(LessonMsg::ToTask);
    tab.send(Msg::Exercise(ExerciseMsg::Hint));
    tab.send(Msg::Exercise(ExerciseMsg::SawSolution));
    solve(&mut tab.model);
    tab.send(LessonMsg::ToConsole);
    tab.keep_progress();

    let mut overview = tab.at(&format!("#{}", course.to_link().expect("it is short")));
    let status = overview.model.choices.classroom.students.progress().lesson(&own.key()).status;
    let row = hand_in_all(&mut overview, vec![own]);

    assert_eq!(status, ProgressStatus::Assisted);
    assert_eq!((row.grade(), row.hints), (Some(AnswerGrade::Assisted), 1));
}

#[test]
fn a_loaded_progress_continues_a_lesson_at_its_step() {
    let mut other_browser = CourseTab::new(&MemoryArea::default(), "");
    let file = "regionscope progress 2\nlesson first-five-minutes begun 7\n";
    other_browser.send(ProgressMsg::Load(Ok(file.to_owned())));

    let mut tab = other_browser.at("?lesson=first-five-minutes");
    until(&mut tab.model, |model| !model.wants_frames());
    assert_eq!(tab.model.state().lesson_stage(), Some(LessonStage::Before(7)));

    lesson(&mut tab.model, LessonMsg::Restart);
    assert!(matches!(tab.model.state().lesson_stage(), Some(LessonStage::Before(0..=1))));
}

mod slow {
    use super::*;

    #[test]
    fn a_failed_attempt_stays_failed_if_the_cluster_recovers_behind_its_debrief() {
        let mut keys = (0..).map(DrillKey::Ticket);
        let key = keys.find(|key| key.scenario_id() == "drill-still-copying").expect("one has it");
        let mut tab = signed_in(&key.to_query());
        tab.send(DrillMsg::NameCause(key.scenario_id()));
        tab.send(DebriefMsg::Open);
        assert!(!is_passed(&tab));

        let session = &mut tab.model.runs.current;
        let later = session.run().now().after(30 * 60_000);
        while session.work_slice(later, PlayMode::Freely) {}
        assert_eq!(course::failure_reason(session.run()), None, "waiting is the repair");
        tab.send(DebriefMsg::Open);

        assert_eq!(hand_in_all(&mut tab.at(""), Vec::new()).grade(), Some(AnswerGrade::NotSolved));
    }
}
