//! The clipboard, files and the address. Whatever is made is made here: nothing is sent anywhere.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use js_sys::{Array, ArrayBuffer, Object, Reflect, Uint8Array};
use text::Encoding;
use wasm_bindgen::prelude::{Closure, wasm_bindgen};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Blob, BlobPropertyBag, CanvasRenderingContext2d, Event, HtmlAnchorElement, HtmlCanvasElement,
    HtmlDialogElement, HtmlImageElement, HtmlInputElement, HtmlTextAreaElement, Url,
};

use super::{element, when_settled};
use crate::model::file::{FileProblem, FileText, LARGEST_FILE};
use crate::model::share::Address;

/// The page's address.
pub(crate) fn address() -> Address {
    let Some(location) = web_sys::window().map(|window| window.location()) else {
        return Address::default();
    };
    let part = |part: Result<String, JsValue>| part.unwrap_or_default();
    let fragment = part(location.hash());
    Address {
        page: part(location.origin()) + &part(location.pathname()),
        query: part(location.search()),
        fragment: fragment.strip_prefix('#').unwrap_or_default().to_owned(),
    }
}

/// Puts an address into the address bar; the page stays.
pub(crate) fn set_address(address: &str) {
    let history = web_sys::window().and_then(|window| window.history().ok());
    if let Some(history) = history {
        let state = history.state().unwrap_or(JsValue::NULL);
        let _ = history.replace_state_with_url(&state, "", Some(address));
    }
}

/// Calls back whenever the fragment is changed by hand.
pub(crate) fn on_fragment(callback: impl Fn(Address) + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "hashchange", move |_| callback(address())))
}

/// Copies a text, then calls back with whether it could be copied. If not, the field of the link is
/// selected.
pub(crate) fn copy(text: &str, callback: impl Fn(bool) + 'static) {
    // Only over a safe connection is there a clipboard at all.
    let clipboard = web_sys::window().map(|window| window.navigator().clipboard());
    let Some(clipboard) = clipboard.filter(|clipboard| !clipboard.is_undefined()) else {
        select_link();
        return callback(false);
    };
    when_settled(&clipboard.write_text(text), move |failed| {
        let copied = failed.is_undefined();
        if !copied {
            select_link();
        }
        callback(copied);
    });
}

fn select_link() {
    if let Some(field) = element("share-link").and_then(|f| f.dyn_into::<HtmlInputElement>().ok()) {
        field.select();
    }
}

/// Has the browser save a text under a name.
pub(crate) fn save(name: &str, kind: &str, text: &str) {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    let parts = Array::of1(&JsValue::from_str(text));
    if let Ok(blob) = Blob::new_with_str_sequence_and_options(&parts, &options) {
        save_blob(name, &blob);
    }
}

/// Has the browser save what a blob holds.
pub(super) fn save_blob(name: &str, blob: &Blob) {
    let Ok(url) = Url::create_object_url_with_blob(blob) else { return };
    let document = web_sys::window().and_then(|window| window.document());
    let anchor = document.and_then(|document| document.create_element("a").ok());
    if let Some(anchor) = anchor.and_then(|a| a.dyn_into::<HtmlAnchorElement>().ok()) {
        anchor.set_href(&url);
        anchor.set_download(name);
        anchor.click();
    }
    // The download has begun, or a moment later it will have.
    Timeout::new(10_000, move || drop(Url::revoke_object_url(&url))).forget();
}

/// How many pixels of the file there are to one of the picture, along an edge.
const PNG_SCALE: f64 = 1.5;

/// Draws a picture of lines and has the browser save its pixels.
pub(crate) fn save_png(name: &str, svg: &str) {
    let Ok(image) = HtmlImageElement::new() else { return };
    let (name, drawn) = (name.to_owned(), image.clone());
    let draw = Closure::once_into_js(move || {
        let document = web_sys::window().and_then(|window| window.document());
        let canvas = document.and_then(|document| document.create_element("canvas").ok());
        let canvas = canvas.and_then(|canvas| canvas.dyn_into::<HtmlCanvasElement>().ok());
        let Some(canvas) = canvas else { return };
        let (width, height) = (f64::from(drawn.width()), f64::from(drawn.height()));
        canvas.set_width((width * PNG_SCALE) as u32);
        canvas.set_height((height * PNG_SCALE) as u32);
        let context = canvas.get_context("2d").ok().flatten();
        let context = context.and_then(|it| it.dyn_into::<CanvasRenderingContext2d>().ok());
        let Some(context) = context else { return };
        let _ = context.scale(PNG_SCALE, PNG_SCALE);
        let _ = context.draw_image_with_html_image_element(&drawn, 0.0, 0.0);
        let save = Closure::once_into_js(move |blob: JsValue| {
            if let Ok(blob) = blob.dyn_into::<Blob>() {
                save_blob(&name, &blob);
            }
        });
        let _ = canvas.to_blob(save.unchecked_ref());
    });
    image.set_onload(Some(draw.unchecked_ref()));
    let text = String::from(js_sys::encode_uri_component(svg));
    image.set_src(&format!("data:image/svg+xml;charset=utf-8,{text}"));
}

/// Reads the files that were chosen in a field, and calls back with the name and the text of each.
pub(crate) fn read_files(event: &Event, callback: impl Fn(String, FileText) + Clone + 'static) {
    let input = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
    let Some(input) = input else { return };
    let Some(files) = input.files() else { return };
    (0..files.length()).filter_map(|at| files.get(at)).for_each(|it| read(&it, callback.clone()));
    // The same file may be chosen again.
    input.set_value("");
}

fn read(file: &web_sys::File, callback: impl Fn(String, FileText) + 'static) {
    let name: String = file.name().chars().take(80).collect();
    if (LARGEST_FILE as f64) < file.size() {
        return callback(name, Err(FileProblem::TooLarge));
    }
    when_settled(&file.array_buffer(), move |bytes| {
        let bytes = bytes.dyn_ref::<ArrayBuffer>().ok_or(FileProblem::NotRead);
        let text = |bytes: &ArrayBuffer| decode(&Uint8Array::new(bytes));
        callback(name, bytes.and_then(|it| text(it).map_err(|_| FileProblem::UnknownEncoding)));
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

/// A file as text. The browser has the tables that the program takes from a library.
fn decode(bytes: &Uint8Array) -> Result<String, JsValue> {
    let options = Object::new();
    Reflect::set(&options, &"fatal".into(), &JsValue::TRUE)?;
    TextDecoder::new(Encoding::of(&bytes.to_vec()).label(), &options)?.decode(bytes)
}

/// What a field of several lines holds.
pub(crate) fn text_of(event: &Event) -> String {
    let target = event.target().and_then(|target| target.dyn_into::<HtmlTextAreaElement>().ok());
    target.map(|area| area.value()).unwrap_or_default()
}

fn dialog(id: &str) -> Option<HtmlDialogElement> {
    element(id)?.dyn_into().ok()
}

/// Shows a dialog over the page. What has the focus gets it back when the dialog is closed.
pub(crate) fn show_dialog(id: &str) {
    if let Some(dialog) = dialog(id).filter(|dialog| !dialog.open()) {
        let _ = dialog.show_modal();
    }
}

/// Closes a dialog.
pub(crate) fn close_dialog(id: &str) {
    if let Some(dialog) = dialog(id) {
        dialog.close();
    }
}
