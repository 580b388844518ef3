//! Both ends of the web workers that compare releases and search for a difference: the page's calls
//! that start and stop them, and the function that a worker runs.

use wasm_bindgen::prelude::{Closure, JsValue, wasm_bindgen};

use page_model::runs::workers::{self, WorkerTask};

#[wasm_bindgen]
extern "C" {
    /// In `explore-runner.js`.
    #[wasm_bindgen(js_name = startExploring)]
    fn start_workers(task: &str, run: &str, report: JsValue);

    /// In `explore-runner.js`.
    #[wasm_bindgen(js_name = stopExploring)]
    fn stop_workers(task: &str);

    /// Posts a message from a worker to the page.
    #[wasm_bindgen(js_name = postMessage)]
    fn post_message(report: &str);
}

/// Starts workers for a task on the run file `run`. `report` gets their reports in batches.
pub(crate) fn start(task: WorkerTask, run: &str, report: impl Fn(String) + 'static) {
    start_workers(task.name(), run, Closure::<dyn Fn(String)>::new(report).into_js_value());
}

/// Ends the workers of a task. None of their reports arrives after this.
pub(crate) fn stop(task: WorkerTask) {
    stop_workers(task.name());
}

/// Runs a task inside the calling worker, and posts its reports to the page.
pub(crate) fn run_task(task: &str, run: &str) {
    workers::run_worker_task(task, run, |report| post_message(&report));
}
