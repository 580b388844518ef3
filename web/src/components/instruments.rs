//! The panel beside the clusters: the exercise, the answer to *Why?*, the console, and the lab's
//! tools and inspectors.

use scenario::MAX_CLUSTERS;
use std::rc::Rc;

use scenario::Text;
use view::Lang;
use yew::{Callback, Event, Html, Properties, classes, component, html};

use super::behaviors::BehaviorPanel;
use super::build::build_button;
use super::console::ConsolePanel;
use super::deferred::Deferred;
use super::exercise::exercise_panel;
use super::filter::filter_bar;
use super::inspectors::{inspector_section, log_panel, unless_held};
use super::overlays::palette_button;
use super::send_on_event;
use super::steps::step_navigation;
use super::why::why_panel;
use crate::effects;
use crate::model::side_panel::{SidePanelMsg, Tool};
use crate::model::{ClusterMsg, LayoutMode, Model, Msg, Preference, RegionDisplay};

/// Whether the page has the side panel. Without it, an answer to *Why?* is an overlay.
pub(crate) fn has_side_panel(model: &Model) -> bool {
    let has_content = model.has_console() || has_exercise(model);
    has_content && model.activity().shows_run() && !model.activity().hides_cluster()
}

/// Whether the side panel shows the exercise. In the course, the lesson's own panel does.
fn has_exercise(model: &Model) -> bool {
    model.shows_exercise() && !model.activity().is_course()
}

/// The console. In the course it has another placeholder, and no button for the selection's menu.
pub(super) fn console_panel(model: &Model, send: &Callback<Msg>) -> Html {
    let is_course = model.activity().is_course();
    let hint = if is_course { "lesson-console-hint" } else { "console-hint" };
    let selection = if is_course { None } else { Some(model.selection_name()) };
    html! {
        <ConsolePanel lang={model.lang} console={model.console.clone()} held={selection} {hint}
            cluster_names={model.cluster_names()} target={model.target_clusters()}
            send={send.clone()} />
    }
}

/// The side panel. It takes room from the clusters instead of covering them.
pub(crate) fn instruments(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let is_lab = model.mode == LayoutMode::Lab;
    html! {
        <aside class="instruments" aria-label={lang.text("instruments")} data-testid="instruments">
            <h2 class="unseen">{ lang.text("instruments") }</h2>
            <div class="instrument-list">
                { why_panel(model, send) }
                if has_exercise(model) { { exercise_panel(model, Html::default(), send) } }
                if is_lab {
                    <Deferred content={unless_held(model, || setup_section(model, send))} />
                    { inspector_section(model, send) }
                } else if model.has_console() {
                    { log_panel(model, send) }
                }
            </div>
            if model.has_console() { { console_panel(model, send) } }
        </aside>
    }
}

/// The top of the lab's panel: the scenario picker, the tools, the filter and the scenario's steps.
fn setup_section(model: &Model, send: &Callback<Msg>) -> Html {
    // The scenario's opening text is shown only before the run starts. For a user's own scenario
    // (which has a custom title) it stays, because it may state a limit of the scenario, such as
    // that it holds only a sample of a real cluster.
    let has_opening = model.is_paused_at_start() || model.custom_title().is_some();
    let opening = model.run().scenario().opening.get(model.lang);
    // The filter bar stays visible without the tools while a filter hides Regions, or while the
    // heatmap or table is shown: the bar has the switch back to the picture.
    let is_view_changed =
        !model.filter.text.is_empty() || model.region_display() != RegionDisplay::Picture;
    html! {
        <div class="setup">
            <div class="setup-row">
                { scenario_picker(model, send) }
                { tool_menu(model, send) }
            </div>
            if model.side_panel.shows(Tool::Build) {
                <div class="setup-row">
                    { build_button(model, send) }
                    { palette_button(model.lang, send) }
                </div>
            }
            if model.side_panel.shows(Tool::Behaviors) {
                <div class="cluster-tools">
                    { for (0..model.frame.clusters.len()).map(|index| {
                        cluster_tools(model, index, send)
                    }) }
                </div>
            }
            if model.side_panel.shows(Tool::Filter) || is_view_changed {
                { filter_bar(model, view_switch(model, send), send) }
            }
            if has_opening && !opening.is_empty() { <p data-testid="opening">{ opening }</p> }
            { step_navigation(model, send) }
        </div>
    }
}

