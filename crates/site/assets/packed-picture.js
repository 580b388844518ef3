// An SVG picture in the fragment of an address: compressed with zlib and written as base64url.

/** A few kilobytes could otherwise unpack to gigabytes. */
const MAX_CHARACTERS = 1 << 20;

/**
 * @param {string} svg
 * @returns {Promise<string>}
 */
export const packPicture = async (svg) => {
  const stream = new Blob([svg]).stream().pipeThrough(new CompressionStream("deflate"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
};

/**
 * Rejects if the text is damaged or the picture too large.
 * @param {string} packed
 * @returns {Promise<string>}
 */
export const unpackPicture = async (packed) => {
  const binary = atob(packed.replaceAll("-", "+").replaceAll("_", "/"));
  const stream = new Blob([Uint8Array.from(binary, (byte) => byte.charCodeAt(0))]).stream();
  const reader = stream.pipeThrough(new DecompressionStream("deflate")).pipeThrough(new TextDecoderStream()).getReader();
  let svg = "";
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    svg += part.value;
    if (MAX_CHARACTERS < svg.length) throw new RangeError("The picture is too large");
  }
  return svg;
};
