// The speaker's notes: the same story in a window of its own, with everything unfolded. The notes
// and the stage follow each other's position. Each message names its story by ID.
import { fragmentOf } from "./address.js";
import { eventForKey } from "./keys.js";
import { findAll } from "./page.js";
import { hasFixedHeight } from "./procedure.js";
import { isCovered, isInPlay, slidesOf } from "./state.js";
import { indexOfStory } from "./talk.js";
/** @import { Dispatch } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { Position } from "./position.js" */
/** @import { State } from "./state.js" */

/**
 * @typedef {{ type: "position", position: Position, isNotes: boolean }
 *   | { type: "parts", position: Position, partCount: number }
 *   | { type: "plays", isPlaying: boolean }
 *   | { type: "covered", isCovered: boolean }
 *   | { type: "key", key: string }
 *   | { type: "skip" }} NotesMessage
 */

/** @type {BroadcastChannel | undefined} */
let channel;

/** @type {(page: Page, message: NotesMessage) => void} */
const broadcast = ({ story }, message) => channel?.postMessage({ ...message, story: story.dataset.story });

/** @type {(page: Page, state: State) => void} */
export const openNotes = (page, state) => {
  const story = state.outline.storyIndex > 0 ? `&story=${encodeURIComponent(page.story.dataset.story ?? "")}` : "";
  window.open(`${location.pathname}?notes${story}${fragmentOf(page, state.position)}`, "notes", "width=900,height=800");
};

/** @type {(page: Page, state: State) => void} */
const sendParts = (page, state) => {
  const { position, layout } = state;
  if (!hasFixedHeight(page, layout) || position.slide !== "step") return;
  broadcast(page, { type: "parts", position, partCount: slidesOf(state).partCount });
};

/** @type {(page: Page, state: State) => void} */
export const sendPosition = (page, state) => {
  broadcast(page, { type: "position", position: state.position, isNotes: state.layout.isNotes });
  // The notes ignore the part count of a step that they do not show, so it is sent again after the position.
  sendParts(page, state);
};

/** @type {(page: Page) => void} */
export const askStageToSkip = (page) => broadcast(page, { type: "skip" });

/** @type {(page: Page, key: string) => void} */
export const pressOnStage = (page, key) => broadcast(page, { type: "key", key });

/**
 * Tells the notes what has changed on the stage.
 * @type {(page: Page, state: State, before: State) => void}
 */
export const informNotes = (page, state, before) => {
  if (state.position !== before.position || state.partCounts !== before.partCounts) sendParts(page, state);
  if (isInPlay(state) !== isInPlay(before)) broadcast(page, { type: "plays", isPlaying: isInPlay(state) });
  if (isCovered(state) !== isCovered(before)) broadcast(page, { type: "covered", isCovered: isCovered(state) });
};

/** @type {(page: Page, currentState: () => State, dispatch: Dispatch) => void} */
export const connectNotes = (page, currentState, dispatch) => {
  const { story, signal } = page;
  const { isNotes } = currentState().layout;
  document.body.classList.toggle("notes", isNotes);
  if (isNotes) findAll(story, "details").forEach((details) => details.setAttribute("open", ""));

  /** @type {(event: MessageEvent<NotesMessage & { story: string }>) => void} */
  const handleMessage = ({ data }) => {
    if (data.story !== story.dataset.story) {
      const index = indexOfStory(data.story);
      if (index >= 0 && data.type === "position" && data.isNotes !== isNotes) dispatch({ type: "follow-to-story", index, position: data.position });
      return;
    }
    if (data.type === "position" && data.isNotes !== isNotes) dispatch({ type: "follow", position: data.position });
    if (data.type === "parts" && isNotes) dispatch({ type: "stage-parts", position: data.position, partCount: data.partCount });
    if (data.type === "plays" && isNotes) dispatch({ type: "stage-plays", isPlaying: data.isPlaying });
    if (data.type === "skip") dispatch({ type: "skip" });
    if (data.type === "covered" && isNotes) dispatch({ type: "stage-covered", isCovered: data.isCovered });
    if (data.type === "key" && !isNotes) {
      const event = eventForKey(currentState(), data.key);
      if (event) dispatch(event);
    }
  };
  channel ??= new BroadcastChannel("regionscope");
  channel.addEventListener("message", handleMessage, { signal });

  // A stage that is reloaded or closed needs the remote's keys no longer.
  const releaseKeys = () => {
    if (isCovered(currentState())) broadcast(page, { type: "covered", isCovered: false });
  };
  addEventListener("pagehide", releaseKeys, { signal });
};
