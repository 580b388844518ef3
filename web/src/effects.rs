//! The page's calls to the browser. The model decides what happens, and these functions do it.
//!
//! This file has the small, general calls: document attributes, timers, keys, focus and scrolling.
//! Each submodule wraps one subject, such as `storage` or `animation`. Start at
//! `App::perform_effects`, which maps each `Effect` to its call. The *sheet* is the modal dialog
//! over the page.

use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use gloo::timers::callback::Timeout;
use view::Lang;
use wasm_bindgen::prelude::{Closure, wasm_bindgen};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Element, Event, HtmlDialogElement, HtmlElement, HtmlInputElement, HtmlSelectElement,
};

use page_model::choices::settings::Theme;
use page_model::messages::keys::Keystroke;

pub(crate) mod animation;
pub(crate) mod crash;
pub(crate) mod editor;
pub(crate) mod workers;
pub(crate) mod frame_messages;
pub(crate) mod history;
pub(crate) mod library;
mod overlays;
pub(crate) mod package;
pub(crate) mod pictures;
pub(crate) mod busy;
pub(crate) mod share;
pub(crate) mod storage;
pub(crate) mod strings;
pub(crate) mod screen;
mod scrolling;

pub(crate) use overlays::{
    Gesture, GestureListeners, SavedFocus, has_command_key, on_gesture, position_popup,
    select_range,
};
pub(crate) use scrolling::scroll_into_view;

pub(crate) fn element_by_id(id: &str) -> Option<Element> {
    document()?.get_element_by_id(id)
}

fn document() -> Option<web_sys::Document> {
    web_sys::window()?.document()
}

#[wasm_bindgen]
extern "C" {
    /// Returns a promise of jq's output for `json` and `filter`. Defined by `jq-runner.js`.
    #[wasm_bindgen(js_name = filterJson)]
    fn run_jq(json: &str, filter: &str) -> js_sys::Object;
}

/// The text that is being pasted.
pub(crate) fn pasted_text(event: &Event) -> Option<String> {
    let event: &web_sys::ClipboardEvent = event.dyn_ref()?;
    event.clipboard_data()?.get_data("text").ok()
}

/// Runs a jq filter on `json`, then calls back with `json`, `filter` and the output. The output is
/// `None` if jq cannot be downloaded.
pub(crate) fn filter_json(
    json: String,
    filter: String,
    callback: impl FnOnce(String, String, Option<String>) + 'static,
) {
    let promise = run_jq(&json, &filter);
    when_settled(&promise, move |text| callback(json, filter, text.as_string()));
}

/// Calls back with a promise's value if it resolves, or with its error if it is rejected.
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
    set_root_attribute("lang", lang.tag());
}

/// Sets the title of the document.
pub(crate) fn set_title(title: &str) {
    if let Some(document) = document().filter(|document| document.title() != title) {
        document.set_title(title);
    }
}

pub(crate) fn title() -> String {
    document().map(|document| document.title()).unwrap_or_default()
}

/// Sets the colours of the document.
pub(crate) fn set_theme(theme: Theme) {
    set_root_attribute("data-theme", theme.name());
}

/// Turns high contrast on if the page's setting (`more`) or the system asks for it.
pub(crate) fn set_contrast(more: bool) {
    let more = more || matches_media_query("(prefers-contrast: more)");
    set_root_attribute("data-contrast", if more { "more" } else { "auto" });
}

/// Reduces motion if the page's setting (`less`) or the system asks for it.
pub(crate) fn set_motion(less: bool) {
    let less = less || matches_media_query("(prefers-reduced-motion: reduce)");
    set_root_attribute("data-motion", if less { "less" } else { "auto" });
}

fn matches_media_query(query: &str) -> bool {
    let media = web_sys::window().and_then(|window| window.match_media(query).ok()).flatten();
    media.is_some_and(|media| media.matches())
}

fn set_root_attribute(attribute: &str, value: &str) {
    if let Some(root) = document().and_then(|document| document.document_element()) {
        let _ = root.set_attribute(attribute, value);
    }
}

/// Milliseconds since the page was opened.
pub(crate) fn now_ms() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |clock| clock.now())
}

/// Calls back with the time at the next animation frame. Dropping the handle cancels the call.
pub(crate) fn next_frame(callback: impl FnOnce(f64) + 'static) -> AnimationFrame {
    request_animation_frame(callback)
}

/// Whether the page is in a tab or window that is not shown.
pub(crate) fn is_tab_hidden() -> bool {
    document().is_some_and(|document| document.hidden())
}

/// Calls back after `ms` milliseconds. Until then the page is marked as busy, for browser tests.
pub(crate) fn defer(ms: u32, callback: impl FnOnce() + 'static) {
    let busy = busy::BusyGuard::begin();
    let timeout = Timeout::new(ms, move || {
        callback();
        drop(busy);
    });
    timeout.forget();
}

