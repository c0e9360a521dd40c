// Finds the sentences that an edit may have made false. Only the administrator rewords them.
import { all } from "../dom.js";
import { noEdits } from "../logic/edits.js";
import { figuresOfRow, findDurations, findFigures } from "../logic/figures.js";
import { NO_PERIOD } from "../logic/periods.js";
import { findItem, hasOutage, keyOf, textOf, timeIn } from "../page/items.js";
import { clockOf } from "./marks.js";
import { isWarning, statusOf } from "./statements.js";
import { GUEST_ROWS, IMPACT_ROWS, describeLength, periodOf } from "./tables.js";

/** @import { View } from "../dialogs/dialog.js" */
/** @import { Edits } from "../logic/edits.js" */
/** @import { Notice } from "./notices.js" */

const SENTENCES = ":is(header, .impact, .events, .notes, .follow-up) [data-key]:not(tr, [hidden], [data-key=logged])";

/**
 * Returns the figures that a row of a table or of the list has under some edits.
 * @param {HTMLElement} original @param {string} key @param {Edits} edits
 */
function readFigures(original, key, edits) {
  const [row, clock] = [findItem(original, key), clockOf(original)];
  const logged = (/** @type {string} */ name) => (row ? textOf(row, name) : "");
  const period = edits.periods[key] ?? (row ? periodOf(row) : NO_PERIOD);
  const computed = key in edits.periods ? describeLength(row, period) : logged("Duration");
  const { Effect: effect = logged("Effect"), Duration: duration = computed } = edits.texts[key] ?? {};
  const at = edits.times[key] ?? (row && timeIn(row));
  return figuresOfRow(clock, `${effect} ${duration}`, [period.start, period.end, at]);
}

/**
 * Returns the figures that a row had at any of these steps, and no longer has.
 * @param {HTMLElement} original @param {string} key @param {Edits[]} steps @param {Edits} edits
 */
function findLostFigures(original, key, steps, edits) {
  const former = new Set(steps.flatMap(step => [...readFigures(original, key, step)]));
  return [...former.difference(readFigures(original, key, edits))];
}

/**
 * Returns why the headline may contradict a stated cause or status, or nothing.
 * @param {View} view @param {HTMLElement} title
 */
function doubtTitle({ original, edits, steps }, title) {
  if ("reason" in title.dataset && edits.texts.cause?.Text) return "may not agree with your cause";
  if (!hasOutage(original) && !edits.texts.title) return "";
  const atWriting = steps.find(step => step.texts.title?.Text === edits.texts.title?.Text) ?? edits;
  const [former, current] = [atWriting, edits].map(step => (step.status ?? statusOf(original)).name);
  return former === "unknown" || former === current ? "" : "was written for another status";
}

/**
 * Returns why the duration in a sentence of the analysis may be outdated, or nothing. It can span several rows.
 * @param {View} view @param {HTMLElement} sentence
 */
function doubtSum({ original, edits }, sentence) {
  const isTitle = keyOf(sentence) === "title";
  const isSum = isTitle ? !edits.texts.title : "figures" in sentence.dataset;
  if (!isSum || !findDurations(textOf(sentence)).length) return "";
  const keys = all(original, isTitle ? IMPACT_ROWS : GUEST_ROWS).map(keyOf);
  const lost = keys.flatMap(key => findLostFigures(original, key, [noEdits()], edits));
  return findDurations(lost.join(", ")).length ? "may not agree with the new duration" : "";
}

/** @param {View} view @returns {Notice[]} */
export function listOutdated(view) {
  const { original, edits, steps } = view;
  const edited = new Set([edits.periods, edits.times, edits.texts].flatMap(Object.keys));
  const lost = new Set([...edited].flatMap(key => findLostFigures(original, key, steps, edits)));
  return all(view.story, SENTENCES).flatMap(sentence => {
    const [key, words] = [keyOf(sentence), textOf(sentence)];
    const old = [...findFigures(words).intersection(lost)];
    const ofFigures = old.length ? `still has “${old.join("” and “")}”` : doubtSum(view, sentence);
    const doubts = [key === "title" ? doubtTitle(view, sentence) : "", ofFigures].filter(Boolean);
    const text = `${key === "title" ? "The headline" : "This sentence"} ${doubts.join(", and ")}: ${words}`;
    const [button, task] = isWarning(sentence) ? ["Comment", "comment"] : ["Edit", "edit"];
    return doubts.length ? [{ text, button, task: { do: task, for: key } }] : [];
  });
}
