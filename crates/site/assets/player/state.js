// The state of a story's player, and what follows from it. update.js gives the next state.
import { atStep, dialOrder, nextPosition, previousPosition } from "./position.js";
/** @import { Position, Slides } from "./position.js" */

/**
 * What a story consists of. It never changes.
 * @typedef {object} Outline
 * @property {number} storyIndex Its place among the stories of its talk.
 * @property {number} storyCount
 * @property {number} stepCount
 * @property {boolean} isComparison Whether it compares releases. If so, step 0 is the cluster at the start, and not a title slide.
 * @property {{ valueCount: number, storyValue: number } | null} dial
 * @property {number} closingCount
 * @property {number} closingBeforeDial How many of the closing slides come before the dial.
 * @property {boolean} hasAddress Whether the last of the closing slides is the story's address, for an audience.
 * @property {boolean} hasSummary Whether it has causes, a fix or cures.
 * @property {boolean} hasTour Whether the tour follows its closing slide, as it does the introduction's.
 */

/**
 * Where a story is shown.
 * @typedef {object} Layout
 * @property {boolean} isEmbedded In a frame, or on the page that is made for frames.
 * @property {boolean} isFramed
 * @property {boolean} isInDeck In a frame of reveal.js.
 * @property {boolean} isSingleFile
 * @property {boolean} isNotes In the window of the speaker's notes.
 * @property {boolean} isOnStage In full screen, or as a single file that fills its window.
 * @property {boolean} hasMotion False if the reader prefers reduced motion.
 */

/**
 * What the shown step is doing.
 * - `shown`: its static picture and its sentence give its result.
 * - `loading`: it is to play, and the picture before it stays until the simulation is ready. During
 *   a lead-in, that picture stays in any case, because the reader has not just seen it.
 * - `playing`: the simulation plays it. `progress` comes with the first line of what is running.
 * - `live`: the reader has taken over. While the simulation is `awaited`, `touched` collects the
 *   parts of the picture that were clicked. If it is `overdue`, its frame is shown and says why.
 * @typedef {{ name: "shown" }
 *   | { name: "loading", isLeadIn: boolean }
 *   | { name: "playing", progress: { share: number, line: string } | null }
 *   | { name: "live", status: "awaited" | "overdue" | "running", touched: string[], narration: string[] | null }} Phase
 */

/**
 * The app in the frame that lies over the step's scene.
 * @typedef {object} Simulation
 * @property {"absent" | "starting" | "busy" | "ready" | "failed"} status `busy` until it has drawn
 *   what it was last asked for.
 * @property {number | null} step The step at whose end it stands or will stand. `null` once the
 *   reader has changed the cluster.
 * @property {boolean} isMissing Whether it has failed to load, or was too late for a step. Until it has
 *   loaded, each step shows its result at once.
 */

/**
 * The lab, in a dialog over the story.
 * @typedef {object} Lab
 * @property {string} address
 * @property {boolean} hasFailed Whether it could not be loaded.
 */

/**
 * @typedef {object} State
 * @property {Outline} outline
 * @property {Layout} layout
 * @property {number[]} partCounts For each step, the parts that its procedure needs in this layout.
 * @property {Position} position
 * @property {Phase} phase
 * @property {Simulation} simulation
 * @property {Lab | null} lab
 * @property {boolean} isBlack Whether the speaker has blanked the stage.
 * @property {number} dialValue Where the dial's slider stands, also while the dial is not the slide.
 * @property {number | null} side The release to show where only one fits, if one was chosen.
 * @property {boolean} isUnfolded Whether the reader has unfolded the sentence in a small frame.
 * @property {{ isPlaying: boolean, isCovered: boolean, partCount: number }} stage What the speaker's notes know of the
 *   stage. They show each step whole and at once, but their keys lead the stage through it.
 */

/** @type {(outline: Outline, layout: Layout, side: number | null) => State} */
export const initialState = (outline, layout, side) => ({
  outline,
  layout,
  partCounts: [],
  position: atStep(0),
  phase: { name: "shown" },
  simulation: { status: "absent", step: null, isMissing: false },
  lab: null,
  isBlack: false,
  dialValue: outline.dial?.storyValue ?? 0,
  side,
  isUnfolded: false,
  stage: { isPlaying: false, isCovered: false, partCount: 1 },
});

/**
 * The number of the shown step. The dial and the closing slides lie over the last one.
 * @type {(state: State) => number}
 */
export const stepNumber = ({ position, outline }) => (position.slide === "step" ? position.step : outline.stepCount);

/**
 * The index of the step whose element is laid out. At step 0, that is the element of step 1.
 * @type {(state: State) => number}
 */
export const stepIndex = (state) => Math.max(stepNumber(state) - 1, 0);

/**
 * Whether the slide is one of the author's steps, and not step 0, the dial or a closing slide.
 * @type {(state: State) => boolean}
 */
