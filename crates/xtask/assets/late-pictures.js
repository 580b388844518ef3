// The pictures on the tour's cards come from the site's generator. Under `cargo xtask serve`, a page
// can open before the generator has run. This hides each missing picture, and retries until it loads.

const POLL_MS = 2_000;

/** @param {Event} event */
function awaitPicture({ target: picture }) {
  if (!(picture instanceof HTMLImageElement)) return;
  picture.style.visibility = "hidden";
  picture.onload = () => picture.style.removeProperty("visibility");
  setTimeout(() => picture.setAttribute("src", picture.src), POLL_MS);
}

// Errors of elements do not bubble.
addEventListener("error", awaitPicture, true);
