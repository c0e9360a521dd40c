// The status and the stated answers at the top of a page.
import { all, find, make, one, removeAll, withData } from "../dom.js";
import { OWN_ROW } from "../logic/edits.js";
import { writeMoment } from "../logic/times.js";
import { hasOutage, itemOf, timeIn } from "../page/items.js";
import { SETTINGS } from "../page/source.js";
import { inBothZones, makeSourceNote, makeWords } from "./marks.js";
import { isOver, statusOf } from "./statements.js";

/** @import { Edits } from "../logic/edits.js" */
/** @import { Status } from "../logic/periods.js" */
/** @import { Clock } from "../logic/times.js" */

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
