// "Not the outage on your ticket?". Without this script, the fold has only the command with placeholders.
import { all, allOf, closest, find, one, oneOf } from "../dom.js";
import { hasAllWords } from "../logic/words.js";
import { CASE_PATH } from "./served.js";

/** @param {string} word */
function quoteForShell(word) {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/** @param {HTMLElement} lookup @param {HTMLSelectElement} subject */
function showPeriods(lookup, subject) {
  const lists = all(lookup, "[data-subject]");
  for (const list of lists) list.hidden = list.dataset.subject !== subject.value;
  const count = Number(lists.find(list => !list.hidden)?.dataset.count ?? 0);
  const periods = count === 1 ? "1 outage or stop" : `${count} outages or stops`;
  const status = one(lookup, ".lookup-status");
  if (!subject.value) status.textContent = subject.options.length > 1 ? "" : "Nothing matches this search.";
  else if (count) status.textContent = `This report has ${periods} for this subject:`;
  else status.textContent = "This report has no outage or stop for this subject. That does not rule one out.";
}

/**
 * Safari shows hidden options, so those that do not match are taken out of the list.
 * @param {HTMLSelectElement} subject @param {Map<HTMLElement, HTMLOptionElement[]>} groups @param {string} wanted
 */
function filterSubjects(subject, groups, wanted) {
  const chosen = subject.value;
  for (const [group, options] of groups) {
    group.replaceChildren(...options.filter(option => hasAllWords(`${option.text} ${option.value}`, wanted)));
    if (group.children.length) subject.append(group);
    else group.remove();
  }
  // A search selects its first match, unless it is the whole ID or name of another one.
  const words = wanted.toLowerCase().split(/\s+/).filter(Boolean);
  const found = [...subject.options].slice(1);
  const named = found.find(option => words.every(word => option.text.toLowerCase().split(/[\s()]+/).includes(word)));
  subject.value = words.length ? (named ?? found.at(0))?.value ?? "" : chosen;
}

/** @param {HTMLElement} lookup @param {string} outage @param {string} at @param {string} ended */
function writeCommand(lookup, outage, at, ended) {
  const query = outage || at ? `?${new URLSearchParams({ outage, at, ended })}` : "";
  if (CASE_PATH) oneOf(lookup, ".on-server a", HTMLAnchorElement).href = `${CASE_PATH}${query}#again`;
  const words = ["--outage", outage || "GUEST_OR_NODE"];
  // An end needs a start, so the command asks for one.
  if (at || ended) words.push("--at", at || "TIME");
  if (ended) words.push("--ended", ended);
  const code = one(lookup, ".cmd > code");
  code.textContent = [code.dataset.start, ...words.map(quoteForShell)].join(" ");
  code.dispatchEvent(new Event("change"));
}

/**
 * Keeps the command in step with the chosen subject and the typed times.
 * @param {HTMLElement} lookup @param {HTMLSelectElement} subject
 */
function setUpCommand(lookup, subject) {
  const [at, ended] = allOf(lookup, "[name=at], [name=ended]", HTMLInputElement);
  const write = () => writeCommand(lookup, subject.value, at.value.trim(), ended.value.trim());
  for (const way of all(lookup, ".on-server")) way.hidden = !CASE_PATH;
  for (const way of all(lookup, ".in-shell")) way.hidden = Boolean(CASE_PATH);
  lookup.addEventListener("input", ({ target }) => {
    // Typed times belong to the ticket and stay, whereas those of a listed period belong to its subject.
    const taken = all(lookup, "[data-at]").filter(button => button.dataset.at === at.value);
    const isOfOtherSubject = taken.length > 0 && taken.every(button => button.closest("[hidden]"));
    if (target !== at && target !== ended && isOfOtherSubject) at.value = ended.value = "";
    write();
  });
  lookup.addEventListener("click", ({ target }) => {
    const period = closest(target, "[data-at]")?.dataset;
    if (!period) return;
    at.value = period.at ?? "";
    ended.value = period.ended ?? "";
    write();
    at.focus();
  });
  addEventListener("pageshow", write);
}

/** @param {HTMLElement} lookup */
export function setUpLookup(lookup) {
  const subject = oneOf(lookup, "[name=outage]", HTMLSelectElement);
  const groups = new Map(all(subject, "optgroup").map(group => [group, allOf(group, "option", HTMLOptionElement)]));
  for (const search of allOf(lookup, "[name=search]", HTMLInputElement)) {
    search.addEventListener("input", () => filterSubjects(subject, groups, search.value));
  }
  lookup.addEventListener("input", () => showPeriods(lookup, subject));
  // A browser may have restored the fields after a reload.
  addEventListener("pageshow", () => showPeriods(lookup, subject));
  if (find(lookup, ".cmd")) setUpCommand(lookup, subject);
  for (const fields of all(lookup, ".lookup-fields")) fields.hidden = false;
}
