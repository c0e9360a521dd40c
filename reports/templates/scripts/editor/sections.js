// Makes the parts of a page that the analysis had no content for, and hides those that have none left.
import { all, find, make, one, withData } from "../dom.js";
import { countWords } from "../logic/words.js";
import { storyIn } from "../page/items.js";

// Each part has its heading, and the parts that it can follow, of which the last one on the page counts.
const SECTIONS = {
  "impact": ["Impact", "header, header + .to-do"],
  "follow-up": ["Follow-up", ".events, .events ~ .notes"],
  "to-do": ["What to do", ".events, .events ~ :is(.notes, .follow-up)"],
  "other-downtime": ["Other downtime", ".events, .events ~ :is(.notes, .follow-up, .to-do)"],
};

/** @param {keyof HTMLElementTagNameMap} tag @param {string} className @param {Node[]} children */
export function makeGroup(tag, className, ...children) {
  return withData(make(tag, { className }, ...children), { group: "" });
}

/**
 * Returns the element that holds the content of a part. In the brief, that is the part itself.
 * @param {HTMLElement} page @param {keyof typeof SECTIONS} name
 */
export function findOrMakeSection(page, name) {
  const story = storyIn(page);
  const [title, predecessors] = SECTIONS[name];
  if (!find(story, `section.${name}`)) {
    const section = makeGroup("section", `part ${name}`, make("h2", {}, title), make("div"));
    all(story, predecessors).at(-1)?.after(section);
  }
  const section = one(story, `section.${name}`);
  return section.matches(".part") ? one(section, ":scope > div") : section;
}

/** @param {string} title @param {string} contents @param {Node[]} children */
export function makeFold(title, contents, children) {
  const summary = make("summary", {}, make("b", {}, title), " ", make("span", {}, contents));
  return make("details", {}, summary, make("div", {}, ...children));
}

/** @param {HTMLElement} page */
export function tidyGroups(page) {
  for (const group of all(page, "[data-group]")) group.hidden = !find(group, "[data-key]:not([hidden])");
  for (const count of all(page, "summary [data-count]")) {
    const rows = all(count.closest("details") ?? count, ":is(li, tr)[data-key]");
    count.textContent = countWords(rows.length, count.dataset.count ?? "");
  }
}
