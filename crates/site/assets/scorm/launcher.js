// The page that a learning platform opens. SCORM allows one session for each launch, but each lesson
// is a page of its own. So this page holds the session, and shows the course in a frame.
import { Delivery } from "./delivery.js";
import { Session, findApi } from "./session.js";

const { course = "", passMark = "" } = document.documentElement.dataset;
const frame = /** @type {HTMLIFrameElement} */ (document.querySelector("iframe"));

/** @param {"absent" | "refused" | "unsent" | "preview" | "no-credit" | undefined} id */
const showNotice = (id) => {
  for (const notice of document.querySelectorAll("[role=alert]")) notice.toggleAttribute("hidden", notice.id !== id);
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
 * Begins to send a session's values to the platform.
 * @param {Session} session
 * @param {string} studentPrefix
 * @returns {(report: string) => void} Takes each report of the course.
 */
const startReporting = (session, studentPrefix) => {
  // The attempt's ID is part of the storage prefix, so the browser keeps it until the platform has
  // stored it. Otherwise each launch would get a new ID, and not find the student's earlier runs.
  const unsavedKey = `${studentPrefix}unsaved-attempt`;
  if (session.attempt === "") {
    session.attempt = withStorage((storage) => storage.getItem(unsavedKey)) ?? Date.now().toString(36);
    withStorage((storage) => storage.setItem(unsavedKey, session.attempt));
  }

  /** @type {string | undefined} */
  let lastReport;
  const delivery = new Delivery(session, (isDelivered) => {
    showNotice(isDelivered ? undefined : "unsent");
    // The attempt's ID goes out with the first report.
    if (isDelivered && lastReport !== undefined) withStorage((storage) => storage.removeItem(unsavedKey));
  });
  session.markBegun();
  delivery.send();

  // A browser may cut the platform's requests short once the page closes, so the time is saved earlier.
  document.addEventListener("visibilitychange", () => {
    if (document.hidden && !session.commit()) delivery.noteFailure();
  });
  addEventListener("offline", () => delivery.noteFailure());
  addEventListener("online", () => delivery.send());
  addEventListener("pagehide", () => delivery.finish());

  return (report) => {
    if (report === lastReport) return;
    lastReport = report;
    session.update(JSON.parse(report));
    delivery.send();
  };
};

/**
 * Gives the course what it needs of a session: see `web/src/effects/package.rs`.
 * @param {Session} session
 */
const connect = (session) => {
  // The parts are encoded, so that no two students get the same prefix.
  const studentPrefix = `scorm/${course}/${encodeURIComponent(session.studentId)}/`;
  const report = session.hasCredit ? startReporting(session, studentPrefix) : () => {};
  if (!session.hasCredit) {
    showNotice(session.isPreview ? "preview" : "no-credit");
    addEventListener("pagehide", () => session.finish());
  }
  // A page that the Back button restores has finished its session.
  addEventListener("pageshow", ({ persisted }) => persisted && location.reload());

  // A visit without credit gets its own storage, or the next visit would report its results. A
  // review may share the attempt's, because that attempt is over.
  const folder = session.hasCredit || session.isReview ? session.attempt : `${session.attempt}-no-credit`;
  return {
    get attributes() {
      return {
        storagePrefix: `${studentPrefix}${folder}/`,
        student: session.studentName.trim() || session.studentId,
        passMark: String(session.passMark ?? passMark),
        credit: session.hasCredit ? "credit" : "no-credit",
        status: session.status,
        score: String(session.score),
      };
    },
    record: () => session.record,
    report,
  };
};

const api = findApi(window);
const session = api && Session.begin(api);
if (!session) showNotice(api ? "refused" : "absent");
// Without a session, the course asks for a name, which keeps the students of this browser apart.
const learningPlatform = session ? connect(session) : { attributes: { storagePrefix: `scorm/${course}/-/` } };
Object.assign(window, { learningPlatform });

// Below a platform's own headings, the lower end of this page may be out of the window. A lesson has
// its controls there.
frame.addEventListener("load", () => document.body.scrollIntoView({ block: "nearest" }));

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
frame.src = `course/index.html${/^\?(lesson|ticket|drill)=[\w-]+(&deal=[\w-]+)?$/.test(place) ? place : ""}`;
