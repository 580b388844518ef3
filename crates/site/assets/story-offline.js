// Lets a talk survive its network. Going full screen keeps what the talk needs for offline use. A
// frame that gets an error page instead of the lab receives the event `unavailable`, and no dialog
// waits for ever. story-live.js shows still pictures without the simulation.
"use strict";
addEventListener("DOMContentLoaded", () => {
  /** The longest wait for the lab or the search over a story. */
  const MAX_LOADING_MS = 20_000;
  const story = document.querySelector("article.story");
  const dialog = story?.querySelector("dialog.lab");
  const isSingleFile = document.getElementById("packed-lab") !== null;
  if (!story || !(dialog instanceof HTMLDialogElement) || isSingleFile) return;

  /** @returns {Promise<void>} */
  const keepTalk = async () => {
    const dial = document.querySelector("[data-dial-src]")?.getAttribute("data-dial-src");
    const { keepOffline } = await import("./offline.js");
    await keepOffline([location.href, "lab/", ...(dial ? [new URL(dial, location.href).href] : [])]);
  };
  story.addEventListener("fullscreenchange", () => {
    // Where the browser keeps nothing, the talk still has its still pictures.
    if (document.fullscreenElement) keepTalk().catch(() => {});
  });

  // A browser reports no error for a frame, but loads an error page. The event does not bubble.
  story.addEventListener("load", ({ target: frame }) => {
    // In a sandbox without an origin, the lab is as unreadable as an error page.
    if (!(frame instanceof HTMLIFrameElement && frame.src) || origin === "null") return;
    const isLab = frame.contentDocument?.getElementById("app");
    if (isLab) frame.dataset.arrived = "";
    else frame.dispatchEvent(new CustomEvent("unavailable"));
  }, true);

  /**
   * Says in the dialog that its frame has failed. The frame goes, because it would keep a remote's keys.
   * @param {Element} frame
   */
  const giveUp = (frame) => {
    if (!frame.isConnected) return;
    frame.replaceWith(Object.assign(document.createElement("div"), { hidden: true }));
    dialog.classList.remove("loading");
    dialog.querySelector("p")?.replaceChildren(story.querySelector(".detour")?.getAttribute("data-unavailable") ?? "");
    window.focus();
    dialog.querySelector("button")?.focus({ preventScroll: true });
  };

  new MutationObserver(() => {
    const frame = dialog.querySelector("iframe");
    if (!frame) return;
    frame.addEventListener("unavailable", () => giveUp(frame));
    setTimeout(() => {
      const isBlank = origin !== "null" && !("arrived" in frame.dataset);
      if (isBlank || dialog.matches(".loading")) giveUp(frame);
    }, MAX_LOADING_MS);
  }).observe(dialog, { childList: true });
  addEventListener("message", ({ data, source }) => {
    const frame = dialog.querySelector("iframe");
    if (data === "failed" && frame && source === frame.contentWindow) giveUp(frame);
  });
});
