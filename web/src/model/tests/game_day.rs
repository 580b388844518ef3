//! The game day: a lesson whose task is played as on call, and ends with the drills' debrief.

use course::ProgressStatus;
use course::drill::CommandRating;

use super::classroom::{last_answer, lesson, opened, solve, tick_all, until};
use super::reload::load_course;
use super::*;
use crate::model::choices::classroom::debrief::DebriefMsg;
use crate::model::choices::classroom::lesson::LessonMsg;

const QUERY: &str = "?lesson=game-day";

fn at_task() -> Model {
    let mut model = opened(QUERY, "");
    lesson(&mut model, LessonMsg::ToTask);
    model
}

fn status(model: &Model) -> ProgressStatus {
    model.choices.classroom.students.progress().lesson("game-day").status
}

/// Completes the review of the open debrief.
fn ratings(model: &mut Model) -> Vec<CommandRating> {
    loop {
        let review = &model.choices.classroom.debrief().expect("the debrief is open").review;
        if review.is_done() {
            return review.commands().iter().map(|command| command.rating).collect();
        }
        send(model, DebriefMsg::Review.into());
    }
}

#[test]
fn the_task_takes_only_real_commands_and_advises_only_after_a_hint() {
    let mut model = at_task();
    for line in ["heal 1 3,pd", "mount disk of 5", "add store 9 tikv", "faults"] {
        type_line(&mut model, line);
        assert!(last_answer(&model).starts_with("A real cluster has no"), "{line}");
    }
    type_line(&mut model, "ssh tikv-5 sudo mount -a");
    assert_eq!(model.state().attempt().map(|attempt| attempt.command_count), Some(1));

    assert!(!model.state().may_show_advice());
    send(&mut model, Msg::Exercise(ExerciseMsg::Hint));
    assert!(model.state().may_show_advice());
    assert!(opened("?lesson=convergence", "").state().may_show_advice());
}

#[test]
fn the_debrief_of_a_solved_task_rates_each_command_and_replays_the_run() {
    let mut model = at_task();
    type_line(&mut model, "pd-ctl store limit all 15");
    solve(&mut model);
    assert!(model.choices.classroom.debrief().is_none(), "it waits until it is asked for");

    send(&mut model, DebriefMsg::Open.into());

    assert!(model.runs.playback.cursor.is_some() && model.runs.playback.clock.is_playing());
    let mut expected = vec![CommandRating::Needless];
    expected.extend([CommandRating::Useful; 6]);
    assert_eq!(ratings(&mut model), expected);
    assert_eq!(status(&model), ProgressStatus::Solved);
}

#[test]
fn the_debrief_of_a_failed_task_names_the_harm_and_lasts_until_the_next_attempt() {
    let mut model = at_task();
    for host in ["tikv-1", "tikv-2", "tikv-5", "tiflash-20"] {
        type_line(&mut model, &format!("ssh {host} df -h"));
    }
    tick_all(&mut model);
    type_line(&mut model, "pd-ctl unsafe remove-failed-stores 1,2,5,20");
    until(&mut model, |model| model.state().attempt().is_some_and(|attempt| attempt.is_lost()));
    assert!(model.state().activity().hides_cluster());

    send(&mut model, DebriefMsg::Open.into());

    assert!(!model.state().activity().hides_cluster());
    assert_eq!(ratings(&mut model), [CommandRating::Harmful]);
    assert_eq!(status(&model), ProgressStatus::Shown);

    let mut reloaded = load_course(&mut model, QUERY);
    assert_eq!(ratings(&mut reloaded), [CommandRating::Harmful]);
    send(&mut reloaded, Msg::Exercise(ExerciseMsg::BackToStart));
    assert!(reloaded.choices.classroom.debrief().is_none());
}
