"use strict";
// The page as it was delivered, from which every other page is drawn. items.html.j2 describes its marks.
const SOURCE = document.documentElement.cloneNode(true);
const SETTINGS = SOURCE.querySelector("#editor").dataset;
const SUBJECTS = JSON.parse(SETTINGS.subjects);
// The analysis can only find no failure. The administrator can know that there was none.
const STATUSES = JSON.parse(SETTINGS.statuses);
const STAND_INS = new Map(Object.entries(JSON.parse(SETTINGS.standIns)));

const all = (root, selector) => [...root.querySelectorAll(selector)];
const removeAll = (root, selector) => all(root, selector).forEach(element => element.remove());
const oneLine = text => text.replace(/\s+/g, " ").trim();
const make = (tag, properties = {}, ...children) => {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
};

// Gives the rows of the other activity the marks of all other rows. `pack_activity` in editable.py has the format.
for (const list of all(SOURCE, "[data-packed]")) {
  const entries = list.dataset.packed.split(",");
  let time = "";
  delete list.dataset.packed;
  [...list.children].forEach((row, position) => {
    const change = entries[position].replace("*", ""), what = row.querySelector(".what");
    const words = [...what.childNodes].filter(node => !node.matches?.(".cite, .mark"));
    what.prepend(make("span", { className: "words" }, ...words));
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

const itemOf = (root, key) => root.querySelector(`[data-key="${key}"]`);
const wordsOf = item => all(item, ".words");
const nameOf = words => words.dataset.name ?? "Text";
const textOf = item => wordsOf(item).map(words => oneLine(words.textContent)).join(" ");
const subjectsOf = row => row.dataset.about?.split(" ") ?? [];
const isRow = item => item.matches(".timed li");
const isWarning = item => item.hasAttribute("data-warning");
const titleOf = page => {
  const headline = page.querySelector("h1").cloneNode(true);
  removeAll(headline, "button");
  return oneLine(headline.textContent);
};
