//! The lengths above the timeline's red stretches. A click on one selects its outage. They are no
//! controls of their own, however many there are: the keyboard reaches them through the slider.

use text::text;
use view::words::cost;
use yew::{Callback, Html, classes, html};

use crate::components::send_on_event;
use page_model::Model;
use page_model::messages::{Msg, SeekTarget};
use page_model::runs::landmark::Landmark;
use page_model::shown::track::{TRACK_WIDTH, TrackOutage};

/// The picture's width for each label. The timeline is about half as wide as the picture.
const PIXELS_PER_LABEL: u32 = 170;
const MAX_LABELS: u32 = 10;

/// The labels of the latest outages, as many as there is room for.
pub(super) fn outage_labels(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let width = model.choices.screen.scene_size().map_or(0, |size| size.width);
    let room = (width / PIXELS_PER_LABEL).clamp(1, MAX_LABELS) as usize;
    let all = &model.shown.track().outages;
    let outages = &all[all.len().saturating_sub(room)..];

    // Each label has the track up to the next one. If a text needs more, the room just before it
    // shrinks first, so that earlier labels keep their places: `flex-shrink` grows 16-fold with
    // each label.
    let x_of = |index: usize| outages.get(index).map_or(TRACK_WIDTH, |outage| outage.x);
    // The Content-Security-Policy forbids the attribute `style`, so `~` sets the property.
    let style = |index: usize, width: u64| {
        format!("flex: 0 {} {}.{:02}%", 1_u64 << (4 * index), width / 100, width % 100)
    };
    let label = |(index, outage): (usize, &TrackOutage)| {
        let mut length = cost::length(outage.length_ms);
        if !outage.is_over {
            length = text!(lang, "cost-so-far", length);
        }
        let is_selected = model.shown.focus().landmark == Some(Landmark::Outage(outage.id));
        let onclick = send_on_event(send, Msg::Seek(SeekTarget::Outage(outage.id)));
        html! {
            <span ~style={style(index + 1, x_of(index + 1) - outage.x)}>
                <b class={classes!(is_selected.then_some("on"))} data-testid="outage"
                    title={lang.text("cost-select")} {onclick}>{ length }</b>
            </span>
        }
    };
    html! {
        <div class="outage-labels" aria-hidden="true">
            <span ~style={style(0, x_of(0))}></span>
            { for outages.iter().enumerate().map(label) }
        </div>
    }
}
