// Moves rows between the list and the other activity, and gives the brief the same list without accounts.
import { all, clone, find, make, one, removeAll, withData } from "../dom.js";
import { isOtherDay, writeTime } from "../logic/times.js";
import { findItem, keyOf, textOf, timeIn, wordsOf } from "../page/items.js";
import { inBothZones, makeSourceNote, makeWords, markEdited } from "./marks.js";

/** @import { Edits } from "../logic/edits.js" */
/** @import { Clock } from "../logic/times.js" */

export const NO_EFFECT = "No effect";

/** @param {HTMLElement} item */
export function isRow(item) {
  return item.matches(".timed li");
}

/** @param {HTMLElement} row */
export function isListed(row) {
  return row.matches(".sequence li");
}

/** @param {HTMLElement} row */
export function markOf(row) {
  return find(row, ".mark")?.textContent ?? "";
}

/**
 * The other rows keep their order, which within one second is that of cause and effect.
 * @param {Element} list @param {HTMLElement} row
 */
function insertRow(list, row) {
  const later = all(list, "li").find(other => other !== row && (timeIn(other) ?? 0) > (timeIn(row) ?? Infinity));
  list.insertBefore(row, later ?? null);
}

/**
 * If one row needs a date, all get one. Otherwise, a row would seem to belong to the date above it.
 * @param {HTMLElement} story @param {Clock} clock
 */
export function dateRows(story, clock) {
  for (const list of all(story, ".timed")) {
    const rows = all(list, "[data-at]");
    /** @type {Map<string, boolean>} */
    const needsDates = new Map();
    /** @param {Clock} each @param {HTMLElement} row */
    const write = (each, row) => {
      const { name } = each.zones[0];
      if (!needsDates.has(name)) needsDates.set(name, rows.some(other => isOtherDay(each, timeIn(other) ?? 0)));
      // A typed time has seconds only if they were typed.
      const form = { hasDate: needsDates.get(name), hasSeconds: "typedTime" in row.dataset ? undefined : true };
      return writeTime(each, timeIn(row) ?? 0, form);
    };
    for (const row of rows) {
      const bound = all(row, ".bound").flatMap(word => [word, " "]);
      one(row, ".when").replaceChildren(...bound, inBothZones(clock, each => write(each, row)));
    }
  }
}

/**
 * Returns whether any row has moved.
 * @param {HTMLElement} story @param {Edits} edits @param {Clock} clock @param {boolean} deniesAlarm
 */
export function placeRows(story, edits, clock, deniesAlarm) {
  const [list, others] = [one(story, ".sequence"), one(story, ".activity ol")];
  let hasMoved = false;
  for (const row of all(story, ".timed li")) {
    const key = keyOf(row);
    const belongsInList = edits.listed[key] ?? (isListed(row) && !(deniesAlarm && "alarm" in row.dataset));
    const changesList = belongsInList !== isListed(row);
    if (!changesList && !(key in edits.times)) continue;
    if (changesList) removeAll(row, ".mark, .marked");
    if (key in edits.times) {
      withData(row, { at: `${edits.times[key]}`, typedTime: "" });
      removeAll(row, ".bound");
      markEdited(row, [], clock);
    }
    removeAll(row, ".number");
    insertRow(belongsInList ? list : others, row);
    hasMoved = true;
  }
  return hasMoved;
}

/** @param {HTMLElement} story @param {Edits} edits */
export function labelRows(story, edits) {
  for (const row of all(story, ".sequence li").filter(each => keyOf(each) in edits.marks)) {
    removeAll(row, ".mark, .marked");
    const label = edits.marks[keyOf(row)];
    // The mark of a step in the chart shows the result that the analysis found.
    if (label === NO_EFFECT) removeAll(row, ".number");
    if (!label) continue;
    const source = "added" in row.dataset ? "" : makeSourceNote("marked by the administrator");
    const mark = make("span", { className: "marked" }, " ", make("b", { className: "mark" }, label), source);
    one(row, ".what").insertBefore(mark, find(row, ".proof"));
  }
}

/**
 * A row without `data-outside` stays out. An unchanged one keeps the markup that the brief has for its words.
 * @param {HTMLElement} brief @param {HTMLElement} story @param {Edits} edits
 */
export function listInBrief(brief, story, edits) {
  const list = one(brief, ".sequence");
  const rows = all(story, ".sequence li[data-outside]").map(row => {
    const key = keyOf(row);
    const known = findItem(list, key);
    const words = known && !(key in edits.texts) ? wordsOf(known) : [makeWords("", row.dataset.outside || textOf(row))];
    const notes = all(row, ".what > :is(.source, .mark, .marked)");
    const spaced = notes.flatMap(note => (note.matches(".mark") ? [" ", clone(note)] : [clone(note)]));
    const what = make("span", { className: "what" }, ...words, ...spaced);
    const hasOwnMark = key in edits.times || edits.marks[key] === NO_EFFECT;
    const number = known && !hasOwnMark ? all(known, ".number").flatMap(each => [" ", each]) : [];
    const copy = make("li", {}, clone(one(row, ".when")), " ", what, ...number);
    return withData(copy, { key, at: row.dataset.at ?? "" });
  });
  list.replaceChildren(...rows);
}
