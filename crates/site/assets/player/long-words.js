// Makes room for an author's words on a slide, however long they are. First the picture gives way. On
// a stage, the words then get smaller. Whatever still does not fit scrolls, also with a remote.
import { findAll, shownStep } from "./page.js";
import { stepNumber } from "./state.js";
/** @import { Page } from "./page.js" */
/** @import { State } from "./state.js" */

/** Words above a picture are long if they take more than this share of the story's height. */
export const WORDS_SHARE = 0.3;

/** The sizes that words may shrink to. The smallest can still be read from the back of the room. */
const SMALLER_SHARES = [0.92, 0.84, 0.76, 0.68, 0.6];

/** @type {HTMLElement[]} The elements that were last fitted. */
let fitted = [];

/** @type {(element: Element) => number} */
const fontSize = (element) => parseFloat(getComputedStyle(element).fontSize);

/**
 * Whether a box hides some of its text. Letters may reach a little below their line.
 * @type {(box: Element) => boolean}
 */
const overflows = (box) => box.scrollHeight - box.clientHeight > fontSize(box) / 2;

/** @type {(words: HTMLElement[], fits: () => boolean) => void} */
const shrinkUntil = (words, fits) => {
  const sizes = words.map(fontSize);
  for (const share of SMALLER_SHARES) {
    if (fits()) return;
    words.forEach((element, index) => (element.style.fontSize = `${share * sizes[index]}px`));
  }
};

/**
 * The words of the shown slide. A slide without a picture also has a `box` that they have to fit.
 * @type {(page: Page, state: State) => { words: HTMLElement[], box: Element | null }}
 */
export const wordsOfSlide = (page, state) => {
  const { story, ending, closingSlides } = page;
  const { position, outline } = state;
  if (position.slide === "dial") return { words: [], box: null };
  if (position.slide === "closing") {
    const slide = closingSlides[position.index];
    return { words: [slide, ...findAll(slide, ".outcome > *")], box: ending };
  }
  if (stepNumber(state) > 0) return { words: findAll(shownStep(page, state), ".moment > :is(h2, .say)"), box: null };
  if (outline.isComparison) return { words: findAll(story, ":scope > :is(.story-name, h1)"), box: null };
  return { words: findAll(story, ".title-slide > *"), box: story.querySelector(".title-slide") };
};

/** Gives the words that were fitted their usual size again. */
export const releaseWords = () => {
  for (const element of fitted) {
    element.style.fontSize = "";
    element.classList.remove("long-words");
  }
  fitted = [];
};

/** @type {(page: Page, state: State) => void} */
export const fitWords = (page, state) => {
  const { story } = page;
  const { isOnStage } = state.layout;
  const { words, box } = wordsOfSlide(page, state);
  releaseWords();
  fitted = words;
  if (box) {
    if (isOnStage) shrinkUntil(words, () => box.scrollHeight <= box.clientHeight);
    return;
  }

  // Off the stage, a runbook is as high as its words need.
  if (!isOnStage && story.matches(".runbook")) return;
  const height = () => words.reduce((sum, element) => sum + element.clientHeight, 0);
  const fits = () => height() <= WORDS_SHARE * story.clientHeight + 1 && !words.some(overflows);
  if (fits()) return;
  for (const element of words) element.classList.add("long-words");
  if (isOnStage) shrinkUntil(words, fits);
};
