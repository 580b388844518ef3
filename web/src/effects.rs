//! Every call to the browser. Nothing here decides anything.

use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use gloo::timers::callback::Timeout;
use view::Lang;
use wasm_bindgen::prelude::{Closure, wasm_bindgen};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Element, Event, HtmlDialogElement, HtmlElement, HtmlInputElement, HtmlSelectElement, MouseEvent,
};

pub(crate) mod animation;
pub(crate) mod crash;
pub(crate) mod editor;
pub(crate) mod exploring;
pub(crate) mod history;
pub(crate) mod library;
mod overlays;
pub(crate) mod rest;
pub(crate) mod share;
pub(crate) mod storage;
pub(crate) mod screen;

pub(crate) use overlays::{
    Focus, Gesture, Gestures, has_command_key, on_gesture, place, reveal, select_part,
};

use crate::model::Theme;
use crate::model::keys::Keystroke;

/// The element of an id.
pub(crate) fn element(id: &str) -> Option<Element> {
    gloo_document()?.get_element_by_id(id)
}

fn gloo_document() -> Option<web_sys::Document> {
    web_sys::window()?.document()
}

#[wasm_bindgen]
extern "C" {
    /// A promise of what jq makes of a text in JSON; `jq-runner.js` has it.
    #[wasm_bindgen(js_name = filterJson)]
    fn promise_filtered(json: &str, filter: &str) -> js_sys::Object;
}

/// The text that is being pasted.
pub(crate) fn pasted(event: &Event) -> Option<String> {
    let event: &web_sys::ClipboardEvent = event.dyn_ref()?;
    event.clipboard_data()?.get_data("text").ok()
}

/// Has jq filter a text in JSON, then calls back with both and the result, or without one if jq
/// cannot be fetched.
pub(crate) fn filter_json(
    json: String,
    filter: String,
    callback: impl FnOnce(String, String, Option<String>) + 'static,
) {
    let promise = promise_filtered(&json, &filter);
    when_settled(&promise, move |text| callback(json, filter, text.as_string()));
}

/// Calls back with what a promise comes to, be it a value or an error.
fn when_settled(promise: &js_sys::Object, callback: impl FnOnce(JsValue) + 'static) {
    let then = js_sys::Reflect::get(promise, &JsValue::from_str("then"));
    if let Some(then) = then.ok().and_then(|then| then.dyn_into::<js_sys::Function>().ok()) {
        let callback = Closure::once_into_js(callback);
        let callback: &js_sys::Function = callback.unchecked_ref();
        let _ = then.call2(promise, callback, callback);
    }
}

/// Sets the language of the document.
pub(crate) fn set_lang(lang: Lang) {
    set_on_document("lang", lang.tag());
}

/// Sets the title of the document.
pub(crate) fn set_title(title: &str) {
    if let Some(document) = gloo_document().filter(|document| document.title() != title) {
        document.set_title(title);
    }
}

/// Sets the colours of the document.
pub(crate) fn set_theme(theme: Theme) {
    set_on_document("data-theme", theme.name());
}

/// Sets whether the document has more contrast: as a setting, or because the system asks for it.
pub(crate) fn set_contrast(more: bool) {
    let more = more || system_asks("(prefers-contrast: more)");
    set_on_document("data-contrast", if more { "more" } else { "auto" });
}

/// Sets whether things keep still: as a setting, or because the system asks for it.
pub(crate) fn set_motion(less: bool) {
    let less = less || system_asks("(prefers-reduced-motion: reduce)");
    set_on_document("data-motion", if less { "less" } else { "auto" });
}

fn system_asks(query: &str) -> bool {
    let answer = web_sys::window().and_then(|window| window.match_media(query).ok()).flatten();
    answer.is_some_and(|answer| answer.matches())
}

fn set_on_document(attribute: &str, value: &str) {
    if let Some(document) = gloo_document().and_then(|document| document.document_element()) {
        let _ = document.set_attribute(attribute, value);
    }
}

/// Milliseconds since the page began.
pub(crate) fn now_ms() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |clock| clock.now())
}

/// Calls back at the next frame with the time; dropped, it does not.
pub(crate) fn next_frame(callback: impl FnOnce(f64) + 'static) -> AnimationFrame {
    request_animation_frame(callback)
}

/// Whether the page is in a tab or window that is not shown.
pub(crate) fn is_hidden() -> bool {
    gloo_document().is_some_and(|document| document.hidden())
}

/// Calls back after so many milliseconds. The page is not at rest until then.
pub(crate) fn defer(ms: u32, callback: impl FnOnce() + 'static) {
    let busy = rest::Busy::begin();
    let timeout = Timeout::new(ms, move || {
        callback();
        drop(busy);
    });
    timeout.forget();
}

/// Calls back for each key that is pressed where it has no meaning of its own: not in a field, not
/// over an open sheet, not taken by what has the focus. A key that the callback takes does nothing
/// else.
pub(crate) fn on_key(
    mut callback: impl FnMut(Keystroke) -> bool + 'static,
) -> Option<EventListener> {
    let document = gloo_document()?;
    let options = gloo::events::EventListenerOptions::enable_prevent_default();
    let listener = EventListener::new_with_options(&document, "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<web_sys::KeyboardEvent>() else { return };
        let with_control = event.ctrl_key() || event.meta_key();
        let (key, with_shift) = (event.key(), event.shift_key());
        if key == "Escape" && fold_up() {
            return;
        }
        // The browser closes a popover by Escape, wherever the focus is.
        let has_popover = || document_has(":popover-open");
        let is_taken = key == "Escape" && has_popover();
        if is_taken || event.alt_key() || event.default_prevented() || has_own_meaning(event, &key)
        {
            return;
        }
        let is_full_screen = screen::is_full_screen();
        if callback(Keystroke { key, with_control, with_shift, is_full_screen }) {
            event.prevent_default();
        }
    });
    Some(listener)
}

