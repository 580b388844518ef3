//! The answer to “Why?”: a summary in two sentences, and collapsed below it the chain of causes,
//! from the event back to the command or failure that started it.

use std::rc::Rc;

use text::text;
use view::Lang;
use view::why::{Cause, CausePath};
use view::words::clock::Elapsed;
use view::words::narration::Importance;
use yew::{Callback, Component, Context, Html, KeyboardEvent, Properties, classes, html};

use super::advice::what_helps;
use super::fold::Fold;
use super::log;
use super::send_on_event;
use super::{send_if_some, with_inline_code};
use crate::model::side_panel::{SidePanelMsg, WhyAnswer};
use crate::model::{Model, Msg};

/// The number of log entries below the causes.
const LOG_LINES: usize = 3;

/// The panel with the answer to the open question, if there is one.
pub(super) fn why_panel(model: &Model, send: &Callback<Msg>) -> Html {
    let Some(answer) = model.side_panel.why_answer.clone() else { return Html::default() };
    let releases = model.cluster_names();
    let asked_about = answer.narrated.as_ref().map(|(headline, _)| headline);
    let is_outdated = asked_about.is_some_and(|headline| *headline != model.guide.headline);
    html! { <WhyPanel lang={model.lang} {answer} {is_outdated} {releases} send={send.clone()} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct Props {
    lang: Lang,
    answer: Rc<WhyAnswer>,
    /// Whether the narrator has moved on from the headline that was asked about. The answer stays,
    /// because the visitor may still be reading it.
    is_outdated: bool,
    /// The release of each cluster.
    releases: Vec<String>,
    send: Callback<Msg>,
}

struct WhyPanel;

impl Component for WhyPanel {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> WhyPanel {
        WhyPanel
    }

    /// The heading, the summary, the collapsed chain of causes, and the suggested fix.
    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let close = send_on_event(&props.send, Msg::SidePanel(SidePanelMsg::CloseWhy));
        // Escape closes the panel, and must not also act as the page's shortcut.
        let onkeydown = send_if_some(&props.send, |event: KeyboardEvent| {
            if event.key() != "Escape" {
                return None;
            }
            event.stop_propagation();
            Some(Msg::SidePanel(SidePanelMsg::CloseWhy))
        });
        let title = props.lang.text("why");
        html! {
            <section class="panel causes" aria-label={title} data-testid="why" {onkeydown}>
                <h2>
                    { title }
                    if props.releases.len() > 1 { { cluster_switch(props) } }
                    <button type="button" class="quiet" id="why-close" onclick={close}
                        aria-label={props.lang.text("close")}>{ "✕" }</button>
                </h2>
                <div class="in-short" data-testid="why-summary" aria-live="polite">
                    { short_answer(props) }
                </div>
                if props.answer.path.is_some() || props.answer.log.is_some() {
                    { cause_details(props) }
                }
                if let Some(fix) = &props.answer.fix {
                    { what_helps(fix, &props.releases, props.lang) }
                }
            </section>
        }
    }
}

/// The plain sentences with which the answer begins. For the narrator's headline they explain a
/// mechanism, and for any other question they name the state and its root cause.
fn short_answer(props: &Props) -> Html {
    match (&props.answer.narrated, &props.answer.summary) {
        (Some((headline, mechanism)), summary) => html! {
            <>
                <p>
                    if props.is_outdated { { props.lang.text("why-earlier") }{ " " } }
                    <b>{ headline }</b>
                </p>
                <p>{ mechanism.text(props.lang) }</p>
                // Any other root cause is the visitor's own action, which the headline has told.
                if let Some(bug) = summary.as_ref().filter(|summary| summary.is_caused_by_bug) {
                    <p>{ &bug.root_cause }</p>
                }
            </>
        },
        (None, Some(summary)) => html! {
            <>
                <p><b>{ &summary.state }</b></p>
                <p>{ with_inline_code(&summary.root_cause) }</p>
            </>
        },
        // No event in this cluster answers the question.
        (None, None) => html! { <p>{ props.lang.text("why-not-so") }</p> },
    }
}

/// The collapsed section with the chain of causes, and the log lines about the address cache.
fn cause_details(props: &Props) -> Html {
    let key = if props.answer.log.is_some() { "why-details-with-log" } else { "why-details" };
    let title = props.lang.text(key);
    let props = props.clone();
    let content = Callback::from(move |()| chain_and_log(&props));
    html! { <Fold {title} test_id="why-details" {content} /> }
}

fn chain_and_log(props: &Props) -> Html {
    html! {
        <>
            if let Some(path) = &props.answer.path { { cause_chain(props, path) } }
            if let Some(lines) = &props.answer.log {
                <div class="cache-log" data-testid="cache-log">
                    <p>{ props.lang.text("why-cache-log") }</p>
                    { for lines.iter().take(LOG_LINES).map(log::log_line) }
                    if lines.is_empty() {
                        <p class="mute">{ props.lang.text("inspect-nothing") }</p>
                    }
                </div>
            }
        </>
    }
}

/// A button for each cluster's release, which asks the same question in that cluster.
fn cluster_switch(props: &Props) -> Html {
    html! {
        <span class="segments" role="group" aria-label={props.lang.text("why-in-world")}>
            { for props.releases.iter().enumerate().map(|(cluster, release)| {
                let is_asked = cluster == props.answer.asked.cluster;
                html! {
                    <button type="button" class={classes!(is_asked.then_some("on"))}
                        aria-pressed={is_asked.to_string()}
                        onclick={send_on_event(
                            &props.send, Msg::SidePanel(SidePanelMsg::AskInCluster(cluster))
                        )}>
                        { release }
                    </button>
                }
            }) }
        </span>
    }
}

/// The causes from the event back to its origin, joined by "because", and the number of events.
fn cause_chain(props: &Props, path: &CausePath) -> Html {
    // The chain begins with the event that was asked about. That event has no connective before it,
    // and is left out of the count of events below the chain.
    let last = path.causes.len().saturating_sub(1);
    html! {
        <>
            <ol class="chain">
                { for path.causes.iter().enumerate().map(|(index, cause)| {
                    let connective = match index {
                        0 => "",
                        _ if index == last => props.lang.text("why-origin"),
                        _ => props.lang.text("why-because"),
                    };
                    cause_item(props, cause, connective)
                }) }
            </ol>
            <p class="mute">
                { text!(props.lang, "why-events", count = path.event_count.saturating_sub(1)) }
            </p>
        </>
    }
}

/// One cause of the chain, the release behavior that decided it, and other causes that contributed.
fn cause_item(props: &Props, cause: &Cause, connective: &'static str) -> Html {
    let class = classes!("cause", (cause.importance == Importance::Major).then_some("turning"));
    html! {
        <li {class}>
            { cause_sentence(props, cause, connective) }
            { for cause.decided_by.map(|behavior| html! {
                <p class="source">
                    { props.lang.text("why-decided-by") }{ " " }
                    <b>{ behavior.question }{ ": " }{ behavior.value.label }</b>
                    { " " }<code>{ behavior.value.source }</code>
                </p>
            }) }
            if !cause.other_causes.is_empty() {
                <details>
                    <summary>
                        { props.lang.text("why-also") }
                        { format!(" ({})", cause.other_causes.len()) }
                    </summary>
                    <ul>{ for cause.other_causes.iter().map(|other| html! {
                        <li>{ cause_sentence(props, other, "") }</li>
                    }) }</ul>
                </details>
            }
        </li>
    }
}

/// A cause's sentence after `connective` (such as "because"), with a button to go to its moment.
fn cause_sentence(props: &Props, cause: &Cause, connective: &'static str) -> Html {
    let Cause { at, subject, .. } = *cause;
    html! {
        <p>
            <button type="button" class="link when" title={props.lang.text("why-go-there")}
                onclick={send_on_event(
                    &props.send, Msg::SidePanel(SidePanelMsg::Visit(at, subject))
                )}>
                <time>{ Elapsed(at).to_string() }</time>
            </button>
            if !connective.is_empty() {
                <em>{ connective }</em>
            }
            <span>{ &cause.text }</span>
        </p>
    }
}
