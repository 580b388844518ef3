//! Browser calls for the menu and the palette: the gestures that open them, positioning them, and
//! saving and restoring the focus. A *part* is a clickable element of the picture, named by its
//! `data-target`.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::timers::callback::Timeout;
use view::EntityRef;
use view::picture::ClickTarget;
use wasm_bindgen::JsCast;
use web_sys::{
    Document, Element, HtmlElement, HtmlInputElement, KeyboardEvent, MouseEvent, PointerEvent,
};

use super::screen::{center_of_target, enclosing_part, query_selector};
use super::scrolling::focus_element;
use super::{document, element_by_id};

/// A gesture that opens the menu or the palette.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Gesture {
    /// A right click or a long press on an entity, at this point.
    ContextMenu(EntityRef, (i32, i32)),
    /// The Menu key, or Shift+F10.
    MenuKey,
    /// Ctrl+K, or ⌘K.
    Palette,
}

/// The listeners for gestures. Dropping this removes them.
pub(crate) struct GestureListeners {
    _listeners: Vec<EventListener>,
}

/// A press that lasts this many milliseconds opens the menu.
const LONG_PRESS_MS: u32 = 480;
/// How far the finger may move during a long press, in pixels.
const MAX_DRIFT_PX: i32 = 10;

/// Calls back for each gesture, until the result is dropped.
pub(crate) fn on_gesture(callback: impl Fn(Gesture) + 'static) -> Option<GestureListeners> {
    let document = document()?;
    let callback: Rc<dyn Fn(Gesture)> = Rc::new(callback);
    let mut listeners = vec![
        on_menu_and_palette_keys(&document, callback.clone()),
        on_right_click(&document, callback.clone()),
    ];
    listeners.extend(on_long_press(&document, callback));
    Some(GestureListeners { _listeners: listeners })
}

/// Reports right clicks on entities. With Shift, or on anything else but the open menu, the browser
/// shows its own context menu.
fn on_right_click(document: &Document, callback: Rc<dyn Fn(Gesture)>) -> EventListener {
    listen(document, "contextmenu", move |event| {
        let Some(mouse) = event.dyn_ref::<MouseEvent>() else { return };
        if mouse.shift_key() {
            return;
        }
        // A right click on the open menu, or on the veil behind it, opens no second menu.
        if is_within(event, ".menu-box, .menu-veil") {
            event.prevent_default();
            return;
        }
        let point = (mouse.client_x(), mouse.client_y());
        if let Some(entity) = entity_at(point) {
            event.prevent_default();
            callback(Gesture::ContextMenu(entity, point));
        }
    })
}

/// Adds a listener that is allowed to prevent the event's default action.
fn listen(
    document: &Document,
    name: &'static str,
    callback: impl FnMut(&web_sys::Event) + 'static,
) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(document, name, options, callback)
}

/// Reports the keys that open the palette, and outside of fields those that open the menu.
fn on_menu_and_palette_keys(document: &Document, callback: Rc<dyn Fn(Gesture)>) -> EventListener {
    listen(document, "keydown", move |event| {
        let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
        let name = key.key();
        let is_palette = (key.ctrl_key() || key.meta_key()) && name.eq_ignore_ascii_case("k");
        let is_menu = name == "ContextMenu" || (key.shift_key() && name == "F10");
        if is_palette {
            event.prevent_default();
            callback(Gesture::Palette);
        } else if is_menu && !is_within(event, ".menu-box, input, select, textarea") {
            event.prevent_default();
            callback(Gesture::MenuKey);
        }
    })
}

/// The state that the listeners for a long press share.
#[derive(Default)]
struct LongPress {
    /// Fires when the press has lasted long enough. Dropping it cancels the press.
    timer: RefCell<Option<Timeout>>,
    start: Cell<(i32, i32)>,
    /// Whether the press has opened the menu, so that the click that ends it must be ignored.
    has_opened_menu: Cell<bool>,
}

/// Reports a finger that rests on an entity. Not every browser fires `contextmenu` for that.
fn on_long_press(document: &Document, callback: Rc<dyn Fn(Gesture)>) -> [EventListener; 5] {
    let shared = Rc::new(LongPress::default());

    // Touching an entity starts the timer. Every press also clears `has_opened_menu`, because
    // Firefox sends no click after a long press. This listens in the capture phase, because the
    // menu stops its presses from bubbling.
    let press = shared.clone();
    let capture = EventListenerOptions::run_in_capture_phase();
    let on_down = EventListener::new_with_options(document, "pointerdown", capture, move |event| {
        let Some(pointer) = event.dyn_ref::<PointerEvent>() else { return };
        let point = (pointer.client_x(), pointer.client_y());
        press.start.set(point);
        press.has_opened_menu.set(false);
        // Only a finger makes a long press. A mouse has its right button for the menu.
        let entity = if pointer.pointer_type() == "touch" { entity_at(point) } else { None };
        *press.timer.borrow_mut() = entity.map(|entity| {
            // Weak, because `press` owns the timer.
            let press = Rc::downgrade(&press);
            let callback = callback.clone();
            Timeout::new(LONG_PRESS_MS, move || {
                if let Some(press) = press.upgrade() {
                    press.has_opened_menu.set(true);
                }
                callback(Gesture::ContextMenu(entity, point));
            })
        });
    });

    // Moving or lifting the finger cancels it.
    let press = shared.clone();
    let on_move = listen(document, "pointermove", move |event| {
        let Some(pointer) = event.dyn_ref::<PointerEvent>() else { return };
        let (x, y) = press.start.get();
        let has_drifted = (pointer.client_x() - x).abs() > MAX_DRIFT_PX
            || (pointer.client_y() - y).abs() > MAX_DRIFT_PX;
        if has_drifted {
            press.timer.take();
        }
    });
    let cancel_on = |event_name| {
        let press = shared.clone();
        listen(document, event_name, move |_| drop(press.timer.take()))
    };
    let on_up = cancel_on("pointerup");
    let on_cancel = cancel_on("pointercancel");

    [on_down, on_move, on_up, on_cancel, suppress_stray_clicks(document, shared)]
}

