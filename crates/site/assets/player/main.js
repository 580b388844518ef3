// The story player shows the steps of a story one at a time. Without it, they stand one below the other.
//
// Its state is one value (state.js). Listeners turn keys, clicks and messages into events
// (events.d.ts), and the pure function `update` gives the next state and a list of effects. This
// file then shows that state, and performs the effects. Start reading at state.js.
// In a talk of several stories, each story gets a new player when its turn comes.
import { followAddress, openingPosition, openingStoryIndex, positionInAddress, savePlaceInDeck, showTranslationLink, writeAddress, writeStoryToAddress } from "./address.js";
import { announceSlide, listenToControls, showControls } from "./controls.js";
import { connectDial } from "./dial.js";
import { listenToKeyboard } from "./keyboard.js";
import { listenToLab, showLab } from "./lab.js";
import { readLayout, watchLayout } from "./layout.js";
import { fitWords } from "./long-words.js";
import { askStageToSkip, connectNotes, informNotes, openNotes, pressOnStage, sendPosition } from "./notes.js";
import { bringIntoView, closestToTarget, findOne, findPage, isFramed, isSingleFile, readOutline, shownStep } from "./page.js";
import { applyEarlyParameters, checkParameters, openingSide } from "./parameters.js";
import { showPhase } from "./phase.js";
import { printTalkAsSlides } from "./printing.js";
import { measureSteps } from "./procedure.js";
import { goBelowStory, listenToSectionLinks } from "./sections.js";
import { createSimulation, listenToSimulation, seekSimulation, showSimulation, tellSimulation } from "./simulation.js";
import { enterSlide, showSlide } from "./slide.js";
import { listenToSmallFrame, showSmallFrame } from "./small-frame.js";
import { initialState } from "./state.js";
import { listenToTakeover, showTakeover } from "./takeover.js";
import { readTalk, replaceStory, talkStories } from "./talk.js";
import { limitExplanation, listenToTerms } from "./terms.js";
import { update } from "./update.js";
/** @import { Dispatch, Effect, PlayerEvent, Timer } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { State } from "./state.js" */

/** @type {Map<Timer, number>} */
const timers = new Map();

/** Ends the player of the shown story. */
let playerController = new AbortController();

/** @type {(page: Page, state: State, before: State, dispatch: Dispatch) => void} */
const show = (page, state, before, dispatch) => {
  showSlide(page, state);
  showSmallFrame(page, state);
  if (state.isUnfolded !== before.isUnfolded) fitWords(page, state);
  showPhase(page, state, before);
  showControls(page, state);
  // The simulation's frame follows the scene, and has to be in place before it gets the focus.
  showSimulation(page, state, before);
  showTakeover(page, state, before);
  showLab(page, state, before, dispatch);
  announceSlide(page, state);
  informNotes(page, state, before);
  savePlaceInDeck(state);
  if (state.position !== before.position) showTranslationLink(page, state);
};

/** @type {(page: Page, state: State, effect: Effect, dispatch: Dispatch) => void} */
const perform = (page, state, effect, dispatch) => {
  switch (effect.type) {
    case "publish":
      sendPosition(page, state);
      return writeAddress(page, state);
    case "write-address":
      return writeAddress(page, state);
    case "measure":
      dispatch({ type: "measured", partCounts: measureSteps(page, state.layout) });
      fitWords(page, state);
      return limitExplanation(shownStep(page, state));
    case "enter-slide":
      return enterSlide(page, state);
    case "scroll-to-story":
      if (page.story.getBoundingClientRect().top < 0) bringIntoView(page.story);
      return;
    case "scroll-below":
      return goBelowStory();
    case "open-story":
      return openStory(page.story, effect.index, effect.opening);
    case "open-tour":
      return location.assign(page.story.dataset.tour ?? "");
    case "open-notes":
      return openNotes(page, state);
    case "skip-on-stage":
      return askStageToSkip(page);
    case "press-on-stage":
      return pressOnStage(page, effect.key);
    case "start-timer":
      clearTimeout(timers.get(effect.timer));
      timers.set(effect.timer, setTimeout(() => dispatch({ type: "timeout", timer: effect.timer }), effect.ms));
      return;
    case "load":
      return createSimulation(page, state, effect.step, dispatch);
    case "seek":
      return seekSimulation(page, effect.step);
    case "play":
      return tellSimulation({ type: "play", panels: page.steps[effect.step - 1].dataset.panels ?? "" });
    case "end-play":
      return tellSimulation({ type: "skip" });
    case "hand-over":
      return tellSimulation({ type: "live", touched: effect.touched });
  }
};

