// Searches, filters and sorts the long tables of guests. Without this script, each is complete and sorted by harm.
import { all, allOf, find, one, oneOf } from "../dom.js";
import { hasAllWords } from "../logic/words.js";

/** @typedef {(first: HTMLElement, second: HTMLElement) => number} Order */

/** @param {HTMLElement} row @param {string} selector */
function cellOf(row, selector) {
  return find(row, selector)?.textContent ?? "";
}

/** @param {HTMLElement} row */
function idOf(row) {
  return Number(cellOf(row, "th").replace(/\D/g, ""));
}

/** @param {string} selector @returns {Order} */
function byText(selector) {
  return (first, second) => cellOf(first, selector).localeCompare(cellOf(second, selector), "en", { numeric: true });
}

/** @type {Record<string, Order>} */
const ORDERS = {
  harm: () => 0,
  id: (first, second) => idOf(first) - idOf(second),
  name: byText(".guest-name"),
  labels: byText(".guest-labels"),
  duration: (first, second) => Number(second.dataset.seconds) - Number(first.dataset.seconds),
};

/** @param {HTMLElement} list */
export function setUpGuestList(list) {
  const search = oneOf(list, "input", HTMLInputElement);
  const [outcome, order] = allOf(list, "select", HTMLSelectElement);
  const body = one(list, "tbody");
  const rows = all(body, "tr");
  const filter = () => {
    for (const row of rows) {
      const hasOutcome = !outcome.value || row.dataset.outcome === outcome.value;
      row.hidden = !hasOutcome || !hasAllWords(row.textContent, search.value);
    }
    one(list, "output").textContent = `${rows.filter(row => !row.hidden).length} of ${rows.length} guests`;
  };
  search.addEventListener("input", filter);
  outcome.addEventListener("change", filter);
  order.addEventListener("change", () => body.append(...rows.toSorted(ORDERS[order.value])));
  one(list, ".guest-tools").hidden = false;
  filter();
}
