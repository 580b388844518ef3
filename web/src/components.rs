//! The page's Yew components: they turn the model's data into elements, and browser events into
//! messages. Nothing here decides anything about TiKV; the texts come from `view`.
//!
//! Most are plain functions of the `Model` and of `send`, the callback that passes a `Msg` to the
//! model. A part that time rarely changes gets only its own properties, and is drawn through
//! `memo`, so that Yew skips it while they are unchanged. A part with a state of its own is a Yew
//! component.
//!
//! Above the `wrappers`, each folder draws one part of the screen, and may use those before it:
//! `drawer`, `picture`, `panel`, `overlays`, `guide`, `time_bar`, `classroom` and `page`. Start
//! reading at `page`, which arranges the others.

#![allow(clippy::wildcard_enum_match_arm, reason = "these matches only decide what is drawn")]

mod wrappers;
mod cluster_names;
mod keep_names;
mod links;
mod platform;
mod why_button;
mod withdrawn;
mod drawer;
pub(crate) mod picture;
mod panel;
mod overlays;
mod guide;
mod time_bar;
mod classroom;
pub(crate) mod page;

use yew::{Callback, Html, KeyboardEvent, MouseEvent, html};

use page_model::messages::Msg;

/// A callback that ignores its event and sends `msg`.
fn send_on_event<E>(send: &Callback<Msg>, msg: Msg) -> Callback<E> {
    let send = send.clone();
    Callback::from(move |_| send.emit(msg.clone()))
}

/// Like [`send_on_event`], for a button that ends something. It ignores the second click of a
/// double click, whose first may have put it under the pointer.
fn send_on_single_click(send: &Callback<Msg>, msg: Msg) -> Callback<MouseEvent> {
    send_if_some(send, move |event: MouseEvent| (event.detail() <= 1).then(|| msg.clone()))
}

/// Like [`send_on_single_click`], for a link or a fold, on which the browser acts by itself.
fn cancel_second_click(event: MouseEvent) {
    if event.detail() > 1 {
        event.prevent_default();
    }
}

/// Like [`send_on_event`], for an item of a dropdown, which closes first.
fn send_from_dropdown<E: 'static>(send: &Callback<Msg>, msg: Msg) -> Callback<E> {
    send.reform(move |_| {
        crate::effects::close_dropdowns();
        msg.clone()
    })
}

/// A callback that converts its event with `to_msg`, and sends the message if there is one.
fn send_if_some<E: 'static>(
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
fn with_inline_code(text: &str) -> Html {
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => html! { part },
        _ => html! { <code>{ part }</code> },
    };
    text.split('`').enumerate().map(part).collect()
}

/// Whether Ctrl, Meta or Alt is held, so that the key press should be left to the browser.
fn has_browser_modifier(event: &KeyboardEvent) -> bool {
    event.ctrl_key() || event.meta_key() || event.alt_key()
}
