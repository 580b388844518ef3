// What can happen to a story's player, and what it then asks the browser to do.
import type { Position } from "./position.js";
import type { Layout } from "./state.js";

export type Timer = "lead-in" | "deadline" | "patience";

/** What concerns the shown step's phase and the simulation. play.js handles it. */
export type PlayEvent =
  /** The reader may soon need the simulation. */
  | { type: "prepare" }
  | { type: "replay" }
  | { type: "skip" }
  /** `touched` names the part of the picture that was clicked. */
  | { type: "take-over"; touched: string | null }
  | { type: "hand-back" }
  | { type: "timeout"; timer: Timer }
  | { type: "simulation-loaded" }
  | { type: "simulation-ready" }
  /** The app could not start, and says why in its frame. */
  | { type: "simulation-failed" }
  /** The frame has got an error page. */
  | { type: "simulation-lost" }
  | { type: "progress"; share: number; line: string }
  | { type: "narration"; texts: string[] };

export type PlayerEvent =
  | PlayEvent
  /** The page opens here. Its step does not play, because nobody has asked for the simulation yet. */
  | { type: "open"; position: Position }
  /** The reader has come from another story of the talk. */
  | { type: "enter-story"; at: "start" | "end" }
  | { type: "forward" }
  | { type: "back" }
  | { type: "home" }
  | { type: "go-to"; position: Position }
  | { type: "dial-turned"; value: number }
  | { type: "layout"; layout: Layout }
  /** The story has entered or left full screen. */
  | { type: "full-screen"; layout: Layout; hasChosenStep: boolean }
  | { type: "measured"; partCounts: number[] }
  | { type: "black"; isBlack: boolean }
  | { type: "choose-side"; side: number }
  | { type: "toggle-sentence" }
  | { type: "open-lab"; address: string }
  | { type: "lab-failed" }
  | { type: "close-lab" }
  | { type: "open-notes" }
  /** The other window of a talk has gone here. */
  | { type: "follow"; position: Position }
  /** The same for a position in another story of the talk. */
  | { type: "follow-to-story"; index: number; position: Position }
  /** The browser's history has led to another story of the talk. */
  | { type: "history-to-story"; index: number }
  | { type: "stage-plays"; isPlaying: boolean }
  | { type: "stage-covered"; isCovered: boolean }
  /** A key in the speaker's notes that is meant for the stage. */
  | { type: "key-for-stage"; key: string }
  | { type: "stage-parts"; position: Position; partCount: number };

export type Effect =
  /** Tells the address and the other window of a talk where the reader has gone. */
  | { type: "publish" }
  /** Tells only the address. */
  | { type: "write-address" }
  | { type: "measure" }
  | { type: "enter-slide" }
  | { type: "scroll-to-story" }
  | { type: "scroll-below" }
  /** Ends this player, and starts that of story `index` with `opening`. Without one, it opens at the address. */
  | { type: "open-story"; index: number; opening?: PlayerEvent }
  | { type: "open-tour" }
  | { type: "open-notes" }
  | { type: "skip-on-stage" }
  | { type: "press-on-stage"; key: string }
  /** Replaces an earlier timer of this name. */
  | { type: "start-timer"; timer: Timer; ms: number }
  /** Creates the simulation's frame, at the end of this step. */
  | { type: "load"; step: number }
  | { type: "seek"; step: number }
  | { type: "play"; step: number }
  | { type: "end-play" }
  | { type: "hand-over"; touched: string[] };

export type Dispatch = (event: PlayerEvent) => void;
