// For a page of documentation: each picture that links to an incident becomes the figure itself as
// soon as it is in view. Without this script it stays a picture with a link.
"use strict";
(() => {
  const frames = [];
  // `data-release="8.5"` on the script's element: the release that the documentation is for.
  const { release } = document.currentScript.dataset;
  // Tools name their dark themes as they like, but on each of them the letters are light.
  const theme = (frame) => {
    const [red, green, blue] = getComputedStyle(frame).color.match(/[\d.]+/g).map(Number);
    return 1.5 < red + green + blue ? "dark" : "light";
  };
  const show = (picture) => {
    const link = picture.parentElement;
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
    frame.title = picture.alt;
    frame.allow = "fullscreen";
    link.replaceWith(frame);
    const address = new URL(link.href);
    address.pathname = address.pathname.replace("/incidents/", "/embed/");
    address.searchParams.set("theme", theme(frame));
    if (release) address.searchParams.set("release", release);
    frame.src = address;
    frames.push(frame);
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
    for (const frame of frames) frame.contentWindow?.postMessage({ theme: theme(frame) }, "*");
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
