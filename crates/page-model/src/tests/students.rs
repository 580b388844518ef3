//! Several students and several tabs on one browser.

use course::class::{AnswerBundle, Assessment};
use course::{Lesson, ProgressStatus};

use super::classroom::{solve, until};
use super::course_tab::CourseTab;
use super::tab::MemoryArea;
use super::*;
use crate::choices::classroom::debrief::DebriefMsg;
use crate::choices::classroom::drill::DrillMsg;
use crate::choices::classroom::hand_in_all::{HandInAllMsg, HandInStage};
use crate::choices::classroom::lesson::LessonMsg;
use crate::choices::classroom::progress::{Confirmation, ProgressMsg};
use crate::choices::classroom::trainer::TrainerMsg;
use crate::runs::storage::StorageArea;

fn file(name: &str, lesson: &str) -> String {
    format!("regionscope progress 2\nlearner {name}\nlesson {lesson} solved 5\n")
}

fn with_solved(shared: &MemoryArea, name: &str, lesson: &str) -> CourseTab {
    let mut tab = CourseTab::new(shared, "");
    tab.sign_in(name);
    tab.send(ProgressMsg::Load(Ok(file(name, lesson))));
    tab
}

fn shown(tab: &CourseTab) -> String {
    tab.model.choices.classroom.students.progress().to_string()
}

#[test]
fn an_older_tab_keeps_its_student_and_does_not_bring_the_name_back() {
    let shared = MemoryArea::default();
    let mut overview = with_solved(&shared, "learner-1", "scale-in");
    let mut lesson = CourseTab::new(&shared, "?lesson=majority");
    overview.sign_in("learner-2");
    lesson.send(LessonMsg::ToTask);
    assert_eq!(lesson.model.choices.classroom.students.name(), "learner-1");

    let mut next = CourseTab::new(&shared, "");
    assert_eq!(shown(&next), "regionscope progress 2\nlearner learner-2\n");
    assert_eq!(
        next.model.choices.classroom.students.other_names().collect::<Vec<_>>(),
        ["learner-1"]
    );
    next.sign_in("Learner-1 ");
    let progress = next.model.choices.classroom.students.progress();
    let results = ["scale-in", "majority"].map(|id| progress.lesson(id).status);
    assert_eq!(results, [ProgressStatus::Solved, ProgressStatus::Begun]);
}

#[test]
fn a_file_with_another_name_is_loaded_only_after_a_question() {
    let shared = MemoryArea::default();
    let (own, other) = (file("learner-1", "majority"), file("learner-2", "scale-in"));
    let mut tab = with_solved(&shared, "learner-1", "majority");
    tab.send(ProgressMsg::Load(Ok(other.clone())));
    assert!(matches!(tab.model.choices.classroom.confirmation, Some(Confirmation::ForeignFile(_))));
    tab.send(ProgressMsg::Cancel);
    assert_eq!(shown(&tab.reloaded()), own);

    tab.send(ProgressMsg::Load(Ok(other.clone())));
    tab.send(ProgressMsg::LoadAsTheirs);
    assert_eq!(shown(&tab.reloaded()), other);
    tab.sign_in("learner-1");
    assert_eq!(shown(&tab), own);

    tab.send(ProgressMsg::Load(Ok(other)));
    tab.send(ProgressMsg::LoadAsMine);
    assert_eq!(shown(&tab.reloaded()), own + "lesson scale-in solved 5\n");
    tab.send(ProgressMsg::Load(Ok("scenario x".into())));
    assert!(
        tab.model.choices.classroom.error.is_some()
            && !tab.model.choices.classroom.has_loaded_progress
    );
}

#[test]
fn the_first_name_takes_over_what_was_done_without_one() {
    let mut tab = with_solved(&MemoryArea::default(), "", "majority");
    tab.sign_in("Ann");
    assert_eq!(shown(&tab.reloaded()), file("Ann", "majority"));
    tab.sign_in("");
    assert!(tab.model.choices.classroom.students.progress().is_empty());
}

#[test]
fn a_reset_spares_the_others_and_is_not_undone_by_an_older_tab() {
    let shared = MemoryArea::default();
    with_solved(&shared, "Bo", "scale-out");
    let mut tab = with_solved(&shared, "Ann", "scale-in");
    let mut older = CourseTab::new(&shared, "?lesson=majority");
    tab.send(ProgressMsg::AskReset);
    tab.send(ProgressMsg::Reset);
    assert!(tab.reloaded().model.choices.classroom.students.progress().is_empty());
    older.send(LessonMsg::ToTask);
    let mut tab = tab.reloaded();
    assert!(shown(&tab).contains("majority begun") && !shown(&tab).contains("scale-in"));
    tab.sign_in("Bo");
    assert_eq!(shown(&tab), file("Bo", "scale-out"));
}

