// What the edits state in place of the analysis, and which of its items that withdraws.
// It is decided once, from the report, so that the brief agrees.
import { all, find } from "../dom.js";
import { OWN_ROW } from "../logic/edits.js";
import { findItem, hasOutage, itemOf, keyOf, timeIn } from "../page/items.js";
import { isRow } from "./rows.js";
import { GUEST_ROWS, IMPACT_ROWS, isDuring, isSameOutage } from "./tables.js";

/** @import { Edits } from "../logic/edits.js" */
/** @import { Period, Status } from "../logic/periods.js" */

/**
 * @typedef {object} Statements
 * @property {Period | null} ownOutage The period of an outage that replaces the one that was found.
 * @property {boolean} isOtherOutage Whether that one has another subject or another time.
 * @property {Set<string>} answers The values of `data-replaced-by` that no longer apply.
 * @property {boolean} wasRecovered Whether the outage that the analysis found is over.
 * @property {boolean} deniesAlarm
 * @property {boolean} endsOutage Whether an outage is said to be over, although the logs do not show that.
 * @property {boolean} contradictsStatus
 * @property {HTMLElement[]} changedRows The rows of the Impact table whose subject, effect or times are gone.
 * @property {boolean} losesGuests Whether a row of guests was removed, or names something else.
 * @property {boolean} changesDowntime Whether the sums of the downtime no longer hold.
 */

// These stay true whatever outage the page is about.
const OF_ANY_OUTAGE = `[data-kind=unread], [data-kind=other_problem], [data-kind=other_outage],
  [data-key=subject], [data-key=logs], [data-key=sources], .pane tr:not(.first) [data-key],
  [data-story] .downtime tr`;
const OF_ALARM = `.lead > [data-key], [data-replaced-by], [data-no-outage] > [data-key=logs],
  [data-kind=still_affected], .impact [data-key]:not([data-tone=planned]), [data-key=chart]`;
// The brief has only the goals of the repair.
const OF_REPAIR = ".to-do [data-key], [data-kind=next_step], [data-in-repair]";
// Only the administrator knows whether a repair is still due, whatever outage or recovery is stated.
const LEFT_TO_DO = "[data-part], [data-in-repair], [data-repair], [data-kind=next_step]";
const POINTER_TO_REPAIR = "[data-kind=next_step][data-in-repair]";
const CHARTED = ["What", "Effect", "Duration"];

/** @param {HTMLElement} story @returns {Status} */
export function statusOf(story) {
  const status = itemOf(story, "status");
  return { name: status.dataset.name ?? "unknown", at: timeIn(status) };
}

/** @param {string | undefined} status */
export function isOver(status) {
  return status === "recovered" || status === "no_failure";
}

/** @param {HTMLElement} item */
export function isWarning(item) {
  return "warning" in item.dataset;
}

/** @param {HTMLElement} story @param {Edits} edits */
function findAnswers(story, { texts, marks, shown, listed, status }) {
  /** @param {string} label */
  const marked = label => Object.keys(marks).filter(key => marks[key] === label && shown[key] !== false)
    .filter(key => listed[key] !== false);
  // Marking the row that the analysis suggests as the fix only confirms it.
  const hasOtherFix = marked("Fix").some(key => findItem(story, key)?.dataset.fix === undefined);
  const [cause, fix] = [Boolean(texts.cause?.Text), Boolean(texts.fix?.Text)];
  const answers = {
    "cause": cause,
    "open-cause": cause || marked("Cause").length > 0,
    "fix": fix || hasOtherFix,
    "open-fix": fix || marked("Fix").length > 0,
    "status": status !== null && status.name !== "unknown",
  };
  return new Set(Object.entries(answers).filter(([, isGiven]) => isGiven).map(([name]) => name));
}

/** @param {HTMLElement} row @param {Edits} edits */
function isChangedRow(row, { texts, periods, shown }) {
  const key = keyOf(row);
  return shown[key] === false || key in periods || CHARTED.some(name => name in (texts[key] ?? {}));
}

