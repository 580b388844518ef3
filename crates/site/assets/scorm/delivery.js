// Sees to it that a session's values reach the platform. A commit's answer does not prove that:
// after a network error, Moodle falls back to a beacon and reports success (`request.js`). So a
// commit counts only if the platform's server answers just after it.

/** @import { Session } from "./session.js" */

const RETRY_MS = 15_000;
const ANSWER_TIMEOUT_MS = 10_000;

/** @returns {Promise<boolean>} Whether the server of this page, which is the platform's, works. */
const isServerUp = async () => {
  try {
    const signal = AbortSignal.timeout(ANSWER_TIMEOUT_MS);
    const { status } = await fetch(location.href, { method: "HEAD", cache: "no-store", signal });
    return status < 500;
  } catch {
    return false;
  }
};

export class Delivery {
  #session;
  #onResult;
  /** Whether a commit may have been lost, so that the next one has to carry all values. */
  #needsResend = false;
  /** Lets `send` notice a failure that happened while it waited for the server. */
  #failureCount = 0;
  #isFinished = false;
  /** @type {number | undefined} */
  #retryTimer;

  /**
   * @param {Session} session
   * @param {(isDelivered: boolean) => void} onResult Is told whether the platform has all values.
   */
  constructor(session, onResult) {
    this.#session = session;
    this.#onResult = onResult;
  }

  /** Commits what the session has set, together with what an earlier commit may have lost. */
  async send() {
    if (this.#isFinished) return;
    const earlierFailureCount = this.#failureCount;
    const isCommitted = this.#needsResend ? this.#session.resend() : this.#session.commit();
    if (!isCommitted || !(await isServerUp())) {
      this.noteFailure();
    } else if (this.#failureCount === earlierFailureCount) {
      this.#needsResend = false;
      clearTimeout(this.#retryTimer);
      this.#onResult(true);
    }
  }

  /** Assumes that values were lost, and sends them again as soon as the server answers. */
  noteFailure() {
    if (this.#isFinished) return;
    this.#needsResend = true;
    this.#failureCount++;
    this.#onResult(false);

    // A commit blocks the page until it ends, so none is tried while the server is down.
    const retry = async () => ((await isServerUp()) ? this.send() : this.noteFailure());
    clearTimeout(this.#retryTimer);
    this.#retryTimer = setTimeout(retry, RETRY_MS);
  }

  /** Ends the visit. All values are sent again, because a loss can go unnoticed. */
  finish() {
    this.#isFinished = true;
    this.#session.resend();
    this.#session.finish();
  }
}
