//! The best of several answers: in the table of students by exercises, and in "Submit all answers".

use anyhow::{Context, Result};
use course::class::AnswerGrade::{Assisted, NotChecked, NotSolved, Solved};
use course::class::{
    AcceptedLessons, AnswerBundle, Assessment, BestAttempts, ClassGrid, GridCell, ResultRow,
    ResultsTable, counted_answers,
};
use course::drill::FINAL_DRILLS;
use course::files::{Submission, find_submissions};
use course::{Course, Drill, Lesson, Progress, ProgressStatus};
use scenario::{OpenedRun, Run};
use tests::console::{enter, issue};

use super::class::{link, solved};
use super::{LESSON, answer, changed, lesson, saved};

fn row(student: &str, exercise: &str, result: Assessment) -> ResultRow {
    ResultRow {
        student: student.into(),
        exercise_key: exercise.into(),
        result,
        ..ResultRow::default()
    }
}

fn hand_in_all(lessons: &[Lesson], progress: &Progress, runs: &[&Run]) -> AnswerBundle {
    let runs = runs.iter().copied().map(saved).collect();
    let mut attempts = BestAttempts::new(lessons.to_vec(), &FINAL_DRILLS, progress, runs);
    loop {
        if let Some(bundle) = attempts.to_bundle(|_| 0) {
            return bundle;
        }
        attempts.work_slice();
    }
}

#[test]
fn the_total_counts_a_students_best_answer_to_each_exercise() {
    let rows = [
        row("Ann", "a", Assessment::Solved),
        row("ann", "a", Assessment::Solved),
        row("Ann", "a", Assessment::NotSolved),
        row("Ann", "b", Assessment::NotSolved),
        row("", "a", Assessment::Solved),
        row("", "a", Assessment::Solved),
    ];

    let counted = counted_answers(rows.iter());

    let solved = counted.iter().filter(|row| row.result == Assessment::Solved).count();
    assert_eq!((solved, counted.len()), (3, 4));
}

#[test]
fn a_cell_has_the_best_result_and_the_totals_count_students() -> Result<()> {
    let assisted = |row| ResultRow { is_assisted: true, ..row };
    let rows = [
        row("Bo", "a", Assessment::Played),
        assisted(row("Bo", "a", Assessment::Solved)),
        row("Ann Lee", "a", Assessment::Solved),
        assisted(row("ann lee", "a", Assessment::Solved)),
        row("Ann Lee", "a", Assessment::NotSolved),
        row("Ann Lee", "b", Assessment::NotSolved),
        row("Bo", "c", Assessment::NotChecked),
        row("Bo", "c", Assessment::NotSolved),
        row("", "b", Assessment::Solved),
        row("", "", Assessment::Handout),
    ];

    let grid = ClassGrid::new(&rows, &[]).context("there are three exercises")?;

    let [ann, bo] = grid.students.as_slice() else { panic!("{grid:?}") };
    let grades = |cells: &[GridCell]| cells.iter().map(GridCell::grade).collect::<Vec<_>>();
    assert_eq!(grades(&ann.cells), [Some(Solved), Some(NotSolved), None]);
    assert_eq!(grades(&bo.cells), [Some(Assisted), None, Some(NotChecked)]);
    assert_eq!((ann.cells[0].answers.len(), ann.solved_count()), (3, 1));
    assert_eq!([0, 1, 2].map(|column| grid.solved_count(column)), [2, 0, 0]);
    assert_eq!([0, 1, 2].map(|column| grid.handed_in_count(column)), [2, 1, 1]);
    assert_eq!(grid.least_solved_columns(), [1]);
    assert_eq!(grid.unplaced, rows[8..]);
    assert!(ClassGrid::new(&rows[..5], &[]).is_none(), "one exercise needs no grid");
    Ok(())
}

#[test]
fn a_lesson_that_only_one_student_has_reached_is_not_the_hardest() -> Result<()> {
    let rows = [("Ann", "a"), ("Bo", "a"), ("Cy", "a"), ("Ann", "b"), ("Bo", "b"), ("Ann", "c")]
        .map(|(student, exercise)| row(student, exercise, Assessment::Solved));

    let grid = ClassGrid::new(&rows, &[]).context("there are three exercises")?;

    assert_eq!(grid.least_solved_columns(), [1]);
    Ok(())
}

