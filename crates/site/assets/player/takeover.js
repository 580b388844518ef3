// The reader takes over the cluster of a step, with "Try it live" or by a click in the picture. The
// narrator then replaces the step's words, and the focus goes into the simulation's frame and back.
import { closestToTarget, findAll, findOne, setText, shownStep } from "./page.js";
import { focusSimulation, takeFocusFromSimulation } from "./simulation.js";
import { stepNumber } from "./state.js";
/** @import { Dispatch } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { State } from "./state.js" */

/** @type {{ lock(keys: string[]): Promise<void>, unlock(): void } | undefined} */
const keyboard = Reflect.get(navigator, "keyboard");

/** @type {HTMLElement | SVGElement | null} The control that gets the focus back after a takeover. */
let opener = null;
/** @type {Map<HTMLElement, Node[]>} The step's own words, while the narrator's stand in their place. */
const ownWords = new Map();

/** @type {(page: Page, state: State) => void} */
const showNarration = (page, state) => {
  const narration = state.phase.name === "live" ? state.phase.narration : null;
  if (!narration) {
    for (const [element, nodes] of ownWords) element.replaceChildren(...nodes);
    ownWords.clear();
    return;
  }
  findAll(shownStep(page, state), ".moment > :is(h2, .say)").forEach((element, index) => {
    if (!ownWords.has(element)) ownWords.set(element, [...element.childNodes]);
    element.textContent = narration[index];
  });
};

const returnFocus = () => {
  takeFocusFromSimulation();
  opener?.focus({ preventScroll: true });
};

/** @type {(state: State) => string | null} */
const liveStatus = ({ phase }) => (phase.name === "live" ? phase.status : null);

/** @type {(page: Page, state: State, before: State) => void} */
export const showTakeover = (page, state, before) => {
  const { liveBar } = page;
  const status = liveStatus(state);
  if (state.phase !== before.phase) showNarration(page, state);

  // Until the simulation runs, its frame has no button to return by.
  liveBar.hidden = status === null || status === "running";
  const isUnavailable = state.simulation.status === "absent" || state.simulation.status === "failed";
  if (!liveBar.hidden) setText(findOne(liveBar, "p", HTMLElement), liveBar.dataset[isUnavailable ? "unavailable" : "loading"] ?? "");

  if (status === liveStatus(before)) return;
  if (status === null) {
    keyboard?.unlock();
    returnFocus();
    return;
  }
  // Without the lock, Escape leaves full screen too. Not every browser grants it.
  if (document.fullscreenElement) keyboard?.lock(["Escape"]).catch(() => {});
  if (status !== "awaited") page.moments.scrollTo(0, 0);
  if (status === "running") focusSimulation();
};

/**
 * Whether the next step flips this switch. In the introduction, it then does what the filled button does.
 * @type {(page: Page, state: State, target: string | undefined) => boolean}
 */
const isNextAction = ({ steps }, state, target) => {
  const switches = steps[stepNumber(state)]?.dataset.switches?.split(" ") ?? [];
  return state.phase.name !== "live" && switches.some((other) => other === target);
};

/** @type {(page: Page, currentState: () => State, dispatch: Dispatch) => void} */
export const listenToTakeover = (page, currentState, dispatch) => {
  const { story, controls, liveBar, signal } = page;
  /** @type {(event: Event, selector: string) => void} */
  const takeOver = (event, selector) => {
    const control = closestToTarget(event, selector);
    if (!(control instanceof HTMLElement || control instanceof SVGElement)) return;
    event.preventDefault();
    if (isNextAction(page, currentState(), control.dataset.target)) {
      // The switch is hidden with its step, and the keyboard would lose its place.
      if (event instanceof KeyboardEvent) findOne(controls, ".go", HTMLElement).focus({ preventScroll: true });
      return dispatch({ type: "forward" });
    }
    if (currentState().phase.name !== "live") {
      // A clicked part of the picture gets no focus back, so that the arrow keys go on turning the pages.
      const isClickedPart = control instanceof SVGElement && event instanceof MouseEvent && event.detail > 0;
      opener = isClickedPart ? null : control;
      if (isClickedPart) control.blur();
    }
    const cluster = control.closest("[data-world]")?.getAttribute("data-world");
    dispatch({ type: "take-over", touched: control.dataset.target ? `${control.dataset.target}@${cluster}` : null });
  };
  story.addEventListener("click", (event) => takeOver(event, ".step [data-target], .to-live"), { signal });
  /** @type {(event: KeyboardEvent) => void} */
  const handleKey = (event) => {
    if (event.key === "Enter" || event.key === " ") takeOver(event, ".step [data-target]");
  };
  story.addEventListener("keydown", handleKey, { signal });
  findOne(liveBar, "button", HTMLElement).addEventListener("click", () => dispatch({ type: "hand-back" }));

  // A menu or a dialog that closes in the hidden frame moves the focus there, although the frame is
  // inert. A presentation remote would then reach nothing.
  const reclaimFocus = () => {
    if (currentState().phase.name !== "live" && takeFocusFromSimulation()) returnFocus();
  };
  addEventListener("blur", () => setTimeout(reclaimFocus), { signal });
  signal.addEventListener("abort", () => keyboard?.unlock());
};
