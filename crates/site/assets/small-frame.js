// Works the buttons that a story has in a small frame: the switch between two releases, and the
// button that unfolds the sentence. Both choices hold for all steps. The event `layoutchange` tells
// story-live.js of them.
"use strict";
addEventListener("DOMContentLoaded", () => {
  const story = document.querySelector("article.story:has(.small-frame)");
  if (!(story instanceof HTMLElement)) return;

  // The parameter `release` may have chosen a side before the first step.
  const updateButtons = () => {
    for (const button of story.querySelectorAll(".release-switch button")) {
      button.ariaPressed = String(button.getAttribute("value") === (story.dataset.side ?? "0"));
    }
    for (const button of story.querySelectorAll(".unfold")) button.ariaExpanded = String(story.matches(".unfolded"));
  };
  updateButtons();
  story.addEventListener("step", updateButtons);

  story.addEventListener("click", ({ target }) => {
    if (!(target instanceof HTMLButtonElement && target.closest(".small-frame"))) return;
    if (target.matches(".unfold")) story.classList.toggle("unfolded");
    else story.dataset.side = target.value;
    updateButtons();
    story.dispatchEvent(new CustomEvent("layoutchange"));
  });
});
