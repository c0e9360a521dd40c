// The dialogs that change a time of the outage: those for a row of a table, and for the status.
import { all, find, make } from "../dom.js";
import { clockOf } from "../editor/marks.js";
import { statusOf } from "../editor/statements.js";
import { IMPACT_ROWS, readRow } from "../editor/tables.js";
import { OWN_ROW, addItem, isSame, noEdits, setText } from "../logic/edits.js";
import { recount } from "../logic/figures.js";
import { NO_PERIOD, refuseStatus, rowsUnderStatus, setPeriod, setStatus, useLoggedTimes } from "../logic/periods.js";
import { findItem, hasOutage, itemOf, nameOf, textOf, wordsOf } from "../page/items.js";
import { SETTINGS } from "../page/source.js";
import { TimeField, checkbox, hint, labeled, selectField, sentenceField, shortField, typedText } from "./fields.js";
import { periodFields } from "./period_fields.js";
import { commonAnswers, wordFields } from "./texts.js";

/** @import { Course, Row, Status } from "../logic/periods.js" */
/** @import { Change, Task, View } from "./dialog.js" */

export const OUTAGE_STATUSES = ["recovered", "ongoing", "unknown"];
const TIME_CELLS = ["From", "Until", "Duration"];

/** @param {View} view @returns {Course} */
export function readCourse({ story }) {
  const title = itemOf(story, "title");
  const isTyped = find(title, ".edited") !== null;
  const rows = all(story, IMPACT_ROWS).map(readRow);
  return { clock: clockOf(story), status: statusOf(story), rows, title: isTyped ? textOf(title) : "" };
}

/** @param {string} key @returns {Row} */
export function blankRow(key, effect = "") {
  return { key, what: "", effect, period: NO_PERIOD, isPlanned: false };
}

/** @param {HTMLElement | null} row @param {"impact" | "downtime"} kind */
function cellInputs(row, kind) {
  const added = kind === "impact" ? { What: "", Effect: "" } : { What: "", Reason: "" };
  const cells = row ? wordsOf(row).map(words => [nameOf(words), textOf(row, nameOf(words))]) : Object.entries(added);
  return cells.filter(([name]) => !TIME_CELLS.includes(name)).map(([name, value]) => {
    const field = shortField(value, name === "What" || !row);
    if (name === "What") field.setAttribute("list", "subjects");
    if (name === "Effect") field.placeholder = "Down";
    return { name, label: name, field };
  });
}

/**
 * Words such as "Down 5 times" count the periods, until the administrator rewords them.
 * @param {HTMLInputElement} field @param {ReturnType<typeof periodFields>} period
 */
function followCount(field, period) {
  const count = () => period.read().pauses.length + 1;
  const [words, before] = [field.value, count()];
  let proposed = words;
  period.element.addEventListener("input", () => {
    const isUntouched = field.value === proposed;
    proposed = recount(words, before, count());
    if (isUntouched) field.value = proposed;
  });
}

/** @param {View} view @param {string} key @returns {Record<string, Change>} */
function answersOfRow(view, key) {
  const { edits: current } = view;
  const isChanged = (key in current.texts || key in current.periods) && !(key in current.added);
  /** @type {Change} */
  const useOriginal = edits => {
    delete edits.texts[key];
    if (key in edits.periods && itemOf(view.story, key).matches(IMPACT_ROWS)) useLoggedTimes(edits);
    delete edits.periods[key];
  };
  return { ...commonAnswers(view, key), ...isChanged ? { "Use the original": useOriginal } : {} };
}

/** @param {View} view @param {string} key That of the row, or "" for a new one. @param {"impact" | "downtime"} kind */
export function tableRowTask(view, key, kind) {
  const row = findItem(view.story, key);
  const course = readCourse(view);
  const inputs = cellInputs(row, kind);
  const cells = wordFields(inputs);
  const period = periodFields(course.clock, row, findItem(view.original, key));
  const counting = inputs.find(({ name }) => name === "Effect" || name === "Reason");
  if (row && counting) followCount(counting.field, period);
  const names = make("datalist", { id: "subjects" }, ...Object.values(SETTINGS.subjects).map(name => new Option(name)));
  /** @type {Change} */
  const store = edits => {
    const about = Object.keys(SETTINGS.subjects).find(each => SETTINGS.subjects[each] === typedText(inputs[0].field));
    const own = key || addItem(edits, { kind, about });
    const before = row ? readRow(row) : blankRow(own);
    const duration = period.typedDuration();
    cells.store(edits, own);
    if (!row || !isSame(period.read(), before.period)) {
      edits.periods[own] = period.read();
      delete edits.texts[own]?.Duration;
    }
    if (kind === "impact") setPeriod(edits, course, before, period.read());
    if (duration !== null) setText(edits, own, duration, "Duration");
  };
  const title = row ? "Edit" : `Add ${kind === "impact" ? "an impact" : "other downtime"}`;
  const fields = [...cells.elements, names, period.element, period.duration];
  /** @type {Change} */
  const moveToImpact = edits => {
    const own = addItem(edits, { kind: "impact" });
    edits.texts[own] = { What: typedText(inputs[0].field), Effect: "Down" };
    edits.shown[key] = false;
    edits.periods[own] = period.read();
    setPeriod(edits, course, blankRow(own), period.read());
  };
  const canMove = row && kind === "downtime" && hasOutage(view.story);
  const answers = row ? answersOfRow(view, key) : {};
  const alsoStoring = canMove ? { "Move to Impact": moveToImpact } : undefined;
  return { title, fields, store, check: period.check, answers, alsoStoring };
}

