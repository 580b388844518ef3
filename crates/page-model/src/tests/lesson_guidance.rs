//! A lesson's guidance: where to click, that a wait is over, and that a result is kept.

use figure::drawing::Shape;
use scenario::story::InputMode;
use view::guide::{toggle_stores, top_actions};
use view::picture::{ClickTarget, Size};
use view::scene::Layer;
use view::state::replicas::ReplicasByTable;

use super::classroom::{last_answer, lesson, opened, solve, tick_all, until};
use super::*;
use crate::choices::classroom::lesson::{LessonMsg, LessonStage};
use crate::choices::viewing::ViewMsg;

fn at_task(id: &str) -> Model {
    let mut model = opened(&format!("?lesson={id}"), "");
    lesson(&mut model, LessonMsg::ToTask);
    until(&mut model, |model| model.state().is_in_task() && model.runs.run().is_idle());
    model
}

#[test]
fn a_step_accepts_its_stores_in_any_order() {
    let file = "scenario order\nreleases 8.5.8\ninput commands\nstore 1,2,3 tikv\n\
                step\ntitle en Stop\nact en Stop both.\n    stop store 2,3\n    wait 1s\n";
    let link = course::Lesson::parse(file).expect("it is sound").to_link().expect("it is short");
    let mut model = opened("", &link);

    type_line(&mut model, "stop store 3,1");
    assert_eq!(model.state().lesson_stage(), Some(LessonStage::Before(0)));

    type_line(&mut model, "stop store 3,2");
    assert_eq!(model.state().lesson_stage(), Some(LessonStage::Playing(0)));
}

/// The requests of the switch or of the menu that a click on `target` leads to.
fn requests_behind(model: &Model, target: &ClickTarget) -> Vec<Request> {
    let view = model.runs.cluster_view(0);
    let mut actions = Vec::new();
    if let ClickTarget::Switch(stores) = target {
        actions.extend(toggle_stores(view, stores, model.choices.lang));
    } else if let ClickTarget::Entity(entity) = target {
        actions =
            top_actions(view, Some(*entity), model.choices.allowed_actions, model.choices.lang);
    }
    actions.into_iter().flat_map(|action| action.requests).collect()
}

/// Whether the picture has a pointer. If so, its label must cover no other text.
fn has_pointer(model: &mut Model, size: Size) -> bool {
    send(model, ScreenMsg::Resized(size).into());
    let drawing = model.draw_scene(0.0, false).drawing;
    let mut texts = Vec::new();
    for item in &drawing.items {
        if let Shape::Text(text) = &item.shape {
            texts.push(text);
        }
    }
    let is_label = |content: &str| ["Select this", "Flip the switch"].contains(&content);
    let Some(label) = texts.iter().find(|text| is_label(&text.content)) else { return false };
    for other in texts.iter().filter(|text| !is_label(&text.content)) {
        assert!(!other.area().overlaps(label.area()), "it covers “{}”", other.content);
    }
    true
}

#[test]
fn each_click_that_a_lesson_asks_for_is_pointed_at_once_the_student_has_predicted() {
    let sizes = [Size::new(911, 564), Size::new(364, 338)];
    let mut click_count = 0;
    for id in library::LESSONS {
        if library::load(id).expect("it is listed").input_mode != InputMode::Clicks {
            continue;
        }
        let mut model = opened(&format!("?lesson={id}"), "");
        while let Some(stage @ (LessonStage::Before(index) | LessonStage::After(index))) =
            model.state().lesson_stage()
        {
            let step = model.runs.run().scenario().steps[index].clone();
            if step.prediction.is_some() || stage == LessonStage::After(index) {
                assert!(!has_pointer(&mut model, sizes[0]), "{id}: {stage:?}");
            }
            send(&mut model, LessonMsg::Predict(0).into());
            if let (LessonStage::Before(_), Some(request)) = (stage, step.student_request()) {
                let target =
                    model.state().lesson_click_target().expect("the step asks for a click");
                assert!(requests_behind(&model, &target).contains(request), "{id}: {target}");
                for size in sizes {
                    assert!(has_pointer(&mut model, size), "{id}: {target} at {size:?}");
                }
                click_count += 1;
            }
            send(&mut model, LessonMsg::Continue.into());
            if model.state().is_lesson_step_playing() {
                send(&mut model, LessonMsg::Continue.into());
            }
            until(&mut model, |model| {
                model.state().is_between_lesson_steps() || model.state().is_in_task()
            });
        }
    }
    assert_eq!(click_count, 11);
}

#[test]
fn each_step_and_the_task_begin_in_their_own_view_whatever_the_student_chose_before() {
    let scenes_after = |choices: &[ViewMsg]| {
        let mut model = opened("?lesson=majority", "");
        let mut scenes = Vec::new();
        for step in 1..=4 {
            assert_eq!(model.state().lesson_stage(), Some(LessonStage::Before(step)));
            lesson(&mut model, LessonMsg::Predict(0));
            lesson(&mut model, LessonMsg::Continue);
            for choice in choices {
                model.handle_view(choice.clone());
            }
            lesson(&mut model, LessonMsg::Continue);
            let scene = &model.shown.focus().scene;
            scenes.push((scene.zoom, scene.layers));
        }
        assert!(model.state().is_in_task());
        scenes
    };

    let choices = [ViewMsg::OneRegion, ViewMsg::ToggleLayer(Layer::Caches)];
    assert_eq!(scenes_after(&choices), scenes_after(&[]));
}

