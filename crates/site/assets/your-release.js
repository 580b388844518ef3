// The field "Your release". Each `.by-release` part of the page shows the template that lists the
// typed release. `site/src/pages/your_release.rs` writes the templates.
"use strict";
addEventListener("DOMContentLoaded", () => {
  const STORAGE_KEY = "regionscope.release";
  const VERSION = /^\d+\.\d+\.\d+(-[\w.-]+)?$/;
  const field = document.getElementById("your-release");
  if (!(field instanceof HTMLInputElement)) return;

  const parts = [...document.querySelectorAll(".by-release > div")].map((box) => ({
    box,
    initial: [...box.childNodes],
    templates: [...(box.parentElement?.querySelectorAll("template") ?? [])],
  }));

  const typedName = () => field.value.trim().toLowerCase().replace(/^v/, "");

  /** @type {(templates: HTMLTemplateElement[], name: string) => HTMLTemplateElement | undefined} */
  const templateFor = (templates, name) => {
    if (name === "") return undefined;
    const fallback = VERSION.test(name) ? "unknown" : "invalid";
    return templates.find(({ dataset }) => dataset.for?.split(" ").includes(name)) ?? templates.find(({ dataset }) => fallback in dataset);
  };

  /** @type {(template: HTMLTemplateElement, name: string) => DocumentFragment} */
  const fillIn = (template, name) => {
    const content = document.importNode(template.content, true);
    const texts = document.createTreeWalker(content, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) texts.currentNode.nodeValue = texts.currentNode.nodeValue?.split("%1").join(name) ?? "";
    return content;
  };

  const showAnswers = () => {
    const name = typedName();
    for (const { box, initial, templates } of parts) {
      const template = templateFor(templates, name);
      box.replaceChildren(...(template ? [fillIn(template, name)] : initial));
    }
  };

  const remembered = () => {
    try {
      return localStorage.getItem(STORAGE_KEY) ?? "";
    } catch {
      return "";
    }
  };

  /** Something that is no release, such as `8.5` in a link, leaves the remembered release alone. */
  const remember = () => {
    const name = typedName();
    if (parts.some(({ templates }) => templateFor(templates, name)?.hasAttribute("data-invalid"))) return;
    try {
      if (name === "") localStorage.removeItem(STORAGE_KEY);
      else localStorage.setItem(STORAGE_KEY, name);
    } catch {
      // Without browser storage, the field holds for this page only.
    }
  };

  field.addEventListener("input", () => {
    showAnswers();
    remember();
    // Otherwise a reload would bring back the release of the address.
    const address = new URL(location.href);
    if (!address.searchParams.has("release")) return;
    address.searchParams.delete("release");
    history.replaceState(null, "", address);
  });

  field.value = new URLSearchParams(location.search).get("release")?.slice(0, field.maxLength) || remembered();
  showAnswers();
  remember();
});
