//! The tab's history. Playground and lab are one document, so each entry notes which of them it is.

use gloo::events::EventListener;
use js_sys::{Object, Reflect};
use wasm_bindgen::JsCast;
use web_sys::History;

/// The field of an entry's state. `crash.js` keeps its own beside it.
const IS_LAB: &str = "isLab";

fn history() -> Option<History> {
    web_sys::window()?.history().ok()
}

/// Whether the present entry is the lab's. `None` for a new one, such as that of a link to an ID.
pub(crate) fn is_lab() -> Option<bool> {
    Reflect::get(&history()?.state().ok()?, &IS_LAB.into()).ok()?.as_bool()
}

fn state_with(history: &History, is_lab: bool) -> Object {
    let state = Object::new();
    if let Ok(present) = history.state() {
        Object::assign(&state, present.unchecked_ref());
    }
    let _ = Reflect::set(&state, &IS_LAB.into(), &is_lab.into());
    state
}

/// Notes in the present entry whose it is.
pub(crate) fn mark(is_lab: bool) {
    if let Some(history) = history() {
        let _ = history.replace_state(&state_with(&history, is_lab), "");
    }
}

/// Adds an entry with the same address.
pub(crate) fn push(is_lab: bool) {
    if let Some(history) = history() {
        let _ = history.push_state(&state_with(&history, is_lab), "");
    }
}

/// Calls back whenever the browser goes to another entry of this document.
pub(crate) fn on_move(callback: impl Fn() + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "popstate", move |_| callback()))
}
