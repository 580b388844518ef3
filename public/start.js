// Fetches the page's WebAssembly and starts it. Kept out of index.html, since the Content
// Security Policy allows no inline script.
import init, * as page from "./regionscope.js";
import * as crashGuard from "./crash.js";
import { filterJson } from "./jq-runner.js";
import { keepOffline } from "./offline.js";

// What lies unfolded over the page is folded up by a click elsewhere, and by Escape, which gives the
// focus back.
for (const kind of ["click", "keydown"]) {
  addEventListener(kind, ({ key, target }) => {
    for (const panel of document.querySelectorAll(".knobs[open], .whole-legend[open]")) {
      const inside = panel.contains(target);
      if (key ? key !== "Escape" : inside) continue;
      panel.open = false;
      if (inside) panel.firstElementChild.focus();
    }
  });
}

// In a talk the page lies over the story that it belongs to; a clicker's keys lead back there.
if (window.name === "stage") {
  const leave = (event) => {
    if (!["PageDown", "PageUp"].includes(event.key)) return;
    event.stopImmediatePropagation();
    parent.postMessage("back", "*");
  };
  addEventListener("keydown", leave, true);
}

// The module calls these.
Object.assign(window, { crashGuard, filterJson });

// loading.js reports any error up to the event, and crash.js those after it.
await init({ module_or_path: new URL("./regionscope_bg.wasm", import.meta.url) });
dispatchEvent(new Event("regionscope-loaded"));
page.start(document.documentElement.lang);
// What the module exports, for the tests.
window.regionscope = page;
// Then the page can be loaded without a network. Where a browser keeps nothing, it cannot. To
// fetch and keep everything is work; the first seconds belong to whoever opens the page.
setTimeout(() => keepOffline(["lab"]).catch(() => {}), 2000);
