// Fetches the page's WebAssembly and starts it. Kept out of index.html, since the Content
// Security Policy allows no inline script.
import init, * as page from "./regionscope.js";
import * as crashGuard from "./crash.js";
import { download } from "./download.js";
import { startExploring, stopExploring } from "./explore-runner.js";
import "./fit-captions.js";
import { filterJson } from "./jq-runner.js";
import { keepOffline } from "./offline.js";
import "./picture-keys.js";
import { precompileStart } from "./precompile.js";

const { dataset } = document.documentElement;

// A click elsewhere closes a panel that lies over the page. The app does the same for Escape.
addEventListener("click", ({ target }) => {
  for (const panel of document.querySelectorAll(".knobs[open], .dropdown[open], .ran[open]")) {
    if (!panel.contains(target)) panel.open = false;
  }
});

// A frame named "stage" lies over a story. A presentation remote leads back, also from a menu or the
// console. In a search, Page Down leads on instead, once there is a result, and Home leads to
// the talk's start.
if (window.name === "stage") {
  const leave = (event) => {
    const isSearching = document.getElementById("hunt")?.open ?? dataset.touch === "search";
    const isHome = isSearching && event.key === "Home";
    if (!isHome && !["PageDown", "PageUp"].includes(event.key)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.repeat) return;
    if (isSearching && event.key === "PageDown") document.getElementById("hunt-next")?.click();
    else parent.postMessage({ type: isHome ? "home" : "back" }, "*");
  };
  addEventListener("keydown", leave, true);

  // A <select> has no method that closes its list, but inserting the element anew does that.
  // `:is` keeps the selector valid in browsers that do not know `:open`.
  const closeOpenLists = () => {
    for (const select of document.querySelectorAll("select:is(:open)")) select.replaceWith(select);
  };

  // The story tells this frame whether it is being presented. If so, menus are larger, and the
  // remote's key for a blank screen is forwarded to the story.
  addEventListener("message", ({ data, source }) => {
    if (source !== parent || data?.type !== "presented") return;
    if (!data.isPresented && document.documentElement.matches(".presented")) closeOpenLists();
    document.documentElement.classList.toggle("presented", data.isPresented);
  });
  parent.postMessage({ type: "listening" }, "*");
  /** @param {KeyboardEvent} event */
  const blankScreen = (event) => {
    if (!document.documentElement.matches(".presented") || !["b", "."].includes(event.key)) return;
    if (event.target.matches("input:not([type=range], [type=checkbox], [type=radio]), textarea") || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    parent.postMessage({ type: "blank" }, "*");
  };
  addEventListener("keydown", blankScreen, true);
}

/** @type {Promise<string> | undefined} */
let library;

/**
 * Downloads the Chinese texts and the scenarios beyond the tour: once, or again after a failure.
 * @returns {Promise<string>}
 */
const fetchLibrary = () =>
  (library ??= download(new URL("./library.txt", import.meta.url))
    .then((content) => content.text())
    .catch((error) => {
      library = undefined;
      throw error;
    }));

/** @returns {Promise<void>} */
const loadLibrary = async () => page.provideLibrary(await fetchLibrary());

/**
 * Whether the app opens on the tour, in English. An address or a stored run may name any scenario.
 * @returns {boolean}
 */
const isFirstVisit = () => {
  const isPlain = dataset.mode === "playground" && document.documentElement.lang === "en";
  try {
    // theme.js stores the language at a first visit, too. The list of incidents stores the release.
    const keys = [...Object.keys(localStorage), ...Object.keys(sessionStorage)].filter((key) => !["regionscope.lang", "regionscope.release"].includes(key));
    return isPlain && !location.search && !location.hash && !keys.some((key) => key.startsWith("regionscope"));
  } catch {
    return false;
  }
};

// The module calls these.
Object.assign(window, { crashGuard, filterJson, loadLibrary, startExploring, stopExploring });

// An embed loads the simulation at the first touch, and the playground after its first picture.
if ("waits" in dataset || "leaving" in dataset) {
  await new Promise((resolve) => addEventListener("regionscope-touched", resolve));
}
// The page is not at rest until the app has taken over: see web/src/effects/busy.rs.
dataset.busy = "";
if (dataset.mode === "playground" && !document.hidden) {
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

// loading.js reports any error up to the event, and crash.js those after it.
const wasm = new URL("./regionscope_bg.wasm", import.meta.url);
// The module is compiled while it arrives. Only if that fails is the download checked and repeated.
const loading = init({ module_or_path: wasm }).catch(async () =>
  init({ module_or_path: await (await download(wasm)).arrayBuffer() }),
);
// The worker rehearses the tour. Another run, such as that of a link, would only wait for it.
const opensTour = dataset.mode === "playground" && dataset.asked !== "";
const precompiling = opensTour ? precompileStart(loading.then(page.compiledModule)) : undefined;
await Promise.all([loading, precompiling, isFirstVisit() ? undefined : fetchLibrary()]);
// Another tab may have stored a run meanwhile.
if (!isFirstVisit()) await loadLibrary();
dispatchEvent(new Event("regionscope-loaded"));
page.start(document.documentElement.lang);
delete dataset.busy;
// What the module exports, for the tests.
window.regionscope = page;
// Then the page can be loaded without a network. Where a browser keeps nothing, it cannot. To
// fetch and keep everything is work; the first seconds belong to whoever opens the page.
if (dataset.mode !== "embed" && !("package" in dataset)) {
  const pages = ["lab", "index.html", "playground.html", location.href];
  if (dataset.mode === "course") pages.push("course");
  setTimeout(() => keepOffline(pages).catch(() => {}), 2000);
}
