// The dialog that previews an embedded figure and writes its code.
const section = /** @type {HTMLElement} */ (document.querySelector(".embedding"));
const [dialog] = section.getElementsByTagName("dialog");
const [opener] = section.getElementsByTagName("button");
const [, form] = dialog.getElementsByTagName("form");
const [preview] = dialog.getElementsByTagName("iframe");
const [markdown, html] = dialog.getElementsByTagName("textarea");

// A site that was built without its address has this placeholder.
const UNKNOWN = "https://HOST/";
const root = new URL("..", import.meta.url).href;
const address = dialog.dataset.address === UNKNOWN ? root : dialog.dataset.address;
for (const code of section.getElementsByTagName("pre")) {
  code.textContent = code.textContent.replaceAll(UNKNOWN, root);
}

/**
 * Shows the preview and the codes for the form's choices.
 * @returns {void}
 */
const update = () => {
  const choices = /** @type {Record<string, string>} */ (Object.fromEntries(new FormData(form)));
  const { step, theme, lang, release, height } = choices;
  const { id, [lang]: title = "" } = dialog.dataset;
  const folder = lang === "zh" ? "zh/" : "";
  const query = new URLSearchParams({ step, ...(theme && { theme }), ...(release && { release }) });
  const page = `${folder}embed/${id}.html?${query}`;

  const picture = `![${title.replace(/[\\[\]]/g, "\\$&")}](${address}${folder}pictures/${id}-${step}.svg)`;
  markdown.value = `[${picture}](${address}${folder}incidents/${id}.html#step-${step})`;
  const frame = { src: address + page, title, width: "100%", height, loading: "lazy", allow: "fullscreen" };
  html.value = Object.assign(document.createElement("iframe"), frame).outerHTML;
  preview.height = height;
  // Setting `src` would add each choice to the browser's history.
  preview.contentWindow?.location.replace(root + page);
};

form.oninput = update;
for (const code of [markdown, html]) {
  const button = /** @type {HTMLButtonElement} */ (code.nextElementSibling);
  button.onclick = () => {
    // Where the browser refuses to copy, the text stays selected for Ctrl+C.
    code.select();
    navigator.clipboard?.writeText(code.value).then(
      () => (button.textContent = button.dataset.copy ?? ""),
      () => {},
    );
  };
}
opener.hidden = false;
opener.onclick = () => {
  dialog.showModal();
  update();
};
