// The words that the editor adds to show who wrote what, and the times that follow the Show UTC button.
import { all, make, removeAll, withData } from "../dom.js";
import { inUtc, zoneAt } from "../logic/times.js";
import { timeIn, wordsOf } from "../page/items.js";
import { SETTINGS } from "../page/source.js";

/** @import { Clock } from "../logic/times.js" */

/** @param {HTMLElement} story @returns {Clock} */
export function clockOf(story) {
  return { zones: SETTINGS.zones, day: timeIn(story, "day") ?? Math.floor(Date.now() / 1000) };
}

/** @param {Clock} clock @param {(clock: Clock) => string} write @param {Element} element It gets the time. */
export function inBothZones(clock, write, element = make("span")) {
  const [local, utc] = [write(clock), write(inUtc(clock))];
  element.textContent = local;
  if (utc !== local) element.setAttribute("data-utc", utc);
  return element;
}

export function makeSourceNote(text = SETTINGS.stated) {
  return make("i", { className: "source" }, ` (${text})`);
}

export function makeWords(name = "", text = "") {
  return withData(make("span", { className: "words" }, text), name ? { name } : {});
}

/**
 * Marks an item of the analysis as changed. What the administrator has added has its mark already.
 * @param {HTMLElement} item @param {HTMLElement[]} changed Its words that are new. @param {Clock} clock
 */
export function markEdited(item, changed, clock, note = "edited") {
  if ("stated" in item.dataset) return;
  for (const words of changed) words.dataset.changed = "";
  removeAll(item, ".edited");
  const marked = all(item, "[data-changed]");
  const mark = makeSourceNote(note);
  mark.classList.add("edited");
  // Typed times cannot follow the Show UTC button.
  const hasTypedTime = marked.some(words => !words.children.length && /\d:\d\d/.test(words.textContent));
  if (hasTypedTime) mark.dataset.utc = ` (${note}, times in ${zoneAt(clock, clock.day).name})`;
  // A row with several changed cells has one mark, after its name. A command has none, because it would be copied.
  const isOneCell = item.matches("tr") && marked.length === 1;
  (isOneCell ? marked : wordsOf(item))[0].after(mark);
}

/**
 * Returns the element after whose words a remark on an item belongs.
 * @param {HTMLElement} item
 */
export function endOf(item) {
  return item.querySelector(":scope > p") ?? item;
}
