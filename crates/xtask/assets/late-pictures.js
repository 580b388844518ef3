// The pictures on the tour's cards come from the site's generator. A page that `cargo xtask serve`
// has served before that hides them, and shows them once they are built.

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
