// In the single file for a talk, an address that names an incident opens the lab. It lies there as
// one packed page.
"use strict";
if (new URLSearchParams(location.search).has("incident")) {
  document.documentElement.hidden = true;
  (async () => {
    const packed = await fetch(`data:;base64,${document.getElementById("packed-lab").textContent}`);
    const page = packed.body.pipeThrough(new DecompressionStream("deflate"));
    const text = await new Response(page).text();
    document.open();
    document.write(text);
    document.close();
  })();
}
