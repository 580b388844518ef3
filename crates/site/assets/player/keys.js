// What each key means in each state. A presentation remote sends Page Up and Page Down, and `b` or
// `.` for a black screen.
import { canGoBack, canPlay, wayOn } from "./state.js";
/** @import { PlayerEvent } from "./events.js" */
/** @import { State } from "./state.js" */

export const REMOTE_KEYS = ["PageUp", "PageDown", "b", "."];

/**
 * `null` leaves the key to the browser, or to the page around the story's frame.
 * @type {(state: State, key: string) => PlayerEvent | null}
 */
export const eventForKey = (state, key) => {
  const { layout, lab } = state;
  // In the notes, a remote does what it would do on the stage.
  const blanks = key === "b" || key === ".";
  const turnsPage = ["PageUp", "PageDown", "ArrowLeft", "ArrowRight"].includes(key);
  if (layout.isNotes && (blanks || (turnsPage && state.stage.isCovered))) return { type: "key-for-stage", key };

  // Whatever covers the story gets the key, which then turns no page.
  if (state.isBlack) return { type: "black", isBlack: false };
  if (blanks) return layout.isOnStage ? { type: "black", isBlack: true } : null;
  if (lab) return key === "PageUp" || key === "PageDown" ? { type: "close-lab" } : null;
  if (state.phase.name === "live" && ["Escape", "PageUp", "PageDown"].includes(key)) return { type: "hand-back" };

  const sharesKeys = layout.isFramed && !layout.isOnStage;
  switch (key) {
    case "PageDown":
    case "ArrowRight":
      return sharesKeys && !wayOn(state) ? null : { type: "forward" };
    case "PageUp":
    case "ArrowLeft":
      return sharesKeys && !canGoBack(state) ? null : { type: "back" };
    case "Home":
      return sharesKeys ? null : { type: "home" };
    case "r":
    case "R":
      return canPlay(state) ? { type: "replay" } : null;
    case "n":
      return layout.isNotes ? null : { type: "open-notes" };
    default:
      return null;
  }
};
