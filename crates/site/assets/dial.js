// A story's dial: the marks, the pictures and the link follow its slider. The pictures come from one
// file, which is loaded when the section comes near. The player moves the section into the story while
// it is a slide, and then also moves the slider. Whatever moves it sends the event `input`.
"use strict";
addEventListener("DOMContentLoaded", () => {
  /** The pictures are loaded when their place is this far below the window. */
  const NEAR = "150px";
  /** After this long, a download that has stalled counts as failed, and can be tried again. */
  const MAX_LOADING_MS = 30_000;
  const dial = document.getElementById("dial");
  const slider = dial?.querySelector("input");
  const link = dial?.querySelector(".dial-play");
  const place = dial?.querySelector(".dial-pictures");
  const failure = dial?.querySelector("[role=alert]");
  if (!(dial?.dataset.dialSrc && slider && place && link instanceof HTMLAnchorElement && failure instanceof HTMLElement)) return;
  const source = dial.dataset.dialSrc;
  /** The row of the values, and that of each release. A row's first cell is its heading. */
  const rows = [...dial.querySelectorAll(".dial-values, .dial-runs")].map((row) => [...row.children]);
  const story = { value: slider.defaultValue, address: link.href };

  /** @type {Element[] | null} For each value, the group with its pictures. */
  let groups = null;

  const showPictures = () => {
    const group = groups?.[slider.valueAsNumber];
    // Without the file, only the address of the story's own run is known.
    const isStory = slider.value === story.value && story.address !== "";
    link.hidden = !group && !isStory;
    link.href = isStory ? story.address : `${dial.dataset.lab}${group?.getAttribute("data-run") ?? ""}`;
    for (const box of dial.querySelectorAll("div[data-box]")) {
      const picture = group?.querySelector(`[data-box=${box.getAttribute("data-box")}] > svg`);
      if (picture) box.replaceChildren(picture.cloneNode(true));
    }
  };

  const loadPictures = async () => {
    if (groups || dial.hasAttribute("data-busy")) return;
    dial.toggleAttribute("data-busy", true);
    try {
      const response = await fetch(source, { signal: AbortSignal.timeout(MAX_LOADING_MS) });
      const file = new DOMParser().parseFromString(await response.text(), "text/html");
      const found = [...file.querySelectorAll("[data-run]")];
      if (found.length === Number(slider.max) + 1) groups = found;
    } catch {
      // The reader is told below, as for a file that is not the dial's.
    }
    failure.hidden = groups !== null;
    dial.removeAttribute("data-busy");
    showPictures();
  };

  const showMarks = () => {
    const column = slider.valueAsNumber + 1;
    for (const cells of rows) cells.forEach((cell, index) => cell.classList.toggle("chosen", index === column));
    const [values, ...releases] = rows;
    const results = releases.map((cells) => `${cells[0].textContent}: ${cells[column].lastChild?.textContent}`);
    slider.ariaValueText = [values[column].textContent, ...results].join(". ");
  };

  const follow = () => {
    showMarks();
    showPictures();
    loadPictures();
  };

  slider.addEventListener("input", follow);
  // A whole column is easier to hit than its stop of the slider.
  for (const [, ...cells] of rows) {
    cells.forEach((cell, index) => {
      cell.addEventListener("click", () => {
        slider.valueAsNumber = index;
        slider.dispatchEvent(new Event("input"));
      });
    });
  }
  dial.style.setProperty("--values", `${Number(slider.max) + 1}`);
  showMarks();
  new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && loadPictures(), { rootMargin: NEAR }).observe(place);
});
