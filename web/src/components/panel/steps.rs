//! The lab's Steps tab, and the button that plays the next step. Numbered steps are played in
//! order. Optional steps, such as cures, and the exercise are offered afterwards.

use scenario::Step;
use text::text;
use view::words::clock::format_minutes;
use yew::{Callback, Html, classes, html};

use super::exercise::{exercise_task, exercise_title, solutions};
use super::just_happened::divergence_row;
use crate::components::withdrawn::cure_warning;
use crate::components::{send_on_event, with_inline_code};
use page_model::Model;
use page_model::choices::exercise::{ExerciseMsg, moment_to_go_back_to, turn_start};
use page_model::choices::screen::LayoutMode;
use page_model::choices::tour::TourMsg;
use page_model::messages::{GuideMsg, Msg};

/// A step's text is folded after the sentence that reaches this length. It is in bytes, because a
/// Chinese character (three bytes) says about as much as three letters.
const LEAD_LENGTH: usize = 100;

/// The scenario's text, its steps and its cures. The exercise folds the steps away.
pub(super) fn steps_tab(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let shows_exercise = model.state().has_exercise_in_panel();
    let has_exercise = model.state().exercise_start().is_some();
    html! {
        <div class="steps">
            { opening_text(model) }
            if shows_exercise {
                { exercise_title(model) }
                { exercise_task(model, send) }
            } else if model.runs.has_steps() {
                { numbered_steps(model, send) }
            }
            if has_exercise { { solutions(model, send) } } else { { optional_steps(model, send) } }
            if model.runs.has_steps() && shows_exercise {
                <details class="to-try">
                    <summary>{ lang.text("steps") }</summary>
                    { numbered_steps(model, send) }
                    { play_all_button(model, send) }
                </details>
            }
            if !shows_exercise {
                <div class="button-row">
                    if has_exercise {
                        <button type="button" data-testid="open-exercise"
                            onclick={send_on_event(send, Msg::Exercise(ExerciseMsg::Open))}>
                            { lang.text("exercise-open") }
                        </button>
                    }
                    if model.runs.has_steps() { { play_all_button(model, send) } }
                </div>
                if has_exercise && let Some(start) = moment_to_go_back_to(model.runs.run()) {
                    <p class="mute" data-testid="exercise-goes-back">
                        { text!(lang, "exercise-goes-back", time = format_minutes(start.0)) }
                    </p>
                }
            }
        </div>
    }
}

/// The scenario's opening text, until the run starts. That of a user's own scenario stays, because
/// it may state a limit, such as that the scenario holds only a sample of a real cluster.
pub(super) fn opening_text(model: &Model) -> Html {
    let is_shown = model.runs.is_paused_at_start() || model.state().custom_title().is_some();
    let opening = model.runs.run().scenario().opening.get(model.choices.lang);
    html! {
        if is_shown && !opening.is_empty() {
            <p class="scenario-opening" data-testid="opening">{ opening }</p>
        }
    }
}

fn play_all_button(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" data-testid="play-all" onclick={send_on_event(send, Msg::PlayAll)}>
            { model.choices.lang.text("play-all") }
        </button>
    }
}

/// Whether [`next_step_button`] is the filled button, in place of the action bar's own.
pub(crate) fn has_next_step_button(model: &Model) -> bool {
    let is_playground_or_lab =
        matches!(model.choices.mode, LayoutMode::Playground | LayoutMode::Lab);
    // An exercise on a single cluster needs no such button: it is the student's turn.
    let is_exercise = model.runs.frame.clusters.len() == 1 && model.state().shows_exercise();
    model.runs.has_steps()
        && is_playground_or_lab
        && !is_exercise
        && !model.runs.is_told_story()
        && !model.shown.focus().is_looking_back
}

