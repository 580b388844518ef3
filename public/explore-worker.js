// Plays a run in every release, or searches for a difference, with the page's own module.
import init, { explore } from "./regionscope.js";

/** @param {MessageEvent<{ wasm: string, task: string, run: string }>} event */
self.onmessage = async ({ data: { wasm, task, run } }) => {
  try {
    await init({ module_or_path: wasm });
    explore(task, run);
  } catch {
    postMessage("failed");
  }
};