#[test]
fn a_run_is_continued_only_by_its_student_and_not_after_a_reset() {
    let text = include_str!("../../../../tests/inputs/answers/replace-a-store.scn");
    let lesson = Lesson::parse(text).expect("it is a lesson");
    assert!(!lesson.has_variants(), "all students get the same scenario");
    let address = format!("?class#{}", lesson.to_link().expect("it has a link"));
    let commands =
        |tab: &CourseTab| tab.model.state().attempt().map_or(0, |attempt| attempt.command_count);
    let mut tab = CourseTab::new(&MemoryArea::default(), &address);
    tab.sign_in("Ann");
    tab.send(LessonMsg::ToTask);
    type_line(&mut tab.model, "add store 4 tikv");

    tab.sign_in("Bo");
    assert_eq!((commands(&tab), commands(&tab.reloaded())), (0, 0));
    let mut tab = tab.reloaded();
    tab.sign_in("Ann");
    assert_eq!(commands(&tab), 1);

    let mut overview = tab.at("");
    overview.send(ProgressMsg::AskReset);
    overview.send(ProgressMsg::Reset);
    assert_eq!(commands(&overview.at(&address)), 0);
}

#[test]
fn damaged_progress_keeps_its_whole_lines_and_is_stored_again() {
    for key in ["regionscope.course", "regionscope.progress.ann"] {
        let shared = MemoryArea::default();
        shared.set("regionscope.learner", "Ann");
        shared.set(key, &(file("Ann", "majority") + "lesson scale-in sol"));
        let mut tab = CourseTab::new(&shared, "");
        assert!(tab.model.choices.classroom.students.damage_notice.is_some(), "{key}");
        tab.send(ProgressMsg::Load(Ok(file("Ann", "scale-out"))));
        let tab = tab.reloaded();
        assert_eq!(shown(&tab), file("Ann", "majority") + "lesson scale-out solved 5\n");
        assert_eq!(tab.model.choices.classroom.students.damage_notice, None);
    }
}

#[test]
fn progress_that_cannot_be_stored_warns_and_is_stored_once_it_can() {
    let shared = MemoryArea::default();
    shared.quota.set(Some(0));
    let mut tab = CourseTab::new(&shared, "?lesson=majority");
    tab.send(LessonMsg::ToTask);
    until(&mut tab.model, |model| model.state().is_in_exercise());
    solve(&mut tab.model);
    tab.send(ProgressMsg::Save);
    assert!(tab.model.choices.classroom.students.storage_error.is_some());
    assert!(tab.download.contains("majority solved"));
    shared.quota.set(None);
    tab.keep_progress();
    assert_eq!(tab.model.choices.classroom.students.storage_error, None);
    assert!(shown(&tab.at("")).contains("majority solved"));
}

#[test]
fn progress_of_a_later_version_is_left_alone_with_a_warning() {
    let (shared, key, newer) =
        (MemoryArea::default(), "regionscope.progress.ann", "regionscope progress 3\n");
    shared.set(key, newer);
    let tab = with_solved(&shared, "Ann", "majority");
    assert!(
        tab.model
            .choices
            .classroom
            .students
            .storage_error
            .as_ref()
            .is_some_and(|it| it.en.contains("newer"))
    );
    assert_eq!(shared.get(key).as_deref(), Some(newer));
}

fn hand_in_all(tab: &mut CourseTab) -> &AnswerBundle {
    tab.send(HandInAllMsg::Start);
    tab.send(HandInAllMsg::Download);
    let Some(HandInStage::Ready(bundle)) = tab.model.choices.classroom.hand_in_stage() else {
        panic!("the answers are not ready")
    };
    bundle
}

#[test]
fn a_lesson_stays_solved_for_hand_in_all_after_an_experiment() {
    let mut tab = CourseTab::new(&MemoryArea::default(), "");
    tab.sign_in("learner-2");
    let mut tab = tab.at("?lesson=bring-it-back");
    tab.send(LessonMsg::ToTask);
    solve(&mut tab.model);
    tab.keep_progress();

    type_line(&mut tab.model, "stop store 6,12");
    tab.send(TICK);
    assert!(tab.model.state().attempt().is_some_and(|attempt| !attempt.harms.is_empty()));

    let mut overview = tab.at("");
    let bundle = hand_in_all(&mut overview);
    assert_eq!((bundle.solved_count, bundle.not_stored.len()), (1, 0));
}

