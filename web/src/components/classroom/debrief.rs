//! The debrief after a drill or a lesson's task: the verdict with its reasons, a review of each of
//! the student's commands, and the known solutions.

use course::drill::{CommandRating, ReviewedCommand};
use course::{Debrief, RepairScore};
use text::text;
use view::words::clock::format_minutes;
use yew::{Callback, Html, classes, html};

use crate::components::panel::exercise::reality_fold;
use crate::components::platform::course_standing;
use crate::components::{send_on_event, with_inline_code};
use page_model::Model;
use page_model::choices::classroom::debrief::{DebriefMsg, DebriefState};
use page_model::messages::Msg;

pub(super) fn debrief(model: &Model, state: &DebriefState, send: &Callback<Msg>) -> Html {
    let DebriefState { result: debrief, review, .. } = state;
    let lang = model.choices.lang;
    let commands = review.commands();
    let has_rating = |rating| commands.iter().any(|command| command.rating == rating);
    let has_mistake = has_rating(CommandRating::Mistake) || has_rating(CommandRating::Harmful);
    html! {
        <>
            { verdict_with_reasons(model, debrief, has_mistake) }
            { course_standing(model) }
            if !commands.is_empty() {
                <h2>{ lang.text("oncall-yours") }</h2>
                if !debrief.is_passed() { <p class="mute">{ lang.text("oncall-unrated-why") }</p> }
                <ol class="reviewed" data-testid="reviewed">
                    { for commands.iter().map(|command| {
                        reviewed_command(model, command, review.is_done(), send)
                    }) }
                </ol>
            }
            if let Some(cause) = &debrief.cause {
                <h2>{ with_inline_code(cause.get(lang)) }</h2>
            } else if !debrief.explanation.is_empty() {
                <h2>{ lang.text("oncall-what-happened") }</h2>
            }
            <p>{ with_inline_code(debrief.explanation.get(lang)) }</p>
            { score_table(model, debrief) }
            if !debrief.outages.is_empty() {
                <h2>{ lang.text("cost-heading") }</h2>
                <p class="mute">{ lang.text("cost-beside-downtime") }</p>
                { for debrief.outages.iter().map(|outage| html! { <p>{ outage.get(lang) }</p> }) }
            }
            { for debrief.solutions.iter().enumerate().map(|(index, solution)| html! {
                <>
                    <h2>{ lang.text(if index == 0 { "oncall-known" } else { "oncall-other" }) }</h2>
                    <p>{ with_inline_code(solution.explanation.get(lang)) }</p>
                    <pre>{ solution.listing.get(lang) }</pre>
                    { reality_fold(model, &solution.reality) }
                </>
            }) }
            if debrief.solutions.iter().any(|solution| solution.listing.en.contains("\nwait ")) {
                <p class="mute">{ with_inline_code(lang.text("oncall-wait-is-simulated")) }</p>
            }
        </>
    }
}

/// Whether the student has passed, followed by a line about naming a drill's cause, a line about
/// the repair, the open goals, and the warning if there is one.
fn verdict_with_reasons(model: &Model, debrief: &Debrief, has_mistake: bool) -> Html {
    let lang = model.choices.lang;
    let is_assisted = model.choices.classroom.is_assisted(&model.choices.exercise);
    let is_drill = model.choices.classroom.drill().is_some();
    // A pass has the style of success ("met") only without help, warnings and mistakes.
    let (class, verdict_key) = match (debrief.is_passed(), is_assisted) {
        (true, false) if debrief.warning.is_some() => ("open", "oncall-warned"),
        (true, false) if has_mistake => ("open", "oncall-passed-with-mistake"),
        (true, false) => ("met", "oncall-passed"),
        (true, true) if is_drill => ("open", "oncall-assisted"),
        (true, true) => ("open", "overview-assisted"),
        (false, _) => ("bad", "oncall-failed"),
    };

    let line = |is_good: bool, text: &str| {
        html! {
            <p class={classes!("answered", is_good.then_some("met"))}>
                <b aria-hidden="true">{ if is_good { "✓" } else { "✗" } }</b>
                { with_inline_code(text) }
            </p>
        }
    };
    let diagnosis_line = match &debrief.diagnosis_failure {
        Some(failure) => line(false, failure.get(lang)),
        None => line(true, lang.text("oncall-named")),
    };
    html! {
        <>
            <p class={classes!("alarm", class)} data-testid="debrief">{ lang.text(verdict_key) }</p>
            if is_drill { { diagnosis_line } }
            if debrief.repair_failure.is_none() { { line(true, lang.text("oncall-repaired")) } }
            { for debrief.failure_besides_goals().map(|failure| line(false, failure.get(lang))) }
            if !debrief.open_goals.is_empty() {
                { line(false, lang.text("oncall-open-goals")) }
                <ul class="open-goals" data-testid="open-goals">
                    { for debrief.open_goals.iter().map(|goal| html! {
                        <li>{ with_inline_code(goal.get(lang)) }</li>
                    }) }
                </ul>
            }
            if let Some(warning) = &debrief.warning {
                <p class="answered warned">
                    <b aria-hidden="true">{ "△" }</b>{ with_inline_code(warning.get(lang)) }
                </p>
            }
        </>
    }
}

