// In the first release the lab was the front page. Its addresses lead on to where the lab is now.
const query = new URLSearchParams(location.search);
if (/^#v\d+\./.test(location.hash) || query.has("incident")) {
  location.replace(new URL(`../lab/${location.search}${location.hash}`, import.meta.url));
}
