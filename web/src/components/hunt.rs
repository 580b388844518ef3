//! The dialog of "Find a difference".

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
            if let Some(hunt) = &model.hunt { { content(hunt, model.lang, send) } }
        </dialog>
    }
}

fn content(hunt: &Hunt, lang: Lang, send: &Callback<Msg>) -> Html {
    let [a, b] = hunt.releases;
    let (headline, sentence) = match &hunt.phase {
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
            text!(lang, "hunt-nothing", count = hunt.tries.len()),
            text!(lang, "hunt-nothing-how", a, b),
        ),
        Phase::Failed => (text!(lang, "hunt-failed"), text!(lang, "explore-failed")),
    };
    let button = |key: &'static str, is_next: bool, msg: HuntMsg| {
        html! {
            <button type="button" class={is_next.then_some("primary")} id={is_next.then_some(NEXT)}
                data-testid={key} onclick={sends(send, msg.into())}>{ lang.text(key) }</button>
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
            { tries(hunt, lang) }
            if !hunt.steps.is_empty() { { steps(hunt, lang) } }
            if let Phase::Found(found) = &hunt.phase {
                { result(found, lang) }
                <footer>
                    { button("hunt-play", true, HuntMsg::Play) }
                    { button("hunt-again", false, HuntMsg::Again) }
                    { commands(found, lang) }
                </footer>
            } else if matches!(hunt.phase, Phase::Nothing | Phase::Failed) {
                <footer>{ button("hunt-again", true, HuntMsg::Again) }</footer>
            }
        </div>
    }
}

/// A mark for each try, and a sentence on the hits that did not hold.
fn tries(hunt: &Hunt, lang: Lang) -> Html {
    let number = hunt.tries.len();
    let mark = |it: &Try| match it {
        Try::Alike => html! { <i /> },
        Try::Hit => html! { <i class="hit" /> },
        Try::Dropped => html! { <i class="dropped" /> },
    };
    let dropped = (1..=number).filter(|number| hunt.tries[number - 1] == Try::Dropped);
    let dropped = Vec::from_iter(dropped.map(|number| number.to_string()));
    let (count, numbers) = (dropped.len(), lang.list(&dropped));
    html! {
        <>
            <h3>{ lang.text("hunt-tries") }</h3>
            <div class="hunt-tries">
                { for hunt.tries.iter().map(mark) }
                if hunt.tries.last() == Some(&Try::Hit) {
                    <b>{ text!(lang, "hunt-hit", number) }</b>
                } else {
                    <span>{ number }</span>
                }
                if 0 < count { <p>{ text!(lang, "hunt-dropped", count, numbers) }</p> }
            </div>
        </>
    }
}

/// The steps that were left out, and a card for each of the others.
fn steps(hunt: &Hunt, lang: Lang) -> Html {
    let words = |step: &Command| {
        let title = step_title(step, &hunt.cluster.setup, lang);
        let (what, detail) = title.split_once([':', '：']).unwrap_or((&title, ""));
        (what.to_owned(), detail.trim().to_owned())
    };
    html! {
        <>
            <h3>{ lang.text("hunt-steps") }</h3>
            <p class="hunt-left-out">
                { for hunt.left_out.iter().map(|step| html! { <s>{ words(step).0 }</s> }) }
                if !hunt.left_out.is_empty() { { lang.text("hunt-not-needed") } }
            </p>
            <ol class="hunt-steps">
                { for hunt.steps.iter().map(words).zip(1..).map(|((what, detail), number)| html! {
                    <li><b>{ format!("{number}. {what}") }</b>{ detail }</li>
                }) }
            </ol>
        </>
    }
}

/// How each release ends, and what is known of the cause.
fn result(found: &Found, lang: Lang) -> Html {
    let spared = [
        (Aspect::LostWrites, "hunt-spared-lost-writes"),
        (Aspect::Unavailable, "hunt-spared-unavailable"),
        (Aspect::TiflashMissing, "hunt-spared-tiflash"),
    ];
    let spared = spared.into_iter().find(|(aspect, _)| aspect.name() == found.aspect);
    let spared = lang.text(spared.map_or("found-spared", |(_, key)| key));
    let side = |at: usize, class: &'static str, outcome: &str| {
        html! {
            <section {class}>
                <h3>{ figure::release(found.story.releases[at], lang) }</h3>
                if let Some(percent) = found.progress.get(at) {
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
                { side(0, "affected", found.story.title.get(lang)) }
                { side(1, "spared", spared) }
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

/// The fold with the story's lines, and the behaviors that decide its end.
fn commands(found: &Found, lang: Lang) -> Html {
    let lines = found.story.steps.iter().flat_map(|step| &step.lines);
    let lines = Vec::from_iter(lines.map(|line| line.request.to_string()));
    html! {
        <details>
            <summary>{ lang.text("hunt-commands") }</summary>
            <pre>{ lines.join("\n") }</pre>
            { for found.story.causes.iter().map(|it| html! { <p>{ it.text.get(lang) }</p> }) }
        </details>
    }
}
