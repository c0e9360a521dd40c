// The cautions and steps of the repairs. Whatever is edited, no step is drawn without those that make it safe.
import { all, allOf, find, make, one } from "../dom.js";
import { findNeededGuards } from "../logic/guards.js";
import { keyOf } from "../page/items.js";

/** @import { RepairPart } from "../logic/guards.js" */

// The repairs of other problems are in the appendix, and have no order.
const PLANS = ".to-do, #repairs .repair";

/** @param {HTMLElement} item @returns {RepairPart} */
function readPart(item) {
  return {
    key: keyOf(item),
    repair: item.closest(".repair")?.getAttribute("data-repair") ?? "",
    isCaution: item.dataset.part === "caution",
    changes: "changes" in item.dataset,
    guards: item.dataset.guards ?? "",
  };
}

/**
 * Returns the keys of the cautions and steps that must stay as they are if the `unwanted` ones go.
 * @param {HTMLElement} page @param {Set<string>} unwanted
 */
export function findLocked(page, unwanted = new Set()) {
  const plans = all(page, PLANS).map(plan => all(plan, ":is([data-part=caution], [data-part=step]):not([data-added])"));
  return new Set(plans.flatMap(items => [...findNeededGuards(items.map(readPart), unwanted)]));
}

/**
 * Returns the goal, the table and the closing words of each repair that has no step left.
 * @param {HTMLElement} page
 */
export function findEmptyFrames(page) {
  const frames = all(page, "[data-part=frame]");
  return frames.filter(frame => !find(frame.closest(".repair, .to-do") ?? frame, "[data-part=step]"));
}

/**
 * The repairs of a plan share one numbered list.
 * @param {HTMLElement} story
 */
export function numberSteps(story) {
  let number = 1;
  for (const list of allOf(story, ".to-do :not(details > div) > ol", HTMLOListElement)) {
    list.start = number;
    number += list.children.length;
  }
  for (const heading of all(story, ".to-do > div > h3")) {
    heading.hidden = !find(story, ".to-do > div > ol > li") || !find(story, ".to-do div.repair li");
  }
}

/**
 * The repair was advised for a state that may be over. It moves down, unless it protects data.
 * @param {HTMLElement} story @param {(Node | string)[]} endOfLogs
 */
export function dateRepair(story, endOfLogs) {
  const section = find(story, ".to-do");
  if (!section || find(section, ".dated") || !find(section, "[data-part]:not([data-added])")) return;
  const note = make("p", { className: "m dated" }, "This was advised for the state at ", ...endOfLogs, ".");
  one(section, ":scope > div").prepend(note);
  if (!find(section, "[data-guards]")) all(story, ".events, .notes, .follow-up").at(-1)?.after(section);
}
