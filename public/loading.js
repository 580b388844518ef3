// Reports a failed or cut download of the lab's files. This is a classic script without imports,
// so that it runs even if the modules do not.
(() => {
  const parsed = new Promise((resolve) => addEventListener("DOMContentLoaded", resolve));

  /** @param {string} id */
  const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

  /** @param {string} reason */
  async function show(reason) {
    await parsed;
    const dialog = /** @type {HTMLDialogElement} */ (element("load-failure"));
    if (dialog.open) return;
    element("load-reason").textContent = reason;
    element("load-again").onclick = () => location.reload();
    dialog.showModal();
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
  addEventListener("regionscope-loaded", () => removeEventListener("error", onError, true));
})();
