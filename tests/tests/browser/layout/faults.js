// Finds what looks broken on the page in the window. The tests append a call to one of the exported
// functions, and run this text as the body of a function.

/**
 * @typedef {{ left: number, top: number, right: number, bottom: number }} Area
 * @typedef {object} PageText A text node that is displayed.
 * @property {string} words
 * @property {Element} element
 * @property {Area[]} lines The letters of each line, before any box cuts them off.
 * @property {Element[]} boxes The ancestors that cut off or scroll their content, innermost first.
 * @property {Element | undefined} layer The ancestor behind which the rest of the page scrolls.
 */

/** Pixels that rounding explains. */
const TOLERANCE = 1.5;

/** Pixels by which a label may exceed its box, because its width was only estimated. */
const OVERHANG = 3;

/** The path of a picture's card, pill or other box: it begins with a horizontal line. */
const ROUNDED_BOX = /^M[^a-zA-Z]+h/;

/** Texts for screen readers, and messages, which travel over the picture by design. */
const NOT_LAID_OUT = ".unseen, .skip, .p-messages, option, title, textarea";

/** Output, which may be of any size, and so scrolls. */
const OUTPUT = ".answers, .log, .monitoring";

/** Panes that scroll up and down as a whole, like a page. */
const PANES = ".stage, .tab-sheet, .lesson, .moments, .ending, .terminal, .goals";

/** @returns {PageText[]} */
export function pageTexts() {
  const texts = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    const words = node.textContent?.trim();
    const element = node.parentElement;
    if (!words || !element || element.closest(NOT_LAID_OUT)) continue;
    if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
    const surroundings = surroundingsOf(element);
    if (surroundings) texts.push({ words, element, lines: linesOf(node), ...surroundings });
  }
  return texts;
}

/**
 * @param {Element} element
 * @returns {Pick<PageText, "boxes" | "layer"> | null} Null if an ancestor hides the element.
 */
function surroundingsOf(element) {
  const boxes = [];
  let layer;
  for (let outer = element; outer !== document.body && outer.parentElement; outer = outer.parentElement) {
    const { display, overflow, position, clipPath } = getComputedStyle(outer);
    // Chromium lays out the children of a hidden SVG group.
    if (display === "none" || clipPath === "inset(50%)") return null;
    if (display === "contents") continue;
    if (overflow !== "visible" && display !== "inline") boxes.push(outer);
    if (position === "sticky" || position === "fixed") layer ??= outer;
  }
  return { boxes, layer };
}

/**
 * A line's box is taller than its letters, so a fifth is taken off at the top and the bottom.
 * @param {Node} node
 * @returns {Area[]}
 */
function linesOf(node) {
  const range = new Range();
  range.selectNodeContents(node);
  const lines = new Map();
  for (const { left, top, right, bottom, height, width } of range.getClientRects()) {
    // A line is reported again without what an ellipsis replaces, and so is a trailing space.
    if (width > 0 && !lines.has(top)) {
      lines.set(top, { left, right, top: top + height / 5, bottom: bottom - height / 5 });
    }
  }
  return [...lines.values()];
}

/** @type {(a: Area, b: Area) => Area} */
const intersection = (a, b) => ({
  left: Math.max(a.left, b.left),
  top: Math.max(a.top, b.top),
  right: Math.min(a.right, b.right),
  bottom: Math.min(a.bottom, b.bottom),
});

/** @type {(area: Area) => boolean} */
const hasExtent = (area) => area.right - area.left > TOLERANCE && area.bottom - area.top > TOLERANCE;

/** @type {(text: PageText) => string} */
const quoted = (text) => `“${text.words.slice(0, 50)}”`;

/**
 * The parts of a text's lines that its boxes show.
 * @param {PageText} text
 */
function shownLines(text) {
  const clips = text.boxes.map((box) => box.getBoundingClientRect());
  return text.lines.map((line) => clips.reduce(intersection, line)).filter(hasExtent);
}

/** @param {PageText[]} texts */
function overlaps(texts) {
  const lines = texts.flatMap((text) => shownLines(text).map((area) => ({ text, area })));
  lines.sort((a, b) => a.area.top - b.area.top);
  const faults = [];
  for (const [index, { text, area }] of lines.entries()) {
    for (let next = index + 1; next < lines.length && lines[next].area.top < area.bottom; next++) {
      const other = lines[next];
      if (text.layer === other.text.layer && hasExtent(intersection(area, other.area))) {
        faults.push(`${quoted(text)} overlaps ${quoted(other.text)}`);
      }
    }
  }
  return faults;
}

