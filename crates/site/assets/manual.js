// Lets the reader take over the manual's figures, and keeps the manual for offline use. Without this
// script, the link below a figure opens the same moment in the lab.
import { keepOffline } from "./offline.js";

// Sections of earlier versions, each with the section that has its subject now.
const MOVED_SECTIONS = new Map([
  ["architecture#common-changes", "common-changes.html#common-changes"],
  ["architecture#add-a-command", "common-changes.html#add-a-command"],
  ["architecture#add-a-finding", "common-changes.html#add-a-finding"],
  ["architecture#add-an-incident", "common-changes.html#add-an-incident"],
  ["architecture#add-a-lesson-or-a-drill", "common-changes.html#add-a-lesson-or-a-drill"],
  ["architecture#add-a-release", "common-changes.html#add-a-release"],
  ["architecture#add-a-release-behavior", "common-changes.html#add-a-release-behavior"],
  ["architecture#changes-that-the-compiler-does-not-check", "common-changes.html#changes-that-the-compiler-does-not-check"],
  ["command-line#the-json-of-a-cluster", "json.html#the-json-of-a-cluster"],
  ["compatibility#the-front-page", "compatibility.html#promises"],
  ["compatibility#formats", "compatibility.html#promises"],
  ["compatibility#earlier-words", "compatibility.html#promises"],
  ["compatibility#releases-that-were-simulated-as-others", "compatibility.html#promises"],
  ["compatibility#changing-a-library-scenario", "contributing.html#change-a-library-scenario"],
  ["compatibility#changing-a-format", "contributing.html#change-a-saved-format"],
  ["compatibility#deprecated-json-fields", "json.html#deprecated-json-fields"],
  ["compatibility#corrected-answers", "compatibility.html#after-an-upgrade"],
  ["compatibility#exit-statuses-that-changed-in-040", "compatibility.html#after-an-upgrade"],
  ["compatibility#exit-statuses-that-changed-in-060", "compatibility.html#after-an-upgrade"],
  ["console#help", "console.html#commands"],
  ["console#keys-in-a-terminal", "command-line.html#console"],
  ["console#pd-ctl", "console.html#commands"],
  ["console#tiup-cluster", "console.html#commands"],
  ["console#other-real-tools", "console.html#commands"],
  ["diagnose#verdicts", "diagnosis-rules.html#verdicts"],
  ["diagnose#json", "json.html#diagnose"],
  ["diagnosis-rules#json-of-diagnose", "json.html#diagnose"],
  ["diagnosis-rules#fields-of-a-finding", "json.html#fields-of-a-finding"],
  ["diagnosis-rules#json-of-plan", "json.html#plan"],
  ["diagnosis-rules#affected-regions-and-tables", "json.html#plan"],
  ["diagnosis-rules#stores-to-bring-back", "json.html#plan"],
  ["diagnosis-rules#forecasts", "json.html#forecasts"],
  ["diagnosis-rules#further-failures", "json.html#plan"],
  ["diagnosis-rules#if-nobody-acts", "diagnosis-rules.html#the-outlook-of-a-finding"],
  ["diagnosis-rules#the-order-of-findings", "diagnose.html#an-example"],
  ["embed-a-figure#actions", "embed-a-figure.html#parameters"],
  ["embed-a-figure#releases", "embed-a-figure.html#parameters"],
  ["embed-a-figure#let-readers-turn-the-cause", "embed-a-figure.html#add-a-dial"],
  ["measurements#clusters-that-have-settled", "measurements.html#the-diagnosis"],
  ["measurements#silent-stores", "measurements.html#the-diagnosis"],
  ["measurements#busy-clusters", "measurements.html#the-diagnosis"],
  ["measurements#clusters-with-a-second-problem", "measurements.html#the-diagnosis"],
  ["measurements#nodes-that-return", "measurements.html#the-diagnosis"],
  ["measurements#the-search", "find-a-difference.html#limits"],
  ["measurements#the-length-of-a-report", "measurements.html#the-diagnosis"],
  ["plan-a-recovery#in-the-browser", "diagnose.html#in-the-browser"],
  ["plan-a-recovery#when-advice-is-withheld", "diagnosis-rules.html#when-a-plan-withholds-advice"],
  ["plan-a-recovery#exit-statuses", "command-line.html#plan"],
  ["plan-a-recovery#json-fields", "json.html#plan"],
  ["playground#read-the-verdict", "playground.html#read-the-picture"],
  ["playground#act-and-wait", "playground.html#act-and-go-back"],
  ["playground#go-back-in-time", "playground.html#act-and-go-back"],
  ["playground#share-and-present", "teach-and-present.html#on-a-stage"],
  ["playground#keys", "playground.html#use-the-lab"],
  ["saved-runs#own-lessons-and-courses", "teach-and-present.html#make-your-own-course"],
  ["saved-runs#limits", "limits.html#files-links-and-saved-runs"],
  ["saved-runs#storage-keys", "saved-runs.html#files"],
  ["scenario-format#in-the-console", "command-line.html#console"],
  ["scenario-format#the-state-that-the-learner-leaves", "scenario-format.html#the-state-that-the-student-leaves"],
  ["scenario-format#drills", "scenario-format.html#tasks-without-a-picture"],
  ["troubleshooting#links-and-saved-runs", "troubleshooting.html#in-the-browser"],
  ["troubleshooting#the-files-of-a-real-cluster", "diagnose.html#limits"],
  ["write-a-lesson#add-it-to-the-built-in-course", "common-changes.html#add-a-lesson-or-a-drill"],
]);

// Some hosts leave out `.html`.
const pageName = location.pathname.split("/").at(-1)?.replace(/\.html$/, "");
const movedTo = MOVED_SECTIONS.get(`${pageName}${location.hash}`);
if (movedTo) location.replace(movedTo);

/**
 * Replaces the link below a figure by a button that swaps the picture for the live cluster and back.
 * @param {HTMLAnchorElement} link
 */
const makeLive = (link) => {
  const { title = "", back = "" } = link.dataset;
  const address = new URL(link.href);
  address.searchParams.set("embed", "1");
  const { theme } = document.documentElement.dataset;
  if (theme) address.searchParams.set("theme", theme);

  const frame = Object.assign(document.createElement("iframe"), { title, src: address.href });
  const button = Object.assign(document.createElement("button"), { type: "button", textContent: link.textContent });
  button.onclick = () => {
    if (frame.isConnected) {
      frame.remove();
      button.textContent = link.textContent;
    } else {
      // After the button, so that Tab leads into the cluster.
      button.after(frame);
      button.textContent = back;
    }
  };
  link.replaceWith(button);
  for (const picture of button.parentElement?.querySelectorAll("svg") ?? []) {
    picture.addEventListener("click", () => button.click());
  }
};

for (const link of document.querySelectorAll(".manual-figure > a")) {
  if (link instanceof HTMLAnchorElement) makeLive(link);
}

// The page that helps without a network is rarely the one that was read last.
if ("serviceWorker" in navigator) {
  const links = [...document.querySelectorAll("#manual-contents a")];
  const pages = links.map((link) => new URL(link.getAttribute("href") ?? "", location.href).href);
  // Nobody has asked for this copy, so its failure needs no message.
  keepOffline(pages).catch(() => {});
}
