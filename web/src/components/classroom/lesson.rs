//! A lesson's panel: its head with the progress, the text of the current step or of the task, and
//! at its foot the controls. The lesson's *stage* says which step is current, and whether it is
//! about to play or has played.

use text::text;
use yew::{Callback, Html, classes, html};

use super::cards::lesson_card;
use super::checklist::checklist;
use super::debrief::debrief;
use super::lesson_outline::outline;
use super::lesson_step::{current_step, step_controls, step_title};
use super::problems;
use super::progress::student_line;
use crate::components::links::next_lesson_link;
use crate::components::panel::exercise::{
    exercise_task, exercise_title, hand_in_controls, solutions,
};
use crate::components::panel::exercise_status::{back_to_start_button, exercise_status};
use crate::components::{send_on_event, with_inline_code};
use page_model::Model;
use page_model::choices::classroom::debrief::DebriefState;
use page_model::choices::classroom::lesson::{LessonMsg, LessonStage, LessonState, STAGE_ID};
use page_model::messages::{GuideMsg, Msg};

/// What a stage puts into the three parts of the panel. A phone has the picture after the title.
#[derive(Default)]
struct StageParts {
    title: Html,
    text: Html,
    foot: Html,
}

pub(super) fn lesson_panel(model: &Model, lesson: &LessonState, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let scenario = model.runs.run().scenario();
    let stage = model.state().lesson_stage().expect("a lesson is open");
    let StageParts { title, text, foot } = stage_parts(model, lesson, stage, send);
    html! {
        <aside class="lesson" aria-labelledby="course-title" data-testid="lesson">
            <div class="lesson-head">
                <p class="kicker">{ position_in_course(model, lesson) }</p>
                <h1 id="course-title" tabindex="-1">
                    { with_inline_code(scenario.title.get(lang)) }
                </h1>
                { outline(model, stage, send) }
                <div id={STAGE_ID} class="stage-title" tabindex="-1">{ title }</div>
            </div>
            // The key lets each stage begin at the top of its text, with its folds closed.
            <div key={format!("{stage:?} {}", lesson.debrief.is_some())} class="stage" tabindex="0"
                data-testid="stage" data-stage={stage_name(stage)}>
                { problems(model, send) }
                { super::earlier_run_notice(model) }
                { text }
                { student_line(model, send) }
            </div>
            <div class="panel-foot">
                { foot }
                { phone_controls(model, stage, send) }
                if scenario.exercise.is_some() && stage != LessonStage::Task {
                    <button type="button" class="screen-link" data-testid="to-task"
                        onclick={send_on_event(send, LessonMsg::ToTask.into())}>
                        { lang.text("lesson-to-task") }
                    </button>
                }
            </div>
        </aside>
    }
}

/// A note while the lesson loads, the current step, the task, or the ending with the command card.
fn stage_parts(
    model: &Model,
    lesson: &LessonState,
    stage: LessonStage,
    send: &Callback<Msg>,
) -> StageParts {
    let lang = model.choices.lang;
    match stage {
        LessonStage::Loading => StageParts {
            text: html! { <p class="mute">{ lang.text("replaying") }</p> },
            ..StageParts::default()
        },
        LessonStage::Before(index) | LessonStage::Playing(index) | LessonStage::After(index) => {
            let step = &model.runs.run().scenario().steps[index];
            StageParts {
                title: html! { if !step.is_setup() { <h2>{ step_title(model, index) }</h2> } },
                text: current_step(model, lesson, index, stage, send),
                foot: step_controls(model, lesson, index, stage, send),
            }
        }
        LessonStage::Task => match &lesson.debrief {
            Some(state) => debrief_parts(model, state, send),
            None => task_parts(model, lesson, send),
        },
        LessonStage::End => StageParts {
            title: html! { <p>{ lang.text("lesson-end") }</p> },
            text: lesson_card(model),
            foot: html! { <div class="act">{ next_lesson_link(model) }</div> },
        },
    }
}

