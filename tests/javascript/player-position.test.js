// The order of the positions of a story's player.
import assert from "node:assert/strict";
import { test } from "node:test";

import { atStep, clampPosition, dialOrder, isSameSlide, nextPosition as next, previousPosition as previous } from "../../crates/site/assets/player/position.js";

const closing = (index) => ({ slide: "closing", index });
const ENDING = [closing(0), closing(1)];
const dial = (value) => ({ slide: "dial", value });
const part = (step, index) => ({ slide: "step", step, part: index });

/** Two steps after a title slide, and a dial of three values, of which the story has the second. */
const STAGE = { firstStep: 0, lastStep: 2, partCount: 1, dialValues: dialOrder(3, 1), closingCount: 2, closingBeforeDial: 0 };
/** The same story on its page, where the dial is a section below it. */
const PAGE = { ...STAGE, firstStep: 1, dialValues: [] };

/** The positions from `start` on, until the key leads nowhere. */
const walk = (key, start, slides) => {
  const positions = [];
  for (let position = start; position; position = key(position, slides)) {
    positions.push(position);
    assert.ok(positions.length < 100, "the key leads in a circle");
  }
  return positions;
};

test("Page Down goes through the steps and each value of the dial, and stops at the last closing slide", () => {
  assert.deepEqual(walk(next, atStep(0), STAGE), [atStep(0), atStep(1), atStep(2), dial(1), dial(0), dial(2), ...ENDING]);
});

test("the dial can stand between the closing slides, or after them", () => {
  const values = [dial(1), dial(0), dial(2)];
  assert.deepEqual(walk(next, closing(0), { ...STAGE, closingBeforeDial: 1 }), [closing(0), ...values, closing(1)]);
  assert.deepEqual(walk(next, atStep(2), { ...STAGE, closingBeforeDial: 2 }), [atStep(2), ...ENDING, ...values]);
});

test("Page Up takes the same way back, wherever the story's value and the dial are", () => {
  const stages = [0, 1, 2].map((storyValue) => ({ ...STAGE, dialValues: dialOrder(3, storyValue) }));
  for (const slides of [...stages, { ...STAGE, closingBeforeDial: 1 }, PAGE]) {
    assert.deepEqual(walk(previous, closing(1), slides), walk(next, atStep(slides.firstStep), slides).reverse());
  }
});

test("in a frame, the keys pass the dial without turning it", () => {
  const frame = { ...STAGE, dialValues: [2] };
  assert.deepEqual(walk(next, atStep(2), frame), [atStep(2), dial(2), ...ENDING]);
  assert.deepEqual(previous(closing(0), frame), dial(2));
});

test("a page has no dial among its slides, but leaves one that an address has opened", () => {
  assert.deepEqual(walk(next, atStep(1), PAGE), [atStep(1), atStep(2), ...ENDING]);
  assert.deepEqual([previous(dial(1), PAGE), next(dial(1), PAGE)], [atStep(2), closing(0)]);
});

test("a story without an ending stops at its last part", () => {
  const runbook = { ...PAGE, partCount: 2, closingCount: 0 };
  assert.deepEqual(walk(next, atStep(2), runbook), [part(2, 0), part(2, 1)]);
});

test("the parts of a step come before the next step and before the dial", () => {
  const slides = { ...STAGE, partCount: 2 };
  assert.deepEqual(walk(next, atStep(1), slides).slice(0, 5), [part(1, 0), part(1, 1), part(2, 0), part(2, 1), dial(1)]);
  assert.deepEqual(walk(previous, part(2, 1), slides), [part(2, 1), part(2, 0), atStep(1), atStep(0)]);
});

test("a step or a part that the layout lacks becomes the nearest one", () => {
  assert.deepEqual([atStep(0), part(9, 1)].map((position) => clampPosition(position, PAGE)), [atStep(1), atStep(2)]);
  assert.deepEqual(clampPosition(part(1, 3), { ...PAGE, partCount: 2 }), part(1, 1));
  for (const position of [atStep(1), dial(0), closing(1)]) assert.deepEqual(clampPosition(position, PAGE), position);
});

test("only another part or value is the same slide", () => {
  assert.ok(isSameSlide(part(1, 0), part(1, 1)) && isSameSlide(dial(0), dial(2)));
  assert.ok(!isSameSlide(atStep(1), atStep(2)) && !isSameSlide(atStep(2), dial(0)) && !isSameSlide(dial(0), closing(0)));
  assert.ok(!isSameSlide(closing(0), closing(1)));
});
