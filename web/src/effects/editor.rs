//! The story editor's browser calls: its text field, and packing a single HTML file.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::HtmlTextAreaElement;

use super::screen::query_selector;
use super::{element_by_id, when_settled};
use page_model::messages::HtmlContent;

#[wasm_bindgen]
extern "C" {
    /// Returns a promise of the HTML file. Defined by `html-file.js`.
    #[wasm_bindgen(js_name = packHtmlFile)]
    fn start_packing(run: &str, title: &str, is_lesson: bool) -> js_sys::Object;
}

/// Makes a single HTML file, and calls back with it, or with `None` if that failed.
pub(crate) fn pack_html_file(
    run: &str,
    title: &str,
    content: HtmlContent,
    callback: impl FnOnce(Option<String>) + 'static,
) {
    let is_lesson = content == HtmlContent::Lesson;
    when_settled(&start_packing(run, title, is_lesson), move |html| callback(html.as_string()));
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
