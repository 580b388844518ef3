//! The steps of the incident: one at a time, or all.

use scenario::Step;
use yew::{Callback, Html, classes, html};

use super::sends;
use super::with_code;
use crate::model::exercise::turn_start;
use crate::model::{Model, Msg};

pub(crate) fn steps(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    html! {
        <nav class="steps" aria-label={lang.text("steps")}>
            if model.has_steps() {
                <div class="course">
                    <ol>{ chips(model, false, send) }</ol>
                    <button type="button" data-testid="play-all"
                        onclick={sends(send, Msg::PlayAll)}>{ lang.text("play-all") }</button>
                </div>
            }
            { caption(model) }
            // In the exercise it is beside the goals.
            if !model.is_in_exercise() {
                { to_try(model, send) }
            }
        </nav>
    }
}

pub(super) fn next_button(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, run) = (model.lang, model.runs.on_screen().run());
    let is_over = model.next_done().or_else(|| run.next_step()).is_none();
    let word = lang.text(match is_over {
        false if model.is_opening() => "steps-begin",
        true if run.is_idle() => "steps-done",
        true | false => "next-step",
    });
    html! {
        // Not disabled at the end: the focus would be lost.
        <button type="button" class="primary next-step" data-testid="next-step"
            aria-disabled={is_over.to_string()} onclick={sends(send, Msg::Step(None))}>
            { word }
        </button>
    }
}

/// The buttons of the steps that are offered, or of those that are taken in turn.
pub(super) fn chips(model: &Model, offered: bool, send: &Callback<Msg>) -> Html {
    let steps = model.runs.on_screen().run().scenario().steps.iter().enumerate();
    let steps = steps.filter(|(_, step)| step.optional == offered);
    steps.map(|(index, step)| chip(model, index, step, send)).collect()
}

fn to_try(model: &Model, send: &Callback<Msg>) -> Html {
    let run = model.runs.on_screen().run();
    if turn_start(run).is_none() || run.scenario().steps.iter().all(|step| !step.optional) {
        return Html::default();
    }
    html! {
        <details class="to-try" open=true data-testid="to-try">
            <summary>{ model.lang.text("steps-to-try") }</summary>
            <ul>{ chips(model, true, send) }</ul>
        </details>
    }
}

fn caption(model: &Model) -> Html {
    let (lang, steps) = (model.lang, &model.runs.on_screen().run().scenario().steps);
    let is_solved = model.attempt().is_some_and(|attempt| attempt.is_solved());
    let (title, text) = match model.explained_step().and_then(|step| steps.get(step)) {
        // What the step says was true before.
        Some(_) if is_solved => (lang.text("exercise-reached"), ""),
        Some(step) if step.has_title() => (step.title.get(lang), step.text.get(lang)),
        Some(step) => ("", step.text.get(lang)),
        None => return Html::default(),
    };
    html! {
        <p class="caption" aria-live="polite">
            <strong>{ title }</strong>{ " " }{ with_code(text) }
        </p>
    }
}

/// The button of a step: a number, or a name where it is offered.
fn chip(model: &Model, index: usize, step: &Step, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let run = model.runs.on_screen().run();
    let (is_done, is_current) = (run.is_done(index), model.explained_step() == Some(index));
    let class = classes!(
        "step",
        is_done.then_some("done"),
        is_current.then_some("current"),
        step.optional.then_some("optional"),
    );
    let outcome = step.outcome().filter(|_| step.optional);
    // A step can only be taken in its turn. One that is done shows its moment again.
    let may = step.optional || is_done || run.next_step() == Some(index);
    let sign = match (is_done && !is_current, step.optional) {
        (true, _) => "✓".to_owned(),
        (false, true) => "▸".to_owned(),
        (false, false) => (index + 1).to_string(),
    };
    html! {
        <li key={index}>
            <button type="button" {class} aria-disabled={(!may).to_string()}
                aria-current={is_current.then_some("step")}
                title={format!("{}\n{}", step.title.get(lang),
                    step.text.get(lang))}
                data-testid={format!("step-{index}")}
                onclick={may.then(|| sends(send, Msg::Step(Some(index))))}>
                <span class="sign" aria-hidden="true">{ sign }</span>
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
