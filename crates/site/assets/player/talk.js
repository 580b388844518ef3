// The stories of a talk. A single file can have several, of which the page shows one at a time. The
// others wait in templates.
import { findAll, findOne, isSingleFile } from "./page.js";

/**
 * @typedef {object} TalkStory
 * @property {string} id
 * @property {HTMLElement} main The story's part of the page, before a player has changed it.
 * @property {string | undefined} sides The value of the body's `data-sides`.
 */

/** @type {TalkStory[]} Empty on a page that is no talk. */
export const talkStories = [];

/**
 * Fills `talkStories`. This has to come before the player starts.
 * @type {(story: HTMLElement) => void}
 */
export const readTalk = (story) => {
  if (!isSingleFile() && !story.matches(".talk")) return;
  /** @type {(main: HTMLElement, sides: string | undefined) => void} */
  const add = (main, sides) => {
    talkStories.push({ id: findOne(main, ".story", HTMLElement).dataset.story ?? "", main, sides });
  };
  add(document.importNode(findOne(document, "main", HTMLElement), true), document.body.dataset.sides);
  for (const template of findAll(document, "[data-later-story]")) {
    if (template instanceof HTMLTemplateElement) add(findOne(template.content, "main", HTMLElement), template.dataset.sides);
  }
};

/**
 * -1 if the talk has no story with this ID.
 * @type {(id: string | null | undefined) => number}
 */
export const indexOfStory = (id) => talkStories.findIndex((story) => story.id === id);

/**
 * Replaces the page's story by another of the talk. The element `story` itself stays, because
 * removing it would end the full screen.
 * @type {(story: HTMLElement, index: number) => void}
 */
export const replaceStory = (story, index) => {
  const main = document.importNode(talkStories[index].main, true);
  const newStory = findOne(main, ".story", HTMLElement);
  newStory.remove();

  for (const name of story.getAttributeNames()) story.removeAttribute(name);
  for (const { name, value } of newStory.attributes) story.setAttribute(name, value);
  story.replaceChildren(...newStory.childNodes);

  for (const section of findAll(document, "main > :not(.story)")) section.remove();
  story.after(...main.childNodes);
  document.body.dataset.sides = talkStories[index].sides;

  // A printed frame names the address of the whole talk, as framed.js does for the first story.
  const link = findOne(story, ".whole-story a", HTMLAnchorElement);
  link.textContent = link.href;
};
