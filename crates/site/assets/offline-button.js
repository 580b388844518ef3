// Keeps the page that is being read, and the whole site at the press of a button.
import { keepOffline } from "./offline.js";

const button = document.querySelector(".offline");
if (button instanceof HTMLButtonElement && "serviceWorker" in navigator) {
  // Nobody has asked for this copy, so its failure needs no message.
  keepOffline([location.href]).catch(() => {});
  const { working = "", done = "", failed = "" } = button.dataset;
  button.hidden = false;
  let isWorking = false;
  button.onclick = async () => {
    // A disabled button would lose the keyboard's focus.
    if (isWorking) return;
    isWorking = true;
    button.textContent = working;
    button.textContent = await keepOffline().then(() => done, () => failed);
    isWorking = false;
  };
}
