//! The panel of an on-call drill, and the terminal that takes the place of the picture.

use yew::{Callback, Html, classes, html};

use super::debrief::debrief;
use super::progress::learner;
use super::{all_lessons, earlier_run, glossary, problem, select};
use crate::components::exercise::{hint_button, hints};
use crate::components::instruments::console;
use crate::components::monitoring::monitoring;
use crate::components::side::log_panel;
use crate::components::time_bar::clock_bar;
use crate::components::{sends, when, with_code};
use crate::model::classroom::drill::{DrillMsg, OnCall, Opening, PARTITION};
use crate::model::classroom::lesson::STAGE;
use crate::model::{Model, Msg};

/// The ticket, and then the work or the debrief.
pub(super) fn panel(model: &Model, on_call: &OnCall, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let Some(exercise) = &on_call.drill.scenario.exercise else { return Html::default() };
    let is_attempted = on_call.debrief.is_some() || model.run().is_repair_begun();
    let restart = if is_attempted { "oncall-restart-counts" } else { "oncall-restart" };
    html! {
        <aside class="lesson drill" aria-labelledby="course-title" data-testid="lesson">
            <p class="kicker">{ on_call.drill.number.name(lang) }</p>
            <h1 id="course-title" tabindex="-1">{ with_code(exercise.title.get(lang)) }</h1>
            { problem(model, send) }
            { earlier_run(model) }
            <div id={STAGE} class="stage" tabindex="-1">
                if let Some((result, review)) = &on_call.debrief {
                    { debrief(model, on_call.drill.number, result, review, send) }
                } else {
                    { opening(model, &on_call.opening) }
                    <p>{ with_code(exercise.text.get(lang)) }</p>
                    <p>{ with_code(lang.text("oncall-means")) }</p>
                    { work(model, on_call, send) }
                }
            </div>
            <footer>
                { learner(model, send) }
                <button type="button" class="screen-link" data-testid="restart-drill"
                    onclick={sends(send, DrillMsg::Restart.into())}>
                    { lang.text(restart) }
                </button>
                { glossary(model) }
                { all_lessons(model) }
            </footer>
        </aside>
    }
}

fn opening(model: &Model, Opening { alerts, pasted }: &Opening) -> Html {
    html! {
        <div class="opening" data-testid="opening">
            if let Some(gravest) = alerts.first() {
                <p>
                    <strong>{ model.lang.text("oncall-alert") }</strong>{ " " }
                    <code>{ *gravest }</code>
                    if 1 < alerts.len() { { format!(" +{}", alerts.len() - 1) } }
                </p>
            }
            if let Some((query, answer)) = pasted {
                <pre>{ format!("» {query}\n{answer}") }</pre>
            }
        </div>
    }
}

fn work(model: &Model, on_call: &OnCall, send: &Callback<Msg>) -> Html {
    let (lang, run) = (model.lang, model.run());
    let Some(attempt) = model.attempt() else {
        return html! { <p class="mute">{ lang.text("replaying") }</p> };
    };
    let (is_solved, is_named) = (attempt.is_solved(), run.named_cause().is_some());
    let (class, state) = if is_solved {
        ("met", "oncall-resolved")
    } else if attempt.is_met() {
        ("open", "lesson-holding")
    } else if attempt.is_lost() || !attempt.met.contains(&false) {
        ("bad", "oncall-harmed")
    } else {
        ("bad", "oncall-firing")
    };
    let has_reason = !is_solved && !attempt.is_met() && run.is_repair_begun();
    let reason = if has_reason { course::flaw_of_repair(run) } else { None };
    let is_over = attempt.is_lost() || is_solved && is_named;
    let next = match (is_over, is_named) {
        (true, _) => "oncall-next-debrief",
        (false, true) if attempt.is_met() => "oncall-next-wait",
        (false, true) if run.named_cause() == Some(PARTITION) => "oncall-no-heal",
        (false, true) => "oncall-next-repair",
        (false, false) => "oncall-next-name",
    };
    html! {
        <>
            <div class="turn">
                <details class="to-try">
                    <summary>{ lang.text("oncall-how-title") }</summary>
                    <p>{ with_code(lang.text("oncall-how")) }</p>
                </details>
            </div>
            <div class="in-sight">
                <div class="turn">{ hints(model, &attempt) }</div>
                <div role="status">
                    <p class={classes!("alarm", class)} data-testid="alarm">{ lang.text(state) }</p>
                    if let Some(reason) = reason {
                        <p class="reason">{ with_code(reason.get(lang)) }</p>
                    }
                    <p class="what-next">{ with_code(lang.text(next)) }</p>
                </div>
                { causes(model, &on_call.causes, |id| DrillMsg::Name(id).into(), send) }
                <div class="button-row">
                    { hint_button(model, &attempt, send) }
                    <button type="button" class={classes!(is_over.then_some("primary"))}
                        data-testid="finish-drill" onclick={sends(send, DrillMsg::Finish.into())}>
                        { lang.text(if is_over { "oncall-finish" } else { "oncall-give-up" }) }
                    </button>
                </div>
            </div>
        </>
    }
}

/// The choice of the cause, which the first change of the cluster makes final.
pub(super) fn causes(
    model: &Model,
    causes: &[(&'static str, scenario::Text)],
    name: fn(&'static str) -> Msg,
    send: &Callback<Msg>,
) -> Html {
    let (lang, run) = (model.lang, model.run());
    let label = lang.text("oncall-cause");
    let named = causes.iter().map(|(id, _)| *id).find(|id| run.named_cause() == Some(id));
    let mut choices = if named.is_none() { vec![(None, label.to_owned())] } else { Vec::new() };
    choices.extend(causes.iter().map(|(id, title)| (Some(*id), title.get(lang).into())));
    let choose = when(send, move |id: Option<&'static str>| id.map(name));
    html! {
        <fieldset disabled={run.is_repair_begun()}>
            { select("cause", label, choices, &named, choose) }
        </fieldset>
    }
}

/// The desk of an operator on call: the monitoring, the tools, the logs and a clock.
pub(in crate::components) fn terminal(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <main class="terminal" data-testid="terminal">
            <h2 class="unseen">{ model.lang.text("instruments") }</h2>
            if !model.runs.shown.is_replaying() {
                { monitoring(model) }
                { log_panel(model, send) }
            }
            <div class="terminal-console">{ console(model, send) }</div>
            { clock_bar(model, send) }
        </main>
    }
}
