// Downloads the site's files, and checks that they are what was asked for. A sign-in page or a
// host's fallback to `index.html` answers any address with the status 200.

/**
 * Whether a download has the content that its address promises.
 * @param {URL} address
 * @param {Blob} content
 * @returns {Promise<boolean>}
 */
const isIntact = async (address, content) => {
  // A single file has its assets inside, and pages have no hash.
  const expected = address.protocol === "data:" ? undefined : address.pathname.match(/\.([0-9a-f]{12})\.\w+$/)?.[1];
  if (!expected) return true;
  // Plain HTTP has no `crypto.subtle`. Then only an empty download or an HTML page is rejected.
  if (!crypto.subtle) return content.size > 0 && !(await content.slice(0, 100).text()).trimStart().startsWith("<");
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", await content.arrayBuffer()));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("").startsWith(expected);
};

/**
 * @param {URL} address
 * @param {RequestCache} cache
 * @returns {Promise<Blob>}
 */
const downloadOnce = async (address, cache) => {
  const response = await fetch(address, { cache });
  if (!response.ok) throw new Error(`${address}: ${response.status}`);
  const content = await response.blob();
  if (!(await isIntact(address, content))) throw new Error(`${address}: wrong content`);
  return content;
};

/**
 * Downloads a whole file. A second try bypasses the HTTP cache, which may have kept a wrong answer.
 * @param {URL} address
 * @returns {Promise<Blob>}
 */
export const download = (address) => downloadOnce(address, "default").catch(() => downloadOnce(address, "reload"));
