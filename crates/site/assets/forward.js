// In the first release the lab was the front page. Its addresses lead on to where the lab is now.
const query = new URLSearchParams(location.search);
if (/^#v\d+\./.test(location.hash) || query.has("incident")) {
  // A time in such an address refers to the steps that the incident had then.
  const isOld = query.has("at") && !["rev", "cure", "lang"].some((name) => query.has(name));
  const run = location.search + (isOld ? "&rev=1" : "") + location.hash;
  location.replace(new URL(`../lab/${run}`, import.meta.url));
}
