// The buttons that a story has in a small frame: a tab for each of two releases, and the button that
// unfolds the sentence. Both choices hold for all steps.
import { closestToTarget, findAll, reflect } from "./page.js";
/** @import { Dispatch } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { State } from "./state.js" */

/** @type {(page: Page, state: State) => void} */
export const showSmallFrame = ({ story }, { side, isUnfolded }) => {
  reflect(story, "data-side", side === null ? null : `${side}`);
  story.classList.toggle("unfolded", isUnfolded);
  for (const tab of findAll(story, ".release-switch button")) reflect(tab, "aria-pressed", `${Number(tab.getAttribute("value")) === (side ?? 0)}`);
  for (const button of findAll(story, ".unfold")) reflect(button, "aria-expanded", `${isUnfolded}`);
};

/** @type {(page: Page, dispatch: Dispatch) => void} */
export const listenToSmallFrame = ({ story, signal }, dispatch) => {
  /** @type {(event: Event) => void} */
  const handleClick = (event) => {
    const tab = closestToTarget(event, ".release-switch button");
    if (tab) dispatch({ type: "choose-side", side: Number(tab.getAttribute("value")) });
    if (closestToTarget(event, ".unfold")) dispatch({ type: "toggle-sentence" });
  };
  story.addEventListener("click", handleClick, { signal });
};
