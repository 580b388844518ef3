// Asks the service worker to keep pages, so that they open without a network.

/**
 * Resolves once a worker is active, and rejects if its installation fails.
 * @param {ServiceWorker} worker
 * @returns {Promise<void>}
 */
const activated = (worker) =>
  new Promise((resolve, reject) => {
    const check = () => {
      if (worker.state === "activated") resolve();
      if (worker.state === "redundant") reject(new Error("The service worker was not installed"));
    };
    worker.addEventListener("statechange", check);
    check();
  });

/**
 * The addresses of a page in both languages. The worker ignores one that the site does not have.
 * @param {string} page
 * @param {URL} root
 * @returns {string[]}
 */
const inBothLanguages = (page, root) => {
  const path = new URL(page, root).pathname.slice(root.pathname.length).replace(/^zh\//, "");
  return [path, `zh/${path}`];
};

/**
 * Keeps pages in both languages, with all files that they load. Rejects if a download fails, or if
 * the browser offers no service worker.
 * @param {string[]} [pages] Addresses, relative to the site's root. All pages if left out.
 * @returns {Promise<void>}
 */
export const keepOffline = async (pages) => {
  const root = new URL("..", import.meta.url);
  const registration = await navigator.serviceWorker.register(new URL("worker.js", root));
  // This page may be newer than the worker. Without a network, the worker that is there will do.
  if (!registration.installing) await registration.update().catch(() => {});
  const worker = registration.installing ?? registration.waiting ?? registration.active;
  if (!worker) throw new Error("There is no service worker");
  await activated(worker);

  const { port1, port2 } = new MessageChannel();
  worker.postMessage({ pages: pages?.flatMap((page) => inBothLanguages(page, root)) }, [port2]);
  return new Promise((resolve, reject) => {
    port1.onmessage = ({ data }) => (data.error ? reject(new Error(data.error)) : resolve());
  });
};
