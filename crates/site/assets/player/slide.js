// Shows the slide of the player's position. The classes are for the style sheets, and for framed.js
// to measure a step.
import { addressNumber } from "./address.js";
import { fitWords, wordsOfSlide } from "./long-words.js";
import { findAll, shownStep } from "./page.js";
import { showPart } from "./procedure.js";
import { stepIndex, stepNumber } from "./state.js";
import { limitExplanation } from "./terms.js";
/** @import { Page } from "./page.js" */
/** @import { State } from "./state.js" */

/**
 * Moves the dial into the story while it is the slide, and back to its place below it.
 * @type {(page: Page, state: State) => void}
 */
const showDial = ({ story, ending, dial, beforeDial, slider }, { position }) => {
  if (!dial || !slider) return;
  const isSlide = position.slide === "dial";
  if (isSlide && !story.contains(dial)) ending.before(dial);
  if (!isSlide && story.contains(dial)) beforeDial.after(dial);

  if (isSlide && slider.valueAsNumber !== position.value) {
    slider.valueAsNumber = position.value;
    // dial.js follows the slider.
    slider.dispatchEvent(new Event("input"));
  }
};

/** @type {(page: Page, state: State) => void} */
export const showSlide = (page, state) => {
  const { story, steps, headline, closingSlides } = page;
  const { position, outline, layout } = state;
  const isOpening = stepNumber(state) === 0 && outline.isComparison;

  story.classList.toggle("on-stage", layout.isOnStage);
  story.classList.toggle("black", state.isBlack);
  story.classList.toggle("opening", isOpening);
  story.classList.toggle("titled", stepNumber(state) === 0 && !isOpening);
  story.classList.toggle("ended", position.slide !== "step");
  story.classList.toggle("dialing", position.slide === "dial");
  headline.classList.toggle("unseen", !isOpening);

  steps.forEach((step, index) => step.classList.toggle("now", index === stepIndex(state)));
  showPart(state);
  showDial(page, state);
  closingSlides.forEach((slide, index) => (slide.hidden = position.slide !== "closing" || position.index !== index));

  // The dialog for embedding offers the shown step.
  const number = addressNumber(page, stepIndex(state) + 1);
  for (const button of findAll(document, "[data-embed]")) button.dataset.step = `${number}`;
};

/**
 * Scrolls through words or an unfolded answer that are higher than their box, and returns whether
 * there was more to see.
 * @type {(page: Page, state: State) => boolean}
 */
export const scrollWithinSlide = (page, state) => {
  if (state.position.slide === "dial") return false;
  const { words, box } = wordsOfSlide(page, state);
  const answers = findAll(shownStep(page, state), ".moment > .procedure:has(> :not([hidden]) details[open])");
  for (const scroller of box ? [box] : [...words, ...answers]) {
    if (scroller.scrollHeight - scroller.scrollTop - scroller.clientHeight <= 1) continue;
    const before = scroller.scrollTop;
    scroller.scrollBy({ top: 0.8 * scroller.clientHeight, behavior: "instant" });
    if (scroller.scrollTop > before) return true;
  }
  return false;
};

/**
 * Starts a new slide at its top. The dial and the ending take the focus, because they hide the
 * step that may have had it.
 * @type {(page: Page, state: State) => void}
 */
export const enterSlide = (page, state) => {
  const { position } = state;
  page.moments.scrollTop = 0;
  page.ending.scrollTop = 0;
  fitWords(page, state);
  limitExplanation(shownStep(page, state));
  if (position.slide === "dial") page.dial?.querySelector("h2")?.focus({ preventScroll: true });
  // The filled button keeps the focus, so that Enter leads through all closing slides.
  if (position.slide === "closing" && !page.controls.contains(document.activeElement)) page.ending.focus({ preventScroll: true });
};
