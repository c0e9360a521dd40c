// The buttons that every page has: Copy summary, Print, Show UTC, and Copy beside each command.
import { all, find, make, one } from "../dom.js";
import { copyText } from "./clipboard.js";

const CONFIRMATION_MS = 2000;
const announcement = make("p", { className: "announcement", ariaLive: "polite" });

/** @param {HTMLElement} button @param {() => boolean} copy */
function copyOnClick(button, copy) {
  const label = button.textContent;
  button.addEventListener("click", () => {
    button.textContent = announcement.textContent = copy() ? "Copied" : "Not copied";
    button.focus();
    setTimeout(() => {
      button.textContent = label;
      announcement.textContent = "";
    }, CONFIRMATION_MS);
  });
}

/** @param {HTMLElement} code */
function addCopyButton(code) {
  const button = make("button", { type: "button" }, "Copy");
  const name = () => {
    button.ariaLabel = `Copy command: ${code.textContent}`;
  };
  name();
  code.addEventListener("change", name);
  copyOnClick(button, () => copyText(code.textContent));
  code.after(button);
}

/** @param {HTMLElement} button */
function switchZone(button) {
  for (const time of all(document, "[data-utc]")) {
    [time.textContent, time.dataset.utc] = [time.dataset.utc ?? "", time.textContent];
  }
  button.textContent = button.classList.toggle("utc") ? "Show local time" : "Show UTC";
}

/** @param {HTMLElement} page @param {() => boolean} copySummary */
export function setUpTools(page, copySummary) {
  page.append(announcement);
  one(page, ".tools").hidden = false;
  all(page, ".cmd > code").forEach(addCopyButton);
  copyOnClick(one(page, "#copy"), copySummary);
  one(page, "#print").addEventListener("click", () => print());
  const zone = find(page, "#zone");
  zone?.addEventListener("click", () => switchZone(zone));
}
