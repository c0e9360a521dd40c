// Reads the marks of a page, which items.html.j2 describes.
import { all, clone, find, lineOf, one, removeAll } from "../dom.js";

/** @param {ParentNode} root @param {string} key */
export function findItem(root, key) {
  return find(root, `[data-key="${key}"]`);
}

/**
 * Returns an item that every page has.
 * @param {ParentNode} root @param {string} key
 */
export function itemOf(root, key) {
  return one(root, `[data-key="${key}"]`);
}

/** @param {HTMLElement} item */
export function keyOf(item) {
  return item.dataset.key ?? "";
}

/**
 * Returns the parts of an item that can be reworded, without those of the items within it.
 * @param {HTMLElement} item
 */
export function wordsOf(item) {
  return all(item, ".words").filter(words => words.closest("[data-key]") === item);
}

/** @param {HTMLElement} words */
export function nameOf(words) {
  return words.dataset.name ?? "Text";
}

/** @param {HTMLElement} item @param {string} name */
export function findWords(item, name) {
  return wordsOf(item).find(words => nameOf(words) === name);
}

/**
 * Returns the words of an item as one line, or only those with this name.
 * @param {HTMLElement} item
 */
export function textOf(item, name = "") {
  const chosen = wordsOf(item).filter(words => !name || nameOf(words) === name);
  return chosen.map(lineOf).filter(Boolean).join(" ");
}

/**
 * Returns the values of a mark that lists several.
 * @param {HTMLElement} element @param {string} name
 */
export function listIn(element, name) {
  return element.dataset[name]?.split(" ").filter(Boolean) ?? [];
}

/**
 * Returns the value of a mark that is a time, in seconds since 1970.
 * @param {HTMLElement} element
 */
export function timeIn(element, name = "at") {
  const value = element.dataset[name];
  return value ? Number(value) : null;
}

/** @param {HTMLElement} story */
export function hasOutage(story) {
  return !("noOutage" in story.dataset);
}

/**
 * Returns the story that a page shows. A brief is its own story.
 * @param {HTMLElement} page
 */
export function storyIn(page) {
  return find(page, "[data-story]:not([hidden])") ?? page;
}

/** @param {HTMLElement} page */
export function titleOf(page) {
  const headline = clone(one(storyIn(page), "h1"));
  removeAll(headline, "button");
  return lineOf(headline);
}
