// The elements of a story's page, which `site/src/pages/story` renders, and small tools for them.
import { stepIndex } from "./state.js";
/** @import { Outline, State } from "./state.js" */

export const isFramed = parent !== window;

/** @type {() => boolean} */
export const isSingleFile = () => document.getElementById("packed-lab") !== null;

/**
 * @template {Element} T
 * @param {ParentNode} parent
 * @param {string} selector
 * @param {new () => T} type
 * @returns {T}
 */
export const findOne = (parent, selector, type) => {
  const element = parent.querySelector(selector);
  if (!(element instanceof type)) throw new Error(`The story has no ${selector}`);
  return element;
};

/** @type {(parent: ParentNode, selector: string) => HTMLElement[]} */
export const findAll = (parent, selector) => [...parent.querySelectorAll(selector)].filter((element) => element instanceof HTMLElement);

/** @type {(event: Event, selector: string) => Element | null} */
export const closestToTarget = ({ target }, selector) => (target instanceof Element ? target.closest(selector) : null);

/**
 * Sets an attribute, or removes it for `null`. An equal value is left alone, so that observers and
 * screen readers notice only real changes.
 * @type {(element: Element, name: string, value: string | null) => void}
 */
export const reflect = (element, name, value) => {
  if (value === null) element.removeAttribute(name);
  else if (element.getAttribute(name) !== value) element.setAttribute(name, value);
};

/** @type {(element: Element, text: string) => void} */
export const setText = (element, text) => {
  if (element.textContent !== text) element.textContent = text;
};

/**
 * Does nothing in a frame, where scrolling to an element would also scroll the page around it.
 * @type {(element: Element, options?: ScrollIntoViewOptions) => void}
 */
export const bringIntoView = (element, options) => {
  if (!isFramed) element.scrollIntoView(options);
};

/**
 * @param {HTMLElement} story
 * @param {AbortSignal} signal
 */
export const findPage = (story, signal) => {
  const dial = document.getElementById("dial");
  return {
    story,
    /** Is aborted when another story of the talk takes the page. That removes this story's listeners. */
    signal,
    headline: findOne(story, "h1", HTMLElement),
    /** The box around all steps. */
    moments: findOne(story, ".moments", HTMLElement),
    steps: findAll(story, ".step"),
    controls: findOne(story, ".steps", HTMLElement),
    dial,
    /** What the dial follows while it is a section of the page. */
    beforeDial: dial?.previousElementSibling ?? story,
    slider: dial?.querySelector("input") ?? null,
    /** The box around all closing slides. */
    ending: findOne(story, ".ending", HTMLElement),
    closingSlides: findAll(story, ".ending > *"),
    /** The bar that takes the place of the controls until the live cluster runs. */
    liveBar: findOne(story, ".detour", HTMLElement),
    labDialog: findOne(story, "dialog.lab", HTMLDialogElement),
  };
};

/** @typedef {ReturnType<typeof findPage>} Page */

/** @type {(page: Page, storyIndex: number, storyCount: number) => Outline} */
export const readOutline = ({ story, steps, slider, ending, closingSlides }, storyIndex, storyCount) => ({
  storyIndex,
  storyCount,
  stepCount: steps.length,
  isComparison: story.dataset.first === "0",
  dial: slider && { valueCount: Number(slider.max) + 1, storyValue: Number(slider.defaultValue) },
  closingCount: closingSlides.length,
  closingBeforeDial: Number(ending.dataset.beforeDial),
  hasAddress: story.querySelector(".closing-address") !== null,
  hasSummary: document.querySelector("#fix, #causes, #cures ol") !== null,
  hasTour: "tour" in story.dataset,
});

/** @type {(page: Page, state: State) => HTMLElement} */
export const shownStep = (page, state) => page.steps[stepIndex(state)];

/**
 * A step has its scene in several formats, of which the style sheet shows one.
 * @type {(step: HTMLElement) => HTMLElement | undefined}
 */
export const shownScene = (step) => findAll(step, ".scene").find((scene) => scene.clientWidth > 0);
