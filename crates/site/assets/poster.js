// Keeps clicks on the poster in `data-touch` until the app replaces it and performs them. Only the
// tour's filled button is answered at once, with a still of the next step. The app takes over at the
// step in `data-still`. This is a classic script, so that it listens from the first paint on.
//
// Until the simulation has loaded, the history entry keeps the step across a reload, and the
// parameter `still` keeps it across a change of language.
(() => {
  const { dataset } = document.documentElement;
  // The app links to the playground's story and to the introduction only on a site that has them.
  Object.assign(dataset, document.currentScript?.dataset);
  const CONTROLS = ".poster [data-target], .poster [data-touch]";
  const earlierStill = Number(history.state?.still ?? new URLSearchParams(location.search).get("still"));
  /** @type {"loading" | "loaded" | "failed"} */
  let simulation = "loading";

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

  const dropKeptClicks = () => {
    delete dataset.touch;
    for (const control of document.querySelectorAll(".poster [data-pending]")) control.removeAttribute("data-pending");
  };

  /** @param {string | undefined} still */
  const rememberStill = (still) => history.replaceState({ ...history.state, still }, "");

  /**
   * Shows the tour's next still. crates/site/src/pages/live/poster.rs writes the stills, and names their parts.
   * @returns {boolean} Whether the page has one, and it is downloaded.
   */
  const showNextStill = () => {
    if (dataset.mode !== "playground" || "asked" in dataset) return false;
    const still = document.querySelector(".poster template[data-still]");
    if (!(still instanceof HTMLTemplateElement && still.dataset.parts && still.content.querySelector("[data-end]"))) return false;

    for (const part of still.dataset.parts.split(", ")) {
      const shown = document.querySelector(`.poster .screen ${part}`);
      const next = still.content.querySelector(part);
      if (!shown || !next) throw new Error(`The poster or its still has no ${part}`);
      shown.replaceChildren(...next.childNodes);
      shown.ariaLabel = next.ariaLabel;
    }
    dataset.still = still.dataset.still;
    still.remove();
    document.querySelector(".poster")?.classList.remove("before-first-click");
    document.querySelector(".poster .to-basics")?.remove();

    if (simulation !== "loaded") rememberStill(dataset.still);
    const translation = document.querySelector(".poster header a[hreflang]");
    if (translation instanceof HTMLAnchorElement) {
      const address = new URL(translation.href);
      address.searchParams.set("still", `${dataset.still}`);
      translation.href = address.href;
    }
    return true;
  };

  /** Answers a kept click on the filled button. After a click on a switch, the still would show another cluster than the visitor's. */
  const answerWithStill = () => {
    if (dataset.touch === "suggestion" && showNextStill()) dropKeptClicks();
  };

  const showStatus = () => {
    for (const status of document.querySelectorAll(".poster-status")) {
      status.textContent = simulation === "failed" ? "" : status.getAttribute(dataset.touch ? "data-kept" : "data-starting");
    }
  };

  addEventListener("DOMContentLoaded", () => {
    while (Number(dataset.still ?? 0) < earlierStill) {
      if (!showNextStill()) break;
    }
    // A frame that does not wait for a click is loading already.
    if (dataset.mode === "embed" && !("waits" in dataset) && simulation === "loading") showStatus();
    if (dataset.touch !== "suggestion") return;
    answerWithStill();
    showStatus();
  });

  /** @param {Event} event */
  const touch = (event) => {
    const { target } = event;
    if (!(target instanceof Element) || !target.closest(".poster") || target.closest("a, header, summary")) return;
    const control = controlAt(target);
    if (control) keep(nameOf(control));
    answerWithStill();
    showStatus();
    delete dataset.waits;
    dispatchEvent(new Event("regionscope-touched"));
  };
  addEventListener("click", touch);
  // The first click on the filled button gives it another meaning, so the second of a double click
  // would do something that the visitor has not read. This holds for the app's button too.
  /** @param {MouseEvent} event */
  const ignoreSecondClick = (event) => {
    const { target, detail } = event;
    if (detail === 2 && target instanceof Element && target.closest("[data-touch=suggestion]")) event.stopImmediatePropagation();
  };
  addEventListener("click", ignoreSecondClick, true);
  addEventListener("keydown", (event) => {
    if (!["Enter", " "].includes(event.key) || !controlAt(event.target)) return;
    event.preventDefault();
    touch(event);
  });

  // No app will come to perform the kept clicks. loading.js says so.
  addEventListener("regionscope-failed", () => {
    simulation = "failed";
    dropKeptClicks();
  });

  addEventListener("regionscope-loaded", () => {
    simulation = "loaded";
    // The app stores its run by itself, and a reload must not take it back to a still.
    if (history.state?.still) rememberStill(undefined);
    // The app replays the run of the address behind the cover, before it replaces the poster.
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
