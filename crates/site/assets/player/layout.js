// Finds out where the story is shown, and reports each change of that.
import { hasChosenStep } from "./address.js";
import { isFramed, isSingleFile } from "./page.js";
import { parameters } from "./parameters.js";
/** @import { Dispatch } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { Layout } from "./state.js" */

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
const largeWindow = matchMedia("(width >= 640px) and (height >= 420px)");

/** @type {(page: Page) => Layout} */
export const readLayout = ({ story }) => {
  const isNotes = parameters.has("notes");
  // A remote has no key for full screen, so a single file takes its window as the stage. On a
  // phone it stays a page.
  const fillsWindow = isSingleFile() && !isFramed && !isNotes && largeWindow.matches;
  return {
    isEmbedded: isFramed || document.body.matches(".embedded"),
    isFramed,
    // framed.js learns this from reveal.js.
    isInDeck: "deck" in document.documentElement.dataset,
    isSingleFile: isSingleFile(),
    isNotes,
    isOnStage: fillsWindow || document.fullscreenElement === story,
    hasMotion: !reducedMotion.matches,
  };
};

/**
 * Stores what a talk needs for offline use, so that it survives its network.
 * @type {(page: Page) => Promise<void>}
 */
const keepTalk = async ({ dial }) => {
  const pictures = dial?.dataset.dialSrc;
  const { keepOffline } = await import("./offline.js");
  await keepOffline([location.href, "lab/", ...(pictures ? [new URL(pictures, location.href).href] : [])]);
};

/** @type {(page: Page, dispatch: Dispatch) => void} */
export const watchLayout = (page, dispatch) => {
  const { story, signal } = page;
  const report = () => dispatch({ type: "layout", layout: readLayout(page) });
  addEventListener("resize", report, { signal });
  reducedMotion.addEventListener("change", report, { signal });
  const observer = new MutationObserver(report);
  observer.observe(document.documentElement, { attributeFilter: ["data-deck"] });
  signal.addEventListener("abort", () => observer.disconnect());

  const reportFullScreen = () => {
    dispatch({ type: "full-screen", layout: readLayout(page), hasChosenStep: hasChosenStep() });
    // Where the browser stores nothing, the talk still has its still pictures.
    if (document.fullscreenElement && !isSingleFile()) keepTalk(page).catch(() => {});
  };
  story.addEventListener("fullscreenchange", reportFullScreen, { signal });
};
