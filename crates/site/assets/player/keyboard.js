// Gives the player the keys that are not meant for a field, or for scrolling. keys.js says what they mean.
import { REMOTE_KEYS, eventForKey } from "./keys.js";
import { closestToTarget } from "./page.js";
import { scrollThroughProcedure } from "./procedure.js";
import { isBelowStory, turnSection } from "./sections.js";
import { scrollWithinSlide } from "./slide.js";
import { isInPlay, isOrdinaryPage } from "./state.js";
/** @import { Dispatch } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { State } from "./state.js" */

/** @type {(page: Page, state: State, event: KeyboardEvent) => boolean} */
const isForPlayer = (page, state, event) => {
  if (event.ctrlKey || event.metaKey || event.altKey) return false;
  // On its slide, the dial's slider leaves the keys of a remote to the story.
  if (event.target === page.slider && state.position.slide === "dial") return REMOTE_KEYS.includes(event.key);
  return !closestToTarget(event, "input, textarea, select");
};

/** @type {(page: Page, state: State, event: KeyboardEvent, dispatch: Dispatch) => void} */
const handleKey = (page, state, event, dispatch) => {
  const playerEvent = isForPlayer(page, state, event) ? eventForKey(state, event.key) : null;
  if (!playerEvent) return;

  // Below the story, the arrows lead from section to section, and Page Down scrolls as on any page.
  const turnsPage = playerEvent.type === "forward" || playerEvent.type === "back";
  if (turnsPage && isOrdinaryPage(state.layout) && isBelowStory(page)) {
    if (event.key.startsWith("Arrow")) turnSection(page, playerEvent.type === "forward" ? 1 : -1);
    return;
  }

  // Home also scrolls to the top of the page.
  if (playerEvent.type !== "home") event.preventDefault();
  const mayScroll = turnsPage && event.key === "PageDown" && !isInPlay(state);
  if (mayScroll && (scrollWithinSlide(page, state) || scrollThroughProcedure(page, state))) return;
  dispatch(playerEvent);
};

/** @type {(page: Page, currentState: () => State, dispatch: Dispatch) => void} */
export const listenToKeyboard = (page, currentState, dispatch) => {
  addEventListener("keydown", (event) => handleKey(page, currentState(), event, dispatch), { signal: page.signal });
};
