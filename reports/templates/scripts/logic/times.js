// Reads and writes times and durations as `ReportClock` and `bounded_duration` do in Python.
// tests/fixtures/time_words.json holds both to the same examples. A time is in whole seconds since 1970.
import { joinWords } from "./words.js";

/** @typedef {{ from: number, offset: number, name: string }} Zone The local time until the next zone begins. */
/** @typedef {{ zones: Zone[], day: number }} Clock `day` is a time on the date that the header shows. */

export const MINUTE = 60;
const HOUR = 3600;
const DAY = 86_400;
const FEWEST_MINUTES = 2;
const NEGLIGIBLE_SHARE = 0.1;

/** @param {Clock} clock @returns {Clock} */
export function inUtc(clock) {
  return { ...clock, zones: [{ from: 0, offset: 0, name: "UTC" }] };
}

/** @param {Clock} clock @param {number} time */
export function zoneAt({ zones }, time) {
  return zones.findLast(zone => zone.from <= time) ?? zones[0];
}

/**
 * Returns what the wall clock shows, such as `2026-03-14` and `02:16:05`.
 * @param {Clock} clock @param {number} time
 */
export function readWall(clock, time) {
  const [date, rest] = new Date((time + zoneAt(clock, time).offset) * 1000).toISOString().split("T");
  return { date, time: rest.slice(0, "00:00:00".length) };
}

/**
 * Returns the times at which the wall clock shows this: two in a repeated hour, and none in a skipped one.
 * @param {Clock} clock @param {string} date @param {string} time As people type it, such as `2:16`.
 */
export function findTimes(clock, date, time) {
  const wall = Date.parse(`${date}T${time.replace(/^\d:/, "0$&")}Z`) / 1000;
  return clock.zones.filter(zone => zoneAt(clock, wall - zone.offset) === zone).map(zone => wall - zone.offset);
}

/**
 * A day of leeway covers a wrong clock or time zone of the browser.
 * @param {Clock} clock @param {number} time @param {number} now
 */
export function isInFuture(clock, time, now) {
  return time > Math.max(now, clock.day) + DAY;
}

/** @param {Clock} clock @param {number} time */
export function isOtherDay(clock, time) {
  return readWall(clock, time).date !== readWall(clock, clock.day).date;
}

/** @param {Clock} clock @param {number} time @param {"long" | "short"} length */
function partsOfDate(clock, time, length) {
  const date = new Date(readWall(clock, time).date);
  /** @param {Intl.DateTimeFormatOptions} part */
  const write = part => date.toLocaleDateString("en-US", { ...part, timeZone: "UTC" });
  const [day, year] = [date.getUTCDate(), date.getUTCFullYear()];
  return { weekday: write({ weekday: length }), day, month: write({ month: length }), year };
}

/**
 * Returns the date for the header, such as `Saturday 14 March 2026`.
 * @param {Clock} clock
 */
export function writeDay(clock) {
  return Object.values(partsOfDate(clock, clock.day, "long")).join(" ");
}

/**
 * Returns `14 Mar`, with the year if it is not that of the header.
 * @param {Clock} clock @param {number} time
 */
export function writeDate(clock, time) {
  const { day, month, year } = partsOfDate(clock, time, "short");
  return year === partsOfDate(clock, clock.day, "short").year ? `${day} ${month}` : `${day} ${month} ${year}`;
}

/**
 * Returns `02:16` or `13 Mar 23:58:05`, with the zone wherever the header's would mislead.
 * By default, a time has its date only on another day, and its seconds only if it has any.
 * @param {Clock} clock @param {number} time @param {{ hasDate?: boolean, hasSeconds?: boolean }} form
 */
export function writeTime(clock, time, { hasDate = isOtherDay(clock, time), hasSeconds = time % MINUTE !== 0 } = {}) {
  const wall = readWall(clock, time);
  const { name } = zoneAt(clock, time);
  const isAmbiguous = name !== zoneAt(clock, clock.day).name || findTimes(clock, wall.date, wall.time).length > 1;
  const digits = hasSeconds ? wall.time : wall.time.slice(0, "00:00".length);
  return joinWords(hasDate ? writeDate(clock, time) : "", digits, isAmbiguous ? name : "");
}

/**
 * Returns `at 02:31 CET`, or `on 15 Mar at 02:31 CET` on another day than that of the header.
 * @param {Clock} clock @param {number} time
 */
export function writeMoment(clock, time) {
  const date = isOtherDay(clock, time) ? `on ${writeDate(clock, time)}` : "";
  return joinWords(date, "at", readWall(clock, time).time.slice(0, "00:00".length), zoneAt(clock, time).name);
}

/** @param {number} count @param {string} unit @param {number} rest @param {string} smallerUnit */
function writeUnits(count, unit, rest, smallerUnit) {
  const [whole, parts] = [Math.floor(count), Math.floor(rest)];
  return joinWords(`${whole} ${unit}`, parts ? `${parts} ${smallerUnit}` : "");
}

/** @param {number} seconds */
function writeLength(seconds) {
  if (seconds < FEWEST_MINUTES * MINUTE) return `${seconds} s`;
  if (seconds < HOUR) return `${seconds / MINUTE} min`;
  if (seconds < 2 * DAY) return writeUnits(seconds / HOUR, "h", (seconds % HOUR) / MINUTE, "min");
  return writeUnits(seconds / DAY, "d", (seconds % DAY) / HOUR, "h");
}

/**
 * Returns `81 s`, `about 3 min` or `2 h 5 min`.
 * @param {number} seconds
 */
export function writeDuration(seconds, isEstimate = false) {
  const isInMinutes = seconds >= FEWEST_MINUTES * MINUTE && seconds < HOUR;
  const shown = isInMinutes ? MINUTE * Math.round(seconds / MINUTE) : seconds;
  const isRough = isEstimate || Math.abs(shown - seconds) > NEGLIGIBLE_SHARE * seconds;
  return joinWords(isRough ? "about" : "", writeLength(shown));
}

/**
 * Returns a duration with its bound, which is rounded so that it remains true.
 * @param {number} seconds @param {string} bound `up to`, `at least`, `about` or "".
 */
export function writeBounded(seconds, bound) {
  // Times are usually typed without seconds.
  if (seconds === 0) return "under 1 min";
  if (bound !== "up to" && bound !== "at least") return writeDuration(seconds, bound === "about");
  const unit = seconds < 2 * DAY ? MINUTE : HOUR;
  const round = bound === "up to" ? Math.ceil : Math.floor;
  return `${bound} ${writeLength(seconds < FEWEST_MINUTES * MINUTE ? seconds : unit * round(seconds / unit))}`;
}
