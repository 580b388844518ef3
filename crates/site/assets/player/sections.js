// The sections below the story on its own page, and the ways that lead there.
import { closestToTarget, findAll } from "./page.js";
/** @import { Page } from "./page.js" */

/**
 * The row of links to the sections comes into view with the first of them.
 * @type {(section: Element) => Element}
 */
const topOf = (section) => (section.previousElementSibling?.matches(".section-links") ? section.previousElementSibling : section);

/**
 * The focus follows, so that a screen reader and Tab go on from there.
 * @type {(section: Element) => void}
 */
const goToSection = (section) => {
  const heading = section.querySelector("h2");
  heading?.setAttribute("tabindex", "-1");
  heading?.focus({ preventScroll: true });
  topOf(section).scrollIntoView();
};

export const goBelowStory = () => {
  const section = document.querySelector(".story ~ section");
  if (section) goToSection(section);
};

/** @type {(page: Page) => boolean} */
export const isBelowStory = ({ story }) => story.getBoundingClientRect().bottom < 1;

/**
 * Goes to the section after or before the one at the top of the window. The story comes before the first.
 * @type {(page: Page, offset: 1 | -1) => void}
 */
export const turnSection = ({ story }, offset) => {
  const sections = findAll(document, ".story ~ section");
  const index = sections.findLastIndex((section) => topOf(section).getBoundingClientRect().top < 1) + offset;
  if (index < 0) story.scrollIntoView();
  else if (index < sections.length) goToSection(sections[index]);
};

/** @type {(page: Page, isEmbedded: boolean) => void} */
export const listenToSectionLinks = ({ story, signal }, isEmbedded) => {
  /** @type {(event: Event) => void} */
  const unfoldCures = (event) => {
    if (closestToTarget(event, '.real [href="#cures"]')) document.querySelector("#cures .solutions")?.setAttribute("open", "");
  };
  document.addEventListener("click", unfoldCures, { signal });

  // The section "On a real cluster" lies outside a frame's story, and outside the full screen.
  for (const label of findAll(story, ".real-label")) {
    if (isEmbedded) label.setAttribute("target", "_blank");
    label.addEventListener("click", (event) => {
      if (isEmbedded || !document.fullscreenElement) return;
      event.preventDefault();
      document.exitFullscreen().then(() => requestAnimationFrame(() => label.click()));
    });
  }
};
