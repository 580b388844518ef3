// Runs `--jq` filters one at a time in a worker, so that an endless one cannot freeze the page.

/** A download of jq that takes longer counts as failed. */
const DOWNLOAD_SECONDS = 60;
/** An idle worker is ended, since WebAssembly never returns the memory that a filter took. */
const IDLE_SECONDS = 60;

/** @type {Worker | undefined} */
let worker;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;
/** @type {Promise<unknown>} */
let queue = Promise.resolve();

/**
 * @param {string} json
 * @param {string} program The filter.
 * @returns {Promise<string | undefined>} jq's output or error; undefined if jq cannot be loaded.
 */
export function filterJson(json, program) {
  const result = queue.then(() => run(json, program)).catch(() => undefined);
  queue = result;
  return result;
}

/**
 * Replaces the worker's deadline.
 * @param {number} seconds
 * @param {() => void} action
 */
function setDeadline(seconds, action) {
  clearTimeout(timer);
  timer = setTimeout(action, seconds * 1000);
}

/** @type {typeof filterJson} */
const run = (json, program) =>
  new Promise((resolve) => {
    /** @param {string} [text] */
    const end = (text) => {
      clearTimeout(timer);
      worker?.terminate();
      worker = undefined;
      resolve(text);
    };
    worker ??= new Worker(new URL("./jq-worker.js", import.meta.url), { type: "module" });
    worker.onerror = () => end();
    worker.onmessage = ({ data: { kind, seconds, text } }) => {
      if (kind === "started") {
        setDeadline(seconds, () => end(text));
      } else if (kind === "done") {
        setDeadline(IDLE_SECONDS, () => end());
        resolve(text);
      } else {
        end(text);
      }
    };
    setDeadline(DOWNLOAD_SECONDS, () => end());
    worker.postMessage({ wasm: new URL("./jq_bg.wasm", import.meta.url).href, json, program });
  });
