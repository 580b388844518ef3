//! A step of a lesson. It may ask the student for a prediction, then for an action, and finally
//! shows its result.

use scenario::Step;
use scenario::story::{InputMode, Prediction};
use text::text;
use view::words::glossary::GLOSSARY;
use yew::{Callback, Html, classes, html};

use super::checklist::checklist;
use crate::components::panel::exercise::reality_fold;
use crate::components::{send_on_event, with_inline_code};
use page_model::Model;
use page_model::choices::classroom::checklist::is_unsafe_recovery;
use page_model::choices::classroom::lesson::{
    LessonMsg, LessonStage, LessonState, PREDICTION_ID, STEP_CONTROLS_ID, lesson_steps, result_of,
};
use page_model::messages::Msg;

/// A step's title, or else its number among the steps that the student sees.
pub(super) fn step_title(model: &Model, index: usize) -> Html {
    let lang = model.choices.lang;
    let scenario = model.runs.run().scenario();
    if scenario.steps[index].has_title() {
        return with_inline_code(scenario.steps[index].title.get(lang));
    }
    let so_far = lesson_steps(scenario).filter(|(other, step)| *other <= index && !step.is_setup());
    text!(lang, "lesson-step", number = so_far.count()).into()
}

/// A fold with the glossary entries of the terms that a step introduces.
pub(super) fn new_terms(model: &Model, step: &Step) -> Html {
    let entries = step.terms.iter().filter_map(|id| GLOSSARY.iter().find(|entry| entry.id == id));
    let terms: Vec<String> = entries.clone().map(|entry| entry.term.to_owned()).collect();
    let lang = model.choices.lang;
    html! {
        if !terms.is_empty() {
            <details class="to-try">
                <summary>
                    { text!(lang, "lesson-new-terms", terms = lang.list(&terms)) }
                </summary>
                <dl class="new-terms">
                    { for entries.map(|entry| html! {
                        <div>
                            <dt>{ entry.term }</dt>{ " " }<dd>{ entry.meaning(lang) }</dd>
                        </div>
                    }) }
                </dl>
            </details>
        }
    }
}

/// The current step. Once it has played, its result replaces its introduction.
pub(super) fn current_step(
    model: &Model,
    lesson: &LessonState,
    index: usize,
    stage: LessonStage,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    let step = &model.runs.run().scenario().steps[index];
    let has_played = stage == LessonStage::After(index);
    let can_predict = stage == LessonStage::Before(index);
    let predicted = lesson.predictions.get(&index).copied();
    let result = if has_played { result_of(step) } else { None };
    let needs_checklist = stage == LessonStage::Before(index)
        && lesson.is_predicted(&model.runs.run().scenario().steps, index)
        && step.student_request().is_some_and(is_unsafe_recovery);
    html! {
        <>
            if !has_played {
                <p>{ with_inline_code(step.text.get(lang)) }</p>
                { new_terms(model, step) }
            }
            if let Some(prediction) = &step.prediction {
                <div class="prediction" id={PREDICTION_ID} role="group" tabindex="-1"
                    aria-labelledby="question">
                    <p class="kicker">{ lang.text("lesson-predict") }</p>
                    <p id="question">{ with_inline_code(prediction.question.get(lang)) }</p>
                    if has_played {
                        { prediction_result(
                            model,
                            prediction,
                            predicted,
                            model.runs.run().right_choice(index),
                        ) }
                    } else {
                        { prediction_choices(model, prediction, predicted, can_predict, send) }
                    }
                </div>
            }
            if let Some(result) = result {
                <p data-testid="step-result">{ with_inline_code(result.get(lang)) }</p>
            }
            if has_played { { reality_fold(model, &step.reality) } }
            if stage == LessonStage::Playing(index) {
                <p class="mute">{ lang.text("lesson-watch") }</p>
            }
            if needs_checklist {
                { for lesson.checklist.map(|state| checklist(model, state, send)) }
            }
        </>
    }
}

