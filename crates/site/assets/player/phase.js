// Shows a step's phase. While the step loads or plays, the story has `data-playing`, and claims no
// result. `data-detour` says what lies over the scene.
import { findAll, findOne, reflect, shownStep } from "./page.js";
import { isInPlay, stepNumber } from "./state.js";
/** @import { Page } from "./page.js" */
/** @import { State } from "./state.js" */

/** The share of a step's dash in the progress bar that fills during its play. The rest fills when the step has ended. */
const PLAYED_SHARE = 0.9;

/**
 * The value of `data-detour`. "shown" means the live cluster, and `null` that nothing lies over the scene.
 * @type {(state: State) => "playing" | "loading" | "shown" | "unavailable" | null}
 */
const detourOf = ({ phase, simulation }) => {
  if (phase.name === "playing" && phase.progress) return "playing";
  if (phase.name !== "live") return null;
  if (simulation.status === "absent") return "unavailable";
  return phase.status === "awaited" ? "loading" : "shown";
};

/**
 * Covers the shown step's picture, which is its result, with the picture before the step.
 * @type {(page: Page, state: State) => void}
 */
const coverResult = (page, state) => {
  const step = stepNumber(state);
  const earlierStep = step === 1 ? page.story.querySelector(".start") : page.steps[step - 2];
  for (const scene of findAll(shownStep(page, state), ".scene")) {
    // Both steps have the same formats. The small one has a picture for each release that is shown.
    const pictures = earlierStep?.querySelectorAll(`[class="${scene.className}"] > .picture`) ?? [];
    const picture = pictures[Number(scene.dataset.panel ?? state.side)] ?? pictures[0];
    const cover = Object.assign(document.createElement("div"), { className: "earlier", inert: true });
    cover.append(picture?.cloneNode(true) ?? "");
    scene.append(cover);
  }
};

/** @type {(page: Page, state: State, before: State) => void} */
export const showPhase = (page, state, before) => {
  const { story } = page;
  const { phase, simulation } = state;
  story.toggleAttribute("data-playing", isInPlay(state));
  reflect(story, "data-detour", detourOf(state));
  story.toggleAttribute("data-busy", phase.name === "loading" || simulation.status === "starting" || simulation.status === "busy");

  if (isInPlay(state) !== isInPlay(before) || stepNumber(state) !== stepNumber(before)) {
    for (const cover of findAll(story, ".earlier")) cover.remove();
    story.querySelector("[data-running]")?.removeAttribute("data-running");
    if (isInPlay(state)) coverResult(page, state);
  }

  const progress = phase.name === "playing" ? phase.progress : null;
  story.style.setProperty("--played", `${100 * PLAYED_SHARE * (progress?.share ?? 0)}%`);
  if (progress) findOne(shownStep(page, state), ".say", HTMLElement).dataset.running = progress.line;
};
