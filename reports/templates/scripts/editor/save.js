// Writes the saved file. It is made from the source and the edits, and never from the live page.
import { all, clone, make, one, removeAll, withData } from "../dom.js";
import { readWall } from "../logic/times.js";
import { itemOf, textOf, titleOf } from "../page/items.js";
import { SETTINGS, SOURCE } from "../page/source.js";
import { clockOf } from "./marks.js";

/** @import { Drawn, Version } from "./compose.js" */

/** @param {HTMLElement} page */
function makeHead(page) {
  return [make("meta", { name: "pveforensics-format", content: SETTINGS.format }), make("title", {}, titleOf(page))];
}

/** @param {HTMLElement} brief */
function writeBrief(brief) {
  removeAll(brief, "[hidden]");
  // Only the editor needs these marks, and they name subjects.
  for (const element of all(brief, "[data-about]")) delete element.dataset.about;
  const [start, middle, end] = SETTINGS.frame.split(/<title><\/title>|<main><\/main>/);
  const head = makeHead(brief).map(element => element.outerHTML).join("\n");
  return `${start}${head}${middle}${brief.outerHTML}${end}\n`;
}

/**
 * Returns the settings without the names that the page no longer has.
 * @param {HTMLElement} report
 */
function selectSettings(report) {
  const text = report.textContent.toLowerCase();
  const standIns = Object.entries(SETTINGS.standIns).filter(([name]) => text.includes(name));
  const subjects = Object.entries(SETTINGS.subjects).filter(([, label]) => text.includes(label.toLowerCase()));
  return { ...SETTINGS, standIns: Object.fromEntries(standIns), subjects: Object.fromEntries(subjects) };
}

/**
 * The script and the style sheet stay as they are, so their hashes in the Content-Security-Policy still hold.
 * @param {HTMLElement} report @param {HTMLElement} brief
 */
function writeReport(report, brief) {
  const file = clone(SOURCE);
  removeAll(file, "meta[name^=pveforensics-], template[data-brief]");
  one(file, "head > title").replaceWith(...makeHead(report));
  one(file, "main").replaceWith(report);
  const draft = withData(make("template"), { brief: one(report, "[data-story]").dataset.story ?? "" });
  draft.content.append(...brief.childNodes);
  withData(one(file, "#editor"), { settings: JSON.stringify(selectSettings(report)) }).after(draft);
  return `<!doctype html>\n${file.outerHTML}\n`;
}

/** @param {Record<Version, Drawn>} drawn These are used up. @param {Version} version */
export function saveFile({ report, brief }, version) {
  const clock = clockOf(one(report.page, "[data-story]"));
  const ticket = textOf(itemOf((version === "brief" ? brief : report).page, "ticket")).match(/[\w-]+/g);
  const origin = SETTINGS.origin.match(/[\w-]+/g) ?? [];
  const name = [...origin, "incident", version, ...ticket ?? [readWall(clock, clock.day).date]].join("-");
  const content = version === "brief" ? writeBrief(brief.page) : writeReport(report.page, brief.page);
  const file = new Blob([content], { type: "text/html" });
  make("a", { href: URL.createObjectURL(file), download: `${name}.html` }).click();
}
