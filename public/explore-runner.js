// Starts and ends the worker of each task of crates/page-model/src/runs/workers.rs, and hands its reports to the page.

/** The page draws once for all reports of so many milliseconds. */
const BATCH_MS = 90;

/** @type {Map<string, () => void>} The function that ends each task that is under way. */
const stops = new Map();

/** @param {string} task */
export function stopExploring(task) {
  stops.get(task)?.();
  stops.delete(task);
}

/**
 * @param {string} task `releases` or `search`.
 * @param {string} run A run file.
 * @param {(batch: string) => void} report Gets reports that are separated by form feeds.
 */
export function startExploring(task, run, report) {
  stopExploring(task);
  /** @type {Worker | undefined} */
  let worker;
  /** @type {string[]} */
  const waiting = [];
  const timer = setInterval(() => {
    if (!worker) clearInterval(timer);
    if (waiting.length > 0) report(waiting.splice(0).join("\f"));
  }, BATCH_MS);
  stops.set(task, () => {
    clearInterval(timer);
    worker?.terminate();
  });

  /** @param {string} text */
  const receive = (text) => {
    waiting.push(text);
    if (!["compared", "found", "nothing", "failed"].includes(text.split("\n", 1)[0])) return;
    worker?.terminate();
    worker = undefined;
  };

  try {
    worker = new Worker(new URL("./explore-worker.js", import.meta.url), { type: "module" });
    worker.onmessage = ({ data }) => receive(data);
    worker.onerror = () => receive("failed");
    const wasm = new URL("./regionscope_bg.wasm", import.meta.url).href;
    worker.postMessage({ wasm, library: new URL("./library.txt", import.meta.url).href, task, run });
  } catch {
    receive("failed");
  }
}
