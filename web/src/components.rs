//! The page's Yew components: they turn the model's data into elements, and browser events into
//! messages. Nothing here decides anything about TiKV; the texts come from `view`.
//!
//! Most are plain functions of the `Model` and of `send`, the callback that passes a `Msg` to the
//! model. A part is a real component if it has state, or can skip rendering while its properties
//! are unchanged. Start reading at `page`, which arranges the other parts.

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

/// A callback that ignores its event and sends `msg`.
fn sends<E>(send: &Callback<Msg>, msg: Msg) -> Callback<E> {
    let send = send.clone();
    Callback::from(move |_| send.emit(msg.clone()))
}

/// A callback that converts its event with `to_msg`, and sends the message if there is one.
fn when<E: 'static>(
    send: &Callback<Msg>,
    to_msg: impl Fn(E) -> Option<Msg> + 'static,
) -> Callback<E> {
    let send = send.clone();
    Callback::from(move |event| {
        if let Some(msg) = to_msg(event) {
            send.emit(msg);
        }
    })
}

/// Renders `text`, with each part between backquotes as a `<code>` element.
fn with_code(text: &str) -> Html {
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => html! { part },
        _ => html! { <code>{ part }</code> },
    };
    text.split('`').enumerate().map(part).collect()
}

/// Whether Ctrl, Meta or Alt is held, so that the key press should be left to the browser.
fn is_for_browser(event: &KeyboardEvent) -> bool {
    event.ctrl_key() || event.meta_key() || event.alt_key()
}
