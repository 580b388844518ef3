//! Lessons, drills, the judge, and the answers of a class.

mod exercises;
mod author;
mod class;
mod class_grid;
mod cures;
mod drill_endings;
mod drills;
mod format;
mod game_day;
mod judge;
mod lesson_outcomes;
mod library;
mod own_cluster;
mod own_course;
mod pd_is_lost;
mod progress;
mod quoted_commands;
mod ratings;
mod safety;
mod scores;
mod shortcuts;

use course::Lesson;
use scenario::{Attempt, Run, SavedRun, Scenario};
use tests::console::enter;

const LESSON: &str = include_str!("../../inputs/answers/lesson.scn");

/// Compares a text with its file in `recorded`.
fn assert_recorded(name: &str, text: &str) {
    let path = tests::project::root().join(format!("tests/tests/course/recorded/{name}.golden"));
    expect_test::expect_file![path].assert_eq(text);
}

fn lesson(text: &str) -> Lesson {
    Lesson::parse(text).expect("it is a lesson")
}

/// The test lesson with a part of its text replaced.
fn changed(from: &str, to: &str) -> Lesson {
    assert!(LESSON.contains(from), "{from}");
    lesson(&LESSON.replace(from, to))
}

/// A run in which these lines were given for the task.
fn answer(scenario: Scenario, lines: &str) -> Run {
    let mut run = Run::at_exercise_start(scenario);
    enter(&mut run, lines);
    run
}

fn settled(mut run: Run) -> Attempt {
    run.settle_attempt(0);
    run.attempt(0).expect("the exercise has begun")
}

fn saved(run: &Run) -> SavedRun {
    SavedRun { scenario: run.scenario().clone(), record: run.record().clone(), viewed_at: None }
}
