//! What the student was shown is what is stored, and what a reload shows again.

use course::ProgressStatus;
use view::inspect::Tab;

use super::classroom::{lesson, opened, until, visit};
use super::tab::MemoryArea;
use super::*;
use crate::choices::classroom::debrief::DebriefMsg;
use crate::choices::classroom::drill::DrillMsg;
use crate::choices::classroom::lesson::{LessonMsg, LessonStage};
use crate::choices::classroom::progress::ProgressMsg;
use crate::choices::panel::PanelTab;
use crate::choices::tab_view::TabView;

/// The view of `model`, after it has been written to a tab's storage and read again.
fn stored_view(model: &Model) -> TabView {
    let area = MemoryArea::default();
    model.tab_view().expect("no replay is under way").save(&area);
    TabView::load(&area)
}

/// Loads the course's page with this `query` in the tab of `model`.
pub(super) fn load_course(model: &mut Model, query: &str) -> Model {
    let view = stored_view(model);
    let mut loaded =
        opened("", "").with_restored_runs(&model.runs.journal(&[]), PreviousExit::TabClosed);
    loaded.choices.classroom.stored.help = view.help_with("another-exercise 0 1 false");
    let address =
        Address { page: "https://h/course/".into(), query: query.into(), ..Address::default() };
    send(&mut loaded, Msg::Address(AddressMsg::Open(address)));
    loaded.restore_view(&view);
    replay(&mut loaded);
    loaded
}

#[test]
fn a_lesson_is_recorded_as_solved_while_its_last_wait_still_runs() {
    let mut model = opened("?lesson=cluster-parts", "");
    lesson(&mut model, LessonMsg::ToTask);
    let scenario = model.runs.run().scenario().clone();
    let solution = &scenario.steps[scenario.solution_step().expect("it has a solution")];
    for line in solution.lines.iter().filter(|line| matches!(line.request, Request::Command(_))) {
        type_line(&mut model, &line.request.to_string());
    }

    type_line(&mut model, "wait 30m");
    until(&mut model, |model| {
        model.state().attempt().is_some_and(|attempt| model.state().is_solved_and_settled(&attempt))
    });

    assert!(!model.runs.run().is_idle(), "the wait has not ended");
    assert_eq!(model.choices.classroom.recorded_status(), ProgressStatus::Solved);
}

#[test]
fn a_reload_returns_to_the_shown_moment() {
    let mut model = page();
    send(&mut model, Msg::PlayStep(None));
    for _ in 0..60 {
        frame(&mut model);
    }
    let moment = Millis(model.runs.run().now().0 - 1);

    let effects = model.update(Msg::Seek(SeekTarget::Moment(moment))).effects;

    let [Effect::PersistRuns(journal)] = &effects[..] else { panic!("no save: {effects:?}") };
    let mut reloaded = page().with_restored_runs(journal, PreviousExit::Left);
    reloaded.restore_view(&stored_view(&model));
    replay(&mut reloaded);
    assert_eq!(reloaded.runs.playback.cursor, Some(moment));
}

#[test]
fn a_reload_keeps_a_paused_clock_paused_but_another_drill_runs() {
    let mut model = opened("?ticket=5", "");
    assert!(load_course(&mut model, "?ticket=5").runs.playback.clock.is_playing());

    send(&mut model, Msg::TogglePlay);

    assert!(!load_course(&mut model, "?ticket=5").runs.playback.clock.is_playing());
    assert!(load_course(&mut model, "?ticket=12").runs.playback.clock.is_playing());
}

#[test]
fn a_reload_keeps_the_debrief_as_it_was_judged() {
    let debrief = |model: &Model| {
        let debrief = &model.choices.classroom.debrief()?.result;
        Some(format!("{debrief:?}"))
    };
    let mut model = opened("?ticket=5", "");
    send(&mut model, DebriefMsg::Open.into());
    for _ in 0..5 {
        send(&mut model, TICK);
    }

    let mut reloaded = load_course(&mut model, "?ticket=5");

    assert!(debrief(&model).is_some());
    assert_eq!(debrief(&reloaded), debrief(&model));
    send(&mut reloaded, DrillMsg::Restart.into());
    replay(&mut reloaded);
    assert_eq!(debrief(&load_course(&mut reloaded, "?ticket=5")), None);
}

