// The speaker's notes: the same story in a window of its own, with everything unfolded. The notes
// and the stage follow each other's position. Each message names its story by ID.
import { stepFragment } from "./address.js";
import { findAll } from "./page.js";
import { hasFixedHeight } from "./procedure.js";
import { isInPlay, slidesOf } from "./state.js";
/** @import { Dispatch } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { State } from "./state.js" */

/** @type {BroadcastChannel | undefined} */
let channel;

/** @type {(page: Page, state: State) => void} */
export const openNotes = (page, state) => {
  window.open(`${location.pathname}?notes${stepFragment(page, state)}`, "notes", "width=900,height=800");
};

/** @type {(page: Page, state: State) => void} */
const sendParts = (page, state) => {
  const { position, layout } = state;
  if (!hasFixedHeight(page, layout) || position.slide !== "step") return;
  channel?.postMessage({ partsOf: page.story.dataset.story, position, partCount: slidesOf(state).partCount });
};

/** @type {(page: Page, state: State) => void} */
export const sendPosition = (page, state) => {
  channel?.postMessage({ positionOf: page.story.dataset.story, position: state.position, isNotes: state.layout.isNotes });
  // The notes ignore the part count of a step that they do not show, so it is sent again after the position.
  sendParts(page, state);
};

/** @type {(page: Page) => void} */
export const askStageToSkip = ({ story }) => channel?.postMessage({ skipOf: story.dataset.story });

/**
 * Tells the notes what has changed on the stage.
 * @type {(page: Page, state: State, before: State) => void}
 */
export const informNotes = (page, state, before) => {
  if (state.position !== before.position || state.partCounts !== before.partCounts) sendParts(page, state);
  if (isInPlay(state) !== isInPlay(before)) channel?.postMessage({ playOf: page.story.dataset.story, isPlaying: isInPlay(state) });
};

/** @type {(page: Page, isNotes: boolean, dispatch: Dispatch) => void} */
export const connectNotes = ({ story }, isNotes, dispatch) => {
  document.body.classList.toggle("notes", isNotes);
  if (isNotes) findAll(story, "details").forEach((details) => details.setAttribute("open", ""));

  const id = story.dataset.story;
  channel = new BroadcastChannel("regionscope");
  channel.addEventListener("message", ({ data }) => {
    if (data.positionOf === id && data.isNotes !== isNotes) dispatch({ type: "follow", position: data.position });
    if (data.partsOf === id && isNotes) dispatch({ type: "stage-parts", position: data.position, partCount: data.partCount });
    if (data.playOf === id && isNotes) dispatch({ type: "stage-plays", isPlaying: data.isPlaying });
    if (data.skipOf === id) dispatch({ type: "skip" });
  });
};