/// Listens for the page's keyboard shortcuts. Keys that a field, a dialog or the focused element
/// uses are not reported. If `callback` returns true, the browser's default action is prevented.
pub(crate) fn on_key(
    mut callback: impl FnMut(Keystroke) -> bool + 'static,
) -> Option<EventListener> {
    let document = document()?;
    let options = gloo::events::EventListenerOptions::enable_prevent_default();
    let listener = EventListener::new_with_options(&document, "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<web_sys::KeyboardEvent>() else { return };
        let with_control = event.ctrl_key() || event.meta_key();
        let key = event.key();
        let with_shift = event.shift_key();

        // Escape first closes open panels. The browser closes a popover, wherever the focus is.
        if key == "Escape" && (close_open_details() || document_has(":popover-open")) {
            return;
        }
        if event.alt_key() || event.default_prevented() || is_key_used_by_target(event, &key) {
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
    let Some(document) = document() else { return false };
    matches!(document.query_selector(selector), Ok(Some(_)))
}

/// Closes the `<details>` panels that are open over or beside the page, and returns whether there
/// were any. If the focus was inside a panel, it moves to that panel's summary.
fn close_open_details() -> bool {
    // The behaviors, the dropdowns, the last action's commands, and folds such as the solutions.
    close_details("details:is(.knobs, .dropdown, .ran, .to-try)[open]")
}

pub(crate) fn close_dropdowns() {
    close_details("details.dropdown[open]");
}

fn close_details(selector: &str) -> bool {
    let first_open = || document()?.query_selector(selector).ok()?;
    let was_open = first_open().is_some();
    while let Some(details) = first_open() {
        let had_focus = details.matches(":focus-within").unwrap_or(false);
        let _ = details.remove_attribute("open");
        if had_focus && let Some(summary) = details.first_element_child() {
            scrolling::focus_element(&summary);
        }
    }
    was_open
}

/// Closes the open dropdown, unless `event` happened in it.
pub(crate) fn close_dropdown_outside(event: &Event) {
    let Some(document) = document() else { return };
    let Ok(Some(dropdown)) = document.query_selector("details.dropdown[open]") else { return };
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    if !dropdown.contains(target.as_deref()) {
        let _ = dropdown.remove_attribute("open");
    }
}

/// Whether the focused element uses this key itself, so that it must not act as a shortcut.
fn is_key_used_by_target(event: &Event, key: &str) -> bool {
    let Some(target) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return false;
    };
    // An open dialog or popover takes all keys, and a modal one even if nothing has the focus.
    if target.closest("dialog, [popover]").ok().flatten().is_some() || document_has("dialog:modal")
    {
        return true;
    }

    match target.tag_name().as_str() {
        "INPUT" if target.get_attribute("type").as_deref() == Some("range") => {
            key.starts_with("Arrow") || key.starts_with("Page") || matches!(key, "Home" | "End")
        }
        "INPUT" | "SELECT" | "TEXTAREA" => true,
        "BUTTON" | "SUMMARY" | "A" => matches!(key, " " | "Enter"),
        // A focused picture does not scroll, and leaves its keys to the shortcuts.
        "svg" => false,
        _ => {
            let is_scroll_key = key.starts_with("Arrow")
                || key.starts_with("Page")
                || matches!(key, " " | "Home" | "End");
            is_scroll_key && is_keyboard_scrollable(&target)
        }
    }
}

/// Whether an element overflows and is focusable, so that the keyboard scrolls it.
fn is_keyboard_scrollable(element: &Element) -> bool {
    let overflows = element.client_height() < element.scroll_height()
        || element.client_width() < element.scroll_width();
    overflows && element.get_attribute("tabindex").as_deref() == Some("0")
}

/// Shows the sheet as a modal dialog, if it is rendered and not open yet. The focused element gets
/// the focus back when the sheet closes.
pub(crate) fn show_sheet() {
    if let Some(dialog) = sheet_dialog().filter(|dialog| !dialog.open()) {
        let _ = dialog.show_modal();
    }
}

/// Closes the sheet.
pub(crate) fn close_sheet() {
    if let Some(dialog) = sheet_dialog() {
        dialog.close();
    }
}

/// Moves the focus to the first button of the open modal dialog, if a redraw has removed the
/// control that had it. Otherwise keys would reach the page behind the dialog.
pub(crate) fn keep_focus_in_dialog() {
    if let Some(button) = screen::query_selector("dialog:modal:not(:focus-within) button") {
        scrolling::focus_element(&button);
    }
}

fn sheet_dialog() -> Option<HtmlDialogElement> {
    element_by_id("keys-sheet")?.dyn_into().ok()
}

/// The value of the `<input>` or `<select>` that fired `event`. Empty for any other target.
pub(crate) fn target_value(event: &Event) -> String {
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

/// Selects the option with this value in the `<select>` that fired `event`.
pub(crate) fn select_option(event: &Event, value: &str) {
    if let Some(select) =
        event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok())
    {
        select.set_value(value);
    }
}

/// Whether the `<details>` element that fired this toggle event is now open.
pub(crate) fn is_details_open(event: &Event) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.has_attribute("open"))
}

/// Takes the focus from the field in which a key was pressed.
pub(crate) fn blur_target(event: &web_sys::KeyboardEvent) {
    let field = event.target().and_then(|target| target.dyn_into::<HtmlElement>().ok());
    if let Some(field) = field {
        let _ = field.blur();
    }
}

/// Focuses the element `id`. If it is gone or hidden, falls back to the open inspector and then to
/// the screen, so that the focus is never lost.
pub(crate) fn focus(id: &str) {
    // "sheet" is the ID of the inspector, and not of the modal dialog.
    for id in [id, "sheet", "screen"] {
        let Some(element) = element_by_id(id) else { continue };
        scrolling::focus_element(&element);
        let active = document().and_then(|document| document.active_element());
        if active.is_some_and(|active| active == element) {
            return;
        }
    }
}

/// Scrolls the element `id` until `child` is at its top. The rest of the page does not move.
pub(crate) fn scroll_to_child(id: &str, child: &str) {
    if let (Some(element), Some(child)) = (element_by_id(id), element_by_id(child)) {
        let offset =
            child.get_bounding_client_rect().top() - element.get_bounding_client_rect().top();
        element.scroll_by_with_x_and_y(0.0, offset);
    }
}
