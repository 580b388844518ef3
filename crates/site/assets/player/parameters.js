// The parameters of a page, such as `?theme=dark&release=8.5.8&lang=zh`. A story answers a wrong
// value with those that would be right. address.js reads `step` and `story`.
import { isFramed } from "./page.js";
/** @import { Page } from "./page.js" */

const THEMES = ["light", "dark"];

export const parameters = new URLSearchParams(location.search);

const script = document.currentScript;
/** This script lies in the site's folder `assets`, except in a single file. */
const siteRoot = new URL("..", script instanceof HTMLScriptElement && script.src ? script.src : location.href);

/** The fragment with which the page was opened. */
export const openingFragment = location.hash;

/** @type {(theme: unknown) => void} */
const applyTheme = (theme) => {
  if (typeof theme === "string" && THEMES.includes(theme)) document.documentElement.dataset.theme = theme;
};

/** Applies what has to hold before the page is first drawn. */
export const applyEarlyParameters = () => {
  applyTheme(parameters.get("theme"));
  // The page around a frame may change its theme later.
  addEventListener("message", (/** @type {MessageEvent<StoryMessage>} */ { data }) => {
    if (data?.type === "theme") applyTheme(data.theme);
  });

  const lang = parameters.get("lang");
  if ((lang === "en" || lang === "zh") && !document.documentElement.lang.startsWith(lang)) {
    const path = location.href.slice(siteRoot.href.length).replace(/^zh\//, "");
    location.replace(new URL(lang === "zh" ? `zh/${path}` : path, siteRoot));
    return;
  }

  // A browser scrolls to a fragment's element, and for a frame that also scrolls the page around it.
  if (isFramed && /^#(step-\d+|dial)$/.test(location.hash)) history.replaceState(null, "", location.pathname + location.search);
};

/**
 * Replaces `%1` and `%2` in a translated text.
 * @type {(template: string | undefined, first: string, second: string) => string}
 */
const fillIn = (template = "", first, second) => template.replace(/%[12]/g, (mark) => (mark === "%1" ? first : second));

/** @type {(page: Pick<Page, "story">, name: string, value: string, known: string[]) => void} */
export const reportUnknown = ({ story }, name, value, known) => {
  const textContent = fillIn(document.body.dataset.unknown, `${name}=${value}`, known.join(", "));
  const note = Object.assign(document.createElement("p"), { className: "card", textContent });
  note.setAttribute("role", "alert");
  story.before(note);
};

/**
 * The value of a parameter, or `null` if it is missing or wrong.
 * @type {(page: Pick<Page, "story">, name: string, known: string[]) => string | null}
 */
export const readChoice = (page, name, known) => {
  const value = parameters.get(name);
  if (value === null || known.includes(value)) return value;
  reportUnknown(page, name, value, known);
  return null;
};

/** @type {(page: Page) => void} */
export const checkParameters = (page) => {
  const actions = document.body.dataset.actions?.split(",") ?? [];
  for (const name of parameters.get("actions")?.split(",") ?? []) {
    if (name && !actions.includes(name)) reportUnknown(page, "actions", name, actions);
  }
  readChoice(page, "theme", THEMES);
  readChoice(page, "lang", ["en", "zh"]);
};

/** @type {(json: string | undefined) => Map<string, any>} */
const parseMap = (json = "{}") => new Map(Object.entries(JSON.parse(json)));

/**
 * Documentation asks for its own release, such as `8.5` or `v7.5.1`. This tells the reader which
 * side of the comparison that release behaves like, and returns the side. Of a release in which
 * the story was not simulated, it says nothing.
 * @type {(page: Page, isComparison: boolean) => number | null}
 */
const introduceRelease = (page, isComparison) => {
  const asked = parameters.get("release");
  if (asked === null) return null;
  const { releases = "", sides = "", lineNotes } = page.story.dataset;
  const name = asked.replace(/^v/, "");
  const sidesByName = parseMap(document.body.dataset.sides);
  const isVersion = /^\d+\.\d+(\.\d+)?$/.test(name);
  if (!sidesByName.has(name) && !isVersion) reportUnknown(page, "release", name, releases.split(" "));
  const side = sidesByName.get(name) ?? null;
  if (side === null || !isComparison) return null;

  // The story's own releases are named in its picture.
  if (releases.split(" ").includes(name)) return side;
  const textContent = parseMap(lineNotes).get(name) ?? fillIn(document.body.dataset.like, asked, sides.split("|")[side]);
  page.headline.before(Object.assign(document.createElement("p"), { className: "your-release", textContent }));
  return side;
};

/**
 * The release to show where only one fits: that of the parameter `side`, or else the one that the
 * documentation's release behaves like.
 * @type {(page: Page, isComparison: boolean) => number | null}
 */
export const openingSide = (page, isComparison) => {
  const sideOfRelease = introduceRelease(page, isComparison);
  const side = readChoice(page, "side", ["0", "1"]);
  return side !== null && isComparison ? Number(side) : sideOfRelease;
};
