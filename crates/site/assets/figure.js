// Shows the steps of a story one at a time. Without this script they stand one below the other.
"use strict";
// Before anything is drawn: only one step gets room.
document.documentElement.classList.add("script");
const early = new URLSearchParams(location.search).get("theme");
if (["light", "dark"].includes(early)) document.documentElement.dataset.theme = early;
const root = new URL("..", document.currentScript?.src || location);
// Scrolling a frame's element into view also scrolls the host page. Browsers do that for a
// fragment, so a frame removes `#step-N` from its address before the browser finds the element.
const isFramed = parent !== window;
const askedStep = isFramed && /^#step-\d+$/.test(location.hash) ? location.hash : "";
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
    const isAtLastSlide = () => story.matches(".ended:not(.dialing)");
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
    const first = () => (isComparison || isPresented() ? 0 : 1);
    let at = first();
    // `at` counts the published steps. An address also counts the setup steps before them, and the
    // address of a setup step opens the first published one.
    const setupSteps = Number(story.dataset.setupSteps);
    const stepNumbers = Array.from({ length: setupSteps + steps.length }, (_, index) => `${index + 1}`);
    /** @type {(number: number) => number} */
    const positionOfStep = (number) => (number === 0 ? 0 : Math.max(number - setupSteps, 1));
    /** @type {() => string} */
    const stepFragment = () => `#step-${at === 0 ? 0 : at + setupSteps}`;
    // Page Down on the last slide starts the search only once, so that the talk has an end.
    let hasSearched = false;
    // The step that the page opens on is not played: nobody has asked for the simulation yet.
    let hasOpened = false;

    // reveal.js unloads a frame when it leaves the slide. The frame's name outlives that without
    // browser storage, so it holds the place at which the story reopens.
    const address = location.pathname + location.search + askedStep;
    const savePlace = () => {
      if (!("deck" in document.documentElement.dataset)) return;
      window.name = new URLSearchParams({ address, at, part, ended: story.matches(".ended"), dialing: story.matches(".dialing") });
    };
    const restorePlace = () => {
      const place = new URLSearchParams(window.name);
      if (place.get("address") !== address) return;
      show(Number(place.get("at")));
      showPart(Math.min(Number(place.get("part")), parts.length - 1));
      if (place.get("ended") === "true") showEnding(place.get("dialing") === "true");
    };

    // On a stage and in a talk's layout nothing scrolls, so a long procedure is shown in parts, one
    // after the other.
    const hasFixedHeight = () => isOnStage() || (story.matches(".talk") && !isNotes);
    let parts = [[]];
    let part = 0;
    // The speaker's notes show a whole procedure at once. They track which part the stage shows, so
    // that a key pressed in the notes can move the stage to its next part.
    let stagePart = 0;
    let stagePartCount = 1;
    /** @type {() => void} At the story's end, the button keeps its place even if no search follows. */
    const labelFilledButton = () => {
      const isLast = at === steps.length && part === parts.length - 1;
      go.ariaDisabled = null;
      if (story.matches("[data-playing], [data-stage-playing]")) {
        go.textContent = go.dataset.skip;
      } else if (story.matches(".dialing")) {
        go.textContent = causes ? go.dataset.end : go.dataset.next;
      } else if (isLast && dial && !story.matches(".ended")) {
        go.textContent = go.dataset.dial;
      } else if (story.matches(".ended") || (isLast && !hasEnding())) {
        go.textContent = canSearch() ? go.dataset.search : go.dataset.next;
        if (!canSearch()) go.ariaDisabled = "true";
      } else {
        go.textContent = at === 0 ? go.dataset.begin : isLast && causes ? go.dataset.end : go.dataset.next;
      }
    };
    /** @type {() => void} Like the screen, a screen reader gets a step's result only after its play. */
    const announceStep = () => {
      const status = find(":scope > [role=status]");
      let said = [];
      if (at > 0 && story.matches("[data-playing]")) {
        said = [dots[at - 1].ariaLabel, status.dataset.inPlay];
      } else if (part > 0) {
        said = [find(".step-count"), ...parts[part]].map((line) => line.textContent);
      } else if (at > 0) {
        said = [...all(".now h2, .now .say").map((text) => text.textContent), find(".now .picture").getAttribute("aria-label")];
      }
      const text = said.map((sentence) => sentence.replace(/[^.?!。？！]$/, "$&.")).join(" ");
      if (status.textContent !== text) status.textContent = text;
    };
    story.addEventListener("playchange", () => {
      labelFilledButton();
      announceStep();
    });
    const showPart = (to) => {
      part = to;
      parts.forEach((lines, index) => lines.forEach((line) => (line.hidden = index !== part)));
      if (hasFixedHeight()) channel.postMessage({ partsOf: story.dataset.story, part, partCount: parts.length });
      const count = find(".step-count");
      const ofParts = parts.length > 1 ? ` (${part + 1}/${parts.length})` : "";
      count.textContent = at === 0 ? count.dataset.all : `${at} / ${steps.length}${ofParts}`;
      back.disabled = at === first() && part === 0;
      labelFilledButton();
      savePlace();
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
      parts = at > 0 ? partsOf(find(".now")) : [[]];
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
      const procedure = find(".now .moment > .procedure");
      if (!procedure || hasFixedHeight() || isNotes || story.matches(".ended, .titled, .opening")) return false;
      const scroller = isEmbedded ? find(".moments") : document.scrollingElement;
      const unseen = procedure.getBoundingClientRect().bottom - innerHeight;
      const before = scroller.scrollTop;
      if (unseen > 1) scroller.scrollBy({ top: Math.min(unseen + 12, 0.7 * innerHeight), behavior: "instant" });
      return scroller.scrollTop > before;
    };
    // "Why?" opens upward from its link. In a comparison it ends where the cards of the last panel
    // begin, so that it covers no large value, no list of PD and no bubble.
    const limitExplanation = () => {
      const scene = all(".now .scene").find((format) => format.clientWidth > 0);
      const toScreen = scene?.querySelector(":scope > .picture").getScreenCTM();
      if (!toScreen) return;
      const cardsTop = new DOMPoint(0, Number(scene.dataset.cardsTop)).matrixTransform(toScreen).y;
      story.style.setProperty("--below-bubbles", `${find(".now .doors").getBoundingClientRect().top - cardsTop}px`);
    };
    story.addEventListener("click", (event) => event.target.closest(".doors summary") && limitExplanation());
    story.addEventListener("step", limitExplanation);
    addEventListener("resize", () => {
      chooseLayout();
      reserveRoom();
      limitExplanation();
      if (story.matches(".ended")) return;
      divideProcedure();
      showPart(Math.min(part, parts.length - 1));
    });

    /** @type {(isSlide: boolean) => void} Moves the dial into the story, or back below it. */
    const placeDial = (isSlide) => {
      if (story.matches(".dialing") === isSlide) return;
      story.classList.toggle("dialing", isSlide);
      if (isSlide) ending.before(dial);
      else story.after(dial);
    };
    const show = (to) => {
      const before = at;
      at = Math.min(Math.max(to, first()), steps.length);
      const isTitle = at === 0 && !isComparison;
      const shown = steps[Math.max(at - 1, 0)];
      hasSearched = false;
      [stagePart, stagePartCount] = [0, 1];
      steps.forEach((step) => step.classList.toggle("now", step === shown));
      story.classList.remove("ended");
      placeDial(false);
      story.classList.toggle("titled", isTitle);
      story.classList.toggle("opening", at === 0 && isComparison);
      headline.classList.toggle("unseen", at !== 0 || isTitle);
      dots.forEach((dot, index) => {
        dot.parentNode.classList.toggle("past", index < at - 1);
        if (index === at - 1) dot.setAttribute("aria-current", "step");
        else dot.removeAttribute("aria-current");
      });
      divideProcedure();
      showPart(0);
      find(".moments").scrollTop = 0;
      story.dispatchEvent(new CustomEvent("step", { detail: { isNext: hasOpened && at === before + 1 } }));
      announceStep();
    };
    /** @type {(isDial: boolean) => void} Shows one of the slides after the last step. */
    const showEnding = (isDial) => {
      story.classList.add("ended");
      placeDial(isDial);
      story.dispatchEvent(new CustomEvent("ending"));
      find(".step-count").textContent = `${at} / ${at}`;
      if (story.getBoundingClientRect().top < 0) bringIntoView(story);
      labelFilledButton();
      back.disabled = false;
      if (hasOpened || !isDial) (isDial ? dial.querySelector("h2") : ending).focus({ preventScroll: true });
      savePlace();
    };
    const move = (by) => {
      const isOver = story.matches(".ended");
      if (!isOver && parts[part + by]) {
        showPart(part + by);
        return announceStep();
      }
      if (isNotes && !isOver && stagePart + by >= 0 && stagePart + by < stagePartCount) {
        stagePart += by;
        return channel.postMessage({ partsOf: story.dataset.story, wantedPart: stagePart });
      }
      if (at === steps.length && (isOver || 0 < by)) {
        if (0 < by && (isAtLastSlide() || !hasEnding())) return hasSearched || search();
        const isDialNext = hasDialSlide() && (0 < by ? !isOver : isAtLastSlide());
        show(at);
        if (0 < by || isDialNext) showEnding(isDialNext);
        channel.postMessage({ id: story.dataset.story, at, isNotes, isEnded: story.matches(".ended"), isDial: isDialNext });
        // As in `goTo`, the notes need the stage's parts again.
        if (!story.matches(".ended")) showPart(part);
        return;
      }
      goTo(at + by);
    };
    const goTo = (to) => {
      show(to);
      if (story.getBoundingClientRect().top < 0) bringIntoView(story);
      channel.postMessage({ id: story.dataset.story, at, isNotes });
      // The message above makes the notes reset `stagePart`, so send them the stage's parts again.
      showPart(part);
      history.replaceState(null, "", at === 0 ? location.pathname + location.search : stepFragment());
    };
    for (const [index, dot] of isFramed ? dots.entries() : []) {
      dot.onclick = (event) => {
        event.preventDefault();
        goTo(index + 1);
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
      const step = /^#step-(\d+)$/.exec(event ? location.hash : askedStep || location.hash);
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
      if (data === "home") goTo(0);
      if (["searching", "failed"].includes(data)) lab.classList.remove("loading");
    });

    // A clicker sends PageUp and PageDown, and `b` or `.` for a black screen.
    addEventListener("keydown", (event) => {
      if (lab.open) {
        if (event.key === "PageUp" || (event.key === "PageDown" && !lab.matches(".loading"))) lab.close();
        return;
      }
      // On its slide, the dial's slider leaves the keys of a remote to the story.
      const isRemote = event.target.matches(".dialing input") && ["PageUp", "PageDown", "b", "."].includes(event.key);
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
      if (event.key === "Home" && (onStage || !isFramed)) return goTo(0);
      if (event.key === "PageDown" && scrollThroughProcedure()) return event.preventDefault();
      const by = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }[event.key];
      // At its ends, a story in a frame leaves the key to the page around it.
      const hasMore = by < 0 ? first() < at || story.matches(".ended") : at < steps.length || (hasEnding() && !isAtLastSlide());
      const hasPart = !story.matches(".ended") && parts[part + by] !== undefined;
      if (by && (hasMore || hasPart || onStage || !isFramed)) {
        event.preventDefault();
        move(by);
      }
    });
    channel.addEventListener("message", ({ data }) => {
      if (data.id === story.dataset.story && data.isNotes !== isNotes) {
        show(data.at);
        if (data.isEnded) showEnding(data.isDial);
      }
      if (data.partsOf !== story.dataset.story) return;
      if (isNotes && data.partCount) [stagePart, stagePartCount] = [data.part, data.partCount];
      if (hasFixedHeight() && parts[data.wantedPart]) showPart(data.wantedPart);
    });
    if (isNotes) all("details").forEach((details) => (details.open = true));
    addEventListener("hashchange", followAddress);
    back.onclick = () => move(-1);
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
      const isLast = at === steps.length;
      if (isLast && !parts[part + 1] && (dial || causes) && !isOnStage() && !isEmbedded && !isFramed && !story.matches(".ended")) goBelowStory();
      else move(1);
    };
    stage.hidden = !document.fullscreenEnabled;
    stage.onclick = () => (document.fullscreenElement ? document.exitFullscreen() : story.requestFullscreen());
    story.addEventListener("fullscreenchange", () => {
      chooseLayout();
      reserveRoom();
      // A talk begins with its title, unless the speaker has already gone to a step.
      const isAtStart = !isComparison && at === 1 && !location.hash && !askedStep && !asked.has("step");
      const staysAtDial = story.matches(".dialing") && hasDialSlide();
      show(isAtStart ? 0 : at);
      if (staysAtDial) showEnding(true);
    });
    story.classList.add("live");
    chooseLayout();
    reserveRoom();
    const opensOn = choice("step", dial ? [...stepNumbers, "dial"] : stepNumbers);
    show(opensOn === "dial" ? steps.length : positionOfStep(Number(opensOn ?? 0)));
    if (opensOn === "dial") showEnding(true);
    complain();
    followAddress();
    restorePlace();
    hasOpened = true;
  }
};
if (document.readyState === "loading") addEventListener("DOMContentLoaded", begin);
else begin();
