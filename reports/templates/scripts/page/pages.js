// Opens pages and proofs. Without this script, the style sheets do that for the target of a link.
import { all, closest, one, targetOf } from "../dom.js";
import { storyIn, titleOf } from "./items.js";
import { LEADING } from "./source.js";

// A page is shown with its parts of the appendix.
const PARTS = "[data-story], [data-page]";

/** @param {HTMLElement} part */
function incidentOf(part) {
  return part.dataset.story ?? part.dataset.page ?? "";
}

/** @param {string} incident */
export function openPage(incident) {
  const main = one(document, "main");
  const parts = all(main, PARTS);
  if (!parts.some(part => part.hidden && incidentOf(part) === incident)) return;
  for (const part of parts) part.hidden = incidentOf(part) !== incident;
  one(storyIn(main), ".buttons > [data-prepare]").before(one(main, ".tools"));
  document.title = titleOf(main);
}

export function followLinksToPages() {
  document.documentElement.classList.add("live");
  // The page must be open before any part of it scrolls to the target of a link.
  addEventListener("reveal", ({ target }) => {
    const part = closest(target, PARTS);
    if (part) openPage(incidentOf(part));
    const proof = closest(target, ".proof");
    if (proof) proof.hidden = false;
  }, { capture: true });
  addEventListener("hashchange", () => {
    if (location.hash.length < 2) openPage(LEADING);
  });
}

// The page stays where it is, and any number of proofs can be open.
export function openProofsInPlace() {
  addEventListener("click", event => {
    const link = closest(event.target, ".cite");
    if (!link) return;
    event.preventDefault();
    event.stopPropagation();
    const proof = one(document, `[id="${targetOf(link)}"]`);
    proof.hidden = !proof.hidden;
    link.ariaExpanded = String(!proof.hidden);
  }, { capture: true });
}
