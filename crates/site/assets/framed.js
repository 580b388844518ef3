// What a story or a live cluster does for the page around its frame: it passes on the keys that it
// does not use, takes that page's background, and follows a deck of reveal.js from slide to slide.
"use strict";
(() => {
  const root = document.documentElement;
  if (parent === window) return;
  root.classList.add("framed");
  /** The keys of a presentation remote, and of a speaker who steps through slides. */
  const SPEAKERS_KEYS = ["PageUp", "PageDown", "ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", " ", "Escape", "b", ".", "F5"];
  /**
   * After a slide begins, reveal.js takes the focus away from its frames ten times, within a second
   * or, on a busy machine, more. The dispute is over when that has not happened for so long.
   */
  const GUARDED_MS = 1_500;
  /** The frame that lies over a story's scene. Its parent is the story, of the same origin. */
  const isStage = window.name === "stage";
  const isStory = root.dataset.mode === undefined;

  /** Whether Tab has led to the focus. After a click, nobody expects keys to work the controls. */
  let isByKeyboard = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} Ends the dispute about the focus. */
  let guard;

  /** @param {EmbedMessage | AppMessage} message */
  const tellParent = (message) => parent.postMessage(message, "*");

  const guardFocus = () => {
    clearTimeout(guard);
    guard = setTimeout(releaseFocus, GUARDED_MS);
    root.dataset.busy = "";
  };

  const releaseFocus = () => {
    if (guard === undefined) return;
    clearTimeout(guard);
    guard = undefined;
    delete root.dataset.busy;
  };

  const isInDeck = () => {
    try {
      return "deck" in (isStage ? parent.document.documentElement : root).dataset;
    } catch {
      // Each local file is an origin of its own.
      return false;
    }
  };

  /** Whether the cluster tells a story from a link. In a deck, the remote stays with the slides. */
  const takesPagingKeys = () => document.querySelector(".app.telling") !== null && !isInDeck();

  /** @param {KeyboardEvent} event */
  const pass = ({ key, code, keyCode, shiftKey }) => {
    const keystroke = { key, code, keyCode, shiftKey, bubbles: true };
    if (isInDeck()) {
      // The deck may unload this frame, and would then get no more keys.
      releaseFocus();
      parent.focus();
      parent.postMessage(JSON.stringify({ method: "triggerKey", args: [keyCode] }), "*");
    } else if (frameElement) {
      frameElement.dispatchEvent(new KeyboardEvent("keydown", keystroke));
    } else {
      tellParent({ type: "keystroke", keystroke });
    }
  };

  /** @param {KeyboardEvent} event */
  const onKey = (event) => {
    const { key, target } = event;
    const isTyped = target instanceof Element && target.closest("input, select, textarea");
    const hasOverlay = document.querySelector("dialog[open], .menu-box, .doors details[open], .say + .card, :popover-open");
    const isModified = event.ctrlKey || event.metaKey || event.altKey;
    if (isTyped || hasOverlay || isModified || document.fullscreenElement || ["Tab", "Shift", "Enter"].includes(key)) return;
    const isSpeakers = isInDeck() && !isByKeyboard && SPEAKERS_KEYS.includes(key);
    const take = () => {
      event.preventDefault();
      event.stopImmediatePropagation();
    };

    if (isStage) {
      if (!isSpeakers) return;
      take();
      tellParent({ type: "back" });
    } else if (isStory && isSpeakers && key === " ") {
      take();
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", keyCode: 34, bubbles: true, cancelable: true }));
    } else if (!isStory && (isSpeakers || (key.startsWith("Page") && !takesPagingKeys()))) {
      // Outside a deck, the browser scrolls the page around the frame.
      if (isInDeck()) event.preventDefault();
      event.stopImmediatePropagation();
      pass(event);
    } else if (key !== " " || target === document.body) {
      // The page's own listeners come later.
      setTimeout(() => event.defaultPrevented || pass(event));
    }
  };
  addEventListener("keydown", onKey, true);
  addEventListener("keyup", ({ key }) => (isByKeyboard ||= key === "Tab"), true);
  addEventListener("pointerdown", () => (isByKeyboard = false), true);

  // A story takes the remote's keys while its slide is shown.
  addEventListener("blur", () => {
    if (guard === undefined) return;
    guardFocus();
    setTimeout(() => window.focus());
  });
  addEventListener("message", (/** @type {MessageEvent<StoryMessage | "slide:start" | "slide:stop">} */ { data, source }) => {
    if (source !== parent) return;
    if (data === "slide:start") {
      root.dataset.deck = "";
      if (!isStory) return;
      guardFocus();
      window.focus();
    } else if (data === "slide:stop") {
      releaseFocus();
      if (document.hasFocus()) parent.focus();
    } else if (data?.type === "theme" && data.background && CSS.supports("color", data.background)) {
      root.style.setProperty("--paper", data.background);
    }
  });

  /**
   * Tells embed.js the height of a runbook's shown step, whenever that changes.
   * @param {HTMLElement} moments The box in which the step scrolls if the frame is too low.
   */
  const reportStepHeights = (moments) => {
    const observer = new ResizeObserver(() => {
      const step = moments.querySelector(".now");
      if (!step?.clientHeight || document.fullscreenElement || matchMedia("print").matches) return;
      // The step is measured without the scroll bar, which it will not have in a frame that fits.
      moments.style.overflow = "hidden";
      const stepHeight = Math.ceil(step.getBoundingClientRect().bottom + moments.scrollTop + scrollY);
      moments.style.overflow = "";
      tellParent({ type: "step-height", stepHeight });
    });
    for (const step of moments.children) observer.observe(step);
  };

  addEventListener("DOMContentLoaded", () => {
    // embed.js gives its frames the height that the story needs, in a wide and in a narrow column.
    const heights = document.querySelector(".story")?.getAttribute("data-heights");
    if (heights) {
      const [wide, narrow] = heights.split(" ").map(Number);
      tellParent({ type: "heights", wide, narrow });
    }
    const moments = document.querySelector(".runbook .moments");
    if (moments instanceof HTMLElement) reportStepHeights(moments);

    // A link on paper has to show its address.
    const link = document.querySelector(".whole-story a");
    if (link instanceof HTMLAnchorElement) link.textContent = link.href;
  });
})();
