// Connects a page of the course to the package's launcher, in whose frame it runs. This is a classic
// script, so that the storage keys have their prefix before any other script reads them.
(() => {
  /** @typedef {{ attributes: Record<string, string> }} Connection */
  /** @type {Connection | undefined} */
  let learningPlatform;
  try {
    ({ learningPlatform } = /** @type {{ learningPlatform?: Connection }} */ (parent));
  } catch {
    // The page around the frame has another origin, so it is not the launcher.
  }

  const { dataset } = document.documentElement;
  if (learningPlatform) {
    Object.assign(dataset, learningPlatform.attributes);
    // The wasm module calls it.
    Object.assign(window, { learningPlatform });
  } else {
    // A lesson that was opened in a tab of its own would report nothing, and not say so.
    // `leaving` tells start.js not to load the app meanwhile.
    dataset.leaving = "";
    location.replace(`../index.html${location.search}`);
  }
})();
