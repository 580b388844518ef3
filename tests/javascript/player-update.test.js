// How a story's player answers keys, clicks, timers and the simulation.
import assert from "node:assert/strict";
import { test } from "node:test";

import { eventForKey } from "../../crates/site/assets/player/keys.js";
import { atStep } from "../../crates/site/assets/player/position.js";
import { initialState, stepIndex, stepNumber, wayOn, wayOnLabel } from "../../crates/site/assets/player/state.js";
import { update } from "../../crates/site/assets/player/update.js";

const ALONE = { storyIndex: 0, storyCount: 1 };
const INCIDENT = { ...ALONE, stepCount: 3, isComparison: true, dial: { valueCount: 2, storyValue: 1 }, closingCount: 3, closingBeforeDial: 2, hasSummary: true };
const RUNBOOK = { ...ALONE, stepCount: 2, isComparison: false, dial: null, closingCount: 1, closingBeforeDial: 0, hasSummary: false };
const INTRODUCTION = { ...RUNBOOK, hasTour: true };

const PAGE = { isEmbedded: false, isFramed: false, isInDeck: false, isSingleFile: false, isNotes: false, isOnStage: false, hasMotion: false };
const STAGE = { ...PAGE, isOnStage: true };
const FRAME = { ...PAGE, isEmbedded: true, isFramed: true };
const DECK = { ...FRAME, isInDeck: true };
const NOTES = { ...PAGE, isNotes: true };
const MOVING = { ...STAGE, hasMotion: true };

/** A frozen state makes `update` throw if it changes its argument. */
const freeze = (value) => {
  if (typeof value === "object" && value !== null) Object.values(Object.freeze(value)).forEach(freeze);
  return value;
};

class Player {
  constructor(layout, step = 0, outline = INCIDENT) {
    this.state = initialState(outline, layout, null);
    this.send("open", { position: atStep(step) });
  }

  /** Returns the effects. */
  send(type, fields = {}) {
    const { state, effects } = update(freeze(this.state), { type, ...fields });
    this.state = state;
    return effects;
  }

  /** Returns the effects, or `null` if the key is left to others. */
  press(key) {
    const event = eventForKey(this.state, key);
    return event && this.send(event.type, event);
  }

  /** Lets the simulation load, and draw the step that it was asked for. */
  load() {
    this.send("prepare");
    this.send("simulation-loaded");
    return this.send("simulation-ready");
  }

  get phase() {
    return this.state.phase.name;
  }
}

const has = (effects, type) => effects.some((effect) => effect.type === type);

/** Presses the key until the story ends or scrolls away, and lists each label of the filled button with what followed. */
const walk = (player, key) => {
  const seen = [];
  while (wayOn(player.state)) {
    const label = wayOnLabel(player.state);
    if (has(player.press(key), "scroll-below")) return [...seen, `${label}: below`];
    seen.push(`${label}: ${Object.values(player.state.position).slice(0, 2).join(" ")}`);
    assert.ok(seen.length < 50, "the story has no end");
  }
  return seen;
};

test("in each layout, both keys that go forward reach what the filled button promises", () => {
  const steps = ["begin: step 1", "next: step 2", "next: step 3"];
  const causeAndFix = ["summary: closing 0", "next: closing 1"];
  const talk = [...steps, ...causeAndFix, "dial: dial 1", "next: dial 0", "next: closing 2"];
  for (const [layout, outline, expected] of [
    [PAGE, INCIDENT, [...steps, "summary: below"]],
    [PAGE, { ...INCIDENT, hasSummary: false }, [...steps, "dial: below"]],
    [PAGE, RUNBOOK, ["next: step 2"]],
    [STAGE, INCIDENT, talk],
    [STAGE, RUNBOOK, ["begin: step 1", "next: step 2", "next: closing 0"]],
    [FRAME, INCIDENT, [...steps, ...causeAndFix, "dial: dial 1", "next: closing 2"]],
    [DECK, INCIDENT, talk],
    [NOTES, INCIDENT, talk],
  ]) {
    for (const key of ["PageDown", "ArrowRight"]) assert.deepEqual(walk(new Player(layout, 0, outline), key), expected);
  }
});

test("the introduction ends on its terms, and only its own page goes on to the tour", () => {
  const player = new Player(PAGE, 2, INTRODUCTION);
  player.press("PageDown");
  assert.deepEqual([player.state.position.slide, wayOnLabel(player.state)], ["closing", "tour"]);
  assert.ok(has(player.press("PageDown"), "open-tour"));

  for (const layout of [STAGE, FRAME]) assert.deepEqual(walk(new Player(layout, 2, INTRODUCTION), "PageDown"), ["next: closing 0"]);
});

