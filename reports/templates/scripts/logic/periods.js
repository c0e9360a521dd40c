// Keeps the status, the periods of the Impact table and a proposed headline in agreement when one is edited.
import { OWN_ROW, isSame, setText } from "./edits.js";
import { proposeHeadline } from "./headline.js";
import { MINUTE, writeBounded } from "./times.js";

/** @import { Edits } from "./edits.js" */
/** @import { Clock } from "./times.js" */

/** @typedef {[number, number]} Span */
/** @typedef {[number | null, number | null]} Stretch */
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
 * Returns the start and the end of each time that a subject was out. Only the first and the last edge can be unknown.
 * @param {Period} period @returns {Stretch[]}
 */
export function splitPeriod({ start, end, pauses }) {
  const ends = [...pauses.map(([from]) => from), end];
  return [start, ...pauses.map(([, until]) => until)].map((from, at) => [from, ends[at]]);
}

/**
 * The reverse of `splitPeriod`.
 * @param {Stretch[]} stretches @param {boolean} isOngoing @returns {Period}
 */
export function joinPeriod(stretches, isOngoing) {
  const edges = stretches.flat();
  /** @type {Span[]} */
  const pauses = stretches.slice(1).map(([from], at) => [stretches[at][1] ?? 0, from ?? 0]);
  return { start: edges[0], end: isOngoing ? null : edges[edges.length - 1], isOngoing, pauses };
}

/**
 * Returns the parts of a period in which its subject was out. One that is ongoing is drawn until `now`.
 * @param {Period} period @param {number | null} now @returns {Span[]}
 */
export function spansOf(period, now = null) {
  const end = period.isOngoing ? now : period.end;
  if (period.start === null || end === null) return [];
  const spans = /** @type {Span[]} */ (splitPeriod({ ...period, end }));
  return spans.filter(([from, until]) => from <= until);
}

/**
 * Returns why a period is impossible, or nothing.
 * @param {Period} period
 */
export function refusePeriod(period) {
  const isReversed = (/** @type {Stretch} */ [from, until]) => from !== null && until !== null && until < from;
  if (splitPeriod(period).some(isReversed)) return "The end is before the start. Check the time and date.";
  return period.pauses.some(isReversed) ? "Two periods overlap. Check their times and dates." : "";
}

/**
 * Returns the duration of a period, or nothing while an edge is unknown.
 * @param {Period} period @param {string} bound `up to`, `at least`, `about` or "".
 */
export function writeTotal(period, bound = "") {
  const spans = spansOf(period);
  if (!spans.length) return "";
  const length = writeBounded(spans.reduce((sum, [from, until]) => sum + until - from, 0), bound);
  return spans.length > 1 ? `${length} in all` : length;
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
  return later ? `That is before the last start in the row “${later.what}”. Check the time and date.` : "";
}

/** @param {Edits} edits @param {Course} course @param {Row} row @param {Period} period */
function changePeriod(edits, { clock, title }, row, period) {
  if (isSame(period, row.period)) return;
  edits.periods[row.key] = period;
  delete edits.texts[row.key]?.Duration;
  if (title === proposeHeadline(clock, row, row.period)) setText(edits, "title", proposeHeadline(clock, row, period));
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
  // The status has no seconds, so it stays that of the logs while its words would be the same.
  const asShown = (/** @type {Status} */ { name, at }) => [name, at && Math.floor(at / MINUTE)];
  if (!isSame(asShown(status), asShown(course.status)) || row.key === OWN_ROW) edits.status = status;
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
