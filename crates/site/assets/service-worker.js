// Serves kept pages when the host does not. The build puts `BUILD`, the content of build.json,
// before this file, and also `ICONS` and `NOT_KEPT`.
//
// Each build has a cache of its own. A page enters it only after all of its assets, and an asset only
// if it has the hash in its name, so a kept page is complete and of one build.
/* global BUILD, ICONS, NOT_KEPT */

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
const ROOT = worker.registration.scope;
// Several sites can share an origin, and with it the names of caches.
const PREFIX = `regionscope ${ROOT} `;
const CACHE = PREFIX + BUILD.id;
// The wait for the host before a kept page is shown.
const PAGE_TIMEOUT_MS = 4_000;
// The longest download of one file.
const DOWNLOAD_TIMEOUT_MS = 120_000;

/**
 * Finds the page at an address. Some hosts leave out `.html`.
 * @param {string} address
 * @returns {string | undefined} Its path in the site.
 */
const pageAt = (address) => {
  const { origin, pathname } = new URL(address, ROOT);
  if (!(origin + pathname).startsWith(ROOT)) return undefined;
  const path = (origin + pathname).slice(ROOT.length);
  const candidates = ["", "index.html", "/index.html", ".html"].map((ending) => path + ending);
  return candidates.find((page) => Object.hasOwn(BUILD.pages, page));
};

/**
 * Downloads a whole file.
 * @param {string} path
 * @param {RequestCache} cache
 * @returns {Promise<Blob>}
 */
const download = async (path, cache) => {
  const response = await fetch(ROOT + path, { cache, signal: AbortSignal.timeout(DOWNLOAD_TIMEOUT_MS) });
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return response.blob();
};

/**
 * Downloads an asset, and checks it against the hash in its name.
 * @param {string} path
 * @param {RequestCache} cache
 * @returns {Promise<Response>}
 */
const downloadAsset = async (path, cache) => {
  const content = await download(path, cache);
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", await content.arrayBuffer()));
  const hash = Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("");
  if (!hash.startsWith(path.split(".").at(-2) ?? path)) throw new Error(`${path} is damaged`);
  return new Response(content);
};

/**
 * Downloads a page, an icon or a card's picture past the HTTP cache, and checks that it is complete and of this build.
 * @param {string} path
 * @returns {Promise<Response>}
 */
const downloadPage = async (path) => {
  const content = await download(path, "reload");
  if (path.endsWith(".png")) return new Response(content);
  const text = await content.text();
  if (!text.includes(path.endsWith(".svg") ? "</svg>" : "</html>")) throw new Error(`${path} is cut off`);
  for (const [, asset] of text.matchAll(/"(?:\.\.\/)*(assets\/[\w.-]+)"/g)) {
    if (!BUILD.pages[path].includes(asset)) throw new Error(`${path} is of another build`);
  }
  return new Response(content);
};

/**
 * Lists the addresses that a kept page prefetches, such as the pictures on the tour's last screen.
 * @param {Cache} cache
 * @param {string} page
 * @returns {Promise<string[]>}
 */
const prefetchedBy = async (cache, page) => {
  const text = (await (await cache.match(ROOT + page))?.text()) ?? "";
  const links = text.matchAll(/<link rel="prefetch" href="([^"]+)"/g);
  return Array.from(links, ([, address]) => new URL(address, ROOT + page).href);
};

/**
 * Keeps the pages at these addresses, with their assets, their icons and what they prefetch.
 * @param {string[]} addresses
 * @returns {Promise<void>}
 */
const keep = async (addresses) => {
  const cache = await caches.open(CACHE);
  /** @type {(paths: string[], get: (path: string) => Promise<Response>) => Promise<void[]>} */
  const add = (paths, get) =>
    Promise.all(
      [...new Set(paths)].map(async (path) => {
        if (!(await cache.match(ROOT + path))) await cache.put(ROOT + path, await get(path));
      }),
    );
  const pages = addresses.flatMap((address) => pageAt(address) ?? []);
  const assets = pages.flatMap((page) => BUILD.pages[page]);
  // The HTTP cache saves a second download of what the page has just loaded, if its copy is intact.
  await add(assets, (path) => downloadAsset(path, "force-cache").catch(() => downloadAsset(path, "reload")));
  await add(pages, downloadPage);
  if (pages.length === 0) return;

  const prefetched = await Promise.all(pages.map((page) => prefetchedBy(cache, page)));
  const pictures = [...ICONS, ...prefetched.flat()].flatMap((address) => pageAt(address) ?? []);
  await add(pictures, downloadPage);
};

