// The Impact table and the table of other downtime, whose rows have their periods as values.
import { all, allOf, clone, find, make, one, withData } from "../dom.js";
import { OWN_ROW } from "../logic/edits.js";
import { splitPeriod, writeTotal } from "../logic/periods.js";
import { MINUTE, isOtherDay, writeTime } from "../logic/times.js";
import { anyPhrase } from "../logic/words.js";
import { findItem, findWords, keyOf, listIn, textOf, timeIn } from "../page/items.js";
import { markRows } from "../page/source.js";
import { inBothZones, makeWords, markEdited } from "./marks.js";
import { findOrMakeSection, makeGroup } from "./sections.js";

/** @import { Edits } from "../logic/edits.js" */
/** @import { Period, Row, Span } from "../logic/periods.js" */
/** @import { Clock } from "../logic/times.js" */

export const IMPACT_ROWS = ".impact tr[data-key]";
export const ANY_SUBJECT = "*";
export const GUEST_ROWS = `${IMPACT_ROWS}:not([data-tone=supporting])`;
const IMPACT_COLUMNS = ["What", "Effect", "From", "Until", "Duration"];
const DOWNTIME_COLUMNS = ["What", "From", "Duration", "Reason"];

/** @param {HTMLElement} row @returns {Period} */
export function periodOf(row) {
  /** @type {Span[]} */
  const gaps = listIn(row, "pauses").map(pause => pause.split("/").map(Number)).map(([from, until]) => [from, until]);
  // In a row of several subjects, one period can reach into the next.
  const pauses = gaps.filter(([from, until]) => from <= until);
  return { start: timeIn(row, "start"), end: timeIn(row, "end"), isOngoing: "ongoing" in row.dataset, pauses };
}

/** @param {HTMLElement} row @returns {Row} */
export function readRow(row) {
  const [what, effect] = [textOf(row, "What"), textOf(row, "Effect")];
  return { key: keyOf(row), what, effect, period: periodOf(row), isPlanned: row.dataset.tone === "planned" };
}

/** @param {string} name */
function makeCell(name) {
  if (name === "What") return make("th", { scope: "row" }, makeWords(name));
  if (name === "Effect") return make("td", { className: "effect" }, makeWords(name));
  return withData(make("td", {}, makeWords(name)), { label: name });
}

/** @param {HTMLElement} table */
function columnsOf(table) {
  return all(table, "thead th").map(heading => heading.textContent);
}

/** @param {HTMLElement} table @param {HTMLElement} row */
export function completeRow(table, row) {
  row.append(...columnsOf(table).map(makeCell));
}

/**
 * The analysis leaves out a column in which nothing is known.
 * @param {HTMLElement} table @param {string[]} names
 */
function completeColumns(table, names) {
  names.forEach((name, position) => {
    if (columnsOf(table).includes(name)) return;
    const head = one(table, "thead tr");
    head.insertBefore(make("th", { scope: "col" }, name), head.children[position] ?? null);
    for (const row of all(table, "tr[data-key]")) row.insertBefore(makeCell(name), row.children[position] ?? null);
    for (const cell of allOf(table, ".proof > td", HTMLTableCellElement)) cell.colSpan += 1;
  });
}

/** @param {HTMLElement} content @param {string} className @param {string[]} columns */
function findOrMakeTable(content, className, columns) {
  if (!find(content, ":scope > table")) {
    const table = makeGroup("table", `guests ${className}`, make("thead", {}, make("tr")), make("tbody"));
    content.insertBefore(table, find(content, ":scope > :not(h2)"));
  }
  const table = one(content, ":scope > table");
  completeColumns(table, columns);
  return table;
}

/** @param {HTMLElement} page */
export function impactTable(page) {
  return findOrMakeTable(findOrMakeSection(page, "impact"), "unavailable", IMPACT_COLUMNS);
}

/** @param {HTMLElement} page */
export function otherDowntimeTable(page) {
  return findOrMakeTable(findOrMakeSection(page, "other-downtime"), "downtime", DOWNTIME_COLUMNS);
}

/** @param {HTMLElement} row @param {Period} period */
function keepsLoggedEdge(row, period) {
  const logged = splitPeriod(periodOf(row)).flat();
  return splitPeriod(period).flat().some(edge => edge !== null && logged.includes(edge));
}

/**
 * Returns the words of the Duration cell for a new period. It stays a bound while it rests on an inexact time.
 * @param {HTMLElement | null} row As it was delivered. @param {Period} period
 */
export function describeLength(row, period) {
  const isInexact = row && "estimate" in row.dataset && keepsLoggedEdge(row, period);
  const bound = isInexact ? textOf(row, "Duration").match(/^(up to|at least)/)?.[0] ?? "about" : "";
  return writeTotal(period, bound) || (period.isOngoing ? "" : "Unknown");
}

