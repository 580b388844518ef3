//! Browser calls about the screen: the embedding page, sizes, visibility, and the picture's parts.
//! A *part* is a clickable element of the picture, whose `data-target` says what it stands for.

use gloo::events::EventListener;
use sim::TableId;
use view::picture::{ClickTarget, Size};
use wasm_bindgen::prelude::{Closure, wasm_bindgen};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlElement, ResizeObserver};

use super::scrolling::focus_element;
use super::{document, element_by_id};

/// A point in the window.
pub(crate) type Point = (i32, i32);

#[wasm_bindgen]
extern "C" {
    type IntersectionObserver;

    #[wasm_bindgen(constructor)]
    fn new(callback: &JsValue) -> IntersectionObserver;

    #[wasm_bindgen(method)]
    fn observe(this: &IntersectionObserver, element: &Element);
}

/// An attribute of `<html>`, by which the page configures the app.
pub(crate) fn root_attribute(name: &str) -> Option<String> {
    document()?.document_element()?.get_attribute(name)
}

pub(super) fn query_selector(selector: &str) -> Option<Element> {
    document()?.query_selector(selector).ok()?
}

/// The size and font size of the scene's box, or `None` while it is not displayed.
pub(crate) fn scene_size() -> Option<Size> {
    let area = query_selector(".picture-box").filter(|area| area.client_width() > 0)?;
    let style = web_sys::window()?.get_computed_style(&area).ok()??;
    let font = js_sys::parse_float(&style.get_property_value("font-size").ok()?).ceil() as u32;
    let [width, height] = [area.client_width(), area.client_height()].map(i32::unsigned_abs);
    Some(Size { width, height, font })
}

/// Reports the size of the scene's box now and after each change, for the life of the page.
pub(crate) fn watch_scene_size(callback: impl Fn(Size) + 'static) {
    let report = move || {
        if let Some(size) = scene_size() {
            callback(size);
        }
    };
    report();

    let report = Closure::<dyn Fn()>::new(report).into_js_value();
    if let Ok(observer) = ResizeObserver::new(report.unchecked_ref())
        && let Some(area) = query_selector(".picture-box")
    {
        observer.observe(&area);
    }
}

/// Reports whenever the app enters or leaves the top window's viewport, for the life of the page.
pub(crate) fn watch_visibility(callback: impl Fn(bool) + 'static) {
    let report = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
        // The last entry is the newest.
        let is_visible = js_sys::Reflect::get(&entries.at(-1), &"isIntersecting".into());
        callback(is_visible.is_ok_and(|value| value.is_truthy()));
    });
    if let Some(app) = element_by_id("app") {
        IntersectionObserver::new(&report.into_js_value()).observe(&app);
    }
}

/// Calls back whenever the page is shown again, such as by the browser's Back button.
pub(crate) fn on_page_show(callback: impl Fn() + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "pageshow", move |_| callback()))
}

/// Whether the page is inside an `<iframe>`.
pub(super) fn is_framed() -> bool {
    let Some(window) = web_sys::window() else { return false };
    window.parent().is_ok_and(|parent| parent != Some(window))
}

/// Sets how many pixels are reserved below the scene for the controls, in a frame over a story
/// page.
pub(crate) fn set_bar_height(height: u32) {
    if let Some(root) = document().and_then(|document| document.document_element()) {
        let style = root.unchecked_ref::<HtmlElement>().style();
        let _ = style.set_property("--bar", &format!("{height}px"));
    }
}

/// Scrolls an element into view, and gives it the focus.
pub(crate) fn scroll_to(id: &str) {
    if let Some(target) = element_by_id(id) {
        focus_element(&target);
        // In a frame, this call would also scroll the page around it.
        if !is_framed() {
            target.scroll_into_view();
        }
    }
}

pub(crate) fn open_tab(address: &str) {
    if let Some(window) = web_sys::window() {
        let _ = window.open_with_url_and_target_and_features(address, "_blank", "noopener");
    }
}

/// Opens the browser's dialog for printing. A frame may forbid that.
pub(crate) fn print() {
    if let Some(window) = web_sys::window() {
        let _ = window.print();
    }
}

/// Whether the browser and the embedding page allow full screen.
pub(crate) fn allows_full_screen() -> bool {
    document().is_some_and(|document| document.fullscreen_enabled())
}

