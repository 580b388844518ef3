// Keeps the picture in its place when a caption (the headline or the sentence) is long. The style
// sheet reserves a height for each. A caption that needs more gets smaller type, down to a limit.
// Beyond that limit it pushes the picture down, so no word is ever hidden. Only a caption that would
// push the controls out of the window scrolls.

const CAPTIONS = ".screen-headline > h1, .screen-sentence > p";
const MIN_FONT_PX = 13;
const MIN_SCALE = 0.6;
const MAX_WINDOW_SHARE = 0.3;

/**
 * The text and the page's layout for which each caption was last fitted.
 * @type {WeakMap<Element, string>}
 */
let fittedFor = new WeakMap();

/**
 * The CSS height of each caption's row after the caption was last fitted.
 * @type {WeakMap<Element, string>}
 */
let rowHeights = new WeakMap();

/** @param {HTMLElement} caption */
const fit = (caption) => {
  Object.assign(caption.style, { fontSize: "", maxHeight: "", overflowY: "" });
  const row = getComputedStyle(caption.parentElement ?? caption);
  const room = parseFloat(row.minHeight) - parseFloat(row.paddingTop) - parseFloat(row.paddingBottom);
  const fullSize = parseFloat(getComputedStyle(caption).fontSize);
  // Where no line is reserved, the caption does not stand above the picture.
  if (!(room >= fullSize)) return;

  const minSize = Math.max(MIN_FONT_PX, MIN_SCALE * fullSize);
  let size = fullSize;
  while (size > minSize && caption.getBoundingClientRect().height > room) {
    size = Math.max(minSize, size - 1);
    caption.style.fontSize = `${size}px`;
  }

  const maxHeight = Math.max(room, MAX_WINDOW_SHARE * innerHeight);
  if (caption.clientHeight > maxHeight) Object.assign(caption.style, { maxHeight: `${maxHeight}px`, overflowY: "auto" });
};

/**
 * Fits the captions while their rows keep their earlier heights. Otherwise each font size that is
 * tried would resize the picture, and the browser would lay out all its labels again.
 * @param {HTMLElement[]} captions
 */
const fitInPinnedRows = (captions) => {
  const rows = captions.flatMap((caption) => caption.parentElement ?? []);
  for (const row of rows) row.style.height = rowHeights.get(row) ?? "";
  for (const caption of captions) fit(caption);
  // All rows are released before any is measured, so that the browser lays out the page once.
  for (const row of rows) row.style.height = "";
  for (const row of rows) rowHeights.set(row, `${row.getBoundingClientRect().height}px`);
};

// The picture changes the document in every frame, so only a caption that has changed is measured.
const fitChanged = () => {
  const changed = [];
  for (const caption of document.querySelectorAll(CAPTIONS)) {
    const state = `${caption.closest(".app")?.className} ${caption.textContent}`;
    if (fittedFor.get(caption) === state || !(caption instanceof HTMLElement)) continue;
    fittedFor.set(caption, state);
    changed.push(caption);
  }
  fitInPinnedRows(changed);
};

// What was measured holds only for one size of the window.
const fitAll = () => {
  fittedFor = new WeakMap();
  rowHeights = new WeakMap();
  fitChanged();
};

const app = document.getElementById("app");
if (app) new MutationObserver(fitChanged).observe(app, { childList: true, characterData: true, subtree: true });
addEventListener("resize", fitAll);
addEventListener("fullscreenchange", fitAll);
fitAll();
