//! The clusters on the screen: their picture, heatmap or table, the controls of the view, and each
//! cluster's release. Start at [`cluster_display`]. The picture's shapes come from `figure`.

mod heatmap;
mod heatmap_symbols;
pub(crate) mod live_picture;
mod message_card;
mod messages;
mod region_table;

use std::rc::Rc;

use figure::page_parts::action_bar::{release_caption, zoom_switch};
use scenario::ClusterConfig;
use sim::Release;
use view::picture::compared_values;
use view::scene::{Layer, Layers, Measurement, ZoomLevel};
use view::{EntityRef, Lang};
use yew::{Callback, Html, html};

use self::heatmap::Heatmap;
use self::live_picture::{LivePicture, SceneFeed};
use self::message_card::message_card;
use self::region_table::RegionTable;
use super::drawer::monitoring::monitoring;
use super::wrappers::memo::memo;
use super::{send_if_some, send_on_event};
use crate::effects;
use page_model::Model;
use page_model::choices::settings::RegionDisplay;
use page_model::choices::viewing::ViewMsg;
use page_model::messages::{GuideMsg, Msg};
use page_model::runs::names::{cluster_letter, release_name};

/// The height that a heatmap's heading and legend take, in pixels.
const HEATMAP_MARGIN: f64 = 76.0;
/// The pixels between clusters that are shown side by side.
const CLUSTER_GAP: f64 = 12.0;

/// The clusters as a picture, heatmaps or tables, or else their monitoring. Empty until the
/// available space has been measured.
pub(crate) fn cluster_display(model: &Model, feed: &Rc<SceneFeed>, send: &Callback<Msg>) -> Html {
    let Some(room) = model.choices.screen.scene_box else { return Html::default() };
    if model.shown.focus().scene.layers.has(Layer::Monitoring) {
        return monitoring(model);
    }
    if model.state().region_display() == RegionDisplay::Picture {
        return html! {
            <>
                <LivePicture feed={feed.clone()} send={send.clone()} />
                { message_card(model, send) }
            </>
        };
    }

    // Heatmaps or tables: one section for each shown cluster, side by side.
    let lang = model.choices.lang;
    let shown = &model.shown.focus().panels;
    let width = f64::from(room.width) / shown.len() as f64 - CLUSTER_GAP;
    let (matching_count, _) = model.shown.regions().matches_and_total;
    let cluster_section = |index: usize| {
        let view = model.runs.cluster_view(index);
        let rows = model.shown.regions().rows[index].clone();
        let heading = model.state().cluster_name(index);
        html! {
            <section key={index} aria-label={heading.clone()}
                data-testid={format!("world-{index}")}>
                <h2>{ heading }</h2>
                if model.state().region_display() == RegionDisplay::Heatmap {
                    <Heatmap {index} {lang} {rows} stretch={model.choices.filter.zoom_range}
                        all={matching_count} differing={model.shown.regions().differing.clone()}
                        selected={model.choices.selected()} send={send.clone()}
                        size={(width, f64::from(room.height) - HEATMAP_MARGIN)} />
                } else {
                    <div class="twin-box" tabindex="0">
                        <RegionTable {lang} matrix={view.matrix.clone()} {rows}
                            resolvers={view.resolvers.clone()}
                            selected={model.choices.selected().and_then(EntityRef::region)} />
                    </div>
                }
            </section>
        }
    };
    html! {
        <div class="twins">
            <div class="twin-row">{ for shown.iter().copied().map(cluster_section) }</div>
            if model.state().region_display() == RegionDisplay::Heatmap {
                { heatmap::legend(lang) }
            }
        </div>
    }
}

/// The controls above the scene: which cluster is shown, the layers, and the zoom level.
pub(crate) fn view_choices(model: &Model, send: &Callback<Msg>) -> Html {
    let focus = model.shown.focus();
    let is_pair = model.runs.frame.clusters.len() == 2;
    let mut values = Vec::new();
    if focus.has_cluster_switch {
        let views: Vec<_> = model.runs.frame.clusters.iter().collect();
        values = compared_values(&views, &focus.scene);
    }
    let props = ViewProps {
        values,
        switch: focus.has_cluster_switch.then(|| (model.state().cluster_names(), focus.panels[0])),
        layers: focus.scene.layers,
        wants_both: is_pair.then_some(model.choices.viewing.wants_both),
        zoom: focus.scene.zoom,
        lang: model.choices.lang,
        send: send.clone(),
    };
    memo(draw_view_choices, props)
}

#[derive(PartialEq)]
struct ViewProps {
    /// If only one cluster fits: the names of all, and the index of the shown one.
    switch: Option<(Vec<String>, usize)>,
    /// The large value for each cluster's button in that switch. Empty if there is none.
    values: Vec<Measurement>,
    layers: Layers,
    /// Whether the visitor has asked for both clusters; `None` unless there are two.
    wants_both: Option<bool>,
    zoom: ZoomLevel,
    lang: Lang,
    send: Callback<Msg>,
}

