// The buttons beside the items of the page that is being edited. `data-do` names a task, and `data-for` its item.
import { all, find, make, withData } from "../dom.js";
import { keyOf, wordsOf } from "../page/items.js";
import { nameItem } from "./notices.js";
import { findLocked } from "./repairs.js";
import { isWarning } from "./statements.js";

const LONGEST_LABEL = 80;

/** @param {string} task @param {string} label @param {string} key @param {string} subject */
function makeControl(task, label, key, subject) {
  const ariaLabel = `${label}: ${subject.slice(0, LONGEST_LABEL)}`;
  return withData(make("button", { type: "button", className: "control", ariaLabel }, label), { do: task, for: key });
}

/**
 * A button cannot be within the heading of a fold, so it then opens the content of that fold.
 * @param {HTMLElement} item @param {HTMLElement[]} controls
 */
function place(item, ...controls) {
  const fold = item.matches("details") ? item : item.closest("summary")?.parentElement;
  const beside = wordsOf(item).at(0)?.parentElement ?? find(item, "h2, h3") ?? item;
  if (fold) fold.lastElementChild?.prepend(make("p", { className: "screen-only" }, ...controls));
  else if (item.dataset.key === "status") item.after(...controls);
  else for (const control of controls) beside.insertBefore(control, find(beside, ":scope > .proof"));
}

/** @param {HTMLElement} item @param {boolean} isLocked @returns {[string, string][]} The tasks and their labels. */
function chooseTasks(item, isLocked) {
  if (isLocked || isWarning(item)) return [["comment", "Comment"]];
  if (item.closest(".activity")) return [["include", "Include"], ["edit", "Edit"]];
  if ("goal" in item.dataset) return [["edit", "Edit"], ["removeRepair", "Remove this repair"]];
  return wordsOf(item).length || keyOf(item) === "status" ? [["edit", "Edit"]] : [["remove", "Remove"]];
}

/** @param {HTMLElement} page */
export function addControls(page) {
  const locked = findLocked(page);
  for (const item of all(page, "[data-key]")) {
    const [key, subject] = [keyOf(item), nameItem(item)];
    const tasks = chooseTasks(item, locked.has(key));
    const controls = tasks.map(([task, label]) => makeControl(task, label, key, subject));
    const isInternal = item.matches("[data-story] .sequence li:not([data-outside])");
    const hints = isInternal ? [make("span", { className: "hint screen-only" }, "Not in the brief")] : [];
    place(item, ...controls, ...hints);
  }
  for (const heading of all(page, ".to-do > h2, .other-downtime > h2")) {
    const key = heading.closest(".to-do") ? "to-do" : "other-downtime";
    heading.append(makeControl("removeSection", "Remove", key, heading.textContent));
  }
  page.classList.add("editing");
}
