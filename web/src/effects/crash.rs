//! Bindings to `public/crash.js`, which keeps working after this module has trapped.

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(js_namespace = crashGuard)]
extern "C" {
    fn report(reason: &str);

    /// Whether the module has crashed. Its state cannot be trusted then.
    #[wasm_bindgen(js_name = hasCrashed)]
    pub(crate) fn has_crashed() -> bool;

    /// Gives the script the journal of all runs, which the crash dialog offers as the file `name`.
    #[wasm_bindgen(js_name = holdRuns)]
    pub(crate) fn hold_runs(name: &str, journal: &str, is_stored: bool);

    /// The number of crashes in a row at this entry of the tab's history; `None` on a first visit.
    #[wasm_bindgen(js_name = count)]
    pub(crate) fn crash_count() -> Option<u32>;

    /// Sets the number of crashes in a row to 0.
    #[wasm_bindgen(js_name = resetCount)]
    pub(crate) fn reset_crash_count();
}

/// Shows panics in the crash dialog. Yew would replace a hook from `std::panic::set_hook`.
pub(crate) fn report_panics() {
    yew::set_custom_panic_hook(Box::new(|info| report(&info.to_string())));
}