/// The element that fills the screen. In a SCORM package it is the launcher's page around this one,
/// which stays when another lesson opens.
fn full_screen_target() -> Option<Element> {
    let launcher = || {
        root_attribute("data-package")?;
        web_sys::window()?.frame_element().ok()??.owner_document()?.document_element()
    };
    launcher().or_else(|| element_by_id("app"))
}

pub(crate) fn is_full_screen() -> bool {
    let document = full_screen_target().and_then(|target| target.owner_document());
    document.is_some_and(|document| document.fullscreen_element().is_some())
}

pub(crate) fn toggle_full_screen() {
    let Some(target) = full_screen_target() else { return };
    if is_full_screen()
        && let Some(document) = target.owner_document()
    {
        document.exit_fullscreen();
    } else {
        let _ = target.request_fullscreen();
    }
}

/// The part that contains `element`: what it stands for, and its own element.
pub(super) fn enclosing_part(element: &Element) -> Option<(ClickTarget, Element)> {
    let part = element.closest("[data-target]").ok()??;
    Some((ClickTarget::parse(&part.get_attribute("data-target")?)?, part))
}

/// The click target that the part that fired `event` stands for, and the part's center.
pub(crate) fn part_at_event(event: &Event) -> Option<(ClickTarget, Point)> {
    let (target, part) = enclosing_part(event.target()?.dyn_ref()?)?;
    Some((target, center_of_part(&part)))
}

/// The index of the cluster in whose picture `event` happened.
pub(crate) fn cluster_at_event(event: &Event) -> Option<usize> {
    let panel = event.target()?.dyn_ref::<Element>()?.closest("[data-world]").ok()??;
    panel.get_attribute("data-world")?.parse().ok()
}

/// The center of the part for `target`, in the cluster that has the focus or else in the first.
pub(super) fn center_of_target(target: &ClickTarget) -> Option<Point> {
    let selector = format!("[data-target='{target}']");
    let focused = query_selector(&format!("[data-world]:focus-within {selector}"));
    focused.or_else(|| query_selector(&selector)).as_ref().map(center_of_part)
}

/// The center of a part's clickable area.
fn center_of_part(part: &Element) -> Point {
    let hit = part.query_selector("rect").ok().flatten();
    let area = hit.as_ref().unwrap_or(part).get_bounding_client_rect();
    ((area.x() + area.width() / 2.0) as i32, (area.y() + area.height() / 2.0) as i32)
}

/// Moves the focus to the filled button, which is the first of the actions, or else to the screen.
pub(crate) fn focus_filled_button() {
    let button = query_selector(".screen-actions button");
    if let Some(target) = button.or_else(|| element_by_id("screen")) {
        focus_element(&target);
    }
}

/// Moves the focus to the first part of the first picture.
pub(crate) fn focus_picture() {
    if let Some(part) = query_selector(".picture-box [tabindex='0']") {
        focus_element(&part);
    }
}

/// Focuses the button that leads to further key ranges of `table`, or else the picture.
pub(crate) fn focus_more_ranges(table: TableId, cluster: usize) {
    // The button's target may end with a row.
    let target = ClickTarget::KeyRanges(table, None);
    let button = format!(":is([data-target='{target}'], [data-target^='{target}:'])");
    match query_selector(&format!(".picture-box [data-world='{cluster}'] {button}")) {
        Some(part) => focus_element(&part),
        None => focus_picture(),
    }
}

/// Focuses the arrow in a row of a cluster's messages.
pub(crate) fn focus_message(cluster: usize, row: usize) {
    let selector = format!(".picture-box [data-world='{cluster}'] [data-target^='message:{row}:']");
    if let Some(arrow) = query_selector(&selector) {
        focus_element(&arrow);
    }
}

/// Scrolls this document, and not one that embeds it.
pub(crate) fn scroll_to_top() {
    if let Some(root) = document().and_then(|document| document.document_element()) {
        root.set_scroll_top(0);
    }
    // In full screen, the app scrolls instead of the document.
    if let Some(app) = element_by_id("app") {
        app.set_scroll_top(0);
    }
}

/// Focuses the part for `target` in a cluster's picture, and returns its center. If a part already
/// has the focus (taken over from the static picture), the focus stays there.
pub(crate) fn focus_part(target: &ClickTarget, cluster: usize) -> Option<Point> {
    let part = query_selector(&format!("[data-world='{cluster}'] [data-target='{target}']"))?;
    if super::SavedFocus::in_picture().is_none() {
        focus_element(&part);
    }
    Some(center_of_part(&part))
}
