//! Downloads the library (the Chinese texts and the scenarios) through `public/start.js`.

use std::cell::Cell;

use wasm_bindgen::prelude::wasm_bindgen;

use super::busy::BusyGuard;
use super::when_settled;
use page_model::update::library::unpack;

#[wasm_bindgen]
extern "C" {
    /// A promise that resolves once [`provide`] has been called.
    #[wasm_bindgen(js_name = loadLibrary)]
    fn load_library() -> js_sys::Object;
}

thread_local! {
    static IS_LOADED: Cell<bool> = const { Cell::new(false) };
}

pub(crate) fn is_loaded() -> bool {
    IS_LOADED.get()
}

/// Unpacks the content of `library.txt`, once. It is leaked, because it is needed for the life of
/// the page or the worker.
pub(crate) fn provide(packed: String) {
    if !IS_LOADED.replace(true) {
        unpack(packed.leak());
    }
}

/// Downloads the library, and calls back with whether that worked. The page is busy until then.
pub(crate) fn fetch(callback: impl FnOnce(bool) + 'static) {
    let busy = BusyGuard::begin();
    when_settled(&load_library(), move |_| {
        callback(is_loaded());
        drop(busy);
    });
}
