// The layout of the commands below a step's picture. On a stage and in a talk nothing scrolls, so a
// long procedure is shown in parts, one after the other.
import { WORDS_SHARE, releaseWords } from "./long-words.js";
import { findAll, findOne, shownStep } from "./page.js";
import { isAtPublishedStep, stepIndex } from "./state.js";
/** @import { Page } from "./page.js" */
/** @import { Layout, State } from "./state.js" */

/** The share of the story's height that one part may take. */
const PART_SHARE = 0.28;
/** The largest share that is reserved for a procedure, if one line alone is higher than a part. */
const MAX_RESERVED_SHARE = 0.45;

/** @type {HTMLElement[][][]} For each step, the lines of each part, as they were last measured. */
let partsByStep = [];

/** @type {(page: Page, layout: Layout) => boolean} */
export const hasFixedHeight = ({ story }, layout) => layout.isOnStage || (story.matches(".talk") && !layout.isNotes);

/** @type {(first: Element, last: Element) => number} */
const heightBetween = (first, last) => last.getBoundingClientRect().bottom - first.getBoundingClientRect().top;

/** @type {(step: HTMLElement, room: number) => HTMLElement[][]} */
const divideProcedure = (step, room) => {
  /** @type {HTMLElement[][]} */
  const parts = [];
  for (const line of findAll(step, ".moment > .procedure > *")) {
    const part = parts.at(-1);
    if (part && heightBetween(part[0], line) <= room) part.push(line);
    else parts.push([line]);
  }
  return parts;
};

/**
 * Divides each procedure, and returns the number of parts of each step. In a talk, in a runbook and
 * on a stage, each step also gets the room of the longest heading and of the highest part. So the
 * picture has the same box in all of them. Only a very long heading takes more, from its own picture.
 * @type {(page: Page, layout: Layout) => number[]}
 */
export const measureSteps = (page, layout) => {
  const { story, steps } = page;
  const sentences = findAll(story, ".moment > .say");
  const procedures = findAll(story, ".moment > .procedure");
  releaseWords();
  for (const box of [...sentences, ...procedures]) box.style.minHeight = "";
  for (const line of partsByStep.flat(2)) line.hidden = false;
  partsByStep = [];
  if (!layout.isOnStage && !story.matches(".talk, .runbook")) return [];

  const maxHeading = hasFixedHeight(page, layout) ? WORDS_SHARE * story.clientHeight : Infinity;
  story.classList.add("measuring");
  const headingHeights = steps.map((step, index) => heightBetween(findOne(step, "h2", HTMLElement), sentences[index]));
  const headingRoom = Math.max(0, ...headingHeights.filter((height) => height <= maxHeading));
  const sentenceRooms = sentences.map((say, index) => heightBetween(say, say) + headingRoom - headingHeights[index]);
  if (hasFixedHeight(page, layout)) partsByStep = steps.map((step) => divideProcedure(step, PART_SHARE * story.clientHeight));
  const highestPart = Math.max(0, ...partsByStep.flat().map((lines) => heightBetween(lines[0], lines[lines.length - 1])));
  story.classList.remove("measuring");

  sentences.forEach((say, index) => {
    if (headingHeights[index] <= maxHeading) say.style.minHeight = `${sentenceRooms[index]}px`;
  });
  if (!hasFixedHeight(page, layout)) return [];
  for (const procedure of procedures) {
    const needed = Math.ceil(highestPart + parseFloat(getComputedStyle(procedure).paddingTop));
    procedure.style.minHeight = `${Math.min(needed, MAX_RESERVED_SHARE * story.clientHeight)}px`;
  }
  return partsByStep.map((parts) => Math.max(parts.length, 1));
};

/**
 * The lines of the shown part. Empty if the procedure is not divided.
 * @type {(state: State) => HTMLElement[]}
 */
export const linesOfPart = (state) => partsByStep[stepIndex(state)]?.[state.position.slide === "step" ? state.position.part : 0] ?? [];

/** @type {(state: State) => void} */
export const showPart = (state) => {
  const shown = linesOfPart(state);
  for (const line of partsByStep[stepIndex(state)]?.flat() ?? []) line.hidden = !shown.includes(line);
};

/**
 * Off the stage, a long procedure reaches below the window or the frame. This scrolls to more of
 * it, and returns whether there was more to see.
 * @type {(page: Page, state: State) => boolean}
 */
export const scrollThroughProcedure = (page, state) => {
  const procedure = shownStep(page, state).querySelector(".moment > .procedure");
  if (!procedure || hasFixedHeight(page, state.layout) || state.layout.isNotes || !isAtPublishedStep(state)) return false;
  const scroller = document.body.matches(".embedded") ? page.moments : document.documentElement;
  const unseen = procedure.getBoundingClientRect().bottom - innerHeight;
  const before = scroller.scrollTop;
  if (unseen > 1) scroller.scrollBy({ top: Math.min(unseen + 12, 0.7 * innerHeight), behavior: "instant" });
  return scroller.scrollTop > before;
};
