//! The panel beside the clusters. In the lab it shows one tab at a time: Steps, *Why?* or an
//! inspector. The goals of an exercise stay at its foot, whichever tab is open. It also has the
//! lab's tools. Start at [`instruments`].

mod advice;
mod behaviors;
pub(super) mod exercise;
pub(super) mod exercise_status;
mod inspector_blocks;
mod inspector_rows;
pub(super) mod inspectors;
mod just_happened;
mod lab_tools;
pub(super) mod steps;
pub(super) mod why;

use view::Lang;
use view::inspect::Tab;
use yew::{Callback, Event, Html, classes, html};

use self::exercise_status::exercise_status;
use self::inspectors::inspector_content;
use self::lab_tools::{open_tools, scenario_and_tools};
use self::steps::{opening_text, steps_tab};
use self::why::why_panel;
use super::wrappers::deferred::{Deferred, unless_held};
use super::wrappers::memo::memo;
use super::{send_if_some, send_on_event};
use crate::effects;
use page_model::Model;
use page_model::choices::panel::{PanelTab, SidePanelMsg};
use page_model::choices::screen::LayoutMode;
use page_model::messages::Msg;

/// The number of tabs that have a button. The other inspectors are under More.
const TAB_BUTTONS: usize = 4;

/// Whether the page has the side panel. An exercise keeps it when the lab is closed.
pub(crate) fn has_side_panel(model: &Model) -> bool {
    model.state().activity().shows_run()
        && (model.choices.mode == LayoutMode::Lab || model.state().has_exercise_in_panel())
}

/// The side panel. It takes room from the clusters instead of covering them.
pub(crate) fn instruments(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let is_lab = model.choices.mode == LayoutMode::Lab;
    let open = if is_lab { model.state().open_tab() } else { PanelTab::Steps };
    let has_steps = model.state().has_steps_tab();
    let tabs = TabRowProps { open, has_steps, lang, send: send.clone() };
    html! {
        <aside class="instruments" aria-label={lang.text("instruments")} data-testid="instruments">
            <h2 class="unseen">{ lang.text("instruments") }</h2>
            if is_lab {
                <Deferred content={unless_held(model, || scenario_and_tools(model, send))} />
            }
            <section class="side" id="side" aria-label={lang.text("inspect-inspectors")}
                tabindex="-1" data-testid="side">
                if is_lab { { memo(tab_row, tabs) } }
                // Rendered three frames late, so that opening the page stays responsive.
                <Deferred after=3 content={unless_held(model, || tab_sheet(model, open, send))} />
            </section>
            if is_lab { <Deferred content={unless_held(model, || open_tools(model, send))} /> }
            if model.state().has_exercise_in_panel() {
                <div class="panel-foot">{ exercise_status(model, Html::default(), send) }</div>
            }
        </aside>
    }
}

/// The content of the open tab. Its key lets each tab begin at its top.
fn tab_sheet(model: &Model, open: PanelTab, send: &Callback<Msg>) -> Html {
    let (tag, _) = tag_and_title_key(open);
    html! {
        <div class="tab-sheet" id="sheet" key={tag} data-tab={tag} tabindex="0">
            // The scenario's text is on the first tab that opens.
            if open == PanelTab::Inspector(Tab::Story) && !model.state().has_steps_tab() {
                { opening_text(model) }
            }
            { match open {
                PanelTab::Steps => steps_tab(model, send),
                PanelTab::Why => why_panel(model, send),
                PanelTab::Inspector(tab) => inspector_content(model, tab, send),
            } }
        </div>
    }
}

/// A tab's name in the markup, and the text key of its title.
fn tag_and_title_key(tab: PanelTab) -> (&'static str, &'static str) {
    match tab {
        PanelTab::Steps => ("steps", "tab-steps"),
        PanelTab::Why => ("why", "why"),
        PanelTab::Inspector(tab) => (tab.tag(), tab.title_key()),
    }
}

#[derive(PartialEq)]
struct TabRowProps {
    open: PanelTab,
    has_steps: bool,
    lang: Lang,
    send: Callback<Msg>,
}

/// A button for each of the first tabs, and a dropdown with all inspectors.
fn tab_row(props: &TabRowProps) -> Html {
    let mut tabs = Vec::new();
    if props.has_steps {
        tabs.push(PanelTab::Steps);
    }
    tabs.push(PanelTab::Why);
    tabs.extend(Tab::ALL.iter().copied().map(PanelTab::Inspector));
    tabs.truncate(TAB_BUTTONS);

    let is_under_more = !tabs.contains(&props.open);
    html! {
        <div class="inspector-head">
            { for tabs.into_iter().map(|tab| tab_button(props, tab)) }
            <span class={classes!("tab", "more-tabs", is_under_more.then_some("open"))}>
                <span aria-hidden="true">{ props.lang.text("guide-more") }</span>
                { inspector_dropdown(props) }
            </span>
        </div>
    }
}

fn tab_button(props: &TabRowProps, tab: PanelTab) -> Html {
    let (tag, title_key) = tag_and_title_key(tab);
    let is_open = tab == props.open;
    let msg = match tab {
        PanelTab::Steps => SidePanelMsg::OpenSteps,
        PanelTab::Why => SidePanelMsg::OpenWhy,
        PanelTab::Inspector(tab) => SidePanelMsg::Open(tab),
    };
    html! {
        <button type="button" class={classes!("tab", is_open.then_some("open"))}
            aria-pressed={is_open.to_string()} data-testid={format!("inspect-{tag}")}
            onclick={send_on_event(&props.send, Msg::SidePanel(msg))}>
            { props.lang.text(title_key) }
        </button>
    }
}

fn inspector_dropdown(props: &TabRowProps) -> Html {
    let TabRowProps { open, lang, ref send, .. } = *props;
    let onchange = send_if_some(send, |event: Event| {
        let tag = effects::target_value(&event);
        let tab = Tab::ALL.iter().find(|tab| tab.tag() == tag)?;
        Some(Msg::SidePanel(SidePanelMsg::Open(*tab)))
    });
    let option = |tab: &Tab| {
        // A browser ignores `selected` on an option that the user has once picked. The key changes
        // with the selection, so that Yew recreates the option.
        let selected = open == PanelTab::Inspector(*tab);
        html! {
            <option key={format!("{} {selected}", tab.tag())} value={tab.tag()} {selected}>
                { lang.text(tab.title_key()) }
            </option>
        }
    };
    html! {
        <select id="inspector" data-testid="inspector" {onchange}
            aria-label={lang.text("guide-more")}>
            // Otherwise the first inspector counts as chosen, and choosing it does nothing.
            if !matches!(open, PanelTab::Inspector(_)) {
                <option value="" selected=true hidden=true></option>
            }
            <>{ for Tab::ALL.iter().map(option) }</>
        </select>
    }
}
