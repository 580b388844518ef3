// Evaluates `--jq` filters for jq-runner.js, which ends this worker at the time limit.
import init, { filter, Limit, max_seconds, refusal } from "./jq.js";

/** @param {MessageEvent<{ wasm: string, json: string, program: string }>} event */
self.onmessage = async ({ data: { wasm, json, program } }) => {
  try {
    await init({ module_or_path: wasm });
  } catch {
    postMessage({ kind: "unavailable" });
    return;
  }
  // The module cannot be asked for these after a trap.
  const [time, depth, memory] = [Limit.Time, Limit.Depth, Limit.Memory].map((it) => refusal(it));
  postMessage({ kind: "started", seconds: max_seconds(), text: time });
  try {
    postMessage({ kind: "done", text: filter(json, program) });
  } catch (error) {
    // A failed allocation aborts with `unreachable`. A stack overflow has many names.
    postMessage({ kind: "trapped", text: /unreachable/i.test(String(error)) ? memory : depth });
  }
};