/**
 * Returns the new content of each cell that a period changes.
 * @param {HTMLElement} row @param {Period} period @param {Clock} clock @param {boolean} hasDates
 */
function writeCells(row, period, clock, hasDates) {
  const before = periodOf(row);
  const isNew = !textOf(row, "From");
  /** @param {number | null} time */
  const write = time => time === null
    ? "Unknown"
    : inBothZones(clock, each => writeTime(each, time, { hasDate: hasDates || isOtherDay(each, time) }));
  /** @type {Map<string, Node | string>} */
  const cells = new Map([["Duration", describeLength(row, period)]]);
  if (isNew || period.start !== before.start) cells.set("From", write(period.start));
  const hasOtherEnd = isNew || period.end !== before.end || period.isOngoing !== before.isOngoing;
  if (hasOtherEnd) cells.set("Until", period.isOngoing ? "Ongoing" : write(period.end));
  if (period.isOngoing && !findWords(row, "Until")) cells.set("Duration", "Ongoing");
  return cells;
}

/** @param {HTMLElement} row @param {Period} period @param {Clock} clock @param {boolean} hasDates */
function drawPeriod(row, period, clock, hasDates) {
  const changed = [];
  for (const [name, content] of writeCells(row, period, clock, hasDates)) {
    const words = findWords(row, name);
    if (!words) continue;
    words.replaceChildren(content);
    words.parentElement?.classList.toggle("bad", content === "Ongoing");
    changed.push(words);
  }
  markEdited(row, changed, clock);
  if (!keepsLoggedEdge(row, period)) delete row.dataset.estimate;
  const pauses = period.pauses.map(pause => pause.join("/")).join(" ");
  withData(row, { start: `${period.start ?? ""}`, end: `${period.end ?? ""}`, pauses });
  row.toggleAttribute("data-ongoing", period.isOngoing);
}

/** @param {HTMLElement} page @param {Edits} edits @param {Clock} clock */
export function drawPeriods(page, edits, clock) {
  // If one time needs its date, all get one. Otherwise, a time would seem to belong to the date above it.
  const logged = OWN_ROW in edits.added ? [] : all(page, IMPACT_ROWS).map(periodOf);
  const edges = [...logged, ...Object.values(edits.periods)].flatMap(({ start, end }) => [start ?? [], end ?? []]);
  const hasDates = edges.flat().some(time => isOtherDay(clock, time));
  for (const [key, period] of Object.entries(edits.periods)) {
    const row = findItem(page, key);
    if (row?.matches(IMPACT_ROWS)) impactTable(page);
    if (row) drawPeriod(row, period, clock, hasDates || !row.matches(IMPACT_ROWS));
  }
}

/** @param {HTMLElement} row @param {Period} stated */
export function isDuring(row, stated) {
  const { start, end, isOngoing } = periodOf(row);
  const statedStart = stated.start ?? stated.end ?? -Infinity;
  const statedEnd = stated.isOngoing ? Infinity : stated.end ?? stated.start ?? Infinity;
  // A time without seconds stands for its whole minute.
  const statedLast = statedEnd % MINUTE === 0 ? statedEnd + MINUTE - 1 : statedEnd;
  const last = isOngoing ? Infinity : end ?? start ?? Infinity;
  return (start ?? -Infinity) <= statedLast && statedStart <= last;
}

/**
 * A row can name a guest without being about it, as that of a clone does. The web interface has the rows of its node.
 * @param {HTMLElement} row @param {string} subject
 */
export function namesSubject(row, subject) {
  const wanted = subject.replace(/^web:/, "node:");
  const name = wanted.slice(wanted.indexOf(":") + 1);
  return subject === ANY_SUBJECT || listIn(row, "about").includes(wanted) || anyPhrase([name]).test(textOf(row));
}

/**
 * Returns whether a stated outage is the one that the analysis found.
 * @param {HTMLElement} story @param {string} subject @param {Period} stated
 */
export function isSameOutage(story, subject, stated) {
  const rows = subject === ANY_SUBJECT ? [] : all(story, IMPACT_ROWS);
  return rows.some(row => namesSubject(row, subject) && isDuring(row, stated));
}

/**
 * A stated outage takes the place of the one that was found, which stays true. It becomes other downtime.
 * @param {HTMLElement} story @param {Period} stated
 */
export function listDisplacedOutage(story, stated) {
  const templates = allOf(story, ".own-downtime", HTMLTemplateElement);
  const rows = templates.flatMap(template => all(template.content, "tr")).filter(row => !isDuring(row, stated));
  if (!rows.length) return;
  one(otherDowntimeTable(story), "tbody").prepend(...rows.map(clone));
  markRows(story);
}
