// What the package tells a learning platform. tests/tests/browser/scorm.rs runs it under a real API.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Session, findApi, timespan } from "../../crates/site/assets/scorm/session.js";

/** A platform that has these values, and refuses to set those in `refused`. */
const platform = (values = {}, refused = []) => ({
  values,
  LMSInitialize: () => "true",
  LMSCommit: () => String(!refused.includes("commit")),
  LMSGetValue: (name) => values[name] ?? "",
  LMSSetValue: (name, value) => {
    if (refused.includes(name)) return "false";
    values[name] = value;
    return "true";
  },
});

const report = (changes) => ({ status: "incomplete", score: 0, objectives: [], record: "1:", location: "", ...changes });

test("a time has hours, minutes and seconds", () => {
  assert.equal(timespan(3_909_999), "0001:05:09");
});

test("the platform is found above a window of another origin, and in the opener", () => {
  const top = { API: platform() };
  top.parent = top;
  const foreign = { parent: top, get API() { throw new Error("another origin"); } };
  assert.equal(findApi({ parent: foreign }), top.API);

  const popup = { opener: foreign };
  popup.parent = popup.top = popup;
  assert.equal(findApi(popup), top.API);
});

test("the platform's mark is rounded up, and 0 or an empty one is no mark", () => {
  const mark = (value) => Session.begin(platform({ "cmi.student_data.mastery_score": value })).passMark;
  assert.deepEqual(["79.5", "0", "", "200"].map(mark), [80, undefined, undefined, undefined]);
});

test("a result gets worse only with a new attempt", () => {
  for (const [data, expected] of [["a1;1:", ["passed", "90"]], ["", ["incomplete", "50"]]]) {
    const api = platform({ "cmi.suspend_data": data, "cmi.core.lesson_status": "passed", "cmi.core.score.raw": "90" });
    Session.begin(api).update(report({ score: 50 }));
    assert.deepEqual([api.values["cmi.core.lesson_status"], api.values["cmi.core.score.raw"]], expected);
  }
});

test("an objective keeps its place in the platform's list", () => {
  const api = platform({ "cmi.objectives._count": "1", "cmi.objectives.0.id": "old" });
  const objectives = [{ id: "new", status: "incomplete" }, { id: "old", status: "passed" }];
  Session.begin(api).update(report({ objectives }));
  const names = ["0.status", "1.id", "1.status"].map((name) => `cmi.objectives.${name}`);
  assert.deepEqual(names.map((name) => api.values[name]), ["passed", "new", "incomplete"]);
});

test("a refusal counts only if it loses the result or the progress", () => {
  const isSaved = (name) => {
    const session = Session.begin(platform({}, [name]));
    session.update(report());
    return session.commit();
  };
  assert.deepEqual(["commit", "cmi.suspend_data", "cmi.core.score.max"].map(isSaved), [false, false, true]);
});
