"use strict";
// The page as it was delivered, from which every other page is drawn. items.html.j2 describes its marks.
const SOURCE = document.documentElement.cloneNode(true);
const SETTINGS = SOURCE.querySelector("#editor").dataset;
const SUBJECTS = JSON.parse(SETTINGS.subjects);
// The analysis can only find no failure. The administrator can know that there was none.
const STATUSES = JSON.parse(SETTINGS.statuses);
const STAND_INS = new Map(Object.entries(JSON.parse(SETTINGS.standIns)));
// The upload server never gets an edit, and its links would keep showing what was removed. Its pages have no editor.
// A download is the same file, so only the address tells them apart.
const SERVED = location.href.match(/^https?:\/\/[^/]+(?:(\/cases\/[\w-]+)\/\w+\.html|\/out\/[\w-]+)(?:[?#]|$)/);
const CASE_PATH = SERVED?.[1];

const first = (root, selector) => root.querySelector(selector);
const all = (root, selector) => [...root.querySelectorAll(selector)];
const removeAll = (root, selector) => all(root, selector).forEach(element => element.remove());
const oneLine = text => text.replace(/\s+/g, " ").trim();
const lineOf = node => oneLine(node.textContent);
const joinWords = (...words) => words.filter(Boolean).join(" ");
const clone = node => node.cloneNode(true);

// `name` is a tag with its classes, as in "p.hint". An object before the children has the properties of the element.
const make = (name, ...children) => {
  const [tag, ...classes] = name.split("."), element = document.createElement(tag);
  if (classes.length) element.classList.add(...classes);
  if (children[0]?.constructor === Object) Object.assign(element, children.shift());
  element.append(...children);
  return element;
};
const makeButton = (label, className, onclick) => make("button", { type: "button", className, onclick }, label);

// Gives the rows of the other activity the marks of all other rows. `pack_activity` in editable.py has the format.
for (const list of all(SOURCE, "[data-packed]")) {
  const entries = list.dataset.packed.split(",");
  let time = "";
  delete list.dataset.packed;
  [...list.children].forEach((row, position) => {
    const change = entries[position].replace("*", ""), what = first(row, ".what");
    const words = [...what.childNodes].filter(node => !node.matches?.(".cite, .mark, .proof"));
    what.prepend(make("span.words", ...words));
    row.dataset.key = `a${position + 1}`;
    if (change !== entries[position]) row.dataset.outside ??= "";
    if (change === "?") return;
    time = time.slice(0, time.length - change.length) + change;
    row.dataset.at = time.slice(-19) + time.slice(0, -19);
  });
}

const STORIES = new Map(all(SOURCE, "[data-story]").map(story => [story.dataset.story, story]));
const BRIEFS = new Map(all(SOURCE, "template[data-brief]").map(brief => [brief.dataset.brief, brief.content]));
const [LEADING] = STORIES.keys();

const itemOf = (root, key) => first(root, `[data-key="${key}"]`);
const keyOf = item => item.dataset.key;
const wordsOf = item => all(item, ".words");
const nameOf = words => words.dataset.name ?? "Text";
const textOf = item => wordsOf(item).map(lineOf).join(" ");
const subjectsOf = row => row.dataset.about?.split(" ") ?? [];
const isRow = item => item.matches(".timed li");
const isWarning = item => "warning" in item.dataset;
const hasOutage = story => !("noOutage" in story.dataset);
const storyIn = page => first(page, "[data-story]:not([hidden])");
const titleOf = page => {
  const headline = clone(first(storyIn(page) ?? page, "h1"));
  removeAll(headline, "button");
  return lineOf(headline);
};