/// Swallows two clicks that would choose an item of a menu that has just opened under the pointer:
/// the one that ends a long press, and the second of a double click. It listens in the capture
/// phase, so that no other listener sees them.
fn suppress_stray_clicks(document: &Document, press: Rc<LongPress>) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(document, "click", options, move |event| {
        let click_count = event.dyn_ref::<MouseEvent>().map_or(0, |mouse| mouse.detail());
        let ends_long_press = press.has_opened_menu.take();
        let is_double_click = click_count > 1;
        if ends_long_press || (is_double_click && is_within(event, ".menu-box")) {
            event.prevent_default();
            event.stop_propagation();
        }
    })
}

fn is_within(event: &web_sys::Event, selector: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.closest(selector).ok().flatten().is_some())
}

/// The store, Region, peer, table or PD at a point of a picture. A store's power switch, cache or
/// link counts as the store. `None` for a part that stands for several stores or Regions.
fn entity_at((x, y): (i32, i32)) -> Option<EntityRef> {
    let element = document()?.element_from_point(x as f32, y as f32)?;
    let (target, _part) = enclosing_part(&element)?;
    match target {
        ClickTarget::Entity(entity) => Some(entity),
        ClickTarget::Switch(stores) if stores.len() == 1 => Some(EntityRef::Store(stores[0])),
        ClickTarget::Cache(store, _) | ClickTarget::Link(store) => Some(EntityRef::Store(store)),
        ClickTarget::Cell { region, .. } => Some(EntityRef::Region(region)),
        ClickTarget::PdMember(_) => Some(EntityRef::Pd),
        ClickTarget::Switch(_)
        | ClickTarget::Stores(_)
        | ClickTarget::MoreRegions
        | ClickTarget::KeyRanges(..)
        | ClickTarget::Message { .. }
        | ClickTarget::Sequence(_)
        | ClickTarget::Decision(_) => None,
    }
}

/// The distance between a menu and the clicked point, so that what was clicked stays visible.
const CLEARANCE_PX: i32 = 24;
/// The least distance between a menu and the window's edges.
const WINDOW_MARGIN_PX: i32 = 8;
/// The element ID of the lab's Tools button, whose dropdown opens the selected entity's menu.
const SELECTION_MENU_BUTTON_ID: &str = "tools";

/// Positions the popup element `id` inside the window. It takes the first position that exists:
///
/// 1. beside the clicked `point`,
/// 2. above or below the element with the ID `button`,
/// 3. beside `entity` in the picture or, without an entity, at the selection's menu button,
/// 4. in the center of the window.
///
/// A popup about one `cluster` then moves sideways, until it is over that cluster's panel.
/// The stylesheet may override this: on a phone, the popup is at the bottom.
pub(crate) fn position_popup(
    id: &str,
    entity: Option<EntityRef>,
    point: Option<(i32, i32)>,
    button: Option<&str>,
    cluster: Option<usize>,
) {
    let (Some(element), Some(window)) = (element_by_id(id), web_sys::window()) else { return };
    let Some(popup) = element.dyn_ref::<HtmlElement>() else { return };
    let pixels = |value: Result<wasm_bindgen::JsValue, _>| {
        value.ok().and_then(|value| value.as_f64()).unwrap_or_default() as i32
    };
    let window_width = pixels(window.inner_width());
    let window_height = pixels(window.inner_height());
    let (width, height) = (popup.offset_width(), popup.offset_height());

    // Find the popup's upper left corner. It stays left of the side panel, whose inspector shows
    // the very part that was clicked.
    let screen_right = element_by_id("screen")
        .map_or(window_width, |screen| screen.get_bounding_client_rect().right() as i32);
    let beside =
        |(x, y)| (start_beside(x, width, screen_right), start_beside(y, height, window_height));
    let near_entity = || match entity {
        Some(entity) => center_of_target(&ClickTarget::Entity(entity)).map(beside),
        None => point_at_button(SELECTION_MENU_BUTTON_ID, height, window_height),
    };
    let centered = ((window_width - width) / 2, (window_height - height) / 2);
    let (mut x, y) = point
        .map(beside)
        .or_else(|| point_at_button(button?, height, window_height))
        .or_else(near_entity)
        .unwrap_or(centered);
    if let Some(cluster) = cluster
        && let Some(panel) = query_selector(&format!("[data-world='{cluster}']"))
    {
        let panel = panel.get_bounding_client_rect();
        x = x.min(panel.right() as i32 - width).max(panel.left() as i32);
    }

    // Keep the popup inside the window. The stylesheet reads the position from two variables.
    let x = x.min(window_width - width - WINDOW_MARGIN_PX).max(WINDOW_MARGIN_PX);
    let y = y.min(window_height - height - WINDOW_MARGIN_PX).max(WINDOW_MARGIN_PX);
    for (name, value) in [("--x", x), ("--y", y)] {
        let _ = popup.style().set_property(name, &format!("{value}px"));
    }
}

