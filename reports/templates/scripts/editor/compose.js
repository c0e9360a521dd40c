// Puts the finished report and brief together. The screen, the printout, the copy and the saved file all show these.
import { all, clone, find, make, one, removeAll, targetOf, targetsIn, withData } from "../dom.js";
import { hasEdits } from "../logic/edits.js";
import { findNames, findRewordings, hideNames } from "../logic/privacy.js";
import { writeDay } from "../logic/times.js";
import { findItem, keyOf, listIn, textOf, timeIn } from "../page/items.js";
import { SETTINGS, SOURCE, originalBrief, originalStory } from "../page/source.js";
import { addItems } from "./additions.js";
import { Drawing } from "./draw.js";
import { clockOf } from "./marks.js";
import { dateKeptTimes, moveToDay, nameLoggedDay, replaceLogs } from "./own_outage.js";
import { dateRepair, numberSteps } from "./repairs.js";
import { dateRows, labelRows, listInBrief, placeRows } from "./rows.js";
import { makeFold, makeGroup } from "./sections.js";
import { findStatements } from "./statements.js";
import { listDisplacedOutage } from "./tables.js";
import { findLoggedOutcome, nameEndOfLogs } from "./top.js";

/** @import { Edits } from "../logic/edits.js" */
/** @import { Mask, Plan } from "./draw.js" */

/** @typedef {"report" | "brief"} Version */
/** @typedef {{ page: HTMLElement, withdrawn: HTMLElement[] }} Drawn */

/** @param {string} selector */
function copyOf(selector) {
  return all(SOURCE, selector).map(clone);
}

/**
 * The findings and the other incidents would repeat what the administrator has corrected. The evidence stays.
 * @param {HTMLElement} story
 */
function makeAppendix(story) {
  const outage = story.dataset.story;
  const guests = copyOf(`[data-guests="${outage}"]`).map(list => withData(list, { key: "guests", sums: "" }));
  const panes = copyOf(`[data-page="${outage}"] .pane, #appendix > div > [data-key=logs] > .pane`);
  const logs = panes.map(pane => withData(make("section", {}, pane), { key: "logs" }));
  // The name of a task log has an account, so this list can be removed too.
  const files = copyOf("#sources").map(list => withData(list, { key: "sources" }));
  const sources = makeGroup("section", "", make("h2", {}, "Evidence"), ...files);
  const appendix = makeFold("Appendix", "Evidence and sources.", [...guests, ...copyOf("#repairs"), ...logs, sources]);
  one(appendix, ":scope > div").append(...copyOf("#redaction"));
  return Object.assign(appendix, { id: "appendix" });
}

/**
 * Adds to the links that Python has written. A note on a log line repeats the rows that cite this line.
 * A repair in the appendix repeats the goal that leads to it, and a goal in the lead or the brief repeats its repair.
 * @param {HTMLElement} report @param {HTMLElement} brief
 */
function linkFollowers(report, brief) {
  /** @param {HTMLElement[]} followers @param {HTMLElement[]} owners */
  const link = (followers, owners) => {
    for (const follower of owners.length ? followers : []) follower.dataset.of = owners.map(keyOf).join(" ");
  };
  const citing = Map.groupBy(all(report, ".timed .proof a"), targetOf);
  for (const note of all(report, ".pane tr[id] [data-key]")) {
    const links = citing.get(note.closest("tr")?.id ?? "") ?? [];
    link([note], links.flatMap(each => each.closest("li") ?? []));
  }
  for (const repair of all(report, ".repair[data-repair]")) {
    const goals = `[data-kind][data-repair="${CSS.escape(repair.dataset.repair ?? "")}"]`;
    if (repair.closest("#repairs")) link(all(repair, "[data-key]"), all(report, goals));
    else link([...all(report, goals), ...all(brief, goals)], all(repair, "[data-goal]"));
  }
  link(all(brief, "[data-in-repair]:not([data-repair])"), all(report, ".to-do > div > ol > li"));
}

/**
 * Returns what prepares typed text for the brief, which has the same item in its own words.
 * @param {HTMLElement} story @param {HTMLElement} brief Both as they were delivered. @returns {Mask}
 */
function makeMask(story, brief) {
  const harmless = findNames(all(brief, ".words, samp").map(words => words.textContent).join(" "), []);
  return (text, key, name) => {
    const [own, outside] = [findItem(story, key), findItem(brief, key)];
    const inReport = own ? textOf(own, name) : "";
    const inBrief = own?.dataset.outside || (outside && textOf(outside, name)) || inReport;
    return hideNames(text, findRewordings(inReport, inBrief), SETTINGS.standIns, harmless);
  };
}