/**
 * Lists the caches of other builds, oldest first, with the addresses in them.
 * @returns {Promise<{ name: string, addresses: string[] }[]>}
 */
const earlierCaches = async () => {
  const names = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  return Promise.all(
    names.map(async (name) => {
      const requests = await (await caches.open(name)).keys();
      return { name, addresses: requests.map(({ url }) => url) };
    }),
  );
};

/**
 * Keeps all that earlier builds have kept. If that fails, the earlier worker and its copy stay.
 * @returns {Promise<void>}
 */
const install = async () => {
  await keep((await earlierCaches()).flatMap(({ addresses }) => addresses));
  await worker.skipWaiting();
};

/**
 * Removes earlier builds, except the last complete one: open tabs may still need its assets.
 * @returns {Promise<void>}
 */
const activate = async () => {
  const earlier = await earlierCaches();
  const last = earlier.findLast(({ addresses }) => addresses.some(pageAt));
  await Promise.all(earlier.filter((one) => one !== last).map(({ name }) => caches.delete(name)));
  await worker.clients.claim();
};

/**
 * Asks the host, and then the HTTP cache, for a page that is not kept. If both fail, a visitor is told
 * how to keep it.
 * @param {Request} request
 * @param {string} page
 * @returns {Promise<Response>}
 */
const openUnkeptPage = async (request, page) => {
  try {
    return await fetch(request, { cache: "no-cache" }).catch(() => fetch(request));
  } catch (error) {
    if (request.mode !== "navigate") throw error;
    const html = page.startsWith("zh/") ? NOT_KEPT.zh : NOT_KEPT.en;
    return new Response(html, { status: 503, headers: { "Content-Type": "text/html; charset=utf-8" } });
  }
};

/**
 * Answers with a kept page. Like a host, it first redirects `lab` to `lab/`, because the page's
 * addresses are relative to its folder.
 * @param {Request} request
 * @param {string} page
 * @returns {Promise<Response | undefined>}
 */
const openKeptPage = async (request, page) => {
  const kept = await caches.match(ROOT + page, { cacheName: CACHE }).catch(() => undefined);
  const address = new URL(request.url);
  const lacksSlash = `${address.origin}${address.pathname}/index.html` === ROOT + page;
  if (!kept || !lacksSlash) return kept;
  address.pathname += "/";
  return Response.redirect(address);
};

/**
 * Answers with the host's current page, or with the kept one if the host fails or stalls.
 * @param {Request} request
 * @param {string} page
 * @returns {Promise<Response>}
 */
const openPage = async (request, page) => {
  const kept = await openKeptPage(request, page);
  if (!kept) return openUnkeptPage(request, page);
  // A page from the HTTP cache may name assets that an update has removed.
  const complete = fetch(request, { cache: "no-cache" }).then(async (response) => {
    await response.clone().arrayBuffer();
    return response.status < 500 ? response : kept;
  });
  /** @type {Promise<Response>} */
  const late = new Promise((resolve) => setTimeout(resolve, PAGE_TIMEOUT_MS, kept));
  return Promise.race([complete.catch(() => kept), late]);
};

worker.addEventListener("install", (event) => event.waitUntil(install()));
worker.addEventListener("activate", (event) => event.waitUntil(activate()));
worker.addEventListener("message", (event) => {
  const outcome = keep(event.data.pages ?? Object.keys(BUILD.pages)).then(
    () => ({}),
    (error) => ({ error: String(error) }),
  );
  event.waitUntil(outcome.then((answer) => event.ports[0].postMessage(answer)));
});
worker.addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET") return;
  const page = pageAt(request.url);
  if (page) {
    event.respondWith(openPage(request, page));
  } else if (request.url.startsWith(`${ROOT}assets/`)) {
    const kept = caches.match(request.url).catch(() => undefined);
    event.respondWith(kept.then((response) => response ?? fetch(request)));
  }
});
