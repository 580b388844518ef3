// Fetches the page's WebAssembly and starts it. Kept out of index.html, since the Content
// Security Policy allows no inline script.
import init, * as page from "./regionscope.js";
import { keepOffline } from "./offline.js";

document.getElementById("crash-reload").addEventListener("click", () => location.reload());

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

// What jq makes of a text in JSON, for `--jq` in the console. It is a module of its own, which is
// fetched when it is first needed.
window.filterJson = async (json, filter) => {
  const jq = await import("./jq.js");
  await jq.default({ module_or_path: new URL("./jq_bg.wasm", import.meta.url) });
  return jq.filter(json, filter);
};

try {
  const { lang } = document.documentElement;
  await init({ module_or_path: new URL("./regionscope_bg.wasm", import.meta.url) });
  page.start(lang);
  // What the module exports, for the tests.
  window.regionscope = page;
  // Then the page can be loaded without a network. Where a browser keeps nothing, it cannot. To
  // fetch and keep everything is work; the first seconds belong to whoever opens the page.
  setTimeout(() => keepOffline(["lab"]).catch(() => {}), 2000);
} catch (error) {
  // A panic has already shown its own notice; anything else is told here.
  const notice = document.getElementById("crash");
  if (notice.hidden) {
    document.getElementById("crash-reason").textContent = String(error);
    notice.hidden = false;
  }
}
