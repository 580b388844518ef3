// The page "Check your cluster": takes files, and shows what the worker makes of them.
import { download } from "./download.js";
import { keepOffline } from "./offline.js";
import { requestForSavedPlan, savePlan } from "./plan-session.js";
import { connectTopology, restoreChoices, shouldKeepNames, showFormAnswer } from "./plan-topology.js";

const page = document.querySelector(".plan");
const [status, result, fileControls] = ["[role=status]", ".result", ".drop"].map((one) => page.querySelector(one));
const { lang } = document.documentElement;
const root = new URL(page.dataset.root || ".", location);
let worker;
// The number of the last request, and of the last one for a plan: earlier answers are outdated.
let [sent, planned] = [0, 0];
// The example makes room for a cluster of one's own.
let isExample = false;
// New files scroll the page up to the verdict. Switching a store on or off keeps the scroll position.
let hasNewFiles = false;
// The stores that are switched off, once the reader has changed that.
let failed;
// The position of the button that has removed a file. The one that takes its place gets the focus.
let removedFrom;
// Pastes are numbered, so that the list of files and the report can tell them apart.
let pasteCount = 0;
// Where it is said what came of the last click: beside its button, if there is a place.
let said = status;

/** @returns {void} */
const startWorker = () => {
  try {
    worker = new Worker(new URL("./plan-worker.js", import.meta.url), { type: "module" });
  } catch {
    said.textContent = page.dataset.noWorker;
    return;
  }
  worker.onmessage = ({ data }) => {
    if (data.task !== "html" || data.id === planned) answer[data.task](data.text, data.plan);
  };
  worker.onerror = (event) => (event.message ? answer.error(event.message) : answer.notLoaded());
};
const hasWasm = typeof WebAssembly !== "undefined";
if (hasWasm) startWorker();
else status.textContent = page.dataset.noWasm;
const send = (task, more = {}) => {
  if (!hasWasm) return answer.error(page.dataset.noWasm);
  if (!worker) startWorker();
  if (!worker) return;
  sent += 1;
  if (task === "html") planned = sent;
  worker.postMessage({ id: sent, task, lang, keepsNames: shouldKeepNames(), ...more });
};
/** @type {import("./plan-topology.js").Page} */
const topologyPage = {
  result,
  send(task, details, answerAt) {
    said = answerAt ?? status;
    send(task, details);
  },
};
connectTopology(topologyPage);
const copy = async (text) => {
  try {
    // Over plain HTTP there is no clipboard.
    await navigator.clipboard.writeText(text);
    said.textContent = page.dataset.copied;
  } catch {
    said.textContent = page.dataset.notCopied;
  }
};
/**
 * Opens a run in another page, which finds it in the storage of its tab. That of a new tab is a copy of this one's.
 * @param {string} text The run file; empty if there is none.
 * @param {URL} address
 * @returns {void}
 */
const openRun = (text, address) => {
  if (!text) return answer.error(page.dataset.live);
  try {
    sessionStorage.setItem("regionscope.open", text);
  } catch (error) {
    return answer.error(error);
  }
  if (open(address)) sessionStorage.removeItem("regionscope.open");
  else location.assign(address);
};
/**
 * Reads the files of an example in place of all others.
 * @param {Record<string, URL>} files Their addresses by name.
 * @returns {Promise<void>}
 */
const showExample = async (files) => {
  const fetched = Object.entries(files).map(async ([name, address]) => new File([await download(address)], name));
  await Promise.all(fetched).then((all) => add(all, true), () => answer.error(page.dataset.notLoaded));
};
const answer = {
  ready() {
    keepOffline([location.href]).catch(() => {});
  },
  // The next request starts a new worker.
  notLoaded() {
    worker.onmessage = null;
    worker.terminate();
    worker = undefined;
    answer.error(page.dataset.notLoaded);
  },
  html(text, plan) {
    savePlan(plan);
    const focused = document.activeElement?.getAttribute("data-target");
    result.innerHTML = text;
    // Without files there is no report, and the page is as it began.
    if (text) result.querySelector(".report-input").append(fileControls);
    else page.querySelector(".ask pre").after(fileControls);
    restoreChoices(topologyPage);
    said = status;
    page.classList.toggle("planned", text !== "");
    status.textContent = "";
    if (removedFrom !== undefined) {
      const buttons = [...result.querySelectorAll("[data-do=remove]")];
      (buttons[removedFrom] ?? buttons.at(-1) ?? fileControls.querySelector("input")).focus();
      removedFrom = undefined;
    }
    // Of the picture's two sizes, only the visible one takes the focus.
    for (const control of result.querySelectorAll(`[data-target="${focused}"]`)) control.focus();
    if (hasNewFiles) {
      result.focus({ preventScroll: true });
      scrollTo({ top: 0, behavior: "instant" });
    }
    hasNewFiles = false;
  },
  live: (text) => openRun(text, new URL("lab/", root)),
  cure: (text) => openRun(text, new URL("playground.html", location)),
  failure: (text) => openRun(text, new URL("playground.html", location)),
  drill: (text) => openRun(text, new URL("course/index.html", location)),
  form: (text) => showFormAnswer(topologyPage, text),
  advice: (text) => showFormAnswer(topologyPage, text),
  ticket: copy,
  error(error) {
    removedFrom = undefined;
    said.textContent = String(error);
  },
};
const add = (files, example = false) => {
  const added = [...files];
  if (added.length === 0) return;
  const again = example || isExample;
  isExample = example;
  hasNewFiles = true;
  failed = undefined;
  said = status;
  said.textContent = page.dataset.working;
  send("html", { added, again });
};
/**
 * Removes the file, or the sample, that a button of the list of files names.
 * @param {HTMLElement} button
 * @returns {void}
 */
