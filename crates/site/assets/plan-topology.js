// The part of "Check your cluster" that is about what a cluster survives: the form that describes a cluster, and the
// buttons that open a failure in the playground.
import { saveForm } from "./plan-session.js";

/**
 * What this module needs of the page.
 * @typedef {object} Page
 * @property {HTMLElement} result The element that holds the worker's HTML.
 * @property {(task: string, details: object, answerAt?: Element | null) => void} send Gives the worker a task. An error
 *   is shown in `answerAt`.
 */

// Whether the worker is still answering the form, and whether the form has changed again meanwhile.
let isAsking = false;
let isOutdated = false;
// The state of "Keep my names". The checkbox itself is replaced with every new report.
let keepsNames = false;

/**
 * The values of some fields, by their names.
 * @param {Iterable<Element>} fields
 * @returns {Record<string, string>}
 */
const valuesOf = (fields) =>
  Object.fromEntries(/** @type {HTMLInputElement[]} */ ([...fields]).map((field) => [field.name, field.value]));

/**
 * The form as the JSON that the worker reads. Each table of fields becomes a list of rows.
 * @param {Element} form
 * @returns {string}
 */
const formJson = (form) => {
  const lists = [...form.querySelectorAll("[data-rows]")].map((list) => [
    list.getAttribute("data-rows"),
    [...list.querySelectorAll("tbody tr")].map((row) => valuesOf(row.querySelectorAll("[name]"))),
  ]);
  return JSON.stringify({ ...valuesOf(form.querySelectorAll(".settings [name]")), ...Object.fromEntries(lists) });
};

/**
 * Sends the form to the worker. A large cluster takes a moment, so only one request is under way at a time.
 * @param {Page} page
 * @returns {void}
 */
const sendForm = (page) => {
  const form = page.result.querySelector(".describe");
  if (!form) return;
  const json = formJson(form);
  saveForm(json);
  isOutdated = isAsking;
  if (isAsking) return;
  isAsking = true;
  page.send("form", { form: json });
};

/**
 * Asks what would help, if the table of a large cluster has come without that.
 * @param {Page} page
 * @returns {void}
 */
const askForAdvice = (page) => {
  if (!page.result.querySelector("[data-searching]")) return;
  isAsking = true;
  page.send("advice", {});
};

/**
 * Replaces the content of a part of the page. The focus stays on a button that the new content has too.
 * @param {Element} shown
 * @param {Element} part
 * @returns {void}
 */
const replacePart = (shown, part) => {
  const focused = shown.contains(document.activeElement) ? document.activeElement?.getAttribute("data-try") : null;
  shown.replaceChildren(...part.childNodes);
  const successor = typeof focused === "string" ? shown.querySelector(`[data-try="${focused}"]`) : null;
  if (successor instanceof HTMLElement) successor.focus();
};

/**
 * Shows the worker's answer to the form, and leaves the form itself alone.
 * @param {Page} page
 * @param {string} html The whole page.
 * @returns {void}
 */
export const showFormAnswer = (page, html) => {
  const template = document.createElement("template");
  template.innerHTML = html;
  for (const part of template.content.querySelectorAll("[data-part]")) {
    const shown = page.result.querySelector(`[data-part="${part.getAttribute("data-part")}"]`);
    // An unchanged headline is not read out again.
    if (shown && shown.innerHTML !== part.innerHTML) replacePart(shown, part);
  }
  isAsking = false;
  if (isOutdated) sendForm(page);
  else askForAdvice(page);
};

/**
 * Restores what the worker does not know, after its HTML has replaced the whole result.
 * @param {Page} page
 * @returns {void}
 */
export const restoreChoices = (page) => {
  isAsking = false;
  isOutdated = false;
  const checkbox = page.result.querySelector("#keep-names");
  if (checkbox instanceof HTMLInputElement) checkbox.checked = keepsNames;
  askForAdvice(page);
};

/** @returns {boolean} Whether runs of a real cluster should have its real names. */
export const shouldKeepNames = () => keepsNames;

/**
 * Adds a row like the last one, without its name.
 * @param {Element} list
 * @returns {void}
 */
const addRow = (list) => {
  const last = list.querySelector("tbody tr:last-child");
  const row = last?.cloneNode(true);
  if (!last || !(row instanceof Element)) return;
  last.after(row);
  const name = row.querySelector("input");
  if (name) name.value = "";
  name?.focus();
};

/**
 * Removes a row. The last one stays, because new rows are copied from it.
 * @param {Element} row
 * @returns {void}
 */
const removeRow = (row) => {
  const neighbor = row.nextElementSibling ?? row.previousElementSibling;
  if (!neighbor) return;
  row.remove();
  neighbor.querySelector("input")?.focus();
};

/**
 * Fills fields of the form, and moves the focus to the first one that has changed. The button that asked for it is
 * about to disappear.
 * @param {Page} page
 * @param {Record<string, string>} values By the fields' names.
 * @returns {void}
 */
const setFields = (page, values) => {
  const fields = /** @type {NodeListOf<HTMLInputElement>} */ (page.result.querySelectorAll(".settings [name]"));
  const changed = [...fields].filter((field) => field.name in values && field.value !== values[field.name]);
  for (const field of changed) field.value = values[field.name] ?? "";
  changed[0]?.focus();
  sendForm(page);
};

/**
 * Handles a button of the form, or one that leads into it.
 * @param {Page} page
 * @param {Element} button
 * @returns {void}
 */
const handleFormButton = (page, button) => {
  const list = button.closest("[data-rows]");
  const row = button.closest("tr");
  switch (button.getAttribute("data-form")) {
    case "add-row":
      if (list) addRow(list);
      break;
    case "remove-row":
      if (row) removeRow(row);
      sendForm(page);
      break;
    case "place-pd":
      page.result.querySelector(".describe details")?.setAttribute("open", "");
      /** @type {HTMLElement | null} */ (page.result.querySelector("[name=place]"))?.focus();
      break;
    case "set":
      setFields(page, JSON.parse(button.getAttribute("data-values") ?? "{}"));
      break;
  }
};

/**
 * Makes the form and the table's buttons work, whenever the result has them.
 * @param {Page} page
 * @returns {void}
 */
export const connectTopology = (page) => {
  page.result.addEventListener("input", ({ target }) => {
    if (target instanceof HTMLInputElement && target.id === "keep-names") keepsNames = target.checked;
    else if (target instanceof Element && target.closest(".describe")) sendForm(page);
  });
  page.result.addEventListener("submit", (event) => event.preventDefault());
  page.result.addEventListener("click", ({ target }) => {
    const button = target instanceof Element ? target.closest("[data-try], [data-form]") : null;
    if (!button) return;
    if (!button.hasAttribute("data-try")) return handleFormButton(page, button);
    const output = button.closest(".survival, .actions")?.querySelector("output");
    page.send("failure", { failure: button.getAttribute("data-try") }, output);
  });
};
