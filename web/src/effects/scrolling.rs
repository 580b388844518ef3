//! Scrolls elements into view and focuses them, without ever moving a page that embeds this one.
//!
//! The browser's own `scrollIntoView` and `focus` also scroll the page around a frame. In a frame,
//! this module therefore scrolls the element's ancestors itself.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement, js_sys};

use super::element_by_id;
use super::screen::is_framed;

/// Scrolls the element `id` into view, by as little as possible.
pub(crate) fn scroll_into_view(id: &str) {
    let Some(element) = element_by_id(id) else { return };
    if is_framed() {
        scroll_ancestors(&element);
    } else {
        // `block: nearest` moves nothing that is in view already.
        call_with_option(&element, "scrollIntoView", "block", &"nearest".into());
    }
}

/// Gives an HTML or SVG element the focus, and scrolls it into view.
pub(super) fn focus_element(element: &Element) {
    if is_framed() {
        call_with_option(element, "focus", "preventScroll", &true.into());
        scroll_ancestors(element);
    } else {
        // SVG elements have this method, too.
        let _ = element.unchecked_ref::<HtmlElement>().focus();
    }
}

/// Scrolls each ancestor within this document up or down, just far enough to show `element`.
fn scroll_ancestors(element: &Element) {
    let ancestors = std::iter::successors(element.parent_element(), |node| node.parent_element());
    for ancestor in ancestors {
        // The root's bounding box moves as the page scrolls, so use the top of the viewport.
        let is_root = ancestor.parent_element().is_none();
        let top = if is_root { 0.0 } else { ancestor.get_bounding_client_rect().top() };
        let bottom = top + f64::from(ancestor.client_height());

        // Scroll like `block: nearest`: to the nearer edge, and not at all if the element is in
        // view or covers the whole visible part.
        let rect = element.get_bounding_client_rect();
        let (top_offset, bottom_offset) = (rect.top() - top, rect.bottom() - bottom);
        let distance = if top_offset < 0.0 && bottom_offset < 0.0 {
            top_offset.max(bottom_offset)
        } else {
            top_offset.min(bottom_offset).max(0.0)
        };
        ancestor.set_scroll_top(ancestor.scroll_top() + distance.round() as i32);
    }
}

/// Calls `element.method({ option: value })`.
fn call_with_option(element: &Element, method: &str, option: &str, value: &JsValue) {
    let options = js_sys::Object::new();
    let _ = js_sys::Reflect::set(&options, &option.into(), value);
    let method = js_sys::Reflect::get(element, &method.into()).unwrap_or_default();
    if let Some(method) = method.dyn_ref::<js_sys::Function>() {
        let _ = method.call1(element, &options);
    }
}
