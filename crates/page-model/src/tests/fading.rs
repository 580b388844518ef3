//! Help that fades: tasks without the picture, the checklist, and the cards of commands.

use super::classroom::{last_answer, lesson, opened, solve, tick_all, until};
use super::*;
use crate::choices::classroom::CoursePage;
use crate::choices::classroom::lesson::{LessonMsg, LessonStage};

fn at_task(id: &str) -> Model {
    let mut model = opened(&format!("?lesson={id}"), "");
    assert!(!model.state().activity().hides_cluster(), "the first steps have their picture");
    lesson(&mut model, LessonMsg::ToTask);
    model
}

#[test]
fn each_task_that_says_find_hides_the_picture() {
    let mut count = 0;
    for id in library::LESSONS {
        let task = library::load(id).and_then(|it| it.exercise).expect("a lesson has a task");
        if task.text.en.to_lowercase().contains("find ") {
            assert!(task.is_without_picture, "{id}");
            count += 1;
        }
    }
    assert!(count >= 3, "{count}");
}

#[test]
fn the_picture_returns_with_the_repair_or_the_solution() {
    let mut model = at_task("address-cache");
    assert!(model.state().activity().hides_cluster());
    type_line(&mut model, "faults");
    assert!(last_answer(&model).starts_with("A real cluster has no"));
    solve(&mut model);
    assert!(!model.state().activity().hides_cluster());

    let mut model = at_task("address-cache");
    send(&mut model, Msg::Exercise(ExerciseMsg::SawSolution));
    until(&mut model, |model| !model.state().activity().hides_cluster());
    assert!(!at_task("scale-in").state().activity().hides_cluster());
}

#[test]
fn a_task_without_the_picture_has_no_cure_for_everything() {
    let mut model = opened("?lesson=bring-it-back", "");
    lesson(&mut model, LessonMsg::ToTask);
    until(&mut model, |model| {
        model.state().lesson_stage() == Some(LessonStage::Task) && model.runs.run().is_idle()
    });
    type_line(&mut model, "heal");
    assert!(last_answer(&model).starts_with("Tell the network team"), "{}", last_answer(&model));
}

#[test]
fn a_wait_that_gives_up_says_so() {
    let mut model = opened("?lesson=scale-in", "");
    lesson(&mut model, LessonMsg::ToTask);
    until(&mut model, |model| {
        model.state().lesson_stage() == Some(LessonStage::Task) && model.runs.run().is_idle()
    });
    for (condition, is_told) in [("all regions led", false), ("recovery failed", true)] {
        type_line(&mut model, &format!("wait until {condition} for at most 20s"));
        until(&mut model, |model| model.choices.console.pending_wait.is_none());
        assert_eq!(last_answer(&model).contains("timed out"), is_told, "{condition}");
    }
}

#[test]
fn unsafe_recovery_waits_for_the_checklist_in_the_step_and_again_in_the_task() {
    let mut model = opened("?lesson=unsafe-recovery", "");
    let steps = model.runs.run().scenario().steps.clone();
    let step =
        steps.iter().position(|step| step.student_request().is_some()).expect("it has an action");
    while model.state().lesson_stage() != Some(LessonStage::Before(step)) {
        lesson(&mut model, LessonMsg::Continue);
    }
    let line = steps[step].lines[0].request.to_string();
    lesson(&mut model, LessonMsg::Predict(1));
    lesson(&mut model, LessonMsg::ToggleChecklistItem(0));
    lesson(&mut model, LessonMsg::Continue);
    type_line(&mut model, &line);
    assert!(last_answer(&model).starts_with("Go through the checklist"));
    assert!(!model.runs.run().is_step_started(step));
    tick_all(&mut model);
    type_line(&mut model, &line);
    assert!(model.runs.run().is_step_started(step));

    lesson(&mut model, LessonMsg::ToTask);
    type_line(&mut model, "tiup cluster exec regionscope -R tikv --command 'df -h'");
    type_line(&mut model, "pd-ctl unsafe remove-failed-stores 4,5");
    assert!(last_answer(&model).starts_with("Go through the checklist"));
    assert_eq!(model.state().attempt().map(|attempt| attempt.command_count), Some(0));
    solve(&mut model);
}

#[test]
fn the_checklist_goes_once_the_recovery_has_run_and_is_unticked_for_the_next_attempt() {
    let checklist = |model: &Model| {
        model
            .choices
            .classroom
            .lesson()
            .and_then(|lesson| lesson.checklist)
            .expect("the lesson has one")
    };
    let recovery = "pd-ctl unsafe remove-failed-stores 4,5,6,30";
    let mut model = opened("?lesson=unsafe-recovery", "");
    lesson(&mut model, LessonMsg::ToTask);
    type_line(&mut model, "tiup cluster exec regionscope --command 'df -h'");
    type_line(&mut model, recovery);
    tick_all(&mut model);
    assert!(checklist(&model).has_held_back);

    type_line(&mut model, recovery);
    assert!(!checklist(&model).has_held_back);

    send(&mut model, Msg::Exercise(ExerciseMsg::BackToStart));
    assert_eq!(checklist(&model).ticked, [false; 4]);
}

#[test]
fn ticks_do_not_replace_a_look_at_each_host() {
    let mut model = at_task("unsafe-recovery");
    let command_count = |model: &Model| model.state().attempt().map(|it| it.command_count);
    tick_all(&mut model);

    for host in ["tikv-4", "tikv-6", "tiflash-30", "tikv-5"] {
        type_line(&mut model, "pd-ctl unsafe remove-failed-stores 4,5,30");
        assert!(last_answer(&model).starts_with("First try `ssh HOST df -h`"), "before {host}");
        assert_eq!(command_count(&model), Some(0));
        type_line(&mut model, &format!("ssh {host} df -h"));
    }

    type_line(&mut model, "pd-ctl unsafe remove-failed-stores 4,5,30");
    assert_eq!(command_count(&model), Some(1));
}

#[test]
fn each_lesson_has_a_card_with_real_commands_only() {
    let Some(CoursePage::Cards(cards)) = opened("?page=cards", "").choices.classroom.page else {
        panic!("the cards open");
    };
    assert_eq!(cards.len(), library::LESSONS.len());
    for card in &cards {
        assert!(!card.commands.is_empty(), "{}", card.title.en);
        assert!(card.commands.iter().all(|command| scenario::is_real(&command.line)), "{card:?}");
    }
    let card = cards.iter().find(|card| card.title.en == "A rolling restart").expect("it is there");
    let has = |words| card.commands.iter().any(|command| command.line.starts_with(words));
    assert!(has("tiup cluster reload") && has("pd-ctl scheduler remove"), "{card:?}");
}

#[test]
fn the_lesson_on_tikv_18440_asks_for_the_cause_before_the_repair() {
    let mut model = at_task("missing-tiflash-replica");
    type_line(&mut model, "pd-ctl operator add remove-peer 110 21");
    assert_eq!(model.state().attempt().map(|attempt| attempt.command_count), Some(0));
    send(&mut model, LessonMsg::NameCause("drill-dead-learners").into());
    solve(&mut model);
    assert!(
        !model.state().activity().is_drill_like_task()
            && model.runs.run().named_cause() == Some("drill-dead-learners")
    );
}
