// The page "Check your cluster": takes files, and shows what the worker makes of them.
import { keepOffline } from "./offline.js";

const page = document.querySelector(".plan");
const [status, result] = ["[role=status]", ".result"].map((one) => page.querySelector(one));
const { lang } = document.documentElement;
const root = new URL(page.dataset.root || ".", location);
let worker;
// The number of the last request, and of the last one for a plan: earlier answers are outdated.
let [sent, planned] = [0, 0];
// The example makes room for a cluster of one's own.
let isExample = false;
// The stores that are ticked as failed, once the reader has changed that.
let failed;
// Where it is said what came of the last click: beside its button, if there is a place.
let said = status;

/** @returns {void} */
const startWorker = () => {
  worker = new Worker(new URL("./plan-worker.js", import.meta.url), { type: "module" });
  worker.onmessage = ({ data }) => {
    if (data.task !== "html" || data.id === planned) answer[data.task](data.text);
  };
  worker.onerror = (event) => (event.message ? answer.error(event.message) : answer.notLoaded());
};
const hasWasm = typeof WebAssembly !== "undefined";
if (hasWasm) startWorker();
else status.textContent = page.dataset.noWasm;
const send = (task, more = {}) => {
  if (!hasWasm) return answer.error(page.dataset.noWasm);
  if (!worker) startWorker();
  sent += 1;
  if (task === "html") planned = sent;
  worker.postMessage({ id: sent, task, lang, ...more });
};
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
  const fetched = Object.entries(files).map(async ([name, address]) => {
    const response = await fetch(address);
    if (!response.ok) throw new Error(response.statusText);
    return new File([await response.blob()], name);
  });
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
  html(text) {
    const focused = document.activeElement?.id;
    result.innerHTML = text;
    said = status;
    page.classList.add("planned");
    status.textContent = "";
    if (focused) document.getElementById(focused)?.focus();
  },
  live: (text) => openRun(text, new URL("lab/", root)),
  cure: (text) => openRun(text, new URL("playground.html", location)),
  ticket: copy,
  error(error) {
    said.textContent = String(error);
  },
};
const add = (files, example = false) => {
  const added = [...files];
  if (added.length === 0) return;
  const again = example || isExample;
  isExample = example;
  if (again) failed = undefined;
  said = status;
  said.textContent = page.dataset.working;
  send("html", { added, again, failed: failed && [...failed].join() });
};

page.addEventListener("change", ({ target }) => {
  if (target.type === "file") {
    add(target.files);
    target.value = "";
  }
  if (target.name !== "failed") return;
  failed ??= new Set([...result.querySelectorAll("[name=failed][checked]")].map((box) => box.value));
  if (target.checked) failed.add(target.value);
  else failed.delete(target.value);
  send("html", { failed: [...failed].join() });
});
page.addEventListener("click", ({ target }) => {
  // A link may lead into a finding that is folded.
  const linked = target.closest(".result a[href^='#']")?.hash.slice(1);
  document.getElementById(linked ?? "")?.closest("details")?.setAttribute("open", "");
  const button = target.closest("[data-do]");
  if (!button) return;
  const { do: task, cure } = button.dataset;
  said.textContent = "";
  said = button.parentElement.querySelector("output") ?? status;
  if (task === "live" || task === "ticket" || task === "cure") send(task, { cure });
  if (task === "copy") copy(button.parentElement.querySelector("pre").textContent);
  if (task === "example") showExample({ "example.txt": new URL("./plan-example.txt", import.meta.url) });
  if (task === "inside") {
    showExample({
      "example.txt": new URL("./plan-18440.txt", import.meta.url),
      "tikv.log": new URL("./plan-18440-log.txt", import.meta.url),
    });
  }
});
// Two tables side by side name the same tables: each row is as high as the one beside it.
const align = () => {
  const halves = [...result.querySelectorAll(".summary tbody")].map((body) => [...body.rows]);
  for (const row of halves.flat()) row.style.height = "";
  if (halves.length < 2 || halves[0][0]?.offsetTop !== halves[1][0]?.offsetTop) return;
  halves[0].forEach((row, at) => {
    const height = Math.max(row.offsetHeight, halves[1][at]?.offsetHeight ?? 0);
    for (const half of halves) if (half[at]) half[at].style.height = `${height}px`;
  });
};
new ResizeObserver(align).observe(result);
result.addEventListener(
  "toggle",
  ({ target }) => {
    const row = target.closest(".summary tr")?.sectionRowIndex;
    if (row === undefined) return;
    for (const names of result.querySelectorAll(`.summary tbody tr:nth-child(${row + 1}) details`)) names.open = target.open;
  },
  true,
);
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
addEventListener("paste", ({ clipboardData }) => {
  const text = clipboardData.getData("text");
  add(clipboardData.files.length ? clipboardData.files : text ? [new File([text], "paste")] : []);
});
