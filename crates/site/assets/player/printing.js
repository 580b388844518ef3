// Prints a talk with one slide on each page, so that the browser can save it as a PDF. The slides are
// copied from the talk's stories just before printing. printed-slides.css lays them out.
import { drawDialPictures, fetchDialPictures, parseDialPictures, sizeSlider } from "./dial.js";
import { findAll, findOne, isFramed } from "./page.js";
import { talkStories } from "./talk.js";
/** @import { TalkStory } from "./talk.js" */

/** @type {Map<string, string>} The file with the pictures of each dial, by the ID of its story. */
const dialFiles = new Map();

/** @type {(className: string, parts: Element[]) => HTMLElement} */
const createBox = (className, parts) => {
  const box = Object.assign(document.createElement("div"), { className });
  box.append(...parts.map((part) => document.importNode(part, true)));
  return box;
};

/**
 * The title slide, or the opening of a comparison. Beside it stands the talk's address.
 * @type {(story: HTMLElement) => HTMLElement}
 */
const firstSlide = (story) => {
  const isComparison = story.matches(".opening");
  const content = isComparison
    ? createBox("moment", findAll(story, ":scope > :is(.story-name, h1), .start > .for-wide"))
    : createBox("printed-title", findAll(story, ".title-slide > *"));
  return createBox("printed-slide printed-first", [content, ...findAll(story, ".opening-address")]);
};

/** @type {(step: HTMLElement) => HTMLElement} */
const stepSlide = (step) => createBox("printed-slide moment", findAll(step, ".moment > :is(h2, .say, .for-wide, .timeline, .procedure)"));

/**
 * The dial at the story's value. Its marks give the results of the other values.
 * @type {(dial: HTMLElement, file: string) => HTMLElement}
 */
const dialSlide = (dial, file) => {
  const slide = createBox("printed-slide", [dial]);
  const slider = findOne(slide, "input", HTMLInputElement);
  sizeSlider(slide, slider);
  drawDialPictures(slide, parseDialPictures(file)[Number(slider.defaultValue)]);
  return slide;
};

/**
 * The slides of a story, in the order of the stage.
 * @type {(talkStory: TalkStory) => HTMLElement[]}
 */
const slidesOfStory = ({ id, main }) => {
  const story = findOne(main, ".story", HTMLElement);
  const ending = findOne(story, ".ending", HTMLElement);
  const lastSlides = findAll(ending, ":scope > *").map((slide) => createBox("printed-slide ending", [slide]));
  for (const dial of findAll(main, ".dial")) {
    lastSlides.splice(Number(ending.dataset.beforeDial), 0, dialSlide(dial, dialFiles.get(id) ?? ""));
  }
  return [firstSlide(story), ...findAll(story, ".step").map(stepSlide), ...lastSlides];
};

/**
 * Only the talk's public address stays a link. The others would lead to the speaker's own computer.
 * @type {(slides: HTMLElement) => void}
 */
const removeLinks = (slides) => {
  for (const link of findAll(slides, ".closing-search")) {
    const before = link.previousSibling;
    if (before instanceof Text) before.data = before.data.replace(/ · $/, "");
    link.remove();
  }
  for (const link of findAll(slides, ":not(.opening-address, .closing-address) > a")) link.removeAttribute("href");
};

const removeSlides = () => document.querySelector(".printed-slides")?.remove();

const addSlides = () => {
  removeSlides();
  const slides = createBox("printed-slides", []);
  slides.append(...talkStories.flatMap(slidesOfStory));
  removeLinks(slides);
  document.body.append(slides);
};

/**
 * A runbook and a frame print as the page that they are.
 * @type {(story: HTMLElement) => void}
 */
export const printTalkAsSlides = (story) => {
  if (talkStories.length === 0 || isFramed || story.matches(".runbook")) return;
  // The browser does not wait for a download before it prints.
  for (const { id, main } of talkStories) {
    for (const dial of findAll(main, ".dial")) fetchDialPictures(dial).then((file) => dialFiles.set(id, file));
  }
  addEventListener("beforeprint", addSlides);
  addEventListener("afterprint", removeSlides);
};
