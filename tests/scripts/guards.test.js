import assert from "node:assert/strict";
import { test } from "node:test";
import { findNeededGuards } from "../../reports/templates/scripts/logic/guards.js";

const step = (key, repair, guards, changes) => ({ key, repair, guards, changes, isCaution: false });
const caution = (key, repair) => ({ key, repair, guards: "", changes: false, isCaution: true });
const PLAN = [
  caution("of-all", ""),
  caution("of-save", "save"),
  step("disable", "save", "all", false),
  step("rename", "save", "all", true),
  step("verify", "save", "all", false),
  caution("of-start", "start"),
  step("check", "start", "", false),
  step("start", "start", "", true),
];
const needed = (...unwanted) => [...findNeededGuards(PLAN, new Set(unwanted))].sort();

test("a repair that protects data stays while a later repair changes anything", () => {
  const kept = needed("of-save", "disable", "rename", "verify");
  assert.deepEqual(kept, ["disable", "of-all", "of-save", "of-start", "rename", "verify"]);
});

test("a caution or protecting step is free once all that it guards is gone", () => {
  assert.deepEqual(needed("check", "start"), ["disable", "of-all", "of-save"]);
  assert.deepEqual(needed("check", "start", "rename"), ["of-all", "of-save"]);
  assert.deepEqual(needed(...PLAN.map(part => part.key)), []);
});

test("a step that protects only its own repair is not held by another", () => {
  const plan = [step("stop-ha", "quorum", "repair", false), step("edit", "quorum", "repair", true), PLAN.at(-1)];
  assert.deepEqual([...findNeededGuards(plan, new Set())], ["stop-ha"]);
  assert.deepEqual([...findNeededGuards(plan, new Set(["edit"]))], []);
});

test("whatever is unwanted, no change is left without the steps that protect data before it", () => {
  for (let choice = 0; choice < 2 ** PLAN.length; choice++) {
    const unwanted = new Set(PLAN.filter((_, position) => choice & (1 << position)).map(part => part.key));
    const guards = findNeededGuards(PLAN, unwanted);
    const left = PLAN.map(part => part.key).filter(key => guards.has(key) || !unwanted.has(key));
    if (left.includes("start")) assert.deepEqual(left.slice(0, 6), PLAN.slice(0, 6).map(part => part.key));
    if (left.includes("rename")) assert.deepEqual(left.slice(0, 3), ["of-all", "of-save", "disable"]);
  }
});
