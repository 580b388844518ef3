//! The clusters on the screen: their picture or table, and the controls of the view.
//! Start at [`cluster_display`]. The picture's shapes come from `figure`.

pub(crate) mod live_picture;
mod message_card;
mod messages;
mod region_table;

use std::rc::Rc;

use figure::page_parts::action_bar::{layers_button, zoom_switch};
use view::guide::BarButton;
use view::picture::compared_values;
use view::scene::{Layer, Measurement, ZoomLevel};
use view::{EntityRef, Lang};
use yew::{Callback, Html, html};

use self::live_picture::{LivePicture, SceneFeed};
use self::message_card::message_card;
use self::region_table::RegionTable;
use super::drawer::monitoring::monitoring;
use super::send_on_event;
use super::wrappers::memo::memo;
use page_model::Model;
use page_model::choices::settings::RegionDisplay;
use page_model::choices::viewing::ViewMsg;
use page_model::messages::{GuideMsg, Msg};

/// The clusters as a picture or as tables, or else their monitoring. Empty until the available
/// space has been measured.
pub(crate) fn cluster_display(model: &Model, feed: &Rc<SceneFeed>, send: &Callback<Msg>) -> Html {
    if model.choices.screen.scene_box.is_none() {
        return Html::default();
    }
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

    // A table for each shown cluster, side by side.
    let lang = model.choices.lang;
    let shown = &model.shown.focus().panels;
    let cluster_section = |index: usize| {
        let view = model.runs.cluster_view(index);
        let heading = model.state().cluster_name(index);
        html! {
            <section key={index} aria-label={heading.clone()}
                data-testid={format!("world-{index}")}>
                <h2>{ heading }</h2>
                <div class="twin-box" tabindex="0">
                    <RegionTable {lang} matrix={view.matrix.clone()}
                        resolvers={view.resolvers.clone()}
                        selected={model.choices.selected().and_then(EntityRef::region)} />
                </div>
            </section>
        }
    };
    html! { <div class="twin-row">{ for shown.iter().copied().map(cluster_section) }</div> }
}

/// The controls above the scene: which cluster is shown, the layers, and the zoom level.
pub(crate) fn view_choices(model: &Model, send: &Callback<Msg>) -> Html {
    let focus = model.shown.focus();
    let mut values = Vec::new();
    if focus.has_cluster_switch {
        let views: Vec<_> = model.runs.frame.clusters.iter().collect();
        values = compared_values(&views, &focus.scene);
    }
    let props = ViewProps {
        values,
        switch: focus.has_cluster_switch.then(|| (model.state().cluster_names(), focus.panels[0])),
        bar_buttons: model.shown.unfolded_buttons(model.state()).map(<[_]>::to_vec),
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
    /// The buttons that the action bar shows. One of them may lead to the layers.
    bar_buttons: Option<Vec<BarButton>>,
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
    let on_press = send.reform(|name| Msg::Guide(GuideMsg::ClickButton(name, None)));
    html! {
        <>
            if let Some((names, shown)) = switch {
                <div class="view-switch" role="group" aria-label={lang.text("cluster")}>
                    { for names.iter().enumerate().map(|(index, name)| {
                        cluster_button(index, name, index == *shown)
                    }) }
                </div>
            }
            { layers_button(props.bar_buttons.as_deref(), lang, Some(&on_press)) }
            { zoom_switch(zoom, lang, Some(&on_press)) }
        </>
    }
}