export const isAtPublishedStep = ({ position }) => position.slide === "step" && position.step > 0;

/**
 * Whether the step has yet to give its result.
 * @type {(state: State) => boolean}
 */
export const isInPlay = ({ phase }) => phase.name === "loading" || phase.name === "playing";

/**
 * Whether a remote's next key returns to the story: from a black screen, the lab or a live cluster.
 * @type {(state: State) => boolean}
 */
export const isCovered = ({ isBlack, lab, phase, layout }) => !layout.isNotes && (isBlack || lab !== null || phase.name === "live");

/** @type {(state: State) => boolean} */
export const canPlay = (state) => {
  const { layout, simulation } = state;
  return isAtPublishedStep(state) && layout.hasMotion && !layout.isNotes && simulation.status !== "failed";
};

/**
 * Whether the reader can scroll to the sections below the story. Elsewhere, slides take their place.
 * @type {(layout: Layout) => boolean}
 */
export const isOrdinaryPage = (layout) => !layout.isOnStage && !layout.isNotes && !layout.isEmbedded;

/**
 * Whether the last step leads to the sections below the story. An address or the speaker's notes
 * can still open a later slide on such a page, and the keys then go on from there. In a talk of
 * several stories, the keys have to lead on to the next one.
 * @type {(state: State) => boolean}
 */
const endsBelow = ({ outline, layout, position }) =>
  isOrdinaryPage(layout) && position.slide === "step" && outline.storyCount === 1 && (outline.dial !== null || outline.hasSummary);

/** @type {(state: State) => number[]} */
const dialValues = ({ outline: { dial }, layout, dialValue }) => {
  if (!dial || isOrdinaryPage(layout)) return [];
  // A remote cannot move the slider, so in a talk its keys go through the values.
  const hasRemote = layout.isOnStage || layout.isNotes || layout.isInDeck;
  return hasRemote ? dialOrder(dial.valueCount, dial.storyValue) : [dialValue];
};

/** @type {(state: State) => number} */
const partCount = (state) => {
  if (!isAtPublishedStep(state)) return 1;
  return state.layout.isNotes ? state.stage.partCount : (state.partCounts[stepIndex(state)] ?? 1);
};

/** @type {(state: State) => Slides} */
export const slidesOf = (state) => {
  const { outline, layout } = state;
  // A talk always has a first slide, and shows all of the story's closing slides.
  const isTalk = layout.isOnStage || layout.isNotes || layout.isSingleFile;
  const hasClosing = (isTalk || outline.hasSummary || outline.hasTour || outline.dial !== null) && !endsBelow(state);
  // A reader of documentation has the story at hand already.
  const omitsAddress = outline.hasAddress && !isTalk && !layout.isInDeck;
  return {
    firstStep: outline.isComparison || isTalk ? 0 : 1,
    lastStep: outline.stepCount,
    partCount: partCount(state),
    dialValues: dialValues(state),
    closingCount: hasClosing ? outline.closingCount - (omitsAddress ? 1 : 0) : 0,
    closingBeforeDial: outline.closingBeforeDial,
  };
};

/**
 * @typedef {{ kind: "skip" } | { kind: "move", to: Position } | { kind: "next-story" } | { kind: "scroll-below" } | { kind: "tour" }} WayOn
 */

/**
 * What the filled button promises, and what it and every key that goes forward do. `null` at the end.
 * @type {(state: State) => WayOn | null}
 */
export const wayOn = (state) => {
  if (isInPlay(state) || state.stage.isPlaying) return { kind: "skip" };
  const to = nextPosition(state.position, slidesOf(state));
  if (to) return { kind: "move", to };
  if (state.outline.storyIndex + 1 < state.outline.storyCount) return { kind: "next-story" };
  if (endsBelow(state)) return { kind: "scroll-below" };
  if (state.outline.hasTour && isOrdinaryPage(state.layout)) return { kind: "tour" };
  return null;
};

/** @type {(state: State) => boolean} */
export const canGoBack = (state) => state.outline.storyIndex > 0 || previousPosition(state.position, slidesOf(state)) !== null;

/**
 * The label of the filled button, as the name of the button's `data-` attribute that has its text.
 * @type {(state: State) => "begin" | "next" | "skip" | "dial" | "summary" | "onward" | "tour"}
 */
export const wayOnLabel = (state) => {
  const { outline, position } = state;
  const way = wayOn(state);
  if (!way) return "next";
  if (way.kind === "skip" || way.kind === "tour") return way.kind;
  if (way.kind === "next-story") return "onward";
  if (way.kind === "scroll-below") return outline.hasSummary ? "summary" : "dial";

  if (way.to.slide === "dial" && position.slide !== "dial") return "dial";
  if (way.to.slide === "closing" && position.slide === "step" && outline.hasSummary) return "summary";
  return stepNumber(state) === 0 ? "begin" : "next";
};
