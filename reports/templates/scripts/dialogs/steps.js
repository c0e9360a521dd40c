// The dialogs for the steps of a repair, and for removing a whole part of the page.
import { all, clone, find, make, one } from "../dom.js";
import { completeStep } from "../editor/additions.js";
import { findLocked } from "../editor/repairs.js";
import { addItem, setShown } from "../logic/edits.js";
import { itemOf, keyOf, nameOf, textOf, wordsOf } from "../page/items.js";
import { hint, labeled, linesField, selectField, sentenceField, shortField } from "./fields.js";
import { commonAnswers, wordFields } from "./texts.js";

/** @import { Task, View } from "./dialog.js" */

const LONGEST_CHOICE = 70;

/** @param {string} name Such as `Command` or `Command 2`. @param {string} value */
function makeInput(name, value) {
  if (name === "Text") return { name, label: "Step", field: sentenceField(value, true) };
  if (name.startsWith("Node")) return { name, label: name, field: shortField(value) };
  if (name.startsWith("Command")) return { name, label: name, field: linesField(value) };
  return { name, label: name, field: sentenceField(value) };
}

/** @param {View} view @param {string} key @returns {Task} */
export function stepTask(view, key) {
  const shown = itemOf(view.report, key);
  const step = clone(shown);
  const precedesChange = !("changes" in shown.dataset) && shown.matches(":not([data-added]):has(~ [data-changes])");
  const warning = precedesChange ? [hint("The steps after this check change the system, and rely on it.")] : [];
  completeStep(step);
  const { elements, store } = wordFields(wordsOf(step).map(words => makeInput(nameOf(words), words.textContent)));
  const answers = commonAnswers(view, key);
  return { title: "Edit the step", fields: [...warning, ...elements], store: edits => store(edits, key), answers };
}

/** @param {View} view @returns {Task} */
export function newStepTask({ story }) {
  const { elements, store } = wordFields(["Text", "Node", "Command", "Result"].map(name => makeInput(name, "")));
  const steps = all(story, ".to-do [data-part=step]");
  const places = steps.map(step => [keyOf(step), `After: ${textOf(step, "Text").slice(0, LONGEST_CHOICE)}`]);
  const place = selectField([["", "At the end"], ...places]);
  return {
    title: "Add a step",
    fields: [...elements, Object.assign(labeled("Position", place), { hidden: !steps.length })],
    store: edits => store(edits, addItem(edits, { kind: "step", after: place.value })),
  };
}

/** @param {View} view @param {string} title @param {Element} part @returns {Task} */
function removalTask({ report }, title, part) {
  const items = all(part, "[data-key]");
  const keys = items.map(keyOf);
  const locked = findLocked(report, new Set(keys));
  if (keys.some(key => locked.has(key))) {
    return { title, fields: [hint("This repair protects data from the steps that follow it. Remove those first.")] };
  }
  const guards = items.filter(item => item.matches("[data-part=caution], [data-guards]"));
  const list = make("ul", {}, ...guards.map(guard => make("li", {}, textOf(guard, "Text"))));
  const warning = [hint("These cautions and protecting steps go with it:"), list];
  return {
    title,
    fields: guards.length ? warning : [hint("“Restore removed text” brings it back.")],
    answers: { Remove: edits => setShown(edits, keys, false) },
  };
}

/** @param {View} view @param {string} key That of its goal. */
export function removeRepairTask(view, key) {
  const goal = itemOf(view.report, key);
  return removalTask(view, "Remove this repair", goal.closest(".repair") ?? goal);
}

/** @param {View} view @param {string} name The class of the section. */
export function removeSectionTask(view, name) {
  // The brief has no section for the repair.
  const section = find(view.page, `section.${name}`) ?? one(view.story, `section.${name}`);
  return removalTask(view, "Remove this whole part", section);
}
