// The time axis of the chart that the editor draws, in percent of its width.
import { MINUTE, zoneAt } from "./times.js";

/** @import { Span } from "./periods.js" */
/** @import { Clock } from "./times.js" */

const STEPS = [1, 5, 15, 30, ...[1, 2, 5, 10, 15, 30, 60, 120, 360, 720, 1440].map(minutes => minutes * MINUTE)];
const MOST_TICKS = 3;
const MARGIN = 0.15;
const MARK_SPACING = 8;

/**
 * Returns a window that has all of these times, with some room on both sides.
 * @param {number[]} times @returns {Span}
 */
export function windowAround(times) {
  const [first, last] = [Math.min(...times), Math.max(...times)];
  const margin = Math.max(1, (last - first) * MARGIN);
  return [first - margin, last + margin];
}

/** @param {Span} window @param {number} time */
export function positionIn([start, end], time) {
  return Math.round((1000 * (time - start)) / (end - start)) / 10;
}

/**
 * Returns a few round times, so that their labels fit on a phone.
 * @param {Clock} clock @param {Span} window
 */
export function findTicks(clock, [start, end]) {
  const least = (end - start) / MOST_TICKS;
  const longest = STEPS[STEPS.length - 1];
  const step = STEPS.find(each => each >= least) ?? longest * Math.ceil(least / longest);
  const { offset } = zoneAt(clock, start);
  const ticks = [];
  for (let time = Math.ceil((start + offset) / step) * step - offset; time <= end; time += step) ticks.push(time);
  return ticks;
}

/**
 * Returns positions at which marks neither overlap nor leave the chart.
 * @param {number[]} positions
 */
export function spreadMarks(positions) {
  const spacing = Math.min(MARK_SPACING, 100 / positions.length);
  /** @type {number[]} */
  const spread = [];
  positions.forEach((position, number) => {
    const leftmost = (spread.at(-1) ?? -spacing / 2) + spacing;
    const rightmost = 100 - spacing * (positions.length - number - 0.5);
    spread.push(Math.min(Math.max(position, leftmost), rightmost));
  });
  return spread;
}
