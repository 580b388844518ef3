//! The result that the page shows on a learning platform.

use course::{Course, CourseResult, Lesson, ProgressStatus};

use crate::choices::classroom::Classroom;
use crate::choices::classroom::package::Enrollment;

const LESSONS: [&str; 3] = ["majority", "elections", "scale-in"];

/// The score and the result of a student who comes with `recorded`, and then solves so many of
/// three lessons. Two of them pass.
fn shown_result(
    has_credit: bool,
    (status, score): (&str, usize),
    solved_count: usize,
) -> (usize, CourseResult) {
    let lessons = LESSONS.into_iter().filter_map(Lesson::built_in).collect();
    let enrollment = Enrollment {
        student: "Ann".into(),
        pass_mark: 60,
        record: String::new(),
        has_credit,
        status: status.into(),
        score,
    };
    let mut classroom = Classroom::default();
    classroom.open_package(&Course { title: String::new(), lessons }.to_string(), Some(enrollment));
    for id in &LESSONS[..solved_count] {
        let students = &mut classroom.students;
        students.update_progress(|progress| progress.finish_lesson(id, ProgressStatus::Solved));
    }

    let shown = classroom.platform_score().expect("it has a platform");
    (shown.percent, shown.result)
}

#[test]
fn the_lesson_that_reaches_the_mark_passes_the_course() {
    assert_eq!(shown_result(true, ("incomplete", 0), 1), (33, CourseResult::Incomplete));
    assert_eq!(shown_result(true, ("incomplete", 33), 2), (66, CourseResult::Passed));
}

#[test]
fn a_pass_stays_when_the_course_has_grown_and_its_score_can_still_rise() {
    assert_eq!(shown_result(true, ("passed", 80), 1), (80, CourseResult::Passed));
    assert_eq!(shown_result(true, ("passed", 80), 3), (100, CourseResult::Passed));
}

#[test]
fn a_visit_without_credit_shows_only_what_the_platform_has() {
    assert_eq!(shown_result(false, ("incomplete", 0), 3), (0, CourseResult::Incomplete));
    assert_eq!(shown_result(false, ("failed", 33), 3), (33, CourseResult::Failed));
    assert_eq!(shown_result(false, ("passed", 80), 1), (80, CourseResult::Passed));
}
