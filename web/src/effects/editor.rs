//! The story editor's browser calls: its text field, and packing a lesson into a single HTML file.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::HtmlTextAreaElement;

use super::screen::query_selector;
use super::{element_by_id, when_settled};

#[wasm_bindgen]
extern "C" {
    /// Returns a promise of a lesson's HTML file. Defined by `lesson-file.js`.
    #[wasm_bindgen(js_name = packLesson)]
    fn pack_lesson_file(run: &str, title: &str) -> js_sys::Object;
}

/// Makes the single HTML file of a lesson, and calls back with it, or with `None` if that failed.
pub(crate) fn pack_lesson(run: &str, title: &str, callback: impl FnOnce(Option<String>) + 'static) {
    when_settled(&pack_lesson_file(run, title), move |html| callback(html.as_string()));
}

/// Selects a line of the editor's text, counted from 1, and scrolls to it.
pub(crate) fn select_line(line: usize) {
    let field =
        element_by_id("source").and_then(|field| field.dyn_into::<HtmlTextAreaElement>().ok());
    let Some(field) = field else { return };

    // A selection is measured in UTF-16 code units, and each line break counts as one.
    let text = field.value();
    let mut lengths = text.split('\n').map(|line| line.encode_utf16().count() as u32);
    let start: u32 = lengths.by_ref().take(line.saturating_sub(1)).map(|length| length + 1).sum();
    let _ = field.set_selection_range(start, start + lengths.next().unwrap_or_default());
    let _ = field.focus();

    // Scroll to the line's element in the numbered copy behind the field.
    if let Some(line_element) =
        query_selector(&format!(".source-lines > :nth-child({})", line.max(1)))
    {
        let aligns_to_top = false;
        line_element.scroll_into_view_with_bool(aligns_to_top);
    }
}
