//! The dialog of "Find a difference". The search tries random runs until two releases end
//! differently (a *hit*), and then shrinks that run to the steps that are needed.

use explore::{Aspect, step_title};
use scenario::library;
use sim::Command;
use text::{Lang, text};
use yew::{Callback, Html, html};

use super::{sends, with_code};
use crate::model::hunt::worker::Found;
use crate::model::hunt::{HUNT, Hunt, HuntMsg, NEXT, Phase, TITLE, Try};
use crate::model::{Model, Msg};

pub(crate) fn hunt_button(model: &Model, class: &'static str, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" {class} data-testid="find-difference"
            onclick={sends(send, HuntMsg::Begin.into())}>{ model.lang.text("hunt-open") }</button>
    }
}

pub(crate) fn hunt_dialog(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <dialog id={HUNT} class="hunt" aria-labelledby={TITLE} data-testid="hunt"
            onclose={sends(send, HuntMsg::Closed.into())}>
            if let Some(search) = &model.hunt { { content(search, model.lang, send) } }
        </dialog>
    }
}

/// The headline for the search's phase, its progress, and its result with the buttons to go on.
fn content(search: &Hunt, lang: Lang, send: &Callback<Msg>) -> Html {
    let [a, b] = search.releases;
    let (headline, sentence) = match &search.phase {
        Phase::Trying => (text!(lang, "hunt-trying"), text!(lang, "hunt-trying-how", a, b)),
        Phase::Shrinking => (text!(lang, "hunt-shrinking"), text!(lang, "hunt-shrinking-how")),
        Phase::Found(found) => {
            let headline = match found.incident.as_deref().and_then(figure::issue) {
                Some((issue, _)) => text!(lang, "hunt-found-issue", issue),
                None => text!(lang, "hunt-found"),
            };
            (headline, text!(lang, "hunt-found-how"))
        }
        Phase::Nothing => (
            text!(lang, "hunt-nothing", count = search.tries.len()),
            text!(lang, "hunt-nothing-how", a, b),
        ),
        Phase::Failed => (text!(lang, "hunt-failed"), text!(lang, "explore-failed")),
    };

    // The primary button has the ID `NEXT`, by which it gets the focus.
    let button = |key: &'static str, is_primary: bool, msg: HuntMsg| {
        html! {
            <button type="button" class={is_primary.then_some("primary")}
                id={is_primary.then_some(NEXT)} data-testid={key}
                onclick={sends(send, msg.into())}>{ lang.text(key) }</button>
        }
    };
    html! {
        <div class="hunt-body">
            <header>
                <div role="status">
                    <h2 id={TITLE} tabindex="-1">{ headline }</h2>
                    <p>{ with_code(&sentence) }</p>
                </div>
                { button("close", false, HuntMsg::Closed) }
            </header>
            { tries(search, lang) }
            if !search.steps.is_empty() { { steps(search, lang) } }
            if let Phase::Found(found) = &search.phase {
                { result(found, lang) }
                <footer>
                    { button("hunt-play", true, HuntMsg::Play) }
                    { button("hunt-again", false, HuntMsg::Again) }
                    { commands(found, lang) }
                </footer>
            } else if matches!(search.phase, Phase::Nothing | Phase::Failed) {
                <footer>{ button("hunt-again", true, HuntMsg::Again) }</footer>
            }
        </div>
    }
}

/// A mark for each try, and a sentence that lists the hits that were dropped again.
fn tries(search: &Hunt, lang: Lang) -> Html {
    let try_count = search.tries.len();
    let mark = |result: &Try| match result {
        Try::Alike => html! { <i /> },
        Try::Hit => html! { <i class="hit" /> },
        Try::Dropped => html! { <i class="dropped" /> },
    };
    let dropped: Vec<String> = (1..=try_count)
        .filter(|number| search.tries[number - 1] == Try::Dropped)
        .map(|number| number.to_string())
        .collect();
    let numbers = lang.list(&dropped);
    html! {
        <>
            <h3>{ lang.text("hunt-tries") }</h3>
            <div class="hunt-tries">
                { for search.tries.iter().map(mark) }
                if search.tries.last() == Some(&Try::Hit) {
                    <b>{ text!(lang, "hunt-hit", number = try_count) }</b>
                } else {
                    <span>{ try_count }</span>
                }
                if !dropped.is_empty() {
                    <p>{ text!(lang, "hunt-dropped", count = dropped.len(), numbers) }</p>
                }
            </div>
        </>
    }
}

