// Reads files and plans beside the page, which stays quick meanwhile. Whatever it is sent stays here.
import init, { Planner } from "./planner.js";

let files = [];
let planner;
let turn = Promise.resolve();

// Fetched at once: an operator may disconnect before choosing files.
const loaded = init({ module_or_path: new URL("./planner_bg.wasm", import.meta.url) });
loaded.then(() => "ready", () => "notLoaded").then((task) => self.postMessage({ task }));

// Of a file that says nothing of the cluster, this much is kept: it names its kind.
const HEAD = 65536;

const take = async (added, again, lang) => {
  // What was saved again replaces what it was before. Pastes have no names of their own.
  const isOutdated = (file) => file.name !== "paste" && added.some(({ name }) => name === file.name);
  const kept = again ? [] : files.filter((file) => !isOutdated(file));
  const next = new Planner(lang);
  for (const { name, bytes } of kept) next.read(name, bytes);
  // A file may be gone or changed when the next one comes, so its bytes are kept.
  for (const file of added) {
    const bytes = new Uint8Array(await file.arrayBuffer());
    kept.push({ name: file.name, bytes: next.read(file.name, bytes) ? bytes : bytes.slice(0, HEAD) });
  }
  next.finish();
  planner?.free();
  [planner, files] = [next, kept];
};

const carryOut = async ({ task, lang, added, again, failed, cure, describes, form, failure, keepsNames }) => {
  await loaded;
  if (added) await take(added, again, lang);
  planner ??= new Planner(lang);
  if (describes) planner.describe_cluster();
  if (form !== undefined) planner.set_form(form);
  planner.set_keeps_names(Boolean(keepsNames));
  if (task === "form") return planner.html();
  if (task === "failure") return planner.failure_run(failure);
  planner.set_now(Date.now());
  if (failed !== undefined) planner.set_failed(failed);
  if (task === "cure") return planner.cure(cure);
  return { html: () => planner.html(), live: () => planner.live(), ticket: () => planner.ticket() }[task]();
};

// One after the other: each may change what the next one finds.
self.onmessage = ({ data }) => {
  const { id, task } = data;
  turn = turn
    .then(() => carryOut(data))
    .then((text) => self.postMessage({ id, task, text }))
    .catch((error) => self.postMessage({ id, task: "error", text: String(error) }));
};