/// Where a popup of `length` starts along one axis: after `point` if it fits, or else before it.
fn start_beside(point: i32, length: i32, limit: i32) -> i32 {
    let after = point + CLEARANCE_PX;
    let fits_after = after + length + WINDOW_MARGIN_PX <= limit;
    if fits_after { after } else { point - CLEARANCE_PX - length }
}

/// The upper left corner of a popup of this height at the element `button_id`: below it in the
/// upper half of the window, and otherwise above it.
fn point_at_button(button_id: &str, height: i32, window_height: i32) -> Option<(i32, i32)> {
    const GAP_PX: i32 = 6;
    let button = element_by_id(button_id)?.get_bounding_client_rect();
    let (top, bottom) = (button.top() as i32, button.bottom() as i32);
    let y = if bottom < window_height / 2 { bottom + GAP_PX } else { top - height - GAP_PX };
    Some((button.x() as i32, y))
}

/// The element that had the focus. The picture reuses and replaces its elements, so a part of it is
/// remembered by selectors: its own, and that of the picture's first part in case it is gone.
pub(crate) struct SavedFocus {
    element: Option<Element>,
    part_selectors: Option<[String; 2]>,
}

impl SavedFocus {
    /// Saves the element that has the focus now, and its selectors if it is a part of the picture.
    pub(crate) fn current() -> SavedFocus {
        let element = document().and_then(|document| document.active_element());
        let part_selectors = element.as_ref().and_then(|element| {
            let target = element.get_attribute("data-target")?;
            // `data-world` is the index of the cluster that a picture shows.
            let cluster = element.closest("[data-world]").ok()??.get_attribute("data-world")?;
            let same_part = format!("[data-world='{cluster}'] [data-target='{target}']");
            let first_part = ".picture-box [data-target]".to_owned();
            Some([same_part, first_part])
        });
        SavedFocus { element, part_selectors }
    }

    /// Saves the current focus, if it is on a part of the picture.
    pub(crate) fn in_picture() -> Option<SavedFocus> {
        let focus = SavedFocus::current();
        focus.part_selectors.is_some().then_some(focus)
    }

    /// Focuses the saved part or element again, if it is still in the document.
    pub(crate) fn restore(&self) {
        let part =
            self.part_selectors.iter().flatten().find_map(|selector| query_selector(selector));
        let Some(element) = part.or_else(|| self.element.clone()) else { return };
        // Focusing an element that has the focus would scroll to it.
        if element.is_connected() && SavedFocus::current().element.as_ref() != Some(&element) {
            focus_element(&element);
        }
    }

    /// Restores the focus if a redraw has removed its element, or reused it for another part.
    ///
    /// A long redraw takes several turns of the event loop. If the visitor has meanwhile moved the
    /// focus (within the picture, to a menu, or to the page around this frame), it stays there.
    pub(crate) fn restore_if_lost(&self) {
        let has_focus = || document().is_some_and(|document| document.has_focus() == Ok(true));
        // The focus is in the page around this frame.
        if super::screen::is_framed() && !has_focus() {
            return;
        }
        let focused = SavedFocus::current().element;
        let is_same_element = focused == self.element;
        // When the focused element is removed, the browser moves the focus to `<body>`.
        let is_focus_lost = focused.is_none_or(|element| element.tag_name() == "BODY");
        if is_same_element || is_focus_lost {
            self.restore();
        }
    }
}

/// Selects the byte range `range` of the text in the input field `id`.
pub(crate) fn select_range(id: &str, range: std::ops::Range<usize>) {
    let Some(input) = element_by_id(id).and_then(|field| field.dyn_into::<HtmlInputElement>().ok())
    else {
        return;
    };
    let text = input.value();
    let utf16_offset =
        |byte: usize| text.get(..byte).map_or(0, |text| text.encode_utf16().count() as u32);
    let _ = input.set_selection_range(utf16_offset(range.start), utf16_offset(range.end));
}

/// Whether this is an Apple device, whose command key is ⌘.
pub(crate) fn has_command_key() -> bool {
    let platform = web_sys::window().and_then(|window| window.navigator().platform().ok());
    platform.is_some_and(|name| name.starts_with("Mac") || name.starts_with("iP"))
}
