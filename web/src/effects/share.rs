//! Browser calls for sharing: the URL, the clipboard, downloads, reading files, and dialogs. Files
//! are made and read in the browser; nothing is uploaded.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use js_sys::{Array, ArrayBuffer, Object, Reflect, Uint8Array};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Blob, BlobPropertyBag, Event, HtmlAnchorElement, HtmlDialogElement, HtmlInputElement,
    HtmlTextAreaElement, Url,
};

use super::{defer, element_by_id, when_settled};
use page_model::choices::file::{FileReadError, FileText, MAX_READ_BYTES};
use page_model::choices::share::Address;

/// The page's URL, split into the page itself, the query (with `?`) and the fragment (without `#`).
pub(crate) fn address() -> Address {
    let Some(location) = web_sys::window().map(|window| window.location()) else {
        return Address::default();
    };
    let or_empty = |part: Result<String, JsValue>| part.unwrap_or_default();
    let fragment = or_empty(location.hash());
    Address {
        page: or_empty(location.origin()) + &or_empty(location.pathname()),
        query: or_empty(location.search()),
        fragment: fragment.strip_prefix('#').unwrap_or_default().to_owned(),
    }
}

/// Replaces the URL in the address bar, without loading it or adding a history entry.
pub(crate) fn set_address(address: &str) {
    let history = web_sys::window().and_then(|window| window.history().ok());
    if let Some(history) = history {
        let state = history.state().unwrap_or(JsValue::NULL);
        let _ = history.replace_state_with_url(&state, "", Some(address));
    }
}

/// Replaces the link in the URL's fragment. Keeps the parameters after `&`, which hold an embed's
/// picture.
pub(crate) fn set_fragment_link(link: &str) {
    let fragment = address().fragment;
    let rest = fragment.find('&').map_or("", |start| &fragment[start..]);
    set_address(&format!("#{link}{rest}"));
}

/// Calls back whenever the fragment is changed by hand.
pub(crate) fn on_fragment_change(callback: impl Fn(Address) + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "hashchange", move |_| callback(address())))
}

/// Copies `text`, then calls back with whether that worked. If not, selects the link's field, so
/// that the visitor can copy it by hand.
pub(crate) fn copy_to_clipboard(text: &str, callback: impl Fn(bool) + 'static) {
    // The clipboard exists only in a secure context, such as HTTPS.
    let clipboard = web_sys::window().map(|window| window.navigator().clipboard());
    let Some(clipboard) = clipboard.filter(|clipboard| !clipboard.is_undefined()) else {
        callback(false);
        return select_link_field();
    };
    // The promise resolves with `undefined`, or is rejected with an error.
    when_settled(&clipboard.write_text(text), move |result| {
        let copied = result.is_undefined();
        callback(copied);
        if !copied {
            select_link_field();
        }
    });
}

/// Selects the link in the next turn, when the page has drawn its field.
fn select_link_field() {
    defer(0, || {
        let field =
            element_by_id("share-link").and_then(|field| field.dyn_into::<HtmlInputElement>().ok());
        if let Some(field) = field {
            super::scrolling::focus_element(&field);
            field.select();
        }
    });
}

/// Offers `text` as a download with the file name `name`.
pub(crate) fn download_text(name: &str, media_type: &str, text: &str) {
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    let parts = Array::of1(&JsValue::from_str(text));
    if let Ok(blob) = Blob::new_with_str_sequence_and_options(&parts, &options) {
        download_blob(name, &blob);
    }
}

/// Offers a blob as a download, by clicking a temporary link to it.
pub(super) fn download_blob(name: &str, blob: &Blob) {
    let Ok(url) = Url::create_object_url_with_blob(blob) else { return };
    let document = web_sys::window().and_then(|window| window.document());
    let anchor = document.and_then(|document| document.create_element("a").ok());
    if let Some(anchor) = anchor.and_then(|anchor| anchor.dyn_into::<HtmlAnchorElement>().ok()) {
        anchor.set_href(&url);
        anchor.set_download(name);
        anchor.click();
    }

    // The download may begin a moment after the click, so the URL is released later.
    const REVOKE_AFTER_MS: u32 = 10_000;
    Timeout::new(REVOKE_AFTER_MS, move || drop(Url::revoke_object_url(&url))).forget();
}

/// Reads the files that were chosen in a field, and calls back with the name and the text of each.
pub(crate) fn read_files(event: &Event, callback: impl Fn(String, FileText) + Clone + 'static) {
    let input = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
    let Some(input) = input else { return };
    let Some(files) = input.files() else { return };
    for file in (0..files.length()).filter_map(|index| files.get(index)) {
        read_file(&file, callback.clone());
    }
    // Clear the field, or choosing the same file again would fire no event.
    input.set_value("");
}

/// Reads a file, and calls back with its shortened name and its text, or why it cannot be read.
fn read_file(file: &web_sys::File, callback: impl Fn(String, FileText) + 'static) {
    const MAX_NAME_CHARS: usize = 80;
    let name: String = file.name().chars().take(MAX_NAME_CHARS).collect();
    if file.size() > MAX_READ_BYTES as f64 {
        return callback(name, Err(FileReadError::TooLarge));
    }
    when_settled(&file.array_buffer(), move |result| {
        let text = match result.dyn_ref::<ArrayBuffer>() {
            Some(bytes) => decode(&Uint8Array::new(bytes)).ok_or(FileReadError::UnknownEncoding),
            None => Err(FileReadError::NotRead),
        };
        callback(name, text);
    });
}

#[wasm_bindgen]
extern "C" {
    type TextDecoder;

    #[wasm_bindgen(constructor, catch)]
    fn new(encoding: &str, options: &Object) -> Result<TextDecoder, JsValue>;

    #[wasm_bindgen(method, catch)]
    fn decode(this: &TextDecoder, bytes: &Uint8Array) -> Result<String, JsValue>;
}

/// Decodes a file in UTF-8, or in UTF-16 with its byte order mark. `None` for any other file.
fn decode(bytes: &Uint8Array) -> Option<String> {
    let encoding = match bytes.subarray(0, 2).to_vec()[..] {
        [0xFF, 0xFE] => "utf-16le",
        [0xFE, 0xFF] => "utf-16be",
        _ => "utf-8",
    };
    let options = Object::new();
    Reflect::set(&options, &"fatal".into(), &JsValue::TRUE).ok()?;
    let text = TextDecoder::new(encoding, &options).ok()?.decode(bytes).ok()?;
    // The decoder accepts a part that was appended in the other encoding. Its zeros give it away,
    // or its line feed of one byte.
    let is_mixed = text.contains('\0') || (encoding == "utf-16le" && bytes.at(-1) == Some(b'\n'));
    (!is_mixed).then_some(text)
}

/// The value of the `<textarea>` that fired `event`.
pub(crate) fn textarea_value(event: &Event) -> String {
    let target = event.target().and_then(|target| target.dyn_into::<HtmlTextAreaElement>().ok());
    target.map(|area| area.value()).unwrap_or_default()
}

fn dialog(id: &str) -> Option<HtmlDialogElement> {
    element_by_id(id)?.dyn_into().ok()
}

/// Opens the modal dialog `id`. The focused element gets the focus back when the dialog closes.
pub(crate) fn show_dialog(id: &str) {
    if let Some(dialog) = dialog(id).filter(|dialog| !dialog.open()) {
        let _ = dialog.show_modal();
    }
}

pub(crate) fn close_dialog(id: &str) {
    if let Some(dialog) = dialog(id) {
        dialog.close();
    }
}
