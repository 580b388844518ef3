//! The clusters on the screen: their scene or their tables, the choice of view, and their releases.

use std::rc::Rc;

use figure::action_bar::distance_switch;
use scenario::Target;
use sim::Release;
use view::scene::Layer;
use view::{EntityRef, Lang};
use yew::{Callback, Html, Properties, component, html};

use super::heat::{self, Heat};
use super::live_picture::{LivePicture, SceneFeed};
use super::monitoring::monitoring;
use super::region_table::RegionTable;
use super::{sends, when};
use crate::effects;
use crate::model::guide::GuideMsg;
use crate::model::viewing::ViewMsg;
use crate::model::{Model, Msg, ViewForm};

/// The room that the heading and legend of a heatmap take, in pixels.
const HEAT_MARGIN: f64 = 76.0;

/// The Regions in the chosen form, or the monitoring in their place, once their box is measured.
pub(crate) fn regions(model: &Model, feed: &Rc<SceneFeed>, send: &Callback<Msg>) -> Html {
    let Some(room) = model.screen.room else { return Html::default() };
    if model.viewing.scene.layers.has(Layer::Monitoring) {
        return monitoring(model);
    }
    if model.view_form() == ViewForm::Picture {
        return html! { <LivePicture feed={feed.clone()} send={send.clone()} /> };
    }
    let (lang, shown) = (model.lang, model.shown_worlds());
    let width = f64::from(room.width) / shown.len() as f64 - 12.0;
    let one = |index: usize| {
        let (view, rows, send) =
            (model.world(index), model.graph.rows[index].clone(), send.clone());
        let heading = format!("{} · {}", name(index), release_name(model, index));
        html! {
            <section key={index} aria-label={heading.clone()}
                data-testid={format!("world-{index}")}>
                <h2>{ heading }</h2>
                if model.view_form() == ViewForm::Heat {
                    <Heat {index} {lang} {rows} stretch={model.graph.stretch}
                        all={model.graph.found.0} differing={model.differing.clone()}
                        selected={model.selected}
                        size={(width, f64::from(room.height) - HEAT_MARGIN)} {send} />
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
            <div class="twin-row">{ for shown.iter().copied().map(one) }</div>
            if model.view_form() == ViewForm::Heat { { heat::legend(lang) } }
        </div>
    }
}

pub(crate) fn view_choices(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, viewing) = (model.lang, &model.viewing);
    let checkbox = |id: &'static str, key, is_on: bool, msg: ViewMsg| {
        html! {
            <label>
                <input type="checkbox" checked={is_on} data-testid={id}
                    onchange={send.reform(move |_| msg.clone().into())} />
                { lang.text(key) }
            </label>
        }
    };
    let layer = |layer: Layer| {
        let key = match layer {
            Layer::Messages => "layer-messages",
            Layer::Logs => "layer-logs",
            Layer::Raft => "layer-raft",
            Layer::Caches => "layer-caches",
            Layer::Disks => "layer-disks",
            Layer::Counts => "layer-counts",
            Layer::Components => "layer-components",
            // The lab has it among its inspectors, and the course has a button for it.
            Layer::Monitoring => return Html::default(),
        };
        checkbox(key, key, viewing.scene.layers.has(layer), ViewMsg::Layer(layer))
    };
    let side = |index: usize| {
        html! {
            <button type="button" aria-pressed={model.shown_worlds().contains(&index).to_string()}
                data-testid={format!("side-{index}")}
                onclick={sends(send, ViewMsg::Side(index).into())}>
                { release_name(model, index) }
            </button>
        }
    };
    let both = checkbox("show-both", "layer-both", viewing.wants_both, ViewMsg::ToggleBoth);
    let press = send.reform(|name| Msg::Guide(GuideMsg::Press(name, None)));
    html! {
        <>
            if model.has_switch() {
                <div class="view-switch" role="group" aria-label={lang.text("cluster")}>
                    { for (0..model.frame.worlds.len()).map(side) }
                </div>
            }
            if model.is_in_course() {
                <div class="view-switch">
                    <button type="button" data-testid="to-monitoring"
                        aria-pressed={viewing.scene.layers.has(Layer::Monitoring).to_string()}
                        onclick={sends(send, ViewMsg::Layer(Layer::Monitoring).into())}>
                        { lang.text("tab-metrics") }
                    </button>
                </div>
            }
            <details class="layers">
                <summary data-testid="layers">{ lang.text("view-layers") }</summary>
                <div>
                    { for Layer::ALL.map(layer) }
                    if model.frame.worlds.len() == 2 {
                        { both }
                    }
                </div>
            </details>
            { distance_switch(viewing.scene.distance, lang, Some(&press)) }
        </>
    }
}

/// The release of each cluster. A lesson has its own.
pub(crate) fn releases(model: &Model, send: &Callback<Msg>) -> Html {
    if model.is_in_course() {
        return html! { <span>{ "TiKV " }{ release_name(model, 0) }</span> };
    }
    if model.has_folded_actions() {
        return Html::default();
    }
    let choice = |(index, chosen): (usize, Option<Release>)| {
        html! { <ReleaseChoice lang={model.lang} {index} {chosen} send={send.clone()} /> }
    };
    model.runs.on_screen().releases().into_iter().enumerate().map(choice).collect()
}

#[derive(PartialEq, Properties)]
struct ReleaseProps {
    lang: Lang,
    index: usize,
    /// `None` for behaviors that no release has.
    chosen: Option<Release>,
    send: Callback<Msg>,
}

/// The release's short name under a transparent list, whose options name whole ranges.
#[component]
fn ReleaseChoice(props: &ReleaseProps) -> Html {
    let ReleaseProps { lang, index, chosen, ref send } = *props;
    let onchange = when(send, move |event: yew::Event| {
        Release::from_name(&effects::value_of(&event)).map(|it| Msg::SetRelease(index, it))
    });
    html! {
        <span class="release-choice">
            <span aria-hidden="true">
                { chosen.map_or(lang.text("release-custom"), Release::name) }
            </span>
            <select {onchange} aria-label={format!("{} {}", lang.text("release"), name(index))}
                data-testid={format!("release-{index}")} data-release={chosen.map(Release::name)}>
                // An option that was once picked ignores `selected`, so the key replaces it.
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

/// `8.5.2`, or "Custom" for behaviors that no release has.
pub(crate) fn release_name(model: &Model, index: usize) -> &'static str {
    let release = model.runs.on_screen().knobs()[index].0;
    release.map_or(model.lang.text("release-custom"), Release::name)
}

/// The clusters that a command is for: `A + B`, or `A`.
pub(crate) fn target_name(model: &Model) -> String {
    match model.target() {
        Target::All => all_names(model.frame.worlds.len()),
        Target::One(world) => name(world),
    }
}

/// `A + B`: the names of so many clusters.
pub(crate) fn all_names(worlds: usize) -> String {
    (0..worlds).map(name).collect::<Vec<_>>().join(" + ")
}

/// A, B, C …
pub(crate) fn name(index: usize) -> String {
    char::from(b'A' + u8::try_from(index % 26).unwrap_or(0)).to_string()
}
