// Continues a story live: lays the running cluster over the current step, until the reader returns.
// figure.js sends the event `step` to a story whenever it shows another step.
"use strict";
addEventListener("DOMContentLoaded", () => {
  /** After this time the frame is shown even if it is not ready, because it says what went wrong. */
  const PATIENCE_MS = 10_000;
  /** A narrower frame has no room for a headline, or for "Back" beside its time bar. */
  const NARROW_PX = 640;
  const story = document.querySelector("article.story");
  const bar = story?.querySelector(".detour");
  if (!(story instanceof HTMLElement && bar instanceof HTMLElement)) return;
  const [back, status] = bar.children;
  /** @type {{ lock(keys: string[]): Promise<void>, unlock(): void } | undefined} */
  const keyboard = Reflect.get(navigator, "keyboard");
  /** The parts of the picture that were touched while the cluster was loading. */
  const touched = new Set();
  /** @type {{ frame: HTMLIFrameElement, opener: HTMLElement | SVGElement, timer: number } | null} */
  let live = null;

  /** @type {(opener: Element) => string} */
  const address = (opener) => {
    const link = story.querySelector(".now .to-lab");
    const url = new URL(link?.getAttribute("href") ?? "", location.href);
    const side = opener.closest(".halves-2 .half")?.getAttribute("data-side");
    const parameters = {
      embed: "1",
      lang: document.documentElement.lang.slice(0, 2),
      theme: document.documentElement.dataset.theme,
      actions: new URLSearchParams(location.search).get("actions"),
      touch: [...touched].join(" ") || null,
      open: link?.getAttribute("data-open"),
      side: side ?? (story.hasAttribute("data-second") ? "1" : "0"),
    };
    for (const [name, value] of Object.entries(parameters)) {
      if (typeof value === "string") url.searchParams.set(name, value);
    }
    return url.href;
  };
  /** Tells the frame where the step has its picture, and how much room the button "Back" needs. */
  const align = () => {
    // A sandboxed story cannot reach into its frame, which then keeps the layout of an embed.
    const root = live?.frame.contentDocument?.documentElement;
    const picture = [...story.querySelectorAll(".now .half .picture")].find((it) => it.clientWidth);
    if (!live || !root || !(picture instanceof SVGSVGElement)) return;
    const { top, width } = live.frame.getBoundingClientRect();
    for (const it of [root, live.frame]) it.toggleAttribute("data-aligned", NARROW_PX <= width);
    root.style.setProperty("--picture-top", `${(picture.getScreenCTM()?.f ?? top) - top}px`);
    root.style.setProperty("--back-width", `${back.clientWidth}px`);
    root.style.setProperty("--back-height", `${bar.clientHeight}px`);
  };
  const reveal = () => {
    align();
    story.dataset.detour = "shown";
    live?.frame.focus({ preventScroll: true });
  };
  const removeFrame = () => {
    clearTimeout(live?.timer);
    live?.frame.remove();
    live = null;
  };
  /** @type {(event: Event, selector: string) => void} */
  const start = (event, selector) => {
    const opener = event.target instanceof Element && event.target.closest(selector);
    if (!(opener instanceof HTMLElement || opener instanceof SVGElement)) return;
    event.preventDefault();
    const { target } = opener.dataset;
    if (live && (!target || touched.has(target))) return;
    if (target) touched.add(target);
    removeFrame();
    const frame = document.createElement("iframe");
    Object.assign(frame, { className: "detour-frame", title: bar.dataset.title, src: address(opener) });
    // In a frame of this name, the keys of a presentation remote send "back".
    frame.name = "stage";
    live = { frame, opener, timer: setTimeout(reveal, PATIENCE_MS) };
    frame.addEventListener("load", align);
    bar.before(frame);
    bar.hidden = false;
    status.textContent = bar.dataset.loading ?? "";
    story.dataset.detour = "loading";
    // Without the lock, Escape leaves full screen too. Not every browser grants it.
    if (document.fullscreenElement) keyboard?.lock(["Escape"]).catch(() => {});
  };
  const stop = () => {
    if (!live) return;
    const { opener } = live;
    removeFrame();
    touched.clear();
    bar.hidden = true;
    delete story.dataset.detour;
    keyboard?.unlock();
    opener.focus({ preventScroll: true });
  };

  story.addEventListener("click", (event) => start(event, ".now [data-target], .to-live"));
  story.addEventListener("keydown", (event) => {
    if (["Enter", " "].includes(event.key)) start(event, ".now [data-target]");
  });
  story.addEventListener("step", stop);
  back.addEventListener("click", stop);
  addEventListener("resize", align);
  // The key that returns must not also turn the page, so this listener captures it.
  addEventListener("keydown", (event) => {
    if (!live || !["Escape", "PageUp", "PageDown"].includes(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    stop();
  }, true);
  addEventListener("message", ({ data, source }) => {
    if (!live) return;
    if (source !== live.frame.contentWindow) {
      if (data?.theme) live.frame.contentWindow?.postMessage({ theme: data.theme }, "*");
    } else if (data === "ready") {
      clearTimeout(live.timer);
      status.textContent = bar.dataset.ready ?? "";
      reveal();
    } else if (data === "failed") {
      reveal();
    } else if (data === "back") {
      stop();
    }
  });
});
