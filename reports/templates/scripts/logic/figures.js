// Finds the times, durations and counts in a text, so that the editor can point to one that an edit has outdated.
import { readWall } from "./times.js";

/** @import { Clock } from "./times.js" */

const TIME = /(?<![\d:])\d?\d:\d\d(?::\d\d)?(?![\d:]?\d)/g;
const DURATION = /\b\d+ (?:d(?: \d+ h)?|h(?: \d+ min)?|min|s)\b/g;
const COUNT = /\b(?:\d[\d,]* times|twice)\b/g;

/** @param {string} text @returns {string[]} */
export function findDurations(text) {
  return text.match(DURATION) ?? [];
}

/** @param {string} text */
export function findFigures(text) {
  // People type 9:05 for 09:05.
  const times = (text.match(TIME) ?? []).map(time => time.replace(/^\d:/, "0$&"));
  return new Set([...times, ...findDurations(text), ...text.match(COUNT) ?? []]);
}

/**
 * Returns the figures that a sentence can have taken from a row with these words and times.
 * @param {Clock} clock @param {string} words @param {(number | null)[]} times
 */
export function figuresOfRow(clock, words, times) {
  const stamps = times.flatMap(time => (time === null ? [] : readWall(clock, time).time));
  return new Set([...findFigures(words), ...stamps, ...stamps.map(stamp => stamp.slice(0, "00:00".length))]);
}

/** @param {number} count */
function countTimes(count) {
  return ["", " twice"][count - 1] ?? ` ${count.toLocaleString("en-US")} times`;
}

/**
 * Returns an effect such as `Down 5 times` for fewer periods. A count of anything else stays.
 * @param {string} effect @param {number} before @param {number} after
 */
export function recount(effect, before, after) {
  return before > 1 ? effect.replace(countTimes(before), countTimes(after)) : effect;
}
