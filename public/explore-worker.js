// Plays a run in every release, or searches for a difference, with the page's own module.
import init, { explore, provideLibrary } from "./regionscope.js";
import { download } from "./download.js";

/** @param {MessageEvent<{ wasm: string, library: string, task: string, run: string }>} event */
self.onmessage = async ({ data: { wasm, library, task, run } }) => {
  try {
    const [content] = await Promise.all([download(new URL(library)), init({ module_or_path: wasm })]);
    provideLibrary(await content.text());
    explore(task, run);
  } catch {
    postMessage("failed");
  }
};
