// Connects a story to the simulation, which runs in a frame that lies exactly over the step's scene.
// The frame loads at the reader's first action, or at once in a single file, and stays hidden. It is
// shown while it plays the change to the next step, and while the reader has taken over. figure.js sends
// the event `step`, with the player's position, whenever it shows another slide.
// web/src/model/choices/story_frame.rs describes the messages.
//
// A step that is to play is first *due*: the picture before it stays until the frame is ready. Then it
// is *playing* in the frame. In both states the story has `data-playing`, and claims no result. The
// event `playchange` tells figure.js that a play has begun or ended.
//
// If the simulation fails to load, or is too late for a step, the story has `data-no-simulation` until
// it has loaded. Each step then shows its result at once, and figure.js offers no search.
"use strict";
addEventListener("DOMContentLoaded", () => {
  /** After this time the frame is shown even if it is not ready, because it says what went wrong. */
  const PATIENCE_MS = 10_000;
  /** The height of the live cluster's bar on a phone. */
  const NARROW_BAR_PX = 92;
  /** How long a step shows the state before it, if the reader has not just seen that state. */
  const LEAD_IN_MS = 1_000;
  /** A step that cannot begin within this time shows its result instead, and stays there. */
  const MAX_DUE_MS = 3_000;
  /** The share of a step's dash that its phases fill. The rest fills when the step has ended. */
  const PHASES_SHARE = 0.9;
  const story = document.querySelector("article.story");
  const bar = story?.querySelector(".detour");
  const controls = story?.querySelector(".steps");
  const replayButton = story?.querySelector(".replay");
  if (!(story instanceof HTMLElement && bar instanceof HTMLElement && controls && replayButton)) return;
  const [back, status] = bar.children;
  const steps = [...story.querySelectorAll(".step")];
  /** @type {{ lock(keys: string[]): Promise<void>, unlock(): void } | undefined} */
  const keyboard = Reflect.get(navigator, "keyboard");
  // A single file has nothing to download. Its copies in frames and in the speaker's notes wait, and
  // unpack-lab.js has hidden a copy that is about to become the lab.
  const isSingleFile = document.getElementById("packed-lab") !== null;
  const isNotes = location.search.includes("notes");
  const loadsAtOnce = isSingleFile && parent === window && !isNotes && !document.documentElement.hidden;

  let position = playerPosition.atStep(0);
  /** @type {HTMLIFrameElement | null} */
  let frame = null;
  /** The number of published steps that the simulation has played or is playing; -1 once the reader has changed it. */
  let simulated = -1;
  /** Whether the shown step is still to be played, as soon as the frame is ready for it. */
  let isStepDue = false;
  /** @type {number | undefined} The timer that ends a step's lead-in. */
  let leadIn;
  /** @type {number | undefined} The timer after which a due step gives up. */
  let deadline;
  const channel = new BroadcastChannel("regionscope");
  /** Whether the frame has drawn what it was last asked for. */
  let isReady = false;
  /** Whether the simulation runs in the frame. */
  let hasLoaded = false;
  /** Whether the frame could not load the simulation, and says why. */
  let hasFailed = false;
  /**
   * The reader's takeover: the control that began it, the parts of the scene that were touched while
   * the frame was loading, and the words of the step that the narrator has replaced.
   * @type {{ opener: HTMLElement | SVGElement, isByPointer: boolean, touched: Set<string>, timer: number, words: [Element, Node[]][] } | null}
   */
  let live = null;
  /** @type {HTMLElement | SVGElement | null} The control that got the focus back after the last takeover. */
  let returnedTo = null;

  /** The page is not at rest while a step is due, or its frame loads or replays. */
  const updateBusy = () => story.toggleAttribute("data-busy", isStepDue || (frame !== null && !isReady && !hasFailed));
  /** @param {boolean} ready */
  const setReady = (ready) => {
    isReady = ready;
    updateBusy();
  };

  /** The number of the shown step, or 0 on the slide before the first. */
  const current = () => playerPosition.stepNumber(position, steps.length);
  const shownStep = () => steps[playerPosition.stepIndex(position, steps.length)];
  /** @type {(stepCount: number) => URL} The lab's address for the state after so many steps. */
  const address = (stepCount) => {
    const link = stepCount === 0 ? story.dataset.start : steps[stepCount - 1].querySelector(".to-lab")?.getAttribute("href");
    return new URL(link ?? "", location.href);
  };
  /** @type {(message: string | object) => void} */
  const tell = (message) => frame?.contentWindow?.postMessage(message, "*");

  const isPlaying = () => "playing" in story.dataset;
  /** In the speaker's notes: whether the stage plays a step. The filled button then ends that play, as on the stage. */
  const isStagePlaying = () => "stagePlaying" in story.dataset;
  /** @type {(attribute: "data-playing" | "data-stage-playing" | "data-no-simulation", isOn: boolean) => void} */
  const markPlay = (attribute, isOn) => {
    if (story.hasAttribute(attribute) === isOn) return;
    story.toggleAttribute(attribute, isOn);
    story.dispatchEvent(new CustomEvent("playchange"));
  };
  // The speaker's notes give a step's sentence at once, while the stage plays it.
  const canPlay = () => position.slide === "step" && position.step > 0 && !hasFailed && !isNotes && !matchMedia("(prefers-reduced-motion: reduce)").matches;
  const updateReplayButton = () => (replayButton.ariaDisabled = canPlay() && !isPlaying() ? null : "true");

  /** Lays the frame over the scene and the bar below it, and tells it the format of that scene. */
  const align = () => {
    const scene = [...shownStep().querySelectorAll(".scene")].find((it) => it.clientWidth > 0);
    if (!frame || !(scene instanceof HTMLElement)) return;
    const [own, whole] = [scene, story].map((it) => it.getBoundingClientRect());
    const top = own.top - whole.top - story.clientTop;
    let below = Math.round(story.clientHeight - top - own.height);
    // A procedure may be below the scene. The frame covers only a bar's height of it.
    if (shownStep().querySelector(".moment > .procedure")) below = Math.min(below, scene.matches(".for-narrow") ? NARROW_BAR_PX : controls.clientHeight);
    frame.style.top = `${top}px`;
    frame.style.height = `${own.height + below}px`;
    frame.style.setProperty("--below", `${below}px`);
    tell(`size ${scene.dataset.size} ${below} ${scene.dataset.panel ?? ""}`);
    tell({ isPresented: live !== null && story.matches(".on-stage") });
  };

  /** Moves the keyboard focus from the frame back to the story. */
  const takeFocusFromFrame = () => {
    if (!frame || document.activeElement !== frame) return;
    frame.blur();
    window.focus();
    if (!live) returnedTo?.focus({ preventScroll: true });
  };

  /** Covers the shown step's picture, which is its result, with the picture before the step. */
  const showEarlierPicture = () => {
    const earlierStep = current() === 1 ? story.querySelector(".start") : steps[current() - 2];
    for (const scene of shownStep().querySelectorAll(".scene")) {
      // Both steps have the same formats. The small one has a picture for each release that is shown.
      const pictures = earlierStep?.querySelectorAll(`[class="${scene.className}"] > .picture`) ?? [];
      const picture = pictures[Number(scene.getAttribute("data-panel") ?? story.dataset.side)] ?? pictures[0];
      const cover = Object.assign(document.createElement("div"), { className: "earlier", inert: true });
      cover.append(picture?.cloneNode(true) ?? "");
      scene.append(cover);
    }
  };

  /**
   * Makes the shown step due. `prepare` plays it as soon as the frame stands at its start.
   * @param {{ hasLeadIn: boolean, maxDueMs: number }} options
   */
  const makeStepDue = ({ hasLeadIn, maxDueMs }) => {
    isStepDue = true;
    markPlay("data-playing", true);
    channel.postMessage({ playOf: story.dataset.story, isPlaying: true });
    story.style.setProperty("--played", "0%");
    showEarlierPicture();
    if (hasLeadIn) {
      leadIn = setTimeout(() => {
        leadIn = undefined;
        prepare();
      }, LEAD_IN_MS);
    }
    deadline = setTimeout(() => {
      if (!hasLoaded) markPlay("data-no-simulation", true);
      showResult();
      prepare();
    }, maxDueMs);
    updateBusy();
    updateReplayButton();
  };

  /** Plays the shown step. The simulation stands at its start. */
  const play = () => {
    isStepDue = false;
    clearTimeout(deadline);
    simulated = current();
    setReady(false);
    tell(`play ${steps[current() - 1].getAttribute("data-panels")}`);
  };

  /** @type {(fields: string[]) => void} Shows the frame, and the line of the phase that has begun in it. */
  const showPhase = ([number, count, line]) => {
    // The reader may have skipped the step while this message was under way.
    if (!isPlaying() || isStepDue) return;
    if (story.dataset.detour !== "playing") story.dataset.detour = "playing";
    shownStep().querySelector(".say")?.setAttribute("data-running", line);
    story.style.setProperty("--played", `${(100 * PHASES_SHARE * Number(number)) / Math.max(Number(count), 1)}%`);
  };

  /** Ends the step that is due or playing, if any, and shows its title, sentence and static scene. */
  const showResult = () => {
    if (isPlaying() && !isStepDue && !isReady) tell("skip");
    if (isPlaying()) channel.postMessage({ playOf: story.dataset.story, isPlaying: false });
    isStepDue = false;
    clearTimeout(deadline);
    clearTimeout(leadIn);
    leadIn = undefined;
    markPlay("data-playing", false);
    if (story.dataset.detour === "playing") delete story.dataset.detour;
    for (const cover of story.querySelectorAll(".earlier")) cover.remove();
    story.querySelector("[data-running]")?.removeAttribute("data-running");
    updateBusy();
    updateReplayButton();
  };

  const replay = () => {
    if (!canPlay() || isPlaying() || live) return;
    // The reader has asked for this play, so the simulation may take longer to get to its start.
    makeStepDue({ hasLeadIn: true, maxDueMs: PATIENCE_MS });
    prepare();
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
      frame.addEventListener("unavailable", dropFrame);
      bar.before(frame);
      simulated = goal;
      setReady(false);
      align();
    } else if (isReady && simulated !== goal) {
      simulated = goal;
      setReady(false);
      tell(`open ${url.search}${url.hash}`);
    } else if (isReady && isStepDue && leadIn === undefined) {
      play();
    }
  };

  /** Removes a frame that has got an error page. The reader's next action tries a new one. */
  const dropFrame = () => {
    takeFocusFromFrame();
    frame?.remove();
    frame = null;
    hasLoaded = hasFailed = isReady = false;
    markPlay("data-no-simulation", true);
    showResult();
    if (!live) return;
    bar.hidden = false;
    status.textContent = bar.dataset.unavailable ?? "";
    story.dataset.detour = "unavailable";
  };

  const reveal = () => {
    if (!frame || !live) return;
    story.querySelector(".moments")?.scrollTo(0, 0);
    frame.inert = false;
    // Without the simulation, the frame would not pass a remote's keys on.
    if (isReady) frame.focus({ preventScroll: true });
    story.dataset.detour = "shown";
    // A frame that failed has no button of its own to return by.
    bar.hidden = isReady;
    if (hasFailed) status.textContent = bar.dataset.unavailable ?? "";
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
    showResult();
    live ??= { opener, isByPointer: event instanceof MouseEvent && event.detail > 0, touched: new Set(), timer: setTimeout(reveal, PATIENCE_MS), words: [] };
    const world = opener.closest("[data-world]")?.getAttribute("data-world");
    if (opener.dataset.target) live.touched.add(`${opener.dataset.target}@${world}`);
    // Without the lock, Escape leaves full screen too. Not every browser grants it.
    if (document.fullscreenElement) keyboard?.lock(["Escape"]).catch(() => {});
    prepare();
    if (isReady || hasFailed) return reveal();
    bar.hidden = false;
    status.textContent = bar.dataset.loading ?? "";
    story.dataset.detour = "loading";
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
    returnedTo = document.activeElement === opener ? opener : null;
    prepare();
  };

  /** @type {(texts: string[]) => void} Shows the narrator's headline and sentence in place of the step's. */
  const narrate = (texts) => {
    const places = [shownStep().querySelector("h2"), shownStep().querySelector(".say")];
    places.forEach((element, at) => {
      if (!element || !live) return;
      live.words[at] ??= [element, [...element.childNodes]];
      element.textContent = texts[at];
    });
  };

  story.addEventListener("step", (event) => {
    if (!(event instanceof CustomEvent)) return;
    position = event.detail.position;
    showResult();
    if (event.detail.isNext && canPlay() && !story.matches("[data-no-simulation]")) makeStepDue({ hasLeadIn: current() === 1, maxDueMs: MAX_DUE_MS });
    if (live) stop();
    else if (frame || isStepDue || loadsAtOnce) prepare();
  });
  story.addEventListener("layoutchange", align);
  story.addEventListener("click", (event) => {
    start(event, ".step [data-target], .to-live");
    if (event.target instanceof Element && event.target.closest(".steps")) prepare();
  });
  story.addEventListener("keydown", (event) => {
    if (["Enter", " "].includes(event.key)) start(event, ".step [data-target]");
  });
  back.addEventListener("click", stop);
  replayButton.addEventListener("click", replay);
  const resized = new ResizeObserver(align);
  for (const scene of story.querySelectorAll(".scene")) resized.observe(scene);
  story.querySelector(".moments")?.addEventListener("scroll", align);

  /**
   * Skips to the end of the playing step, and keeps the key or click from also turning the page.
   * @param {Event} event
   */
  const complete = (event) => {
    event.preventDefault();
    event.stopPropagation();
    if (isStagePlaying()) channel.postMessage({ playOf: story.dataset.story, wantsResult: true });
    markPlay("data-stage-playing", false);
    showResult();
    prepare();
  };

  controls.addEventListener("click", (event) => {
    const isNext = event.target instanceof Element && event.target.closest(".go");
    if (isNext && (isPlaying() || isStagePlaying())) complete(event);
  }, true);
  channel.addEventListener("message", (event) => {
    if (event.data.playOf !== story.dataset.story) return;
    if (isNotes) markPlay("data-stage-playing", event.data.isPlaying === true);
    else if (event.data.wantsResult && isPlaying()) complete(event);
  });

  // A menu or a dialog that closes in the hidden frame moves the focus there, although the frame is
  // inert. A presentation remote would then reach nothing.
  addEventListener("blur", () => {
    setTimeout(() => {
      if (!live) takeFocusFromFrame();
    });
  });

  // The key that returns must not also turn the page, so this listener captures it.
  addEventListener("keydown", (event) => {
    // On a blank screen, any key only brings the picture back.
    if (story.matches(".black")) return;
    if (!live && ["ArrowRight", "PageDown"].includes(event.key)) {
      if (isPlaying() || isStagePlaying()) return complete(event);
      setTimeout(prepare);
    }
    const isTyping = event.target instanceof Element && event.target.matches("input, textarea, select");
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
    if (event.key.toLowerCase() === "r" && !isTyping && !hasModifier) replay();
    if (!live || !["Escape", "PageUp", "PageDown"].includes(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    stop();
  }, true);
  addEventListener("message", ({ data, source }) => {
    if (!frame || typeof data !== "string" || source !== frame.contentWindow) {
      if (data?.theme) tell({ theme: data.theme, background: data.background });
    } else if (data === "loaded") {
      // A frame that has failed offers to load again.
      hasFailed = false;
      hasLoaded = true;
      markPlay("data-no-simulation", false);
      tell({ background: document.documentElement.style.getPropertyValue("--paper") });
      align();
    } else if (data === "ready") {
      setReady(true);
      if (!isStepDue) showResult();
      prepare();
      if (isReady) reveal();
    } else if (data === "failed") {
      hasFailed = true;
      markPlay("data-no-simulation", true);
      setReady(false);
      showResult();
      takeFocusFromFrame();
      if (live) reveal();
    } else if (data === "back") {
      stop();
    } else if (data === "blank") {
      takeFocusFromFrame();
      story.classList.add("black");
    } else if (data.startsWith("now\n")) {
      showPhase(data.split("\n").slice(1));
    } else if (data.startsWith("say\n")) {
      narrate(data.split("\n").slice(1));
    }
  });
});
