// A learning platform with the habits of Moodle, and just enough of a browser to run a package's
// launcher in it:
//
// - A commit sends only the values that have changed, and marks them as sent before the request.
// - After a network error, a commit reports success. Only a server's refusal makes it fail.
// - A preview stores whatever it is sent.
// - Scores are compared as numbers, and `LMSFinish` turns `not attempted` into `completed`.
import { setImmediate } from "node:timers/promises";

export const STATUS = "cmi.core.lesson_status";
export const SCORE = "cmi.core.score.raw";

const SETTABLE_STATUSES = ["passed", "completed", "failed", "incomplete", "browsed"];

/** The server's side: one student's attempt, and the storage of that student's browser. */
export class Platform {
  /** @type {Record<string, string>} */
  stored = {};
  /** @type {Record<string, string>[]} What was stored after each request that arrived. */
  history = [];
  /** @type {"up" | "unreachable" | "refusing" | "losing commits"} */
  server = "up";
  /** @type {Map<string, string>} */
  browserStorage = new Map();

  /** The stored status and score. */
  get result() {
    return [this.stored[STATUS], this.stored[SCORE]];
  }

  /**
   * The API of one visit.
   * @param {Record<string, string>} given Values that the platform adds to the stored ones.
   */
  createApi(given) {
    const values = { "cmi.core.student_id": "7", [STATUS]: "not attempted", ...this.stored, ...given };
    const sent = { ...values };
    const commit = () => {
      const changes = Object.entries(values).filter(([name, value]) => sent[name] !== value);
      Object.assign(sent, values);
      if (this.server === "up") {
        Object.assign(this.stored, Object.fromEntries(changes));
        this.history.push({ ...this.stored });
      }
      return String(this.server !== "refusing");
    };
    const objectiveCount = () => Object.keys(values).filter((name) => name.endsWith(".id")).length;
    return {
      LMSInitialize: () => "true",
      LMSGetValue: (name) => (name === "cmi.objectives._count" ? String(objectiveCount()) : (values[name] ?? "")),
      LMSSetValue: (name, value) => {
        if (name === STATUS && !SETTABLE_STATUSES.includes(value)) return "false";
        values[name] = name.startsWith("cmi.core.score.") ? String(Number(value)) : value;
        return "true";
      },
      LMSCommit: commit,
      LMSFinish: () => {
        if (values[STATUS] === "not attempted") values[STATUS] = "completed";
        return commit();
      },
    };
  }
}

/** Lets the launcher's requests to the server end. */
export const settle = () => setImmediate();

let launchCount = 0;

/**
 * Opens the launcher. The course in its frame does not load: a test reports in its place.
 * @param {Platform} platform
 * @param {Record<string, string>} given
 */
export const launch = async (platform, given = {}) => {
  const events = new EventTarget();
  const notices = ["absent", "refused", "unsent", "preview", "no-credit"].map((id) => ({
    id,
    hidden: true,
    toggleAttribute(_name, isSet) {
      this.hidden = isSet;
    },
  }));
  const storage = platform.browserStorage;
  const globals = {
    API: platform.createApi(given),
    window: globalThis,
    parent: globalThis,
    location: { href: "index.html", search: "" },
    localStorage: {
      getItem: (key) => storage.get(key) ?? null,
      setItem: (key, value) => storage.set(key, value),
      removeItem: (key) => storage.delete(key),
    },
    fetch: async () => {
      if (platform.server === "unreachable") throw new TypeError("Failed to fetch");
      return { status: 200 };
    },
    addEventListener: events.addEventListener.bind(events),
    document: Object.assign(new EventTarget(), {
      documentElement: { dataset: { course: "0", passMark: "60" } },
      querySelector: () => new EventTarget(),
      querySelectorAll: () => notices,
    }),
  };
  for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value, configurable: true });
  // A module runs once for each address.
  await import(`../../crates/site/assets/scorm/launcher.js?launch=${++launchCount}`);
  await settle();

  const { learningPlatform } = globalThis;
  return {
    /** What a page of the course learns when it opens. */
    attributes: () => learningPlatform.attributes,
    notice: () => notices.find(({ hidden }) => !hidden)?.id,
    /** @param {string} name The name of an event of the window. */
    fire: (name) => {
      events.dispatchEvent(new Event(name));
      return settle();
    },
    /**
     * Reports the result of a course with three lessons.
     * @param {string} status
     * @param {number} solvedCount
     */
    report: (status, solvedCount) => {
      const objectives = ["a", "b", "c"].map((id, index) => ({ id, status: index < solvedCount ? "passed" : "not attempted" }));
      const score = Math.floor((100 * solvedCount) / objectives.length);
      const report = { status, score, objectives, record: `1:${solvedCount}`, location: `?lesson=${solvedCount}` };
      learningPlatform.report(JSON.stringify(report));
      return settle();
    },
  };
};
