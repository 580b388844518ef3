// The page that a learning platform opens. SCORM allows one session for each launch, but each lesson
// is a page of its own. So this page holds the session, and shows the course in a frame.
import { Session, findApi } from "./session.js";

const { course = "", passMark = "" } = document.documentElement.dataset;
const frame = /** @type {HTMLIFrameElement} */ (document.querySelector("iframe"));

/** @param {"absent" | "refused" | undefined} problem */
const showProblem = (problem) => {
  for (const notice of document.querySelectorAll("[role=alert]")) notice.toggleAttribute("hidden", notice.id !== problem);
};

/**
 * Uses browser storage, which a platform's frame may be denied.
 * @template T
 * @param {(storage: Storage) => T} use
 * @returns {T | undefined}
 */
const withStorage = (use) => {
  try {
    return use(localStorage);
  } catch {
    return undefined;
  }
};

/**
 * Gives the course what it needs of a session: see `web/src/effects/package.rs`.
 * @param {Session} session
 */
const connect = (session) => {
  // The parts are encoded, so that no two students get the same prefix.
  const studentPrefix = `scorm/${course}/${encodeURIComponent(session.studentId)}/`;

  // The attempt's ID is part of the storage prefix, so the browser keeps it until the platform has
  // stored it. Otherwise each launch would get a new ID, and not find the student's earlier runs.
  const unsavedKey = `${studentPrefix}unsaved-attempt`;
  if (session.attempt === "") {
    session.attempt = withStorage((storage) => storage.getItem(unsavedKey)) ?? Date.now().toString(36);
    withStorage((storage) => storage.setItem(unsavedKey, session.attempt));
  }

  /** @type {string | undefined} */
  let lastReport;
  let isSaved = false;
  const save = () => {
    if (lastReport === undefined) return;
    isSaved = session.save(JSON.parse(lastReport));
    if (isSaved) withStorage((storage) => storage.removeItem(unsavedKey));
    showProblem(isSaved ? undefined : "refused");
  };

  // A browser may cut the platform's requests short once the page closes, so the time is saved earlier.
  document.addEventListener("visibilitychange", () => document.hidden && save());
  addEventListener("online", save);
  addEventListener("pagehide", () => {
    lastReport = undefined;
    session.finish();
  });
  // A page that the Back button restores has finished its session.
  addEventListener("pageshow", ({ persisted }) => persisted && location.reload());

  return {
    attributes: {
      storagePrefix: `${studentPrefix}${session.attempt}/`,
      student: session.studentName.trim() || session.studentId,
      passMark: String(session.passMark ?? passMark),
    },
    record: () => session.record,
    /** @param {string} report */
    report: (report) => {
      if (isSaved && report === lastReport) return;
      lastReport = report;
      save();
    },
  };
};

const api = findApi(window);
const session = api && Session.begin(api);
if (!session) showProblem(api ? "refused" : "absent");
// Without a session, the course asks for a name, which keeps the students of this browser apart.
const learningPlatform = session ? connect(session) : { attributes: { storagePrefix: `scorm/${course}/-/` } };
Object.assign(window, { learningPlatform });

// The notices follow the language of the course.
frame.addEventListener("load", () => {
  const root = frame.contentDocument?.documentElement;
  if (!root) return;
  const follow = () => (document.documentElement.lang = root.lang);
  follow();
  new MutationObserver(follow).observe(root, { attributeFilter: ["lang"] });
});

// A platform may add parameters of its own to this page's address, and may keep an old location.
const place = session ? session.location : location.search;
frame.src = `course/index.html${/^\?(lesson|ticket|drill)=[\w-]+$/.test(place) ? place : ""}`;
