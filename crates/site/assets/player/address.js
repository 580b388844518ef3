// The position in the page's address: `?step=5`, `#step-5`, `#dial` and `#closing-2`. In a talk,
// `?story=ID` names the story, unless it is the first.
//
// A position counts the published steps. An address also counts the setup steps before them, and
// the address of a setup step opens the first published one.
import { bringIntoView, findAll } from "./page.js";
import { openingFragment, parameters, readChoice, reportUnknown } from "./parameters.js";
import { atStep } from "./position.js";
import { isOrdinaryPage } from "./state.js";
import { indexOfStory, talkStories } from "./talk.js";
/** @import { Dispatch } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { Position } from "./position.js" */
/** @import { State } from "./state.js" */

/** Saved with the position in the frame's name, because a deck may load another story into the same frame. */
const openingAddress = location.pathname + location.search + openingFragment;

/** @type {(page: Page) => number} */
const setupStepCount = ({ story }) => Number(story.dataset.setupSteps);

/** @type {(page: Page) => string[]} */
const addressNumbers = (page) => Array.from({ length: setupStepCount(page) + page.steps.length }, (_, index) => `${index + 1}`);

/** @type {(page: Page, step: number) => number} */
export const addressNumber = (page, step) => (step === 0 ? 0 : step + setupStepCount(page));

/** @type {(page: Page, number: number) => Position} */
const positionOfNumber = (page, number) => atStep(number === 0 ? 0 : Math.max(number - setupStepCount(page), 1));

/** @type {(page: Page, state: State, fragment: string) => Position | null} */
const positionOfFragment = (page, state, fragment) => {
  if (fragment === "#dial" && page.dial && !isOrdinaryPage(state.layout)) return { slide: "dial", value: state.dialValue };
  const closing = Number(/^#closing-([1-9]\d*)$/.exec(fragment)?.[1] ?? 0);
  if (closing > 0 && closing <= page.closingSlides.length) return { slide: "closing", index: closing - 1 };
  const number = /^#step-(\d+)$/.exec(fragment)?.[1];
  if (number === undefined) return null;
  const known = addressNumbers(page);
  if (Number(number) <= known.length) return positionOfNumber(page, Number(number));
  reportUnknown(page, "step", number, known);
  return null;
};

/**
 * reveal.js unloads a frame when it leaves the slide. The frame's name outlives that without browser
 * storage, so it holds the position at which the story reopens.
 * @type {(state: State) => void}
 */
export const savePlaceInDeck = ({ layout, outline, position }) => {
  if (!layout.isInDeck) return;
  const place = JSON.stringify({ storyIndex: outline.storyIndex, position });
  window.name = new URLSearchParams({ address: openingAddress, place }).toString();
};

/** @type {() => { storyIndex: number, position: Position } | null} */
const placeInDeck = () => {
  const saved = new URLSearchParams(window.name);
  return saved.get("address") === openingAddress ? JSON.parse(saved.get("place") ?? "null") : null;
};

/**
 * The index of the story with which a talk opens.
 * @type {(story: HTMLElement) => number}
 */
export const openingStoryIndex = (story) => {
  if (talkStories.length < 2) return 0;
  const ids = talkStories.map(({ id }) => id);
  return placeInDeck()?.storyIndex ?? indexOfStory(readChoice({ story }, "story", ids) ?? ids[0]);
};

/**
 * Names a talk's story in the address. The step of the story before is dropped.
 * @type {(index: number) => void}
 */
export const writeStoryToAddress = (index) => {
  const address = new URL(location.href);
  address.searchParams.delete("step");
  address.searchParams.delete("story");
  if (index > 0) address.searchParams.set("story", talkStories[index].id);
  history.replaceState(null, "", address);
};

/**
 * The position of an address without a fragment.
 * @type {(page: Page, state: State) => Position}
 */
const positionOfParameter = (page, state) => {
  const step = readChoice(page, "step", page.dial ? [...addressNumbers(page), "dial"] : addressNumbers(page));
  return step === "dial" ? { slide: "dial", value: state.dialValue } : positionOfNumber(page, Number(step ?? 0));
};

/** @type {(page: Page, state: State) => Position} */
export const openingPosition = (page, state) => {
  const fromParameter = positionOfParameter(page, state);
  const fromFragment = positionOfFragment(page, state, openingFragment);
  return placeInDeck()?.position ?? fromFragment ?? fromParameter;
};

/** Whether the address names a step, or did so when the page was opened. */
export const hasChosenStep = () => location.hash !== "" || openingFragment !== "" || parameters.has("step");

/** @type {(page: Page, position: Position) => string} */
export const fragmentOf = (page, position) => {
  if (position.slide === "dial") return "#dial";
  if (position.slide === "closing") return `#closing-${position.index + 1}`;
  return `#step-${addressNumber(page, position.step)}`;
};

/** @type {(position: Position) => boolean} */
const isOpening = (position) => position.slide === "step" && position.step === 0;

/** @type {(page: Page, state: State) => void} */
export const writeAddress = (page, { position }) => {
  history.replaceState(null, "", isOpening(position) ? location.pathname + location.search : fragmentOf(page, position));
};

/**
 * Lets the link to the other language lead to the shown slide.
 * @type {(page: Page, state: State) => void}
 */
export const showTranslationLink = (page, { position }) => {
  for (const link of findAll(document, "header a[hreflang]")) {
    if (link instanceof HTMLAnchorElement) link.hash = isOpening(position) ? "" : fragmentOf(page, position);
  }
};

/** @type {(page: Page, currentState: () => State, dispatch: Dispatch) => void} */
export const followAddress = (page, currentState, dispatch) => {
  const { signal } = page;
  const followFragment = () => {
    // The browser's Back button has led to the address with which the story began.
    if (location.hash === "") return dispatch({ type: "go-to", position: positionOfParameter(page, currentState()) });
    const position = positionOfFragment(page, currentState(), location.hash);
    if (!position) return;
    dispatch({ type: "go-to", position });
    // The browser has looked for the step before it was shown.
    bringIntoView(page.story);
  };
  addEventListener("hashchange", followFragment, { signal });

  // The Back button can also lead into another story of a talk.
  const followStory = () => {
    const index = Math.max(indexOfStory(new URLSearchParams(location.search).get("story")), 0);
    if (index !== currentState().outline.storyIndex) dispatch({ type: "history-to-story", index });
  };
  addEventListener("popstate", followStory, { signal });
};

/**
 * The position that the address names now.
 * @type {(page: Page, state: State) => Position}
 */
export const positionInAddress = (page, state) => positionOfFragment(page, state, location.hash) ?? atStep(0);
