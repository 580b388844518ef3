// Where a story's player stands, and which position comes before and after it.
//
// The slides are the steps, then the dial, then the closing slides. Step 0 is the opening or the
// title slide. On a stage, a step with a long procedure has several parts.

/**
 * @typedef {{ slide: "step", step: number, part: number }
 *   | { slide: "dial", value: number }
 *   | { slide: "closing", index: number }} Position
 * `step` counts the published steps. `part` and `value` are indexes.
 */

/**
 * The slides that the story has in its present layout.
 * @typedef {object} Slides
 * @property {number} firstStep 0 if there is an opening or a title slide, and otherwise 1.
 * @property {number} lastStep
 * @property {number} partCount The parts of the step that is shown.
 * @property {number[]} dialValues The values that the keys go through. Empty if the dial is no slide.
 * @property {number} closingCount
 */

/** @type {(step: number) => Position} */
export const atStep = (step) => ({ slide: "step", step, part: 0 });

/**
 * Whether two positions differ at most in their part or their value.
 * @type {(a: Position, b: Position) => boolean}
 */
export const isSameSlide = (a, b) => {
  if (a.slide === "step" && b.slide === "step") return a.step === b.step;
  if (a.slide === "closing" && b.slide === "closing") return a.index === b.index;
  return a.slide === b.slide;
};

/**
 * The position itself, or the nearest one if the layout lacks its step or its part. A page lacks a
 * talk's title slide, for example.
 * @type {(position: Position, slides: Slides) => Position}
 */
export const clampPosition = (position, { firstStep, lastStep, partCount }) => {
  if (position.slide !== "step") return position;
  const step = Math.min(Math.max(position.step, firstStep), lastStep);
  if (step !== position.step) return atStep(step);
  return position.part < partCount ? position : { ...position, part: partCount - 1 };
};

/**
 * The order of a dial's values on a stage: the story's, which the room has just seen, and then
 * the others from left to right.
 * @type {(valueCount: number, storyValue: number) => number[]}
 */
export const dialOrder = (valueCount, storyValue) => {
  const values = Array.from({ length: valueCount }, (_, value) => value);
  return [storyValue, ...values.filter((value) => value !== storyValue)];
};

/**
 * `null` at the end.
 * @type {(position: Position, slides: Slides) => Position | null}
 */
export const nextPosition = (position, { lastStep, partCount, dialValues, closingCount }) => {
  if (position.slide === "step") {
    if (position.part + 1 < partCount) return { ...position, part: position.part + 1 };
    if (position.step < lastStep) return atStep(position.step + 1);
  }
  if (position.slide !== "closing") {
    const valueIndex = position.slide === "dial" ? dialValues.indexOf(position.value) + 1 : 0;
    if (valueIndex < dialValues.length) return { slide: "dial", value: dialValues[valueIndex] };
  }
  const index = position.slide === "closing" ? position.index + 1 : 0;
  return index < closingCount ? { slide: "closing", index } : null;
};

/**
 * `null` at the start. An earlier step opens on its first part.
 * @type {(position: Position, slides: Slides) => Position | null}
 */
export const previousPosition = (position, { firstStep, lastStep, dialValues }) => {
  if (position.slide === "step") {
    if (position.part > 0) return { ...position, part: position.part - 1 };
    return position.step > firstStep ? atStep(position.step - 1) : null;
  }
  if (position.slide === "closing" && position.index > 0) return { ...position, index: position.index - 1 };
  const valueIndex = position.slide === "dial" ? dialValues.indexOf(position.value) - 1 : dialValues.length - 1;
  return valueIndex >= 0 ? { slide: "dial", value: dialValues[valueIndex] } : atStep(lastStep);
};
