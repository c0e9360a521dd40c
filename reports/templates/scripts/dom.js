// Finds and makes elements. Text only ever enters a page as text, never as markup.

/** @param {ParentNode} root @param {string} selector @returns {HTMLElement | null} */
export function find(root, selector) {
  return root.querySelector(selector);
}

/** @param {ParentNode} root @param {string} selector @returns {HTMLElement[]} */
export function all(root, selector) {
  return [.../** @type {NodeListOf<HTMLElement>} */ (root.querySelectorAll(selector))];
}

/**
 * Returns an element that the templates always write.
 * @param {ParentNode} root @param {string} selector
 */
export function one(root, selector) {
  const element = find(root, selector);
  if (!element) throw new Error(`The page lacks ${selector}.`);
  return element;
}

/**
 * @template {Element} T
 * @param {ParentNode} root @param {string} selector @param {new () => T} kind @returns {T[]}
 */
export function allOf(root, selector, kind) {
  return [...root.querySelectorAll(selector)].flatMap(element => (element instanceof kind ? [element] : []));
}

/**
 * @template {Element} T
 * @param {ParentNode} root @param {string} selector @param {new () => T} kind @returns {T}
 */
export function oneOf(root, selector, kind) {
  const [element] = allOf(root, selector, kind);
  if (!element) throw new Error(`The page lacks ${selector}.`);
  return element;
}

/** @param {EventTarget | null} target @param {string} selector @returns {HTMLElement | null} */
export function closest(target, selector) {
  return target instanceof Element ? target.closest(selector) : null;
}

/** @param {ParentNode} root @param {string} selector */
export function removeAll(root, selector) {
  for (const element of all(root, selector)) element.remove();
}

/** @template {Node} T @param {T} node */
export function clone(node) {
  return /** @type {T} */ (node.cloneNode(true));
}

/**
 * Returns the text of a node as one line.
 * @param {Element} element
 */
export function lineOf(element) {
  return element.textContent.replace(/\s+/g, " ").trim();
}

/**
 * Returns the ID that a link within the page leads to. A link in a chart has no `hash` property.
 * @param {Element} link
 */
export function targetOf(link) {
  return link.getAttribute("href")?.slice(1) ?? "";
}

/** @param {ParentNode} root */
export function targetsIn(root) {
  return all(root, "a[href^='#']").map(targetOf);
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {Partial<HTMLElementTagNameMap[Tag]>} properties @param {(Node | string)[]} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function make(tag, properties = {}, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}

/** @param {string} tag @param {Record<string, string | number>} attributes @param {(Node | string)[]} children */
export function makeShape(tag, attributes, ...children) {
  const shape = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) shape.setAttribute(name, String(value));
  shape.append(...children);
  return shape;
}

/** @template {HTMLElement} T @param {T} element @param {Record<string, string>} data */
export function withData(element, data) {
  Object.assign(element.dataset, data);
  return element;
}

/** @param {string} label @param {() => void} onclick */
export function makeButton(label, onclick, className = "") {
  return make("button", { type: "button", className, onclick }, label);
}
