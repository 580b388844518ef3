// The dialog in which the lab opens over the story, in full screen and in a single file. The next
// key of a remote leads back to the story as it was left.
import { canInspectFrames, createAppFrame, hasApp } from "./frames.js";
import { closestToTarget, findOne, isSingleFile } from "./page.js";
/** @import { Dispatch } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { Lab, State } from "./state.js" */

/** The longest wait for the lab. */
const MAX_LOADING_MS = 20_000;

/** @type {(page: Page, lab: Lab, dispatch: Dispatch) => void} */
const openDialog = ({ labDialog }, lab, dispatch) => {
  const giveUp = () => dispatch({ type: "lab-failed" });
  const frame = createAppFrame(lab.address, giveUp);
  // The status lies behind the frame, and is seen until the lab has painted its page.
  const status = findOne(labDialog, "p", HTMLElement);
  status.textContent = status.dataset.loading ?? "";
  labDialog.prepend(frame);
  labDialog.showModal();
  frame.focus({ preventScroll: true });

  // A single file waits for no network.
  if (isSingleFile()) return;
  setTimeout(() => {
    const isBlank = canInspectFrames() && !hasApp(frame);
    if (frame.isConnected && isBlank) giveUp();
  }, MAX_LOADING_MS);
};

/**
 * Says that the lab has failed to load. Its frame is removed, because it would swallow a remote's keys.
 * @type {(page: Page) => void}
 */
const showFailure = ({ labDialog, liveBar }) => {
  labDialog.querySelector("iframe")?.remove();
  findOne(labDialog, "p", HTMLElement).textContent = liveBar.dataset.unavailable ?? "";
  window.focus();
  findOne(labDialog, "button", HTMLElement).focus({ preventScroll: true });
};

/** @type {(page: Page, state: State) => void} */
const tellPresented = ({ labDialog }, { layout }) => {
  /** @type {StoryMessage} */
  const message = { type: "presented", isPresented: layout.isOnStage };
  labDialog.querySelector("iframe")?.contentWindow?.postMessage(message, "*");
};

/**
 * During a black screen, the story takes the keys from the lab's frame, so that the next one ends it.
 * @type {(page: Page, isBlack: boolean) => void}
 */
const moveFocusForBlack = ({ labDialog }, isBlack) => {
  const frame = labDialog.querySelector("iframe");
  if (!isBlack) return frame?.focus({ preventScroll: true });
  frame?.blur();
  window.focus();
};

/** @type {(page: Page, state: State, before: State, dispatch: Dispatch) => void} */
export const showLab = (page, state, before, dispatch) => {
  const { labDialog } = page;
  const { lab } = state;
  if (lab && state.isBlack !== before.isBlack) moveFocusForBlack(page, state.isBlack);
  if (state.layout.isOnStage !== before.layout.isOnStage) tellPresented(page, state);
  if (lab === before.lab) return;
  if (!lab) {
    labDialog.close();
    labDialog.querySelector("iframe")?.remove();
  } else if (!before.lab) {
    openDialog(page, lab, dispatch);
  } else if (lab.hasFailed) {
    showFailure(page);
  }
};

/** @type {(page: Page, currentState: () => State, dispatch: Dispatch) => void} */
export const listenToLab = (page, currentState, dispatch) => {
  const { story, labDialog, signal } = page;
  /** @type {(event: Event) => void} */
  const openLink = (event) => {
    const link = closestToTarget(event, 'a[href*="?incident="], a[href*="#v"]');
    if (!(link instanceof HTMLAnchorElement) || !(document.fullscreenElement || isSingleFile())) return;
    event.preventDefault();
    dispatch({ type: "open-lab", address: link.href });
  };
  story.addEventListener("click", openLink, { signal });

  findOne(labDialog, "button", HTMLElement).addEventListener("click", () => dispatch({ type: "close-lab" }));
  // Escape closes the dialog by itself. The event comes later, when it may be open again.
  labDialog.addEventListener("close", () => {
    if (!labDialog.open) dispatch({ type: "close-lab" });
  });

  /** @type {(event: MessageEvent<AppMessage>) => void} */
  const handleMessage = ({ data, source }) => {
    if (!source || source !== labDialog.querySelector("iframe")?.contentWindow) return;
    if (data.type === "listening") tellPresented(page, currentState());
    if (data.type === "blank") dispatch({ type: "black", isBlack: true });
    if (data.type === "back") dispatch({ type: "close-lab" });
    if (data.type === "home") dispatch({ type: "home" });
    // A single file has not failed for its network, so its frame stays and gives the reason.
    if (data.type === "failed" && !isSingleFile()) dispatch({ type: "lab-failed" });
  };
  addEventListener("message", handleMessage, { signal });
};
