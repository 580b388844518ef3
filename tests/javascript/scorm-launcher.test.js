// A result reaches the platform despite an outage, and nothing that was not earned does.
import assert from "node:assert/strict";
import { afterEach, beforeEach, mock, test } from "node:test";
import { Platform, SCORE, STATUS, launch, settle } from "./scorm-platform.js";

const PREVIEW = { "cmi.core.lesson_mode": "browse", "cmi.core.credit": "no-credit" };
const REVIEW = { "cmi.core.lesson_mode": "review", "cmi.core.credit": "no-credit" };

beforeEach(() => mock.timers.enable({ apis: ["setTimeout"] }));
afterEach(() => mock.timers.reset());

const waitOneMinute = async () => {
  mock.timers.tick(60_000);
  await settle();
};

/**
 * A visit in which the student solves one lesson, and then passes while the server is in `state`.
 * @param {Platform["server"]} state
 */
const passWhile = async (state) => {
  const platform = new Platform();
  const visit = await launch(platform);
  await visit.report("incomplete", 1);
  platform.server = state;
  await visit.report("passed", 2);
  return { platform, visit };
};

/** @param {Platform} platform */
const assertPassIsStored = (platform) => {
  assert.deepEqual(platform.result, ["passed", "66"]);
  assert.match(platform.stored["cmi.suspend_data"], /^\w+;1:2$/);
  const names = ["core.lesson_location", "core.exit", "objectives.1.id", "objectives.1.status"];
  assert.deepEqual(names.map((name) => platform.stored[`cmi.${name}`]), ["?lesson=2", "suspend", "b", "passed"]);
};

test("a visit that ends before the course has loaded is incomplete, and suspended", async () => {
  const platform = new Platform();
  const visit = await launch(platform);
  assert.equal(platform.stored[STATUS], "incomplete");
  await visit.fire("pagehide");
  assert.deepEqual([...platform.result, platform.stored["cmi.core.exit"]], ["incomplete", undefined, "suspend"]);
});

test("a pass from a time offline is sent when the network returns", async () => {
  const { platform, visit } = await passWhile("unreachable");
  assert.equal(visit.notice(), "unsent");
  platform.server = "up";
  await visit.fire("online");
  assertPassIsStored(platform);
  assert.equal(visit.notice(), undefined);
});

test("the notice appears as soon as the browser is offline", async () => {
  const visit = await launch(new Platform());
  await visit.fire("offline");
  assert.equal(visit.notice(), "unsent");
});

for (const state of ["unreachable", "refusing"]) {
  test(`the notice stays while the server is ${state}, and then the pass is sent unasked`, async () => {
    const { platform, visit } = await passWhile(state);
    await visit.fire("online");
    await waitOneMinute();
    assert.equal(visit.notice(), "unsent");

    platform.server = "up";
    await waitOneMinute();
    assertPassIsStored(platform);
    assert.equal(visit.notice(), undefined);
  });
}

test("the report after a failed commit carries what that one has lost", async () => {
  const { platform, visit } = await passWhile("refusing");
  platform.server = "up";
  await visit.report("passed", 3);
  assert.deepEqual(platform.result, ["passed", "100"]);
  assert.equal(platform.stored["cmi.objectives.1.status"], "passed");
});

test("the exit sends everything again, although no commit has seemed to fail", async () => {
  const platform = new Platform();
  platform.server = "losing commits";
  const visit = await launch(platform);
  await visit.report("passed", 2);
  assert.equal(visit.notice(), undefined);
  platform.server = "up";
  await visit.fire("pagehide");
  assertPassIsStored(platform);
});

test("a student who leaves during the outage finds the same attempt in this browser", async () => {
  const platform = new Platform();
  platform.server = "unreachable";
  const visit = await launch(platform);
  await visit.report("passed", 2);
  await visit.fire("pagehide");

  platform.server = "up";
  assert.equal((await launch(platform)).attributes().storagePrefix, visit.attributes().storagePrefix);
});

test("whichever request is the last to arrive, it leaves nothing unearned", async () => {
  for (const status of ["incomplete", "passed", "failed"]) {
    const platform = new Platform();
    const visit = await launch(platform);
    await visit.report(status, 1);
    const firstOfExit = platform.history.length;
    await visit.fire("pagehide");

    assert.deepEqual(platform.result, [status, "33"]);
    assert.ok(platform.history.length > firstOfExit);
    for (const stored of platform.history.slice(firstOfExit)) {
      assert.ok(["incomplete", status].includes(stored[STATUS]), stored[STATUS]);
      assert.ok(stored[SCORE] <= 33 && Math.round(stored[SCORE]) === 33, stored[SCORE]);
      assert.equal(stored["cmi.suspend_data"].split(";")[1], "1:1");
      assert.equal(stored["cmi.objectives.1.status"], "not attempted");
    }
  }
});

test("a visit after an exit that was cut short restores all values", async () => {
  const { platform, visit } = await passWhile("up");
  const firstOfExit = platform.history.length;
  await visit.fire("pagehide");
  const complete = platform.stored;
  platform.stored = { ...platform.history[firstOfExit] };
  assert.notDeepEqual(platform.stored, complete);

  await (await launch(platform)).report("passed", 2);
  assertPassIsStored(platform);
  assert.deepEqual(Object.keys(platform.stored).sort(), Object.keys(complete).sort());
});

test("a pass of an earlier visit is never touched, and the course is told of it", async () => {
  const { platform, visit } = await passWhile("up");
  await visit.fire("pagehide");
  platform.history = [];

  const later = await launch(platform);
  await later.report("incomplete", 1);
  await later.fire("pagehide");
  const { status, score } = later.attributes();
  assert.deepEqual([status, score], ["passed", "66"]);
  assert.deepEqual(new Set(platform.history.map((stored) => `${stored[STATUS]} ${stored[SCORE]}`)), new Set(["passed 66"]));
});

for (const [notice, given] of [["preview", PREVIEW], ["no-credit", { "cmi.core.credit": "no-credit" }]]) {
  test(`a visit of the kind "${notice}" says so, and reports nothing`, async () => {
    const platform = new Platform();
    const visit = await launch(platform, given);
    await visit.report("failed", 0);
    for (const event of ["offline", "online", "pagehide"]) await visit.fire(event);
    assert.deepEqual(platform.stored, {});
    assert.deepEqual([visit.notice(), visit.attributes().credit], [notice, "no-credit"]);
  });
}

test("a preview has a storage of its own, and a review that of the attempt", async () => {
  const { platform, visit } = await passWhile("up");
  await visit.fire("pagehide");
  const stored = { ...platform.stored };

  const prefixes = [];
  for (const given of [PREVIEW, REVIEW]) {
    const later = await launch(platform, given);
    await later.report("passed", 3);
    await later.fire("pagehide");
    prefixes.push(later.attributes().storagePrefix);
  }
  assert.deepEqual(prefixes.map((prefix) => prefix === visit.attributes().storagePrefix), [false, true]);
  assert.deepEqual(platform.stored, stored);
});
