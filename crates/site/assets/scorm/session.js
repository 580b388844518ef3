// One visit of a student to a learning platform, in the terms of SCORM 1.2's run-time environment.
// The course decides the results. This script only passes them on.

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

/** The limit of an objective's ID, and of the location. */
const MAX_CHARS = 255;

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
  /** @type {Map<string, string>} The values that the platform has accepted in this visit. */
  #accepted = new Map();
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
    this.location = this.#get("cmi.core.lesson_location");

    // The scores are whole numbers, so a mark of 79.5 asks for 80. A mark of 0 stands for none: it
    // would pass every student who opens the course.
    const mark = Math.ceil(parseFloat(this.#get("cmi.student_data.mastery_score")));
    this.passMark = mark > 0 && mark <= 100 ? mark : undefined;

    // A platform begins a new attempt with empty `suspend_data`.
    const [attempt, record = ""] = this.#get("cmi.suspend_data").split(";");
    this.attempt = attempt;
    this.record = record;
    this.hasPassed = attempt !== "" && this.#get("cmi.core.lesson_status") === "passed";
    this.score = attempt === "" ? 0 : Number(this.#get("cmi.core.score.raw")) || 0;

    // A platform need not support objectives. Then it has no count of them.
    const count = parseInt(this.#get("cmi.objectives._count"));
    this.hasObjectives = count >= 0;
    for (let index = 0; index < count; index++) this.#objectiveIds.push(this.#get(`cmi.objectives.${index}.id`));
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
   * @param {string} name
   * @param {string} value
   * @returns {boolean} Whether the platform has the value now.
   */
  #set(name, value) {
    if (this.#accepted.get(name) === value) return true;
    const isAccepted = succeeds(() => this.#api.LMSSetValue(name, value));
    if (isAccepted) this.#accepted.set(name, value);
    return isAccepted;
  }

  /** @param {Report["objectives"]} objectives */
  #setObjectives(objectives) {
    for (const objective of objectives) {
      // The end of a long ID is the hash that makes it unique.
      const id = objective.id.slice(-MAX_CHARS);
      if (!this.#objectiveIds.includes(id)) {
        if (!this.#set(`cmi.objectives.${this.#objectiveIds.length}.id`, id)) return;
        this.#objectiveIds.push(id);
      }
      this.#set(`cmi.objectives.${this.#objectiveIds.indexOf(id)}.status`, objective.status);
    }
  }

  /**
   * Passes a report on, and commits it.
   * @param {Report} report
   * @returns {boolean} Whether the platform has stored the result and the progress.
   */
  save({ status, score, objectives, record, location }) {
    // A pass stays and the score never drops, even if the trainer adds lessons or raises the mark.
    this.hasPassed ||= status === "passed";
    this.score = Math.max(this.score, score);
    this.record = record;
    const keptStatus = this.hasPassed ? "passed" : status;

    // A platform may lack these without losing the result.
    this.#set("cmi.core.score.min", "0");
    this.#set("cmi.core.score.max", "100");
    this.#set("cmi.core.lesson_location", location.length <= MAX_CHARS ? location : "");
    if (this.hasObjectives) this.#setObjectives(objectives);

    const accepted = [
      this.#set("cmi.suspend_data", `${this.attempt};${record}`),
      this.#set("cmi.core.score.raw", String(this.score)),
      this.#set("cmi.core.lesson_status", keptStatus),
      // Only a new attempt can help a student who has failed, so that attempt is not suspended.
      this.#set("cmi.core.exit", keptStatus === "failed" ? "" : "suspend"),
    ];
    return this.commit() && !accepted.includes(false);
  }

  /** @returns {boolean} Whether the platform has stored the time, and all that was set before. */
  commit() {
    this.#set("cmi.core.session_time", timespan(performance.now() - this.#startedAt));
    return succeeds(() => this.#api.LMSCommit(""));
  }

  finish() {
    this.commit();
    succeeds(() => this.#api.LMSFinish(""));
  }
}
