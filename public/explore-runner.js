// Starts and ends the workers of web/src/model/exploring.rs, and hands their reports to the page.

/** The page draws once for all reports of so many milliseconds. */
const BATCH_MS = 90;
/** More workers would hardly shorten a search, and each has a copy of the simulation. */
const MOST_WORKERS = 4;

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
  /** @type {Set<Worker>} */
  const workers = new Set();
  /** @type {string[]} */
  const waiting = [];
  const timer = setInterval(() => {
    if (workers.size === 0) clearInterval(timer);
    if (waiting.length > 0) report(waiting.splice(0).join("\f"));
  }, BATCH_MS);
  /** @param {Worker} worker */
  const end = (worker) => {
    worker.terminate();
    workers.delete(worker);
  };
  stops.set(task, () => {
    clearInterval(timer);
    workers.forEach(end);
  });

  /** @type {(worker: Worker, text: string) => void} */
  const receive = (worker, text) => {
    if (!workers.has(worker)) return;
    const [word] = text.split("\n", 1);
    // The first worker with a hit has the screen, and the cores, for itself.
    if (word === "shrinking") workers.forEach((other) => other !== worker && end(other));
    const isLast = ["compared", "found", "nothing", "failed"].includes(word);
    if (isLast) end(worker);
    if (!isLast || workers.size === 0) waiting.push(text);
  };

  const count = task === "search" ? Math.min(navigator.hardwareConcurrency || 1, MOST_WORKERS) : 1;
  const wasm = new URL("./regionscope_bg.wasm", import.meta.url).href;
  try {
    while (workers.size < count) {
      const worker = new Worker(new URL("./explore-worker.js", import.meta.url), { type: "module" });
      workers.add(worker);
      worker.onmessage = ({ data }) => receive(worker, data);
      worker.onerror = () => receive(worker, "failed");
      worker.postMessage({ wasm, task, run, seed: Math.floor(Math.random() * 1e6) });
    }
  } catch {
    if (workers.size === 0) waiting.push("failed");
  }
}