/// The button that plays the next step. Its label also says when the steps begin or are done. After
/// them it leads on, as the same element, so that it keeps the keyboard's focus.
pub(crate) fn next_step_button(model: &Model, send: &Callback<Msg>) -> Html {
    let run = model.runs.on_screen().run();
    // The steps are over when there is neither one to play again nor one that has not started.
    let is_over = model.runs.next_played_step().is_none() && run.next_step().is_none();
    if is_over
        && run.is_idle()
        && let Some((label, msg)) = button_after_steps(model)
    {
        return html! {
            <button type="button" class="primary next-step" data-testid="next-step"
                onclick={send_on_event(send, msg)}>
                { label }
            </button>
        };
    }

    let label_key = if !is_over && model.runs.is_paused_at_start() {
        "steps-begin"
    } else if is_over && model.state().shows_exercise() {
        // Beside open goals, "All steps are complete" would read as if they were met.
        "site-exercise"
    } else if is_over && run.is_idle() {
        // The last step has not only started, but also finished its commands.
        "steps-done"
    } else {
        "next-step"
    };
    let label = model.choices.lang.text(label_key);
    html! {
        // At the end the button is only `aria-disabled`. With `disabled`, it would lose the focus.
        <button type="button" class="primary next-step" data-testid="next-step"
            aria-disabled={is_over.to_string()} onclick={send_on_event(send, Msg::PlayStep(None))}>
            { label }
        </button>
    }
}

/// The label and the message of the filled button after the last step. It leads back to the tour,
/// continues the visitor's own action, or opens the exercise.
fn button_after_steps(model: &Model) -> Option<(String, Msg)> {
    let lang = model.choices.lang;
    if model.state().saved_tour_run().is_some() {
        return Some((lang.text("tour-return").to_owned(), TourMsg::Return.into()));
    }
    if let Some(suggested) = model.shown.filled_button(model.state()) {
        let click = GuideMsg::ClickFilledButton(suggested.label.clone());
        return Some((suggested.label, Msg::Guide(click)));
    }
    if model.state().can_open_exercise() {
        return Some((lang.text("exercise-open").to_owned(), Msg::Exercise(ExerciseMsg::Open)));
    }
    None
}

/// The numbered steps, with the current one's text, and the place where the releases diverge.
fn numbered_steps(model: &Model, send: &Callback<Msg>) -> Html {
    let session = model.runs.on_screen();
    let run = session.run();
    let diverged_at = session.divergence().map(|place| place.began_at);
    // A difference after the last step comes from what the visitor did.
    let in_story = diverged_at.filter(|at| run.story_end().is_none_or(|end| *at <= end));
    let diverging_step = in_story.and_then(|at| run.step_at(at));
    // A step's text can give the exercise's solution away, and an action can make it untrue.
    let explained = if model.state().has_exercise_in_panel() || model.state().is_scenario_altered()
    {
        None
    } else {
        model.runs.explained_step()
    };

    let steps = run.scenario().steps.iter().enumerate().filter(|(_, step)| !step.optional);
    html! {
        <ol aria-label={model.choices.lang.text("steps")}>
            { for steps.map(|(index, step)| html! {
                <li key={index}>
                    { step_button(model, index, step, send) }
                    <div aria-live="polite">
                        if explained == Some(index) { { step_text(model, step) } }
                    </div>
                    if diverging_step == Some(index) {
                        { divergence_row(model, send) }
                    }
                </li>
            }) }
        </ol>
    }
}

/// The buttons of the optional steps. In an exercise, its verdict has the played one's text.
pub(super) fn cure_list(model: &Model, send: &Callback<Msg>) -> Html {
    let explained = if model.state().is_in_exercise() { None } else { model.runs.explained_step() };
    let steps = model.runs.on_screen().run().scenario().steps.iter().enumerate();
    html! {
        <ul>
            { for steps.filter(|(_, step)| step.optional).map(|(index, step)| html! {
                <li key={index}>
                    { step_button(model, index, step, send) }
                    { for cure_warning(model, index) }
                    if explained == Some(index) { { step_text(model, step) } }
                </li>
            }) }
        </ul>
    }
}

