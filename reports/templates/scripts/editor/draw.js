// Applies the edits to a copy of a story, for the report or for the brief. Whatever they withdraw is deleted from it.
import { all, closest, find, make, one, removeAll } from "../dom.js";
import { OWN_ROW } from "../logic/edits.js";
import { findItem, keyOf, listIn, nameOf, textOf, wordsOf } from "../page/items.js";
import { SETTINGS } from "../page/source.js";
import { completeStep, tidySteps } from "./additions.js";
import { drawBars, followLabels, followSteps, placeBars } from "./chart.js";
import { endOf, makeSourceNote, markEdited } from "./marks.js";
import { findEmptyFrames, findLocked } from "./repairs.js";
import { tidyGroups } from "./sections.js";
import { isWarning, isWithdrawn } from "./statements.js";
import { IMPACT_ROWS, drawPeriods } from "./tables.js";
import { drawStatus, raiseAnswers } from "./top.js";

/** @import { Edits } from "../logic/edits.js" */
/** @import { Clock } from "../logic/times.js" */
/** @import { Statements } from "./statements.js" */

/**
 * What both versions are drawn from.
 * @typedef {object} Plan
 * @property {Edits} edits
 * @property {Statements} stated
 * @property {Clock} clock
 * @property {string} loggedOutcome
 * @property {number | null} endOfLogs
 * @property {() => (Node | string)[]} nameEndOfLogs
 * @property {Set<string>} changed The keys of the items whose original words are gone. The report fills this.
 */

/** @typedef {(text: string, key: string, name: string) => string} Mask Prepares typed text for one version. */

export class Drawing {
  /**
   * The items that have left the page.
   * @type {HTMLElement[]}
   */
  withdrawn = [];

  /** @param {HTMLElement} page @param {Plan} plan @param {Mask} mask */
  constructor(page, plan, mask) {
    this.page = page;
    this.plan = plan;
    this.edits = plan.edits;
    this.mask = mask;
  }

  drawText() {
    const { page, edits } = this;
    const { clock, stated, loggedOutcome, nameEndOfLogs } = this.plan;
    drawPeriods(page, edits, clock);
    if (edits.status) drawStatus(page, edits.status, clock, loggedOutcome, nameEndOfLogs);
    this.#drawItems();
    findEmptyFrames(page).forEach(frame => this.#withdraw(frame));
    this.#drawFollowers();
    raiseAnswers(page, edits);
    tidySteps(page);
    if (stated.ownOutage) one(page, ".events > h2").textContent = "What happened";
  }

  // The chart of the analysis stays until the table contradicts it. One is then drawn from that table.
  drawChart() {
    const { page, edits } = this;
    const { clock, stated, endOfLogs, changed } = this.plan;
    const chart = findItem(page, "chart");
    if (chart && stated.changedRows.length && !edits.shown.chart) this.#withdraw(chart);
    const hasTypedTimes = all(page, IMPACT_ROWS).some(row => keyOf(row) in edits.periods);
    const hasTypedRows = hasTypedTimes || stated.changedRows.length > 0;
    const wantsBars = edits.shown.chart === undefined && !findItem(page, "chart") && !changed.has("bars");
    const hadBars = findItem(page, "bars") !== null;
    findItem(page, "bars")?.remove();
    const bars = wantsBars && (hadBars || hasTypedRows) ? drawBars(page, clock, endOfLogs) : null;
    const frame = bars && placeBars(page, bars);
    if (frame && edits.shown.bars === false) this.#withdraw(frame);
    if (!findItem(page, "bars")) followSteps(page);
    followLabels(page, changed);
    tidyGroups(page);
  }

  #drawItems() {
    const { page, edits } = this;
    const items = all(page, "[data-key]");
    const unwanted = items.filter(item => isWithdrawn(item, edits, this.plan.stated));
    const locked = findLocked(page, new Set(unwanted.map(keyOf)));
    for (const item of items) {
      const key = keyOf(item);
      if (key in edits.comments) this.#comment(item);
      if (isWarning(item) || locked.has(key)) continue;
      if (key in edits.texts) this.#reword(item);
      if (key in edits.periods || key in edits.times) this.plan.changed.add(key);
      if (unwanted.includes(item)) this.#withdraw(item);
    }
  }

  // What repeats an item goes when that item changes, unless it was restored or reworded itself.
  #drawFollowers() {
    const { page, edits } = this;
    const unwanted = all(page, "[data-of]:not(svg *)").filter(follower => {
      const key = keyOf(follower);
      const isKept = edits.shown[key] || key in edits.texts || find(follower, ".edited") || isWarning(follower);
      return !isKept && listIn(follower, "of").some(owner => this.plan.changed.has(owner));
    });
    const locked = findLocked(page, new Set(unwanted.map(keyOf)));
    for (const follower of unwanted) if (!locked.has(keyOf(follower))) this.#withdraw(follower);
  }

  /** @param {HTMLElement} item */
  #withdraw(item) {
    // What is within a withdrawn item goes with it.
    if (!this.page.contains(item)) return;
    item.dataset.within = closest(item, ".repair")?.dataset.repair ?? "";
    item.remove();
    if (!keyOf(item)) return;
    this.plan.changed.add(keyOf(item));
    this.withdrawn.push(item);
  }

  /** @param {HTMLElement} item */
  #reword(item) {
    const key = keyOf(item);
    const texts = this.edits.texts[key];
    if (item.dataset.part === "step") completeStep(item);
    const changed = wordsOf(item).filter(words => nameOf(words) in texts);
    if (!changed.length) return;
    for (const words of changed) words.textContent = this.mask(texts[nameOf(words)], key, nameOf(words));
    const isOwnTitle = key === "title" && findItem(this.page, OWN_ROW) !== null;
    markEdited(item, changed, this.plan.clock, isOwnTitle ? SETTINGS.stated : "edited");
    if ("stated" in item.dataset) item.hidden = !textOf(item);
    // A later edit of the saved file must not take these words for those of the analysis.
    delete item.dataset.reason;
    delete item.dataset.figures;
    this.plan.changed.add(key);
  }

  /** @param {HTMLElement} item */
  #comment(item) {
    const text = this.mask(this.edits.comments[keyOf(item)], keyOf(item), "Comment");
    removeAll(item, ".comment");
    if (text) endOf(item).append(make("span", { className: "comment" }, " ", make("span", {}, text), makeSourceNote()));
  }
}