/**
 * Keeps the state. An event that arises while another is handled waits for its turn.
 * @type {(page: Page, initial: State) => { currentState: () => State, dispatch: Dispatch }}
 */
const createLoop = (page, initial) => {
  let state = initial;
  /** @type {PlayerEvent[]} */
  const queue = [];

  /** @type {Dispatch} */
  const dispatch = (event) => {
    if (page.signal.aborted) return;
    queue.push(event);
    if (queue.length > 1) return;
    try {
      for (const queued of queue) {
        const before = state;
        const next = update(before, queued);
        state = next.state;
        show(page, state, before, dispatch);
        for (const effect of next.effects) {
          perform(page, state, effect, dispatch);
          if (page.signal.aborted) return;
        }
      }
    } finally {
      queue.length = 0;
    }
  };
  return { currentState: () => state, dispatch };
};

/**
 * @param {HTMLElement} story
 * @param {number} storyIndex
 * @param {(page: Page, state: State) => PlayerEvent} openingEvent Leads to the first slide that is shown.
 */
const startPlayer = (story, storyIndex, openingEvent) => {
  const page = findPage(story, playerController.signal);
  const { slider, signal } = page;
  // A single file has no separate page for frames.
  if (isSingleFile() && isFramed) document.body.classList.add("embedded");
  const outline = readOutline(page, storyIndex, Math.max(talkStories.length, 1));
  const layout = readLayout(page);
  checkParameters(page);
  const { currentState, dispatch } = createLoop(page, initialState(outline, layout, openingSide(page, outline.isComparison)));

  connectDial(page);
  connectNotes(page, currentState, dispatch);
  watchLayout(page, dispatch);
  followAddress(page, currentState, dispatch);
  listenToControls(page, dispatch);
  listenToKeyboard(page, currentState, dispatch);
  listenToSmallFrame(page, dispatch);
  listenToSimulation(page, currentState, dispatch);
  listenToTakeover(page, currentState, dispatch);
  listenToLab(page, currentState, dispatch);
  listenToSectionLinks(page, document.body.matches(".embedded"));
  slider?.addEventListener("input", () => dispatch({ type: "dial-turned", value: slider.valueAsNumber }));
  /** @type {(event: Event) => void} */
  const limitOpenedExplanation = (event) => {
    if (closestToTarget(event, ".doors summary")) limitExplanation(shownStep(page, currentState()));
  };
  story.addEventListener("click", limitOpenedExplanation, { signal });

  story.classList.add("live");
  // The steps are measured first, because a deck can reopen on a later part of one.
  const opening = openingEvent(page, currentState());
  dispatch({ type: "layout", layout });
  dispatch(opening);
  fitWords(page, currentState());
  // A single file has nothing to download. Its copies in frames and in the speaker's notes wait, and
  // unpack-lab.js has hidden a copy that is about to become the lab.
  if (layout.isSingleFile && !layout.isFramed && !layout.isNotes && !document.documentElement.hidden) dispatch({ type: "prepare" });
};

/**
 * Gives the page to another story of the talk. Without an `opening`, it opens where the address says.
 * @type {(story: HTMLElement, index: number, opening: PlayerEvent | undefined) => void}
 */
const openStory = (story, index, opening) => {
  const focusedButton = [".steps .go", ".steps .back"].find((selector) => document.activeElement?.matches(selector));
  playerController.abort();
  playerController = new AbortController();

  replaceStory(story, index);
  writeStoryToAddress(index);
  startPlayer(story, index, (page, state) => opening ?? { type: "open", position: positionInAddress(page, state) });
  // The button is a new element, and Enter has to lead on through the talk.
  if (focusedButton) findOne(story, focusedButton, HTMLElement).focus({ preventScroll: true });
};

// This class comes before anything is drawn, so that only one step gets room.
document.documentElement.classList.add("script");
applyEarlyParameters();
addEventListener("DOMContentLoaded", () => {
  listenToTerms();
  const story = document.querySelector("article.story");
  if (!(story instanceof HTMLElement)) return;

  readTalk(story);
  printTalkAsSlides(story);
  const index = openingStoryIndex(story);
  if (index > 0) replaceStory(story, index);
  startPlayer(story, index, (page, state) => ({ type: "open", position: openingPosition(page, state) }));
});