/** @param {string[]} names @param {string} chosen */
export function statusField(names, chosen) {
  return selectField(names.map(name => [name, SETTINGS.statuses[name]]), chosen);
}

/**
 * The administrator chooses the logged rows that a status decides, because a node can be back before its users are.
 * @param {Course} course
 */
function rowsField(course) {
  const boxes = course.rows.map(row => ({ row, ...checkbox(`${row.what}: ${row.effect}`, true) }));
  const legend = make("legend", {}, "Also applies to");
  const element = make("fieldset", {}, legend, ...boxes.map(box => box.element));
  let offered = "";
  return {
    element,
    /** @param {string} name @param {boolean} isChanged */
    offer(name, isChanged) {
      const rows = rowsUnderStatus(course, name);
      for (const box of boxes) box.element.hidden = !rows.includes(box.row) || box.row.key === OWN_ROW;
      // A logged end is taken back only on request.
      for (const { row, field } of name === offered ? [] : boxes) {
        field.checked = name !== "ongoing" || row.period.end === null || row.key === OWN_ROW;
      }
      offered = name;
      element.hidden = !isChanged || boxes.every(box => box.element.hidden);
    },
    /** @param {string} name */
    chosen(name) {
      const checked = boxes.filter(box => box.field.checked).map(box => box.row);
      return rowsUnderStatus(course, name).filter(row => checked.includes(row));
    },
  };
}

/** @param {Course} course @param {string} title @param {Status} status @param {Row[]} rows */
function proposeTitle(course, title, status, rows) {
  if (status.name === "no_failure" && course.status.name !== status.name) return course.title || "No outage occurred.";
  const followed = noEdits();
  setStatus(followed, course, status, rows);
  return followed.texts.title?.Text ?? title;
}

/** @param {View} view @returns {Record<string, Change>} */
function answersOfStatus({ edits: current }) {
  if (!current.status || OWN_ROW in current.added) return {};
  return {
    "Use the original"(edits) {
      if (edits.status?.name === "no_failure") delete edits.texts.title;
      useLoggedTimes(edits);
    },
  };
}

/** @param {View} view @returns {Task} */
export function statusTask(view) {
  const course = readCourse(view);
  const { status: before } = course;
  const denial = findItem(view.story, OWN_ROW) ? [] : ["no_failure"];
  const names = new Set([...hasOutage(view.story) ? OUTAGE_STATUSES : ["unknown"], ...denial, before.name]);
  const name = statusField([...names], before.name);
  const time = new TimeField(course.clock, "Time, if known", before.at);
  const rows = rowsField(course);
  const title = textOf(itemOf(view.story, "title"));
  const headline = sentenceField(title, true);
  const headlineLabel = labeled("Headline, which must agree with the status", headline);
  const read = () => ({ name: name.value, at: name.value === "recovered" ? time.value : null });
  let proposed = title;
  const adapt = () => {
    time.element.hidden = name.value !== "recovered";
    rows.offer(name.value, !isSame(read(), before));
    headlineLabel.hidden = isSame(read(), before) && name.value !== "no_failure";
    const isUntouched = headline.value === proposed;
    proposed = proposeTitle(course, title, read(), rows.chosen(name.value));
    if (isUntouched) headline.value = proposed;
  };
  const fields = make("div", { oninput: adapt }, labeled("Status", name), time.element, rows.element);
  adapt();
  const note = hint("The state at the end of the logs stays on the page. After a recovery, so does the repair.");
  return {
    title: "Status",
    fields: [note, fields, headlineLabel],
    check: () => (time.element.hidden ? "" : time.problem) || refuseStatus(course, read(), rows.chosen(name.value)),
    store(edits) {
      const isStated = name.value === "no_failure" || !isSame(read(), before);
      if (isStated) setStatus(edits, course, read(), rows.chosen(name.value));
      if (!headlineLabel.hidden && typedText(headline) !== title) setText(edits, "title", typedText(headline));
    },
    answers: answersOfStatus(view),
  };
}
