// What the administrator can do in a dialog, by the `data-do` of its button.
import { isRow } from "../editor/rows.js";
import { IMPACT_ROWS } from "../editor/tables.js";
import { OWN_ROW } from "../logic/edits.js";
import { eventTask } from "./events.js";
import { outageTask } from "./outage.js";
import { statusTask, tableRowTask } from "./periods.js";
import { newStepTask, removeRepairTask, removeSectionTask, stepTask } from "./steps.js";
import { causeTask, commentTask, editedItem, followUpTask, noteTask, rewordTask } from "./texts.js";

/** @import { Task, View } from "./dialog.js" */

/** @typedef {(view: View, key: string) => Task} MakeTask */

/** @type {Record<string, MakeTask>} */
const TASKS_BY_KEY = {
  status: statusTask,
  cause: causeTask,
  fix: causeTask,
  ticket: noteTask,
  note: noteTask,
  [OWN_ROW]: outageTask,
};

/** @type {MakeTask} */
function editTask(view, key) {
  const item = editedItem(view, key);
  if (key in TASKS_BY_KEY) return TASKS_BY_KEY[key](view, key);
  if (isRow(item)) return eventTask(view, key);
  if (item.matches("tr")) return tableRowTask(view, key, item.matches(IMPACT_ROWS) ? "impact" : "downtime");
  return item.dataset.part === "step" ? stepTask(view, key) : rewordTask(view, key);
}

/** @type {Record<string, MakeTask>} */
export const TASKS = {
  edit: editTask,
  comment: commentTask,
  removeRepair: removeRepairTask,
  removeSection: removeSectionTask,
  stateOutage: outageTask,
  stateCause: causeTask,
  stateStatus: statusTask,
  addNote: noteTask,
  addEvent: eventTask,
  addImpact: view => tableRowTask(view, "", "impact"),
  addDowntime: view => tableRowTask(view, "", "downtime"),
  addStep: newStepTask,
  addFollowUp: followUpTask,
};
