// Reads files and plans beside the page, which stays quick meanwhile. Whatever it is sent stays here.
import init, { Planner } from "./planner.js";

// A sample is the files from one time, each with its name, its bytes and the kinds of PD's answers in it.
let samples = { current: [], earlier: [] };
let planner;
let turn = Promise.resolve();

// Fetched at once: an operator may disconnect before choosing files.
const loaded = init({ module_or_path: new URL("./planner_bg.wasm", import.meta.url) });
loaded.then(() => "ready", () => "notLoaded").then((task) => self.postMessage({ task }));

// Of a file that says nothing of the cluster, this much is kept: it names its kind.
const HEAD = 65536;

const pdAnswersIn = (files) => files.reduce((kinds, file) => kinds | file.pdAnswers, 0);

const readAll = (reader, files) => {
  for (const { name, bytes } of files) reader.read(name, bytes);
  return reader;
};

// Makes `next`, which has read the `current` files, the planner of the page.
const usePlanner = (next, current, earlier, lang) => {
  if (earlier.length > 0) {
    const before = readAll(new Planner(lang), earlier);
    before.finish();
    next.compare_with(before);
    before.free();
  }
  next.finish();
  planner?.free();
  [planner, samples] = [next, { current, earlier }];
};

const take = async (added, again, lang) => {
  const next = new Planner(lang);
  const dropped = [];
  // A file may be gone or changed when the next one comes, so its bytes are kept.
  for (const file of added) {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const isUsed = next.read(file.name, bytes);
    dropped.push({ name: file.name, bytes: isUsed ? bytes : bytes.slice(0, HEAD), pdAnswers: next.take_pd_answers() });
  }
  if (again) return usePlanner(next, dropped, [], lang);
  // A second answer of one kind is from another time, so it begins a new sample.
  if (pdAnswersIn(dropped) & pdAnswersIn(samples.current)) return usePlanner(next, dropped, samples.current, lang);

  // What was saved again replaces what it was before.
  const isOutdated = (file) => added.some(({ name }) => name === file.name);
  const kept = samples.current.filter((file) => !isOutdated(file));
  // Of several topologies, the one that is read last counts. That has to be the new one.
  if (next.has_read_topology() && kept.length > 0) {
    next.free();
    const all = [...kept, ...dropped];
    return usePlanner(readAll(new Planner(lang), all), all, samples.earlier, lang);
  }
  usePlanner(readAll(next, kept), [...dropped, ...kept], samples.earlier, lang);
};

// Removes one file of a sample, or without an index all of them. The earlier sample replaces an empty current one.
const remove = ({ sample, index }, lang) => {
  const left = { ...samples, [sample]: index === undefined ? [] : samples[sample].filter((_, other) => other !== Number(index)) };
  const [current, earlier] = left.current.length > 0 ? [left.current, left.earlier] : [left.earlier, []];
  usePlanner(readAll(new Planner(lang), current), current, earlier, lang);
};

const carryOut = async ({ task, lang, added, again, removed, failed, cure, describes, form, failure, keepsNames }) => {
  await loaded;
  if (added) await take(added, again, lang);
  if (removed) remove(removed, lang);
  if (removed && samples.current.length === 0) return "";
  planner ??= new Planner(lang);
  if (describes) planner.describe_cluster();
  if (form !== undefined) planner.set_form(form);
  planner.set_keeps_names(Boolean(keepsNames));
  if (task === "form") return planner.html();
  if (task === "advice") return planner.html_with_advice();
  if (task === "failure") return planner.failure_run(failure);
  // A drill brings its own fault.
  if (task === "drill") return planner.failure_run("");
  planner.set_now(Date.now());
  if (failed !== undefined) planner.set_failed(failed);
  if (task === "cure") return planner.cure(cure);
  return { html: () => planner.html(), live: () => planner.live(), ticket: () => planner.ticket() }[task]();
};

// What the page saves for a reload, if the answer to this request is a whole page about a topology.
const planToSave = ({ task, form }) => {
  if (task !== "html" || !planner?.is_about_topology()) return undefined;
  return { files: samples.current.map(({ name, bytes }) => ({ name, bytes: [...bytes] })), form };
};

// One after the other: each may change what the next one finds.
self.onmessage = ({ data }) => {
  const { id, task } = data;
  turn = turn
    .then(() => carryOut(data))
    .then((text) => self.postMessage({ id, task, text, plan: planToSave(data) }))
    .catch((error) => self.postMessage({ id, task: "error", text: String(error) }));
};
