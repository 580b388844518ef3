//! Turns SVG pictures into PNG files with the browser's canvas, and offers them as downloads.

use js_sys::{Array, ArrayBuffer, Uint8Array};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, CanvasRenderingContext2d, Event, HtmlCanvasElement, HtmlImageElement};
use yew::Callback;
use zip_writer::{ZipCompression, zip_archive};

use super::share::download_blob;
use super::when_settled;

/// The PNG's width and height relative to the SVG picture's.
const PNG_SCALE: f64 = 1.5;

/// Renders an SVG picture, and offers it as a PNG download with the file name `name`.
pub(crate) fn download_png(name: String, svg: &str) {
    render_png(svg, move |png| {
        if let Some(png) = png {
            download_blob(&name, &png);
        }
    });
}

/// Renders SVG `pictures`, each with its file name, and offers them in the zip archive `name`.
pub(crate) fn download_png_archive(
    name: String,
    pictures: Vec<(String, String)>,
    on_failure: Callback<()>,
) {
    render_remaining(name, pictures.into_iter(), Vec::new(), on_failure);
}

/// Renders the `remaining` pictures one after the other, and then downloads all `files`.
fn render_remaining(
    archive_name: String,
    mut remaining: std::vec::IntoIter<(String, String)>,
    mut files: Vec<(String, Vec<u8>)>,
    on_failure: Callback<()>,
) {
    let Some((file_name, svg)) = remaining.next() else {
        let archive = zip_archive(files, ZipCompression::Store).expect("the names are short");
        let parts = Array::of1(&Uint8Array::from(archive.as_slice()));
        if let Ok(blob) = Blob::new_with_u8_array_sequence(&parts) {
            download_blob(&archive_name, &blob);
        }
        return;
    };
    render_png(&svg, move |png| {
        let Some(png) = png else { return on_failure.emit(()) };
        when_settled(&png.array_buffer(), move |bytes| {
            let Ok(bytes) = bytes.dyn_into::<ArrayBuffer>() else { return on_failure.emit(()) };
            files.push((file_name, Uint8Array::new(&bytes).to_vec()));
            render_remaining(archive_name, remaining, files, on_failure);
        });
    });
}

/// Renders an SVG picture, and calls back with the PNG file, or with `None` if that fails.
fn render_png(svg: &str, callback: impl FnOnce(Option<Blob>) + 'static) {
    let Ok(image) = HtmlImageElement::new() else { return callback(None) };
    let loaded_image = image.clone();
    // The browser loads the image, and then encodes the canvas, both asynchronously.
    let on_settled = Closure::once_into_js(move |event: Event| {
        let canvas = if event.type_() == "load" { draw_on_canvas(&loaded_image) } else { None };
        let Some(canvas) = canvas else { return callback(None) };
        let on_encoded = Closure::once_into_js(move |blob: JsValue| callback(blob.dyn_into().ok()));
        let _ = canvas.to_blob(on_encoded.unchecked_ref());
    });
    image.set_onload(Some(on_settled.unchecked_ref()));
    image.set_onerror(Some(on_settled.unchecked_ref()));

    let encoded = String::from(js_sys::encode_uri_component(svg));
    image.set_src(&format!("data:image/svg+xml;charset=utf-8,{encoded}"));
}

/// Draws a loaded image on a new canvas, enlarged by `PNG_SCALE`.
fn draw_on_canvas(image: &HtmlImageElement) -> Option<HtmlCanvasElement> {
    let document = web_sys::window()?.document()?;
    let canvas: HtmlCanvasElement = document.create_element("canvas").ok()?.dyn_into().ok()?;
    canvas.set_width((f64::from(image.width()) * PNG_SCALE) as u32);
    canvas.set_height((f64::from(image.height()) * PNG_SCALE) as u32);

    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    let _ = context.scale(PNG_SCALE, PNG_SCALE);
    let _ = context.draw_image_with_html_image_element(image, 0.0, 0.0);
    Some(canvas)
}
