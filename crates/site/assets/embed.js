// For a page of documentation: a picture that links to a story becomes that story, and a link to
// live.html becomes a live cluster, as soon as it is in view. Without this script both stay links.
"use strict";
(() => {
  const frames = [];
  // `data-release="8.5"` on the script's element: the release that the documentation is for.
  const { release } = document.currentScript.dataset;
  const { origin, href: scriptFolder } = new URL(".", document.currentScript.src || location);
  // A link within a sentence stays a link.
  const isLive = (link) =>
    link.origin === origin &&
    /\/live(\/[^/]+)?\.html$/.test(link.pathname) &&
    (link.querySelector("img") || link.closest("p")?.textContent.trim() === link.textContent.trim());
  /**
   * Whether a picture links to a story's page for frames. Other sites have a folder `embed` too, so
   * the page has to be beside this script, or the picture has to come from its `../pictures/`.
   * @param {HTMLImageElement} picture
   * @returns {boolean}
   */
  const linksToEmbed = ({ parentElement: link, src }) =>
    /\/embed\/[^/]+\.html$/.test(link.pathname) &&
    (["embed/", "zh/embed/"].some((folder) => link.href.startsWith(scriptFolder + folder)) ||
      src.startsWith(new URL("../pictures/", link.href).href));
  // Tools name their dark themes as they like, but on each of them the letters are light.
  const theme = (frame) => {
    const [red, green, blue] = getComputedStyle(frame).color.match(/[\d.]+/g).map(Number);
    return 1.5 < red + green + blue ? "dark" : "light";
  };
  // The first opaque colour behind a frame.
  const background = (frame) => {
    for (let around = frame.parentElement; around; around = around.parentElement) {
      const colour = getComputedStyle(around).backgroundColor;
      if (!/^rgba|\//.test(colour)) return colour;
    }
    return undefined;
  };
  const dress = (frame) => frame.contentWindow?.postMessage({ theme: theme(frame), background: background(frame) }, "*");
  const adopt = (frame) => {
    frames.push(frame);
    frame.addEventListener("load", () => dress(frame));
  };
  addEventListener("message", ({ data, source }) => {
    const frame = [...document.querySelectorAll("iframe")].find((one) => one.contentWindow === source && one.src.startsWith(origin));
    if (!frame) return;
    if (data?.keystroke) frame.dispatchEvent(new KeyboardEvent("keydown", data.keystroke));
    if (/^\d+ \d+$/.test(data?.heights)) frame.dataset.heights = data.heights;
    if (Number.isFinite(data?.stepHeight)) frame.dataset.stepHeight = data.stepHeight;
    fit(frame);
  });
  // The frames that this script has made get the height of a runbook's step, or else the height for
  // their column.
  const fit = (frame) => {
    if (frame.style.getPropertyPriority("height") !== "important") return;
    const [wide, narrow] = frame.dataset.heights?.split(" ") ?? [420, 760];
    const height = frame.dataset.stepHeight ?? (frame.clientWidth < 640 ? narrow : wide);
    // Near its end, a page that gets shorter scrolls, and the controls would move away from the
    // pointer. Padding keeps the page just long enough.
    const { scrollTop, scrollHeight, clientHeight } = document.scrollingElement;
    const spare = scrollTop > 0 ? scrollHeight - scrollTop - clientHeight : Infinity;
    const padding = Math.max(frame.offsetHeight - height - spare, 0);
    frame.style.setProperty("padding-bottom", `${padding}px`, "important");
    frame.style.setProperty("height", `${height}px`, "important");
  };
  addEventListener("resize", () => frames.forEach(fit));
  const show = (shown) => {
    const link = shown.closest("a");
    const isStory = !isLive(link);
    const frame = document.createElement("iframe");
    const width = link.parentElement.clientWidth;
    // The page's own rules for frames must not reach this one.
    const style = {
      all: "initial",
      color: "color-mix(in srgb, currentcolor, currentcolor)",
      display: "block",
      width: "100%",
      height: width < 640 ? "760px" : "420px",
    };
    for (const [name, value] of Object.entries(style)) frame.style.setProperty(name, value, "important");
    frame.title = shown.alt ?? link.textContent;
    frame.allow = "fullscreen";
    link.replaceWith(frame);
    const address = new URL(link.href);
    address.pathname = address.pathname.replace("/incidents/", "/embed/");
    // A browser scrolls this page to a fragment in a frame of the same origin.
    const step = address.hash === "#dial" ? "dial" : /^#step-([1-9]\d*)$/.exec(address.hash)?.[1];
    if (step) {
      address.searchParams.set("step", step);
      address.hash = "";
    }
    address.searchParams.set("theme", theme(frame));
    if (release && isStory) address.searchParams.set("release", release);
    frame.src = address;
    adopt(frame);
  };
  const seen = new IntersectionObserver((entries) => {
    for (const { isIntersecting, target } of entries) {
      if (!isIntersecting) continue;
      seen.unobserve(target);
      show(target);
    }
  });
  // Some tools change pages without loading them, and all let readers change the theme.
  const update = () => {
    document.querySelectorAll('a[href*="incidents/"] > img').forEach((picture) => seen.observe(picture));
    for (const picture of document.querySelectorAll('a[href*="embed/"] > img')) {
      if (linksToEmbed(picture)) seen.observe(picture);
    }
    for (const link of document.querySelectorAll('a[href*="live.html"], a[href*="live/"]')) {
      if (isLive(link)) seen.observe(link.querySelector("img") ?? link);
    }
    // A frame that the author wrote follows the page too, unless its address names a theme.
    for (const frame of document.querySelectorAll("iframe[src]")) {
      const isOurs = frame.src.startsWith(origin) && /\/(embed\/|live[./])/.test(frame.src);
      if (!isOurs || frame.src.includes("theme=") || frames.includes(frame)) continue;
      frame.style.color = "color-mix(in srgb, currentcolor, currentcolor)";
      adopt(frame);
    }
    frames.forEach(dress);
  };
  const begin = () => {
    const changes = new MutationObserver(update);
    changes.observe(document, { childList: true, subtree: true });
    for (const one of [document.documentElement, document.body]) changes.observe(one, { attributes: true });
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", update);
    update();
  };
  // React compares the page with what it would have made, and makes it anew where they differ.
  if (document.readyState === "complete") begin();
  else addEventListener("load", () => setTimeout(begin, 500));
})();
