//! The clusters on the screen: their picture, heatmap or table, the controls of the view, and each
//! cluster's release. Compared clusters are named by letters: A, B, C and D.

use std::rc::Rc;

use figure::action_bar::zoom_switch;
use scenario::ClusterTarget;
use sim::Release;
use view::scene::Layer;
use view::{EntityRef, Lang};
use yew::{Callback, Html, Properties, component, html};

use super::heatmap::{self, Heatmap};
use super::live_picture::{LivePicture, SceneFeed};
use super::monitoring::monitoring;
use super::region_table::RegionTable;
use super::{send_if_some, send_on_event};
use crate::effects;
use crate::model::guide::GuideMsg;
use crate::model::viewing::ViewMsg;
use crate::model::{Model, Msg, RegionDisplay};

/// The height that a heatmap's heading and legend take, in pixels.
const HEATMAP_MARGIN: f64 = 76.0;
/// The pixels between clusters that are shown side by side.
const CLUSTER_GAP: f64 = 12.0;

/// The clusters as a picture, heatmaps or tables, or else their monitoring. Empty until the
/// available space has been measured.
pub(crate) fn cluster_display(model: &Model, feed: &Rc<SceneFeed>, send: &Callback<Msg>) -> Html {
    let Some(room) = model.screen.scene_box else { return Html::default() };
    if model.viewing.scene.layers.has(Layer::Monitoring) {
        return monitoring(model);
    }
    if model.region_display() == RegionDisplay::Picture {
        return html! { <LivePicture feed={feed.clone()} send={send.clone()} /> };
    }

    // Heatmaps or tables: one section for each shown cluster, side by side.
    let lang = model.lang;
    let shown = model.shown_clusters();
    let width = f64::from(room.width) / shown.len() as f64 - CLUSTER_GAP;
    let (matching_count, _) = model.filter.matches_and_total;
    let cluster_section = |index: usize| {
        let view = model.cluster_view(index);
        let rows = model.filter.rows[index].clone();
        let heading = format!("{} · {}", cluster_letter(index), release_name(model, index));
        html! {
            <section key={index} aria-label={heading.clone()}
                data-testid={format!("world-{index}")}>
                <h2>{ heading }</h2>
                if model.region_display() == RegionDisplay::Heatmap {
                    <Heatmap {index} {lang} {rows} stretch={model.filter.zoom_range}
                        all={matching_count} differing={model.differing_regions.clone()}
                        selected={model.selected} send={send.clone()}
                        size={(width, f64::from(room.height) - HEATMAP_MARGIN)} />
                } else {
                    <div class="twin-box" tabindex="0">
                        <RegionTable {lang} matrix={view.matrix.clone()} {rows}
                            resolvers={view.resolvers.clone()}
                            selected={model.selected.and_then(EntityRef::region)} />
                    </div>
                }
            </section>
        }
    };
    html! {
        <div class="twins">
            <div class="twin-row">{ for shown.iter().copied().map(cluster_section) }</div>
            if model.region_display() == RegionDisplay::Heatmap { { heatmap::legend(lang) } }
        </div>
    }
}

/// The controls above the scene: which cluster is shown, the layers, and the zoom level.
pub(crate) fn view_choices(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let viewing = &model.viewing;
    let cluster_button = |index: usize| {
        html! {
            <button type="button" aria-pressed={model.shown_clusters().contains(&index).to_string()}
                data-testid={format!("side-{index}")}
                onclick={send_on_event(send, ViewMsg::ShowCluster(index).into())}>
                { release_name(model, index) }
            </button>
        }
    };
    let on_zoom = send.reform(|name| Msg::Guide(GuideMsg::ClickButton(name, None)));
    html! {
        <>
            if model.has_cluster_switch() {
                <div class="view-switch" role="group" aria-label={lang.text("cluster")}>
                    { for (0..model.frame.clusters.len()).map(cluster_button) }
                </div>
            }
            if model.activity().is_course() {
                <div class="view-switch">
                    <button type="button" data-testid="to-monitoring"
                        aria-pressed={viewing.scene.layers.has(Layer::Monitoring).to_string()}
                        onclick={send_on_event(
                            send, ViewMsg::ToggleLayer(Layer::Monitoring).into()
                        )}>
                        { lang.text("tab-metrics") }
                    </button>
                </div>
            }
            { layer_menu(model, send) }
            { zoom_switch(viewing.scene.zoom, lang, Some(&on_zoom)) }
        </>
    }
}

