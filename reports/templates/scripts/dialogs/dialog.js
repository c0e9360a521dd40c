// The dialog in which everything is typed. It never drops what was typed without asking.
import { all, make, makeButton } from "../dom.js";
import { isSame } from "../logic/edits.js";
import { typedText } from "./fields.js";

/** @import { Edits } from "../logic/edits.js" */

/**
 * What is being edited.
 * @typedef {object} View
 * @property {HTMLElement} page The version on the screen.
 * @property {HTMLElement[]} withdrawn The items that it has lost.
 * @property {HTMLElement} report The drawn report, whose words every dialog edits.
 * @property {HTMLElement} story Its story.
 * @property {HTMLElement} original That story as it was delivered.
 * @property {Edits} edits
 * @property {Edits[]} steps The edits at each step so far, from none to the current ones.
 */

/** @typedef {(edits: Edits) => void} Change */

/**
 * @typedef {object} Task
 * @property {string} title
 * @property {HTMLElement[]} fields
 * @property {Change} [store] What OK does, if a field has changed.
 * @property {() => string} [check] Returns why the fields cannot be stored, or nothing.
 * @property {Record<string, Change>} [alsoStoring] Further buttons that do what OK does, and more.
 * @property {Record<string, Change>} [answers] The other buttons, which make the fields obsolete.
 */

/** @type {(() => boolean) | null} */
let isOpenDialogChanged = null;

export function hasUnfinishedDialog() {
  return document.querySelector("dialog") !== null && Boolean(isOpenDialogChanged?.());
}

// Returns whether there is typed text that the administrator does not want to discard.
export function keepsDialog() {
  return hasUnfinishedDialog() && !confirm("Discard what you have entered in this dialog?");
}

/** @param {HTMLElement} dialog */
function readFields(dialog) {
  return all(dialog, "input, textarea, select").map(field => {
    if (field instanceof HTMLInputElement && field.type === "checkbox") return field.checked;
    return "value" in field ? field.value : "";
  });
}

/** @param {HTMLElement} dialog */
function findBlankField(dialog) {
  return all(dialog, ":required:not([hidden] *)").find(field => {
    const isText = field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement;
    return isText ? !typedText(field) : field.matches(":invalid");
  });
}

/** @param {HTMLElement} dialog @param {Task} task */
function findProblem(dialog, task) {
  const blank = findBlankField(dialog);
  blank?.focus();
  return blank ? `Fill in “${blank.parentElement?.firstChild?.textContent}”.` : task.check?.() ?? "";
}

/** @param {KeyboardEvent} event */
function isConfirmation(event) {
  const { target } = event;
  if (event.key !== "Enter" || event.isComposing || !(target instanceof Element)) return false;
  return event.ctrlKey || event.metaKey || target.matches("input, textarea:not(.multiline)");
}

/** @param {Task} task @param {(change: Change) => void} apply Gets the answer, which can be to change nothing. */
export function openDialog(task, apply) {
  const dialog = make("dialog", { ariaLabel: task.title }, make("h2", {}, task.title), ...task.fields);
  const problem = make("span", { className: "problem", role: "alert" });
  const initial = readFields(dialog);
  const isChanged = () => !isSame(readFields(dialog), initial);
  /** @param {Change} change */
  const finish = (change = () => undefined) => {
    dialog.close();
    dialog.remove();
    apply(change);
  };
  /** @param {Change} [change] */
  const discardFields = change => {
    if (!keepsDialog()) finish(change);
  };
  /** @param {Change[]} further */
  const confirmFields = (...further) => {
    problem.textContent = findProblem(dialog, task);
    const changes = task.store && isChanged() ? [task.store, ...further] : further;
    if (!problem.textContent) finish(edits => changes.forEach(change => change(edits)));
  };
  const buttons = [
    ...task.store ? [makeButton("OK", () => confirmFields(), "primary")] : [],
    ...Object.entries(task.answers ?? {}).map(([label, change]) => makeButton(label, () => discardFields(change))),
    ...Object.entries(task.alsoStoring ?? {}).map(([label, change]) => makeButton(label, () => confirmFields(change))),
    makeButton("Cancel", () => discardFields()),
  ];
  dialog.append(make("p", { className: "answers" }, problem, ...buttons));
  // A browser lets a page refuse the `cancel` event only once, so Escape is handled before that.
  dialog.addEventListener("keydown", event => {
    if (event.key !== "Escape" && !isConfirmation(event)) return;
    event.preventDefault();
    if (event.key === "Enter") confirmFields();
    else discardFields();
  });
  dialog.addEventListener("cancel", event => {
    if (keepsDialog()) event.preventDefault();
    else finish();
  });
  isOpenDialogChanged = isChanged;
  document.body.append(dialog);
  dialog.showModal();
}
