"use strict";
// Search, filter and sort the long tables of guests. Without this script, each table is complete and sorted by harm.
const setUpGuestList = list => {
  const [search, outcome, order] = list.querySelectorAll("input, select");
  const body = list.querySelector("tbody");
  const rows = [...body.rows];
  const count = list.querySelector("output");
  const textOf = (row, selector) => row.querySelector(selector)?.textContent ?? "";
  const byText = selector => (one, other) =>
    textOf(one, selector).localeCompare(textOf(other, selector), "en", { numeric: true });
  const vmid = row => Number(textOf(row, "th").replace(/\D/g, ""));
  const comparisons = {
    harm: () => 0,
    id: (one, other) => vmid(one) - vmid(other),
    name: byText(".guest-name"),
    labels: byText(".guest-labels"),
    duration: (one, other) => other.dataset.seconds - one.dataset.seconds,
  };
  const filter = () => {
    const words = search.value.toLowerCase().split(/\s+/);
    for (const row of rows) {
      const text = row.textContent.toLowerCase();
      const hasOutcome = !outcome.value || row.dataset.outcome === outcome.value;
      row.hidden = !hasOutcome || !words.every(word => text.includes(word));
    }
    count.textContent = `${rows.filter(row => !row.hidden).length} of ${rows.length} guests`;
  };
  search.addEventListener("input", filter);
  outcome.addEventListener("change", filter);
  order.addEventListener("change", () => body.append(...[...rows].sort(comparisons[order.value])));
  list.querySelector(".guest-tools").hidden = false;
  filter();
};
addEventListener("drawn", () => document.querySelectorAll(".guest-list").forEach(setUpGuestList));
