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
  if (query.get("embed") === "1") dataset.mode = "embed";
  for (const name of ["actions", "touch", "open", "sequence", "side", "stage"]) {
    const value = query.get(name);
    if (value !== null) dataset[name] = value;
  }
  const theme = query.get("theme");
  if (theme === "light" || theme === "dark") dataset.theme = theme;
  const lang = query.get("lang");
  if (lang === "en" || lang === "zh") dataset.lang = lang;

  // The poster shows the start of the playground, and must not stand in for another run.
  const isOtherRun =
    /^#v\d+\./.test(address.hash) ||
    (query.get("incident") ?? "playground") !== "playground" ||
    ["a", "at", "seed"].some((name) => query.has(name));
  if (isOtherRun) dataset.asked = "";
  // Nor must it stand in for another view of its own run.
  else if (/^(\d+|ranges)$/.test(dataset.sequence ?? dataset.open ?? "")) dataset.asked ??= "view";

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
