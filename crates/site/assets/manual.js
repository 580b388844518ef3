// Lets the reader take over the manual's figures, and keeps the manual for offline use. Without this
// script, the link below a figure opens the same moment in the lab.
import { keepOffline } from "./offline.js";

/**
 * Replaces the link below a figure by a button that swaps the picture for the live cluster and back.
 * @param {HTMLAnchorElement} link
 */
const makeLive = (link) => {
  const { title = "", back = "" } = link.dataset;
  const address = new URL(link.href);
  address.searchParams.set("embed", "1");
  const { theme } = document.documentElement.dataset;
  if (theme) address.searchParams.set("theme", theme);

  const frame = Object.assign(document.createElement("iframe"), { title, src: address.href });
  const button = Object.assign(document.createElement("button"), { type: "button", textContent: link.textContent });
  button.onclick = () => {
    if (frame.isConnected) {
      frame.remove();
      button.textContent = link.textContent;
    } else {
      // After the button, so that Tab leads into the cluster.
      button.after(frame);
      button.textContent = back;
    }
  };
  link.replaceWith(button);
  for (const picture of button.parentElement?.querySelectorAll("svg") ?? []) {
    picture.addEventListener("click", () => button.click());
  }
};

for (const link of document.querySelectorAll(".manual-figure > a")) {
  if (link instanceof HTMLAnchorElement) makeLive(link);
}

// The page that helps without a network is rarely the one that was read last.
if ("serviceWorker" in navigator) {
  const links = [...document.querySelectorAll("#manual-contents a")];
  const pages = links.map((link) => new URL(link.getAttribute("href") ?? "", location.href).href);
  // Nobody has asked for this copy, so its failure needs no message.
  keepOffline(pages).catch(() => {});
}
