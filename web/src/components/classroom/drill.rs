//! An on-call drill: the student gets a ticket, names the cause and repairs the cluster without
//! seeing its picture. This file has the drill's panel, and the terminal that replaces the picture.

use course::hidden::PARTITION_CAUSE;
use scenario::Attempt;
use text::text;
use yew::{Callback, Html, classes, html};

use super::dealing::skipped_fold;
use super::debrief::debrief;
use super::progress::student_line;
use super::{dropdown, earlier_run_notice, glossary_button, problems};
use crate::components::drawer::console::console_panel;
use crate::components::drawer::log::log_panel;
use crate::components::drawer::monitoring::on_call_monitoring;
use crate::components::drawer::size_button;
use crate::components::links::{all_lessons_link, can_link_to_site};
use crate::components::panel::exercise::{hand_in_controls, hint_button, hint_list};
use crate::components::time_bar::clock_bar;
use crate::components::{
    cancel_second_click, send_if_some, send_on_single_click, with_inline_code,
};
use page_model::Model;
use page_model::choices::classroom::debrief::DebriefMsg;
use page_model::choices::classroom::drill::{
    DrillMsg, DrillState, DrillSymptoms, has_repaired_or_harmed,
};
use page_model::choices::classroom::lesson::STAGE_ID;
use page_model::messages::Msg;

/// The drill's panel: the ticket with the controls of the attempt, or afterwards the debrief.
pub(super) fn drill_panel(model: &Model, state: &DrillState, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let Some(exercise) = &state.drill.scenario.exercise else { return Html::default() };
    let is_attempted = state.debrief.is_some() || has_repaired_or_harmed(model.runs.run());
    let restart_key = if is_attempted { "oncall-restart-counts" } else { "oncall-restart" };
    let name = match state.drill.key {
        Some(key) => key.name(lang),
        None => course::drill::name(&state.drill.scenario, lang),
    };
    let add_to_course_href =
        if can_link_to_site(model) { state.add_to_course_href.clone() } else { None };
    html! {
        <aside class="lesson drill" aria-labelledby="course-title" data-testid="lesson">
            <p class="kicker">{ name }</p>
            <h1 id="course-title" tabindex="-1">{ with_inline_code(exercise.title.get(lang)) }</h1>
            { problems(model, send) }
            { earlier_run_notice(model) }
            <div id={STAGE_ID} class="stage" tabindex="-1">
                if let Some(open_debrief) = &state.debrief {
                    { debrief(model, open_debrief, send) }
                    { skipped_fold(&state.skipped, &state.causes, lang) }
                    { after_debrief(model, state, send) }
                } else {
                    { symptoms(model, &state.symptoms) }
                    <p>{ with_inline_code(exercise.text.get(lang)) }</p>
                    <p>{ with_inline_code(lang.text("oncall-means")) }</p>
                    { attempt_controls(model, state, send) }
                }
            </div>
            <footer>
                { student_line(model, send) }
                <button type="button" class="screen-link" data-testid="restart-drill"
                    onclick={send_on_single_click(send, DrillMsg::Restart.into())}>
                    { lang.text(restart_key) }
                </button>
                if let Some(href) = add_to_course_href {
                    <a class="screen-link" {href} data-testid="add-to-course">
                        { lang.text("ready-add-to-course") }
                    </a>
                }
                { glossary_button(model) }
                { all_lessons_link(model) }
            </footer>
        </aside>
    }
}

/// "Submit", and the link to the next drill.
fn after_debrief(model: &Model, state: &DrillState, send: &Callback<Msg>) -> Html {
    let next_href = if can_link_to_site(model) { state.next_href.clone() } else { None };
    html! {
        <div class="in-sight after-debrief">
            { hand_in_controls(model, send) }
            if let Some(href) = next_href {
                <a class="go-on" {href} onclick={cancel_second_click}>
                    { model.choices.lang.text("oncall-next") }
                </a>
            }
        </div>
    }
}

/// The symptoms in the ticket: the most severe alert with the number of others, and a pasted query.
fn symptoms(model: &Model, DrillSymptoms { alerts, ticket_query: pasted }: &DrillSymptoms) -> Html {
    let lang = model.choices.lang;
    html! {
        <div class="opening" data-testid="opening">
            if let Some(most_severe) = alerts.first() {
                <p>
                    <strong>{ lang.text("oncall-alert") }</strong>{ " " }
                    <code>{ *most_severe }</code>
                    if alerts.len() > 1 {
                        { " " }
                        { text!(lang, "oncall-more-alerts", count = alerts.len() - 1) }
                    }
                </p>
            }
            if let Some((query, answer)) = pasted {
                <pre>{ format!("» {query}\n{answer}") }</pre>
            }
        </div>
    }
}

