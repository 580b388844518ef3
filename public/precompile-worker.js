// Runs the front page's start and first clicks with the page's own module: see precompile.js.
import { initSync, precompile, precompileClicks } from "./regionscope.js";

/** @param {MessageEvent<WebAssembly.Module>} event */
self.onmessage = ({ data: module }) => {
  initSync({ module });
  precompile();
  postMessage("precompiled");
  precompileClicks();
  postMessage("finished");
  close();
};