#[test]
fn columns_follow_the_course_even_if_its_lessons_share_id_and_title() -> Result<()> {
    let lessons = ["wait 10s", "wait 11s", "wait 12s"].map(|wait| changed("wait 10s", wait));
    let course = Course { title: String::new(), lessons: lessons.to_vec() };
    let chat = [(2, "PC 10"), (2, "PC 9"), (0, "PC 9")]
        .map(|(index, name)| link(&solved(&lessons[index], name), name));

    let mut table = ResultsTable::new(AcceptedLessons::Only(lessons.to_vec()));
    find_submissions(&chat.join("\n")).iter().for_each(|answer| table.add(answer));
    table.add(&Submission::from_file("unsigned.txt", &link(&solved(&lessons[1], ""), "")));
    let grid = ClassGrid::new(table.rows(), &course.to_part().lessons).context("no grid")?;

    assert_eq!(grid.exercises.len(), 3);
    assert_eq!(grid.students[0].name, "PC 9");
    assert_eq!([0, 1, 2].map(|column| grid.solved_count(column)), [1, 0, 2]);
    Ok(())
}

#[test]
fn the_best_attempt_is_handed_in_and_a_lost_solution_is_named() -> Result<()> {
    let lessons = [lesson(LESSON)];
    let mut progress = Progress::new("Ann");
    progress.finish_lesson(&lessons[0].key(), ProgressStatus::Solved);
    let good = solved(&lessons[0], "Ann");
    let failed = answer(lessons[0].scenario_for_student("Ann")?, "wait 1s");

    let bundle = hand_in_all(&lessons, &progress, &[&failed, &good, &failed]);
    assert_eq!(bundle.links, [link(&good, "Ann")]);
    assert_eq!((bundle.solved_count, bundle.not_stored.len()), (1, 0));

    let other_variant = solved(&lessons[0], "Bob");
    let bundle = hand_in_all(&lessons, &progress, &[&failed, &other_variant]);
    assert_eq!(bundle.links, [link(&failed, "Ann")]);
    assert_eq!((bundle.solved_count, bundle.not_stored.len()), (0, 1));
    Ok(())
}

#[test]
fn a_solution_is_handed_in_without_what_the_student_did_afterwards() -> Result<()> {
    let lessons = [lesson(LESSON)];
    let store = lessons[0].scenario_for_student("Ann")?.setup.stores[0].meta.id;
    let stop = format!("stop store {store}; wait 1m");
    let restart = format!("{stop}; start store {store}; wait 3m");

    for afterwards in [&stop, &restart] {
        let mut run = solved(&lessons[0], "Ann");
        run.settle_attempt(0);
        let solution = run.record().clone();
        enter(&mut run, afterwards);

        let bundle = hand_in_all(&lessons, &Progress::new("Ann"), &[&run]);
        assert_eq!(bundle.solved_count, 1, "{afterwards}");
        assert_eq!(OpenedRun::from_link(&bundle.links[0])?.saved.record.inputs, solution.inputs);
    }

    let mut interrupted = solved(&lessons[0], "Ann");
    enter(&mut interrupted, &format!("wait 30s; {stop}"));
    let bundle = hand_in_all(&lessons, &Progress::new("Ann"), &[&interrupted]);
    assert_eq!(bundle.solved_count, 0, "the goals have not held for long enough");
    Ok(())
}

#[test]
fn a_drill_is_handed_in_once_its_first_attempt_has_ended() -> Result<()> {
    let drill = Drill::new(FINAL_DRILLS[0]).context("it is built in")?;
    let run = answer(drill.scenario, "wait 1s");
    let mut progress = Progress::new("Ann");
    assert!(hand_in_all(&[], &progress, &[&run]).links.is_empty());

    progress.finish_drill(FINAL_DRILLS[0], ProgressStatus::Shown);
    let bundle = hand_in_all(&[], &progress, &[&run]);

    assert!(OpenedRun::from_link(&bundle.links[0])?.hand_in.saw_solution);
    Ok(())
}

#[test]
fn after_an_unassisted_solution_no_later_run_is_handed_in() -> Result<()> {
    let lessons = [lesson(LESSON)];
    let first = solved(&lessons[0], "Ann");
    let mut replay = answer(lessons[0].scenario_for_student("Ann")?, "wait 1s");
    for issued in first.student_requests(0) {
        issue(&mut replay, [issued.request.clone()]);
    }
    replay.settle_attempt(0);
    assert_eq!(course::failure_reason(&replay), None);
    let mut progress = Progress::new("Ann");
    progress.finish_lesson(&lessons[0].key(), ProgressStatus::Solved);

    let bundle = hand_in_all(&lessons, &progress, &[&first, &replay]);

    assert_eq!(bundle.links, [link(&first, "Ann")]);
    Ok(())
}
