// Shows the steps of a story one at a time. Without this script they stand one below the other.
"use strict";
// Before anything is drawn: only one step gets room.
document.documentElement.classList.add("script");
const early = new URLSearchParams(location.search).get("theme");
if (["light", "dark"].includes(early)) document.documentElement.dataset.theme = early;
const root = new URL("..", document.currentScript?.src || location);
const begin = () => {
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
  // Documentation asks for its own release: `8.5`, `v7.5.1`. The fault is in all before the second one.
  const isSecond = ([first, second]) => {
    const value = asked.get("release");
    if ([null, first, second].includes(value)) return value === second;
    const parts = /^v?(\d+)\.(\d+)(?:\.(\d+))?$/.exec(value);
    if (!parts) return unknown("release", value, [first, second]);
    const number = ([, major, minor, patch = 999]) => (major * 1000 + Number(minor)) * 1000 + Number(patch);
    const fixed = /^(\d+)\.(\d+)\.(\d+)$/.exec(second);
    return fixed !== null && number(fixed) <= number(parts);
  };
  choice("theme", ["light", "dark"]);
  const lang = choice("lang", ["en", "zh"]);
  if (lang && !document.documentElement.lang.startsWith(lang)) {
    const page = location.href.slice(root.href.length).replace(/^zh\//, "");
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
    const [name, meaning] = document.querySelector(term.hash).children;
    const card = document.createElement("p");
    card.className = "card";
    card.dataset.of = term.hash;
    card.setAttribute("role", "status");
    card.append(Object.assign(document.createElement("b"), { textContent: name.textContent }));
    card.append(" ", meaning.textContent);
    (term.closest(".halves") ?? term.closest("p")).after(card);
    card.scrollIntoView({ block: "nearest" });
  };
  // What has been opened over the picture closes with Escape, and with a click beside it.
  const closeOthers = (kept) => {
    if (isNotes) return;
    const card = document.querySelector(".halves + .card");
    if (!kept?.closest(".card, .term")) card?.remove();
    for (const open of document.querySelectorAll(".doors details[open]")) {
      if (open.contains(kept)) continue;
      if (!kept && open.contains(document.activeElement)) open.firstChild.focus();
      open.open = false;
    }
  };
  document.addEventListener("click", (event) => {
    const term = event.target.closest(".term");
    closeOthers(event.target);
    if (!term) return;
    event.preventDefault();
    explain(term);
  });
  addEventListener("keydown", ({ key }) => key === "Escape" && closeOthers(null));
  // What opens below the buttons may be out of sight.
  document.addEventListener("toggle", ({ target }) => {
    if (target.open && target.matches(".doors details")) target.lastChild.scrollIntoView({ block: "nearest" });
  }, true);

  for (const story of document.querySelectorAll(".story")) {
    const find = (selector) => story.querySelector(selector);
    const all = (selector) => [...story.querySelectorAll(selector)];
    const [steps, dots, headline] = [all(".step"), all(".steps li a"), find("h1")];
    const [back, go, stage] = [".back", ".go", ".stage"].map(find);
    const causes = document.getElementById("causes");
    // In full screen the causes and cures are one step more.
    const ending = Object.assign(document.createElement("div"), { className: "ending" });
    for (const part of document.querySelectorAll("#causes, #cures")) {
      const copy = part.cloneNode(true);
      copy.removeAttribute("id");
      ending.append(copy);
    }
    story.append(ending);
    // 0 is what came of it all: the last moment under the story's own headline.
    let at = 0;

    const show = (to) => {
      at = Math.min(Math.max(to, 0), steps.length);
      const shown = steps.at(at - 1);
      steps.forEach((step) => step.classList.toggle("now", step === shown));
      story.classList.remove("ended");
      headline.classList.toggle("unseen", at !== 0);
      shown.querySelector("h2").hidden = at === 0;
      dots.forEach((dot, index) => {
        dot.parentNode.classList.toggle("past", index < at - 1);
        if (index === at - 1) dot.setAttribute("aria-current", "step");
        else dot.removeAttribute("aria-current");
      });
      back.disabled = at === 0;
      const isLast = at === steps.length;
      go.textContent = at === 0 ? go.dataset.begin : isLast ? go.dataset.end : go.dataset.next;
      go.hidden = isLast && !causes;
      const said = shown.querySelectorAll("h2, caption, .say");
      find("[role=status]").textContent = at === 0 ? "" : [...said].map((one) => one.textContent.replace(/[^.?!。？！]$/, "$&.")).join(" ");
    };
    const move = (by) => {
      const isOver = story.matches(".ended");
      if (document.fullscreenElement === story && at === steps.length && (isOver || 0 < by)) {
        story.classList.toggle("ended", 0 < by && causes !== null);
        return;
      }
      show(at + by);
      if (story.getBoundingClientRect().top < 0) story.scrollIntoView();
      channel.postMessage({ id: story.dataset.story, at, isNotes });
      history.replaceState(null, "", at === 0 ? location.pathname : `#step-${at}`);
    };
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
      const step = /^#step-(\d+)$/.exec(location.hash);
      if (!step) return;
      if (steps.length < step[1]) unknown("step", step[1], steps.map((_, index) => index + 1));
      else show(Number(step[1]));
      complain();
      // The browser has looked for the step before it was shown.
      if (event) story.scrollIntoView();
    };

    // Where there is room for one release only, the headings of both are the switch between them.
    const choose = (second) => {
      story.toggleAttribute("data-second", second);
      all(".switch button").forEach((button, index) => {
        button.setAttribute("aria-pressed", (index % 2 === 1) === second);
      });
    };
    all(".switch button").forEach((button, index) => (button.onclick = () => choose(index % 2 === 1)));

    story.addEventListener("change", ({ target }) => {
      const table = target.closest("tbody").dataset.table;
      all(`[data-table="${CSS.escape(table)}"] input`).forEach((box) => (box.checked = target.checked));
    });
    // On a stage the lab opens over the story, at the same moment. The next key of a clicker leads
    // back to the story as it was left: here, or by a message from the lab.
    const lab = find(".lab");
    story.addEventListener("click", (event) => {
      const link = event.target.closest('a[href*="?incident="], a[href*="#v"]');
      if (!link || !(document.fullscreenElement || document.getElementById("packed-lab"))) return;
      event.preventDefault();
      const frame = Object.assign(document.createElement("iframe"), { name: "stage", src: link.href });
      lab.prepend(frame);
      lab.showModal();
      frame.focus();
    });
    lab.lastChild.onclick = () => lab.close();
    lab.onclose = () => lab.firstChild.remove();
    addEventListener("message", ({ data }) => data === "back" && lab.close());

    // A clicker sends PageUp and PageDown, and `b` or `.` for a black screen.
    addEventListener("keydown", (event) => {
      if (lab.open) {
        if (["PageDown", "PageUp"].includes(event.key)) lab.close();
        return;
      }
      if (event.target.matches("input, textarea") || event.ctrlKey || event.metaKey || event.altKey) return;
      const onStage = document.fullscreenElement === story;
      if (onStage && (story.matches(".black") || ["b", "."].includes(event.key))) {
        story.classList.toggle("black");
        event.preventDefault();
        return;
      }
      if (event.key === "n" && !isNotes) {
        open(`${location.pathname}?notes#step-${at}`, "notes", "width=900,height=800");
        return;
      }
      const by = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }[event.key];
      if (by) {
        event.preventDefault();
        move(by);
      }
    });
    channel.addEventListener("message", ({ data }) => {
      if (data.id === story.dataset.story && data.isNotes !== isNotes) show(data.at);
    });
    if (isNotes) all("details").forEach((details) => (details.open = true));
    addEventListener("hashchange", followAddress);
    back.onclick = () => move(-1);
    go.onclick = () => {
      const isLast = at === steps.length || steps.length === 1;
      if (isLast && !document.fullscreenElement) causes.scrollIntoView();
      else move(1);
    };
    stage.hidden = !document.fullscreenEnabled;
    stage.onclick = () => (document.fullscreenElement ? document.exitFullscreen() : story.requestFullscreen());
    story.classList.add("live");
    choose(isSecond(story.dataset.releases.split(" ")));
    show(Number(choice("step", steps.map((_, index) => `${index + 1}`)) ?? 0));
    complain();
    followAddress();
  }
};
if (document.readyState === "loading") addEventListener("DOMContentLoaded", begin);
else begin();