fn draw_view_choices(props: &ViewProps) -> Html {
    let ViewProps { ref switch, zoom, lang, ref send, .. } = *props;
    let cluster_button = |index: usize, name: &str, is_shown: bool| {
        html! {
            <button type="button" aria-pressed={is_shown.to_string()}
                data-testid={format!("side-{index}")}
                onclick={send_on_event(send, ViewMsg::ShowCluster(index).into())}>
                { name }
                if let Some(value) = props.values.get(index) {
                    { " " }{ figure::tab_value(*value, lang) }
                }
            </button>
        }
    };
    let on_zoom = send.reform(|name| Msg::Guide(GuideMsg::ClickButton(name, None)));
    html! {
        <>
            if let Some((names, shown)) = switch {
                <div class="view-switch" role="group" aria-label={lang.text("cluster")}>
                    { for names.iter().enumerate().map(|(index, name)| {
                        cluster_button(index, name, index == *shown)
                    }) }
                </div>
            }
            { layer_menu(props) }
            { zoom_switch(zoom, lang, Some(&on_zoom)) }
        </>
    }
}

/// A collapsible list with a checkbox for each layer of the picture. When two clusters are
/// compared, a further checkbox shows both at once.
fn layer_menu(props: &ViewProps) -> Html {
    let ViewProps { layers, wants_both, lang, ref send, .. } = *props;
    let checkbox = |test_id: &'static str, label_key, is_on: bool, msg: ViewMsg| {
        let disabled = !props.zoom.has_layers() && msg != ViewMsg::ToggleBoth;
        html! {
            <label>
                <input type="checkbox" checked={is_on} {disabled} data-testid={test_id}
                    onchange={send.reform(move |_| msg.clone().into())} />
                { lang.text(label_key) }
            </label>
        }
    };

    let layer_checkbox = |layer: Layer| {
        let key = match layer {
            Layer::Messages => "layer-messages",
            Layer::Logs => "layer-logs",
            Layer::Raft => "layer-raft",
            Layer::Caches => "layer-caches",
            Layer::Disks => "layer-disks",
            Layer::Counts => "layer-counts",
            Layer::Components => "layer-components",
            // Only a step puts the monitoring in the picture's place. The visitor has the drawer.
            Layer::Monitoring => return Html::default(),
        };
        checkbox(key, key, layers.has(layer), ViewMsg::ToggleLayer(layer))
    };
    html! {
        <details class="layers">
            <summary data-testid="layers">{ lang.text("view-layers") }</summary>
            <div>
                { for Layer::ALL.map(layer_checkbox) }
                if let Some(wants_both) = wants_both {
                    { checkbox("show-both", "layer-both", wants_both, ViewMsg::ToggleBoth) }
                }
            </div>
        </details>
    }
}

/// A dropdown for each cluster's release. A lesson's release is fixed, and is only named. The
/// dropdowns are hidden while the action bar is collapsed to its suggested action.
pub(crate) fn release_pickers(model: &Model, send: &Callback<Msg>) -> Html {
    if model.state().activity().is_course() {
        return html! { <span>{ "TiKV " }{ model.state().cluster_name(0) }</span> };
    }
    // The editor's form has the releases.
    if model.state().has_folded_actions() || model.choices.classroom.editor().is_some() {
        return Html::default();
    }
    let lang = model.choices.lang;
    let session = model.runs.on_screen();
    let picker = |(index, config): (usize, &ClusterConfig)| {
        let name = release_name(session.run().scenario(), config, lang);
        let props = ReleaseProps { lang, index, chosen: config.release, name, send: send.clone() };
        memo(release_picker, props)
    };
    let configs = session.behaviors();
    html! {
        <>
            { release_caption(configs.len(), lang) }
            { for configs.iter().enumerate().map(picker) }
        </>
    }
}

#[derive(PartialEq)]
struct ReleaseProps {
    lang: Lang,
    index: usize,
    /// `None` for behaviors that no release has.
    chosen: Option<Release>,
    name: String,
    send: Callback<Msg>,
}

/// The release's short name, under a transparent dropdown whose options name ranges of releases.
fn release_picker(props: &ReleaseProps) -> Html {
    let ReleaseProps { lang, index, chosen, ref name, ref send } = *props;
    let onchange = send_if_some(send, move |event: yew::Event| {
        let release = Release::from_name(&effects::target_value(&event))?;
        Some(Msg::SetRelease(index, release))
    });
    html! {
        <span class="release-choice">
            <span aria-hidden="true">{ name }</span>
            <select {onchange}
                aria-label={format!("{} {}", lang.text("release"), cluster_letter(index))}
                data-testid={format!("release-{index}")} data-release={chosen.map(Release::name)}>
                { release_options(chosen, lang) }
                if chosen.is_none() {
                    <option value="" selected=true>{ name }</option>
                }
            </select>
        </span>
    }
}

/// The releases by line, newest first. Previews and branches belong to no line, and come last.
fn release_options(chosen: Option<Release>, lang: Lang) -> Html {
    let newest_first = || Release::ALL.into_iter().rev();
    let mut lines: Vec<&str> = newest_first().filter_map(Release::line).collect();
    lines.dedup();
    let group = |line: Option<&'static str>| {
        html! {
            <optgroup label={line.unwrap_or(lang.text("release-others"))}>
                // A browser ignores `selected` on an option that the user has once picked. The key
                // changes with the selection, so that Yew recreates the option.
                { for newest_first().filter(|release| release.line() == line).map(|release| html! {
                    <option key={format!("{release} {}", chosen == Some(release))}
                        value={release.name()} selected={chosen == Some(release)}>
                        { format!("TiKV {}", release.range()) }
                    </option>
                }) }
            </optgroup>
        }
    };
    lines.into_iter().map(Some).chain([None]).map(group).collect()
}
