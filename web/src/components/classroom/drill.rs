//! The panel of an on-call drill, and the terminal that takes the place of the picture.

use course::{Debrief, Score};
use text::text;
use view::words::clock::minutes;
use yew::{Callback, Html, classes, html};

use super::progress::learner;
use super::{all_lessons, glossary, has_site, problem};
use crate::components::exercise::{hand_in, harms, hint_button, hints};
use crate::components::instruments::console;
use crate::components::side::log_panel;
use crate::components::time_bar::clock_bar;
use crate::components::{sends, with_code};
use crate::model::classroom::drill::{DrillMsg, OnCall};
use crate::model::classroom::lesson::STAGE;
use crate::model::{Model, Msg};

/// The symptom, and then the work or the debrief.
pub(super) fn panel(model: &Model, on_call: &OnCall, send: &Callback<Msg>) -> Html {
    let (lang, seed) = (model.lang, on_call.drill.seed);
    let Some(exercise) = &on_call.drill.scenario.exercise else { return Html::default() };
    html! {
        <aside class="lesson drill" aria-labelledby="course-title" data-testid="lesson">
            <p class="kicker">{ text!(lang, "oncall-place", seed) }</p>
            <h1 id="course-title" tabindex="-1">{ with_code(exercise.title.get(lang)) }</h1>
            { problem(model, send) }
            <div id={STAGE} class="stage" tabindex="-1">
                if let Some(debrief) = &on_call.debrief {
                    { self::debrief(model, debrief, send) }
                } else {
                    <p>{ with_code(exercise.text.get(lang)) }</p>
                    { work(model, on_call, send) }
                }
            </div>
            <footer>
                { learner(model, send) }
                <button type="button" class="screen-link" data-testid="restart-drill"
                    onclick={sends(send, DrillMsg::Restart.into())}>
                    { lang.text("oncall-restart") }
                </button>
                { glossary(model) }
                { all_lessons(model) }
            </footer>
        </aside>
    }
}

fn work(model: &Model, on_call: &OnCall, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let Some(attempt) = model.attempt() else {
        return html! { <p class="mute">{ lang.text("replaying") }</p> };
    };
    // The goals would name the cause, so there is only one state for all of them.
    let (class, key) = match (attempt.is_solved(), attempt.met.iter().all(|met| *met)) {
        (true, _) => ("met", "oncall-resolved"),
        (false, true) if attempt.is_met() => ("open", "lesson-holding"),
        (false, true) => ("bad", "oncall-harmed"),
        (false, false) => ("bad", "oncall-firing"),
    };
    let finish = if attempt.is_solved() { "oncall-finish" } else { "oncall-give-up" };
    let is_ready = attempt.is_solved() && on_call.named.is_some();
    let next = match (attempt.is_solved(), on_call.named.is_some()) {
        (false, false) => "oncall-next-both",
        (false, true) => "oncall-next-repair",
        (true, false) => "oncall-next-name",
        (true, true) => "oncall-next-debrief",
    };
    html! {
        <>
            <div class="turn">
                <ul>{ harms(model, &attempt) }</ul>
                if !attempt.is_solved() {
                    <p class="mute">{ with_code(lang.text("oncall-how")) }</p>
                }
                { hints(model, &attempt) }
            </div>
            <fieldset class="causes-named">
                <legend>{ lang.text("oncall-cause") }</legend>
                { for on_call.causes.iter().map(|(id, title)| html! {
                    <label>
                        <input type="radio" name="cause" value={*id}
                            checked={on_call.named == Some(id)}
                            onchange={sends(send, DrillMsg::Name(id).into())} />
                        <span>{ with_code(title.get(lang)) }</span>
                    </label>
                }) }
            </fieldset>
            <div class="in-sight">
                <div role="status">
                    <p class={classes!("alarm", class)} data-testid="alarm">{ lang.text(key) }</p>
                    <p class="what-next">{ lang.text(next) }</p>
                </div>
                <div class="button-row">
                    { hint_button(model, &attempt, send) }
                    <button type="button" class={classes!(is_ready.then_some("primary"))}
                        data-testid="finish-drill" onclick={sends(send, DrillMsg::Finish.into())}>
                        { lang.text(finish) }
                    </button>
                </div>
            </div>
        </>
    }
}

fn debrief(model: &Model, debrief: &Debrief, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let row = |key: &'static str, cell: &dyn Fn(&Score) -> String| {
        html! {
            <tr>
                <th scope="row">{ lang.text(key) }</th>
                <td>{ cell(&debrief.own) }</td><td>{ cell(&debrief.known) }</td>
            </tr>
        }
    };
    let yes =
        |score: &Score| lang.text(if score.is_solved { "oncall-yes" } else { "oncall-no" }).into();
    let next = course::drill::other_than(&model.run().scenario().id, model.classroom.memory.seed);
    let named = if debrief.is_named { "oncall-named" } else { "oncall-not-named" };
    html! {
        <>
            <p class={classes!("answered", debrief.is_named.then_some("met"))}
                data-testid="debrief">
                <b aria-hidden="true">{ if debrief.is_named { "✓" } else { "✗" } }</b>
                <strong>{ lang.text(named) }</strong>{ " " }{ with_code(debrief.cause.get(lang)) }
            </p>
            <p>{ with_code(debrief.explanation.get(lang)) }</p>
            <table class="scores">
                <thead>
                    <tr>
                        <td></td>
                        <th scope="col">{ lang.text("oncall-you") }</th>
                        <th scope="col">{ lang.text("oncall-known") }</th>
                    </tr>
                </thead>
                <tbody>
                    { row("oncall-repaired", &yes) }
                    { row("oncall-downtime", &|score| minutes(score.downtime_ms)) }
                    { row("oncall-lost", &|score| score.lost_writes.to_string()) }
                    { row("oncall-commands", &|score| score.commands.to_string()) }
                    { row("oncall-time", &|score| minutes(score.elapsed_ms)) }
                </tbody>
            </table>
            <h2>{ lang.text("oncall-known") }</h2>
            <p>{ with_code(debrief.solution_text.get(lang)) }</p>
            <pre>{ debrief.solution.join("\n") }</pre>
            { hand_in(model, send) }
            if has_site(model) {
                <div class="in-sight">
                    <a class="go-on" href={format!("?drill={next}")}>
                        { lang.text("oncall-next") }
                    </a>
                </div>
            }
        </>
    }
}

/// What an operator on call has: the tools, the logs and a clock.
pub(in crate::components) fn terminal(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <main class="terminal" data-testid="terminal">
            <h2 class="unseen">{ model.lang.text("instruments") }</h2>
            if !model.runs.shown.is_replaying() { { log_panel(model, send) } }
            <div class="terminal-console">{ console(model, send) }</div>
            { clock_bar(model, send) }
        </main>
    }
}
