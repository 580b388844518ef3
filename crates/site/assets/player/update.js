// The player's next state. Nothing here touches the page: main.js shows the state, and performs the
// effects. The handlers replace fields of a copy of the state, and never change a nested value.
import { directSimulation, handlePlayEvent, loadSimulation, playOnArrival, showResult } from "./play.js";
import { atStep, clampPosition, isSameSlide, lastPosition, previousPosition } from "./position.js";
import { isOrdinaryPage, slidesOf, stepNumber, wayOn } from "./state.js";
/** @import { Effect, PlayerEvent } from "./events.js" */
/** @import { Position } from "./position.js" */
/** @import { Layout, State } from "./state.js" */

/** @type {(state: State, position: Position) => void} */
const setPosition = (state, position) => {
  // The number of parts is that of the new step.
  state.position = clampPosition(position, slidesOf({ ...state, position }));
  if (position.slide === "dial") state.dialValue = position.value;
};

/**
 * Sets the position. Entering another slide ends a play or a takeover, and the step after the shown
 * one begins to play. A move to another part of the same slide interrupts nothing.
 * @type {(state: State, effects: Effect[], position: Position) => void}
 */
const moveTo = (state, effects, position) => {
  const before = { ...state };
  setPosition(state, position);
  if (isSameSlide(state.position, before.position)) return;

  state.stage = { ...state.stage, partCount: 1 };
  showResult(state, effects);
  effects.push({ type: "enter-slide" });
  if (stepNumber(state) === stepNumber(before) + 1) playOnArrival(state, effects);
};

/**
 * A move that the reader makes in this window.
 * @type {(state: State, effects: Effect[], position: Position | null) => void}
 */
const goTo = (state, effects, position) => {
  if (!position) return;
  if (!isSameSlide(position, state.position)) effects.push({ type: "scroll-to-story" });
  moveTo(state, effects, position);
  effects.push({ type: "publish" });
};

/** @type {(effects: Effect[], index: number, at: "start" | "end") => void} */
const turnToStory = (effects, index, at) => {
  effects.push({ type: "open-story", index, opening: { type: "enter-story", at } });
};

/** @type {(state: State, effects: Effect[]) => void} */
const goBack = (state, effects) => {
  const position = previousPosition(state.position, slidesOf(state));
  if (!position && state.outline.storyIndex > 0) return turnToStory(effects, state.outline.storyIndex - 1, "end");
  goTo(state, effects, position);
};

/** @type {(state: State, effects: Effect[]) => void} */
const goForward = (state, effects) => {
  const way = wayOn(state);
  if (way?.kind === "next-story") return turnToStory(effects, state.outline.storyIndex + 1, "start");
  if (way?.kind === "skip") {
    if (state.stage.isPlaying) effects.push({ type: "skip-on-stage" });
    state.stage = { ...state.stage, isPlaying: false };
    showResult(state, effects);
  } else if (way?.kind === "move") {
    goTo(state, effects, way.to);
  } else if (way?.kind === "scroll-below") {
    effects.push({ type: "scroll-below" });
  } else if (way?.kind === "tour") {
    effects.push({ type: "open-tour" });
  }
  loadSimulation(state, effects);
};

/** @type {(state: State, effects: Effect[], layout: Layout) => void} */
const setLayout = (state, effects, layout) => {
  state.layout = layout;
  if (!layout.isOnStage) state.isBlack = false;
  effects.push({ type: "measure" });
};

/**
 * Where the story stands after it has entered or left full screen.
 * @type {(state: State, hasChosenStep: boolean) => Position}
 */
const positionAfterFullScreen = (state, hasChosenStep) => {
  // A talk begins with its title, unless the speaker has already gone to a step.
  if (!state.outline.isComparison && stepNumber(state) === 1 && !hasChosenStep) return atStep(0);
  return isOrdinaryPage(state.layout) ? atStep(stepNumber(state)) : state.position;
};

/** @type {(state: State, effects: Effect[], event: PlayerEvent) => void} */
const handleEvent = (state, effects, event) => {
  switch (event.type) {
    case "open":
      return setPosition(state, event.position);
    case "enter-story":
      effects.push({ type: "scroll-to-story" }, { type: "publish" });
      return setPosition(state, event.at === "start" ? atStep(0) : lastPosition(slidesOf(state)));
    case "forward":
      return goForward(state, effects);
    case "back":
      return goBack(state, effects);
    case "home":
      if (state.outline.storyIndex > 0) return turnToStory(effects, 0, "start");
      state.lab = null;
      showResult(state, effects);
      return goTo(state, effects, atStep(slidesOf(state).firstStep));
    case "go-to":
      return goTo(state, effects, event.position);
    case "dial-turned":
      if (state.position.slide === "dial" && state.position.value !== event.value) {
        goTo(state, effects, { slide: "dial", value: event.value });
      }
      state.dialValue = event.value;
      return;

    case "layout":
      return setLayout(state, effects, event.layout);
    case "full-screen":
      setLayout(state, effects, event.layout);
      showResult(state, effects);
      // A page goes back to the last step, so its address must not name the later slide.
      if (state.position.slide !== "step") effects.push({ type: "write-address" });
      return setPosition(state, positionAfterFullScreen(state, event.hasChosenStep));
    case "measured":
      state.partCounts = event.partCounts;
      return setPosition(state, state.position);
    case "black":
      state.isBlack = event.isBlack && state.layout.isOnStage;
      return;
    case "choose-side":
      state.side = event.side;
      return;
    case "toggle-sentence":
      state.isUnfolded = !state.isUnfolded;
      return;

    case "open-lab":
      state.lab = { address: event.address, hasFailed: false };
      return;
    case "lab-failed":
      if (state.lab) state.lab = { ...state.lab, hasFailed: true };
      return;
    case "close-lab":
      state.lab = null;
      return;

    case "open-notes":
      effects.push({ type: "open-notes" });
      return;
    case "key-for-stage":
      effects.push({ type: "press-on-stage", key: event.key });
      return;
    case "stage-covered":
      state.stage = { ...state.stage, isCovered: event.isCovered };
      return;
    case "follow":
      effects.push({ type: "write-address" });
      return moveTo(state, effects, event.position);
    case "follow-to-story":
      effects.push({ type: "open-story", index: event.index, opening: { type: "follow", position: event.position } });
      return;
    case "history-to-story":
      effects.push({ type: "open-story", index: event.index });
      return;
    case "stage-plays":
      state.stage = { ...state.stage, isPlaying: event.isPlaying };
      return;
    case "stage-parts":
      if (!isSameSlide(event.position, state.position)) return;
      state.stage = { ...state.stage, partCount: event.partCount };
      return setPosition(state, event.position);

    default:
      return handlePlayEvent(state, effects, event);
  }
};

/** @type {(before: State, event: PlayerEvent) => { state: State, effects: Effect[] }} */
export const update = (before, event) => {
  const state = { ...before };
  /** @type {Effect[]} */
  const effects = [];
  handleEvent(state, effects, event);
  directSimulation(state, effects);
  return { state, effects };
};