test("at its ends, a story in a frame leaves the keys to the page around it", () => {
  const player = new Player(FRAME);
  assert.deepEqual([player.press("PageUp"), player.press("Home")], [null, null]);
  walk(player, "PageDown");
  assert.equal(player.press("PageDown"), null);
  assert.notEqual(player.press("PageUp"), null);
});

test("the dial and the closing slides lie over the last step", () => {
  const positions = [atStep(0), atStep(1), { slide: "dial", value: 0 }, { slide: "closing", index: 1 }];
  const states = positions.map((position) => ({ ...new Player(STAGE).state, position }));
  assert.deepEqual(states.map(stepNumber), [0, 1, 3, 3]);
  assert.deepEqual(states.map(stepIndex), [0, 0, 2, 2]);
});

test("the next step loads, plays, and is shown", () => {
  const player = new Player(MOVING, 1);
  assert.deepEqual(player.press("PageDown").find(({ type }) => type === "load"), { type: "load", step: 1 });
  assert.deepEqual([player.phase, wayOnLabel(player.state)], ["loading", "skip"]);

  assert.deepEqual(player.load(), [{ type: "play", step: 2 }]);
  assert.equal(player.phase, "playing");

  assert.deepEqual(player.send("simulation-ready"), []);
  assert.equal(player.phase, "shown");
});

test("no step plays at the opening, backwards, after a jump, in the notes or without motion", () => {
  const [opened, back, jump, notes, still] = [MOVING, MOVING, MOVING, { ...NOTES, hasMotion: true }, STAGE].map((layout) => new Player(layout, 1));
  back.send("open", { position: atStep(3) });
  back.press("PageUp");
  jump.send("go-to", { position: atStep(3) });
  notes.press("PageDown");
  still.press("PageDown");
  for (const player of [opened, back, jump, notes, still]) assert.equal(player.phase, "shown");
});

test("the first step waits for its lead-in, although the simulation is ready", () => {
  const player = new Player(MOVING);
  player.load();
  assert.ok(!has(player.press("PageDown"), "play"));
  assert.deepEqual(player.send("timeout", { timer: "lead-in" }), [{ type: "play", step: 1 }]);
});

test("a key ends a play without turning the page, and the next step waits for the simulation", () => {
  const player = new Player(MOVING, 1);
  player.load();
  player.press("PageDown");
  assert.deepEqual(player.press("PageDown"), [{ type: "end-play" }]);
  assert.deepEqual([player.phase, player.state.position], ["shown", atStep(2)]);

  player.press("PageDown");
  player.send("progress", { share: 0.5, line: "A late line of step 2" });
  assert.deepEqual(player.state.phase, { name: "loading", isLeadIn: false });
  assert.deepEqual(player.send("simulation-ready"), [{ type: "play", step: 3 }]);
});

test("a result that came before the simulation is not taken back, and no later step waits", () => {
  const player = new Player(MOVING, 1);
  player.press("PageDown");
  player.send("timeout", { timer: "deadline" });
  assert.equal(player.phase, "shown");
  player.press("PageDown");
  assert.deepEqual([player.phase, player.state.position], ["shown", atStep(3)]);

  assert.deepEqual(player.load(), [{ type: "seek", step: 3 }]);
  assert.equal(player.phase, "shown");
  player.press("r");
  assert.equal(player.phase, "loading");
});

test("the deadline of a step that has begun to play changes nothing", () => {
  const player = new Player(MOVING, 1);
  player.press("PageDown");
  player.load();
  player.send("timeout", { timer: "deadline" });
  assert.equal(player.phase, "playing");
});

test("without its simulation, a talk shows each result at once", () => {
  for (const failure of ["simulation-failed", "simulation-lost"]) {
    const player = new Player(MOVING, 1);
    player.press("PageDown");
    player.send(failure);
    const rest = walk(player, "PageDown");
    assert.deepEqual([rest[0], rest.at(-1)], ["next: step 3", "next: closing 2"]);
  }
});

test("a takeover passes on what was touched meanwhile, and returning discards the reader's changes", () => {
  const player = new Player(STAGE, 2);
  player.send("take-over", { touched: "switch:1@0" });
  player.send("take-over", { touched: "switch:2@0" });
  assert.deepEqual(player.load(), [{ type: "hand-over", touched: ["switch:1@0", "switch:2@0"] }]);
  assert.deepEqual(player.send("narration", { texts: ["TiKV 1 stopped", ""] }), []);

  assert.deepEqual(player.press("PageDown"), [{ type: "seek", step: 2 }]);
  assert.deepEqual([player.phase, player.state.position], ["shown", atStep(2)]);
});

test("a takeover shows the frame of a simulation that is late or has failed, and runs once it has loaded", () => {
  for (const [type, fields] of [["timeout", { timer: "patience" }], ["simulation-failed"]]) {
    const player = new Player(STAGE, 2);
    player.send("take-over", { touched: null });
    player.send(type, fields);
    assert.equal(player.state.phase.status, "overdue");
    player.load();
    assert.equal(player.state.phase.status, "running");
  }
});

