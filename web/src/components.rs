//! What is drawn: view data in, elements and messages out. Nothing here decides anything about
//! TiKV; every word comes from `view`.

mod above;
pub(crate) mod page;
mod share;
mod side;
mod world;
mod beliefs;
mod build;
mod charts;
mod console;
mod filter;
mod flights;
mod header;
mod heat;
mod inspect;
mod just_happened;
mod knobs;
mod lanes;
mod deferred;
mod exercise;
mod legend;
mod log;
mod map;
mod map_gestures;
mod marks;
mod matrix;
mod menu;
mod notices;
mod palette;
mod pd_strip;
mod peers;
mod resolver_row;
mod row;
mod settings;
mod sheet;
mod steps;
mod tables;
mod term;
mod time_bar;
mod time_line;
mod time_marks;
mod twin;
mod why;

use yew::{Callback, Html, KeyboardEvent, html};

use crate::model::Msg;

/// A callback that sends this message, whatever the event.
fn sends<E>(send: &Callback<Msg>, msg: Msg) -> Callback<E> {
    let send = send.clone();
    Callback::from(move |_| send.emit(msg.clone()))
}

/// A callback that sends what `msg` makes of an event, if it makes anything of it.
fn when<E: 'static>(send: &Callback<Msg>, msg: impl Fn(E) -> Option<Msg> + 'static) -> Callback<E> {
    let send = send.clone();
    Callback::from(move |event| {
        if let Some(msg) = msg(event) {
            send.emit(msg);
        }
    })
}

/// A text with what stands in backquotes as code.
fn with_code(text: &str) -> Html {
    let part = |(at, part): (usize, &str)| match at % 2 {
        0 => html! { part },
        _ => html! { <code>{ part }</code> },
    };
    text.split('`').enumerate().map(part).collect()
}

/// Whether a key is pressed with another that makes it the browser's.
fn is_for_browser(event: &KeyboardEvent) -> bool {
    event.ctrl_key() || event.meta_key() || event.alt_key()
}

/// The colour of a table, by its place.
fn hue_class(place: usize) -> &'static str {
    ["hue-0", "hue-1", "hue-2", "hue-3", "hue-4", "hue-5"][place % 6]
}
