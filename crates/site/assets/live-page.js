// Checks the parameters of a live page, and fits its poster to them.
import { unpackPicture } from "./packed-picture.js";

const { dataset, lang } = document.documentElement;
const query = new URLSearchParams(dataset.query);
const problems = /** @type {HTMLElement} */ (document.querySelector(`.parameter-problems[lang="${lang}"]`));
const { message = "", region = "", sequence = "", poster = "", actions = "", scenarios = "" } = problems.dataset;

/**
 * @param {string} given The parameter with its value.
 * @param {string} expected
 */
const report = (given, expected) => {
  const line = document.createElement("p");
  line.textContent = message.replace(/%[12]/g, (place) => (place === "%1" ? given.slice(0, 60) : expected));
  problems.append(line);
  problems.hidden = false;
};

/**
 * @param {string} name
 * @param {string[]} known
 * @param {string[]} values
 */
const check = (name, known, values = query.getAll(name)) => {
  for (const value of values) if (!known.includes(value)) report(`${name}=${value}`, known.join(", "));
};

problems.querySelector("button")?.addEventListener("click", () => (problems.hidden = true));
const allowed = dataset.actions?.split(",").filter(Boolean);
check("actions", actions.split(","), allowed ?? []);
check("embed", ["1"]);
check("lang", ["en", "zh"]);
check("side", ["0", "1"]);
check("theme", ["light", "dark"]);
if (!/^(\d+|ranges)$/.test(query.get("open") ?? "0")) report(`open=${query.get("open")}`, region);
if (!/^\d+$/.test(query.get("sequence") ?? "0")) report(`sequence=${query.get("sequence")}`, sequence);

if (allowed) {
  // Only the simulation knows what to suggest among fewer actions. Until then, the button starts it.
  for (const suggestion of document.querySelectorAll(".poster [data-touch=suggestion]")) {
    const start = suggestion.closest(".screen")?.querySelector(".poster-start");
    suggestion.removeAttribute("data-touch");
    suggestion.removeAttribute("aria-label");
    suggestion.textContent = start?.textContent ?? "";
    (start ?? suggestion).remove();
  }
  const offered = allowed.map((name) => `action:${["write", "scale"].includes(name) ? "more" : name}`);
  for (const control of document.querySelectorAll(".poster [data-touch^='action:']")) {
    if (!offered.includes(control.getAttribute("data-touch") ?? "")) control.remove();
  }
}

// Only live.html has an image. The app checks the run's address, but there it starts late.
const image = document.querySelector(".poster-cover img");
if (image instanceof HTMLImageElement) {
  check("incident", scenarios.split(","));
  for (const [name, instead] of [["release", "incident=…&a=…"], ["step", "incident=…&at=…"]]) {
    if (query.has(name)) report(`${name}=${query.get(name)}`, instead);
  }
  const packed = new URLSearchParams(location.hash.slice(1)).get("poster");
  const incident = query.get("incident");
  if (packed !== null) {
    // As an image, a picture from an address can neither run a script nor load anything.
    unpackPicture(packed)
      .then((svg) => Object.assign(image, { src: `data:image/svg+xml,${encodeURIComponent(svg)}` }).decode())
      .then(() => (image.hidden = false), () => report("poster", poster));
  } else if (dataset.asked === "view" && image.dataset.views?.split(",").includes(dataset.open ?? "")) {
    Object.assign(image, { src: `${image.dataset.pictures}${dataset.open}.svg`, hidden: false });
  } else if (incident && image.dataset.incidents?.split(",").includes(incident)) {
    Object.assign(image, { src: `${image.dataset.incidentPictures}${incident}-start.svg`, hidden: false });
  }
}
