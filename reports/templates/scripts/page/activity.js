// Filters the other activity by guest and node. Without this script, the fold has all rows.
import { all, make, one } from "../dom.js";
import { listIn } from "./items.js";
import { SETTINGS } from "./source.js";

/** @param {string} subject */
function isNode(subject) {
  return subject.startsWith("node:");
}

/** @param {string} label @param {string[]} subjects */
function makeFilter(label, subjects) {
  const options = subjects.map(subject => new Option(SETTINGS.subjects[subject] ?? subject, subject));
  const field = make("select", { name: label }, new Option("All", ""), ...options);
  return { field, element: make("label", { hidden: !options.length }, `${label} `, field) };
}

/**
 * A row about the chosen guest that names no node can have been on any.
 * @param {string[]} subjects @param {string} guest @param {string} node
 */
function passes(subjects, guest, node) {
  if (guest && !subjects.includes(guest)) return false;
  return !node || subjects.includes(node) || (guest !== "" && !subjects.some(isNode));
}

/** @param {HTMLElement} fold */
export function setUpActivity(fold) {
  const rows = all(fold, "li");
  const subjects = [...new Set(rows.flatMap(row => listIn(row, "about")))];
  if (subjects.length < 2) return;
  subjects.sort((first, second) => first.localeCompare(second, "en", { numeric: true }));
  const guest = makeFilter("Guest", subjects.filter(subject => !isNode(subject)));
  const node = makeFilter("Node", subjects.filter(isNode));
  const count = make("output");
  const filters = make("p", { className: "filters" }, guest.element, node.element, count);
  filters.addEventListener("input", () => {
    for (const row of rows) row.hidden = !passes(listIn(row, "about"), guest.field.value, node.field.value);
    const shown = rows.filter(row => !row.hidden).length;
    count.textContent = guest.field.value || node.field.value ? `${shown} of ${rows.length} shown` : "";
  });
  one(fold, "ol").before(filters);
}
