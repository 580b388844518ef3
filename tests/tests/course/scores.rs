//! The score of a course, in a class's table and in the record that a learning platform keeps.

use course::ProgressStatus::{Assisted, Begun, New, Played, Shown, Solved};
use course::class::{Assessment, ClassScores, ResultRow};
use course::drill::DrillKey;
use course::files::platform_record::{self, MAX_EXERCISES};
use course::{CourseResult, Lesson, Progress, Score, ScoredExercise};
use view::Lang;

#[test]
fn only_exercises_that_were_solved_alone_count_and_a_mark_out_of_reach_fails() {
    for (statuses, percent, result) in [
        (&[Solved, Solved, Solved, Solved, Assisted][..], 80, CourseResult::Passed),
        (&[Solved, Solved, Solved, Begun, Played], 60, CourseResult::Incomplete),
        (&[New, New, New, Shown, Assisted], 0, CourseResult::Failed),
        (&[Solved, Solved, New], 66, CourseResult::Incomplete),
    ] {
        let score = Score::from_statuses(statuses.iter().copied());
        assert_eq!((score.percent(), score.result(80)), (percent, result), "{statuses:?}");
    }
}

#[test]
fn the_built_in_course_scores_the_task_of_each_lesson_and_the_final_drills() {
    let entries = course::built_in_parts().into_iter().flat_map(|part| part.lessons);
    let lessons: Vec<Lesson> = entries.filter_map(|entry| Lesson::built_in(&entry.id)).collect();

    let exercises = ScoredExercise::from_built_in_course();

    assert_eq!(exercises[..lessons.len()], ScoredExercise::from_lessons(&lessons));
    assert_eq!(exercises.len(), lessons.len() + 5);
}

#[test]
fn a_record_of_version_1_keeps_its_results_when_the_course_gets_another_lesson() {
    let mut exercises =
        vec![ScoredExercise::Lesson("majority".into()), ScoredExercise::Drill(DrillKey::Ticket(5))];
    let file = "regionscope progress 2\nlesson majority begun 4\nticket 5 assisted\n";
    let progress = Progress::parse(file).expect("it is sound");
    let record = "1:efed55a0B4,a8bd0ff2A0";
    assert_eq!(platform_record::write(&exercises, &progress), record);

    exercises.insert(0, ScoredExercise::Lesson("elections".into()));
    assert_eq!(platform_record::read(&exercises, record), progress);
    assert_eq!(platform_record::read(&exercises, "1:,S,\u{4e2d}"), Progress::default());
}

#[test]
fn the_record_of_the_largest_course_fits_into_suspend_data() {
    let mut progress = Progress::default();
    let mut exercises = Vec::new();
    for number in 0..MAX_EXERCISES {
        let key = format!("a-lesson-with-a-long-name-{number}");
        progress.record_step(&key, 100_000);
        exercises.push(ScoredExercise::Lesson(key));
    }

    // The launcher puts the attempt's ID before the record.
    let length = platform_record::write(&exercises, &progress).len();
    assert!((3_000..=4_096 - 20).contains(&length), "{length}");
}

#[test]
fn a_class_has_one_row_for_each_student_with_the_time_of_the_check() {
    let row = |student: &str, exercise: &str, result, saw_solution| ResultRow {
        student: student.into(),
        exercise_key: exercise.into(),
        result,
        saw_solution,
        is_assisted: saw_solution && result == Assessment::Solved,
        ..ResultRow::default()
    };
    let rows = [
        row("Ann", "a", Assessment::NotSolved, false),
        row("ann", "a", Assessment::Solved, false),
        row("Ann", "b", Assessment::Solved, true),
        row("=Bo", "a", Assessment::NotSolved, true),
        row("=Bo", "b", Assessment::Played, true),
        row("Cy", "a", Assessment::NotChecked, false),
        row("Di", "of another course", Assessment::Solved, false),
        row("", "a", Assessment::Solved, false),
    ];
    let exercises = ["a", "b"].map(|key| ScoredExercise::Lesson(key.into()));

    let scores = ClassScores::new(&rows, &exercises, 50, 1_700_000_000_000);

    assert!(scores.left_out_notice(Lang::En).is_some_and(|notice| notice.starts_with("2 answers")));
    let csv = scores.to_csv(Lang::En);
    assert_eq!(
        csv.replace('"', "").lines().skip(1).collect::<Vec<_>>(),
        [
            "'=Bo,0,0,0%,failed,2,50,2023-11-14T22:13:20Z",
            "Ann,1,1,50%,passed,2,50,2023-11-14T22:13:20Z",
            "Cy,0,0,0%,incomplete,2,50,2023-11-14T22:13:20Z",
        ]
    );
}
