//! The answer to “Why?”: two plain sentences, and folded below them the chain of causes, from the
//! event back to the command or failure that it follows from.

use std::rc::Rc;

use text::text;
use tool_output::answer::advice_text;
use view::Lang;
use view::why::{Cause, Path};
use view::words::clock::Elapsed;
use view::words::narration::Importance;
use yew::{Callback, Component, Context, Html, KeyboardEvent, Properties, classes, html};

use super::log;
use super::sends;
use super::world::release_name;
use super::{when, with_code};
use crate::model::advice::Fix;
use crate::model::inspect::{Answer, SideMsg};
use crate::model::{Model, Msg};

/// The number of log entries below the causes.
const LOG_LINES: usize = 3;

pub(super) fn why(model: &Model, send: &Callback<Msg>) -> Html {
    let Some(answer) = model.side.answer.clone() else { return Html::default() };
    let worlds = Vec::from_iter((0..model.frame.worlds.len()).map(|it| release_name(model, it)));
    html! { <WhyPanel lang={model.lang} {answer} {worlds} send={send.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    lang: Lang,
    answer: Rc<Answer>,
    /// The release of each cluster.
    worlds: Vec<&'static str>,
    send: Callback<Msg>,
}

struct WhyPanel;

impl Component for WhyPanel {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> WhyPanel {
        WhyPanel
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let p = ctx.props();
        let close = sends(&p.send, Msg::Side(SideMsg::Close));
        let onkeydown = when(&p.send, |event: KeyboardEvent| {
            (event.key() == "Escape").then(|| {
                event.stop_propagation();
                Msg::Side(SideMsg::Close)
            })
        });
        let title = p.lang.text("why");
        html! {
            <section class="panel causes" aria-label={title} data-testid="why" {onkeydown}>
                <h2>
                    { title }
                    if 1 < p.worlds.len() { { worlds(p) } }
                    <button type="button" class="quiet" id="why-close" onclick={close}
                        aria-label={p.lang.text("close")}>{ "✕" }</button>
                </h2>
                <div class="in-short" data-testid="why-summary" aria-live="polite">
                    if let Some(summary) = &p.answer.summary {
                        <p><b>{ &summary.state }</b></p>
                        <p>{ with_code(&summary.root) }</p>
                    } else {
                        <p>{ p.lang.text("why-not-so") }</p>
                    }
                </div>
                if p.answer.path.is_some() || p.answer.log.is_some() { { details(p) } }
                { for p.answer.fix.as_ref().map(|fix| what_helps(p.lang, fix)) }
            </section>
        }
    }
}

/// The chain with its identifiers, and the log lines.
fn details(p: &Props) -> Html {
    let key = if p.answer.log.is_some() { "why-details-with-log" } else { "why-details" };
    html! {
        <details data-testid="why-details">
            <summary>{ p.lang.text(key) }</summary>
            if let Some(path) = &p.answer.path { { whole(p, path) } }
            if let Some(lines) = &p.answer.log {
                <div class="cache-log" data-testid="cache-log">
                    <p>{ p.lang.text("why-cache-log") }</p>
                    { for lines.iter().take(LOG_LINES).map(log::entry) }
                    if lines.is_empty() { <p class="mute">{ p.lang.text("inspect-nothing") }</p> }
                </div>
            }
        </details>
    }
}

fn worlds(p: &Props) -> Html {
    html! {
        <span class="segments" role="group" aria-label={p.lang.text("why-in-world")}>
            { for p.worlds.iter().enumerate().map(|(world, release)| {
                let is_asked = world == p.answer.asked.world;
                html! {
                    <button type="button" class={classes!(is_asked.then_some("on"))}
                        aria-pressed={is_asked.to_string()}
                        onclick={sends(&p.send, Msg::Side(SideMsg::AskIn(world)))}>
                        { *release }
                    </button>
                }
            }) }
        </span>
    }
}

fn whole(p: &Props, path: &Path) -> Html {
    let last = path.causes.len().saturating_sub(1);
    html! {
        <>
            <ol class="chain">
                { for path.causes.iter().enumerate().map(|(at, cause)| {
                    let link = match at {
                        0 => "",
                        _ if at == last => p.lang.text("why-origin"),
                        _ => p.lang.text("why-because"),
                    };
                    one_cause(p, cause, link)
                }) }
            </ol>
            <p class="mute">
                { text!(p.lang, "why-events", count = path.events.saturating_sub(1)) }
            </p>
        </>
    }
}

/// What fixes it, as `precheck` says it.
fn what_helps(lang: Lang, fix: &Fix) -> Html {
    let text = match &fix.found {
        Some(found) => advice_text(found, lang),
        None => lang.text("advice-pending").to_owned(),
    };
    html! {
        <div class="fix" role="status" data-testid="fix">
            <time>{ Elapsed(fix.at).to_string() }</time>
            <pre>{ text }</pre>
        </div>
    }
}

fn one_cause(p: &Props, cause: &Cause, link: &'static str) -> Html {
    let class = classes!("cause", (cause.importance == Importance::Major).then_some("turning"));
    html! {
        <li {class}>
            { sentence(p, cause, link) }
            { for cause.decided_by.map(|behaviour| html! {
                <p class="source">
                    { p.lang.text("why-decided-by") }{ " " }
                    <b>{ behaviour.question }{ ": " }{ behaviour.value.label }</b>
                    { " " }<code>{ behaviour.value.source }</code>
                </p>
            }) }
            if !cause.others.is_empty() {
                <details>
                    <summary>
                        { p.lang.text("why-also") }{ format!(" ({})", cause.others.len()) }
                    </summary>
                    <ul>{ for cause.others.iter().map(|other| html! {
                        <li>{ sentence(p, other, "") }</li>
                    }) }</ul>
                </details>
            }
        </li>
    }
}

/// What happened, with a button that goes to its moment.
fn sentence(p: &Props, cause: &Cause, link: &'static str) -> Html {
    let (at, about) = (cause.at, cause.about);
    html! {
        <p>
            <button type="button" class="link when" title={p.lang.text("why-go-there")}
                onclick={sends(&p.send, Msg::Side(SideMsg::Visit(at, about)))}>
                <time>{ Elapsed(at).to_string() }</time>
            </button>
            if !link.is_empty() {
                <em>{ link }</em>
            }
            <span>{ &cause.text }</span>
        </p>
    }
}