/// The steps that shrinking has removed, struck through, and a card for each remaining step.
fn steps(search: &Hunt, lang: Lang) -> Html {
    // A title has the form "action: detail", with an ASCII or a Chinese colon.
    let split_title = |step: &Command| {
        let title = step_title(step, &search.cluster.setup, lang);
        let (action, detail) = title.split_once([':', '：']).unwrap_or((&title, ""));
        (action.to_owned(), detail.trim().to_owned())
    };
    let removed = search.left_out.iter().map(split_title);
    let remaining = search.steps.iter().map(split_title);
    html! {
        <>
            <h3>{ lang.text("hunt-steps") }</h3>
            <p class="hunt-left-out">
                { for removed.map(|(action, _)| html! { <s>{ action }</s> }) }
                if !search.left_out.is_empty() { { lang.text("hunt-not-needed") } }
            </p>
            <ol class="hunt-steps">
                { for remaining.zip(1..).map(|((action, detail), number)| html! {
                    <li><b>{ format!("{number}. {action}") }</b>{ detail }</li>
                }) }
            </ol>
        </>
    }
}

/// How the run ends in the affected release and in the spared one, and the known incident and fixes
/// that match the difference.
fn result(found: &Found, lang: Lang) -> Html {
    let spared_keys = [
        (Aspect::LostWrites, "hunt-spared-lost-writes"),
        (Aspect::Unavailable, "hunt-spared-unavailable"),
        (Aspect::TiflashMissing, "hunt-spared-tiflash"),
    ];
    let matching = spared_keys.into_iter().find(|(harm, _)| harm.name() == found.aspect);
    let spared_outcome = lang.text(matching.map_or("found-spared", |(_, key)| key));

    let release_panel = |index: usize, class: &'static str, outcome: &str| {
        html! {
            <section {class}>
                <h3>{ figure::release(found.story.releases[index], lang) }</h3>
                if let Some(percent) = found.progress.get(index) {
                    <p class="hunt-value">
                        <b>{ format!("{percent}%") }</b>{ lang.text("hunt-progress") }
                    </p>
                }
                <p>{ outcome.to_owned() }</p>
            </section>
        }
    };
    let incident = library::titles().find(|(id, _)| found.incident.as_deref() == Some(*id));
    html! {
        <>
            <div class="hunt-sides">
                { release_panel(0, "affected", found.story.title.get(lang)) }
                { release_panel(1, "spared", spared_outcome) }
            </div>
            <p class="hunt-cause">
                if let Some((_, title)) = incident {
                    { text!(lang, "hunt-incident", title = title.get(lang)) }{ " " }
                }
                if !found.fixes.is_empty() {
                    { text!(lang, "hunt-fixed", fixes = lang.list(&found.fixes)) }
                }
            </p>
        </>
    }
}

/// A collapsed section with the found scenario's commands, and the behaviors that decide its end.
fn commands(found: &Found, lang: Lang) -> Html {
    let lines = found.story.steps.iter().flat_map(|step| &step.lines);
    let lines = Vec::from_iter(lines.map(|line| line.request.to_string()));
    html! {
        <details>
            <summary>{ lang.text("hunt-commands") }</summary>
            <pre>{ lines.join("\n") }</pre>
            { for found.story.causes.iter().map(|cause| html! { <p>{ cause.text.get(lang) }</p> }) }
        </details>
    }
}
