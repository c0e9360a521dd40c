import assert from "node:assert/strict";
import { test } from "node:test";
import { figuresOfRow, findFigures, recount } from "../../reports/templates/scripts/logic/figures.js";
import { CLOCK, at } from "./examples.js";

test("the figures of a sentence are its times, durations and counts, each as a whole", () => {
  const figures = text => [...findFigures(text)];
  assert.deepEqual(figures("It lost its link 5 times between 9:03 and 09:06:11."), ["09:03", "09:06:11", "5 times"]);
  assert.deepEqual(figures("Down twice, for 1 h 25 min and 2 to 13 min."), ["1 h 25 min", "13 min", "twice"]);
  assert.deepEqual(figures("VM 100 has 4 disks, 2 hosts and 3 snapshots on 0000:03:00.0."), []);
});

test("a row loses the minute of a time only if that minute changes", () => {
  const figures = end => figuresOfRow(CLOCK, "Down 3 min", [at("09:03:15"), at(end), null]);
  assert.deepEqual([...figures("09:06:11").difference(figures("09:06:12"))], ["09:06:11"]);
  assert.deepEqual([...figures("09:06:11").difference(figures("09:07:11"))], ["09:06:11", "09:06"]);
});

test("an effect counts the periods that are left, and keeps a count of anything else", () => {
  assert.deepEqual([4, 2, 1].map(count => recount("Down 5 times", 5, count)), ["Down 4 times", "Down twice", "Down"]);
  assert.equal(recount("Down 15 times", 5, 4), "Down 15 times");
  assert.equal(recount("Hung, then down twice", 3, 2), "Hung, then down twice");
});
