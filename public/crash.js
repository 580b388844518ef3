// The crash dialog. It needs nothing from the WebAssembly module, which is unusable after a trap.

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
const dialog = /** @type {HTMLDialogElement} */ (element("crash"));

let crashed = false;
let runs = { name: "", journal: "", isStored: true };

/** @returns {boolean} Whether the module has crashed. */
export const hasCrashed = () => crashed;

/**
 * The count is in the history entry, which survives a reload even if storage is full or denied.
 * @returns {number | undefined} The crashes in a row; undefined on a first visit.
 */
export const count = () => history.state?.crashes;

/** Notes that the lab works. */
export function resetCount() {
  if (count() !== 0) setCount(0);
}

/** @param {number} crashes */
function setCount(crashes) {
  try {
    history.replaceState({ ...history.state, crashes }, "");
  } catch {
    // Browsers limit how often the history changes. A reload then restores the whole run.
  }
}

/**
 * Keeps the runs for the dialog's download button.
 * @param {string} name The file's name.
 * @param {string} journal The file's text.
 * @param {boolean} isStored Whether the browser has stored them, too.
 */
export function holdRuns(name, journal, isStored) {
  runs = { name, journal, isStored };
}

/**
 * Shows the dialog. Only the first reason counts, since a panic is followed by a trap.
 * @param {string} reason
 */
export function report(reason) {
  if (crashed) return;
  crashed = true;
  // Whatever was pending will never be done.
  element("app").removeAttribute("data-busy");
  setCount((count() ?? 0) + 1);
  element("crash-reason").textContent = reason;
  element("crash-saved").hidden = !runs.journal || !runs.isStored;
  element("crash-unsaved").hidden = runs.isStored;
  element("crash-download").hidden = !runs.journal;
  dialog.showModal();
  element(runs.isStored ? "crash-reload" : "crash-download").focus();
}

/**
 * Reports traps, and exceptions that passed through the module: both skip Rust's destructors.
 * @param {unknown} error
 */
function reportIfFatal(error) {
  const passedThrough = error instanceof Error && error.stack?.includes("wasm-function");
  const isTrap = typeof WebAssembly !== "undefined" && error instanceof WebAssembly.RuntimeError;
  if (isTrap || passedThrough) report(String(error));
}

addEventListener("error", (event) => reportIfFatal(event.error));
addEventListener("unhandledrejection", (event) => reportIfFatal(event.reason));
// The browser asks before it drops work that it could not store. After a crash, the dialog has asked.
addEventListener("beforeunload", (event) => {
  if (!runs.isStored && !crashed) event.preventDefault();
});
// Escape would leave a dead page without an explanation.
dialog.addEventListener("close", () => crashed && dialog.showModal());
element("crash-reload").addEventListener("click", () => location.reload());
element("crash-download").addEventListener("click", () => {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([runs.journal], { type: "text/plain" }));
  link.download = runs.name;
  link.click();
});