test("a black screen takes one key, and exists only on a stage", () => {
  const player = new Player(STAGE, 2);
  player.press("b");
  player.press("PageDown");
  assert.deepEqual([player.state.isBlack, player.state.position], [false, atStep(2)]);

  player.press(".");
  player.send("full-screen", { layout: PAGE, hasChosenStep: true });
  assert.deepEqual([player.state.isBlack, player.press("b")], [false, null]);
});

test("no key opens anything after the last slide", () => {
  const player = new Player(STAGE);
  player.send("go-to", { position: { slide: "closing", index: 2 } });
  for (const key of ["PageDown", "ArrowRight", "Enter", " "]) player.press(key);
  assert.deepEqual([player.state.lab, wayOn(player.state)], [null, null]);
});

test("full screen begins a talk with its title, and a page has neither that nor a closing slide", () => {
  const player = new Player(PAGE, 0, RUNBOOK);
  player.send("full-screen", { layout: STAGE, hasChosenStep: false });
  assert.deepEqual(player.state.position, atStep(0));
  walk(player, "PageDown");
  player.send("full-screen", { layout: PAGE, hasChosenStep: true });
  assert.deepEqual(player.state.position, atStep(2));
});

test("the notes lead the stage through its play and its parts", () => {
  const notes = new Player(NOTES, 1);
  notes.send("stage-plays", { isPlaying: true });
  notes.send("stage-parts", { position: atStep(1), partCount: 2 });
  assert.ok(has(notes.press("PageDown"), "skip-on-stage"));
  assert.ok(has(notes.press("PageDown"), "publish"));
  assert.deepEqual(notes.state.position, { slide: "step", step: 1, part: 1 });

  assert.ok(!has(notes.send("follow", { position: atStep(2) }), "publish"), "the windows would answer each other for ever");
  notes.press("PageDown");
  assert.deepEqual(notes.state.position, atStep(3));
});

test("a remote in the notes blanks the stage, and returns from what covers it", () => {
  const notes = new Player(NOTES, 1);
  assert.deepEqual(notes.press("b"), [{ type: "press-on-stage", key: "b" }]);

  notes.send("stage-covered", { isCovered: true });
  assert.deepEqual(notes.press("PageDown"), [{ type: "press-on-stage", key: "PageDown" }]);
  assert.deepEqual(notes.state.position, atStep(1));

  notes.send("stage-covered", { isCovered: false });
  notes.press("PageDown");
  assert.deepEqual(notes.state.position, atStep(2));
});

test("the stage's address follows the notes", () => {
  assert.ok(has(new Player(STAGE, 1).send("follow", { position: atStep(2) }), "write-address"));
});

test("a black screen covers the lab, and its end leaves the lab open", () => {
  const player = new Player(STAGE, 2);
  player.send("open-lab", { address: "lab/" });
  player.press("b");
  assert.ok(player.state.isBlack);
  player.press("PageDown");
  assert.deepEqual([player.state.isBlack, player.state.lab?.address], [false, "lab/"]);
});

test("only a talk ends on the slide with the address", () => {
  const outline = { ...INCIDENT, closingCount: 4, hasAddress: true };
  for (const [layout, index] of [[STAGE, 3], [NOTES, 3], [DECK, 3], [FRAME, 2]]) {
    const player = new Player(layout, 3, outline);
    walk(player, "PageDown");
    assert.deepEqual(player.state.position, { slide: "closing", index });
  }
});

test("the keys lead from each story of a talk into its neighbors, on a phone too", () => {
  const turn = (index, at) => [{ type: "open-story", index, opening: { type: "enter-story", at } }];
  for (const layout of [{ ...STAGE, isSingleFile: true }, { ...PAGE, isSingleFile: true }, { ...DECK, isSingleFile: true }]) {
    const player = new Player(layout, 0, { ...INCIDENT, storyIndex: 1, storyCount: 3 });
    assert.deepEqual(player.press("PageUp"), turn(0, "end"));

    player.send("enter-story", { at: "end" });
    assert.deepEqual(player.state.position, { slide: "closing", index: 2 });
    assert.equal(wayOnLabel(player.state), "onward");
    assert.deepEqual(player.press("PageDown"), turn(2, "start"));
    assert.deepEqual(player.send("home"), turn(0, "start"));

    player.send("open", { position: atStep(3) });
    assert.equal(wayOn(player.state).kind, "move");
  }
});

test("the way back into a story that ends on its dial leads to the last value", () => {
  const player = new Player(STAGE, 0, { ...INCIDENT, closingCount: 2, storyCount: 2 });
  player.send("enter-story", { at: "end" });
  assert.deepEqual(player.state.position, { slide: "dial", value: 0 });
});
