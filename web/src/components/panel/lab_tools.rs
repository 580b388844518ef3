//! The lab's list of scenarios, its menu of tools, and the tools that are open.

use std::rc::Rc;

use figure::issue_link;
use scenario::{ClusterTarget, MAX_CLUSTERS, Text};
use sim::sorted::SortedSet;
use view::Lang;
use yew::{Callback, Event, Html, html};

use super::behaviors::BehaviorPanel;
use crate::components::cluster_names::joined_names;
use crate::components::wrappers::memo::memo;
use crate::components::{send_from_dropdown, send_on_event};
use crate::effects;
use page_model::Model;
use page_model::choices::console::ConsoleMsg;
use page_model::choices::menu::MenuMsg;
use page_model::choices::palette::PaletteMsg;
use page_model::choices::panel::{SidePanelMsg, Tool};
use page_model::choices::screen::ScreenMsg;
use page_model::choices::settings::{Preference, RegionDisplay};
use page_model::messages::{ClusterMsg, Msg};

pub(super) fn scenario_and_tools(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <div class="setup-row panel-top">
            { scenario_picker(model, send) }
            { tool_menu(model, send) }
        </div>
    }
}

/// The tools that the visitor has opened. They stand below the tab's content, so no tab moves.
pub(super) fn open_tools(model: &Model, send: &Callback<Msg>) -> Html {
    let show_picture = Msg::SetPreference(Preference::RegionDisplay(RegionDisplay::Picture));
    html! {
        <div class="setup">
            if model.choices.panel.shows(Tool::Behaviors) {
                <div class="cluster-tools">
                    { for (0..model.runs.frame.clusters.len()).map(|index| {
                        cluster_tools(model, index, send)
                    }) }
                </div>
            }
            if model.state().region_display() == RegionDisplay::Table {
                <button type="button" data-testid="show-as-picture"
                    onclick={send.reform(move |_| {
                        // The button disappears with the table, so move the keyboard's focus first.
                        effects::focus("tools");
                        show_picture.clone()
                    })}>
                    { model.choices.lang.text("show-as-picture") }
                </button>
            }
        </div>
    }
}

fn tool_menu(model: &Model, send: &Callback<Msg>) -> Html {
    let state = model.state();
    let props = ToolMenuProps {
        open_tools: model.choices.panel.open_tools.clone(),
        is_pinned: model.choices.panel.pinned,
        cluster_names: state.cluster_names(),
        target: state.target_clusters(),
        selection_name: state.selection_name(),
        lang: model.choices.lang,
        send: send.clone(),
    };
    memo(draw_tool_menu, props)
}

#[derive(PartialEq)]
struct ToolMenuProps {
    open_tools: SortedSet<Tool>,
    is_pinned: bool,
    cluster_names: Vec<String>,
    /// The clusters that commands go to.
    target: ClusterTarget,
    selection_name: String,
    lang: Lang,
    send: Callback<Msg>,
}

/// The menu with the tools, Pin, Run in, the table, the actions on the selection, and the way out
/// of the lab.
fn draw_tool_menu(props: &ToolMenuProps) -> Html {
    let ToolMenuProps { lang, ref send, .. } = *props;
    let item = |tool: Tool, label_key: &'static str| {
        let onchange = send_from_dropdown(send, Msg::SidePanel(SidePanelMsg::ToggleTool(tool)));
        html! {
            <label>
                <input type="checkbox" checked={props.open_tools.contains(&tool)} {onchange}
                    data-testid={label_key} />
                { lang.text(label_key) }
            </label>
        }
    };
    let toggle_pin = send_from_dropdown(send, Msg::SidePanel(SidePanelMsg::TogglePin));
    let show_table = Msg::SetPreference(Preference::RegionDisplay(RegionDisplay::Table));
    let close_lab = send.reform(|_| {
        // The menu disappears with the lab, so move the keyboard's focus first.
        effects::focus("screen");
        ScreenMsg::ToggleLab.into()
    });
    html! {
        <details class="dropdown tool-menu">
            <summary id="tools" data-testid="tools">{ lang.text("lab-tools") }</summary>
            <div>
                { item(Tool::Behaviors, "lab-tool-behaviors") }
                { item(Tool::Time, "lab-tool-time") }
                <hr />
                <label>
                    <input type="checkbox" checked={props.is_pinned} data-testid="pin"
                        onchange={toggle_pin} />
                    { lang.text("inspect-pin") }
                </label>
                if props.cluster_names.len() > 1 { { target_picker(props) } }
                <hr />
                <button type="button" data-testid="show-as-table"
                    onclick={send_from_dropdown(send, show_table)}>
                    { lang.text("show-as-table") }
                </button>
                { palette_button(lang, send) }
                <button type="button" data-testid="held-menu" aria-haspopup="menu"
                    onclick={send_from_dropdown(send, MenuMsg::OpenForSelection.into())}>
                    { format!("{}: {}", lang.text("actions"), props.selection_name) }
                </button>
                <button type="button" data-testid="toggle-lab" onclick={close_lab}>
                    { lang.text("lab-close") }
                </button>
            </div>
        </details>
    }
}

