//! The dialog of "Search for a bug". The search tries random runs until two releases end
//! differently (a *hit*), and then shrinks that run to the steps that are needed.

use explore::{HarmKind, step_title};
use scenario::library;
use sim::Command;
use text::{Lang, text};
use yew::{Callback, Html, html};

use crate::components::{send_on_event, with_inline_code};
use page_model::Model;
use page_model::choices::difference_search::{
    DifferenceSearch, SEARCH_DIALOG_ID, SEARCH_NEXT_ID, SEARCH_TITLE_ID, SearchMsg, SearchPhase,
    TryResult,
};
use page_model::messages::Msg;
use page_model::runs::search_worker::FoundDifference;

pub(crate) fn search_dialog(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <dialog id={SEARCH_DIALOG_ID} class="hunt" aria-labelledby={SEARCH_TITLE_ID}
            data-testid="hunt"
            onclose={send_on_event(send, SearchMsg::Closed.into())}>
            if let Some(search) = &model.choices.search {
                { dialog_content(search, model.choices.lang, send) }
            }
        </dialog>
    }
}

/// The dialog's headline for the search's phase, and the sentence below it.
fn headline_and_sentence(search: &DifferenceSearch, lang: Lang) -> (String, String) {
    // The texts call the two compared releases `a` and `b`.
    let [a, b] = search.releases;
    match &search.phase {
        SearchPhase::Trying => (text!(lang, "hunt-trying"), text!(lang, "hunt-trying-how", a, b)),
        SearchPhase::Shrinking => {
            (text!(lang, "hunt-shrinking"), text!(lang, "hunt-shrinking-how"))
        }
        SearchPhase::Found(found) => {
            // If the difference matches a known incident, the headline names its GitHub issue.
            let headline = match found.incident.as_deref().and_then(figure::issue_link) {
                Some((issue, _)) => text!(lang, "hunt-found-issue", issue),
                None => text!(lang, "hunt-found"),
            };
            let sentence = if search.is_other_case(found) {
                text!(
                    lang,
                    "hunt-other-case",
                    release = figure::release_label(found.story.releases[0], lang)
                )
            } else {
                text!(lang, "hunt-found-how")
            };
            (headline, sentence)
        }
        SearchPhase::NothingFound => (
            text!(lang, "hunt-nothing", count = search.tries.len()),
            text!(lang, "hunt-nothing-how", a, b),
        ),
        SearchPhase::Failed => (text!(lang, "hunt-failed"), text!(lang, "explore-failed")),
    }
}

/// The headline for the search's phase, its progress, and its result with the buttons to go on.
fn dialog_content(search: &DifferenceSearch, lang: Lang, send: &Callback<Msg>) -> Html {
    let (headline, sentence) = headline_and_sentence(search, lang);

    // The primary button has the ID `SEARCH_NEXT_ID`, by which it gets the focus.
    let button = |key: &'static str, is_primary: bool, msg: SearchMsg| {
        html! {
            <button type="button" class={is_primary.then_some("primary")}
                id={is_primary.then_some(SEARCH_NEXT_ID)} data-testid={key}
                onclick={send_on_event(send, msg.into())}>{ lang.text(key) }</button>
        }
    };
    html! {
        <div class="hunt-body">
            <header>
                <div role="status">
                    <h2 id={SEARCH_TITLE_ID} tabindex="-1">{ headline }</h2>
                    <p>{ with_inline_code(&sentence) }</p>
                </div>
                { button("close", false, SearchMsg::Closed) }
            </header>
            { try_marks(search, lang) }
            if !search.steps.is_empty() { { step_cards(search, lang) } }
            if let SearchPhase::Found(found) = &search.phase {
                { release_outcomes(search, found, lang) }
                <footer>
                    { button("hunt-play", true, SearchMsg::Play) }
                    { button("hunt-again", false, SearchMsg::Again) }
                    { scenario_details(found, lang) }
                </footer>
            } else if matches!(search.phase, SearchPhase::NothingFound | SearchPhase::Failed) {
                <footer>{ button("hunt-again", true, SearchMsg::Again) }</footer>
            }
        </div>
    }
}

/// A mark for each random run that was tried, and a sentence that lists the *dropped* tries: those
/// in which the releases differed only by luck, or only for a while.
fn try_marks(search: &DifferenceSearch, lang: Lang) -> Html {
    let try_count = search.tries.len();
    let mark = |result: &TryResult| match result {
        TryResult::Alike => html! { <i /> },
        TryResult::Hit => html! { <i class="hit" /> },
        TryResult::Dropped => html! { <i class="dropped" /> },
    };
    let dropped: Vec<String> = (1..=try_count)
        .filter(|number| search.tries[number - 1] == TryResult::Dropped)
        .map(|number| number.to_string())
        .collect();
    let numbers = lang.list(&dropped);
    html! {
        <>
            <h3>{ lang.text("hunt-tries") }</h3>
            <div class="hunt-tries">
                { for search.tries.iter().map(mark) }
                if search.tries.last() == Some(&TryResult::Hit) {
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
fn step_cards(search: &DifferenceSearch, lang: Lang) -> Html {
    // A title has the form "action: detail", with an ASCII or a Chinese colon.
    let split_title = |step: &Command| {
        let title = step_title(step, &search.scenario.setup, lang);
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

/// How the run ends in the affected release and in the one that is spared the harm, each on the
/// side that it had before, and the known incident and fixes that match the difference.
fn release_outcomes(search: &DifferenceSearch, found: &FoundDifference, lang: Lang) -> Html {
    // The spared release's text says which harm it avoids. Other kinds of harm get a general text.
    let spared_keys = [
        (HarmKind::LostWrites, "hunt-spared-lost-writes"),
        (HarmKind::Unavailable, "hunt-spared-unavailable"),
        (HarmKind::TiflashMissing, "hunt-spared-tiflash"),
    ];
    let matching = spared_keys.into_iter().find(|(harm, _)| harm.name() == found.harm_kind);
    let spared_outcome = lang.text(matching.map_or("found-spared", |(_, key)| key));

    let release_panel = |index: usize, class: &'static str, outcome: &str| {
        html! {
            <section {class}>
                <h3>{ figure::release_label(found.story.releases[index], lang) }</h3>
                if let Some(percent) = found.tiflash_progress.get(index) {
                    <p class="hunt-value">
                        <b>{ format!("{percent}%") }</b>{ lang.text("hunt-progress") }
                    </p>
                }
                <p>{ outcome.to_owned() }</p>
            </section>
        }
    };
    let panels = search.releases.map(|release| {
        if release == found.story.releases[0] {
            release_panel(0, "affected", found.story.title.get(lang))
        } else {
            release_panel(1, "spared", spared_outcome)
        }
    });
    let incident =
        library::incident_titles().find(|(id, _)| found.incident.as_deref() == Some(*id));
    html! {
        <>
            <div class="hunt-sides">{ for panels }</div>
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
fn scenario_details(found: &FoundDifference, lang: Lang) -> Html {
    let lines = found.story.steps.iter().flat_map(|step| &step.lines);
    let lines: Vec<_> = lines.map(|line| line.request.to_string()).collect();
    html! {
        <details>
            <summary>{ lang.text("hunt-commands") }</summary>
            <pre>{ lines.join("\n") }</pre>
            { for found.story.causes.iter().map(|cause| html! { <p>{ cause.text.get(lang) }</p> }) }
        </details>
    }
}
