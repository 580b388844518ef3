// For a page of documentation: a picture that links to a story becomes that story, and a link to
// live.html becomes a live cluster, as soon as it is in view. Without this script both stay links.
"use strict";
(() => {
  const frames = [];
  // `data-release="8.5"` on the script's element: the release that the documentation is for.
  const { release } = document.currentScript.dataset;
  const { origin, href: scriptFolder } = new URL(".", document.currentScript.src || location);
  // The build fills in the pages beside this script that are made for frames, such as "embed/ID.html".
  const ownPages = [/* pages */];
  /**
   * The address of the frame that a link stands for, if it leads to a story or a live cluster.
   * Other sites have folders named `incidents`, `embed` and `live` too. So the page has to be one
   * beside this script, or the link's picture has to be one that RegionScope wrote for that page.
   * @param {HTMLAnchorElement} link
   * @returns {URL | undefined}
   */
  const frameAddress = (link) => {
    // Some hosts leave out `.html`.
    const parts = /^(.*\/)(?:(incidents|embed|live)\/([a-z0-9-]+)|(?<!\/(?:incidents|embed|live)\/)(basics)|live)(?:\.html)?$/.exec(link.origin + link.pathname);
    if (!parts) return undefined;
    // The introduction's page is in no folder.
    const [, root, folder, idInFolder, introduction] = parts;
    const id = idInFolder ?? introduction;
    const page = id ? `${folder === "live" ? "live" : "embed"}/${id}.html` : "live.html";

    const isBesideScript = [scriptFolder, `${scriptFolder}zh/`].includes(root) && ownPages.includes(page);
    const pictureName = new RegExp(id ? `^${id}-(\\d+|\\d+-scene|card|start)\\.svg$` : "^playground(-\\w+)?\\.svg$");
    const picture = link.querySelector("img")?.src ?? "";
    const hasOwnPicture = picture.startsWith(`${root}pictures/`) && pictureName.test(picture.slice(`${root}pictures/`.length));
    return isBesideScript || hasOwnPicture ? new URL(root + page + link.search + link.hash) : undefined;
  };
  /** @param {URL} address */
  const isStory = ({ pathname }) => /\/embed\/[^/]+$/.test(pathname);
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
  const dress = (frame) => {
    if ("hasOwnTheme" in frame.dataset) return;
    frame.contentWindow?.postMessage({ type: "theme", theme: theme(frame), background: background(frame) }, "*");
  };
  const adopt = (frame) => {
    frames.push(frame);
    frame.addEventListener("load", () => dress(frame));
  };
  addEventListener("message", ({ data, source }) => {
    const frame = [...document.querySelectorAll("iframe")].find((one) => one.contentWindow === source);
    if (!frame || !(frames.includes(frame) || frame.src.startsWith(origin))) return;
    if (data?.type === "keystroke") frame.dispatchEvent(new KeyboardEvent("keydown", data.keystroke));
    if (data?.type === "heights") frame.dataset.heights = `${data.wide} ${data.narrow}`;
    if (data?.type === "step-height") frame.dataset.stepHeight = data.stepHeight;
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
    const address = frameAddress(link);
    // The script of another folder may have replaced the link meanwhile.
    if (!address || !link.isConnected) return;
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
    // A browser scrolls this page to a fragment in a frame of the same origin.
    const step = address.hash === "#dial" ? "dial" : /^#step-([1-9]\d*)$/.exec(address.hash)?.[1];
    if (step) {
      address.searchParams.set("step", step);
      address.hash = "";
    }
    if (address.searchParams.has("theme")) frame.dataset.hasOwnTheme = "";
    else address.searchParams.set("theme", theme(frame));
    if (release && isStory(address)) address.searchParams.set("release", release);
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
    for (const link of document.querySelectorAll('a[href*="incidents/"], a[href*="embed/"], a[href*="basics"], a[href*="live"]')) {
      const address = frameAddress(link);
      if (!address) continue;
      // Without a picture, only a link to a live cluster is replaced, and not within a sentence.
      const picture = link.querySelector("img");
      const isParagraph = link.closest("p")?.textContent.trim() === link.textContent.trim();
      if (picture || (isParagraph && !isStory(address))) seen.observe(picture ?? link);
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
