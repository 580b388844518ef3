//! The lab's inspectors (events, log, Region, metrics and others), of which one is shown at a time,
//! and the tabs that choose it.

use view::Lang;
use view::inspect::Tab;
use view::words::clock::Elapsed;
use yew::{Callback, Event, Html, Properties, classes, component, html};

use super::deferred::Deferred;
use super::inspector_blocks::InspectorBlocks;
use super::just_happened::JustHappened;
use super::log::LogPanel;
use super::monitoring::monitoring;
use super::send_if_some;
use super::send_on_event;
use crate::effects;
use crate::model::side_panel::SidePanelMsg;
use crate::model::{Model, Msg};

/// The tabs, and below them the open inspector.
pub(crate) fn inspector_section(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let open = model.side_panel.tab;
    html! {
        <section class="side" id="side" aria-label={lang.text("inspect-inspectors")}
            tabindex="-1" data-testid="side">
            <InspectorPicker {open} pinned={model.side_panel.pinned} {lang} send={send.clone()} />
            <div class="tab-sheet" id="sheet" data-tab={open.tag()}>
                // Rendered three frames late, so that opening the page stays responsive.
                <Deferred after=3
                    content={unless_held(model, || inspector_content(model, open, send))} />
            </div>
        </section>
    }
}

/// Computes the content of a [`Deferred`] panel. While the panel is held, returns
/// `None`, which leaves the panel as it is.
pub(super) fn unless_held(model: &Model, content: impl FnOnce() -> Html) -> Option<Html> {
    if model.is_panel_held() { None } else { Some(content()) }
}

#[derive(PartialEq, Properties)]
struct InspectorPickerProps {
    open: Tab,
    pinned: bool,
    lang: Lang,
    send: Callback<Msg>,
}

/// The inspectors that have a tab of their own.
const MAIN_TABS: [Tab; 4] = [Tab::Story, Tab::Region, Tab::Store, Tab::Pd];

/// The tabs of the main inspectors, a dropdown with all of them, and the button that pins the open
/// one.
#[component]
fn InspectorPicker(props: &InspectorPickerProps) -> Html {
    let InspectorPickerProps { open, pinned, lang, ref send } = *props;
    let onchange = send_if_some(send, |event: Event| {
        let tag = effects::target_value(&event);
        // An exercise above the inspector may have pushed it out of view. So scroll to the
        // inspector, after the chosen one has been rendered.
        effects::defer(0, || effects::scroll_into_view("side"));
        Tab::ALL
            .iter()
            .find(|tab| tab.tag() == tag)
            .map(|tab| Msg::SidePanel(SidePanelMsg::Open(*tab)))
    });
    let is_main = MAIN_TABS.contains(&open);
    html! {
        <div class="inspector-head">
            { for MAIN_TABS.map(|tab| html! {
                <button type="button" class={classes!("tab", (tab == open).then_some("open"))}
                    aria-pressed={(tab == open).to_string()}
                    data-testid={format!("inspect-{}", tab.tag())}
                    onclick={send_on_event(send, Msg::SidePanel(SidePanelMsg::Open(tab)))}>
                    { lang.text(tab.title_key()) }
                </button>
            }) }
            <span class={classes!("tab", "more-tabs", (!is_main).then_some("open"))}>
                <span aria-hidden="true">{ lang.text("guide-more") }</span>
                <select id="inspector" data-testid="inspector" {onchange}
                    aria-label={lang.text("guide-more")}>
                    // A browser ignores `selected` on an option that the user has once picked. The
                    // key changes with the selection, so that Yew recreates the option.
                    { for Tab::ALL.iter().map(|tab| html! {
                        <option key={format!("{} {}", tab.tag(), *tab == open)} value={tab.tag()}
                            selected={*tab == open}>{ lang.text(tab.title_key()) }</option>
                    }) }
                </select>
            </span>
            <button type="button" class={classes!("pin", pinned.then_some("on"))}
                aria-pressed={pinned.to_string()} title={lang.text("inspect-pin")} data-testid="pin"
                onclick={send_on_event(send, Msg::SidePanel(SidePanelMsg::TogglePin))}>
                { lang.text("inspect-pin-short") }
            </button>
        </div>
    }
}

/// The content of the open inspector. Most consist only of the model's blocks of rows.
fn inspector_content(model: &Model, open: Tab, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    match open {
        Tab::Story => html! {
            <JustHappened {lang} items={model.side_texts.events.clone()}
                nothing={no_events_text(model)} cluster_names={model.cluster_names()}
                divergence={model.side_texts.divergence.clone()} send={send.clone()} />
        },
        Tab::Log => log_panel(model, send),
        Tab::Metrics => html! { <>{ inspector_blocks(model, send) }{ monitoring(model) }</> },
        _ => inspector_blocks(model, send),
    }
}

/// The text that says what to do while there are no events yet.
fn no_events_text(model: &Model) -> String {
    let key = if model.has_steps() { "no-event-yet-incident" } else { "no-event-yet" };
    model.lang.text(key).to_owned()
}

/// The inspector's blocks. While the visitor looks at the past, a note says which moment the blocks
/// describe, if that is not the shown one.
fn inspector_blocks(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    html! {
        <>
            if model.playback.cursor.is_some() && model.side_panel.content_at != model.frame.at {
                <p class="as-of">
                    { lang.text("inspect-as-of") }{ " · " }
                    { Elapsed(model.side_panel.content_at).to_string() }
                </p>
            }
            <InspectorBlocks {lang} blocks={model.side_panel.blocks.clone()}
                summaries={model.side_panel.summaries.clone()} cluster_names={model.cluster_names()}
                send={send.clone()} />
        </>
    }
}

pub(super) fn log_panel(model: &Model, send: &Callback<Msg>) -> Html {
    let lines: Vec<_> = model.frame.clusters.iter().map(|view| view.log_lines).collect();
    html! {
        <LogPanel lang={model.lang} filter={model.settings.log_filter} {lines}
            cluster_names={model.cluster_names()}
            logs={model.side_texts.logs.clone()} send={send.clone()} />
    }
}

/// A *Why?* button that asks for the causes of something. `subject` names it for screen readers.
pub(crate) fn why_button(
    id: String,
    asked: crate::model::side_panel::WhyQuestion,
    subject: &str,
    lang: Lang,
    send: &Callback<Msg>,
) -> Html {
    let opener = id.clone();
    html! {
        <button type="button" class="ask" {id}
            aria-label={format!("{} {subject}", lang.text("why"))}
            onclick={send_on_event(send, Msg::SidePanel(SidePanelMsg::AskWhy(asked, opener)))}>
            { lang.text("why") }
        </button>
    }
}
