// What the administrator must know after an edit: what else it removed, what it outdated, and where a name remains.
import { all, find, lineOf } from "../dom.js";
import { setShown } from "../logic/edits.js";
import { findNames } from "../logic/privacy.js";
import { anyPhrase, countWords } from "../logic/words.js";
import { findItem, itemOf, keyOf, textOf } from "../page/items.js";
import { SETTINGS } from "../page/source.js";
import { listOutdated } from "./outdated.js";
import { findLocked } from "./repairs.js";
import { isListed } from "./rows.js";
import { IMPACT_ROWS } from "./tables.js";

/** @import { Edits } from "../logic/edits.js" */
/** @import { Change, View } from "../dialogs/dialog.js" */

/**
 * @typedef {object} Notice
 * @property {string} text
 * @property {string} [button] The label of the button that makes the `change`, or opens the dialog of the `task`.
 * @property {Change} [change]
 * @property {{ do: string, for: string }} [task]
 * @property {boolean} [isRequested] Set for what the administrator removed directly, which is no news.
 */

const NAMES_OF_PARTS = new Map([
  ["chart", "The chart of the analysis"],
  ["guests", "The list of guests in the appendix"],
  ["sources", "The list of sources"],
  ["totals", "The totals of all guests"],
]);
const KEPT_REPAIR = {
  text: "The report keeps the repair. Remove it if it is no longer due.",
  button: "Remove",
  task: { do: "removeSection", for: "to-do" },
};
// Each has its key, the place of its text, the opening of its notice, and the label of its button.
const QUOTING_PARTS = [
  ["logs", ".proof samp, .pane samp, .log :is(pre, samp)", "Quoted log lines still name", "Remove the logs"],
  ["sources", "#sources", "The list of sources still names", "Remove the list"],
];

/** @param {HTMLElement} item */
export function nameItem(item) {
  const known = NAMES_OF_PARTS.get(keyOf(item));
  return known ?? (textOf(item) || lineOf(find(item, "h2, h3, summary") ?? item));
}

/** @param {string} text @param {string[]} keys @param {Edits} edits @returns {Notice} */
function offerRestore(text, keys, edits) {
  const isRequested = keys.some(key => edits.shown[key] === false);
  return { text, button: "Restore", change: changed => setShown(changed, keys, true), isRequested };
}

/**
 * The parts of a repair that has gone as a whole are restored together.
 * @param {View} view
 */
function listWithdrawn({ withdrawn, edits }) {
  const goals = withdrawn.filter(item => "goal" in item.dataset);
  /** @param {HTMLElement} item */
  const leaderOf = item => goals.find(goal => goal.dataset.within === item.dataset.within) ?? item;
  return [...Map.groupBy(withdrawn, item => keyOf(leaderOf(item))).values()].map(items => {
    const leader = leaderOf(items[0]);
    const text = [leader.dataset.called, nameItem(leader)].filter(Boolean).join(": ");
    return offerRestore(text, items.map(keyOf), edits);
  });
}

/** @param {View} view @returns {Notice[]} */
function listReplaced({ story, edits }) {
  const alarms = all(story, "[data-alarm]").filter(row => !isListed(row) && !(keyOf(row) in edits.listed));
  /** @param {HTMLElement} row @returns {Notice} */
  const offerListing = row => ({
    text: textOf(row),
    button: "Restore",
    change: changed => Object.assign(changed.listed, { [keyOf(row)]: true }),
  });
  return alarms.map(offerListing);
}

/**
 * Returns what the page has lost.
 * @param {View} view
 */
export function listLosses(view) {
  return [...listReplaced(view), ...listWithdrawn(view)];
}

/**
 * Returns the accounts, addresses and names of guests that the administrator has taken out of the story.
 * @param {View} view
 */
function findRemovedNames({ story, original, edits }) {
  const guests = Object.values(SETTINGS.subjects).flatMap(label => label.match(/(?<=\().+(?=\))/) ?? []);
  const known = [...Object.keys(SETTINGS.standIns), ...guests];
  const keys = [...Object.keys(edits.texts), ...Object.keys(edits.shown).filter(key => !edits.shown[key])];
  const before = keys.flatMap(key => findItem(original, key) ?? []).map(item => textOf(item));
  const kept = all(story, ".words").filter(words => !words.closest(".activity, .pane")).map(lineOf);
  const keptNames = findNames(kept.join(" "), known);
  return findNames(before.join(" "), known).filter(name => !keptNames.includes(name));
}

/**
 * Returns the places in the report that still have such a name, each with the way to remove it.
 * @param {View} view @returns {Notice[]}
 */
export function listRemainingNames(view) {
  const names = findRemovedNames(view);
  /** @param {HTMLElement[]} elements */
  const namesIn = elements => {
    const text = elements.map(element => element.textContent).join(" ");
    return names.filter(name => anyPhrase([name]).test(text)).join(", ");
  };
  const notices = [];
  const rows = all(view.story, ".activity li").filter(row => namesIn(all(row, ".words")));
  if (rows.length) {
    const text = `Other activity still names ${namesIn(rows.flatMap(row => all(row, ".words")))}.`;
    const change = (/** @type {Edits} */ edits) => setShown(edits, rows.map(keyOf), false);
    notices.push({ text, button: `Remove ${countWords(rows.length, "row")}`, change });
  }
  for (const [key, selector, opening, button] of names.length ? QUOTING_PARTS : []) {
    const found = namesIn(all(view.report, selector));
    const change = (/** @type {Edits} */ edits) => setShown(edits, [key], false);
    if (found) notices.push({ text: `${opening} ${found}.`, button, change });
  }
  return notices;
}

/**
 * Returns what an edit could not do, or has left in doubt.
 * @param {View} view @returns {Notice[]}
 */
export function listConflicts(view) {
  const { report, story, original, edits } = view;
  const setAside = [...findLocked(report)].filter(key => key in edits.texts).map(key => nameItem(itemOf(report, key)));
  /** @param {HTMLElement} page */
  const guestsIn = page => all(page, IMPACT_ROWS).flatMap(row => textOf(row, "What").match(/\b(VM|CT) \d+/g) ?? []);
  const unlisted = new Set(guestsIn(original)).difference(new Set(guestsIn(story)));
  const named = textOf(itemOf(story, "title")).match(anyPhrase([...unlisted])) ?? [];
  return [
    ...listOutdated(view),
    ...find(story, ".to-do:not([hidden]) .dated") && !find(original, ".dated") ? [KEPT_REPAIR] : [],
    ...setAside.map(text => ({ text: `A restored step needs the original words of this one: ${text}` })),
    ...named.map(guest => ({ text: `The headline still names ${guest}, which has no row under Impact.` })),
  ];
}