/// A collapsible list with a checkbox for each layer of the picture. When two clusters are
/// compared, a further checkbox shows both at once.
fn layer_menu(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let viewing = &model.viewing;
    let checkbox = |test_id: &'static str, label_key, is_on: bool, msg: ViewMsg| {
        html! {
            <label>
                <input type="checkbox" checked={is_on} data-testid={test_id}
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
            // Monitoring is an inspector in the lab, and has its own button in the course.
            Layer::Monitoring => return Html::default(),
        };
        checkbox(key, key, viewing.scene.layers.has(layer), ViewMsg::ToggleLayer(layer))
    };
    let both_checkbox =
        checkbox("show-both", "layer-both", viewing.wants_both, ViewMsg::ToggleBoth);
    html! {
        <details class="layers">
            <summary data-testid="layers">{ lang.text("view-layers") }</summary>
            <div>
                { for Layer::ALL.map(layer_checkbox) }
                if model.frame.clusters.len() == 2 {
                    { both_checkbox }
                }
            </div>
        </details>
    }
}

/// A dropdown for each cluster's release. A lesson's release is fixed, and is only named. The
/// dropdowns are hidden while the action bar is collapsed to its suggested action.
pub(crate) fn release_pickers(model: &Model, send: &Callback<Msg>) -> Html {
    if model.activity().is_course() {
        return html! { <span>{ "TiKV " }{ release_name(model, 0) }</span> };
    }
    if model.has_folded_actions() {
        return Html::default();
    }
    let picker = |(index, chosen): (usize, Option<Release>)| {
        html! { <ReleasePicker lang={model.lang} {index} {chosen} send={send.clone()} /> }
    };
    model.runs.on_screen().releases().into_iter().enumerate().map(picker).collect()
}

#[derive(PartialEq, Properties)]
struct ReleaseProps {
    lang: Lang,
    index: usize,
    /// `None` for behaviors that no release has.
    chosen: Option<Release>,
    send: Callback<Msg>,
}

/// The release's short name, under a transparent dropdown whose options name ranges of releases.
#[component]
fn ReleasePicker(props: &ReleaseProps) -> Html {
    let ReleaseProps { lang, index, chosen, ref send } = *props;
    let onchange = send_if_some(send, move |event: yew::Event| {
        let release = Release::from_name(&effects::target_value(&event))?;
        Some(Msg::SetRelease(index, release))
    });
    html! {
        <span class="release-choice">
            <span aria-hidden="true">
                { chosen.map_or(lang.text("release-custom"), Release::name) }
            </span>
            <select {onchange}
                aria-label={format!("{} {}", lang.text("release"), cluster_letter(index))}
                data-testid={format!("release-{index}")} data-release={chosen.map(Release::name)}>
                // A browser ignores `selected` on an option that the user has once picked. The key
                // changes with the selection, so that Yew recreates the option.
                { for Release::ALL.into_iter().map(|release| html! {
                    <option key={format!("{release} {}", chosen == Some(release))}
                        value={release.name()} selected={chosen == Some(release)}>
                        { format!("TiKV {}", release.range()) }
                    </option>
                }) }
                if chosen.is_none() {
                    <option value="" selected=true>{ lang.text("release-custom") }</option>
                }
            </select>
        </span>
    }
}

/// A cluster's release, such as `8.5.2`, or "Custom" for behaviors that no release has.
pub(crate) fn release_name(model: &Model, cluster: usize) -> &'static str {
    let release = model.runs.on_screen().behaviors()[cluster].release;
    release.map_or(model.lang.text("release-custom"), Release::name)
}

/// The clusters that a command is for: `A + B`, or `A`.
pub(crate) fn target_letters(model: &Model) -> String {
    match model.target_clusters() {
        ClusterTarget::All => all_cluster_letters(model.frame.clusters.len()),
        ClusterTarget::One(cluster) => cluster_letter(cluster),
    }
}

/// The letters of the first `count` clusters, such as `A + B`.
pub(crate) fn all_cluster_letters(count: usize) -> String {
    (0..count).map(cluster_letter).collect::<Vec<_>>().join(" + ")
}

/// The letter that names the cluster at `index`: A, B, C …
pub(crate) fn cluster_letter(index: usize) -> String {
    char::from(b'A' + u8::try_from(index % 26).unwrap_or(0)).to_string()
}
