// Chromium compiles a WebAssembly function when it is first called, on the calling thread. That is
// half of the work of the front page's start, and would block a phone. Threads share a module's
// compiled code, so a worker runs the start first. While the page starts, the worker goes on to a
// visitor's first clicks, and then ends by itself.

/** The page starts after this long even if the worker has not answered. */
const TIMEOUT_MS = 1500;

/**
 * Starts the worker at once, and gives it the module when that has arrived. A worker that fails
 * is no error: the page then compiles the functions itself.
 * @param {Promise<WebAssembly.Module>} loading
 * @returns {Promise<void>}
 */
export async function precompileStart(loading) {
  /** @type {Worker | undefined} */
  let worker;
  try {
    worker = new Worker(new URL("./precompile-worker.js", import.meta.url), { type: "module" });
    const firstAnswer = answerOrError(worker);
    worker.postMessage(await loading);
    await Promise.race([firstAnswer, new Promise((resolve) => setTimeout(resolve, TIMEOUT_MS))]);
  } catch {
    // start.js reports a module that does not load.
    worker?.terminate();
  }
}

/**
 * @param {Worker} worker
 * @returns {Promise<void>}
 */
function answerOrError(worker) {
  return new Promise((resolve) => {
    worker.onmessage = () => resolve();
    worker.onerror = (event) => {
      // Otherwise the error would reach the window, and count as a failure of the page.
      event.preventDefault();
      worker.terminate();
      resolve();
    };
  });
}
