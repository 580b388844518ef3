//! The answer to “Why?”: a summary in two sentences, and collapsed below it the chain of causes,
//! from the event back to the command or failure that started it.

use std::rc::Rc;

use figure::page_parts::stage_list::stage_list;
use text::text;
use view::Lang;
use view::why::{Cause, CausePath, CauseRole};
use view::words::clock::Elapsed;
use view::words::narration::Importance;
use yew::{Callback, Component, Context, Html, KeyboardEvent, Properties, classes, html};

use super::advice::what_helps;
use crate::components::cluster_names::joined_names;
use crate::components::drawer::log;
use crate::components::links::region_link;
use crate::components::wrappers::fold::Fold;
use crate::components::{send_if_some, send_on_event, with_inline_code};
use page_model::Model;
use page_model::choices::panel::{NARRATOR_WHY_ID, SidePanelMsg};
use page_model::choices::release_comparison::ComparisonMsg;
use page_model::choices::screen::LayoutMode;
use page_model::messages::{Msg, SeekTarget};
use page_model::runs::advice::{SuggestedFix, WhyQuestion};
use page_model::runs::landmark::ClusterEvent;
use page_model::shown::panel::why::WhyAnswer;

/// The number of log entries below the causes.
const LOG_LINES: usize = 3;

/// The answer about the focus, if *Why?* is open: the content of the lab's tab, or else a card.
pub(crate) fn why_panel(model: &Model, send: &Callback<Msg>) -> Html {
    let is_card = model.choices.mode != LayoutMode::Lab;
    let Some(answer) = model.shown.panel().why.clone() else {
        let nothing = model.choices.lang.text("why-nothing");
        return html! { if !is_card { <p class="panel mute">{ nothing }</p> } };
    };
    let releases = model.state().cluster_names();
    let lang = model.choices.lang;
    let fix = model.runs.advice.fix().cloned();
    let can_compare = model.state().offers_comparison();
    html! {
        <WhyPanel {lang} {answer} {fix} {is_card} {can_compare} {releases} send={send.clone()} />
    }
}

#[derive(Clone, PartialEq, Properties)]
struct Props {
    lang: Lang,
    answer: Rc<WhyAnswer>,
    fix: Option<Rc<SuggestedFix>>,
    /// Whether it floats above the page, and so needs a title and a button that closes it.
    is_card: bool,
    can_compare: bool,
    /// The release of each cluster.
    releases: Vec<String>,
    send: Callback<Msg>,
}

impl Props {
    /// The names of the clusters that have this answer.
    fn answered_for(&self) -> Vec<String> {
        self.answer.clusters.iter().map(|cluster| self.releases[*cluster].clone()).collect()
    }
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
                if props.is_card {
                    <h2>
                        { title }
                        <button type="button" class="quiet" id="why-close" onclick={close}
                            aria-label={props.lang.text("close")}>{ "✕" }</button>
                    </h2>
                }
                <div class="in-short" data-testid="why-summary" aria-live="polite">
                    { short_answer(props) }
                    { for props.answer.harms.iter().map(|harm| html! {
                        <p data-testid="why-harm">{ with_inline_code(harm) }</p>
                    }) }
                </div>
                if let Some(list) = &props.answer.stages { { stage_list(list, Html::default()) } }
                { release_fix(props) }
                if props.answer.path.is_some() || props.answer.log.is_some() {
                    { cause_details(props) }
                }
                if let Some(fix) = &props.fix {
                    { what_helps(fix, &props.answered_for(), props.lang) }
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
                { heading(props, headline) }
                <p>{ mechanism.text(props.lang) }</p>
                // Without a bug there is only the trigger, which the headline has told.
                if let Some(bug) = summary.as_ref().filter(|summary| summary.is_caused_by_bug) {
                    <p>{ &bug.root_cause }</p>
                }
            </>
        },
        (None, Some(summary)) => html! {
            <>
                { heading(props, &summary.state) }
                <p>{ with_inline_code(&summary.root_cause) }</p>
            </>
        },
        // No event in this cluster answers the question.
        (None, None) => heading(props, props.lang.text("why-not-so")),
    }
}

/// Says what the fix of the answer's bug changes, and links to the comparison of all releases.
fn release_fix(props: &Props) -> Html {
    let Some(fix) = props.answer.release_fix else { return Html::default() };
    html! {
        <p data-testid="why-fix">
            { fix.text(props.lang) }{ " " }
            if props.can_compare {
                <button type="button" class="screen-link"
                    onclick={send_on_event(&props.send, ComparisonMsg::Open.into())}>
                    { props.lang.text("why-compare") }
                </button>
            }
        </p>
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

/// The explained statement and the clusters in which it holds. Links lead to the other clusters'
/// answers, and to its Region if that is not drawn.
fn heading(props: &Props, statement: &str) -> Html {
    let Props { lang, ref answer, ref releases, ref send, .. } = *props;
    let names = props.answered_for();
    let clusters = joined_names(&names, lang);
    let ask_in_other = |asked: &WhyQuestion| {
        let ask = SidePanelMsg::AskWhy(*asked, NARRATOR_WHY_ID.into());
        html! {
            <button type="button" class="screen-link" data-testid="why-in-other"
                onclick={send_on_event(send, Msg::SidePanel(ask))}>
                { text!(lang, "why-in-other", release = releases[asked.cluster]) }
            </button>
        }
    };
    html! {
        <>
            <p class="why-heading"><b>{ with_inline_code(statement) }</b></p>
            <p class="why-scope">
                if names.len() > 1 {
                    <span>{ text!(lang, "inspect-same", clusters) }</span>
                } else if releases.len() > 1 {
                    <span>{ text!(lang, "why-in", clusters) }</span>
                }
                { for answer.other_questions.iter().map(ask_in_other) }
                { for answer.subject_link.map(|region| region_link(region, lang, send)) }
            </p>
        </>
    }
}

/// The causes from the event back to its origin, joined by "because", and the number of events.
fn cause_chain(props: &Props, path: &CausePath) -> Html {
    // The chain begins with the event that was asked about. It follows no "because", and is left
    // out of the count of events below the chain.
    html! {
        <>
            <ol class="chain">
                { for path.causes.iter().enumerate().map(|(index, cause)| {
                    let connective = match cause.role {
                        CauseRole::RootCause => props.lang.text("why-origin"),
                        CauseRole::Trigger => props.lang.text("why-trigger"),
                        CauseRole::Link if index == 0 => "",
                        CauseRole::Link => props.lang.text("why-because"),
                    };
                    cause_item(props, cause, connective)
                }) }
            </ol>
            if path.event_count > 1 {
                <p class="mute">
                    { text!(props.lang, "why-events", count = path.event_count - 1) }
                </p>
            }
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
    let event = ClusterEvent { cluster: props.answer.asked.cluster, id: cause.event };
    html! {
        <p>
            <button type="button" class="link when" title={props.lang.text("why-go-there")}
                onclick={send_on_event(&props.send, Msg::Seek(SeekTarget::Event(event)))}>
                <time>{ Elapsed(cause.at).to_string() }</time>
            </button>
            if !connective.is_empty() {
                <em>{ connective }</em>
            }
            <span>{ &cause.text }</span>
        </p>
    }
}
