// Words the top of a page from the values that the administrator has stated.
import { writeDuration, writeTime } from "./times.js";
import { anyPhrase, joinWords } from "./words.js";

/** @import { Period, Row } from "./periods.js" */
/** @import { Clock } from "./times.js" */

/** @typedef {{ text: string, claims: string[] }} TitleForm A wording of the headline, with what it claims. */

// Not every effect can follow "was", as "Packet loss" shows.
const STATE_WORDS = /^(down|failing|slow|offline|degraded|stopped|paused|un\w+(ble|ive))\b/;

/**
 * Returns the wordings of a headline that are still true, the fullest first.
 * @param {TitleForm[]} forms @param {string[]} denied
 */
export function keepTrueForms(forms, denied) {
  return forms.filter(form => !form.claims.some(claim => denied.includes(claim)));
}

/**
 * Returns the clock of a page that has this period in its header.
 * @param {Clock} clock @param {Period} period
 */
export function clockOfPeriod(clock, { start, end }) {
  return { ...clock, day: start ?? end ?? clock.day };
}

/** @param {Clock} clock @param {Period} period */
function writeEdges(clock, { start, end, isOngoing }) {
  const opening = start === null ? "" : `${isOngoing ? "since" : "from"} ${writeTime(clock, start)}`;
  return joinWords(opening, end === null ? "" : `until ${writeTime(clock, end)}`);
}

/** @param {Clock} clock @param {{ what: string, effect: string }} row @param {Period} period */
export function proposeHeadline(clock, { what, effect }, period) {
  const words = effect.replace(/^\w+/, word => word.toLowerCase()).replace(/^failed$/, "failing");
  const state = STATE_WORDS.test(words) ? words : `affected (${effect})`;
  const verb = period.isOngoing ? "has been" : "was";
  return `${joinWords(what, verb, state, writeEdges(clockOfPeriod(clock, period), period))}.`;
}

/**
 * Returns the figures of a period as a headline has them, each or "".
 * @param {Clock} clock @param {Period} period
 */
function figuresOf(clock, { start, end }) {
  const length = start === null || end === null ? "" : writeDuration(end - start);
  return [...[start, end].map(time => (time === null ? "" : writeTime(clock, time))), length];
}

/**
 * Returns the administrator's headline for the new period of a row. Typed words stay, and only their figures change.
 * @param {string} title @param {Clock} clock @param {Row} row @param {Period} period
 */
export function followPeriod(title, clock, row, period) {
  if (title === proposeHeadline(clock, row, row.period)) return proposeHeadline(clock, row, period);
  const after = figuresOf(clock, period);
  const pairs = figuresOf(clock, row.period).map((figure, at) => /** @type {const} */ ([figure, after[at]]));
  const changes = new Map(pairs.filter(([before, now]) => before && now));
  return title.replace(anyPhrase([...changes.keys()]), figure => changes.get(figure) ?? figure);
}

/**
 * Returns the sentence of the lead for a row of the Impact table. It has only the times that were stated.
 * @param {Clock} clock @param {string} subject Such as `of VM 105`. @param {string} duration @param {Period} stated
 */
export function describeRow(clock, subject, duration, stated) {
  const edges = writeEdges(clock, stated);
  if (stated.isOngoing) return `The outage ${subject} ${edges ? `has lasted ${edges}` : "is ongoing"}.`;
  const length = [duration, edges].filter(Boolean).join(", ");
  if (duration || stated.end !== null) return `The outage ${subject} lasted ${length}.`;
  return stated.start === null ? "" : `The outage ${subject} began at ${writeTime(clock, stated.start)}.`;
}