/// The lesson's exercise. While the safety checklist holds an unsafe recovery back, it stands above
/// the task.
fn task_parts(model: &Model, lesson: &LessonState, send: &Callback<Msg>) -> StageParts {
    let shown_checklist = lesson.checklist.filter(|checklist| checklist.has_held_back);
    let is_solved = model
        .state()
        .attempt()
        .is_some_and(|attempt| model.state().is_solved_and_settled(&attempt));
    let hand_in_key =
        if model.state().was_task_solved() { "handin-attempt" } else { "handin-unsolved" };
    let text = html! {
        <>
            if !is_solved { { for shown_checklist.map(|state| checklist(model, state, send)) } }
            { exercise_task(model, send) }
            if is_solved { { lesson_card(model) } }
            if model.state().is_in_exercise() { { solutions(model, send) } }
            if model.state().is_in_exercise() && !is_solved && model.state().can_hand_in() {
                <details class="to-try">
                    <summary>{ model.choices.lang.text(hand_in_key) }</summary>
                    { hand_in_controls(model, send) }
                </details>
            }
        </>
    };
    let cause = cause_question(model, lesson, is_solved, send);
    StageParts { title: exercise_title(model), text, foot: exercise_status(model, cause, send) }
}

/// The debrief, in place of the task.
fn debrief_parts(model: &Model, state: &DebriefState, send: &Callback<Msg>) -> StageParts {
    StageParts {
        title: html! { <h2>{ model.choices.lang.text("lesson-debrief") }</h2> },
        text: html! { <>{ debrief(model, state, send) }{ hand_in_controls(model, send) }</> },
        foot: html! {
            <div class="act">
                if model.state().was_task_solved() { { next_lesson_link(model) } }
                { back_to_start_button(model, send) }
            </div>
        },
    }
}

/// The part of a task that asks for the incident's cause. While the student has yet to name it, as
/// in a drill, this is a dropdown. Once the task is solved, it shows the true cause, and whether
/// the student named it. Empty for a task that does not ask for a cause.
fn cause_question(
    model: &Model,
    lesson: &LessonState,
    is_solved: bool,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    let run = model.runs.run();
    if model.state().activity().is_drill_like_task() {
        return super::drill::cause_picker(
            model,
            &lesson.causes,
            |id| LessonMsg::NameCause(id).into(),
            send,
        );
    }

    // Each cause has the ID of the drill that is about it, and the task names the true one's drill.
    let true_cause = run.scenario().exercise.as_ref().and_then(|task| task.cause_drill.as_deref());
    let Some((id, title)) = lesson.causes.iter().find(|(id, _)| Some(*id) == true_cause) else {
        return Html::default();
    };
    let is_right = run.named_cause() == Some(id);
    let key = if is_right { "lesson-right" } else { "lesson-cause" };
    html! {
        if is_solved {
            <p class={classes!("answered", is_right.then_some("met"))}>
                <b aria-hidden="true">{ if is_right { "✓" } else { "✗" } }</b>
                <strong>{ lang.text(key) }</strong>{ " " }{ with_inline_code(title.get(lang)) }
            </p>
        }
    }
}

/// Buttons that go to the console and skip time. On a phone, the console and the clock may be out
/// of view.
fn phone_controls(model: &Model, stage: LessonStage, send: &Callback<Msg>) -> Html {
    html! {
        if model.state().has_console() || stage == LessonStage::Task {
            <div class="phone-controls">
                if model.state().has_console() {
                    <button type="button" data-testid="to-console"
                        onclick={send_on_event(send, LessonMsg::ToConsole.into())}>
                        { model.choices.lang.text("console") }
                    </button>
                }
                if stage == LessonStage::Task {
                    <button type="button" data-testid="lesson-skip-time"
                        onclick={send_on_event(send, Msg::Guide(GuideMsg::Skip))}>
                        { model.choices.lang.text("lesson-skip-time") }
                    </button>
                }
            </div>
        }
    }
}

/// The value of the `data-stage` attribute.
fn stage_name(stage: LessonStage) -> &'static str {
    match stage {
        LessonStage::Loading => "loading",
        LessonStage::Before(_) => "before",
        LessonStage::Playing(_) => "playing",
        LessonStage::After(_) => "after",
        LessonStage::Task => "task",
        LessonStage::End => "end",
    }
}

/// The line above the title: "Basics · lesson 2" in a course, or else that this is an own lesson.
fn position_in_course(model: &Model, lesson: &LessonState) -> String {
    let lang = model.choices.lang;
    let mut number: usize = 0;
    for part in model.choices.classroom.parts.iter() {
        for entry in &part.lessons {
            number += 1;
            if lesson.is_in_course && lesson.progress_key == entry.id {
                return text!(lang, "lesson-place", part = part.title.get(lang), number);
            }
        }
    }
    lang.text("lesson-own").to_owned()
}
