// Connects a story to the simulation, which runs in a frame that lies exactly over the step's scene.
// The frame loads at the reader's first action, or at once in a single file, and stays hidden. It is
// shown while it plays the change to the next step, and while the reader has taken over. figure.js sends
// the event `step` to a story whenever it shows another step. web/src/model/choices/story_frame.rs
// describes the messages.
"use strict";
addEventListener("DOMContentLoaded", () => {
  /** After this time the frame is shown even if it is not ready, because it says what went wrong. */
  const PATIENCE_MS = 10_000;
  /** The height of the live cluster's bar on a phone. */
  const NARROW_BAR_PX = 92;
  /** How long a step shows the state before it, if the reader has not just seen that state. */
  const LEAD_IN_MS = 1_000;
  const story = document.querySelector("article.story");
  const bar = story?.querySelector(".detour");
  const controls = story?.querySelector(".steps");
  if (!(story instanceof HTMLElement && bar instanceof HTMLElement && controls)) return;
  const [back, status] = bar.children;
  const steps = [...story.querySelectorAll(".step")];
  /** @type {{ lock(keys: string[]): Promise<void>, unlock(): void } | undefined} */
  const keyboard = Reflect.get(navigator, "keyboard");
  // A single file has nothing to download. Its copies in frames and in the speaker's notes wait, and
  // unpack-lab.js has hidden a copy that is about to become the lab.
  const isSingleFile = document.getElementById("packed-lab") !== null;
  const loadsAtOnce = isSingleFile && parent === window && !location.search.includes("notes") && !document.documentElement.hidden;

  /** @type {HTMLIFrameElement | null} */
  let frame = null;
  /** The number of published steps that the simulation has played or is playing; -1 once the reader has changed it. */
  let simulated = -1;
  /** Whether the shown step is still to be played, as soon as the frame is ready for it. */
  let isStepDue = false;
  /** @type {number | undefined} The timer that ends a step's lead-in. */
  let leadIn;
  /** Whether the frame has drawn what it was last asked for. */
  let isReady = false;
  /** Whether the frame could not load the simulation, and says why. */
  let hasFailed = false;
  /**
   * The reader's takeover: the control that began it, the parts of the scene that were touched while
   * the frame was loading, and the words of the step that the narrator has replaced.
   * @type {{ opener: HTMLElement | SVGElement, isByPointer: boolean, touched: Set<string>, timer: number, words: [Element, Node[]][] } | null}
   */
  let live = null;

  /** @param {boolean} ready The page is not at rest while its frame loads or replays. */
  const setReady = (ready) => {
    isReady = ready;
    story.toggleAttribute("data-busy", !ready && !hasFailed);
  };

  /** The number of the shown step, or 0 on the slide before the first. */
  const current = () => (story.matches(".titled, .opening") ? 0 : steps.findIndex((step) => step.matches(".now")) + 1);
  /** @type {(stepCount: number) => URL} The lab's address for the state after so many steps. */
  const address = (stepCount) => {
    const link = stepCount === 0 ? story.dataset.start : steps[stepCount - 1].querySelector(".to-lab")?.getAttribute("href");
    return new URL(link ?? "", location.href);
  };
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

  const endLeadIn = () => {
    if (leadIn === undefined) return;
    clearTimeout(leadIn);
    leadIn = undefined;
    tell("play");
  };

  /** Plays the shown step. The simulation stands at its start. */
  const play = () => {
    isStepDue = false;
    simulated = current();
    setReady(false);
    story.dataset.detour = "playing";
    if (current() === 1 || "late" in story.dataset) leadIn = setTimeout(endLeadIn, LEAD_IN_MS);
    else tell("play");
  };

  /** Ends the step that is playing, if any, and shows the static scene again. */
  const skip = () => {
    if (story.dataset.detour !== "playing") return;
    endLeadIn();
    tell("skip");
    delete story.dataset.detour;
  };

  /**
   * Brings the simulation to the end of the shown step, by playing it if that is due. A frame that is
   * busy is left alone, and this is called again when it is ready.
   */
  const prepare = () => {
    const goal = isStepDue ? current() - 1 : current();
    const url = address(goal);
    align();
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
      simulated = goal;
      setReady(false);
      align();
    } else if (isReady && simulated !== goal) {
      simulated = goal;
      setReady(false);
      tell(`open ${url.search}${url.hash}`);
    } else if (isReady && isStepDue) {
      play();
    }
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
    isStepDue = false;
    live ??= { opener, isByPointer: event instanceof MouseEvent && event.detail > 0, touched: new Set(), timer: setTimeout(reveal, PATIENCE_MS), words: [] };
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
    const { opener, isByPointer, timer, words } = live;
    live = null;
    clearTimeout(timer);
    for (const [element, nodes] of words) element.replaceChildren(...nodes);
    if (frame) frame.inert = true;
    bar.hidden = true;
    delete story.dataset.detour;
    keyboard?.unlock();
    opener.focus({ preventScroll: true });
    // After a click in the picture, the arrow keys go on turning the pages.
    if (isByPointer && opener instanceof SVGElement) opener.blur();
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
    const isNext = event instanceof CustomEvent && event.detail.isNext;
    skip();
    isStepDue = isNext && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    // If the step cannot begin now, the reader first sees its result.
    story.toggleAttribute("data-late", !isReady || simulated !== current() - 1);
    if (live) stop();
    else if (frame || isStepDue || loadsAtOnce) prepare();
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
    skip();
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
