// Copies the story that a page shows, as simple HTML and as plain text. Ticket systems take one or the other.
import { all, clone, find, lineOf, make, one, removeAll, targetOf } from "../dom.js";
import { joinWords, oneLine } from "../logic/words.js";
import { copyText } from "./clipboard.js";
import { storyIn } from "./items.js";

const NOT_COPIED = `[hidden], button, .buttons, .offer, .cite, .proof, a.details, .number, .chart, .bars, .draw,
  .lead-up, .activity, [id$=totals]:not([data-copied]), [data-key=logs], #appendix, .announcement`;
const COPIED_TAGS = new Set("H1 H2 H3 P UL OL LI TABLE THEAD TBODY TR TH TD B I CODE PRE".split(" "));
// A ticket has a title of its own.
const LOWER_HEADINGS = new Map([["H1", "h2"], ["H2", "h3"], ["H3", "h4"]]);
const MOST_COPIED_LINES = 4;

/**
 * Returns the best line behind the headline and each marked row, with its node instead of its path.
 * @param {HTMLElement} page
 */
function citedLines(page) {
  const links = all(storyIn(page), "h1 .cite, .sequence li:has(.mark) .cite");
  const lines = links.map(link => clone(one(page, `[id="${targetOf(link)}"] > .best`)));
  for (const line of lines) removeAll(line, "a, .u");
  return [...new Set(lines.map(lineOf))].slice(0, MOST_COPIED_LINES);
}

/** @param {Element} command */
function simplifyCommand(command) {
  const places = all(command, ":scope > span").map(place => make("p", {}, `Run ${place.textContent}:`));
  return [...places, make("pre", {}, one(command, "code").textContent)];
}

/**
 * Returns nodes without attributes, in the few elements that ticket systems keep.
 * @param {Node} node @returns {(Node | string)[]}
 */
function simplify(node) {
  if (!(node instanceof Element)) return [node.textContent ?? ""];
  if (node.matches(".cmd")) return simplifyCommand(node);
  if (node.matches("details:not([data-copied])")) return simplify(one(node, "summary"));
  if (node.matches("p[data-stated] > .words, .comment > span")) {
    return node.textContent.split("\n").flatMap(line => [make("br"), line]).slice(1);
  }
  const children = [...node.childNodes].flatMap(simplify);
  if (node.matches("summary")) return [make("p", {}, ...children)];
  if (node.matches(".mark")) return ["[", make("b", {}, ...children), "]"];
  if (node.matches(".timed")) return [make("ul", {}, ...children)];
  if (node instanceof HTMLOListElement && node.start > 1) return [make("ol", { start: node.start }, ...children)];
  if (!COPIED_TAGS.has(node.tagName)) return children;
  const element = document.createElement(LOWER_HEADINGS.get(node.tagName) ?? node.tagName);
  element.append(...children);
  return [element];
}

/** @param {HTMLElement} copy @param {string[]} lines */
function closeReport(copy, lines) {
  const footer = one(copy, "footer");
  const hasSteps = find(copy, "details.repair, .follow-up a, [data-warning] a") !== null;
  const steps = hasSteps ? "The report has the steps of each repair, with their cautions." : "";
  const note = joinWords(steps, find(footer, ".edit-legend")?.textContent ?? "");
  footer.replaceChildren();
  if (lines.length) footer.append(make("h2", {}, "Evidence"), make("pre", {}, lines.join("\n")));
  if (note) footer.append(make("p", {}, note));
}

/** @param {HTMLElement} page */
function summarize(page) {
  const copy = clone(page);
  removeAll(copy, NOT_COPIED);
  removeAll(copy, ".other-downtime:not(:has(table))");
  const about = one(copy, ".about");
  about.textContent = [...about.children].map(part => `${lineOf(part)}.`).join(" ");
  one(copy, "header").append(about);
  if (find(page, "[data-story]")) closeReport(copy, citedLines(page));
  removeAll(copy, "a[href^='#']");
  return make("div", {}, ...simplify(copy));
}

/** @param {Element} table */
function writeTable(table) {
  const [names, ...rows] = all(table, "tr").map(row => [...row.children].map(lineOf));
  const isImpact = names[1] === "Effect";
  return rows.map(([what, ...cells]) => {
    const named = cells.map((text, column) => text && `${names[column + 1]}: ${text}.`);
    if (isImpact && cells[0]) named[0] = `${cells[0]}.`;
    return `- ${joinWords(`${what}:`, ...named)}`;
  });
}

/** @param {string[]} lines @param {number} width */
function indent(lines, width) {
  return lines.map(line => " ".repeat(width) + line);
}

/**
 * Returns the text of some nodes, with a line for each break that the administrator typed.
 * @param {Node[]} nodes
 */
function writeLines(nodes) {
  const parts = nodes.map(node => (node instanceof HTMLBRElement ? "\n" : node.textContent?.replace(/\s+/g, " ")));
  return parts.join("").split("\n").map(oneLine);
}

/** @param {Element} item @param {string} marker @returns {string[]} */
function writeItem(item, marker) {
  const blocks = all(item, ":scope > :is(p, pre)");
  const own = [...item.childNodes].filter(node => !blocks.some(block => block === node));
  const [opening, ...rest] = [...writeLines(own), ...blocks.flatMap(writeBlock)].filter(Boolean);
  return [marker + opening, ...indent(rest, marker.length)];
}

/** @param {Element} block @returns {string[]} */
function writeBlock(block) {
  const items = [...block.children];
  if (block instanceof HTMLOListElement) return items.flatMap((item, at) => writeItem(item, `${block.start + at}. `));
  if (block.matches("ul")) return items.flatMap(item => writeItem(item, "- "));
  if (block.matches("table")) return writeTable(block);
  if (block.matches("pre")) return indent(block.textContent.split("\n"), 4);
  if (block.matches("h3")) return [lineOf(block).toUpperCase()];
  return writeLines([...block.childNodes]);
}

/**
 * Returns whether the story was copied.
 * @param {HTMLElement} page
 */
export function copyStory(page) {
  const summary = summarize(page);
  const text = [...summary.children].map(block => writeBlock(block).join("\n")).join("\n\n");
  return copyText(`${text}\n`, summary.outerHTML);
}