#[test]
fn a_late_click_on_skip_leaves_the_steps_result_on_the_screen() {
    let mut model = opened("?lesson=unsafe-recovery", "");
    lesson(&mut model, LessonMsg::Predict(0));
    lesson(&mut model, LessonMsg::Continue);
    lesson(&mut model, LessonMsg::SkipToResult);
    until(&mut model, |model| model.state().is_between_lesson_steps());
    let stage = model.state().lesson_stage();
    assert!(matches!(stage, Some(LessonStage::After(_))), "{stage:?}");

    lesson(&mut model, LessonMsg::SkipToResult);

    assert_eq!(model.state().lesson_stage(), stage);
}

#[test]
fn a_wait_reports_its_end_and_the_tasks_clock_runs_on() {
    let mut model = at_task("unsafe-recovery");
    let scenario = model.runs.run().scenario().clone();
    let solution = &scenario.steps[scenario.solution_step().expect("it has one")].lines;
    // The last line waits until the table is writable, which a student need not know to do.
    for line in &solution[..solution.len() - 1] {
        tick_all(&mut model);
        type_line(&mut model, &line.request.to_string());
        until(&mut model, |model| {
            model.runs.run().is_idle() && model.choices.console.pending_wait.is_none()
        });
    }

    assert!(last_answer(&model).starts_with("The wait ended at "), "{}", last_answer(&model));
    let entries = model.choices.console.entries.iter();
    assert_eq!(entries.filter(|entry| entry.line == "wait until recovery finished").count(), 1);
    assert!(!model.state().attempt().expect("the task has begun").is_met());
    until(&mut model, |model| model.state().is_solved());
}

#[test]
fn a_solved_task_stays_solved_after_an_experiment() {
    let mut model = at_task("cluster-parts");
    assert!(!model.state().was_task_solved());
    solve(&mut model);

    type_line(&mut model, "tiup cluster stop regionscope -N pd-1:2379");
    until(&mut model, |model| model.state().attempt().is_some_and(|attempt| attempt.is_lost()));

    assert!(model.state().was_task_solved());
}

#[test]
fn the_console_goes_on_from_the_steps_into_the_task_without_a_divider() {
    let mut model = opened("?lesson=scale-in", "");
    type_line(&mut model, "pd-ctl store");
    lesson(&mut model, LessonMsg::ToTask);
    assert!(model.choices.console.entries.first().is_some_and(|entry| !entry.is_last_of_run));
}

#[test]
fn one_click_restores_the_links_of_an_isolated_store_with_one_command() {
    let model = at_task("elections");
    let scenario = model.runs.run().scenario();
    let solution = &scenario.steps[scenario.solution_step().expect("it has one")];

    let actions = top_actions(
        model.runs.cluster_view(0),
        None,
        model.choices.allowed_actions,
        model.choices.lang,
    );

    let restore = actions.iter().find(|action| action.label == "Restore the cut links");
    assert_eq!(restore.expect("a store is cut off").requests, [solution.lines[0].request.clone()]);
}

#[test]
fn the_console_names_the_stores_that_a_start_on_empty_disks_has_registered() {
    let mut model = at_task("unsafe-recovery");
    let old_count = model.runs.run().clusters()[0].cluster.stores().count();

    type_line(&mut model, "tiup cluster start regionscope -R tikv");

    let note = model.choices.console.entries.last().and_then(|entry| entry.note.clone());
    assert_eq!(model.runs.run().clusters()[0].cluster.stores().count(), old_count + 2);
    assert!(note.as_ref().is_some_and(|note| note.contains("2 new stores")), "{note:?}");
}

#[test]
fn a_step_about_the_charts_folds_the_console_unless_it_asks_for_a_command() {
    let mut model = opened("?lesson=first-five-minutes", "");
    let mut fold_count = 0;
    while let Some(stage @ (LessonStage::Before(_) | LessonStage::After(_))) =
        model.state().lesson_stage()
    {
        let was_open = model.choices.drawer.tab.is_some();
        send(&mut model, LessonMsg::Predict(0).into());
        send(&mut model, LessonMsg::Continue.into());
        if model.state().is_lesson_step_playing() {
            send(&mut model, LessonMsg::Continue.into());
        }
        until(&mut model, |model| {
            model.state().is_between_lesson_steps() || model.state().is_in_task()
        });

        if let Some(LessonStage::Before(index)) = model.state().lesson_stage() {
            let has_command = model.runs.run().scenario().steps[index].student_request().is_some();
            assert_eq!(
                model.choices.drawer.tab.is_some(),
                was_open && has_command,
                "after {stage:?}"
            );
            fold_count += usize::from(was_open && !has_command);
        }
    }
    assert!(fold_count > 0);
}

#[test]
fn a_task_keeps_the_counts_that_its_steps_have_shown() {
    assert!(at_task("rolling-restart").shown.focus().scene.layers.has(Layer::Counts));
}

#[test]
fn a_goal_about_all_regions_is_not_counted_in_those_of_the_tables() {
    let model = at_task("convergence");
    let replicas = ReplicasByTable::from_view(model.runs.cluster_view(0));

    assert_eq!(replicas.progress(&scenario::Condition::DeadPeers { at_least: 1 }), None);
}
