// The dialog that previews an embedded story or run and writes its code. Any button with
// `data-embed` opens it, and describes in its other data attributes what is embedded.
import { packHtmlFile } from "./html-file.js";
import { packPicture } from "./packed-picture.js";

const root = new URL("..", import.meta.url).href;
const WIDE_COLUMN_PX = 640;
/** The host names by which a computer calls itself. */
const LOOPBACK_HOST = /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;
/** A download may begin a moment after the click, so its address is released later. */
const REVOKE_AFTER_MS = 10_000;

/**
 * Paths are relative to the site's root.
 * @typedef {object} Embed
 * @property {string} title
 * @property {string} frame The page in the frame.
 * @property {string} link The page that the Markdown links to.
 * @property {string} [picture] The picture in that link.
 * @property {string} [least] The height that the frame needs in a wide column, if more than usual.
 */

/** @type {(parameters: Record<string, string | undefined>) => string} */
const search = (parameters) => {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined);
  return given.map(([name, value], index) => `${index ? "&" : "?"}${name}=${value}`).join("");
};

/**
 * @param {DOMStringMap} subject The data attributes of the button.
 * @param {HTMLFormElement} form
 * @returns {Promise<Embed>}
 */
const describe = async (subject, form) => {
  const data = new FormData(form);
  /** @type {(name: string) => string | undefined} */
  const choice = (name) => data.get(name)?.toString() || undefined;
  const [lang = "en", step, theme, side] = ["lang", "step", "theme", "side"].map(choice);
  const actions = form.querySelector("[name=actions]:not(:checked)") ? data.getAll("actions").join() : undefined;
  const folder = lang === "zh" ? "zh/" : "";
  const { embed: id, page: storyPage, run } = subject;
  const title = subject[lang] ?? "";
  if (run === undefined) {
    return {
      title,
      frame: `${folder}embed/${id}.html${search({ step, actions, theme, side })}`,
      link: `${folder}${storyPage}${search({ actions, theme, side })}#step-${step}`,
      picture: `${folder}pictures/${id}-${step}.svg`,
    };
  }
  if ("lesson" in subject) {
    const page = `${folder}course/index.html`;
    return { title, frame: `${page}${search({ embed: "1", theme })}#${run}`, link: `${page}#${run}`, least: "640" };
  }
  // Without a picture, only the simulation can show a story's title and opening, so it loads at once.
  const embed = "steps" in subject && !choice("poster") ? "1" : undefined;
  let frame = `${folder}live.html${search({ embed, actions, theme })}`;
  if (choice("start") === "healthy") return { title, frame, link: frame, picture: `${folder}pictures/playground.svg` };
  frame += `#${run}`;
  const svg = subject[choice("column") ?? ""];
  if (svg && choice("poster")) frame += `&poster=${await packPicture(svg)}`;
  // A story has a row for its progress, and words that must not be cut off.
  return { title, frame, link: frame, least: "steps" in subject ? "520" : undefined };
};

/**
 * Escapes all ASCII punctuation but that of ordinary prose, because Markdown's dialects give most of
 * it a meaning. It writes entities, since MkDocs accepts a backslash before only some characters.
 * @type {(text: string) => string}
 */
