// Every message between RegionScope's frames and windows. Each is a plain object with a `type`.
// The types are global, because classic scripts send and receive them too.
//
// The app's side is in Rust: crates/page-model/src/choices/story_frame.rs has the same messages as
// enums, and web/src/effects/frame_messages.rs converts them. Only reveal.js has a protocol of its
// own, which framed.js speaks.

/** From a page to any frame in it. A story passes it on to its app. Either part may be left out. */
type ThemeMessage = { type: "theme"; theme?: string; background?: string };

/** From a story to the app in its frame. */
type StoryMessage =
  | ThemeMessage
  /** Draw in the scene's format, above a bar. With `onlyPanel`, draw only that one of two panels. */
  | { type: "size"; width: number; height: number; font: number; barHeight: number; onlyPanel: number | null }
  /** Go to the end of the step with this address. The fragment has no `#`. */
  | { type: "open"; query: string; fragment: string }
  /** Play the next step in the panels that it has at its end, and stop there. */
  | { type: "play"; panels: string }
  /** End that step at once. */
  | { type: "skip" }
  /** The reader takes over, and has touched these parts already, each as `TARGET@CLUSTER`. */
  | { type: "live"; touched: string[] }
  /** Whether the frame is on a stage. */
  | { type: "presented"; isPresented: boolean };

/** From the app, and from its page's scripts, to the story around its frame. */
type AppMessage =
  /** The page's scripts get messages from now on. The simulation is still loading. */
  | { type: "listening" }
  | { type: "loaded" }
  | { type: "failed" }
  /** It has drawn what was asked for. */
  | { type: "ready" }
  /** The playing step has begun this many of its phases, and `line` says what runs now. */
  | { type: "progress"; begunCount: number; phaseCount: number; line: string }
  | { type: "narration"; headline: string; sentence: string }
  /** The speaker wants to return to the story, to go to its start, or to blank the screen. */
  | { type: "back" | "home" | "blank" };

/** From a story or a live cluster to embed.js in the page around it. */
type EmbedMessage =
  /** A key that the frame does not use. */
  | { type: "keystroke"; keystroke: KeyboardEventInit }
  /** The heights that the story needs in a wide and in a narrow column. */
  | { type: "heights"; wide: number; narrow: number }
  /** The height of a runbook's shown step. */
  | { type: "step-height"; stepHeight: number };
