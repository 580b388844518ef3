// The position in the page's address: `?step=5`, `#step-5` and `#dial`.
//
// A position counts the published steps. An address also counts the setup steps before them, and
// the address of a setup step opens the first published one.
import { bringIntoView } from "./page.js";
import { openingFragment, parameters, readChoice, reportUnknown } from "./parameters.js";
import { atStep } from "./position.js";
import { isOrdinaryPage, stepNumber } from "./state.js";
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
export const savePlaceInDeck = ({ layout, position }) => {
  if (layout.isInDeck) window.name = new URLSearchParams({ address: openingAddress, position: JSON.stringify(position) }).toString();
};

/** @type {() => Position | null} */
const placeInDeck = () => {
  const place = new URLSearchParams(window.name);
  return place.get("address") === openingAddress ? JSON.parse(place.get("position") ?? "null") : null;
};

/** @type {(page: Page, state: State) => Position} */
export const openingPosition = (page, state) => {
  const step = readChoice(page, "step", page.dial ? [...addressNumbers(page), "dial"] : addressNumbers(page));
  const fromFragment = positionOfFragment(page, state, openingFragment);
  /** @type {Position} */
  const fromParameter = step === "dial" ? { slide: "dial", value: state.dialValue } : positionOfNumber(page, Number(step ?? 0));
  return placeInDeck() ?? fromFragment ?? fromParameter;
};

/** Whether the address names a step, or did so when the page was opened. */
export const hasChosenStep = () => location.hash !== "" || openingFragment !== "" || parameters.has("step");

/** @type {(page: Page, state: State) => string} */
export const stepFragment = (page, state) => `#step-${addressNumber(page, stepNumber(state))}`;

/** @type {(page: Page, state: State) => void} */
export const writeAddress = (page, state) => {
  if (state.position.slide !== "step") return;
  history.replaceState(null, "", state.position.step === 0 ? location.pathname + location.search : stepFragment(page, state));
};

/** @type {(page: Page, currentState: () => State, dispatch: Dispatch) => void} */
export const followAddress = (page, currentState, dispatch) => {
  addEventListener("hashchange", () => {
    const position = positionOfFragment(page, currentState(), location.hash);
    if (!position) return;
    dispatch({ type: "go-to", position });
    // The browser has looked for the step before it was shown.
    bringIntoView(page.story);
  });
};
