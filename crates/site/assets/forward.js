// Sends the visitor of a live page to the page that the address or the language asks for. Saved
// links to runs may point at the front page, and open in the lab.
(() => {
  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const root = new URL("..", script.src);
  const { page = "" } = script.dataset;
  const { dataset } = document.documentElement;
  const isFront = page === "index.html";
  const isPlayground = dataset.mode === "playground";

  /** @returns {string} The language that the visitor has chosen, or else the browser's. */
  const preferredLanguage = () => {
    try {
      return localStorage.getItem("regionscope.lang") ?? navigator.language;
    } catch {
      return navigator.language;
    }
  };

  /**
   * @param {boolean} isOpening Whether the page is being loaded, or only its fragment has changed.
   * @returns {string | undefined} The address to go to, relative to the site's root.
   */
  const destination = (isOpening) => {
    const { search, hash } = location;
    const query = new URLSearchParams(search);
    // The playground opens the links that it writes.
    const isLabLink = (isPlayground ? /^#v1\./ : /^#v\d+\./).test(hash);
    if (isFront && (isLabLink || query.has("incident"))) {
      // A time in such an address refers to the steps that the incident had then.
      const isOld = query.has("at") && !["rev", "cure", "lang"].some((name) => query.has(name));
      return `lab/${search}${isOld ? "&rev=1" : ""}${hash}`;
    }

    const own = document.documentElement.lang.slice(0, 2);
    const asked = ["en", "zh"].find((lang) => lang === query.get("lang"));
    if (asked) return asked === own ? undefined : (asked === "zh" ? "zh/" : "") + page + search + hash;
    const mayFollow = isOpening && isFront && isPlayground && own === "en" && !query.has("embed");
    return mayFollow && preferredLanguage().startsWith("zh") ? `zh/${search}${hash}` : undefined;
  };

  /** @param {boolean} isOpening */
  const forward = (isOpening) => {
    const address = destination(isOpening);
    if (address === undefined) return;
    // The page's other scripts may still run, and must not start the simulation.
    dataset.leaving = "";
    location.replace(new URL(address, root));
  };
  addEventListener("hashchange", () => forward(false));
  forward(true);

  // The app changes the language in place. The address follows, so that a reload keeps the language.
  new MutationObserver(([{ oldValue }]) => {
    const { lang } = document.documentElement;
    if (lang === oldValue) return;
    // The icons' relative addresses would lead into the other language's folder.
    for (const icon of document.querySelectorAll("link[rel*=icon]")) {
      if (icon instanceof HTMLLinkElement) icon.setAttribute("href", icon.href);
    }
    const path = `${lang === "en" ? "" : "zh/"}${page}${location.search}${location.hash}`;
    history.replaceState(history.state, "", new URL(path, root));
  }).observe(document.documentElement, { attributeFilter: ["lang"], attributeOldValue: true });
})();
