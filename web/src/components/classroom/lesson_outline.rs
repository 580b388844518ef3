//! The student's progress through a lesson, and the menu with all of its steps.

use figure::page_parts::action_bar::tour_progress;
use yew::{Callback, Html, html};

use super::glossary_button;
use super::lesson_step::{new_terms, step_title};
use crate::components::links::all_lessons_link;
use crate::components::panel::exercise::reality_fold;
use crate::components::{send_from_dropdown, with_inline_code};
use page_model::Model;
use page_model::choices::classroom::lesson::{LessonMsg, LessonStage, lesson_steps, result_of};
use page_model::choices::screen::LayoutMode;
use page_model::messages::Msg;

/// A dash for each step and for the task, beside the menu of steps. That menu also restarts or
/// leaves the lesson.
pub(super) fn outline(model: &Model, stage: LessonStage, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let scenario = model.runs.run().scenario();
    let current = match stage {
        LessonStage::Before(index) | LessonStage::Playing(index) | LessonStage::After(index) => {
            index
        }
        LessonStage::Loading => 0,
        // Past every step, so that all are listed as finished.
        LessonStage::Task | LessonStage::End => usize::MAX,
    };
    // Steps that only set the cluster up are not listed.
    let listed = || lesson_steps(scenario).filter(|(_, step)| !step.is_setup());
    let finished_count = listed().filter(|(index, _)| *index < current).count();
    let count = listed().count() + usize::from(scenario.exercise.is_some());
    let item = |index: usize| {
        if index < current {
            return finished_step(model, index);
        }
        let aria_current = (index == current).then_some("step");
        html! { <li aria-current={aria_current}>{ step_title(model, index) }</li> }
    };
    html! {
        <div class="outline">
            if count > 1 { { tour_progress(finished_count.min(count - 1), count, lang) } }
            <details class="dropdown">
                <summary data-testid="lesson-steps">{ lang.text("tab-steps") }</summary>
                <div>
                    <ol>
                        { for listed().map(|(index, _)| item(index)) }
                        if scenario.exercise.is_some() {
                            <li aria-current={(stage == LessonStage::Task).then_some("step")}>
                                { lang.text("site-exercise") }
                            </li>
                        }
                    </ol>
                    <hr />
                    <button type="button" class="screen-link" data-testid="restart-lesson"
                        onclick={send_from_dropdown(send, LessonMsg::Restart.into())}>
                        { lang.text("lesson-restart") }
                    </button>
                    if model.choices.mode != LayoutMode::Embed { { glossary_button(model) } }
                    { all_lessons_link(model) }
                </div>
            </details>
        </div>
    }
}

/// A finished step, which the student can expand to read it again.
fn finished_step(model: &Model, index: usize) -> Html {
    let lang = model.choices.lang;
    let step = &model.runs.run().scenario().steps[index];
    html! {
        <li>
            <details>
                <summary>{ step_title(model, index) }</summary>
                <p>{ with_inline_code(step.text.get(lang)) }</p>
                { new_terms(model, step) }
                { for step.instruction.iter().map(|instruction| html! {
                    <p>{ with_inline_code(instruction.get(lang)) }</p>
                }) }
                { for result_of(step).map(|result| html! {
                    <p>{ with_inline_code(result.get(lang)) }</p>
                }) }
                { reality_fold(model, &step.reality) }
            </details>
        </li>
    }
}
