// Keeps clicks on the poster in `data-touch` until the app replaces it and performs them. Only the
// tour's filled button is answered at once, with a still of the next step. The app takes over at the
// step in `data-still`. This is a classic script, so that it listens from the first paint on.
(() => {
  const { dataset } = document.documentElement;
  // The app links to the playground's story only on a site that has it.
  Object.assign(dataset, document.currentScript?.dataset);
  const CONTROLS = ".poster [data-target], .poster [data-touch]";

  /** @type {(target: EventTarget | null) => HTMLElement | null} */
  const controlAt = (target) => (target instanceof Element ? target.closest(CONTROLS) : null);
  /** @type {(control: HTMLElement) => string} */
  const nameOf = (control) => control.dataset.target ?? control.dataset.touch ?? "";
  /** @type {(name: string) => NodeListOf<HTMLElement>} */
  const controlsNamed = (name) =>
    document.body.querySelectorAll(`[data-target="${CSS.escape(name)}"], [data-touch="${CSS.escape(name)}"]`);
  /** @type {(name: string) => boolean} */
  const isSwitch = (name) => name.startsWith("switch:");

  /**
   * Adds a click. A second click on a switch takes the first one back, and only one menu can open.
   * @param {string} name
   */
  const keep = (name) => {
    if (isSwitch(name) && dataset.actions?.split(",").includes("switch") === false) return;
    const before = dataset.touch?.split(" ").filter(Boolean) ?? [];
    const kept = before.filter((other) => other !== name && (isSwitch(other) || other === "suggestion"));
    if (!(isSwitch(name) && before.includes(name))) kept.push(name);
    dataset.touch = kept.join(" ");
    for (const other of [...before, name]) {
      for (const control of controlsNamed(other)) control.toggleAttribute("data-pending", kept.includes(other));
    }
  };

  /**
   * Answers a kept click on the filled button with the tour's next still, if the page has one.
   * After a click on a switch, the still would show another cluster than the visitor's.
   */
  const showNextStill = () => {
    if (dataset.mode !== "playground" || "asked" in dataset || dataset.touch !== "suggestion") return;
    const still = document.querySelector(".poster template[data-still]");
    // Until a still has its last element, it is not fully downloaded.
    if (!(still instanceof HTMLTemplateElement) || !still.content.querySelector(".screen-releases")) return;

    for (const part of ["h1", ".screen-sentence p", ".picture-box", ".screen-tour", "#suggestion"]) {
      const shown = document.querySelector(`.poster .screen ${part}`);
      const next = still.content.querySelector(part);
      if (!shown || !next) continue;
      shown.replaceChildren(...next.childNodes);
      shown.ariaLabel = next.ariaLabel;
      shown.removeAttribute("data-pending");
    }
    dataset.still = still.dataset.still;
    delete dataset.touch;
    still.remove();
    showStatus();
  };
  addEventListener("DOMContentLoaded", showNextStill);

  const showStatus = () => {
    for (const status of document.querySelectorAll(".poster-status")) {
      status.textContent = status.getAttribute(dataset.touch ? "data-kept" : "data-starting");
    }
  };

  /** @param {Event} event */
  const touch = (event) => {
    const { target } = event;
    if (!(target instanceof Element) || !target.closest(".poster") || target.closest("a, header, summary")) return;
    const control = controlAt(target);
    if (control) keep(nameOf(control));
    showStatus();
    showNextStill();
    delete dataset.waits;
    dispatchEvent(new Event("regionscope-touched"));
  };
  addEventListener("click", touch);
  addEventListener("keydown", (event) => {
    if (!["Enter", " "].includes(event.key) || !controlAt(event.target)) return;
    event.preventDefault();
    touch(event);
  });

  // The app replays the run of the address behind the cover, before it replaces the poster.
  addEventListener("regionscope-loaded", () => {
    for (const status of document.querySelectorAll(".poster-cover [data-replaying]")) {
      status.textContent = status.getAttribute("data-replaying");
    }
  });

  // If the app replaces the poster between press and release, the browser sends no click.
  addEventListener("pointerdown", ({ target, button, pointerType }) => {
    const control = controlAt(target);
    if (!control || button !== 0 || pointerType !== "mouse") return;
    /** @param {PointerEvent} event */
    const release = (event) => {
      if (!control.isConnected) controlsNamed(nameOf(control))[0]?.dispatchEvent(new MouseEvent("click", event));
    };
    addEventListener("pointerup", release, { once: true });
  });

  // The keyboard's focus moves from the poster to the same control of the app.
  addEventListener("focusin", ({ target }) => {
    const app = document.getElementById("app");
    if (!app || !(target instanceof HTMLElement || target instanceof SVGElement) || !target.closest(".poster")) return;
    focused = controlAt(target);
    replacement.observe(app, { childList: true, subtree: true });
  });
  /** @type {HTMLElement | null} */
  let focused = null;
  const replacement = new MutationObserver(() => {
    const screen = document.querySelector(".app:not(.poster) .screen:has(.picture-box > *)");
    if (!(screen instanceof HTMLElement)) return;
    replacement.disconnect();
    if (!document.hasFocus() || document.activeElement !== document.body) return;
    ((focused && controlsNamed(nameOf(focused))[0]) ?? screen).focus({ preventScroll: true });
  });
})();
