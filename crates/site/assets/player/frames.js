// Creates a frame with the app, for the simulation over a step and for the lab over the story.
import { isSingleFile } from "./page.js";

/**
 * Whether this page may read a frame's document, to tell the app from an error page. It may not in
 * a sandbox without an origin, nor in a local file.
 * @type {() => boolean}
 */
export const canInspectFrames = () => origin !== "null" && !isSingleFile();

/** @type {(frame: HTMLIFrameElement) => boolean} */
export const hasApp = (frame) => Boolean(frame.contentDocument?.getElementById("app"));

/**
 * The address of an embedded app, in the language and the theme of this page.
 * @type {(link: string, further: Record<string, string | null | undefined>) => string}
 */
export const embeddedAddress = (link, further) => {
  const { lang, dataset } = document.documentElement;
  const url = new URL(link, location.href);
  for (const [name, value] of Object.entries({ embed: "1", lang: lang.slice(0, 2), theme: dataset.theme, ...further })) {
    if (typeof value === "string") url.searchParams.set(name, value);
  }
  return url.href;
};

/** @type {(address: string, onErrorPage: () => void) => HTMLIFrameElement} */
export const createAppFrame = (address, onErrorPage) => {
  // In a frame of this name, the app answers the keys of a presentation remote with the message "back".
  const frame = Object.assign(document.createElement("iframe"), { name: "stage", src: address });
  // A browser reports no error for a frame, but loads an error page.
  frame.addEventListener("load", () => {
    if (frame.src && canInspectFrames() && !hasApp(frame)) onErrorPage();
  });
  return frame;
};