#[test]
fn each_exercise_of_a_tab_keeps_its_hints_for_its_student() {
    let mut model = opened("?ticket=5", "");
    for _ in 0..2 {
        send(&mut model, Msg::Exercise(ExerciseMsg::Hint));
    }
    visit(&mut model, "?ticket=12", "");
    send(&mut model, Msg::Exercise(ExerciseMsg::Hint));

    for (query, hints) in [("?ticket=5", 2), ("?ticket=12", 1)] {
        assert_eq!(load_course(&mut model, query).choices.exercise.hints_shown, hints, "{query}");
    }

    send(&mut model, ProgressMsg::Select("Next".into()).into());
    replay(&mut model);
    assert_eq!(load_course(&mut model, "?ticket=12").choices.exercise.hints_shown, 0);
}

#[test]
fn a_damaged_line_of_the_view_costs_only_itself() {
    let area = MemoryArea::from_json(r#"{"regionscope.tab-view.1": "look at never\npaused\n"}"#);

    let view = TabView::load(&area);

    assert_eq!((view.cursor, view.is_paused), (None, true));
}

#[test]
fn a_reload_keeps_the_consoles_lines_with_their_answers() {
    let lines = |model: &Model| -> Vec<_> {
        let entries = model.choices.console.entries.iter();
        entries.map(|entry| (entry.kind, entry.line.clone(), entry.text.clone())).collect()
    };
    let mut model = opened("?ticket=5", "");
    for line in ["pd-ctl store", "tiup cluster display regionscope", "done", "stop store 1"] {
        type_line(&mut model, line);
    }

    let reloaded = load_course(&mut model, "?ticket=5");

    assert_eq!(lines(&reloaded).len(), 4);
    assert_eq!(lines(&reloaded), lines(&model));
    assert!(lines(&load_course(&mut model, "?ticket=12")).is_empty());
}

#[test]
fn a_huge_answer_is_not_stored_and_costs_no_other() {
    let mut model = page();
    model.choices.console.refuse("small", "no");
    model.choices.console.refuse("huge", &"x".repeat(1_000_000));

    let entries = stored_view(&model).console.entries;

    assert_eq!(entries.iter().map(|entry| &entry.line).collect::<Vec<_>>(), ["small"]);
}

#[test]
fn a_reload_keeps_the_labs_inspector() {
    let mut model = page();
    model.choices.panel.choose(PanelTab::Inspector(Tab::Story));

    let mut reloaded = page();
    reloaded.restore_view(&stored_view(&model));

    assert_eq!(reloaded.choices.panel.chosen_inspector(), Some(Tab::Story));
}

#[test]
fn a_reload_keeps_the_students_step_and_predictions() {
    let mut model = opened("?lesson=majority", "");
    // Twice, a step is played and read, and the next one is predicted.
    for choice in [1, 0] {
        for msg in [LessonMsg::Continue, LessonMsg::Continue, LessonMsg::Predict(choice)] {
            lesson(&mut model, msg);
        }
    }

    let reloaded = load_course(&mut model, "?lesson=majority");

    assert_eq!(reloaded.state().lesson_stage(), Some(LessonStage::Before(3)));
    let place = reloaded.choices.classroom.lesson().expect("it is open").place();
    assert_eq!(place.predictions, [(2, 1), (3, 0)]);
}

#[test]
fn a_refusal_keeps_its_why_after_a_reload() {
    let mut model = super::time::played_through("pd-9624");
    type_line(&mut model, "start store 2");
    let last_why = |model: &Model| model.choices.console.entries.last()?.why;
    assert!(last_why(&model).is_some());

    let mut reloaded = page().with_restored_runs(&model.runs.journal(&[]), PreviousExit::Left);
    reloaded.restore_view(&stored_view(&model));
    replay(&mut reloaded);

    assert_eq!(last_why(&reloaded), last_why(&model));
}

#[test]
fn the_link_to_an_earlier_version_stays_until_the_student_works_on_the_new_one() {
    let earlier = scenario::revision::load("convergence", 3).expect("it is kept");
    let releases = earlier.releases;
    let mut model = Model::new(earlier, &releases[..1]);
    type_line(&mut model, "pd-ctl store");
    let has_link = |model: &Model| model.choices.classroom.earlier_version_link.is_some();

    for _ in 0..2 {
        model = load_course(&mut model, "?lesson=convergence");
        until(&mut model, |model| !model.wants_frames());
        assert!(has_link(&model));
    }

    type_line(&mut model, "pd-ctl store");
    assert!(!has_link(&load_course(&mut model, "?lesson=convergence")));
}
