// Where a story's player stands, and which position comes before and after it.
//
// The slides are the steps, then the closing slides with the dial among them. Step 0 is the opening
// or the title slide. On a stage, a step with a long procedure has several parts.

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
 * @property {number} closingBeforeDial How many of the closing slides come before the dial.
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
export const nextPosition = (position, { lastStep, partCount, dialValues, closingCount, closingBeforeDial }) => {
  /** @type {(index: number) => Position | null} */
  const closingSlide = (index) => (index < closingCount ? { slide: "closing", index } : null);

  if (position.slide === "step") {
    if (position.part + 1 < partCount) return { ...position, part: position.part + 1 };
    if (position.step < lastStep) return atStep(position.step + 1);
  }
  if (position.slide === "dial") {
    const valueIndex = dialValues.indexOf(position.value) + 1;
    return valueIndex < dialValues.length ? { slide: "dial", value: dialValues[valueIndex] } : closingSlide(closingBeforeDial);
  }
  const index = position.slide === "closing" ? position.index + 1 : 0;
  return index === closingBeforeDial && dialValues.length > 0 ? { slide: "dial", value: dialValues[0] } : closingSlide(index);
};

/**
 * `null` at the start. An earlier step opens on its first part.
 * @type {(position: Position, slides: Slides) => Position | null}
 */
export const previousPosition = (position, { firstStep, lastStep, dialValues, closingBeforeDial }) => {
  /** @type {(index: number) => Position} */
  const beforeClosingSlide = (index) => (index > 0 ? { slide: "closing", index: index - 1 } : atStep(lastStep));

  if (position.slide === "step") {
    if (position.part > 0) return { ...position, part: position.part - 1 };
    return position.step > firstStep ? atStep(position.step - 1) : null;
  }
  if (position.slide === "dial") {
    const valueIndex = dialValues.indexOf(position.value) - 1;
    return valueIndex >= 0 ? { slide: "dial", value: dialValues[valueIndex] } : beforeClosingSlide(closingBeforeDial);
  }
  if (position.index === closingBeforeDial && dialValues.length > 0) return { slide: "dial", value: dialValues[dialValues.length - 1] };
  return beforeClosingSlide(position.index);
};

/**
 * The last slide of a story in a talk. Without a dial or closing slides, that is its last step.
 * @type {(slides: Slides) => Position}
 */
export const lastPosition = (slides) => previousPosition({ slide: "closing", index: slides.closingCount }, slides) ?? atStep(slides.lastStep);
