//! The browser's side of the editor of lessons: its preview, its text field and the single file.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{HtmlIFrameElement, HtmlTextAreaElement};

use super::screen::{find, setting};
use super::{element, share, when_settled};

#[wasm_bindgen]
extern "C" {
    /// A promise of a lesson's HTML file; `lesson-file.js` has it.
    #[wasm_bindgen(js_name = packLesson)]
    fn promise_packed(run: &str, title: &str) -> js_sys::Object;
}

/// Makes the single HTML file of a lesson, and calls back with it, or with `None` if that failed.
pub(crate) fn pack(run: &str, title: &str, callback: impl FnOnce(Option<String>) + 'static) {
    when_settled(&promise_packed(run, title), move |html| callback(html.as_string()));
}

/// Shows this page with another query and fragment in the preview. That adds nothing to the
/// browser's history, and a new fragment does not load the frame again.
pub(crate) fn preview(request: &str) {
    let frame = element("preview").and_then(|frame| frame.dyn_into::<HtmlIFrameElement>().ok());
    if let Some(window) = frame.and_then(|frame| frame.content_window()) {
        let theme = setting("data-theme").filter(|theme| theme != "auto");
        let theme = theme.map(|theme| format!("&theme={theme}")).unwrap_or_default();
        let request = request.replacen('#', &format!("{theme}#"), 1);
        let _ = window.location().replace(&(share::address().page + &request));
    }
}

/// Selects a line of the text, counted from 1, and scrolls to it.
pub(crate) fn select_line(line: usize) {
    let field = element("source").and_then(|field| field.dyn_into::<HtmlTextAreaElement>().ok());
    let Some(field) = field else { return };
    let text = field.value();
    let mut lengths = text.split('\n').map(|line| line.encode_utf16().count() as u32);
    let start: u32 = lengths.by_ref().take(line.saturating_sub(1)).map(|length| length + 1).sum();
    let _ = field.set_selection_range(start, start + lengths.next().unwrap_or_default());
    let _ = field.focus();
    if let Some(shown) = find(&format!(".source-lines > :nth-child({})", line.max(1))) {
        shown.scroll_into_view_with_bool(false);
    }
}