/** @param {HTMLElement} story As it was delivered. @param {Edits} edits @returns {Statements} */
export function findStatements(story, edits) {
  const [found, stated] = [statusOf(story).name, edits.status?.name];
  const deniesAlarm = stated === "no_failure" && found !== stated;
  const isNewOutage = OWN_ROW in edits.added && !findItem(story, OWN_ROW);
  const addsDowntime = Object.keys(edits.periods).some(key => edits.shown[key] !== false);
  const isDecided = stated !== undefined && found !== "unknown" && hasOutage(story);
  const ownOutage = isNewOutage ? edits.periods[OWN_ROW] : null;
  return {
    ownOutage,
    isOtherOutage: ownOutage !== null && !isSameOutage(story, edits.added[OWN_ROW].about ?? "", ownOutage),
    answers: findAnswers(story, edits),
    wasRecovered: found === "recovered",
    deniesAlarm,
    endsOutage: isOver(stated) && found !== "recovered" && (hasOutage(story) || deniesAlarm),
    contradictsStatus: isDecided && isOver(found) !== isOver(stated),
    changedRows: all(story, IMPACT_ROWS).filter(row => isChangedRow(row, edits)),
    losesGuests: all(story, GUEST_ROWS).map(keyOf).some(key => edits.shown[key] === false || edits.texts[key]?.What),
    changesDowntime: deniesAlarm || addsDowntime || all(story, "tr[data-key]").some(row => isChangedRow(row, edits)),
  };
}

/**
 * Even a false alarm leaves every repair with a protecting step, unless it is only an alternative.
 * @param {HTMLElement} item
 */
function outlastsOutage(item) {
  const repair = item.closest(".repair") ?? item.parentElement ?? item;
  return find(repair, repair.matches("details") ? "[data-guards=all]" : "[data-guards]") !== null;
}

/**
 * A row of the other downtime goes when the administrator adds the same subject and time to the Impact table.
 * @param {HTMLElement} item @param {Edits} edits
 */
function isNowImpact(item, { added, periods, shown }) {
  if (!item.matches(".downtime tr[data-about]")) return false;
  return Object.entries(added).some(([key, { kind, about }]) => {
    const isSameSubject = kind === "impact" && about === item.dataset.about && shown[key] !== false;
    return isSameSubject && key in periods && isDuring(item, periods[key]);
  });
}

/** @param {HTMLElement} item @param {Statements} stated */
function isOfOtherOutage(item, stated) {
  // "All 5 affected guests are running" would seem to be about the stated outage.
  if (item.matches("[data-kind=state]")) return stated.wasRecovered;
  if (item.matches(LEFT_TO_DO)) return false;
  if (item.matches(".follow-up li")) return stated.isOtherOutage;
  return !item.matches(OF_ANY_OUTAGE);
}

/** @param {HTMLElement} item */
function isEndedAdvice(item) {
  const isLastingCaution = item.matches("[data-part=caution]:not([data-about-steps])");
  return item.matches(OF_REPAIR) && !isLastingCaution && !(item.matches("[data-part]") && outlastsOutage(item));
}

/** @param {HTMLElement} item @param {Statements} stated */
function isOutdated(item, stated) {
  return ("figures" in item.dataset && stated.losesGuests)
    || ("sums" in item.dataset && stated.changesDowntime)
    || (item.dataset.kind === "remark" && stated.contradictsStatus)
    || (item.dataset.kind === "fix" && stated.contradictsStatus && !stated.endsOutage)
    || (item.matches(POINTER_TO_REPAIR) && (stated.endsOutage || stated.isOtherOutage))
    || stated.answers.has(item.dataset.replacedBy ?? "");
}

/**
 * A sentence that the administrator has written or reworded no longer says what the analysis found.
 * A reworded step still belongs to its repair, and must not outlast the checks before it.
 * @param {HTMLElement} item @param {Edits} edits
 */
function isAdministrators(item, edits) {
  const isReworded = keyOf(item) in edits.texts || find(item, ".edited")?.closest("[data-key]") === item;
  return "stated" in item.dataset || (isReworded && !item.matches("[data-part]"));
}

/** @param {HTMLElement} item @param {Edits} edits @param {Statements} stated */
export function isWithdrawn(item, edits, stated) {
  if (isWarning(item) || item.matches("[data-key=title], [data-key=status]")) return false;
  const choice = edits.shown[keyOf(item)];
  if (choice !== undefined) return !choice;
  if (isRow(item)) return false;
  const { ownOutage } = stated;
  if (ownOutage && item.matches(IMPACT_ROWS)) return !("stated" in item.dataset);
  if (isAdministrators(item, edits)) return false;
  return (ownOutage !== null && isOfOtherOutage(item, stated))
    || isNowImpact(item, edits)
    || (stated.deniesAlarm && (item.matches(OF_ALARM) || (stated.endsOutage && isEndedAdvice(item))))
    || isOutdated(item, stated);
}
