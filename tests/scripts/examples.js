// What the tests of the editor's logic share. The table is also that of tests/unit/report/test_time_words.py.
import examples from "../fixtures/time_words.json" with { type: "json" };

export const EXAMPLES = examples;
export const CLOCK = { zones: examples.zones, day: Date.parse(examples.day) / 1000 };

// Returns a local time on the day of the clock.
export function at(time) {
  return Date.parse(`2026-10-24T${time}+02:00`) / 1000;
}

export function period(start, end, pauses = []) {
  const isOngoing = end === "ongoing";
  return { start: start && at(start), end: end && !isOngoing ? at(end) : null, isOngoing, pauses };
}