/// The student's controls for the current step: continue after it, skip it while it plays, or start
/// it. Starting needs the prediction first, and for an unsafe recovery the ticked checklist.
pub(super) fn step_controls(
    model: &Model,
    lesson: &LessonState,
    index: usize,
    stage: LessonStage,
    send: &Callback<Msg>,
) -> Html {
    let steps = &model.runs.run().scenario().steps;
    let step = &steps[index];
    html! {
        <div id={STEP_CONTROLS_ID} class="act" tabindex="-1">
            if stage == LessonStage::After(index) {
                { continue_button(model, "lesson-continue", send) }
            } else if stage == LessonStage::Playing(index) {
                <button type="button" data-testid="lesson-skip"
                    onclick={send_on_event(send, LessonMsg::SkipToResult.into())}>
                    { model.choices.lang.text("lesson-skip") }
                </button>
            } else if !lesson.is_predicted(steps, index) {
                { secondary_button(model, "lesson-to-prediction", send) }
            } else if lesson.holds_back(step.student_request()) {
                { secondary_button(model, "lesson-to-checklist", send) }
            } else {
                { step_instruction(model, step, send) }
            }
        </div>
    }
}

/// A button for each answer to a prediction. Once the student can no longer choose, only the
/// `predicted` answer remains.
fn prediction_choices(
    model: &Model,
    prediction: &Prediction,
    predicted: Option<usize>,
    can_predict: bool,
    send: &Callback<Msg>,
) -> Html {
    let shown = prediction.choices.iter().enumerate();
    let shown = shown.filter(|(index, _)| can_predict || predicted == Some(*index));
    let buttons = shown.map(|(index, choice)| {
        html! {
            <button type="button" class="choice" key={index} data-testid={format!("choice-{index}")}
                aria-pressed={(predicted == Some(index)).to_string()}
                onclick={send_on_event(send, LessonMsg::Predict(index).into())}>
                { with_inline_code(choice.text.get(model.choices.lang)) }
            </button>
        }
    });
    buttons.collect()
}

/// Compares the student's prediction with what the simulation did. Both are indices of choices.
fn prediction_result(
    model: &Model,
    prediction: &Prediction,
    predicted: Option<usize>,
    actual: Option<usize>,
) -> Html {
    let lang = model.choices.lang;
    let line = |is_right: bool, key: &'static str, choice: usize| {
        // A new tab does not know the prediction, and a tick would suggest that it was right.
        let is_judged = predicted.is_some();
        html! {
            <p class={classes!(is_judged.then_some("answered"), is_right.then_some("met"))}>
                if is_judged { <b aria-hidden="true">{ if is_right { "✓" } else { "✗" } }</b> }
                <strong>{ lang.text(key) }</strong>{ " " }
                { with_inline_code(prediction.choices[choice].text.get(lang)) }
            </p>
        }
    };

    let is_right = predicted == actual;
    let wrong_prediction = if is_right { None } else { predicted };
    let key = if is_right { "lesson-right" } else { "lesson-happened" };
    html! {
        <div data-testid="prediction-result">
            { for wrong_prediction.map(|choice| line(false, "lesson-predicted", choice)) }
            { for actual.map(|choice| line(true, key, choice)) }
        </div>
    }
}

/// Tells the student what to do to play the step, with a button that does it for them. A step
/// without an action of the student's has only Continue.
fn step_instruction(model: &Model, step: &Step, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let (Some(instruction), Some(action)) = (&step.instruction, step.student_request()) else {
        let key = if step.prediction.is_some() { "lesson-find-out" } else { "lesson-continue" };
        return continue_button(model, key, send);
    };

    // If the student has to type the command, show it, unless the instruction already has it in
    // backquotes.
    let instruction = instruction.get(lang);
    let is_typed = model.runs.run().scenario().input_mode == InputMode::Commands;
    let shows_command = is_typed && !instruction.contains('`');
    html! {
        <>
            <p class="kicker">{ lang.text("lesson-try") }</p>
            <p class="instruction">{ with_inline_code(instruction) }</p>
            if shows_command { <pre>{ format!("» {action}") }</pre> }
            { secondary_button(model, "lesson-do-it", send) }
        </>
    }
}

/// The primary button that goes on with the lesson. `key` is the text key of its label.
fn continue_button(model: &Model, key: &'static str, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" class="primary" data-testid="lesson-continue"
            onclick={send_on_event(send, LessonMsg::Continue.into())}>
            { model.choices.lang.text(key) }
        </button>
    }
}

/// Like `continue_button`, but not filled: the student has something better to do.
fn secondary_button(model: &Model, key: &'static str, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" data-testid={key}
            onclick={send_on_event(send, LessonMsg::Continue.into())}>
            { model.choices.lang.text(key) }
        </button>
    }
}
