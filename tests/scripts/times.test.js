import assert from "node:assert/strict";
import { test } from "node:test";
import { findTicks, positionIn, spreadMarks, windowAround } from "../../reports/templates/scripts/logic/scale.js";
import {
  findTimes, isInFuture, inUtc, writeDay, writeDuration, writeMoment, writeTime,
} from "../../reports/templates/scripts/logic/times.js";
import { hasAllWords, wrapText } from "../../reports/templates/scripts/logic/words.js";
import { CLOCK, EXAMPLES, at } from "./examples.js";

for (const example of EXAMPLES.times) {
  test(`${example.at} is written as in Python`, () => {
    const time = Date.parse(example.at) / 1000;
    const [stamp, utc] = [CLOCK, inUtc(CLOCK)].map(clock => writeTime(clock, time, { hasSeconds: true }));
    assert.deepEqual({ at: example.at, stamp, moment: writeMoment(CLOCK, time), utc }, example);
  });
}

for (const example of EXAMPLES.durations) {
  test(`${example.seconds} seconds are written as in Python`, () => {
    const { seconds } = example;
    assert.deepEqual({ seconds, exact: writeDuration(seconds), about: writeDuration(seconds, true) }, example);
  });
}

test("the header has the same day as in Python", () => {
  assert.equal(writeDay(CLOCK), EXAMPLES.day_line);
});

test("a typed time has the offset of its own day, and can be in the repeated hour or in a skipped one", () => {
  const inIso = times => times.map(time => new Date(time * 1000).toISOString().slice(5, 16));
  assert.deepEqual(inIso(findTimes(CLOCK, "2026-10-24", "9:05")), ["10-24T07:05"]);
  assert.deepEqual(inIso(findTimes(CLOCK, "2026-10-26", "09:05:30")), ["10-26T08:05"]);
  assert.deepEqual(inIso(findTimes(CLOCK, "2026-10-25", "02:30")), ["10-25T00:30", "10-25T01:30"]);
  const spring = { from: Date.parse("2027-03-28T01:00Z") / 1000, offset: 7200, name: "CEST" };
  assert.deepEqual(findTimes({ ...CLOCK, zones: [...CLOCK.zones, spring] }, "2027-03-28", "02:30"), []);
});

test("a time is in the future if it is after both the present and the day of the page", () => {
  const [nextYear, yearBefore] = [365, -365].map(days => at("09:00") + days * 86_400);
  assert.ok(isInFuture(CLOCK, nextYear, at("09:00")));
  assert.ok(!isInFuture(CLOCK, nextYear, nextYear));
  assert.ok(!isInFuture(CLOCK, at("23:59"), yearBefore));
});

test("a chart of any length has all of its times, and one to four ticks", () => {
  for (const length of [0, 1, 7, 95, 3000, 90_000, 4e6]) {
    const window = windowAround([at("09:05"), at("09:05") + length]);
    assert.ok(positionIn(window, at("09:05")) > 0 && positionIn(window, at("09:05") + length) < 100);
    assert.ok([1, 2, 3, 4].includes(findTicks(CLOCK, window).length), `${length} s`);
  }
});

test("marks move apart only if they would overlap", () => {
  assert.deepEqual(spreadMarks([20, 60]), [20, 60]);
  assert.deepEqual(spreadMarks([99, 99, 100]), [80, 88, 96]);
});

test("a label is wrapped without losing a word, and a search takes its words in any order", () => {
  assert.deepEqual(wrapText("The link of enp94s0f0np0 failed", 10), ["The link", "of", "enp94s0f0n", "p0 failed"]);
  assert.ok(hasAllWords("osk-n1 watchdog-mux", " Watchdog  osk-n1"));
  assert.ok(!hasAllWords("osk-n2 watchdog-mux", "watchdog osk-n1"));
});

test("a line that was copied with its process ID is found in the pane, which has none", () => {
  const row = "08:57:03 pmx3 watchdog-mux client (PID 362) watchdog expired";
  assert.ok(hasAllWords(row, "08:57:03 pmx3 watchdog-mux[97]: client (PID 362) watchdog expired"));
  assert.ok(hasAllWords("08:57:03 pmx3 kernel eno1: Link is Down", "kernel: eno1: Link is Down"));
  for (const other of ["corosync[97]:", "[97]:", "57:03:"]) assert.ok(!hasAllWords(row, other), other);
});