#[test]
fn a_new_name_that_is_typed_at_hand_in_is_remembered() {
    let shared = MemoryArea::default();
    with_solved(&shared, "Bo", "scale-out").sign_in("");
    let mut tab = CourseTab::new(&shared, "?lesson=majority");
    tab.send(LessonMsg::ToTask);
    solve(&mut tab.model);

    for (typed, remembered) in [("Bo", ""), (" Ann ", "Ann")] {
        tab.send(ProgressMsg::NameInput(typed.into()));
        tab.send(Msg::Exercise(ExerciseMsg::CopyAnswer));
        assert_eq!(tab.at("").model.choices.classroom.students.name(), remembered);
    }

    assert!(tab.model.state().is_solved() && tab.model.choices.exercise.answer_link.is_some());
    assert_eq!(hand_in_all(&mut tab.at("")).solved_count, 1);
}

#[test]
fn hand_in_all_has_each_finished_drill_once() {
    let mut tab = CourseTab::new(&MemoryArea::default(), "");
    tab.sign_in("Ann");
    // The first is a final drill, and the second is not.
    for ticket in ["?ticket=5", "?ticket=15"] {
        tab = tab.at(ticket);
        tab.send(DrillMsg::NameCause("drill-pd-member-lost"));
        solve(&mut tab.model);
        tab.send(DebriefMsg::Open);
    }

    assert_eq!(hand_in_all(&mut tab.at("")).solved_count, 2);
}

mod slow {
    use super::*;

    #[test]
    fn hand_in_all_gives_the_trainer_this_students_best_attempts_with_their_hints() {
        let shared = MemoryArea::default();
        let mut tab = with_solved(&shared, "Ann", "scale-in").at("?lesson=majority");
        tab.send(LessonMsg::ToTask);
        tab.send(Msg::Exercise(ExerciseMsg::Hint));
        solve(&mut tab.model);
        tab.keep_progress();
        tab.send(Msg::Exercise(ExerciseMsg::BackToStart));
        type_line(&mut tab.model, "pd-ctl store");
        tab.send(Msg::Exercise(ExerciseMsg::Hint));

        // One more lesson is left in its task, and one before it.
        let mut tab = tab.at("?lesson=elections");
        tab.send(LessonMsg::ToTask);
        let mut overview = tab.at("?lesson=scale-out").at("");
        assert_eq!(hand_in_all(&mut overview).not_stored.len(), 1, "scale-in came from a file");

        let mut trainer = CourseTab::new(&MemoryArea::default(), "?page=trainer");
        trainer.send(TrainerMsg::AddAnswerFile("a.txt".into(), Ok(overview.download.clone())));
        let answers = &trainer.trainer().answers;
        let rows = answers.table.as_ref().expect("the file is checked").rows();
        let results: Vec<_> = rows.iter().map(|row| (&*row.name, row.result, row.hints)).collect();
        assert_eq!(results, [("Ann", Assessment::Solved, 1), ("Ann", Assessment::NotSolved, 0)]);
        assert_eq!(answers.grid.as_ref().map(|grid| grid.solved_count(2)), Some(1));

        overview.sign_in("Bo");
        assert!(hand_in_all(&mut overview).links.is_empty());

        overview.sign_in("Ann");
        assert_eq!(hand_in_all(&mut overview).links.len(), 2);

        overview.send(ProgressMsg::AskReset);
        overview.send(ProgressMsg::Reset);
        assert!(overview.model.choices.classroom.hand_in_stage().is_none());
        assert!(hand_in_all(&mut overview).links.is_empty());
        assert_eq!(shared.get("regionscope.hints.1").as_deref(), Some(""));
    }

    #[test]
    fn lessons_that_were_solved_without_a_name_are_handed_in_under_the_first_name() {
        let mut tab = CourseTab::new(&MemoryArea::default(), "");
        for lesson in ["?lesson=majority", "?lesson=bring-it-back"] {
            tab = tab.at(lesson);
            tab.send(LessonMsg::ToTask);
            solve(&mut tab.model);
            tab.keep_progress();
            tab.send(TICK);
        }

        let mut overview = tab.at("");
        overview.send(HandInAllMsg::Start);
        overview.send(ProgressMsg::AskName);
        overview.sign_in("Ann");
        overview.send(HandInAllMsg::Download);

        let mut trainer = CourseTab::new(&MemoryArea::default(), "?page=trainer");
        trainer.send(TrainerMsg::AddAnswerFile("a.txt".into(), Ok(overview.download.clone())));
        let rows = trainer.trainer().answers.table.as_ref().expect("the file is checked").rows();
        let results: Vec<_> =
            rows.iter().map(|row| (&*row.name, row.result, &*row.reason.en)).collect();
        assert_eq!(results, [("Ann", Assessment::Solved, "Solved without a name"); 2]);

        overview.sign_in("Bo");
        assert!(hand_in_all(&mut overview).links.is_empty(), "the next student gets none of them");
    }
}
