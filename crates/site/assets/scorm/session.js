// One visit of a student to a learning platform, in the terms of SCORM 1.2's run-time environment.
// The course decides the results. This script only passes them on.
import { EXIT, ID_SUFFIX, LOCATION, MAX_CHARS, SCORE, STATUS, SUSPEND_DATA, standIn } from "./stand-ins.js";

/**
 * The object that a platform provides. Each function answers with a string.
 * @typedef {object} ScormApi
 * @property {(empty: "") => string} LMSInitialize
 * @property {(empty: "") => string} LMSCommit
 * @property {(empty: "") => string} LMSFinish
 * @property {(name: string) => string} LMSGetValue
 * @property {(name: string, value: string) => string} LMSSetValue
 */

/**
 * The student's results: see `Classroom::platform_report`.
 * @typedef {object} Report
 * @property {"incomplete" | "passed" | "failed"} status
 * @property {number} score In percent.
 * @property {{ id: string, status: string }[]} objectives
 * @property {string} record The progress, in a form that only the course reads.
 * @property {string} location The query of the open page.
 */

/** How long the stand-ins are on their way before the values follow: see `resend`. */
const HEAD_START_MS = 200;

/**
 * Finds the platform in a window or in one of those around it.
 * @param {Window | null} start
 * @returns {ScormApi | undefined}
 */
const findAbove = (start) => {
  for (let current = start; current; current = current === current.parent ? null : current.parent) {
    try {
      const { API } = /** @type {{ API?: ScormApi }} */ (current);
      if (API?.LMSInitialize) return API;
    } catch {
      // This window has another origin. One further up may have ours again.
    }
  }
  return undefined;
};

/**
 * Finds the platform around this window, or around the one that has opened it.
 * @param {Window} start
 * @returns {ScormApi | undefined}
 */
export const findApi = (start) => findAbove(start) ?? findAbove(start.top?.opener);

/**
 * Formats a duration as a `CMITimespan`, such as `0001:05:09`.
 * @param {number} ms
 * @returns {string}
 */
export const timespan = (ms) => {
  const seconds = Math.floor(ms / 1000);
  /** @type {(value: number, digits: number) => string} */
  const pad = (value, digits) => String(Math.floor(value)).padStart(digits, "0");
  return `${pad(seconds / 3600, 4)}:${pad((seconds / 60) % 60, 2)}:${pad(seconds % 60, 2)}`;
};

/**
 * Whether the platform has carried out a call. Some answer with a boolean, and some throw.
 * @param {() => unknown} call
 * @returns {boolean}
 */
const succeeds = (call) => {
  try {
    return String(call()) === "true";
  } catch {
    return false;
  }
};

export class Session {
  #api;
  #startedAt = performance.now();
  /** @type {Map<string, string>} The results that the platform had when the visit began. */
  #atLaunch = new Map();
  /** @type {Map<string, string>} The latest value of each name that this visit has set. */
  #values = new Map();
  /** @type {Set<string>} The names whose latest value the platform has refused. */
  #refused = new Set();
  /** @type {string[]} The IDs of the objectives, in the platform's order. */
  #objectiveIds = [];

  /**
   * @param {ScormApi} api
   * @returns {Session | undefined} Nothing if the platform refuses the visit.
   */
  static begin(api) {
    return succeeds(() => api.LMSInitialize("")) ? new Session(api) : undefined;
  }