const remove = (button) => {
  // The list is outdated until the answer comes.
  if (removedFrom !== undefined) return;
  removedFrom = [...result.querySelectorAll("[data-do=remove]")].indexOf(button);
  failed = undefined;
  send("html", { removed: { sample: button.dataset.sample, index: button.dataset.index } });
};

const savedRequest = requestForSavedPlan();
if (savedRequest) send("html", savedRequest);

page.addEventListener("change", ({ target }) => {
  if (target.type === "file") {
    add(target.files);
    target.value = "";
  }
});
/**
 * The stores of a switch in the picture.
 * @param {Element} control
 * @returns {string[]}
 */
const storesOf = (control) => control.getAttribute("data-target").split(":")[1].split(",");
/**
 * Plans again with the stores of a switch failed, or running.
 * @param {Element} control
 * @returns {void}
 */
const flip = (control) => {
  failed ??= new Set([...result.querySelectorAll("[role=switch][aria-checked=false]")].flatMap(storesOf));
  for (const store of storesOf(control)) {
    if (control.getAttribute("aria-checked") === "true") failed.add(store);
    else failed.delete(store);
  }
  send("html", { failed: [...failed].join() });
};
result.addEventListener("keydown", (event) => {
  if (!event.target.matches("[role=switch]") || ![" ", "Enter"].includes(event.key)) return;
  event.preventDefault();
  flip(event.target);
});
page.addEventListener("click", ({ target }) => {
  const control = target.closest("[role=switch]");
  if (control) flip(control);
  // A link may lead into a finding that is folded.
  const linked = target.closest(".result a[href^='#']")?.hash.slice(1);
  document.getElementById(linked ?? "")?.closest("details")?.setAttribute("open", "");
  const button = target.closest("[data-do]");
  if (!button) return;
  const { do: task, cure } = button.dataset;
  said.textContent = "";
  said = button.parentElement.querySelector("output") ?? status;
  if (task === "live" || task === "ticket" || task === "cure" || task === "drill") send(task, { cure });
  if (task === "remove") remove(button);
  if (task === "describe") {
    hasNewFiles = true;
    send("html", { describes: true });
  }
  if (task === "copy") copy(button.parentElement.querySelector("pre").textContent);
  if (task === "example") showExample({ "example.txt": new URL("./plan-example.txt", import.meta.url) });
  if (task === "inside") {
    showExample({
      "example.txt": new URL("./plan-18440.txt", import.meta.url),
      "tikv.log": new URL("./plan-18440-log.txt", import.meta.url),
    });
  }
});
addEventListener("dragover", (event) => event.preventDefault());
// A folder stands for all files in it, and in its folders.
const filesIn = async (entry) => {
  const ask = (one, method) => new Promise((found, failed) => one[method](found, failed));
  if (entry.isFile) return [new File([await ask(entry, "file")], entry.fullPath.slice(1))];
  const [reader, found] = [entry.createReader(), []];
  // The browser lists some at a time.
  for (let some; (some = await ask(reader, "readEntries")).length; ) found.push(...some);
  return (await Promise.all(found.map(filesIn))).flat();
};
addEventListener("drop", (event) => {
  event.preventDefault();
  const entries = [...event.dataTransfer.items].map((item) => item.webkitGetAsEntry()).filter(Boolean);
  Promise.all(entries.map(filesIn)).then((files) => add(files.flat()), answer.error);
});
/**
 * A name that no listed file has: `pasted text`, `pasted text 2`, and so on.
 * @returns {string}
 */
const nameOfNextPaste = () => {
  const listed = [...result.querySelectorAll(".file-list li")].map((item) => item.firstChild.textContent);
  for (;;) {
    pasteCount += 1;
    const name = pasteCount === 1 ? "pasted text" : `pasted text ${pasteCount}`;
    if (!listed.includes(name)) return name;
  }
};
addEventListener("paste", ({ clipboardData, target }) => {
  // What is pasted into a field of the form is no file.
  if (target.closest?.(".describe input")) return;
  const text = clipboardData.getData("text");
  add(clipboardData.files.length ? clipboardData.files : text ? [new File([text], nameOfNextPaste())] : []);
});
