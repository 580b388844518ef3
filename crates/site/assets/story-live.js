// Connects a story to the simulation, which runs in a frame that lies exactly over the step's scene.
// The frame loads at the reader's first action and stays hidden. It is shown while it plays the change
// to the next step, and while the reader has taken over. figure.js sends the event `step` to a story
// whenever it shows another step. web/src/model/story_frame.rs describes the messages.
"use strict";
addEventListener("DOMContentLoaded", () => {
  /** After this time the frame is shown even if it is not ready, because it says what went wrong. */
  const PATIENCE_MS = 10_000;
  /** The height of the live cluster's bar on a phone. */
  const NARROW_BAR_PX = 92;
  const story = document.querySelector("article.story");
  const bar = story?.querySelector(".detour");
  const controls = story?.querySelector(".steps");
  if (!(story instanceof HTMLElement && bar instanceof HTMLElement && controls)) return;
  const [back, status] = bar.children;
  const steps = [...story.querySelectorAll(".step")];
  /** @type {{ lock(keys: string[]): Promise<void>, unlock(): void } | undefined} */
  const keyboard = Reflect.get(navigator, "keyboard");

  /** @type {HTMLIFrameElement | null} */
  let frame = null;
  /** The step at whose end the simulation stands or will stand; -1 once the reader has changed it. */
  let simulated = -1;
  /** Whether the frame has drawn what it was last asked for. */
  let isReady = false;
  /** Whether the frame could not load the simulation, and says why. */
  let hasFailed = false;
  /**
   * The reader's takeover: the control that began it, the parts of the scene that were touched while
   * the frame was loading, and the words of the step that the narrator has replaced.
   * @type {{ opener: HTMLElement | SVGElement, touched: Set<string>, timer: number, words: [Element, Node[]][] } | null}
   */
  let live = null;

  /** @param {boolean} ready The page is not at rest while its frame loads or replays. */
  const setReady = (ready) => {
    isReady = ready;
    story.toggleAttribute("data-busy", !ready && !hasFailed);
  };

  const current = () => steps.findIndex((step) => step.matches(".now"));
  /** @type {(step: number) => URL} */
  const address = (step) => new URL(steps[step].querySelector(".to-lab")?.getAttribute("href") ?? "", location.href);
  /** @type {(message: string | object) => void} */
  const tell = (message) => frame?.contentWindow?.postMessage(message, "*");

  /** Lays the frame over the scene and the bar below it, and tells it the format of that scene. */
  const align = () => {
    const scene = [...story.querySelectorAll(".now .scene")].find((it) => it.clientWidth > 0);
    if (!frame || !(scene instanceof HTMLElement)) return;
    const [own, whole] = [scene, story].map((it) => it.getBoundingClientRect());
    const top = own.top - whole.top - story.clientTop;
    let below = Math.round(story.clientHeight - top - own.height);
    // A procedure may be below the scene. The frame covers only a bar's height of it.
    if (story.querySelector(".now .moment > .procedure")) below = Math.min(below, scene.matches(".for-narrow") ? NARROW_BAR_PX : controls.clientHeight);
    frame.style.top = `${top}px`;
    frame.style.height = `${own.height + below}px`;
    frame.style.setProperty("--below", `${below}px`);
    tell(`size ${scene.dataset.size} ${below}`);
  };

  /** Brings the simulation to the end of the step that is shown. */
  const prepare = () => {
    const url = address(current());
    if (!frame) {
      const parameters = {
        embed: "1",
        stage: "1",
        lang: document.documentElement.lang.slice(0, 2),
        theme: document.documentElement.dataset.theme,
        actions: new URLSearchParams(location.search).get("actions"),
        side: story.dataset.side,
      };
      for (const [name, value] of Object.entries(parameters)) {
        if (typeof value === "string") url.searchParams.set(name, value);
      }
      frame = document.createElement("iframe");
      // In a frame named "stage", the keys of a presentation remote send "back".
      Object.assign(frame, { className: "detour-frame", name: "stage", title: bar.dataset.title, src: url.href, inert: true });
      bar.before(frame);
      simulated = current();
      setReady(false);
    } else if (isReady && simulated !== current()) {
      simulated = current();
      setReady(false);
      tell(`open ${url.search}${url.hash}`);
    }
    align();
  };

  const reveal = () => {
    if (!frame || !live) return;
    story.querySelector(".moments")?.scrollTo(0, 0);
    frame.inert = false;
    frame.focus({ preventScroll: true });
    story.dataset.detour = "shown";
    // A frame that failed has no button of its own to return by.
    bar.hidden = isReady;
    if (!isReady) return;
    clearTimeout(live.timer);
    simulated = -1;
    tell(["live", ...live.touched].join(" "));
  };

  /** @type {(event: Event, selector: string) => void} */
  const start = (event, selector) => {
    const opener = event.target instanceof Element && event.target.closest(selector);
    if (!(opener instanceof HTMLElement || opener instanceof SVGElement)) return;
    event.preventDefault();
    live ??= { opener, touched: new Set(), timer: setTimeout(reveal, PATIENCE_MS), words: [] };
    const world = opener.closest("[data-world]")?.getAttribute("data-world");
    if (opener.dataset.target) live.touched.add(`${opener.dataset.target}@${world}`);
    // Without the lock, Escape leaves full screen too. Not every browser grants it.
    if (document.fullscreenElement) keyboard?.lock(["Escape"]).catch(() => {});
    prepare();
    if (isReady || hasFailed) return reveal();
    bar.hidden = false;
    status.textContent = bar.dataset.loading ?? "";
    if (story.dataset.detour !== "playing") story.dataset.detour = "loading";
  };

  const stop = () => {
    if (!live) return;
    const { opener, timer, words } = live;
    live = null;
    clearTimeout(timer);
    for (const [element, nodes] of words) element.replaceChildren(...nodes);
    if (frame) frame.inert = true;
    bar.hidden = true;
    delete story.dataset.detour;
    keyboard?.unlock();
    opener.focus({ preventScroll: true });
    prepare();
  };

  /** @type {(texts: string[]) => void} Shows the narrator's headline and sentence in place of the step's. */
  const narrate = (texts) => {
    const places = [story.querySelector(".now h2"), story.querySelector(".now .say")];
    places.forEach((element, at) => {
      if (!element || !live) return;
      live.words[at] ??= [element, [...element.childNodes]];
      element.textContent = texts[at];
    });
  };

  story.addEventListener("step", (event) => {
    const canPlay = isReady && simulated === current() - 1 && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    if (live) return stop();
    delete story.dataset.detour;
    if (canPlay && event instanceof CustomEvent && event.detail.isNext) {
      simulated = current();
      setReady(false);
      align();
      tell("play");
      story.dataset.detour = "playing";
    } else if (frame) {
      // A change that is still playing is no longer wanted.
      if (!isReady) tell("skip");
      prepare();
    }
  });
  story.addEventListener("click", (event) => {
    start(event, ".now [data-target], .to-live");
    if (event.target instanceof Element && event.target.closest(".steps")) prepare();
  });
  story.addEventListener("keydown", (event) => {
    if (["Enter", " "].includes(event.key)) start(event, ".now [data-target]");
  });
  back.addEventListener("click", stop);
  const resized = new ResizeObserver(align);
  for (const scene of story.querySelectorAll(".scene")) resized.observe(scene);
  story.querySelector(".moments")?.addEventListener("scroll", align);

  /**
   * Skips to the end of the playing step, and keeps the key from also turning the page.
   * @param {KeyboardEvent} event
   */
  const complete = (event) => {
    event.preventDefault();
    event.stopPropagation();
    tell("skip");
    delete story.dataset.detour;
  };

  // The key that returns must not also turn the page, so this listener captures it.
  addEventListener("keydown", (event) => {
    if (!live && ["ArrowRight", "PageDown"].includes(event.key)) {
      if (story.dataset.detour === "playing") return complete(event);
      setTimeout(prepare);
    }
    if (!live || !["Escape", "PageUp", "PageDown"].includes(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    stop();
  }, true);
  addEventListener("message", ({ data, source }) => {
    if (!frame || typeof data !== "string" || source !== frame.contentWindow) {
      if (data?.theme) tell({ theme: data.theme, background: data.background });
    } else if (data === "loaded") {
      tell({ background: document.documentElement.style.getPropertyValue("--paper") });
      align();
    } else if (data === "ready") {
      setReady(true);
      if (story.dataset.detour === "playing") delete story.dataset.detour;
      prepare();
      if (isReady) reveal();
    } else if (data === "failed") {
      hasFailed = true;
      setReady(false);
      if (live) reveal();
    } else if (data === "back") {
      stop();
    } else if (data.startsWith("say\n")) {
      narrate(data.split("\n").slice(1));
    }
  });
});
