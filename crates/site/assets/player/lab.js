// The dialog in which the search opens over the story. In full screen and in a single file, so does
// the lab. The next key of a remote leads back to the story as it was left.
import { canInspectFrames, createAppFrame, embeddedAddress, hasApp } from "./frames.js";
import { closestToTarget, findOne, isSingleFile } from "./page.js";
/** @import { Dispatch } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { Lab, State } from "./state.js" */

/** The longest wait for the lab or the search. */
const MAX_LOADING_MS = 20_000;

/** @type {(page: Page, lab: Lab, dispatch: Dispatch) => void} */
const openDialog = ({ story, labDialog }, lab, dispatch) => {
  const giveUp = () => dispatch({ type: "lab-status", status: "failed" });
  const frame = createAppFrame(lab.address ?? embeddedAddress(story.dataset.search ?? "", { touch: "search" }), giveUp);
  // The status lies behind the frame, and is seen until the lab has painted its page.
  const status = findOne(labDialog, "p", HTMLElement);
  status.textContent = status.dataset[lab.address === null ? "search" : "lab"] ?? "";
  labDialog.prepend(frame);
  labDialog.showModal();
  frame.focus({ preventScroll: true });

  // A single file waits for no network.
  if (isSingleFile()) return;
  setTimeout(() => {
    const isBlank = canInspectFrames() && !hasApp(frame);
    if (frame.isConnected && (isBlank || labDialog.matches(".loading"))) giveUp();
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

/** @type {(page: Page, state: State, before: State, dispatch: Dispatch) => void} */
export const showLab = (page, { lab }, before, dispatch) => {
  const { labDialog } = page;
  if (lab === before.lab) return;
  labDialog.classList.toggle("loading", lab?.status === "loading");
  if (!lab) {
    labDialog.close();
    labDialog.querySelector("iframe")?.remove();
  } else if (!before.lab) {
    openDialog(page, lab, dispatch);
  } else if (lab.status === "failed") {
    showFailure(page);
  }
};

/** @type {(page: Page, dispatch: Dispatch) => void} */
export const listenToLab = ({ story, labDialog }, dispatch) => {
  story.addEventListener("click", (event) => {
    const link = closestToTarget(event, 'a[href*="?incident="], a[href*="#v"]');
    if (!(link instanceof HTMLAnchorElement) || !(document.fullscreenElement || isSingleFile())) return;
    event.preventDefault();
    dispatch({ type: "open-lab", address: link.href });
  });

  findOne(labDialog, "button", HTMLElement).addEventListener("click", () => dispatch({ type: "close-lab" }));
  // Escape closes the dialog by itself. The event comes later, when it may be open again.
  labDialog.addEventListener("close", () => {
    if (!labDialog.open) dispatch({ type: "close-lab" });
  });

  addEventListener("message", ({ data, source }) => {
    if (!source || source !== labDialog.querySelector("iframe")?.contentWindow) return;
    if (data === "back") dispatch({ type: "close-lab" });
    if (data === "home") dispatch({ type: "home" });
    if (data === "searching") dispatch({ type: "lab-status", status: "shown" });
    // A single file has not failed for its network, so its frame stays and gives the reason.
    if (data === "failed") dispatch({ type: "lab-status", status: isSingleFile() ? "shown" : "failed" });
  });
};
