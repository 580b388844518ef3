// Keeps the waiting page of `cargo xtask serve` up to date, and loads its address once that is built.

/** The status of the waiting page: see waiting_page.rs. */
const NOT_READY = 409;
const POLL_MS = 1_000;

/**
 * Replaces only the parts that have changed, so that the focus and a selected error stay.
 * @param {string} html The current waiting page.
 */
function showProgress(html) {
  const page = new DOMParser().parseFromString(html, "text/html");
  for (const part of page.querySelectorAll("main > [id]")) {
    const shown = document.getElementById(part.id);
    if (!shown?.isEqualNode(part)) shown?.replaceChildren(...part.childNodes);
  }
}

/** @returns {Promise<void>} */
async function poll() {
  try {
    const response = await fetch(location.href, { cache: "no-store" });
    if (response.status !== NOT_READY) {
      location.reload();
      return;
    }
    showProgress(await response.text());
    document.body.classList.remove("unanswered");
  } catch {
    document.body.classList.add("unanswered");
  }
  setTimeout(poll, POLL_MS);
}

setTimeout(poll, POLL_MS);
