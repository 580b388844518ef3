// A story's dial: the marks, the pictures and the link follow its slider. The pictures come from one
// file, which is loaded when the section comes near. slide.js moves the section into the story while
// it is a slide, and then also moves the slider. Whatever moves it sends the event `input`.
import { findOne } from "./page.js";
/** @import { Page } from "./page.js" */

/** The pictures are loaded when their place is this far below the window. */
const NEAR = "150px";
/** After this long, a download that has stalled counts as failed, and can be tried again. */
const MAX_LOADING_MS = 30_000;

/**
 * The text of the file with a dial's pictures. Empty if it cannot be loaded.
 * @type {(dial: HTMLElement) => Promise<string>}
 */
export const fetchDialPictures = async (dial) => {
  try {
    const response = await fetch(dial.dataset.dialSrc ?? "", { signal: AbortSignal.timeout(MAX_LOADING_MS) });
    return await response.text();
  } catch {
    return "";
  }
};

/**
 * For each value, the group with its pictures.
 * @type {(file: string) => Element[]}
 */
export const parseDialPictures = (file) => [...new DOMParser().parseFromString(file, "text/html").querySelectorAll("[data-run]")];

/** @type {(dial: HTMLElement, group: Element | undefined) => void} */
export const drawDialPictures = (dial, group) => {
  for (const box of dial.querySelectorAll("div[data-box]")) {
    const picture = group?.querySelector(`[data-box=${box.getAttribute("data-box")}] > svg`);
    if (picture) box.replaceChildren(picture.cloneNode(true));
  }
};

/**
 * Tells the style sheet how many stops the slider has.
 * @type {(dial: HTMLElement, slider: HTMLInputElement) => void}
 */
export const sizeSlider = (dial, slider) => dial.style.setProperty("--values", `${Number(slider.max) + 1}`);

/** @type {(page: Page) => void} */
export const connectDial = ({ dial, slider }) => {
  if (!dial || !slider) return;
  const link = findOne(dial, ".dial-play", HTMLAnchorElement);
  const place = findOne(dial, ".dial-pictures", HTMLElement);
  const failure = findOne(dial, "[role=alert]", HTMLElement);
  /** The row of the values, and that of each release. A row's first cell is its heading. */
  const rows = [...dial.querySelectorAll(".dial-values, .dial-runs")].map((row) => [...row.children]);
  const story = { value: slider.defaultValue, address: link.href };

  /** @type {Element[] | null} For each value, the group with its pictures. */
  let groups = null;

  const showPictures = () => {
    const group = groups?.[slider.valueAsNumber];
    // Without the file, only the address of the story's own run is known.
    const isStory = slider.value === story.value && story.address !== "";
    link.hidden = !group && !isStory;
    link.href = isStory ? story.address : `${dial.dataset.lab}${group?.getAttribute("data-run") ?? ""}`;
    drawDialPictures(dial, group);
  };

  const loadPictures = async () => {
    if (groups || dial.hasAttribute("data-busy")) return;
    dial.toggleAttribute("data-busy", true);
    const found = parseDialPictures(await fetchDialPictures(dial));
    if (found.length === Number(slider.max) + 1) groups = found;
    failure.hidden = groups !== null;
    dial.removeAttribute("data-busy");
    showPictures();
  };

  const showMarks = () => {
    const column = slider.valueAsNumber + 1;
    for (const cells of rows) cells.forEach((cell, index) => cell.classList.toggle("chosen", index === column));
    const [values, ...releases] = rows;
    const results = releases.map((cells) => `${cells[0].textContent}: ${cells[column].lastChild?.textContent}`);
    slider.ariaValueText = [values[column].textContent, ...results].join(". ");
  };

  const follow = () => {
    showMarks();
    showPictures();
    loadPictures();
  };

  slider.addEventListener("input", follow);
  // A whole column is easier to hit than its stop of the slider.
  for (const [, ...cells] of rows) {
    cells.forEach((cell, index) => {
      cell.addEventListener("click", () => {
        slider.valueAsNumber = index;
        slider.dispatchEvent(new Event("input"));
      });
    });
  }
  sizeSlider(dial, slider);
  showMarks();
  new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && loadPictures(), { rootMargin: NEAR }).observe(place);
};