/// The optional steps, once the run has reached the visitor's turn. They begin folded, unless the
/// scenario has no other steps.
fn optional_steps(model: &Model, send: &Callback<Msg>) -> Html {
    let run = model.runs.on_screen().run();
    if turn_start(run).is_none() || run.scenario().steps.iter().all(|step| !step.optional) {
        return Html::default();
    }
    html! {
        <details class="to-try" open={!model.runs.has_steps()} data-testid="to-try">
            <summary>{ model.choices.lang.text("steps-to-try") }</summary>
            { cure_list(model, send) }
        </details>
    }
}

/// The first sentences of a step's text, and a fold with the others.
fn step_text(model: &Model, step: &Step) -> Html {
    let (lead, rest) = split_after_lead(step.text.get(model.choices.lang));
    html! {
        <div class="caption">
            <p>{ with_inline_code(lead) }</p>
            if !rest.is_empty() {
                <details class="details-fold">
                    <summary>{ model.choices.lang.text("guide-more") }</summary>
                    <p>{ with_inline_code(rest) }</p>
                </details>
            }
        </div>
    }
}

/// Splits `text` at the first end of a sentence after [`LEAD_LENGTH`], outside of backquotes.
fn split_after_lead(text: &str) -> (&str, &str) {
    for (start, stop) in text.match_indices(['.', '。']) {
        let (lead, rest) = text.split_at(start + stop.len());
        let ends_sentence = stop == "。" || rest.starts_with(char::is_whitespace);
        let is_in_code = lead.matches('`').count() % 2 == 1;
        if lead.len() >= LEAD_LENGTH && ends_sentence && !is_in_code {
            return (lead, rest.trim_start());
        }
    }
    (text, "")
}

/// A step's button, marked with its number unless it is optional.
fn step_button(model: &Model, index: usize, step: &Step, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let run = model.runs.on_screen().run();
    let is_done = run.is_step_done(index);
    // Once the visitor has acted, a step's title may no longer describe the cluster.
    let is_current =
        model.runs.explained_step() == Some(index) && model.runs.step_before_actions().is_none();
    let class = classes!(
        "step",
        is_done.then_some("done"),
        is_current.then_some("current"),
        step.optional.then_some("optional"),
    );
    // An optional step, such as a cure, says in advance how it ends. A withdrawn one must not
    // promise success.
    let is_withdrawn = model.runs.on_screen().withdrawals.cure(index).is_some();
    let outcome = if step.optional && !is_withdrawn { step.outcome() } else { None };
    // A numbered step can be played only when it is the next one. A finished step stays enabled,
    // because a click on it goes back to the moment when it was played.
    let is_enabled = step.optional || is_done || run.next_step() == Some(index);
    // Steps are counted as in their story, which leaves the setup out.
    let number = index.checked_sub(run.scenario().setup_steps().len()).map(|before| before + 1);
    let title = if number.is_some() { step.title.get(lang) } else { lang.text("steps-setup") };
    html! {
        <button type="button" {class} aria-disabled={(!is_enabled).to_string()}
            aria-current={is_current.then_some("step")} data-testid={format!("step-{index}")}
            onclick={is_enabled.then(|| send_on_event(send, Msg::PlayStep(Some(index))))}>
            if !step.optional { <span class="sign" aria-hidden="true">{ for number }</span> }
            <span>
                { with_inline_code(title) }
                if let Some((_, outcome)) = outcome { <small>{ outcome.get(lang) }</small> }
            </span>
        </button>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_folded_only_between_sentences() {
        let long = "word ".repeat(LEAD_LENGTH / 5);
        for (lead, rest) in [
            ("Short. Also short.".to_owned(), ""),
            (format!("{long}in 8.5.2, run `jq . file` now."), " Then wait."),
            (format!("{long}第一句。"), "第二句。"),
        ] {
            assert_eq!(split_after_lead(&format!("{lead}{rest}")), (&*lead, rest.trim_start()));
        }
    }
}