/// A command of the student's with its rating and reasons, and a button that replays the run from
/// there. `is_review_done` is false while commands are still being rated.
fn reviewed_command(
    model: &Model,
    command: &ReviewedCommand,
    is_review_done: bool,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    let (class, rating_key) = match command.rating {
        CommandRating::Useful => ("met", "oncall-useful"),
        CommandRating::Precaution => ("met", "oncall-precaution"),
        CommandRating::Needless => ("mute", "oncall-needless"),
        CommandRating::Mistake => ("bad", "oncall-mistake"),
        CommandRating::Correction => ("met", "oncall-correction"),
        CommandRating::Harmful => ("bad", "oncall-harmful"),
        CommandRating::Refused => ("mute", "oncall-refused"),
        CommandRating::Unrated => ("mute", "oncall-unrated"),
        CommandRating::Undecided if is_review_done => ("mute", "class-not-checked"),
        CommandRating::Undecided => ("mute", "editor-checking"),
    };
    let reasons = command.reasons.iter();
    let reason_class = (class != "bad").then_some("mute");
    html! {
        <li>
            <strong {class}>{ lang.text(rating_key) }</strong>
            <button type="button" class="screen-link"
                onclick={send_on_event(send, DebriefMsg::Replay(command.at).into())}>
                { text!(lang, "oncall-replay", time = format_minutes(command.at.0)) }
            </button>
            <code>{ &command.command }</code>
            if command.has_warning { <p>{ "△ " }{ lang.text("oncall-caused-warning") }</p> }
            { for reasons.map(|reason| html! {
                <p class={reason_class}>{ with_inline_code(reason.get(lang)) }</p>
            }) }
        </li>
    }
}

/// The student's downtime, losses, commands and time, beside those of the known solution.
fn score_table(model: &Model, debrief: &Debrief) -> Html {
    let lang = model.choices.lang;
    let row = |key: &'static str, cell: &dyn Fn(&RepairScore) -> String| {
        html! {
            <tr>
                <th scope="row">{ lang.text(key) }</th>
                <td>{ cell(&debrief.student_score) }</td><td>{ cell(&debrief.solution_score) }</td>
            </tr>
        }
    };
    // The downtime of an unsolved task is not final, so it must not seem to beat the solution's.
    let downtime = |score: &RepairScore| {
        let time = format_minutes(score.downtime_ms);
        match score.elapsed_ms {
            Some(_) => time,
            None => text!(lang, "oncall-downtime-unsolved", time),
        }
    };
    let lost_writes = |score: &RepairScore| match score.lost_writes {
        Some(count) => count.to_string(),
        None => lang.text("oncall-lost-unknown").to_owned(),
    };
    let time = |score: &RepairScore| match score.elapsed_ms {
        Some(ms) => format_minutes(ms),
        None => lang.text("class-not-solved").to_owned(),
    };
    html! {
        <table class="scores">
            <thead>
                <tr>
                    <td></td>
                    <th scope="col">{ lang.text("oncall-you") }</th>
                    <th scope="col">{ lang.text("oncall-known") }</th>
                </tr>
            </thead>
            <tbody>
                { row("oncall-downtime", &downtime) }
                { row("oncall-lost", &lost_writes) }
                { row("oncall-empty-regions", &|score| score.empty_region_count.to_string()) }
                { row("oncall-commands", &|score| score.command_count.to_string()) }
                { row("oncall-time", &time) }
            </tbody>
        </table>
    }
}
