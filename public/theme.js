// Sets the remembered look and language before the first paint, so that nothing flashes, and
// follows the system where nothing else is wished for.
(() => {
  const root = document.documentElement;
  const asked = {
    contrast: ["more", matchMedia("(prefers-contrast: more)")],
    motion: ["less", matchMedia("(prefers-reduced-motion: reduce)")],
  };
  const remembered = (name) => {
    try {
      return localStorage.getItem(`regionscope.${name}`);
    } catch {
      // Storage may be forbidden; the system's preferences do then.
      return null;
    }
  };
  const follow = () => {
    for (const [name, [word, query]] of Object.entries(asked)) {
      root.dataset[name] = query.matches || remembered(name) === word ? word : "auto";
    }
  };
  // A page of the site opens the lab in its own language.
  const address = new URL(location);
  const lang = new Map([["en", "en"], ["zh", "zh-CN"]]).get(address.searchParams.get("lang"));
  if (lang) {
    address.searchParams.delete("lang");
    history.replaceState(null, "", address);
    try {
      localStorage.setItem("regionscope.lang", lang);
    } catch {
      // Then the next visit begins in the browser's language.
    }
  }
  // What is drawn before the page begins is its first incident.
  if (location.search || location.hash) root.dataset.asked = "";
  root.dataset.theme = ["light", "dark"].find((theme) => theme === remembered("theme")) ?? "auto";
  root.lang = lang ?? ((remembered("lang") ?? navigator.language).startsWith("zh") ? "zh-CN" : "en");
  follow();
  for (const [, query] of Object.values(asked)) query.addEventListener("change", follow);
})();