/**
 * Whether a text runs over many lines with room for only a word or two on each.
 * @param {PageText} text
 */
function isSqueezed({ lines, element }) {
  if (lines.length < 5) return false;
  const { fontSize, whiteSpace } = getComputedStyle(element);
  const hasOwnLineBreaks = whiteSpace.startsWith("pre");
  return !hasOwnLineBreaks && lines.every((line) => line.right - line.left < 7 * parseFloat(fontSize));
}

/**
 * The fault, if any, of the innermost box that clips a text. Prose may scroll, but a command may not:
 * the reader would take the part for the whole.
 * @param {PageText} text
 */
function cutOffFault(text) {
  if (text.element.closest(OUTPUT)) return null;
  for (const box of text.boxes) {
    const { left, top, right, bottom } = box.getBoundingClientRect();
    const isTooWide = text.lines.some((line) => line.left < left - TOLERANCE || line.right > right + TOLERANCE);
    const isTooHigh = text.lines.some((line) => line.top < top - TOLERANCE || line.bottom > bottom + TOLERANCE);
    if (!isTooWide && !isTooHigh) continue;

    const { overflowX, overflowY } = getComputedStyle(box);
    const canScroll = ["auto", "scroll"].includes(isTooWide ? overflowX : overflowY);
    if (!canScroll) return `${quoted(text)} is shortened`;
    const isCommand = text.element.closest("pre, .commands") !== null;
    return isCommand && (isTooWide || !box.matches(PANES)) ? `a box hides part of ${quoted(text)}` : null;
  }
  return null;
}

/**
 * Whether a label of a picture is wider than the card or pill that it stands on.
 * @param {PageText} text
 */
function leavesItsBox({ element, lines: [line] }) {
  if (!(element instanceof SVGTextElement) || !element.closest(".p-shapes") || !line) return false;
  const [x, y] = [(line.left + line.right) / 2, (line.top + line.bottom) / 2];
  // Shapes are painted in order, so the last box under the label's middle is its background.
  for (let shape = element.previousElementSibling; shape; shape = shape.previousElementSibling) {
    if (!ROUNDED_BOX.test(shape.getAttribute("d") ?? "")) continue;
    const { left, top, right, bottom } = shape.getBoundingClientRect();
    if (x < left || x > right || y < top || y > bottom) continue;
    return line.left < left - OVERHANG || line.right > right + OVERHANG;
  }
  return false;
}

/**
 * Sets the page in a font, until its style's `--sans` is removed. Throws if the font is not installed.
 * @param {string} family
 */
export function useFont(family) {
  const context = new OffscreenCanvas(1, 1).getContext("2d");
  const [inFamily, inFallback] = [`"${family}", monospace`, "monospace"].map((font) => {
    if (context) context.font = `20px ${font}`;
    return context?.measureText("Follower").width;
  });
  if (inFamily === inFallback) throw new Error(`the font ${family} is not installed`);
  document.documentElement.style.setProperty("--sans", `"${family}"`);
}

/**
 * Whether an element is in the window and uncovered, from its upper to its lower edge.
 * @param {Element} element
 */
function isInView(element) {
  const { left, top, bottom, width } = element.getBoundingClientRect();
  return [top + 3, bottom - 3].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
}

/**
 * @param {string[]} waysOn Selectors of what has to be in view without scrolling.
 * @returns {string[]}
 */
export function layoutFaults(waysOn) {
  scrollTo({ top: 0, behavior: "instant" });
  const texts = pageTexts();
  if (texts.length < 5) return ["the screen is nearly empty"];

  const faults = overlaps(texts);
  const windowWidth = document.documentElement.clientWidth;
  for (const text of texts) {
    if (isSqueezed(text)) faults.push(`${quoted(text)} is squeezed`);
    if (leavesItsBox(text)) faults.push(`${quoted(text)} leaves its box`);
    const cutOff = cutOffFault(text);
    if (cutOff) faults.push(cutOff);
    if (shownLines(text).some((line) => line.left < -TOLERANCE || line.right > windowWidth + TOLERANCE)) {
      faults.push(`${quoted(text)} leaves the window`);
    }
  }
  for (const selector of waysOn) {
    const elements = [...document.querySelectorAll(selector)];
    if (elements.length === 0 || !elements.every(isInView)) faults.push(`${selector} is out of view`);
  }
  return [...new Set(faults)];
}
