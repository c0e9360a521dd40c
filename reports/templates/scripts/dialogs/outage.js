// The outage that the administrator states. One dialog gives its headline, status, impact, cause, fix and rows.
import { all, make } from "../dom.js";
import { isListed, markOf } from "../editor/rows.js";
import { ANY_SUBJECT, IMPACT_ROWS, isSameOutage, namesSubject, periodOf, readRow } from "../editor/tables.js";
import { OWN_ROW, isSame, setText } from "../logic/edits.js";
import { proposeHeadline } from "../logic/headline.js";
import { refusePeriod } from "../logic/periods.js";
import { MINUTE, writeTime } from "../logic/times.js";
import { findItem, itemOf, keyOf, listIn, textOf, timeIn } from "../page/items.js";
import { SETTINGS, STORIES } from "../page/source.js";
import { TimeField, checkbox, hint, labeled, selectField, sentenceField, shortField, typedText } from "./fields.js";
import { OUTAGE_STATUSES, blankRow, readCourse, statusField } from "./periods.js";
import { causeFields } from "./texts.js";

/** @import { Course, Period, Row } from "../logic/periods.js" */
/** @import { Clock } from "../logic/times.js" */
/** @import { Task, View } from "./dialog.js" */

// A wrong proposal costs more than a missing one, so only the rows of the period itself are proposed.
const MARGIN = MINUTE;
const ASSUMED_LENGTH = 5 * MINUTE;

/**
 * As in the analysis, a row belongs because of its object. Its time alone is not enough, and neither is a login.
 * Everything on a node has that node as its object, so nothing is added to the list for its web interface.
 * @param {HTMLElement} row @param {string} subject @param {Period} period
 */
function isProposed(row, subject, { start, end, isOngoing }) {
  const at = timeIn(row) ?? 0;
  if (start === null && end === null) return isListed(row) && namesSubject(row, subject);
  const first = start ?? (end ?? 0) - ASSUMED_LENGTH;
  const last = end ?? (isOngoing ? Infinity : first + ASSUMED_LENGTH);
  if (at < first - MARGIN || at > last + MARGIN || !namesSubject(row, subject)) return false;
  const addsRows = subject !== ANY_SUBJECT && !subject.startsWith("web:");
  return isListed(row) || (addsRows && "outside" in row.dataset);
}

/**
 * `propose` follows the subject and the period, but leaves a box alone once the administrator has used it.
 * @param {HTMLElement} story @param {Clock} clock
 */
function activityField(story, clock) {
  const rows = all(story, ".timed li[data-at]").sort((first, second) => (timeIn(first) ?? 0) - (timeIn(second) ?? 0));
  const boxes = rows.map(row => {
    const time = writeTime(clock, timeIn(row) ?? 0, { hasDate: true, hasSeconds: true });
    const box = { row, isChosen: "added" in row.dataset, ...checkbox(`${time} ${textOf(row)}`, isListed(row)) };
    box.field.oninput = () => Object.assign(box, { isChosen: true });
    return box;
  });
  const [own, others] = ["Rows of this outage", "Other activity to include"].map(title => {
    return make("fieldset", { hidden: true }, make("legend", {}, title));
  });
  const arrange = (subject = ANY_SUBJECT) => {
    const isFar = (/** @type {{ row: HTMLElement }} */ { row }) => Number(!namesSubject(row, subject));
    own.append(...boxes.filter(box => box.field.checked).map(box => box.element));
    const rest = boxes.filter(box => !box.field.checked).sort((first, second) => isFar(first) - isFar(second));
    others.append(...rest.map(box => box.element));
    for (const list of [own, others]) list.hidden = list.children.length === 1;
  };
  /** @param {string} subject @param {Period} period */
  const propose = (subject, period) => {
    // The list of the outage that was found has its cause and its fix, which need not name the subject.
    const keepsList = isSameOutage(story, subject, period);
    for (const { row, field } of boxes.filter(each => !each.isChosen)) {
      field.checked = keepsList ? isListed(row) : isProposed(row, subject, period);
    }
    arrange(subject);
  };
  return { elements: [own, others], boxes, arrange, propose };
}

/**
 * Offers the periods that the other downtime has for the chosen subject.
 * @param {HTMLElement} story @param {(period: Period) => void} use
 */
function loggedPeriodsField(story, use) {
  const rows = all(story, ".downtime tr[data-start]");
  const field = selectField([]);
  const element = Object.assign(labeled("Use a logged period", field), { hidden: true });
  field.oninput = () => rows.filter(row => keyOf(row) === field.value).map(periodOf).forEach(use);
  /** @param {string} subject */
  const offer = subject => {
    const own = rows.filter(row => listIn(row, "about").includes(subject));
    const describe = (/** @type {HTMLElement} */ row) => ["From", "Duration", "Reason"].map(name => textOf(row, name));
    field.replaceChildren(new Option("", ""), ...own.map(row => new Option(describe(row).join(", "), keyOf(row))));
    element.hidden = !own.length;
  };
  return { element, offer };
}