const markdownText = (text) => text.replace(/[!"#$&*+<=>@[\\\]^_`{|}~]|:(?! )|-(?=-)|\.(?=\.)/g, (mark) => `&#${mark.charCodeAt(0)};`);

/** @type {(address: string) => string} A parenthesis or a space would end the link. */
const markdownAddress = (address) => address.replace(/[() ]/g, (mark) => `%${mark.charCodeAt(0).toString(16)}`);

/**
 * Shows the preview and the codes.
 * @param {HTMLDialogElement} dialog
 * @param {Embed} embed
 */
const show = (dialog, { title, frame, link, picture, least }) => {
  const site = dialog.dataset.address ?? root;
  const [html, markdown] = dialog.getElementsByTagName("textarea");
  const height = dialog.querySelector("[value=narrow]:checked") ? dialog.dataset.narrow : (least ?? dialog.dataset.wide);
  const attributes = { src: site + frame, title, width: "100%", height, frameBorder: "0", loading: "lazy", allow: "fullscreen" };
  const element = Object.assign(document.createElement("iframe"), attributes);
  html.value = element.outerHTML;
  const label = markdownText(title);
  markdown.value = `[${picture ? `![${label}](${markdownAddress(site + picture)})` : label}](${markdownAddress(site + link)})`;
  for (const status of dialog.getElementsByTagName("output")) status.value = "";
  // A new element adds nothing to the browser's history, and loads even if only the fragment differs.
  const [preview] = dialog.getElementsByTagName("iframe");
  preview.replaceWith(Object.assign(element, { loading: "eager", src: root + frame, title: preview.title }));
};

/** @param {HTMLTextAreaElement} code */
const copy = async (code) => {
  const status = /** @type {HTMLOutputElement} */ (code.closest("div")?.querySelector("output"));
  // Where the browser refuses to copy, the text stays selected for Ctrl+C.
  code.select();
  const isCopied = await navigator.clipboard?.writeText(code.value).then(() => true, () => false);
  status.value = status.dataset[isCopied ? "copied" : "failed"] ?? "";
};

/**
 * Downloads the embedded run as one HTML file.
 * @param {DOMStringMap} subject
 * @param {HTMLOutputElement} status
 */
const saveFile = async (subject, status) => {
  const { run = "", fileName = "regionscope.html" } = subject;
  const lang = document.documentElement.lang.slice(0, 2);
  const title = subject[lang] ?? "";
  status.value = "";
  try {
    const html = await packHtmlFile(run, title, "lesson" in subject);
    const href = URL.createObjectURL(new Blob([html], { type: "text/html" }));
    Object.assign(document.createElement("a"), { href, download: fileName }).click();
    setTimeout(() => URL.revokeObjectURL(href), REVOKE_AFTER_MS);
  } catch {
    status.value = status.dataset.failed ?? "";
  }
};

/**
 * Says so if readers could not reach the address in the code, and offers a file instead.
 * @param {HTMLDialogElement} dialog
 * @param {DOMStringMap} subject
 */
const warnOfLocalAddress = (dialog, subject) => {
  const note = /** @type {HTMLElement} */ (dialog.querySelector(".embed-local"));
  const { protocol, hostname } = new URL(dialog.dataset.address ?? root, root);
  note.hidden = protocol !== "file:" && !LOOPBACK_HOST.test(hostname);

  const [status] = note.getElementsByTagName("output");
  note.querySelector("button")?.addEventListener("click", () => saveFile(subject, status));
  const unusedOffer = subject.run === undefined ? "file" : "command";
  note.querySelector(`[data-offer=${unusedOffer}]`)?.remove();
};

/** @type {(form: HTMLFormElement, name: string, value: string) => void} */
const preselect = (form, name, value) => {
  const list = form.elements.namedItem(name);
  if (list instanceof HTMLSelectElement) list.value = value;
};

/** @param {DOMStringMap} subject */
const open = (subject) => {
  const selector = `template[data-embed-dialog="${document.documentElement.lang}"]`;
  const { content } = /** @type {HTMLTemplateElement} */ (document.querySelector(selector));
  const dialog = /** @type {HTMLDialogElement} */ (document.importNode(content.children[0], true));
  const [, form] = dialog.getElementsByTagName("form");
  if (subject.embed !== "playground") form.querySelector("label:has([name=start])")?.remove();
  if ("lesson" in subject) form.querySelectorAll("label:has([name=poster]), fieldset").forEach((part) => part.remove());
  warnOfLocalAddress(dialog, subject);
  let updates = Promise.resolve();
  const update = () => (updates = updates.then(async () => show(dialog, await describe(subject, form))));
  form.onchange = update;
  for (const code of dialog.getElementsByTagName("textarea")) {
    code.closest("div")?.querySelector("button")?.addEventListener("click", () => copy(code));
  }
  // The page behind has shortcuts of its own.
  dialog.onkeydown = (event) => event.stopPropagation();
  dialog.onclose = () => dialog.remove();
  document.body.append(dialog);
  dialog.showModal();
  if (subject.step) preselect(form, "step", subject.step);
  // The preview has the dialog's width. A narrow one needs the higher frame, or it hides the step's sentence.
  if (dialog.getElementsByTagName("iframe")[0].clientWidth < WIDE_COLUMN_PX) preselect(form, "column", "narrow");
  update();
};

document.addEventListener("click", ({ target }) => {
  const button = target instanceof Element && target.closest("[data-embed]");
  if (button instanceof HTMLElement) open({ ...button.dataset });
});
for (const button of document.querySelectorAll(".story [data-embed]")) button.removeAttribute("hidden");
