// Opens the folds around the target of a link. Only a fold that the reader has opened stays open, and is printed.
import { allOf, closest, targetOf } from "../dom.js";

/** @param {string} selector */
function findFolds(selector) {
  return allOf(document, selector, HTMLDetailsElement);
}

// The browser opens a fold before any event, so only a click on its heading shows that the reader wants it open.
const wanted = new WeakSet(findFolds("[open]"));
/** @type {Set<HTMLDetailsElement>} */
const openedByLinks = new Set();

/** @param {MouseEvent} event */
function noteWish(event) {
  const fold = closest(event.target, "summary")?.parentElement;
  if (!(fold instanceof HTMLDetailsElement)) return;
  openedByLinks.delete(fold);
  if (fold.open) wanted.delete(fold);
  else wanted.add(fold);
}

function revealTarget() {
  const target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
  for (const fold of openedByLinks) fold.open = fold.contains(target);
  openedByLinks.clear();
  if (!target) return;
  for (const fold of findFolds("details").filter(each => each.contains(target))) {
    if (!wanted.has(fold)) openedByLinks.add(fold);
    fold.open = true;
  }
  // A part that shows the target in its own way cancels the event.
  if (target.dispatchEvent(new Event("reveal", { bubbles: true, cancelable: true }))) target.scrollIntoView();
}

/**
 * A second click on a link does not change the address, but its target may have been hidden since the first.
 * @param {MouseEvent} event
 */
function revealAgain(event) {
  const link = closest(event.target, "a[href^='#']");
  const opensTab = event.ctrlKey || event.metaKey || event.shiftKey;
  if (!link || `#${targetOf(link)}` !== location.hash || opensTab) return;
  event.preventDefault();
  revealTarget();
}

// The style sheet opens the folds for paper too, but only in browsers that support ::details-content.
function arrangeForPrint() {
  const closed = findFolds(".on-paper:not([open])");
  const visited = [...openedByLinks].filter(fold => fold.id === "appendix");
  const toggle = () => {
    for (const fold of [...closed, ...visited]) fold.open = !fold.open;
  };
  toggle();
  addEventListener("afterprint", toggle, { once: true });
}

export function followLinksIntoFolds() {
  addEventListener("click", noteWish);
  addEventListener("click", revealAgain);
  addEventListener("hashchange", revealTarget);
  addEventListener("beforeprint", arrangeForPrint);
  revealTarget();
}
