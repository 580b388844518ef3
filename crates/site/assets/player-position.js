// Where a story's player stands, and where each key takes it. Nothing here touches the page:
// figure.js keeps the position and draws it, and story-live.js gets it with the event `step`.
//
// The slides are the steps, then the dial if it is a slide, then the ending. Step 0 is the opening
// or the title slide. On a stage, a step with a long procedure has several parts.
"use strict";

/**
 * @typedef {{ slide: "step", step: number, part: number }
 *   | { slide: "dial", value: number }
 *   | { slide: "ending" }} Position
 * `step` counts the published steps. `part` and `value` are indexes.
 */

/**
 * The slides that the story has in its present layout.
 * @typedef {object} Slides
 * @property {number} firstStep 0 if there is an opening or a title slide, and otherwise 1.
 * @property {number} lastStep
 * @property {number} partCount The parts of the step that is shown.
 * @property {number[]} dialValues The values that the keys go through. Empty if the dial is no slide.
 * @property {boolean} hasEnding
 */

const playerPosition = {
  /** @type {(step: number) => Position} */
  atStep: (step) => ({ slide: "step", step, part: 0 }),

  /**
   * The shown step. The dial and the ending lie over the last one.
   * @type {(position: Position, lastStep: number) => number}
   */
  stepNumber: (position, lastStep) => (position.slide === "step" ? position.step : lastStep),

  /**
   * The index of the step whose element is laid out. At step 0, that is the element of step 1.
   * @type {(position: Position, lastStep: number) => number}
   */
  stepIndex: (position, lastStep) => Math.max(playerPosition.stepNumber(position, lastStep) - 1, 0),

  /**
   * Whether two positions differ at most in their part or their value.
   * @type {(a: Position, b: Position) => boolean}
   */
  isSameSlide: (a, b) => (a.slide === "step" && b.slide === "step" ? a.step === b.step : a.slide === b.slide),

  /**
   * The position itself, or the nearest step if the layout lacks its step, as a page lacks a talk's title slide.
   * @type {(position: Position, slides: Slides) => Position}
   */
  clamp(position, { firstStep, lastStep }) {
    if (position.slide !== "step") return position;
    const step = Math.min(Math.max(position.step, firstStep), lastStep);
    return step === position.step ? position : playerPosition.atStep(step);
  },

  /**
   * The order of a dial's values on a stage: the story's, which the room has just seen, and then
   * the others from left to right.
   * @type {(valueCount: number, storyValue: number) => number[]}
   */
  dialOrder(valueCount, storyValue) {
    const values = Array.from({ length: valueCount }, (_, value) => value);
    return [storyValue, ...values.filter((value) => value !== storyValue)];
  },

  /**
   * Page Down, the right arrow and the filled button. `null` at the end.
   * @type {(position: Position, slides: Slides) => Position | null}
   */
  next(position, { lastStep, partCount, dialValues, hasEnding }) {
    if (position.slide === "ending") return null;
    if (position.slide === "step") {
      if (position.part + 1 < partCount) return { ...position, part: position.part + 1 };
      if (position.step < lastStep) return playerPosition.atStep(position.step + 1);
    }
    const index = position.slide === "dial" ? dialValues.indexOf(position.value) + 1 : 0;
    if (index < dialValues.length) return { slide: "dial", value: dialValues[index] };
    return hasEnding ? { slide: "ending" } : null;
  },

  /**
   * Page Up, the left arrow and Back. `null` at the start. An earlier step opens on its first part.
   * @type {(position: Position, slides: Slides) => Position | null}
   */
  previous(position, { firstStep, lastStep, dialValues }) {
    if (position.slide === "step") {
      if (position.part > 0) return { ...position, part: position.part - 1 };
      return position.step > firstStep ? playerPosition.atStep(position.step - 1) : null;
    }
    const index = position.slide === "dial" ? dialValues.indexOf(position.value) - 1 : dialValues.length - 1;
    return index >= 0 ? { slide: "dial", value: dialValues[index] } : playerPosition.atStep(lastStep);
  },

  /**
   * Home.
   * @type {(slides: Slides) => Position}
   */
  first: ({ firstStep }) => playerPosition.atStep(firstStep),
};

// The site joins this file with the player's other scripts. Node loads it alone, for the tests.
if (typeof module === "object") module.exports = playerPosition;
