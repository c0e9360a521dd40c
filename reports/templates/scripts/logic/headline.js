// Proposes the headline of an outage that the administrator states. No other headline is ever reworded.
import { writeTime } from "./times.js";
import { joinWords } from "./words.js";

/** @import { Period } from "./periods.js" */
/** @import { Clock } from "./times.js" */

// Not every effect can follow "was", as "Packet loss" shows.
const STATE_WORDS = /^(down|failing|slow|offline|degraded|stopped|paused|un\w+(ble|ive))\b/;

/** @param {Clock} clock @param {Period} period */
function writeEdges(clock, { start, end, isOngoing }) {
  // The header of the page has the day of this period.
  const own = { ...clock, day: start ?? end ?? clock.day };
  const opening = start === null ? "" : `${isOngoing ? "since" : "from"} ${writeTime(own, start)}`;
  return joinWords(opening, end === null ? "" : `until ${writeTime(own, end)}`);
}

/** @param {Clock} clock @param {{ what: string, effect: string }} row @param {Period} period */
export function proposeHeadline(clock, { what, effect }, period) {
  const words = effect.replace(/^\w+/, word => word.toLowerCase()).replace(/^failed$/, "failing");
  const state = STATE_WORDS.test(words) ? words : `affected (${effect})`;
  const verb = period.isOngoing ? "has been" : "was";
  return `${joinWords(what, verb, state, writeEdges(clock, period))}.`;
}
