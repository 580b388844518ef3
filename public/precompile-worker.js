// Runs the front page's start with the page's own module: see precompile.js.
import { initSync, precompile } from "./regionscope.js";

/** @param {MessageEvent<WebAssembly.Module>} event */
self.onmessage = ({ data: module }) => {
  initSync({ module });
  precompile();
  postMessage("precompiled");
};
