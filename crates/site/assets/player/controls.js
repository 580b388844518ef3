// The bar of a story's buttons, and the status that tells a screen reader where they have led.
import { closestToTarget, findAll, findOne, isFramed, reflect, setText, shownStep } from "./page.js";
import { atStep } from "./position.js";
import { linesOfPart } from "./procedure.js";
import { canGoBack, canPlay, isAtPublishedStep, isInPlay, slidesOf, stepIndex, stepNumber, wayOn, wayOnLabel } from "./state.js";
/** @import { Dispatch } from "./events.js" */
/** @import { Page } from "./page.js" */
/** @import { State } from "./state.js" */

/**
 * Such as "3 / 5", or "3 / 5 (1/2)" for a part of a step.
 * @type {(state: State) => string}
 */
const countText = (state) => {
  const { position, outline, layout } = state;
  const { partCount } = slidesOf(state);
  const count = `${stepNumber(state)} / ${outline.stepCount}`;
  return position.slide === "step" && partCount > 1 && !layout.isNotes ? `${count} (${position.part + 1}/${partCount})` : count;
};

/**
 * The action that leads to the next slide, if that slide names one, as those of the introduction do.
 * @type {(page: Page, state: State) => string | undefined}
 */
const nextAction = ({ steps, closingSlides }, state) => {
  const way = wayOn(state);
  if (way?.kind !== "move" || way.to.slide === "dial") return undefined;
  return (way.to.slide === "step" ? steps[way.to.step - 1] : closingSlides[way.to.index]).dataset.action;
};

/** @type {(page: Page, state: State) => void} */
export const showControls = (page, state) => {
  const { controls } = page;
  // At the story's end, the filled button keeps its place and the focus.
  const go = findOne(controls, ".go", HTMLElement);
  setText(go, nextAction(page, state) ?? go.dataset[wayOnLabel(state)] ?? "");
  reflect(go, "aria-disabled", wayOn(state) ? null : "true");
  findOne(controls, ".back", HTMLButtonElement).disabled = !canGoBack(state);
  reflect(findOne(controls, ".replay", HTMLElement), "aria-disabled", canPlay(state) && !isInPlay(state) ? null : "true");

  const step = stepNumber(state);
  findAll(controls, "li a").forEach((dash, index) => {
    dash.parentElement?.classList.toggle("past", index + 1 < step);
    reflect(dash, "aria-current", index + 1 === step ? "step" : null);
  });
  const count = findOne(controls, ".step-count", HTMLElement);
  setText(count, step === 0 ? (count.dataset.all ?? "") : countText(state));
};

/** @type {(page: Page, state: State, status: HTMLElement) => (string | null | undefined)[]} */
const sentencesToAnnounce = (page, state, status) => {
  const { position } = state;
  // A slider that has the focus says its value by itself.
  if (position.slide === "dial") return document.activeElement === page.slider ? [] : [page.slider?.ariaValueText];
  if (position.slide === "closing") return page.closingSlides[position.index].innerText.split("\n");
  if (!isAtPublishedStep(state)) return [];

  // Like the screen, a screen reader gets a step's result only after its play.
  if (isInPlay(state)) return [findAll(page.controls, "li a")[stepIndex(state)].ariaLabel, status.dataset.inPlay];
  if (position.part > 0 && !state.layout.isNotes) return [countText(state), ...linesOfPart(state).map((line) => line.textContent)];
  const step = shownStep(page, state);
  return [...findAll(step, "h2, .say").map((text) => text.textContent), step.querySelector(".picture")?.getAttribute("aria-label")];
};

/** @type {(page: Page, state: State) => void} */
export const announceSlide = (page, state) => {
  // The live cluster has a status of its own.
  if (state.phase.name === "live") return;
  const status = findOne(page.story, ":scope > [role=status]", HTMLElement);
  const sentences = sentencesToAnnounce(page, state, status).filter(Boolean);
  // A heading gets a full stop, so that a screen reader pauses after it.
  setText(status, sentences.map((sentence) => sentence?.replace(/[^.?!。？！]$/, "$&.")).join(" "));
};

/** @type {(page: Page, dispatch: Dispatch) => void} */
export const listenToControls = ({ story, controls, ending, signal }, dispatch) => {
  const fullScreenButton = findOne(controls, ".stage", HTMLElement);
  fullScreenButton.hidden = !document.fullscreenEnabled;
  fullScreenButton.addEventListener("click", () => (document.fullscreenElement ? document.exitFullscreen() : story.requestFullscreen()));

  /** @type {(event: Event) => void} */
  const handleClick = (event) => {
    if (closestToTarget(event, ".steps .go, .story > .start")) dispatch({ type: "forward" });
    if (closestToTarget(event, ".steps .back")) dispatch({ type: "back" });
    if (closestToTarget(event, ".steps .replay")) dispatch({ type: "replay" });
    if (closestToTarget(event, ".steps")) dispatch({ type: "prepare" });
  };
  story.addEventListener("click", handleClick, { signal });

  // In a frame, following the link of a dash or a term would scroll the page around it.
  if (!isFramed) return;
  /** @type {(link: HTMLElement, step: number) => void} */
  const leadToStep = (link, step) => {
    link.addEventListener("click", (event) => {
      event.preventDefault();
      dispatch({ type: "go-to", position: atStep(step) });
    });
  };
  findAll(controls, "li a").forEach((dash, index) => leadToStep(dash, index + 1));
  for (const term of findAll(ending, "a[data-step]")) leadToStep(term, Number(term.dataset.step));
};
