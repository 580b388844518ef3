// Runs the front page's start with the page's own module: see rehearsal.js.
import { initSync, rehearse } from "./regionscope.js";

/** @param {MessageEvent<WebAssembly.Module>} event */
self.onmessage = ({ data: module }) => {
  initSync({ module });
  rehearse();
  postMessage("rehearsed");
};
