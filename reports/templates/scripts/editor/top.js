// The headline, the lead and the status, which follow what the administrator has stated below them.
import { all, find, make, one, removeAll, withData } from "../dom.js";
import { OWN_ROW } from "../logic/edits.js";
import { describeRow, keepTrueForms } from "../logic/headline.js";
import { writeMoment } from "../logic/times.js";
import { findItem, hasOutage, itemOf, keyOf, listIn, textOf, timeIn } from "../page/items.js";
import { SETTINGS } from "../page/source.js";
import { inBothZones, makeSourceNote, makeWords, markEdited } from "./marks.js";
import { makeGroup } from "./sections.js";
import { isOver, statusOf } from "./statements.js";
import { IMPACT_ROWS, periodOf } from "./tables.js";

/** @import { Edits } from "../logic/edits.js" */
/** @import { TitleForm } from "../logic/headline.js" */
/** @import { Status } from "../logic/periods.js" */
/** @import { Clock } from "../logic/times.js" */

const MOST_DESCRIBED_ROWS = 3;

/** @param {HTMLElement} title @returns {TitleForm[]} */
export function formsOf(title) {
  return JSON.parse(title.dataset.forms ?? "[]");
}

/**
 * Uses the fullest wording that is still true, and keeps only those that a later edit can need.
 * @param {HTMLElement} title @param {string[]} denied @param {Clock} clock
 */
export function shortenTitle(title, denied, clock) {
  const forms = formsOf(title);
  const kept = keepTrueForms(forms, denied);
  if (!kept.length) return;
  title.dataset.forms = JSON.stringify(kept);
  if (kept[0].text === forms[0].text) return;
  const words = one(title, ".words");
  words.textContent = kept[0].text;
  markEdited(title, [words], clock);
}

/** @param {HTMLElement} row @param {Clock} clock */
function describeImpact(row, clock) {
  const period = periodOf(row);
  const edges = listIn(row, "statedEdges");
  const [start, end] = [edges.includes("start") ? period.start : null, edges.includes("end") ? period.end : null];
  const name = textOf(row, "What");
  // Only the label of a guest is a name. The others would need an article.
  const subject = /^(VM|CT) \d/.test(name) || row.dataset.tone === "down" ? `of ${name}` : `(${name})`;
  const duration = period.end === null ? "" : textOf(row, "Duration").replace(/^Unknown$/, "");
  return describeRow(clock, subject, duration, { ...period, start, end });
}

/**
 * Gives the lead the figures of the changed and the added rows, and those that it has lost.
 * @param {HTMLElement} page @param {boolean} hasLostFigures @param {Clock} clock
 */
export function restateFigures(page, hasLostFigures, clock) {
  findItem(page, "figures")?.remove();
  const rows = all(page, IMPACT_ROWS).filter(row => keyOf(row) !== OWN_ROW);
  const retimed = rows.filter(row => listIn(row, "statedEdges").length > 0);
  const withGuests = rows.filter(row => retimed.includes(row) || (hasLostFigures && row.dataset.tone === "down"));
  const described = [withGuests, retimed].find(each => each.length <= MOST_DESCRIBED_ROWS) ?? [];
  const text = described.map(row => describeImpact(row, clock)).filter(Boolean).join(" ");
  if (!text) return null;
  const words = makeWords("", text);
  const sentence = withData(make("span", {}, words), { key: "figures", figures: "" });
  markEdited(sentence, [words], clock);
  if (!find(page, ".lead[data-group]")) one(page, ".status").before(makeGroup("p", "lead"));
  one(page, ".lead[data-group]").prepend(sentence, " ");
  return sentence;
}

/** @param {HTMLElement} story @param {Clock} clock */
export function nameEndOfLogs(story, clock) {
  const end = timeIn(story, "end");
  if (end === null) return ["the end of the logs"];
  // The parentheses take the place of the first preposition.
  const moment = inBothZones(clock, each => writeMoment(each, end).replace(/^\w+ /, ""));
  return ["the end of the logs (", moment, ")"];
}

/**
 * Returns what the logs showed, unless a stated status only repeats it or answers a mere doubt.
 * @param {HTMLElement} story As it was delivered. @param {Edits} edits
 */
export function findLoggedOutcome(story, edits) {
  const { outcome = "" } = story.dataset;
  const stated = edits.status?.name ?? "";
  const isRepeated = SETTINGS.statuses[stated] === outcome || (isOver(stated) && isOver(statusOf(story).name));
  return OWN_ROW in edits.added || !hasOutage(story) || isRepeated ? "" : outcome;
}

/**
 * What the logs showed stays after the stated status, with its time.
 * @param {HTMLElement} page @param {Status} stated @param {Clock} clock @param {string} outcome
 * @param {() => (Node | string)[]} endOfLogs
 */
export function drawStatus(page, { name, at }, clock, outcome, endOfLogs) {
  const status = itemOf(page, "status");
  const box = one(page, ".status");
  const isFirst = !("stated" in status.dataset);
  box.className = `status ${name}`;
  withData(status, { name, at: `${at ?? ""}`, stated: "" });
  const moment = at === null ? [] : [" ", inBothZones(clock, each => writeMoment(each, at))];
  status.replaceChildren(SETTINGS.statuses[name], ...moment, ".");
  removeAll(box, ":scope > .cite");
  if (isFirst && (outcome || find(box, "[data-kind]"))) {
    const words = makeWords();
    words.append("At ", ...endOfLogs(), ":", outcome ? ` ${outcome}.` : "");
    status.after(withData(make("span", {}, " ", make("br"), words), { key: "logged", kind: "state" }));
  }
  if (isFirst) status.after(makeSourceNote());
  for (const alert of isOver(name) ? all(page, ".alert[data-kind=still_affected]") : []) {
    alert.className = "other";
    one(alert, "b").replaceChildren("Affected at ", ...endOfLogs(), ":");
  }
}

/**
 * A stated cause and fix take the place of sentences at the top.
 * @param {HTMLElement} page @param {Edits} edits
 */
export function raiseAnswers(page, edits) {
  /** @param {string} key */
  const asLead = key => Object.assign(itemOf(page, key), { className: "lead" });
  if (edits.texts.cause?.Text) (find(page, "h1 + .proof") ?? one(page, "h1")).after(asLead("cause"));
  if (edits.texts.fix?.Text) one(page, ".status").before(asLead("fix"));
}
