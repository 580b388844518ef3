// Shows the steps of a story one at a time. Without this script they stand one below the other.
// player-position.js says where each key leads, and `show` draws that position.
"use strict";
// Before anything is drawn: only one step gets room.
document.documentElement.classList.add("script");
const early = new URLSearchParams(location.search).get("theme");
if (["light", "dark"].includes(early)) document.documentElement.dataset.theme = early;
const root = new URL("..", document.currentScript?.src || location);
// Scrolling a frame's element into view also scrolls the host page. Browsers do that for a
// fragment, so a frame removes `#step-N` or `#dial` from its address before the browser finds the element.
const isFramed = parent !== window;
const askedStep = isFramed && /^#(step-\d+|dial)$/.test(location.hash) ? location.hash : "";
if (askedStep) history.replaceState(null, "", location.pathname + location.search);
const bringIntoView = (element, options) => isFramed || element.scrollIntoView(options);
// The share of a stage's or a talk's height that a procedure may take.
const PROCEDURE_SHARE = 0.28;
// The largest share of the story's height that is reserved for a procedure.
const MAX_PROCEDURE_SHARE = 0.45;
const begin = () => {
  // A single file has no separate page for frames.
  const isSingleFile = document.getElementById("packed-lab") !== null;
  if (isSingleFile && isFramed) document.body.classList.add("embedded");

  // `?theme=dark&step=5&release=8.5.8&lang=zh`, for who embeds the figure. What is wrong is said, with
  // what would be right.
  const asked = new URLSearchParams(location.search);
  const problems = [];
  const unknown = (name, value, known) => {
    problems.push(document.body.dataset.unknown.replace("%1", `${name}=${value}`).replace("%2", known.join(", ")));
    return null;
  };
  const choice = (name, known) => {
    const value = asked.get(name);
    return value === null || known.includes(value) ? value : unknown(name, value, known);
  };
  // Documentation asks for its own release, such as `8.5` or `v7.5.1`. Its side was simulated.
  const sideOfRelease = (releases) => {
    const name = asked.get("release")?.replace(/^v/, "");
    if (name === undefined) return undefined;
    const sides = new Map(Object.entries(JSON.parse(document.body.dataset.sides ?? "{}")));
    const line = /^(\d+\.\d+)(\.\d+)?$/.exec(name)?.[1];
    if (!sides.has(name) && !line) unknown("release", name, releases);
    return sides.get(sides.has(name) ? name : line) ?? undefined;
  };
  const actions = document.body.dataset.actions?.split(",") ?? [];
  for (const name of asked.get("actions")?.split(",") ?? []) {
    if (name && !actions.includes(name)) unknown("actions", name, actions);
  }
  choice("theme", ["light", "dark"]);
  const lang = choice("lang", ["en", "zh"]);
  if (lang && !document.documentElement.lang.startsWith(lang)) {
    const page = location.href.slice(root.href.length).replace(/^zh\//, "") + askedStep;
    location.replace(new URL(lang === "zh" ? `zh/${page}` : page, root));
  }
  // The page around a frame may change its theme later.
  addEventListener("message", ({ data }) => {
    if (["light", "dark"].includes(data?.theme)) document.documentElement.dataset.theme = data.theme;
  });

  // A speaker's notes: `n` opens them in a window of their own, which stays in step.
  const isNotes = asked.has("notes");
  document.body.classList.toggle("notes", isNotes);
  const channel = new BroadcastChannel("regionscope");

  // A term is explained below the sentence that has it.
  const explain = (term) => {
    const shown = document.querySelector("[data-of]");
    shown?.remove();
    if (shown?.dataset.of === term.hash) return;
    const card = document.createElement("p");
    card.className = "card";
    card.dataset.of = term.hash;
    card.setAttribute("role", "status");
    card.append(Object.assign(document.createElement("b"), { textContent: term.dataset.name }));
    card.append(" ", term.title);
    term.closest("p").after(card);
    bringIntoView(card, { block: "nearest" });
  };
  // The terms are listed in the manual, except in a single file.
  const followTerm = () => {
    if (!/^#term(s$|-)/.test(location.hash) || !document.querySelector(".story") || document.getElementById("terms")) return;
    const folder = document.documentElement.lang === "en" ? "" : "zh/";
    location.replace(new URL(`${folder}docs/glossary.html${location.hash}`, root));
  };
  followTerm();
  addEventListener("hashchange", followTerm);
  // What has been opened over the picture closes with Escape, and with a click beside it.
  const closeOthers = (kept) => {
    if (isNotes) return;
    const card = document.querySelector(".say + .card");
    if (!kept?.closest(".card, .term")) card?.remove();
    for (const open of document.querySelectorAll(".doors details[open]")) {
      if (open.contains(kept)) continue;
      if (!kept && open.contains(document.activeElement)) open.firstChild.focus({ preventScroll: true });
      open.open = false;
    }
  };
  document.addEventListener("click", (event) => {
    const term = event.target.closest(".term");
    closeOthers(event.target);
    if (event.target.closest(".story > .start")) document.querySelector(".steps .go").click();
    if (event.target.closest('.real [href="#cures"]')) document.querySelector("#cures .solutions")?.setAttribute("open", "");
    if (!term) return;
    event.preventDefault();
    explain(term);
  });
  addEventListener("keydown", ({ key }) => key === "Escape" && closeOthers(null));

  for (const story of document.querySelectorAll(".story")) {
    const find = (selector) => story.querySelector(selector);
    const all = (selector) => [...story.querySelectorAll(selector)];
    const [steps, dots, headline] = [all(".step"), all(".steps li a"), find("h1")];
    const [back, go, stage] = [".back", ".go", ".stage"].map(find);
    // "Causes and cures" leads to the first of these sections.
    const causes = document.querySelector("#fix, #causes, #cures");
    const dial = document.getElementById("dial");
    const slider = dial?.querySelector("input");
    // A remote has no key for full screen, so a single file takes its window as the stage. On a
    // phone it stays a page.
    const stageWindow = matchMedia("(width >= 640px) and (height >= 420px)");
    const isOnStage = () => story.matches(".on-stage");
    const chooseLayout = () => {
      const fillsWindow = isSingleFile && !isFramed && !isNotes && stageWindow.matches;
      story.classList.toggle("on-stage", fillsWindow || document.fullscreenElement === story);
    };
    const isEmbedded = document.body.matches(".embedded");
    // A talk always has a first and a last slide.
    const isPresented = () => isOnStage() || isNotes || isSingleFile;
    const hasEnding = () => causes !== null || dial !== null || isPresented();
    // Where the section below the story is out of sight, the dial is a slide before the last one.
    const hasDialSlide = () => dial !== null && (isPresented() || isEmbedded || isFramed);
    const isInDeck = () => "deck" in document.documentElement.dataset;
    // A remote cannot move the slider, so in a talk its keys go through the values.
    const dialValues = () => {
      if (!hasDialSlide()) return [];
      if (!(isOnStage() || isNotes || isInDeck())) return [slider.valueAsNumber];
      return playerPosition.dialOrder(Number(slider.max) + 1, Number(slider.defaultValue));
    };
    // The causes and cures are one step more, and the search follows. A frame has no room for that.
    const ending = find(".ending");
    const canSearch = () => "search" in story.dataset && !isNotes && (isOnStage() || !isEmbedded) && !("noSimulation" in story.dataset);
    for (const part of [...document.querySelectorAll("#causes, #cures")].reverse()) {
      const copy = part.cloneNode(true);
      copy.removeAttribute("id");
      copy.querySelector(".exercise")?.remove();
      copy.querySelector(".solutions")?.replaceWith(copy.querySelector("ol"));
      ending.prepend(copy);
    }
    // In a comparison, step 0 shows the cluster under the story's own headline.
    // In any other talk, step 0 is the title slide.
    const isComparison = story.dataset.first === "0";
    const { atStep } = playerPosition;
    let position = atStep(0);
    const slides = () => ({
      firstStep: isComparison || isPresented() ? 0 : 1,
      lastStep: steps.length,
      partCount: isNotes ? stagePartCount : parts.length,
      dialValues: dialValues(),
      hasEnding: hasEnding(),
    });
    const nextPosition = () => playerPosition.next(position, slides());
    const previousPosition = () => playerPosition.previous(position, slides());
    const stepNumber = () => playerPosition.stepNumber(position, steps.length);
    const shownStep = () => steps[playerPosition.stepIndex(position, steps.length)];
    const isAtPublishedStep = () => position.slide === "step" && position.step > 0;
    const isAtEndOfSteps = () => position.slide === "step" && nextPosition()?.slide !== "step";
    // A position counts the published steps. An address also counts the setup steps before them, and
    // the address of a setup step opens the first published one.
    const setupSteps = Number(story.dataset.setupSteps);
    const stepNumbers = Array.from({ length: setupSteps + steps.length }, (_, index) => `${index + 1}`);
    const positionOfStep = (number) => atStep(number === 0 ? 0 : Math.max(number - setupSteps, 1));
    const positionOfDial = () => ({ slide: "dial", value: slider.valueAsNumber });
    /** @type {() => string} */
    const stepFragment = () => `#step-${stepNumber() === 0 ? 0 : stepNumber() + setupSteps}`;
    // Page Down on the last slide starts the search only once, so that the talk has an end.
    let hasSearched = false;
    // The step that the page opens on is not played: nobody has asked for the simulation yet.
    let hasOpened = false;

    // reveal.js unloads a frame when it leaves the slide. The frame's name outlives that without
    // browser storage, so it holds the place at which the story reopens.
    const address = location.pathname + location.search + askedStep;
    const savePlace = () => {
      if (isInDeck()) window.name = new URLSearchParams({ address, position: JSON.stringify(position) });
    };
    const restorePlace = () => {
      const place = new URLSearchParams(window.name);
      if (place.get("address") === address && place.has("position")) show(JSON.parse(place.get("position")));
    };

    // On a stage and in a talk's layout nothing scrolls, so a long procedure is shown in parts, one
    // after the other.
    const hasFixedHeight = () => isOnStage() || (story.matches(".talk") && !isNotes);
    let parts = [[]];
    // The speaker's notes show a whole procedure at once. Their position has the part that the stage
    // shows, so that a key pressed in the notes can move the stage to its next part.
    let stagePartCount = 1;
    const shownPart = () => (position.slide === "step" && !isNotes ? position.part : 0);
    /** @type {() => void} At the story's end, the button keeps its place even if no search follows. */
    const labelFilledButton = () => {
      const following = nextPosition();
      go.ariaDisabled = null;
      if (story.matches("[data-playing], [data-stage-playing]")) {
        go.textContent = go.dataset.skip;
      } else if (!following) {
        go.textContent = canSearch() ? go.dataset.search : go.dataset.next;
        if (!canSearch()) go.ariaDisabled = "true";
      } else if (dial && isAtEndOfSteps()) {
        go.textContent = go.dataset.dial;
      } else if (causes && following.slide === "ending") {
        go.textContent = go.dataset.end;
      } else {
        go.textContent = stepNumber() === 0 ? go.dataset.begin : go.dataset.next;
      }
    };
    /** @type {() => void} Like the screen, a screen reader gets a step's result only after its play. */
    const announceStep = () => {
      const status = find(":scope > [role=status]");
      let said = [];
      if (position.slide === "dial") {
        // A slider that has the focus says its value by itself.
        if (document.activeElement !== slider) said = [slider.ariaValueText];
      } else if (isAtPublishedStep() && story.matches("[data-playing]")) {
        said = [dots[position.step - 1].ariaLabel, status.dataset.inPlay];
      } else if (shownPart() > 0) {
        said = [find(".step-count"), ...parts[shownPart()]].map((line) => line.textContent);
      } else if (isAtPublishedStep()) {
        const texts = [...shownStep().querySelectorAll("h2, .say")].map((text) => text.textContent);
        said = [...texts, shownStep().querySelector(".picture").getAttribute("aria-label")];
      }
      const text = said.map((sentence) => sentence.replace(/[^.?!。？！]$/, "$&.")).join(" ");
      if (status.textContent !== text) status.textContent = text;
    };
    story.addEventListener("playchange", () => {
      labelFilledButton();
      announceStep();
    });
    /** @type {(to: Position) => void} Shows a part of the shown step, or a value of the shown dial. */
    const showWithinSlide = (to) => {
      position = to.slide === "step" && !isNotes ? { ...to, part: Math.min(to.part, parts.length - 1) } : to;
      const part = shownPart();
      parts.forEach((lines, index) => lines.forEach((line) => (line.hidden = index !== part)));
      if (position.slide === "dial" && position.value !== slider.valueAsNumber) {
        slider.valueAsNumber = position.value;
        slider.dispatchEvent(new Event("input"));
      }

      const count = find(".step-count");
      const ofParts = position.slide === "step" && parts.length > 1 ? ` (${part + 1}/${parts.length})` : "";
      count.textContent = stepNumber() === 0 ? count.dataset.all : `${stepNumber()} / ${steps.length}${ofParts}`;
      back.disabled = previousPosition() === null;
      labelFilledButton();
      savePlace();
      reportParts();
    };
    const reportParts = () => {
      if (!hasFixedHeight() || position.slide !== "step") return;
      channel.postMessage({ partsOf: story.dataset.story, position, partCount: parts.length });
    };
    /** @type {(step: Element) => HTMLElement[][]} The parts of the procedure of a step that is laid out. */
    const partsOf = (step) => {
      const lines = [...step.querySelectorAll(".moment > .procedure > *")];
      lines.forEach((line) => (line.hidden = false));
      const room = hasFixedHeight() ? PROCEDURE_SHARE * story.clientHeight : Infinity;
      const found = [[]];
      for (const line of lines) {
        const [top] = found.at(-1);
        if (top && line.offsetTop + line.offsetHeight - top.offsetTop > room) found.push([]);
        found.at(-1).push(line);
      }
      return found;
    };
    const divideProcedure = () => {
      parts = stepNumber() > 0 ? partsOf(shownStep()) : [[]];
    };
    // In a talk or a runbook, each step keeps the room of the longest heading and of the highest part
    // of a procedure. So the picture has the same box in all of them.
    const reserveRoom = () => {
      const sentences = all(".moment > .say");
      const procedures = all(".moment > .procedure");
      for (const box of [...sentences, ...procedures]) box.style.minHeight = "";
      if (!story.matches(".talk, .runbook, .on-stage")) return;

      story.classList.add("measuring");
      const heightOf = (first, last) => last.getBoundingClientRect().bottom - first.getBoundingClientRect().top;
      const headings = sentences.map((say) => heightOf(say.parentNode.querySelector("h2"), say));
      const sentenceRooms = sentences.map((say, index) => heightOf(say, say) + Math.max(...headings) - headings[index]);
      const filledParts = steps.flatMap(partsOf).filter((lines) => lines.length > 0);
      const highestPart = Math.max(0, ...filledParts.map((lines) => heightOf(lines[0], lines.at(-1))));
      story.classList.remove("measuring");

      sentences.forEach((say, index) => (say.style.minHeight = `${sentenceRooms[index]}px`));
      if (!hasFixedHeight()) return;
      for (const procedure of procedures) {
        const needed = Math.ceil(highestPart + parseFloat(getComputedStyle(procedure).paddingTop));
        procedure.style.minHeight = `${Math.min(needed, MAX_PROCEDURE_SHARE * story.clientHeight)}px`;
      }
    };
    // Off the stage, a long procedure reaches below the window or the frame. Page Down scrolls
    // through it before the next step. Returns whether there was more to see.
    const scrollThroughProcedure = () => {
      const procedure = shownStep().querySelector(".moment > .procedure");
      if (!procedure || hasFixedHeight() || isNotes || !isAtPublishedStep()) return false;
      const scroller = isEmbedded ? find(".moments") : document.scrollingElement;
      const unseen = procedure.getBoundingClientRect().bottom - innerHeight;
      const before = scroller.scrollTop;
      if (unseen > 1) scroller.scrollBy({ top: Math.min(unseen + 12, 0.7 * innerHeight), behavior: "instant" });
      return scroller.scrollTop > before;
    };
    // "Why?" opens upward from its link. In a comparison it ends where the cards of the last panel
    // begin, so that it covers no large value, no list of PD and no bubble.
    const limitExplanation = () => {
      const scene = [...shownStep().querySelectorAll(".scene")].find((format) => format.clientWidth > 0);
      const toScreen = scene?.querySelector(":scope > .picture").getScreenCTM();
      if (!toScreen) return;
      const cardsTop = new DOMPoint(0, Number(scene.dataset.cardsTop)).matrixTransform(toScreen).y;
      story.style.setProperty("--below-bubbles", `${shownStep().querySelector(".doors").getBoundingClientRect().top - cardsTop}px`);
    };
    story.addEventListener("click", (event) => event.target.closest(".doors summary") && limitExplanation());
    story.addEventListener("step", limitExplanation);
    addEventListener("resize", () => {
      chooseLayout();
      reserveRoom();
      limitExplanation();
      divideProcedure();
      showWithinSlide(position);
    });

    /** @type {() => void} Moves the dial into the story while it is the slide, and back below it. */
    const placeDial = () => {
      const isSlide = position.slide === "dial";
      if (!dial || story.contains(dial) === isSlide) return;
      if (isSlide) ending.before(dial);
      else story.after(dial);
    };
    /** @type {(to: Position) => void} The classes that this sets are for the style sheets, and for framed.js to measure a step. */
    const show = (to) => {
      const stepBefore = stepNumber();
      position = playerPosition.clamp(to, slides());
      const step = stepNumber();
      hasSearched = false;
      stagePartCount = 1;

      for (const element of steps) element.classList.toggle("now", element === shownStep());
      story.classList.toggle("titled", step === 0 && !isComparison);
      story.classList.toggle("opening", step === 0 && isComparison);
      story.classList.toggle("ended", position.slide !== "step");
      story.classList.toggle("dialing", position.slide === "dial");
      headline.classList.toggle("unseen", step !== 0 || !isComparison);
      dots.forEach((dot, index) => {
        dot.parentNode.classList.toggle("past", index < step - 1);
        if (index === step - 1) dot.setAttribute("aria-current", "step");
        else dot.removeAttribute("aria-current");
      });
      document.querySelector(".embedding [data-embed]")?.setAttribute("data-step", Math.max(step, 1) + setupSteps);
      placeDial();
      divideProcedure();
      showWithinSlide(position);
      find(".moments").scrollTop = 0;

      story.dispatchEvent(new CustomEvent("step", { detail: { position, isNext: hasOpened && step === stepBefore + 1 } }));
      if (position.slide === "ending") ending.focus({ preventScroll: true });
      if (position.slide === "dial" && hasOpened) dial.querySelector("h2").focus({ preventScroll: true });
      announceStep();
    };
    /** @type {(to: Position) => void} Like `show`, but within one slide it sends no `step` event, so a play or a live cluster goes on. */
    const moveTo = (to) => {
      if (!playerPosition.isSameSlide(to, position)) return show(to);
      showWithinSlide(to);
      announceStep();
    };
    /** @type {() => void} Tells the address and the other window of a talk where the reader has gone. */
    const publishPosition = () => {
      channel.postMessage({ id: story.dataset.story, position, isNotes });
      // The notes ignore a report about a step that they do not show yet.
      reportParts();
      if (position.slide === "step") history.replaceState(null, "", position.step === 0 ? location.pathname + location.search : stepFragment());
    };
    /** @type {(to: Position | null) => void} A move of the reader's own: `moveTo`, and `publishPosition`. */
    const goTo = (to) => {
      if (!to) return;
      const isOtherSlide = !playerPosition.isSameSlide(to, position);
      moveTo(to);
      if (isOtherSlide && story.getBoundingClientRect().top < 0) bringIntoView(story);
      publishPosition();
    };
    const goForward = () => {
      if (nextPosition()) goTo(nextPosition());
      else if (!hasSearched) search();
    };
    const goHome = () => {
      show(playerPosition.first(slides()));
      if (story.getBoundingClientRect().top < 0) bringIntoView(story);
      publishPosition();
    };
    slider?.addEventListener("input", () => {
      if (position.slide === "dial" && position.value !== slider.valueAsNumber) goTo(positionOfDial());
    });
    for (const [index, dot] of isFramed ? dots.entries() : []) {
      dot.onclick = (event) => {
        event.preventDefault();
        goTo(atStep(index + 1));
      };
    }
    const complain = () => {
      for (const problem of problems.splice(0)) {
        const note = document.createElement("p");
        note.className = "card";
        note.setAttribute("role", "alert");
        note.textContent = problem;
        story.before(note);
      }
    };
    const followAddress = (event) => {
      const fragment = event ? location.hash : askedStep || location.hash;
      if (fragment === "#dial" && hasDialSlide()) return show(positionOfDial());
      const step = /^#step-(\d+)$/.exec(fragment);
      if (!step) return;
      if (step[1] > stepNumbers.length) unknown("step", step[1], stepNumbers);
      else show(positionOfStep(Number(step[1])));
      complain();
      // The browser has looked for the step before it was shown.
      if (event) bringIntoView(story);
    };

    // The reader's release is named beside the side that it behaves like.
    const side = sideOfRelease(story.dataset.releases.split(" "));
    if (side !== undefined && isComparison) {
      const note = Object.assign(document.createElement("p"), { className: "your-release" });
      const like = story.dataset.sides.split("|")[side];
      const lineNote = JSON.parse(story.dataset.lineNotes)[asked.get("release").replace(/^v/, "")];
      note.textContent = lineNote ?? document.body.dataset.like.replace("%1", asked.get("release")).replace("%2", like);
      story.dataset.side = side;
      headline.before(note);
    }

    // The section "On a real cluster" lies outside a frame's story, and outside the full screen.
    for (const label of all(".real-label")) {
      if (isEmbedded) label.target = "_blank";
      label.onclick = (event) => {
        if (isEmbedded || !document.fullscreenElement) return;
        event.preventDefault();
        document.exitFullscreen().then(() => requestAnimationFrame(() => label.click()));
      };
    }

    // On a stage the lab opens over the story, at the same moment. The next key of a clicker leads
    // back to the story as it was left: here, or by a message from the lab.
    const lab = find("dialog.lab");
    const openLab = (src, isSearch) => {
      const frame = Object.assign(document.createElement("iframe"), { name: "stage", src });
      lab.classList.toggle("loading", isSearch);
      // The status lies behind the frame, and is seen until the lab has painted its page.
      const status = lab.querySelector("p");
      status.textContent = isSearch ? status.dataset.search : status.dataset.lab;
      lab.prepend(frame);
      lab.showModal();
      frame.focus({ preventScroll: true });
    };
    story.addEventListener("click", (event) => {
      const link = event.target.closest('a[href*="?incident="], a[href*="#v"]');
      if (!link || !(document.fullscreenElement || isSingleFile)) return;
      event.preventDefault();
      openLab(link.href, false);
    });
    // The search opens in the same way. Its frame is hidden until it has begun, or says why not.
    const search = () => {
      if (!canSearch()) return;
      hasSearched = true;
      const url = new URL(story.dataset.search, location.href);
      const { lang, dataset } = document.documentElement;
      const parameters = { embed: "1", touch: "search", lang: lang.slice(0, 2), theme: dataset.theme };
      for (const [name, value] of Object.entries(parameters)) if (value) url.searchParams.set(name, value);
      openLab(url.href, true);
    };
    lab.lastChild.onclick = () => lab.close();
    lab.onclose = () => lab.firstChild.remove();
    addEventListener("message", ({ data, source }) => {
      if (source !== lab.firstChild.contentWindow) return;
      if (data === "back" || data === "home") lab.close();
      if (data === "home") goHome();
      if (["searching", "failed"].includes(data)) lab.classList.remove("loading");
    });

    // A clicker sends PageUp and PageDown, and `b` or `.` for a black screen.
    addEventListener("keydown", (event) => {
      if (lab.open) {
        if (event.key === "PageUp" || (event.key === "PageDown" && !lab.matches(".loading"))) lab.close();
        return;
      }
      // On its slide, the dial's slider leaves the keys of a remote to the story.
      const isRemote = event.target === slider && position.slide === "dial" && ["PageUp", "PageDown", "b", "."].includes(event.key);
      if ((event.target.matches("input, textarea, select") && !isRemote) || event.ctrlKey || event.metaKey || event.altKey) return;
      const onStage = isOnStage();
      if (onStage && (story.matches(".black") || ["b", "."].includes(event.key))) {
        story.classList.toggle("black");
        event.preventDefault();
        return;
      }
      if (event.key === "n" && !isNotes) {
        open(`${location.pathname}?notes${stepFragment()}`, "notes", "width=900,height=800");
        return;
      }
      // In a frame, Home belongs to the page around it.
      if (event.key === "Home" && (onStage || !isFramed)) return goHome();
      if (event.key === "PageDown" && scrollThroughProcedure()) return event.preventDefault();
      const isForward = ["ArrowRight", "PageDown"].includes(event.key);
      if (!isForward && !["ArrowLeft", "PageUp"].includes(event.key)) return;
      // At its ends, a story in a frame leaves the key to the page around it.
      if (isFramed && !onStage && !(isForward ? nextPosition() : previousPosition())) return;
      event.preventDefault();
      if (isForward) goForward();
      else goTo(previousPosition());
    });
    channel.addEventListener("message", ({ data }) => {
      if (data.id === story.dataset.story && data.isNotes !== isNotes) {
        moveTo(data.position);
      } else if (data.partsOf === story.dataset.story && isNotes && playerPosition.isSameSlide(data.position, position)) {
        stagePartCount = data.partCount;
        showWithinSlide(data.position);
      }
    });
    if (isNotes) all("details").forEach((details) => (details.open = true));
    addEventListener("hashchange", followAddress);
    back.onclick = () => goTo(previousPosition());
    /** @type {() => void} The focus follows, so that a screen reader and Tab go on from there. */
    const goBelowStory = () => {
      const section = dial ?? causes;
      const heading = section.querySelector("h2");
      heading.tabIndex = -1;
      heading.focus({ preventScroll: true });
      section.scrollIntoView();
    };
    go.onclick = () => {
      hasSearched = false;
      if (isAtEndOfSteps() && (dial || causes) && !isOnStage() && !isEmbedded && !isFramed) goBelowStory();
      else goForward();
    };
    stage.hidden = !document.fullscreenEnabled;
    stage.onclick = () => (document.fullscreenElement ? document.exitFullscreen() : story.requestFullscreen());
    story.addEventListener("fullscreenchange", () => {
      chooseLayout();
      reserveRoom();
      // A talk begins with its title, unless the speaker has already gone to a step.
      const isAtStart = !isComparison && stepNumber() === 1 && !location.hash && !askedStep && !asked.has("step");
      const staysAtDial = position.slide === "dial" && hasDialSlide();
      show(staysAtDial ? position : atStep(isAtStart ? 0 : stepNumber()));
    });
    story.classList.add("live");
    chooseLayout();
    reserveRoom();
    const opensOn = choice("step", dial ? [...stepNumbers, "dial"] : stepNumbers);
    show(opensOn === "dial" ? positionOfDial() : positionOfStep(Number(opensOn ?? 0)));
    complain();
    followAddress();
    restorePlace();
    hasOpened = true;
  }
};
if (document.readyState === "loading") addEventListener("DOMContentLoaded", begin);
else begin();
