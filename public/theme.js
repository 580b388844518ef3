// Sets the remembered look and language before the first paint, so that nothing flashes, and
// follows the system where nothing else is wished for.
(() => {
  const root = document.documentElement;
  const asked = {
    contrast: ["more", matchMedia("(prefers-contrast: more)")],
    motion: ["less", matchMedia("(prefers-reduced-motion: reduce)")],
  };
  // An embed leaves the reader's storage alone, and follows the theme of the page around it.
  const isEmbed = root.dataset.mode === "embed";
  addEventListener("message", ({ data }) => {
    if (isEmbed && data?.type === "theme" && ["light", "dark"].includes(data.theme)) root.dataset.theme = data.theme;
  });
  const remembered = (name) => {
    if (isEmbed) return null;
    try {
      return localStorage.getItem(`${root.dataset.storagePrefix ?? ""}regionscope.${name}`);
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
  // The page's folder or its address may name a language.
  const lang = { en: "en", zh: "zh-CN" }[root.dataset.lang];
  if (lang && !isEmbed && !("leaving" in root.dataset)) {
    try {
      localStorage.setItem("regionscope.lang", lang);
    } catch {
      // Then the next visit begins in the browser's language.
    }
  }
  if (root.dataset.theme === "auto") {
    root.dataset.theme = ["light", "dark"].find((theme) => theme === remembered("theme")) ?? "auto";
  }
  root.lang = lang ?? ((remembered("lang") ?? navigator.language).startsWith("zh") ? "zh-CN" : "en");
  follow();
  for (const [, query] of Object.values(asked)) query.addEventListener("change", follow);
})();
