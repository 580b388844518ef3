//! The live page: playground, lab and embedded cluster, drawn with Yew.
//!
//! `model` is the page's whole logic and knows no browser; `effects` holds every call to the
//! browser; `components` turn view data into elements, one file each.

mod app;
mod components;
mod effects;
mod model;
mod opening;

use text::Lang;
use wasm_bindgen::prelude::wasm_bindgen;

/// Starts the page in the language of a tag such as `zh-CN`.
#[wasm_bindgen]
pub fn start(tag: &str) {
    effects::crash::report_panics();
    opening::begin(Lang::from_tag(tag));
}

/// Takes the content of `library.txt`: the Chinese texts, and the scenarios beyond the tour.
#[wasm_bindgen(js_name = provideLibrary)]
pub fn provide_library(packed: String) {
    effects::library::provide(packed);
}

/// Does a task of `explore-worker.js` on a run file, and posts its reports to the page.
#[wasm_bindgen]
pub fn explore(task: &str, run: &str) {
    effects::exploring::work(task, run);
}