/// The dropdown that chooses where commands are sent: to all clusters, or to one of them.
fn target_picker(props: &ToolMenuProps) -> Html {
    let ToolMenuProps { ref cluster_names, target: chosen, lang, ref send, .. } = *props;
    // An option's value is its cluster's index, or empty for all clusters.
    let onchange = send.reform(|event: Event| {
        let index = effects::target_value(&event).parse();
        Msg::Console(ConsoleMsg::SetTarget(index.map_or(ClusterTarget::All, ClusterTarget::One)))
    });
    let option = |target: ClusterTarget, value: String, label: &str| {
        // The key changes with the selection, because a browser ignores `selected` on an option
        // that the user has once picked.
        let selected = target == chosen;
        let key = format!("{value} {selected}");
        html! { <option {key} {value} {selected}>{ label }</option> }
    };
    html! {
        <label class="console-target">
            { lang.text("console-clusters") }
            <select data-testid="console-target" {onchange}>
                { option(ClusterTarget::All, String::new(), &joined_names(cluster_names, lang)) }
                { for cluster_names.iter().enumerate().map(|(cluster, name)| {
                    option(ClusterTarget::One(cluster), cluster.to_string(), name)
                }) }
            </select>
        </label>
    }
}

/// The dropdown that opens another incident or cluster from the library.
fn scenario_picker(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let open_id = model.runs.on_screen().run().scenario().id.clone();
    let custom_title = model.state().custom_title().map(|title| title.get(lang).to_owned());
    let label = lang.text(if model.runs.has_steps() { "incident" } else { "cluster" });
    let incidents = model.choices.incidents.clone();
    let send = send.clone();
    let leads_to_own = model.state().own_cluster_page().is_some();
    let props =
        ScenariosProps { lang, label, incidents, open_id, custom_title, leads_to_own, send };
    memo(scenario_dropdown, props)
}

#[derive(PartialEq)]
struct ScenariosProps {
    lang: Lang,
    label: &'static str,
    incidents: Rc<[(&'static str, Text)]>,
    /// The ID of the scenario on the screen.
    open_id: String,
    /// The title of that scenario, if it is the user's own and therefore not among `incidents`.
    custom_title: Option<String>,
    /// Whether the last option leads to "Check your cluster".
    leads_to_own: bool,
    send: Callback<Msg>,
}

/// A dropdown of the library's scenarios. A user's own scenario is an extra option at the top.
fn scenario_dropdown(props: &ScenariosProps) -> Html {
    const OWN_CLUSTER: &str = "check-own-cluster";
    let ScenariosProps {
        lang, label, ref incidents, ref open_id, ref custom_title, ref send, ..
    } = *props;
    let shown_value = if custom_title.is_some() { String::new() } else { open_id.clone() };
    let onchange = send.reform(move |event: Event| match effects::target_value(&event) {
        id if id == OWN_CLUSTER => {
            // The scenario stays on the screen, so it stays selected.
            effects::select_option(&event, &shown_value);
            Msg::CheckOwnCluster
        }
        id => Msg::OpenScenario(id),
    });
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
                        if let Some((issue, _)) = issue_link(id) { { issue }{ " · " } }
                        { title.get(lang) }
                    </option>
                }
            }) }
            if props.leads_to_own {
                <option value={OWN_CLUSTER}>{ lang.text("choice-own-cluster") }</option>
            }
        </select>
    }
}

/// A cluster's behaviors and invariants, and the buttons that copy and remove it.
fn cluster_tools(model: &Model, index: usize, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let cluster_count = model.runs.frame.clusters.len();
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
        <div key={index} role="group" aria-label={model.state().cluster_name(index)}>
            <b>{ model.state().cluster_name(index) }</b>
            <BehaviorPanel cluster={index} {lang} {behaviors} send={send.clone()} />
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
    let lang = model.choices.lang;
    let (class, symbol, title) = match model.runs.cluster_view(cluster_index).violations.first() {
        None => ("lamp ok", "✓", lang.text("invariants-hold").to_owned()),
        Some(violation) => {
            ("lamp bad", "✗", format!("{}: {violation}", lang.text("invariants-broken")))
        }
    };
    html! { <span {class} role="img" aria-label={title.clone()} {title}>{ symbol }</span> }
}

/// The button that opens the command palette. It shows the platform's keyboard shortcut.
fn palette_button(lang: Lang, send: &Callback<Msg>) -> Html {
    let keys = if effects::has_command_key() { "⌘K" } else { "Ctrl K" };
    html! {
        <button type="button" data-testid="palette-open" aria-haspopup="dialog"
            aria-keyshortcuts="Control+K Meta+K" title={lang.text("palette-hint")}
            onclick={send_from_dropdown(send, PaletteMsg::Toggle.into())}>
            { lang.text("palette") }{ " " }<small aria-hidden="true">{ keys }</small>
        </button>
    }
}