/// The menu that opens and closes each tool. It closes after a choice, or it would cover the tool.
fn tool_menu(model: &Model, send: &Callback<Msg>) -> Html {
    let item = |tool: Tool, label_key: &'static str| {
        let onchange = send.reform(move |_| {
            effects::close_open_details();
            Msg::SidePanel(SidePanelMsg::ToggleTool(tool))
        });
        html! {
            <label>
                <input type="checkbox" checked={model.side_panel.shows(tool)} {onchange} />
                { model.lang.text(label_key) }
            </label>
        }
    };
    html! {
        <details class="layers tool-menu">
            <summary data-testid="tools">{ model.lang.text("lab-tools") }</summary>
            <div>
                { item(Tool::Build, "lab-tool-build") }
                { item(Tool::Behaviors, "lab-tool-behaviors") }
                { item(Tool::Filter, "lab-tool-filter") }
                { item(Tool::Time, "lab-tool-time") }
            </div>
        </details>
    }
}

/// The dropdown that opens another incident or cluster from the library.
fn scenario_picker(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let open_id = model.runs.on_screen().run().scenario().id.clone();
    let custom_title = model.custom_title().map(|title| title.get(lang).to_owned());
    let label = lang.text(if model.has_steps() { "incident" } else { "cluster" });
    html! {
        <Scenarios {lang} {label} incidents={model.incidents.clone()} {open_id} {custom_title}
            send={send.clone()} />
    }
}

#[derive(PartialEq, Properties)]
struct ScenariosProps {
    lang: Lang,
    label: &'static str,
    incidents: Rc<[(&'static str, Text)]>,
    /// The ID of the scenario on the screen.
    open_id: String,
    /// The title of that scenario, if it is the user's own and therefore not among `incidents`.
    custom_title: Option<String>,
    send: Callback<Msg>,
}

/// A dropdown of the library's scenarios. A user's own scenario is an extra option at the top.
#[component]
fn Scenarios(props: &ScenariosProps) -> Html {
    let ScenariosProps { lang, label, ref incidents, ref open_id, ref custom_title, ref send } =
        *props;
    let onchange = send.reform(|event: Event| Msg::OpenScenario(effects::target_value(&event)));
    html! {
        <select {onchange} aria-label={label} data-testid="incident">
            if let Some(title) = custom_title {
                <option value="" selected=true>{ title.clone() }</option>
            }
            { for incidents.iter().map(|(id, title)| {
                // A browser ignores `selected` on an option that the user has once picked. The key
                // changes with the selection, so that Yew recreates the option.
                let selected = custom_title.is_none() && id == open_id;
                html! {
                    <option key={format!("{id} {selected}")} value={*id} {selected}>
                        { title.get(lang) }
                    </option>
                }
            }) }
        </select>
    }
}

/// A cluster's behaviors and invariants, and the buttons that copy and remove it.
fn cluster_tools(model: &Model, index: usize, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let cluster_count = model.frame.clusters.len();
    let behaviors = model.runs.on_screen().behaviors()[index].behaviors;
    let button = |key: &'static str, id: &str, msg: ClusterMsg| {
        html! {
            <button type="button" class="quiet" data-testid={format!("{id}-{index}")}
                onclick={send_on_event(send, Msg::Clusters(msg))}>
                { lang.text(key) }
            </button>
        }
    };
    html! {
        <div key={index} role="group" aria-label={model.cluster_name(index)}>
            <b>{ model.cluster_name(index) }</b>
            <BehaviorPanel world={index} {lang} {behaviors} send={send.clone()} />
            if cluster_count < MAX_CLUSTERS {
                { button("cluster-copy", "copy-world", ClusterMsg::Copy(index)) }
            }
            if cluster_count > 1 {
                { button("cluster-remove", "remove-world", ClusterMsg::Remove(index)) }
            }
            { invariant_lamp(model, index) }
        </div>
    }
}

/// A lamp that shows whether the cluster's invariants hold. Its tooltip names the first violation.
fn invariant_lamp(model: &Model, cluster_index: usize) -> Html {
    let lang = model.lang;
    let (class, symbol, title) = match model.cluster_view(cluster_index).violations.first() {
        None => ("lamp ok", "✓", lang.text("invariants-hold").to_owned()),
        Some(violation) => {
            ("lamp bad", "✗", format!("{}: {violation}", lang.text("invariants-broken")))
        }
    };
    html! { <span {class} role="img" aria-label={title.clone()} {title}>{ symbol }</span> }
}

/// The buttons that show the Regions as a picture, a heatmap or a table.
fn view_switch(model: &Model, send: &Callback<Msg>) -> Html {
    let button = |display: RegionDisplay| {
        let is_on = display == model.region_display();
        let choose = Msg::SetPreference(Preference::RegionDisplay(display));
        html! {
            <button type="button" class={classes!(is_on.then_some("on"))}
                aria-pressed={is_on.to_string()} data-testid={format!("form-{}", display.name())}
                onclick={send_on_event(send, choose)}>
                { model.lang.text(display.label_key()) }
            </button>
        }
    };
    html! {
        <div class="segments" role="group" aria-label={model.lang.text("view")}>
            { for RegionDisplay::ALL.map(button) }
        </div>
    }
}
