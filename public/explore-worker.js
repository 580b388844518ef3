// Plays a run in every release, or searches for a difference, with the page's own module.
import init, { explore, provideLibrary } from "./regionscope.js";

/** @param {MessageEvent<{ wasm: string, library: string, task: string, run: string }>} event */
self.onmessage = async ({ data: { wasm, library, task, run } }) => {
  try {
    const [response] = await Promise.all([fetch(library), init({ module_or_path: wasm })]);
    if (!response.ok) throw new Error(`${library}: ${response.status}`);
    provideLibrary(await response.text());
    explore(task, run);
  } catch {
    postMessage("failed");
  }
};
