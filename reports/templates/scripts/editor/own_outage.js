// Gives an outage that the administrator has stated its day and its logs.
import { all, clone, find, lineOf, make, one, removeAll, targetsIn, withData } from "../dom.js";
import { OWN_ROW } from "../logic/edits.js";
import { isOtherDay, writeDay } from "../logic/times.js";
import { hasOutage, keyOf, listIn, textOf, timeIn } from "../page/items.js";
import { SOURCE } from "../page/source.js";
import { clockOf, endOf, inBothZones } from "./marks.js";

/** @import { Edits } from "../logic/edits.js" */
/** @import { Period } from "../logic/periods.js" */

/**
 * Returns a time on the day that the header must show. Without an outage, the header has the day of a row.
 * @param {HTMLElement} story @param {Edits} edits
 */
function findDay(story, edits) {
  const own = edits.periods[OWN_ROW];
  if (own) return own.start ?? own.end;
  const times = all(story, ".sequence [data-at]").flatMap(row => timeIn(row) ?? []);
  const hasLostDay = times.every(time => isOtherDay(clockOf(story), time));
  return !hasOutage(story) && edits.texts.title && hasLostDay ? times.at(-1) ?? timeIn(story, "end") : null;
}

/**
 * Returns whether the header has changed. The analysis wrote its own times for the day that it had.
 * @param {HTMLElement} story @param {Edits} edits
 */
export function moveToDay(story, edits) {
  const day = findDay(story, edits);
  if (day === null || !isOtherDay(clockOf(story), day)) return false;
  withData(story, { loggedDay: story.dataset.loggedDay ?? `${clockOf(story).day}`, day: `${day}` });
  one(story, ".day").replaceChildren(inBothZones(clockOf(story), writeDay));
  return true;
}

/** @param {HTMLElement} story */
export function nameLoggedDay(story) {
  const [clock, day] = [clockOf(story), timeIn(story, "loggedDay")];
  return day !== null && isOtherDay(clock, day) ? `Times without a date are on ${writeDay({ ...clock, day })}.` : "";
}

/**
 * A time of the analysis would otherwise seem to be on the day in the header.
 * @param {HTMLElement} page @param {string} note
 */
export function dateKeptTimes(page, note) {
  removeAll(page, ".logged-day");
  if (!note) return;
  const sentences = all(page, "header :is([data-kind], [data-warning]):not([data-key=logged])");
  const dated = sentences.filter(item => /\d:\d\d/.test(textOf(item) || lineOf(item)));
  for (const item of [...dated, ...all(page, ".pane > h2, [data-key=chart] > h2, .activity .m")]) {
    endOf(item).append(make("i", { className: "source logged-day" }, " ", note));
  }
}

/**
 * Returns how many seconds of a period a pane has, or -1 if it does not reach that period.
 * @param {HTMLElement} pane @param {Period} period
 */
function measureCover(pane, period) {
  const start = period.start ?? period.end ?? -Infinity;
  const end = period.isOngoing ? Infinity : period.end ?? period.start ?? Infinity;
  const excerpts = listIn(pane, "periods").map(excerpt => excerpt.split("/").map(Number));
  return Math.max(-1, ...excerpts.map(([from, until]) => Math.min(until, end) - Math.max(from, start)));
}

/**
 * Returns the lines behind the listed rows, for a period of which the file has no excerpt.
 * @param {HTMLElement} story @param {Edits} edits
 */
function quoteListedLines(story, edits) {
  const rows = all(story, ".sequence li").filter(row => edits.shown[keyOf(row)] !== false);
  // The lines of a row go with it, also after the page was saved.
  const lines = rows.flatMap(row => {
    const own = all(row, ".proof > span:has(samp)");
    return own.map(line => withData(clone(line), { behind: keyOf(row) }));
  });
  if (!lines.length) return null;
  const note = make("p", { className: "m" }, "These are the lines behind the listed rows.");
  return make("div", {}, make("h2", {}, "Logs"), note, make("span", { className: "proof" }, ...lines));
}

/**
 * Returns the excerpt of any page that best covers a period. It opens at the first line that the list cites.
 * @param {HTMLElement} story @param {Period} period
 */
function findExcerpt(story, period) {
  const covering = all(SOURCE, ".pane").filter(pane => measureCover(pane, period) >= 0);
  const [best] = covering.sort((first, second) => measureCover(second, period) - measureCover(first, period));
  if (!best) return null;
  const pane = clone(best);
  one(pane, "h2, h3").replaceWith(make("h2", {}, "Logs"));
  // The note of the highlighted line is about the outage that was found.
  removeAll(pane, ".first [data-key]");
  find(pane, ".first")?.classList.remove("first");
  const ids = all(pane, "tr[id]").map(row => row.id);
  return withData(pane, { focus: targetsIn(one(story, ".sequence")).find(id => ids.includes(id)) ?? "" });
}

/** @param {HTMLElement} report @param {Period} period @param {Edits} edits */
export function replaceLogs(report, period, edits) {
  const story = one(report, "[data-story]");
  removeAll(report, "[data-key=logs]");
  const logs = findExcerpt(story, period) ?? quoteListedLines(story, edits);
  if (logs) one(story, ".activity").after(withData(make("section", {}, logs), { key: "logs" }));
}
