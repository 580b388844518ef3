//! The buttons that play an incident's steps. Numbered steps are played in order. Optional steps,
//! such as cures, are offered afterwards for the visitor to try.

use scenario::Step;
use yew::{Callback, Html, classes, html};

use super::send_on_event;
use super::with_inline_code;
use crate::model::exercise::turn_start;
use crate::model::tour::TourMsg;
use crate::model::{Model, Msg};

/// The numbered steps with "Play all", the current step's caption, and the optional steps.
pub(crate) fn step_navigation(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    html! {
        <nav class="steps" aria-label={lang.text("steps")}>
            if model.has_steps() {
                <div class="course">
                    <ol>{ step_buttons(model, false, send) }</ol>
                    <button type="button" data-testid="play-all"
                        onclick={send_on_event(send, Msg::PlayAll)}>
                        { lang.text("play-all") }
                    </button>
                </div>
            }
            { step_caption(model) }
            // During the exercise, its own panel lists the optional steps.
            if !model.is_in_exercise() {
                { optional_steps(model, send) }
            }
        </nav>
    }
}

/// The button that plays the next step. Its label also says when the steps begin or are done.
/// If the visitor has come from the tour, it then leads back there.
pub(super) fn next_step_button(model: &Model, send: &Callback<Msg>) -> Html {
    let run = model.runs.on_screen().run();
    // The steps are over when there is neither one to play again nor one that has not started.
    let is_over = model.next_played_step().is_none() && run.next_step().is_none();
    if is_over && run.is_idle() && model.saved_tour_run().is_some() {
        return html! {
            <button type="button" class="primary next-step" data-testid="next-step"
                onclick={send_on_event(send, TourMsg::Return.into())}>
                { model.lang.text("tour-return") }
            </button>
        };
    }

    let label_key = if !is_over && model.is_paused_at_start() {
        "steps-begin"
    } else if is_over && run.is_idle() {
        // The last step has not only started, but also finished its commands.
        "steps-done"
    } else {
        "next-step"
    };
    let label = model.lang.text(label_key);
    html! {
        // At the end the button is only `aria-disabled`. With `disabled`, it would lose the focus.
        <button type="button" class="primary next-step" data-testid="next-step"
            aria-disabled={is_over.to_string()} onclick={send_on_event(send, Msg::PlayStep(None))}>
            { label }
        </button>
    }
}

/// The buttons of the optional steps if `optional` is true, and otherwise of the numbered steps.
pub(super) fn step_buttons(model: &Model, optional: bool, send: &Callback<Msg>) -> Html {
    let steps = model.runs.on_screen().run().scenario().steps.iter().enumerate();
    let steps = steps.filter(|(_, step)| step.optional == optional);
    steps.map(|(index, step)| step_button(model, index, step, send)).collect()
}

/// The list of optional steps, once the run has reached the visitor's turn.
fn optional_steps(model: &Model, send: &Callback<Msg>) -> Html {
    let run = model.runs.on_screen().run();
    if turn_start(run).is_none() || run.scenario().steps.iter().all(|step| !step.optional) {
        return Html::default();
    }
    html! {
        <details class="to-try" open=true data-testid="to-try">
            <summary>{ model.lang.text("steps-to-try") }</summary>
            <ul>{ step_buttons(model, true, send) }</ul>
        </details>
    }
}

/// The title and text of the step that is being explained.
fn step_caption(model: &Model) -> Html {
    let lang = model.lang;
    let steps = &model.runs.on_screen().run().scenario().steps;
    let is_solved = model.attempt().is_some_and(|attempt| attempt.is_solved());
    let (title, text) = match model.explained_step().and_then(|step| steps.get(step)) {
        // Once the exercise is solved, the step's text about the broken cluster is out of date.
        Some(_) if is_solved => (lang.text("exercise-reached"), ""),
        Some(step) if step.has_title() => (step.title.get(lang), step.text.get(lang)),
        Some(step) => ("", step.text.get(lang)),
        None => return Html::default(),
    };
    html! {
        <p class="caption" aria-live="polite">
            <strong>{ title }</strong>{ " " }{ with_inline_code(text) }
        </p>
    }
}

/// A step's button, marked with its number, a tick if it is done, or an arrow if it is optional.
fn step_button(model: &Model, index: usize, step: &Step, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let run = model.runs.on_screen().run();
    let is_done = run.is_step_done(index);
    let is_current = model.explained_step() == Some(index);
    let class = classes!(
        "step",
        is_done.then_some("done"),
        is_current.then_some("current"),
        step.optional.then_some("optional"),
    );
    // An optional step, such as a cure, says in advance how it ends.
    let outcome = if step.optional { step.outcome() } else { None };
    // A numbered step can be played only when it is the next one. A finished step stays enabled,
    // because a click on it goes back to the moment when it was played.
    let is_enabled = step.optional || is_done || run.next_step() == Some(index);
    let symbol = if is_done && !is_current {
        "✓".to_owned()
    } else if step.optional {
        "▸".to_owned()
    } else {
        (index + 1).to_string()
    };
    html! {
        <li key={index}>
            <button type="button" {class} aria-disabled={(!is_enabled).to_string()}
                aria-current={is_current.then_some("step")}
                title={format!("{}\n{}", step.title.get(lang),
                    step.text.get(lang))}
                data-testid={format!("step-{index}")}
                onclick={is_enabled.then(|| send_on_event(send, Msg::PlayStep(Some(index))))}>
                <span class="sign" aria-hidden="true">{ symbol }</span>
                <span class="name">
                    { step.title.get(lang) }
                    if let Some((_, outcome)) = outcome {
                        <small>{ outcome.get(lang) }</small>
                    }
                </span>
            </button>
        </li>
    }
}
