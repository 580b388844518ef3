//! The dialog of "Find a difference".

use text::text;
use yew::{Callback, Html, classes, html};

use super::{sends, with_code};
use crate::model::hunt::{HUNT, Hunt, HuntMsg, NEXT, Phase, is_wait};
use crate::model::{Model, Msg};

/// The most tries that have a dot. Earlier ones go a page at a time, so that none moves.
const MOST_DOTS: usize = 600;

pub(crate) fn hunt_button(model: &Model, class: &'static str, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" {class} data-testid="find-difference"
            onclick={sends(send, HuntMsg::Begin.into())}>{ model.lang.text("hunt-open") }</button>
    }
}

pub(crate) fn hunt_dialog(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <dialog id={HUNT} class="hunt" aria-labelledby="hunt-title" data-testid="hunt"
            onclose={sends(send, HuntMsg::Closed.into())}
            onkeydown={sends(send, HuntMsg::Hold.into())}
            onclick={sends(send, HuntMsg::Hold.into())}>
            if let Some(hunt) = &model.hunt { { content(model, hunt, send) } }
        </dialog>
    }
}

fn content(model: &Model, hunt: &Hunt, send: &Callback<Msg>) -> Html {
    let (lang, [a, b], count) = (model.lang, hunt.releases, hunt.tries.len());
    let left = hunt.lines.iter().filter(|(_, is_kept)| *is_kept).count();
    let all = hunt.lines.len();
    let (name, status) = match &hunt.phase {
        Phase::Trying => ("trying", text!(lang, "hunt-trying")),
        Phase::Shrinking => ("shrinking", text!(lang, "hunt-shrinking")),
        Phase::Found(story) => ("found", story.opening.get(lang).to_owned()),
        Phase::Nothing => ("nothing", text!(lang, "hunt-nothing", count)),
        Phase::Failed => ("failed", text!(lang, "explore-failed")),
    };
    let action = match hunt.phase {
        Phase::Found(_) => Some(("hunt-play", HuntMsg::Play)),
        Phase::Nothing => Some(("hunt-again", HuntMsg::Begin)),
        _ => None,
    };
    let dots = hunt.tries.chunks(MOST_DOTS).last().unwrap_or_default();
    let causes = if let Phase::Found(story) = &hunt.phase { &story.causes[..] } else { &[] };
    // One behavior on each line.
    let reasons = causes.iter().flat_map(|it| it.text.get(lang).split_inclusive([';', '；']));
    html! {
        <div class="hunt-body" data-phase={name}>
            <header>
                <p id="hunt-title">{ text!(lang, "hunt-title", a, b) }</p>
                <h2 role="status">{ with_code(&status) }</h2>
            </header>
            <section class="hunt-tries">
                <h3>
                    { text!(lang, "hunt-tries", count) }
                    if dots.contains(&true) {
                        <small><i class="hit" />{ lang.text("hunt-hit") }</small>
                    }
                </h3>
                <div aria-hidden="true">
                    { for dots.iter().map(|hit| html! { <i class={hit.then_some("hit")} /> }) }
                </div>
                { for reasons.map(|line| html! { <p>{ line }</p> }) }
            </section>
            <section class="hunt-sequence" tabindex="0" aria-labelledby="hunt-lines">
                <h3 id="hunt-lines">{ text!(lang, "hunt-lines", count = left, all) }</h3>
                <ol>{ for hunt.lines.iter().map(|(line, is_kept)| html! {
                    <li class={classes!((!is_kept).then_some("gone"),
                            is_wait(line).then_some("wait"))}
                        aria-hidden={(!is_kept).then_some("true")}>{ line }</li>
                }) }</ol>
            </section>
            <footer class="button-row">
                if matches!(hunt.phase, Phase::Found(_)) && !hunt.is_held {
                    <p>{ lang.text("hunt-soon") }</p>
                }
                <button type="button" data-testid="hunt-cancel"
                    onclick={sends(send, HuntMsg::Closed.into())}>
                    { lang.text("hunt-cancel") }
                </button>
                if let Some((key, msg)) = action {
                    <button type="button" class="primary" id={NEXT} data-testid={key}
                        onclick={sends(send, msg.into())}>{ lang.text(key) }</button>
                }
            </footer>
        </div>
    }
}
