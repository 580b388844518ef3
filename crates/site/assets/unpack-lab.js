// In the single file for a talk, the address of a run opens the lab. Its files are packed into the
// page, and each becomes a `data:` address in the files that refer to it.
"use strict";
(async () => {
  // A file that was saved in the browser has no static pages, and opens its own run.
  const { run } = document.documentElement.dataset;
  if (run && !/^#v\d+\./.test(location.hash)) history.replaceState(null, "", `#${run}`);
  if (!new URLSearchParams(location.search).has("incident") && !/^#v\d+\./.test(location.hash)) return;
  document.documentElement.hidden = true;

  /** @type {Record<string, string>} */
  const mediaTypes = { css: "text/css", js: "text/javascript", txt: "text/plain", wasm: "application/wasm" };
  /** @type {Map<string, string>} */
  const addresses = new Map();
  // Scripts look up the large files here. Each script that imports another is encoded once
  // more with all that is in it, which would take many seconds.
  Object.assign(window, { packedAddresses: addresses });

  /** @type {(packed: string) => Promise<Response>} */
  const unpack = async (packed) => {
    const { body } = await fetch(`data:;base64,${packed}`);
    return new Response(body?.pipeThrough(new DecompressionStream("deflate")));
  };
  /** @type {(text: string) => string} */
  const link = (text) =>
    text.replace(/"(?:\.|\.\.\/assets)\/([\w.-]+)"/g, (reference, name) => {
      const address = addresses.get(`assets/${name}`);
      if (!address) return reference;
      return /\.(txt|wasm)$/.test(name) ? `packedAddresses.get("assets/${name}")` : `"${address}"`;
    });
  /** @type {(content: Blob) => Promise<string>} */
  const dataAddress = (content) =>
    new Promise((resolve) => {
      const reader = new FileReader();
      reader.onload = () => resolve(String(reader.result));
      reader.readAsDataURL(content);
    });

  /** @type {[path: string, packed: string][]} */
  const files = JSON.parse(document.getElementById("packed-lab")?.textContent ?? "");
  const [[, packedPage]] = files.splice(-1);
  for (const [path, packed] of files) {
    const ending = path.slice(path.lastIndexOf(".") + 1);
    const file = await unpack(packed);
    const content = ending === "js" ? link(await file.text()) : await file.blob();
    addresses.set(path, await dataAddress(new Blob([content], { type: mediaTypes[ending] })));
  }
  // The lab's own policy, icons and preloads are for a web host.
  const page = new DOMParser().parseFromString(await (await unpack(packedPage)).text(), "text/html");
  page.querySelectorAll("meta[http-equiv], link:not([rel=stylesheet])").forEach((element) => element.remove());
  document.open();
  document.write(`<!doctype html>${link(page.documentElement.outerHTML)}`);
  document.close();
})();
