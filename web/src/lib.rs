//! The live page: playground, lab and embedded cluster, drawn with Yew.
//!
//! The crate `page-model` holds the page's logic. Here, `effects` holds the browser calls, and
//! `components` turn the model's data into elements. `opening` starts the page, and `app` connects
//! the three. Start reading at `app`.

mod app;
mod components;
mod effects;
mod opening;
mod precompile;

use text::Lang;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// Starts the page in the language of a tag such as `zh-CN`.
#[wasm_bindgen]
pub fn start(tag: &str) {
    effects::crash::report_panics();
    effects::strings::intern_common_strings();
    opening::begin(Lang::from_tag(tag));
}

/// Receives the downloaded `library.txt`: the Chinese texts, and the scenarios beyond the tour.
#[wasm_bindgen(js_name = provideLibrary)]
pub fn provide_library(packed: String) {
    effects::library::provide(packed);
}

/// Runs a task of `explore-worker.js` on a run file, and posts its reports to the page.
#[wasm_bindgen]
pub fn explore(task: &str, run: &str) {
    effects::workers::run_task(task, run);
}

/// This module, which `precompile.js` shares with its worker.
#[wasm_bindgen(js_name = compiledModule)]
pub fn compiled_module() -> JsValue {
    wasm_bindgen::module()
}

/// Runs the front page's start in `precompile-worker.js`.
#[wasm_bindgen]
pub fn precompile() {
    precompile::run_start();
}

/// Runs a visitor's first clicks in `precompile-worker.js`, while the page starts.
#[wasm_bindgen(js_name = precompileClicks)]
pub fn precompile_clicks() {
    precompile::run_first_clicks();
}
