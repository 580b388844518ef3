//! The tab's history. Playground and lab are one document, so each entry's state records the mode.

use gloo::events::EventListener;
use js_sys::{Object, Reflect};
use wasm_bindgen::JsCast;
use web_sys::History;

/// The field of an entry's state that holds the mode. `crash.js` stores its own field beside it.
const IS_LAB: &str = "isLab";

fn history() -> Option<History> {
    web_sys::window()?.history().ok()
}

/// Whether the current entry belongs to the lab. `None` if it records no mode yet, for example
/// after following a link to an element's ID.
pub(crate) fn is_lab() -> Option<bool> {
    Reflect::get(&history()?.state().ok()?, &IS_LAB.into()).ok()?.as_bool()
}

/// A copy of the current entry's state, with the mode set.
fn state_with_mode(history: &History, is_lab: bool) -> Object {
    let state = Object::new();
    if let Ok(current) = history.state() {
        Object::assign(&state, current.unchecked_ref());
    }
    let _ = Reflect::set(&state, &IS_LAB.into(), &is_lab.into());
    state
}

/// Records the mode in the current entry.
pub(crate) fn record_mode(is_lab: bool) {
    if let Some(history) = history() {
        let _ = history.replace_state(&state_with_mode(&history, is_lab), "");
    }
}

/// Adds an entry with the same URL and this mode.
pub(crate) fn push_mode(is_lab: bool) {
    if let Some(history) = history() {
        let _ = history.push_state(&state_with_mode(&history, is_lab), "");
    }
}

/// Calls back whenever the browser goes to another entry of this document.
pub(crate) fn on_navigate(callback: impl Fn() + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "popstate", move |_| callback()))
}
