// Reports a browser without WebAssembly, and a failed or cut download of the lab's files. This is a
// classic script without imports, so that it runs even if the modules do not.
(() => {
  const parsed = new Promise((resolve) => addEventListener("DOMContentLoaded", resolve));

  /** @param {string} id */
  const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

  /** @type {string | undefined} The reason of the last failure. */
  let failure;

  /** @param {string} reason */
  async function show(reason) {
    await parsed;
    failure = reason;
    dispatchEvent(new Event("regionscope-failed"));
    // Without WebAssembly, no download would help.
    const hasWasm = typeof WebAssembly !== "undefined";
    const dialog = /** @type {HTMLDialogElement} */ (element(hasWasm ? "load-failure" : "no-wasm"));
    delete document.documentElement.dataset.busy;
    if (dialog.open) return;
    element("load-reason").textContent = reason;
    element("load-again").onclick = () => location.reload();
    element("no-wasm-close").onclick = () => dialog.close();
    dialog.showModal();
    // The static picture must not go on saying that the simulation starts.
    for (const status of document.querySelectorAll(".poster-status")) status.textContent = "";
    // A story keeps its frame hidden until it hears from it.
    if (window.name === "stage") parent.postMessage(/** @satisfies {AppMessage} */ ({ type: "failed" }), "*");
  }

  /** @param {Event} event */
  function onError(event) {
    const { target } = event;
    if (event instanceof ErrorEvent) {
      // A cut script does not parse, and start.js throws if the WebAssembly module is unusable.
      show(event.message);
    } else if (target instanceof HTMLScriptElement) {
      if (target.src.startsWith(location.origin)) show(target.src);
    } else if (target instanceof HTMLLinkElement && /stylesheet|modulepreload/.test(target.rel)) {
      show(target.href);
    }
  }

  // Errors of elements do not bubble.
  addEventListener("error", onError, true);
  addEventListener("regionscope-loaded", () => {
    failure = undefined;
    removeEventListener("error", onError, true);
  });
  // The visitor has closed the dialog, and then clicked on something that needs the simulation.
  addEventListener("regionscope-touched", () => {
    if (failure !== undefined && document.documentElement.dataset.touch) show(failure);
  });
})();