/// The state of the student's attempt and what to do next, with the hints, the choice of the cause,
/// and the button that finishes the drill or gives up.
fn attempt_controls(model: &Model, state: &DrillState, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let run = model.runs.run();
    let Some(attempt) = model.state().attempt() else {
        return html! { <p class="mute">{ lang.text("replaying") }</p> };
    };

    let how_to_look = run.scenario().with_cluster_name(lang.text("oncall-how"));
    let is_solved = attempt.is_solved();
    let (class, alarm_key) = alarm_class_and_key(&attempt);
    // Once the student has begun a repair that has not worked, say why it has not.
    let has_failed_repair = !is_solved && !attempt.is_met() && has_repaired_or_harmed(run);
    let reason = if has_failed_repair { course::repair_failure(run) } else { None };

    // The drill is over when it cannot be solved any more, or is both repaired and diagnosed.
    let is_over = attempt.is_lost() || (is_solved && run.named_cause().is_some());
    let has_debrief = !model.choices.classroom.is_without_credit();
    let next_key = match (is_over, has_debrief) {
        (true, true) => "oncall-next-debrief",
        (true, false) => "platform-no-debrief",
        (false, _) => next_action_key(model, &attempt),
    };
    html! {
        <>
            <div class="turn">
                <details class="to-try">
                    <summary>{ lang.text("oncall-how-title") }</summary>
                    <p>{ with_inline_code(&how_to_look) }</p>
                    if state.drill.key.is_none() { <p>{ lang.text("deal-stand-ins") }</p> }
                </details>
                { skipped_fold(&state.skipped, &state.causes, lang) }
            </div>
            <div class="in-sight">
                <div class="turn">{ hint_list(model, &attempt) }</div>
                <div role="status">
                    <p class={classes!("alarm", class)} data-testid="alarm">
                        { lang.text(alarm_key) }
                    </p>
                    if let Some(reason) = reason {
                        <p class="reason">{ with_inline_code(reason.get(lang)) }</p>
                    }
                    <p class="what-next">{ with_inline_code(lang.text(next_key)) }</p>
                </div>
                { cause_picker(model, &state.causes, |id| DrillMsg::NameCause(id).into(), send) }
                <div class="button-row">
                    { hint_button(model, &attempt, send) }
                    if has_debrief {
                        <button type="button" class={classes!(is_over.then_some("primary"))}
                            data-testid="finish-drill"
                            onclick={send_on_single_click(send, DebriefMsg::Open.into())}>
                            { lang.text(if is_over { "oncall-finish" } else { "oncall-give-up" }) }
                        </button>
                    }
                </div>
            </div>
        </>
    }
}

/// The text key of the advice on what to do next in a drill that is not over: name the cause,
/// repair the cluster, or wait while the goals hold.
fn next_action_key(model: &Model, attempt: &Attempt) -> &'static str {
    let named_cause = model.runs.run().named_cause();
    if named_cause.is_none() {
        "oncall-next-name"
    } else if attempt.is_met() {
        "oncall-next-wait"
    } else if named_cause == Some(PARTITION_CAUSE) {
        // No tool of TiDB repairs a network partition, so explain the `heal` command.
        "oncall-no-heal"
    } else {
        "oncall-next-repair"
    }
}

/// The CSS class and the text key of the line that says whether the incident is resolved. An
/// attempt is *met* while its goals hold without harm, *solved* once they have held long enough,
/// and *lost* if it can no longer be solved.
fn alarm_class_and_key(attempt: &Attempt) -> (&'static str, &'static str) {
    // If all goals hold and the attempt is still not met, the student has caused harm.
    let are_goals_reached = !attempt.goals_met.contains(&false);
    if attempt.is_solved() {
        ("met", "oncall-resolved")
    } else if attempt.is_met() {
        ("open", "lesson-holding")
    } else if attempt.is_lost() || are_goals_reached {
        ("bad", "oncall-harmed")
    } else {
        ("bad", "oncall-firing")
    }
}

/// The dropdown in which the student names the cause. `to_msg` makes the message for a cause's ID.
/// The choice is final once the student has begun a repair.
pub(super) fn cause_picker(
    model: &Model,
    causes: &[(&'static str, scenario::Text)],
    to_msg: fn(&'static str) -> Msg,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    let run = model.runs.run();
    let label = lang.text("oncall-cause");
    let named = causes.iter().map(|(id, _)| *id).find(|id| run.named_cause() == Some(id));

    // Until a cause is named, the label is the first option.
    let mut choices = if named.is_none() { vec![(None, label.to_owned())] } else { Vec::new() };
    choices.extend(causes.iter().map(|(id, title)| (Some(*id), title.get(lang).into())));
    let choose = send_if_some(send, move |id: Option<&'static str>| id.map(to_msg));
    let rule_key = if run.is_repair_begun() { "oncall-cause-final" } else { "oncall-cause-rule" };
    html! {
        <fieldset class="cause-picker" disabled={run.is_repair_begun()}>
            { dropdown("cause", label, choices, &named, choose) }
            <p class="mute" data-testid="cause-rule">{ lang.text(rule_key) }</p>
        </fieldset>
    }
}

/// The instruments of an operator on call: the monitoring, the logs, the console and a clock.
pub(in crate::components) fn terminal(model: &Model, send: &Callback<Msg>) -> Html {
    let shows_answers = true;
    html! {
        <main class={classes!("terminal", model.choices.drawer.is_large.then_some("large"))}
            data-testid="terminal">
            <h2 class="unseen">{ model.choices.lang.text("instruments") }</h2>
            if !model.runs.current.is_replaying() {
                { on_call_monitoring(model) }
                { log_panel(model, send) }
            }
            <div class="terminal-console">
                <div class="drawer-head">
                    <h3>{ model.choices.lang.text("console") }</h3>
                    { size_button(model.choices.drawer, model.choices.lang, send) }
                </div>
                { console_panel(model, shows_answers, send) }
            </div>
            { clock_bar(model, send) }
        </main>
    }
}
