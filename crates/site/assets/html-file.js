// Packs the app and a story or a lesson into one HTML file that fetches nothing. `unpack-lab.js` opens it.
import { download } from "./download.js";

const root = new URL("..", import.meta.url);
const REFERENCE = /"(?:\.|\.\.\/assets)\/([\w-]+\.[0-9a-f]{12}\.\w+)"/g;
const SLOT = /<!--(\w+)-->.*?<!--\/\1-->/gs;
const FRAMED_SCRIPT = /<script src="[^"]*\/framed\.[^"]*"><\/script>/;
const POLICY =
  "default-src 'none'; script-src data: 'wasm-unsafe-eval'; style-src data:; img-src data: blob:; " +
  "connect-src data:; worker-src data:; base-uri 'none'; form-action 'none'";

/** @type {(content: Blob) => Promise<string>} */
const base64 = (content) =>
  new Promise((resolve) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(",").at(-1) ?? "");
    reader.readAsDataURL(content);
  });

/** @type {(content: Blob) => Promise<string>} */
const pack = async (content) =>
  base64(await new Response(content.stream().pipeThrough(new CompressionStream("deflate"))).blob());

/**
 * Packs the files that a page or script refers to, each after those that it needs.
 * @param {string} text
 * @param {Map<string, string>} files The packed files by their paths.
 * @returns {Promise<void>}
 */
const packReferences = async (text, files) => {
  for (const [, name] of text.matchAll(REFERENCE)) {
    const path = `assets/${name}`;
    if (files.has(path)) continue;
    const content = await download(new URL(path, root));
    if (name.endsWith(".js")) await packReferences(await content.text(), files);
    files.set(path, await pack(content));
  }
};

/**
 * @param {string} run The story or the lesson as a link, from `v2.` on.
 * @param {string} title
 * @param {boolean} isLesson
 * @returns {Promise<string>} The HTML file.
 */
export const packHtmlFile = async (run, title, isLesson) => {
  // A story has the layout of an embed, without the site's header.
  const mode = isLesson ? "course" : "embed";
  const lab = await (await download(new URL("lab/index.html", root))).text();
  if (!lab.includes('data-mode="lab"')) throw new Error("lab/index.html: wrong content");
  // The slots hold the poster and the dialogs, which need the site. Only the script for frames stays.
  const app = lab.replace(SLOT, (slot) => slot.match(FRAMED_SCRIPT)?.[0] ?? "").replace('data-mode="lab"', `data-mode="${mode}"`);
  /** @type {Map<string, string>} */
  const files = new Map();
  await packReferences(app, files);
  // Under `cargo xtask serve`, the lab has no hashed files until the whole site is built.
  if (files.size === 0) throw new Error("lab/index.html: not built yet");
  files.set("lab/index.html", await pack(new Blob([app])));
  const unpack = await base64(await download(new URL("./unpack-lab.js", import.meta.url)));

  // The DOM escapes the author's title.
  const page = document.implementation.createHTMLDocument(title);
  page.documentElement.dataset.run = run;
  page.head.insertAdjacentHTML("afterbegin", `<meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${POLICY}">`);
  page.body.innerHTML =
    `<script type="text/plain" id="packed-lab">${JSON.stringify([...files])}</script>` +
    `<script src="data:text/javascript;base64,${unpack}"></script>`;
  return `<!doctype html>\n${page.documentElement.outerHTML}\n`;
};

// The app calls it.
Object.assign(window, { packHtmlFile });
