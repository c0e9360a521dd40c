// Keeps the status, the periods of the Impact table and a typed headline in agreement when one of them is edited.
import { OWN_ROW, isSame, setText } from "./edits.js";
import { followPeriod } from "./headline.js";
import { MINUTE } from "./times.js";

/** @import { Edits } from "./edits.js" */
/** @import { Clock } from "./times.js" */

/** @typedef {[number, number]} Span */
/** @typedef {{ start: number | null, end: number | null, isOngoing: boolean, pauses: Span[] }} Period */
/** @typedef {{ name: string, at: number | null }} Status */
/** @typedef {{ key: string, what: string, effect: string, period: Period, isPlanned: boolean }} Row */

/**
 * What a page says about the course of its outage. `title` is empty unless the administrator wrote it.
 * @typedef {{ clock: Clock, status: Status, rows: Row[], title: string }} Course
 */

/** @type {Period} */
export const NO_PERIOD = { start: null, end: null, isOngoing: false, pauses: [] };

/**
 * Returns the parts of a period in which its subject was out. One that is ongoing is drawn until `now`.
 * @param {Period} period @param {number | null} now @returns {Span[]}
 */
export function spansOf({ start, end, isOngoing, pauses }, now = null) {
  const last = isOngoing ? now : end;
  if (start === null || last === null) return [];
  const edges = [-Infinity, ...pauses.flat(), Infinity];
  /** @type {Span[]} */
  const spans = [];
  for (let at = 0; at < edges.length; at += 2) spans.push([Math.max(edges[at], start), Math.min(edges[at + 1], last)]);
  return spans.filter(([from, until]) => from < until);
}

/**
 * Returns why a period is impossible, or nothing.
 * @param {Period} period
 */
export function refusePeriod({ start, end }) {
  return start !== null && end !== null && end < start ? "The end is before the start. Check the time and date." : "";
}

/** @param {number | null} first @param {number | null} second */
function isSameFigure(first, second) {
  return first !== null && second !== null && Math.abs(first - second) < MINUTE;
}

/**
 * Returns the rows whose end a status can decide: those without one, and those that ended with the outage.
 * @param {Course} course @param {string} name
 */
export function rowsUnderStatus({ rows, status }, name) {
  return rows.filter(({ key, period, isPlanned }) => {
    if (key === OWN_ROW) return true;
    if (isPlanned) return false;
    const isDecided = period.end === null || isSameFigure(period.end, status.at);
    return isDecided && (name === "recovered" || (name === "ongoing" && !period.isOngoing));
  });
}

/**
 * Returns why a status is impossible, or nothing. `rows` are those that it is to end.
 * @param {Course} course @param {Status} status @param {Row[]} rows
 */
export function refuseStatus(course, { at }, rows) {
  if (at === null) return "";
  const starts = course.rows.flatMap(row => row.period.start ?? []);
  if (starts.length && at < Math.min(...starts)) return "That is before the outage began. Check the time and date.";
  const later = rows.find(row => refusePeriod({ ...row.period, end: at }));
  return later ? `That is before the start of the row “${later.what}”. Check the time and date.` : "";
}

/** @param {Edits} edits @param {Course} course @param {Row} row @param {Period} period */
function changePeriod(edits, { clock, title }, row, period) {
  if (isSame(period, row.period)) return;
  edits.periods[row.key] = period;
  delete edits.texts[row.key]?.Duration;
  const before = edits.texts.title?.Text ?? title;
  const followed = followPeriod(before, clock, row, period);
  if (followed !== before) setText(edits, "title", followed);
}

/** @param {Edits} edits @param {Course} course @param {Status} status @param {Row[]} rows */
export function setStatus(edits, course, status, rows) {
  edits.status = status;
  for (const row of rows) {
    const isOngoing = status.name === "ongoing";
    // A logged end stays until another is stated.
    const end = status.name === "recovered" ? status.at ?? (row.key === OWN_ROW ? null : row.period.end) : null;
    changePeriod(edits, course, row, { ...row.period, end, isOngoing });
  }
}

/**
 * Returns the status that agrees with the new period of a row.
 * @param {Course} course @param {Row} row @param {Period} period @returns {Status}
 */
function statusAfter({ status, rows }, row, period) {
  if (period.isOngoing) return status.name === "ongoing" ? status : { name: "ongoing", at: null };
  const periods = [period, ...rows.filter(other => other.key !== row.key && !other.isPlanned).map(each => each.period)];
  if (periods.some(each => each.isOngoing)) return status;
  const hadDecided = row.key === OWN_ROW || row.period.isOngoing || isSameFigure(row.period.end, status.at);
  if (period.end === null) return hadDecided ? { name: "unknown", at: null } : status;
  const outlasts = status.name === "recovered" && period.end >= (status.at ?? Infinity) + MINUTE;
  if (!hadDecided && !outlasts) return status;
  // Another row without an end leaves the time of the recovery open, unless the logs have dated that.
  const isDated = status.at !== null || periods.every(each => each.end !== null);
  return { name: "recovered", at: isDated ? Math.max(...periods.map(each => each.end ?? 0)) : null };
}

/** @param {Edits} edits @param {Course} course @param {Row} row @param {Period} period */
export function setPeriod(edits, course, row, period) {
  changePeriod(edits, course, row, period);
  const hasOtherEnd = period.end !== row.period.end || period.isOngoing !== row.period.isOngoing;
  const status = hasOtherEnd && !row.isPlanned ? statusAfter(course, row, period) : course.status;
  if (!isSame(status, course.status)) edits.status = status;
}

/**
 * Takes back the status and the periods of the logged rows together, because each can have changed the other.
 * @param {Edits} edits
 */
export function useLoggedTimes(edits) {
  if (OWN_ROW in edits.added) return;
  edits.status = null;
  for (const key of Object.keys(edits.periods).filter(each => !(each in edits.added))) delete edits.periods[key];
}
