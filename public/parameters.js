// Turns the parameters of the address into attributes of <html>, which the app and the poster read.
// This is a classic script, so that it runs before the first paint.
(() => {
  const { dataset } = document.documentElement;
  // Changing the address would cancel the forwarding.
  if ("leaving" in dataset) return;
  const address = new URL(location.href);
  const query = address.searchParams;

  // In the single file, scripts have `data:` addresses and there is no site.
  const { src } = /** @type {HTMLScriptElement} */ (document.currentScript);
  if (src.startsWith("http")) dataset.root = new URL("..", src).pathname;
  if (query.get("embed") === "1") {
    dataset.mode = "embed";
    delete dataset.waits;
  }
  for (const name of ["actions", "touch", "open", "sequence", "side", "stage"]) {
    const value = query.get(name);
    if (value !== null) dataset[name] = value;
  }
  const theme = query.get("theme");
  if (theme === "light" || theme === "dark") dataset.theme = theme;
  const lang = query.get("lang");
  if (lang === "en" || lang === "zh") dataset.lang = lang;

  /**
   * Whether the fragment begins like a link. As for `find_link` in crates/scenario/src/link/address.rs,
   * a mail or chat program may have added punctuation or escapes.
   * @returns {boolean}
   */
  const hasLink = () => /^#([^a-zA-Z\d%]|%\w\w)*v\d+(\.|%2[eE])/.test(location.hash);

  /**
   * Whether the query names another run than the poster's. The names are those of `QueryParameters` in
   * crates/scenario/src/link/query.rs.
   * @returns {boolean}
   */
  const namesOtherRun = () =>
    [...query].some(([written, value]) => {
      const name = written.toLowerCase().replace(/^(amp;)+/, "");
      // On the playground's own page, the poster shows the tour, and not the free play of `incident=playground`.
      if (name === "incident") return value !== "playground" || dataset.mode === "playground";
      return ["a", "b", "c", "d", "at", "cure", "rev", "seed"].includes(name);
    });

  /**
   * Whether the app will take its run from the tab's storage: see `open_with_storage` in web/src/opening.rs.
   * @returns {boolean}
   */
  const hasStoredRun = () => {
    if (dataset.mode === "embed") return false;
    // crash.js keeps a count in the history entry, from the first time that the app has run in it.
    const isReload = history.state?.crashes !== undefined;
    // The lab continues the tab's last run. The playground does so only after a reload.
    const continuesRun = dataset.mode === "lab" || isReload;
    try {
      // "Check your cluster" passes its run under the first key.
      return Boolean(sessionStorage.getItem("regionscope.open") || (continuesRun && sessionStorage.getItem("regionscope.v2.tab")));
    } catch {
      // Where storage is forbidden, the app finds no run in it either.
      return false;
    }
  };

  // The poster shows the start of the playground, and must not stand in for another run.
  // With `data-asked`, poster.css shows a neutral cover in its place.
  const isOtherRun = hasLink() || (dataset.run ? query.has("incident") : namesOtherRun());
  if (isOtherRun || hasStoredRun()) dataset.asked = "";
  // Nor must it stand in for another view of its own run.
  else if (/^(\d+|ranges)$/.test(dataset.sequence ?? dataset.open ?? "")) dataset.asked ??= "view";

  // A link may be pasted into the address bar while the app loads. Earlier clicks were not meant for its run.
  addEventListener("hashchange", () => {
    if (!hasLink()) return;
    dataset.asked = "";
    delete dataset.touch;
    delete dataset.still;
  });

  // A page that was made from a scenario file has its run in itself, and a poster of that run.
  if (dataset.run && !isOtherRun) {
    address.hash = dataset.run;
    history.replaceState(null, "", address);
  }

  dataset.query = address.search;
  // An embed keeps its parameters: after a reload it must still be the same embed.
  const used = dataset.mode === "embed" ? ["touch"] : ["touch", "open", "sequence", "side", "theme", "lang", "still"];
  if (used.some((name) => query.has(name))) {
    for (const name of used) query.delete(name);
    history.replaceState(null, "", address);
  }
})();