/** @param {HTMLElement} report @param {Edits} edits */
function removeLostEvidence(report, edits) {
  // The steps that a reworded follow-up led to need no longer fit it, and the old lines prove no other headline.
  for (const key of Object.keys(edits.texts)) removeAll(report, `.follow-up [data-key="${key}"] > a`);
  if ("title" in edits.texts) removeAll(report, "h1 .cite");
  if (edits.shown.logs === false) removeAll(report, ".cite");
  for (const line of all(report, "[data-behind]")) if (!findItem(report, line.dataset.behind ?? "")) line.remove();
  const linked = new Set(all(report, ".cite").map(targetOf));
  for (const proof of all(report, ".proof[id]")) if (!linked.has(proof.id)) proof.remove();
  removeAll(report, "template, .repair[hidden], #repairs:not(:has(.repair:not([hidden])))");
  // The warning stays, but must not begin a repair that the page no longer has.
  const repairs = all(report, ".repair").map(repair => repair.dataset.repair);
  for (const steps of all(report, "[data-steps-of]")) {
    if (!listIn(steps, "stepsOf").some(id => repairs.includes(id))) steps.remove();
  }
  const ids = new Set(all(report, "[id]").map(element => element.id));
  for (const id of new Set(targetsIn(report)).difference(ids)) removeAll(report, `a[href="#${id}"]`);
}

/**
 * Gives the story its rows and its day, and returns what both versions are then drawn from.
 * @param {HTMLElement} story @param {HTMLElement} original @param {Edits} edits @returns {Plan}
 */
function arrangeStory(story, original, edits) {
  const stated = findStatements(original, edits);
  if (stated.ownOutage) listDisplacedOutage(story, stated.ownOutage);
  addItems(story, edits, ["event", "impact", "downtime", "followUp"]);
  const hasMovedRows = placeRows(story, edits, clockOf(story), stated.deniesAlarm);
  const hasMovedDay = moveToDay(story, edits);
  const clock = clockOf(story);
  if (hasMovedRows || hasMovedDay) dateRows(story, clock);
  if (stated.answers.has("fix")) removeAll(story, "[data-fix] .what > .mark");
  labelRows(story, edits);
  return {
    edits,
    stated,
    clock,
    loggedOutcome: findLoggedOutcome(original, edits),
    endOfLogs: timeIn(story, "end"),
    nameEndOfLogs: () => nameEndOfLogs(story, clock),
    // The lines behind the statements can be removed from a page without an excerpt too.
    changed: new Set(edits.shown.logs === false ? ["logs"] : []),
  };
}

/** @param {HTMLElement} report @param {Plan} plan @param {Mask} mask @returns {Drawn} */
function drawReport(report, plan, mask) {
  const { edits, stated } = plan;
  const story = one(report, "[data-story]");
  const drawing = new Drawing(report, plan, text => text);
  drawing.drawText();
  drawing.drawChart();
  for (const row of all(story, ".timed li[data-outside]").filter(each => keyOf(each) in edits.texts)) {
    row.dataset.outside = mask(textOf(row), keyOf(row), "Text");
  }
  numberSteps(story);
  if (stated.endsOutage || stated.isOtherOutage) dateRepair(story, plan.nameEndOfLogs());
  if (stated.ownOutage) delete story.dataset.noOutage;
  if (edits.status) delete story.dataset.outcome;
  removeLostEvidence(report, edits);
  const contents = one(report, "#appendix > summary > span");
  if (find(report, "#repairs")) contents.textContent = "Repairs, evidence and sources.";
  const loggedDay = nameLoggedDay(story);
  dateKeptTimes(story, loggedDay);
  if (loggedDay) one(report, "#appendix > div").prepend(make("p", { className: "m" }, loggedDay));
  return { page: report, withdrawn: drawing.withdrawn };
}

/** @param {HTMLElement} brief @param {HTMLElement} story As it is drawn. @param {Plan} plan @param {Mask} mask */
function drawBrief(brief, story, plan, mask) {
  addItems(brief, plan.edits, ["impact", "downtime", "followUp"]);
  const drawing = new Drawing(brief, plan, mask);
  const list = one(brief, ".sequence");
  // The rows come from the report, where they have been edited already.
  const rows = [...list.children];
  list.replaceChildren();
  drawing.drawText();
  list.append(...rows);
  listInBrief(brief, story, plan.edits);
  drawing.drawChart();
  if (story.dataset.loggedDay) one(brief, ".day").textContent = writeDay(plan.clock);
  dateKeptTimes(brief, nameLoggedDay(story));
  for (const time of all(brief, "[data-utc]")) delete time.dataset.utc;
  return { page: brief, withdrawn: drawing.withdrawn };
}

/** @param {string} outage @param {Edits} edits @returns {Record<Version, Drawn>} */
export function compose(outage, edits) {
  const [original, outside] = [originalStory(outage), originalBrief(outage)];
  const [story, brief] = [clone(original), clone(outside)];
  const report = make("main", {}, story, makeAppendix(story), ...copyOf("main > footer"));
  const plan = arrangeStory(story, original, edits);
  addItems(report, edits, ["step"]);
  if (plan.stated.ownOutage) replaceLogs(report, plan.stated.ownOutage, edits);
  linkFollowers(report, brief);
  const mask = makeMask(original, outside);
  const drawn = { report: drawReport(report, plan, mask), brief: drawBrief(brief, story, plan, mask) };
  for (const page of hasEdits(edits) ? [report, brief] : []) one(page, ".edit-legend").hidden = false;
  return drawn;
}
