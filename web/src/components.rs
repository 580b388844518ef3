//! What is drawn: view data in, elements and messages out. Nothing here decides anything about
//! TiKV; every word comes from `view`.

#![allow(clippy::wildcard_enum_match_arm, reason = "these matches only decide what is drawn")]

mod above;
mod beliefs;
mod build;
mod classroom;
mod console;
mod deferred;
mod ending;
mod exercise;
mod filter;
mod guide;
mod header;
mod heat;
mod heat_signs;
mod inspect;
mod instruments;
mod just_happened;
mod knobs;
mod lab_history;
pub(crate) mod live_picture;
mod log;
mod menu;
mod messages;
mod monitoring;
mod notices;
pub(crate) mod page;
mod palette;
mod region_table;
mod settings;
mod share;
mod sheet;
mod side;
mod steps;
mod term;
mod time_bar;
mod time_line;
mod time_tools;
mod time_marks;
mod hunt;
mod strip;
mod tour;
mod why;
mod world;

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