  /** @param {ScormApi} api */
  constructor(api) {
    this.#api = api;
    this.studentId = this.#get("cmi.core.student_id");
    this.studentName = this.#get("cmi.core.student_name");
    this.location = this.#get(LOCATION);

    // Moodle stores whatever it is sent, also in a visit that it has announced as not counting.
    const mode = this.#get("cmi.core.lesson_mode");
    this.isPreview = mode === "browse";
    this.isReview = mode === "review";
    this.hasCredit = !this.isPreview && this.#get("cmi.core.credit") !== "no-credit";

    // The scores are whole numbers, so a mark of 79.5 asks for 80. A mark of 0 stands for none: it
    // would pass every student who opens the course.
    const mark = Math.ceil(parseFloat(this.#get("cmi.student_data.mastery_score")));
    this.passMark = mark > 0 && mark <= 100 ? mark : undefined;

    // A platform begins a new attempt with empty `suspend_data`.
    const [attempt, record = ""] = this.#get(SUSPEND_DATA).split(";");
    const status = this.#getResult(STATUS);
    const score = Math.round(Number(this.#getResult(SCORE))) || 0;
    this.attempt = attempt;
    this.record = record;
    this.status = attempt === "" ? "incomplete" : status;
    this.score = attempt === "" ? 0 : score;
    this.isFirstVisit = status === "not attempted" || status === "";

    // A platform need not support objectives. Then it has no count of them.
    const count = parseInt(this.#get("cmi.objectives._count"));
    this.hasObjectives = count >= 0;
    for (let index = 0; index < count; index++) {
      const id = this.#getResult(`cmi.objectives.${index}.id`);
      this.#objectiveIds.push(id.endsWith(ID_SUFFIX) ? id.slice(0, -ID_SUFFIX.length) : id);
      this.#getResult(`cmi.objectives.${index}.status`);
    }
  }

  /**
   * @param {string} name
   * @returns {string} Empty if the platform has no such value.
   */
  #get(name) {
    try {
      return String(this.#api.LMSGetValue(name) ?? "");
    } catch {
      return "";
    }
  }

  /**
   * Reads a value that only ever improves. As long as it is unchanged, no outage can have lost it.
   * @param {string} name
   */
  #getResult(name) {
    const value = this.#get(name);
    this.#atLaunch.set(name, value);
    return value;
  }

  /**
   * @param {string} name
   * @param {string} value
   * @returns {boolean} Whether the platform has accepted the value.
   */
  #set(name, value) {
    const known = this.#values.get(name) ?? this.#atLaunch.get(name);
    if (known === value && !this.#refused.has(name)) return true;

    this.#values.set(name, value);
    const isAccepted = succeeds(() => this.#api.LMSSetValue(name, value));
    if (isAccepted) this.#refused.delete(name);
    else this.#refused.add(name);
    return isAccepted;
  }

  /** @param {Report["objectives"]} objectives */
  #setObjectives(objectives) {
    for (const objective of objectives) {
      // The end of a long ID is the hash that makes it unique.
      const id = objective.id.slice(-MAX_CHARS);
      const isNew = !this.#objectiveIds.includes(id);
      const index = isNew ? this.#objectiveIds.length : this.#objectiveIds.indexOf(id);
      if (!this.#set(`cmi.objectives.${index}.id`, id)) return;
      if (isNew) this.#objectiveIds.push(id);
      this.#set(`cmi.objectives.${index}.status`, objective.status);
    }
  }

  #setExit() {
    // Only a new attempt can help a student who has failed, so that attempt is not suspended.
    this.#set(EXIT, this.status === "failed" ? "" : "suspend");
  }

  /**
   * Prepares for a visit that ends before the course has reported anything. `LMSFinish` would turn
   * `not attempted` into `completed`, and end an attempt that is not suspended.
   */
  markBegun() {
    if (this.isFirstVisit) this.#set(STATUS, "incomplete");
    this.#setExit();
  }

  /**
   * Sets the values of a report, for the next commit.
   * @param {Report} report
   */
  update({ status, score, objectives, record, location }) {
    // A pass stays and the score never drops, even if the trainer adds lessons or raises the mark.
    if (this.status !== "passed") this.status = status;
    this.score = Math.max(this.score, score);
    this.record = record;

    this.#set("cmi.core.score.min", "0");
    this.#set("cmi.core.score.max", "100");
    this.#set(LOCATION, location.length <= MAX_CHARS ? location : "");
    if (this.hasObjectives) this.#setObjectives(objectives);
    this.#set(SUSPEND_DATA, `${this.attempt};${record}`);
    this.#set(SCORE, String(this.score));
    this.#set(STATUS, this.status);
    this.#setExit();
  }

  /** @returns {boolean} Whether the platform says that it has stored the result and the progress. */
  commit() {
    this.#set("cmi.core.session_time", timespan(performance.now() - this.#startedAt));
    const isCommitted = succeeds(() => this.#api.LMSCommit(""));
    // A platform may lack the other values without losing anything.
    return isCommitted && ![SUSPEND_DATA, SCORE, STATUS, EXIT].some((name) => this.#refused.has(name));
  }

  /**
   * Commits all values of this visit, so that a platform which sends only changes cannot skip them.
   * @returns {boolean} As for `commit`.
   */
  resend() {
    const values = [...this.#values].filter(([name, value]) => value !== this.#atLaunch.get(name));
    for (const [name, value] of values) this.#set(name, standIn(name, value));
    succeeds(() => this.#api.LMSCommit(""));

    // While a page closes, its requests do not wait for each other, and no timer fires. A value
    // that overtook its stand-in would be overwritten by it.
    const end = performance.now() + HEAD_START_MS;
    while (performance.now() < end);

    for (const [name, value] of values) this.#set(name, value);
    return this.commit();
  }

  finish() {
    // Moodle would store `completed`, even for a preview (`StoreData` in `scorm_12.js`).
    if (!this.hasCredit && this.isFirstVisit) return;
    succeeds(() => this.#api.LMSFinish(""));
  }
}
