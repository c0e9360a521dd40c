// Puts the items that the administrator has added into a page. They get their words as any other item does.
import { find, make, one, removeAll, withData } from "../dom.js";
import { findItem, findWords } from "../page/items.js";
import { makeSourceNote, makeWords } from "./marks.js";
import { completeRow, impactTable, otherDowntimeTable } from "./tables.js";
import { findOrMakeSection, makeGroup } from "./sections.js";

/** @import { Addition, Edits } from "../logic/edits.js" */

/** @param {HTMLElement} page */
function addEvent(page) {
  const what = make("span", { className: "what" }, makeWords(), makeSourceNote());
  const row = make("li", {}, make("span", { className: "when" }), " ", what);
  return one(page, ".sequence").appendChild(withData(row, { outside: "" }));
}

/** @param {HTMLElement} table */
function addTableRow(table) {
  const row = one(table, "tbody").appendChild(make("tr"));
  completeRow(table, row);
  one(row, "th").append(makeSourceNote());
  return row;
}

/**
 * Gives a step the places for a command, its node and its result. `tidySteps` removes those that stay empty.
 * @param {HTMLElement} step
 */
export function completeStep(step) {
  if (!findWords(step, "Command")) {
    one(step, "p").after(make("div", { className: "cmd" }, make("code", { tabIndex: 0 }, makeWords("Command"))));
  }
  const command = one(step, ".cmd");
  if (!findWords(step, "Node")) command.prepend(make("span", {}, "on ", makeWords("Node")));
  if (!findWords(step, "Result")) command.after(make("p", { className: "m" }, makeWords("Result")));
}

/** @param {HTMLElement} page */
export function tidySteps(page) {
  removeAll(page, "[data-part=step] :is(.cmd:has(code > :empty), :is(.cmd > span, .m):has(> .words:empty))");
}

/** @param {HTMLElement} page @param {Addition} addition */
function addStep(page, { after = "" }) {
  const step = make("li", {}, make("p", { className: "w" }, makeWords(), makeSourceNote()));
  const previous = findItem(page, after);
  if (previous) previous.after(step);
  else {
    const content = findOrMakeSection(page, "to-do");
    const list = find(content, ":scope > ol") ?? content.appendChild(makeGroup("ol", "steps brief"));
    list.append(step);
  }
  return withData(step, { part: "step" });
}

/** @param {HTMLElement} page */
function addFollowUp(page) {
  const content = findOrMakeSection(page, "follow-up");
  const list = find(content, "ul") ?? content.appendChild(make("ul"));
  return list.appendChild(make("li", {}, makeWords(), makeSourceNote()));
}

/** @type {Record<Addition["kind"], (page: HTMLElement, addition: Addition) => HTMLElement>} */
const ADDERS = {
  event: addEvent,
  impact: page => addTableRow(impactTable(page)),
  downtime: page => addTableRow(otherDowntimeTable(page)),
  step: addStep,
  followUp: addFollowUp,
};

/** @param {HTMLElement} page @param {Edits} edits @param {string[]} kinds Those that this version shows. */
export function addItems(page, edits, kinds) {
  for (const [key, addition] of Object.entries(edits.added)) {
    if (!kinds.includes(addition.kind)) continue;
    const item = findItem(page, key) ?? ADDERS[addition.kind](page, addition);
    withData(item, { key, stated: "", added: "" });
    if (addition.about) item.dataset.about = addition.about;
  }
}
