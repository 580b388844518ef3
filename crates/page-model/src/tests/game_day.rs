//! The game day: a lesson whose task is played as on call, and ends with the drills' debrief.

use course::ProgressStatus;
use course::drill::CommandRating;
use scenario::OpenedRun;

use super::classroom::{last_answer, lesson, opened, solve, tick_all, until};
use super::reload::load_course;
use super::*;
use crate::choices::classroom::debrief::DebriefMsg;
use crate::choices::classroom::lesson::LessonMsg;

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

/// A task that is lost, because the student has given up store 5 along with the lost ones.
fn with_all_silent_stores_given_up() -> Model {
    let mut model = at_task();
    for host in ["tikv-1", "tikv-2", "tikv-5", "tiflash-20"] {
        type_line(&mut model, &format!("ssh {host} df -h"));
    }
    tick_all(&mut model);
    type_line(&mut model, "pd-ctl unsafe remove-failed-stores 1,2,5,20");
    until(&mut model, |model| model.state().attempt().is_some_and(|attempt| attempt.is_lost()));
    model
}

fn handed_in(model: &mut Model) -> OpenedRun {
    send(model, Msg::Exercise(ExerciseMsg::CopyAnswer));
    let link = model.choices.exercise.answer_link.clone().and_then(Result::ok);
    OpenedRun::from_link(&link.expect("it has a link")).expect("it opens")
}

#[test]
fn a_failure_that_explains_the_cause_makes_the_next_solution_assisted() {
    let mut model = with_all_silent_stores_given_up();

    send(&mut model, Msg::Exercise(ExerciseMsg::BackToStart));
    replay(&mut model);
    assert!(model.state().activity().hides_cluster());
    solve(&mut model);

    assert_eq!(status(&model), ProgressStatus::Assisted);
    assert!(handed_in(&mut model).hand_in.saw_solution);
}

#[test]
fn hints_and_a_failure_that_explains_nothing_are_not_assistance() {
    let mut model = opened("?lesson=missing-tiflash-replica", "");
    lesson(&mut model, LessonMsg::ToTask);
    send(&mut model, Msg::Exercise(ExerciseMsg::Hint));
    send(&mut model, LessonMsg::NameCause("drill-dead-learners").into());

    type_line(&mut model, "DROP TABLE tpcc.stock;");
    send(&mut model, TICK);

    assert!(model.state().attempt().is_some_and(|attempt| attempt.is_lost()));
    assert!(!handed_in(&mut model).hand_in.saw_solution);
}

#[test]
fn the_debrief_of_a_failed_task_names_the_harm_and_lasts_until_the_next_attempt() {
    let mut model = with_all_silent_stores_given_up();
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

#[test]
fn hand_in_gives_the_judged_run_whatever_is_tried_during_the_replay() {
    let mut model = at_task();
    solve(&mut model);
    send(&mut model, DebriefMsg::Open.into());
    let judged = model.runs.run().record().clone();

    type_line(&mut model, "pd-ctl config set leader-schedule-limit 8");
    assert!(last_answer(&model).starts_with("The debrief shows"));
    assert!(!model.state().can_undo());
    send(&mut model, Msg::Branch(BranchMsg::Undo));
    send(&mut model, Msg::Seek(SeekTarget::Newest));
    type_line(&mut model, "pd-ctl store");

    assert_eq!(handed_in(&mut model).saved.record, judged);
    let mut reloaded = load_course(&mut model, QUERY);
    assert!(reloaded.choices.classroom.debrief().is_some_and(|state| state.result.is_passed()));
    assert_eq!(handed_in(&mut reloaded).saved.record, judged);
}

mod slow {
    use super::*;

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
}
