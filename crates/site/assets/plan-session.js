// Keeps a topology and its form on "Check your cluster" over a reload, in the storage of the tab. The files of a running
// cluster are not kept: they can be large, and they go out of date.

const STORAGE_KEY = "regionscope.plan.1";

/**
 * The input of a page about a topology. Without files, the form describes the cluster.
 * @typedef {object} SavedPlan
 * @property {{ name: string, bytes: number[] }[]} files The oldest first.
 * @property {string} [form] The form's JSON, once the user has changed it.
 */

/** @type {SavedPlan | undefined} */
let plan;

/** @returns {void} */
const store = () => {
  try {
    // If the new value does not fit, the old one must not come back.
    sessionStorage.removeItem(STORAGE_KEY);
    if (plan) sessionStorage.setItem(STORAGE_KEY, JSON.stringify(plan));
  } catch {
    // The storage is full or forbidden. The page works all the same, until it is reloaded.
  }
};

/**
 * Saves what the page has begun to show.
 * @param {SavedPlan | undefined} shown `undefined` if that is no topology.
 * @returns {void}
 */
export const savePlan = (shown) => {
  plan = shown;
  store();
};

/**
 * @param {string} form The form's JSON.
 * @returns {void}
 */
export const saveForm = (form) => {
  if (plan) savePlan({ ...plan, form });
};

/**
 * The request that shows the saved input again after a reload, or after Back. A link to the page begins afresh.
 * @returns {{ added: File[], describes: boolean, form: string | undefined } | undefined}
 */
export const requestForSavedPlan = () => {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  if (navigation?.type === "navigate") savePlan(undefined);
  try {
    /** @type {SavedPlan} */
    const { files, form } = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "null");
    const added = files.map(({ name, bytes }) => new File([Uint8Array.from(bytes)], name));
    return { added, describes: added.length === 0, form };
  } catch {
    // Nothing is saved, or the storage is forbidden.
    return undefined;
  }
};
