// Moodle commits only the values that differ from the last commit, even if that one never arrived
// (`CollectData` in `scorm_12.js`). To send a value again, a session first commits a *stand-in* for
// it. The commit after that can be lost, so a stand-in never claims more than its value does.

export const STATUS = "cmi.core.lesson_status";
export const SCORE = "cmi.core.score.raw";
export const LOCATION = "cmi.core.lesson_location";
export const EXIT = "cmi.core.exit";
export const SUSPEND_DATA = "cmi.suspend_data";

/** The limit of an objective's ID, and of the location. */
export const MAX_CHARS = 255;

/** The end of the stand-in for an objective's ID. No exercise has an ID that ends like this. */
export const ID_SUFFIX = ".";

/** A platform compares scores as numbers. It rounds this difference away when it shows one. */
const SCORE_STEP = 0.000001;

/**
 * @param {string} name
 * @param {string} value
 * @returns {string} The value itself if every other one would claim more.
 */
export const standIn = (name, value) => {
  if (name.endsWith("status")) {
    if (["passed", "completed", "failed"].includes(value)) return "incomplete";
    // Only an objective can be set to `not attempted`.
    return name === STATUS ? value : "not attempted";
  }
  if (name.startsWith("cmi.core.score.")) return Number(value) > 0 ? (Number(value) - SCORE_STEP).toFixed(6) : value;
  if (name.endsWith(".id")) return `${value}${ID_SUFFIX}`.slice(-MAX_CHARS);
  // What follows a second semicolon is never read.
  if (name === SUSPEND_DATA) return `${value};`;
  if (name === LOCATION) return value === "" ? "?" : "";
  if (name === EXIT) return value === "" ? "suspend" : "";
  return value;
};
