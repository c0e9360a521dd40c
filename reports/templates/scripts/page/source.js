// The page as it was delivered, from which every edited page is drawn. It is copied before any script changes it.
import { all, allOf, clone, make, one, withData } from "../dom.js";

/** @import { Zone } from "../logic/times.js" */

/**
 * @typedef {object} Settings
 * @property {string} frame The page of a brief, without its title and content.
 * @property {string} style The style sheet of the editor.
 * @property {string} origin The cluster, for the name of a saved file.
 * @property {string} format
 * @property {string} stated The mark of the administrator's own words.
 * @property {Record<string, string>} statuses
 * @property {Record<string, string>} subjects The labels of the guests and nodes.
 * @property {Record<string, string>} standIns What a brief has in place of each private name, in lower case.
 * @property {Zone[]} zones
 */

export const SOURCE = clone(document.documentElement);
/** @type {Settings} */
export const SETTINGS = JSON.parse(one(SOURCE, "#editor").dataset.settings ?? "");
export const STORIES = new Map(all(SOURCE, "[data-story]").map(story => [story.dataset.story ?? "", story]));
export const LEADING = [...STORIES.keys()][0];

/** @param {Element} parent */
function wrapWords(parent) {
  const words = [...parent.childNodes].filter(node => !(node instanceof Element && node.matches("a, .mark, .proof")));
  const wrapper = make("span", { className: "words" }, ...words);
  parent.prepend(wrapper);
  return wrapper;
}

/**
 * Adds the marks that the long lists are delivered without, because a file can have thousands of their rows.
 * @param {ParentNode} page
 */
export function markRows(page) {
  all(page, ".activity li:not([data-key])").forEach((row, position) => {
    row.dataset.key = `a${position + 1}`;
    wrapWords(one(row, ".what"));
  });
  for (const cell of all(page, "tr[data-key]:not(:has(.words)) > *")) {
    const words = withData(wrapWords(cell), { name: cell.dataset.label ?? "What" });
    if (words.nextSibling) words.after(" ");
  }
}

/** @param {string} outage */
export function originalStory(outage) {
  const story = clone(STORIES.get(outage) ?? one(SOURCE, "[data-story]"));
  story.hidden = false;
  // Only the first page was delivered with the tools.
  for (const link of all(story, ".back")) link.replaceWith(clone(one(SOURCE, ".tools")));
  markRows(story);
  return story;
}

/** @param {string} outage */
export function originalBrief(outage) {
  const drafts = allOf(SOURCE, "[data-brief]", HTMLTemplateElement).filter(draft => draft.dataset.brief === outage);
  const brief = make("main", {}, ...drafts.map(draft => clone(draft.content)));
  markRows(brief);
  return brief;
}