/**
 * Returns the pointer to the other pages about a subject, which have its rows and its logs.
 * @param {HTMLElement} story @param {string} subject
 */
function pointToPages(story, subject) {
  const others = [...STORIES.values()].filter(other => other.dataset.story !== story.dataset.story);
  const named = others.filter(other => all(other, IMPACT_ROWS).some(row => namesSubject(row, subject)));
  if (!named.length || !(subject in SETTINGS.subjects)) return "";
  const titles = named.map(other => `“${textOf(itemOf(other, "title"))}”`).join(" ");
  return `If you mean an outage that has its own page, cancel, and select it in the list “Outage”: ${titles}`;
}

/** @param {HTMLElement} story @param {Course} course @param {Row} before @param {string} about */
function outageFields(story, course, before, about) {
  const { clock } = course;
  const known = Object.entries(SETTINGS.subjects);
  const choices = [["", "Select a guest or node"], ...known, [ANY_SUBJECT, "Something else"]];
  const isKnown = choices.some(([value]) => value === about);
  const subject = Object.assign(selectField(choices, isKnown ? about : ANY_SUBJECT), { required: true });
  const [what, effect] = [shortField(before.what, true), shortField(before.effect, true)];
  const start = new TimeField(clock, "Start", before.period.start);
  const end = new TimeField(clock, "End", before.period.end);
  const status = statusField(OUTAGE_STATUSES, about ? course.status.name : "recovered");
  const isRecovered = () => status.value === "recovered";
  const pointer = hint("");
  const element = make("div", {}, labeled("What was out", subject), pointer, labeled("Name", what, "short"));
  const logged = loggedPeriodsField(story, period => {
    start.value = period.start;
    end.value = period.end;
    status.value = period.isOngoing ? "ongoing" : "recovered";
  });
  element.append(labeled("Effect", effect, "short"), logged.element, start.element);
  element.append(labeled("Status", status), end.element);
  end.follow(start);
  end.element.hidden = !isRecovered();
  subject.oninput = () => {
    what.value = SETTINGS.subjects[subject.value] ?? "";
    logged.offer(subject.value);
    pointer.textContent = pointToPages(story, subject.value);
  };
  element.addEventListener("input", () => {
    end.element.hidden = !isRecovered();
  });
  /** @returns {Row} */
  const read = () => {
    const isOngoing = status.value === "ongoing";
    const period = { start: start.value, end: isRecovered() ? end.value : null, isOngoing, pauses: [] };
    return { ...before, what: typedText(what), effect: typedText(effect), period };
  };
  const check = () => start.problem || (isRecovered() ? end.problem : "") || refusePeriod(read().period);
  return { element, subject, status, read, check };
}

/** @param {View} view @returns {Task} */
export function outageTask(view) {
  const course = readCourse(view);
  const stated = findItem(view.story, OWN_ROW);
  // The header can have the day of an old event, and logs are usually collected on the day of the outage.
  const clock = stated ? course.clock : { ...course.clock, day: timeIn(view.story, "end") ?? course.clock.day };
  let latest = stated ? readRow(stated) : blankRow(OWN_ROW, "Unavailable");
  const outage = outageFields(view.story, { ...course, clock }, latest, stated?.dataset.about ?? "");
  const headline = sentenceField(stated ? course.title : "", true);
  const answers = causeFields(view);
  const activity = activityField(view.story, clock);
  if (stated) activity.arrange();
  outage.element.oninput = () => {
    const row = outage.read();
    if (!stated && outage.subject.value) activity.propose(outage.subject.value, row.period);
    // A time that is being typed passes through values that are none.
    if (outage.check()) return;
    // The headline is proposed until the administrator rewords it.
    const isProposal = [proposeHeadline(clock, latest, latest.period), ""].includes(headline.value);
    if (isProposal) headline.value = row.what ? proposeHeadline(clock, row, row.period) : "";
    latest = row;
  };
  return {
    title: stated ? "Change the outage" : "State the outage",
    fields: [outage.element, labeled("Headline", headline), ...answers.elements, ...activity.elements],
    check: outage.check,
    store(edits) {
      const { what, effect, period } = outage.read();
      const keepsMarks = stated || isSameOutage(view.story, outage.subject.value, period);
      for (const { row, field } of activity.boxes) {
        if (field.checked !== isListed(row)) edits.listed[keyOf(row)] = field.checked;
        // The analysis marked the trigger and the fix of another outage.
        if (!keepsMarks && markOf(row) && !(keyOf(row) in edits.marks)) edits.marks[keyOf(row)] = "";
      }
      edits.added[OWN_ROW] = { kind: "impact", about: outage.subject.value };
      edits.texts[OWN_ROW] = { What: what, Effect: effect };
      if (!stated || !isSame(period, readRow(stated).period)) edits.periods[OWN_ROW] = period;
      edits.status = { name: outage.status.value, at: period.end };
      setText(edits, "title", typedText(headline));
      answers.store(edits);
    },
  };
}
