// The simulation's frame, which lies exactly over the step's scene. It stays hidden, except while it
// plays a step and while the reader has taken over. frame-messages.d.ts describes the messages.
import { createAppFrame, embeddedAddress } from "./frames.js";
import { findAll, shownScene, shownStep } from "./page.js";
import { parameters } from "./parameters.js";
/** @import { Dispatch, PlayerEvent } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { State } from "./state.js" */

/** The height of the live cluster's bar on a phone. */
const NARROW_BAR_PX = 92;

/** @type {HTMLIFrameElement | null} */
let frame = null;

/** @type {(message: StoryMessage) => void} */
export const tellSimulation = (message) => frame?.contentWindow?.postMessage(message, "*");

/**
 * The lab's link for the end of a step.
 * @type {(page: Page, step: number) => string}
 */
const linkOfStep = ({ story, steps }, step) => (step === 0 ? story.dataset.start : steps[step - 1].querySelector(".to-lab")?.getAttribute("href")) ?? "";

/**
 * Lays the frame over the scene and the bar below it, and tells it the format of that scene.
 * @type {(page: Page, state: State) => void}
 */
const alignFrame = (page, state) => {
  const { story, controls } = page;
  const step = shownStep(page, state);
  const scene = frame && shownScene(step);
  if (!frame || !scene) return;

  const box = scene.getBoundingClientRect();
  const top = box.top - story.getBoundingClientRect().top - story.clientTop;
  let below = Math.round(story.clientHeight - top - box.height);
  // A procedure may be below the scene. The frame covers only a bar's height of it.
  if (step.querySelector(".moment > .procedure")) below = Math.min(below, scene.matches(".for-narrow") ? NARROW_BAR_PX : controls.clientHeight);
  frame.style.top = `${top}px`;
  frame.style.height = `${box.height + below}px`;
  frame.style.setProperty("--below", `${below}px`);

  const { size = "", panel } = scene.dataset;
  const [width, height, font] = size.split(" ").map(Number);
  tellSimulation({ type: "size", width, height, font, barHeight: below, onlyPanel: panel === undefined ? null : Number(panel) });
  tellSimulation({ type: "presented", isPresented: state.phase.name === "live" && state.layout.isOnStage });
};

/** @type {(page: Page, state: State, step: number, dispatch: Dispatch) => void} */
export const createSimulation = (page, state, step, dispatch) => {
  const address = embeddedAddress(linkOfStep(page, step), { stage: "1", actions: parameters.get("actions"), side: state.side?.toString() });
  frame = createAppFrame(address, () => dispatch({ type: "simulation-lost" }));
  Object.assign(frame, { className: "detour-frame", title: page.liveBar.dataset.title, inert: true });
  page.liveBar.before(frame);
  alignFrame(page, state);
};

/** @type {(page: Page, step: number) => void} */
export const seekSimulation = (page, step) => {
  const { search, hash } = new URL(linkOfStep(page, step), location.href);
  tellSimulation({ type: "open", query: search, fragment: hash.slice(1) });
};

export const focusSimulation = () => frame?.focus({ preventScroll: true });

/**
 * Moves the keyboard focus from the frame back to the story, and returns whether the frame had it.
 * @type {() => boolean}
 */
export const takeFocusFromSimulation = () => {
  if (!frame || document.activeElement !== frame) return false;
  frame.blur();
  window.focus();
  return true;
};

/** @type {(page: Page, state: State, before: State) => void} */
export const showSimulation = (page, state, before) => {
  const { phase, simulation } = state;
  if (!frame) return;
  // In these states, the frame would not pass a remote's keys on.
  if (simulation.status === "absent" || simulation.status === "failed" || state.isBlack) takeFocusFromSimulation();
  if (simulation.status === "absent") {
    frame.remove();
    frame = null;
    return;
  }

  frame.inert = phase.name !== "live" || phase.status === "awaited";
  const mayHaveMoved = state.position !== before.position || state.partCounts !== before.partCounts || state.side !== before.side;
  if (mayHaveMoved || simulation !== before.simulation || phase.name !== before.phase.name) alignFrame(page, state);
};

/** @type {(message: AppMessage) => PlayerEvent | null} */
const eventOfMessage = (message) => {
  switch (message.type) {
    case "loaded":
    case "ready":
    case "failed":
      return { type: `simulation-${message.type}` };
    case "back":
      return { type: "hand-back" };
    case "blank":
      return { type: "black", isBlack: true };
    case "progress":
      return { type: "progress", share: message.begunCount / Math.max(message.phaseCount, 1), line: message.line };
    case "narration":
      return { type: "narration", texts: [message.headline, message.sentence] };
    default:
      return null;
  }
};

/** @type {(page: Page, currentState: () => State, dispatch: Dispatch) => void} */
export const listenToSimulation = (page, currentState, dispatch) => {
  const { signal } = page;
  /** @type {(event: MessageEvent<AppMessage | ThemeMessage>) => void} */
  const handleMessage = ({ data, source }) => {
    // The page around the story may change its theme.
    if (data?.type === "theme") return tellSimulation(data);
    if (!frame || source !== frame.contentWindow) return;
    if (data.type === "loaded") tellSimulation({ type: "theme", background: document.documentElement.style.getPropertyValue("--paper") });
    const event = eventOfMessage(data);
    if (event) dispatch(event);
  };
  addEventListener("message", handleMessage, { signal });

  const realign = () => alignFrame(page, currentState());
  const observer = new ResizeObserver(realign);
  for (const scene of findAll(page.story, ".scene")) observer.observe(scene);
  page.moments.addEventListener("scroll", realign);

  signal.addEventListener("abort", () => {
    observer.disconnect();
    takeFocusFromSimulation();
    frame = null;
  });
};