fn document_has(selector: &str) -> bool {
    gloo_document()
        .is_some_and(|document| document.query_selector(selector).is_ok_and(|it| it.is_some()))
}

/// Closes what was unfolded over the page or beside it. Its summary gets the focus that was in it.
/// Returns whether anything was open.
fn fold_up() -> bool {
    let open = "details:is(.knobs, .layers, .ran, .turn .to-try)[open]";
    let first = || gloo_document()?.query_selector(open).ok()?;
    let was_open = first().is_some();
    while let Some(details) = first() {
        let had_focus = details.matches(":focus-within").unwrap_or(false);
        let _ = details.remove_attribute("open");
        if let Some(summary) = details.first_element_child().filter(|_| had_focus) {
            let _ = summary.unchecked_ref::<HtmlElement>().focus();
        }
    }
    was_open
}

/// Whether the key does something to the element that has the focus.
fn has_own_meaning(event: &Event, key: &str) -> bool {
    let Some(target) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return false;
    };
    if target.closest("dialog, [popover]").ok().flatten().is_some() {
        return true;
    }
    match target.tag_name().as_str() {
        "INPUT" if target.get_attribute("type").as_deref() == Some("range") => {
            key.starts_with("Arrow") || key.starts_with("Page") || matches!(key, "Home" | "End")
        }
        "INPUT" | "SELECT" | "TEXTAREA" => true,
        "BUTTON" | "SUMMARY" | "A" => matches!(key, " " | "Enter"),
        "svg" => false,
        _ => {
            let scrolls = key == " " || key.starts_with("Arrow") || key.starts_with("Page");
            (scrolls || matches!(key, "Home" | "End")) && is_scrolled(&target)
        }
    }
}

/// Whether an element takes the focus in order to be scrolled.
fn is_scrolled(element: &Element) -> bool {
    let is_larger = element.client_height() < element.scroll_height()
        || element.client_width() < element.scroll_width();
    is_larger && element.get_attribute("tabindex").as_deref() == Some("0")
}

/// Shows the sheet over the page, if there is one that is not shown yet. What has the focus gets
/// it back when the sheet is closed.
pub(crate) fn show_sheet() {
    if let Some(dialog) = sheet().filter(|dialog| !dialog.open()) {
        let _ = dialog.show_modal();
    }
}

/// Closes the sheet.
pub(crate) fn close_sheet() {
    if let Some(dialog) = sheet() {
        dialog.close();
    }
}

fn sheet() -> Option<HtmlDialogElement> {
    element("keys-sheet")?.dyn_into().ok()
}

/// Where a pointer is within the element of an id, in pixels from its upper left corner.
pub(crate) fn point_in(event: &MouseEvent, id: &str) -> Option<(f64, f64)> {
    let area = element(id)?.get_bounding_client_rect();
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    Some((x - area.left(), y - area.top()))
}

/// What an input field or a choice holds, from the event that it changed.
pub(crate) fn value_of(event: &Event) -> String {
    let Some(target) = event.target() else {
        return String::new();
    };
    match target.dyn_ref::<HtmlInputElement>() {
        Some(input) => input.value(),
        None => {
            target.dyn_ref::<HtmlSelectElement>().map(HtmlSelectElement::value).unwrap_or_default()
        }
    }
}

/// Whether what can be folded is unfolded, from the event that it was either.
pub(crate) fn is_unfolded(event: &Event) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.has_attribute("open"))
}

/// Takes the focus from the field in which a key was pressed.
pub(crate) fn blur(event: &web_sys::KeyboardEvent) {
    let field = event.target().and_then(|target| target.dyn_into::<HtmlElement>().ok());
    let _ = field.map(|field| field.blur());
}

/// Gives the focus to an element, or to the open inspector where that is gone or hidden: it is
/// never lost.
pub(crate) fn focus(id: &str) {
    for id in [id, "sheet", "screen"] {
        let Some(element) = element(id) else { continue };
        if let Some(element) = element.dyn_ref::<HtmlElement>() {
            let _ = element.focus();
        }
        let active = gloo_document().and_then(|document| document.active_element());
        if active.is_some_and(|active| active == element) {
            return;
        }
    }
}

/// Scrolls an element so that one inside it is at its top, and moves nothing else.
pub(crate) fn scroll_to_child(id: &str, child: &str) {
    if let (Some(element), Some(child)) = (element(id), element(child)) {
        let below =
            child.get_bounding_client_rect().top() - element.get_bounding_client_rect().top();
        element.scroll_by_with_x_and_y(0.0, below);
    }
}

/// Scrolls an element to its end.
pub(crate) fn scroll_to_end(id: &str) {
    if let Some(element) = element(id) {
        element.set_scroll_top(element.scroll_height());
    }
}
