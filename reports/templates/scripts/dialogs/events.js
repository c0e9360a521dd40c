// The dialog for a row of the list or of the other activity.
import { all } from "../dom.js";
import { clockOf } from "../editor/marks.js";
import { NO_EFFECT, isListed, markOf } from "../editor/rows.js";
import { addItem } from "../logic/edits.js";
import { findItem, hasOutage, keyOf, textOf, timeIn } from "../page/items.js";
import { TimeField, labeled, selectField, sentenceField } from "./fields.js";
import { commonAnswers, hintOnBrief, wordFields } from "./texts.js";

/** @import { Change, Task, View } from "./dialog.js" */

const MARKS = ["Cause", "Fix", NO_EFFECT];

/**
 * Returns the answers that take a bystander out of the list, but leave it in the report.
 * @param {View} view @param {HTMLElement} row @returns {Record<string, Change>}
 */
function offerMoves({ story }, row) {
  if (!isListed(row)) return {};
  const keys = all(story, ".sequence li").map(keyOf);
  /** @type {(moved: string[]) => Change} */
  const move = moved => edits => {
    for (const key of moved) edits.listed[key] = false;
  };
  const withEarlier = keys.slice(0, keys.indexOf(keyOf(row)) + 1);
  return {
    "Move to Other activity": move([keyOf(row)]),
    ...withEarlier.length > 1 ? { "Move with all earlier rows": move(withEarlier) } : {},
  };
}

/** @param {View} view @param {HTMLElement | null} row */
function markField({ story }, row) {
  const before = row ? markOf(row) : "";
  const labels = [...new Set([...MARKS, before].filter(Boolean))];
  const field = selectField([["", "Nothing"], ...labels.map(label => [label, label])], before);
  const element = labeled("Mark as", field);
  element.hidden = !hasOutage(story) || (row !== null && !isListed(row));
  return { element, changedMark: () => (field.value === before ? null : field.value) };
}

/** @param {View} view @param {string} key That of the row, or "" for a new one. @returns {Task} */
export function eventTask(view, key) {
  const row = findItem(view.story, key);
  const before = row && timeIn(row);
  const time = new TimeField(clockOf(view.story), "Time", before, row === null || before !== null);
  const field = sentenceField(row ? textOf(row) : "", true);
  const text = wordFields([{ name: "Text", label: "What happened", field }]);
  const mark = markField(view, row);
  return {
    title: row ? "Edit" : "Add an event",
    fields: [...text.elements, time.element, mark.element, ...hintOnBrief(view, key)],
    check: () => time.problem,
    store(edits) {
      const own = key || addItem(edits, { kind: "event" });
      const label = mark.changedMark();
      text.store(edits, own);
      if (time.value !== null && time.value !== before) edits.times[own] = time.value;
      if (label !== null) edits.marks[own] = label;
    },
    answers: row ? commonAnswers(view, key) : {},
    alsoStoring: row ? offerMoves(view, row) : {},
  };
}
