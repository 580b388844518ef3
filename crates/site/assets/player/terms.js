// What opens over a story's picture: the explanation of a term, and "Why?". Escape closes both, and
// so does a click beside them.
import { bringIntoView, closestToTarget, findAll, findOne, shownScene } from "./page.js";
import { parameters } from "./parameters.js";

/**
 * Explains a term below the sentence that has it, or closes that explanation.
 * @type {(term: HTMLAnchorElement) => void}
 */
const toggleTerm = (term) => {
  const shown = document.querySelector("[data-of]");
  shown?.remove();
  if (shown?.getAttribute("data-of") === term.hash) return;

  const card = Object.assign(document.createElement("p"), { className: "card" });
  card.dataset.of = term.hash;
  card.setAttribute("role", "status");
  card.append(Object.assign(document.createElement("b"), { textContent: term.dataset.name }), " ", term.title);
  term.closest("p")?.after(card);
  bringIntoView(card, { block: "nearest" });
};

/** @type {(clicked: Element | null) => void} */
const closeAllBeside = (clicked) => {
  // The speaker's notes keep everything open.
  if (parameters.has("notes")) return;
  if (!clicked?.closest(".card, .term")) document.querySelector(".say + .card")?.remove();
  for (const details of findAll(document, ".doors details[open]")) {
    if (details.contains(clicked)) continue;
    if (!clicked && details.contains(document.activeElement)) details.querySelector("summary")?.focus({ preventScroll: true });
    details.removeAttribute("open");
  }
};

export const listenToTerms = () => {
  document.addEventListener("click", (event) => {
    closeAllBeside(closestToTarget(event, "*"));
    const term = closestToTarget(event, ".term");
    if (!(term instanceof HTMLAnchorElement)) return;
    event.preventDefault();
    toggleTerm(term);
  });
  addEventListener("keydown", ({ key }) => {
    if (key === "Escape") closeAllBeside(null);
  });
};

/**
 * "Why?" opens upward from its link. In a comparison it ends where the cards of the last panel
 * begin, so that it covers no large value and no list of PD.
 * @type {(step: HTMLElement) => void}
 */
export const limitExplanation = (step) => {
  const scene = shownScene(step);
  const toScreen = scene && findOne(scene, ":scope > .picture", SVGSVGElement).getScreenCTM();
  if (!scene || !toScreen) return;
  const cardsTop = new DOMPoint(0, Number(scene.dataset.cardsTop)).matrixTransform(toScreen).y;
  const linksTop = findOne(step, ".doors", HTMLElement).getBoundingClientRect().top;
  step.style.setProperty("--explanation-room", `${linksTop - cardsTop}px`);
};
