// How a step gets from one phase to the next, and what the simulation is asked to do for that.
// Each function changes the new state that update.js is making, and adds to its effects.
import { canPlay, isInPlay, stepNumber } from "./state.js";
/** @import { Effect, PlayEvent, Timer } from "./events.js" */
/** @import { State } from "./state.js" */

/** How long a step shows the state before it, if the reader has not just seen that state. */
const LEAD_IN_MS = 1_000;
/** A step that cannot begin within this time shows its result instead, and stays there. */
const MAX_LOADING_MS = 3_000;
/** How long to wait for the simulation if the reader has asked for it, by Replay or by taking over. */
const PATIENCE_MS = 10_000;

/**
 * The step at whose end the simulation has to stand: the shown one, or the one before it if the
 * shown one is about to play.
 * @type {(state: State) => number}
 */
const neededStep = (state) => stepNumber(state) - (state.phase.name === "loading" ? 1 : 0);

/** @type {(state: State, effects: Effect[]) => void} */
export const loadSimulation = (state, effects) => {
  if (state.simulation.status !== "absent") return;
  const step = neededStep(state);
  state.simulation = { ...state.simulation, status: "starting", step };
  effects.push({ type: "load", step });
};

/**
 * Ends a play or a takeover, so that the step's static picture is shown.
 * @type {(state: State, effects: Effect[]) => void}
 */
export const showResult = (state, effects) => {
  if (state.phase.name === "playing" && state.simulation.status === "busy") effects.push({ type: "end-play" });
  state.phase = { name: "shown" };
};

/** @type {(state: State, effects: Effect[], wait: { isLeadIn: boolean, maxMs: number }) => void} */
const beginLoading = (state, effects, { isLeadIn, maxMs }) => {
  state.phase = { name: "loading", isLeadIn };
  if (isLeadIn) effects.push({ type: "start-timer", timer: "lead-in", ms: LEAD_IN_MS });
  effects.push({ type: "start-timer", timer: "deadline", ms: maxMs });
  loadSimulation(state, effects);
};

/**
 * Plays the step at which the reader has just arrived from the one before, if that is possible.
 * @type {(state: State, effects: Effect[]) => void}
 */
export const playOnArrival = (state, effects) => {
  if (!canPlay(state) || state.simulation.isMissing) return;
  beginLoading(state, effects, { isLeadIn: stepNumber(state) === 1, maxMs: MAX_LOADING_MS });
};

/**
 * Gives a simulation that is ready its next task. A busy one is left alone until it has answered.
 * @type {(state: State, effects: Effect[]) => void}
 */
export const directSimulation = (state, effects) => {
  const { phase, simulation } = state;
  if (simulation.status !== "ready" || (phase.name === "live" && phase.status === "running")) return;

  const step = neededStep(state);
  if (simulation.step !== step) {
    state.simulation = { ...simulation, status: "busy", step };
    effects.push({ type: "seek", step });
  } else if (phase.name === "loading" && !phase.isLeadIn) {
    state.phase = { name: "playing", progress: null };
    state.simulation = { ...simulation, status: "busy", step: step + 1 };
    effects.push({ type: "play", step: step + 1 });
  } else if (phase.name === "live") {
    state.phase = { ...phase, status: "running", touched: [] };
    state.simulation = { ...simulation, step: null };
    effects.push({ type: "hand-over", touched: phase.touched });
  }
};

/** @type {(state: State, effects: Effect[], part: string | null) => void} */
const takeOver = (state, effects, part) => {
  const { phase } = state;
  if (phase.name === "live" && phase.status === "running") return;
  const touched = new Set(phase.name === "live" ? phase.touched : []);
  if (part !== null) touched.add(part);
  const isNewWait = phase.name !== "live" || state.simulation.status === "absent";
  if (isNewWait) effects.push({ type: "start-timer", timer: "patience", ms: PATIENCE_MS });

  showResult(state, effects);
  const status = state.simulation.status === "failed" ? "overdue" : "awaited";
  state.phase = { name: "live", status, touched: [...touched], narration: null };
  loadSimulation(state, effects);
};

/**
 * No timer is ever cancelled. It has no effect once its phase has ended.
 * @type {(state: State, timer: Timer) => void}
 */
const handleTimeout = (state, timer) => {
  const { phase, simulation } = state;
  if (timer === "lead-in" && phase.name === "loading") {
    state.phase = { ...phase, isLeadIn: false };
  } else if (timer === "deadline" && phase.name === "loading") {
    state.phase = { name: "shown" };
    if (simulation.status === "starting") state.simulation = { ...simulation, isMissing: true };
  } else if (timer === "patience" && phase.name === "live" && phase.status === "awaited") {
    state.phase = { ...phase, status: "overdue" };
  }
};

/** @type {(state: State, status: "failed" | "absent") => void} */
const giveUpSimulation = (state, status) => {
  const { phase } = state;
  state.simulation = { ...state.simulation, status, isMissing: true };
  state.phase = phase.name === "live" ? { ...phase, status: "overdue" } : { name: "shown" };
};

/** @type {(state: State, effects: Effect[], event: PlayEvent) => void} */
export const handlePlayEvent = (state, effects, event) => {
  const { phase, simulation } = state;
  switch (event.type) {
    case "prepare":
      return loadSimulation(state, effects);
    case "replay":
      if (phase.name === "shown" && canPlay(state)) beginLoading(state, effects, { isLeadIn: true, maxMs: PATIENCE_MS });
      return;
    case "skip":
      if (isInPlay(state)) showResult(state, effects);
      return;
    case "take-over":
      return takeOver(state, effects, event.touched);
    case "hand-back":
      if (phase.name === "live") showResult(state, effects);
      return;
    case "timeout":
      return handleTimeout(state, event.timer);
    case "simulation-loaded":
      // This can follow a failure, because the frame then offers to load again.
      state.simulation = { ...simulation, status: "busy", isMissing: false };
      return;
    case "simulation-ready":
      state.simulation = { ...simulation, status: "ready" };
      if (phase.name === "playing") showResult(state, effects);
      return;
    case "simulation-failed":
      return giveUpSimulation(state, "failed");
    case "simulation-lost":
      return giveUpSimulation(state, "absent");
    case "progress":
      // The reader may have skipped the step while this message was under way.
      if (phase.name === "playing") state.phase = { ...phase, progress: { share: event.share, line: event.line } };
      return;
    case "narration":
      if (phase.name === "live") state.phase = { ...phase, narration: event.texts };
      return;
  }
};
