// The buttons that copy a step's commands.
"use strict";
addEventListener("click", ({ target }) => {
  const button = target instanceof Element && target.closest(".commands > button");
  const lines = button instanceof HTMLElement && button.previousElementSibling;
  if (!(button instanceof HTMLElement) || !lines) return;
  // A frame needs a permission for the clipboard, but may copy its own selection.
  getSelection()?.selectAllChildren(lines);
  const isCopied = document.execCommand("copy");
  if (isCopied) getSelection()?.removeAllRanges();
  const label = (button.dataset.label ??= button.textContent ?? "");
  button.setAttribute("aria-live", "polite");
  button.textContent = button.dataset[isCopied ? "copied" : "failed"] ?? "";
  setTimeout(() => (button.textContent = label), 2000);
});
