// A chart must not show what the table or the list no longer says.
import { all, find, lineOf, make, makeShape, one, removeAll, withData } from "../dom.js";
import { OWN_ROW } from "../logic/edits.js";
import { spansOf } from "../logic/periods.js";
import { findTicks, positionIn, spreadMarks, windowAround } from "../logic/scale.js";
import { MINUTE, writeTime } from "../logic/times.js";
import { wrapText } from "../logic/words.js";
import { findItem, keyOf, textOf, timeIn } from "../page/items.js";
import { inBothZones } from "./marks.js";
import { markOf } from "./rows.js";
import { IMPACT_ROWS, periodOf } from "./tables.js";

/** @import { Span } from "../logic/periods.js" */
/** @import { Clock } from "../logic/times.js" */

const LINE_HEIGHT = 15;
const CHARACTER_WIDTH = 7;
const THINNEST_BAR = 0.6;
const LEAST_REACH = 10 * MINUTE;

/** @param {Element} shape @param {number} distance */
function moveUp(shape, distance) {
  const path = shape.getAttribute("d");
  if (path) shape.setAttribute("d", path.replace(/^(M\S+) (\S+)/, (_, x, y) => `${x} ${Number(y) - distance}`));
  else shape.setAttribute("y", `${Number(shape.getAttribute("y")) - distance}`);
}

/**
 * A label is drawn as its line, its time and the lines of its text. One that needs more lines grows upward.
 * @param {HTMLElement} chart @param {HTMLElement} label
 */
function rewriteLabel(chart, label) {
  const [line, time, ...before] = all(chart, `[data-of="${keyOf(label)}"]`);
  const texts = wrapText(lineOf(label), Math.floor(Number(line.dataset.room) / CHARACTER_WIDTH));
  const [x, y] = [before[0].getAttribute("x") ?? 0, Number(before[0].getAttribute("y"))];
  const place = (/** @type {number} */ number) => ({ x, "y": y + number * LINE_HEIGHT, "data-of": keyOf(label) });
  const lines = texts.map((text, number) => makeShape("text", place(number), text));
  time.after(...lines);
  for (const shape of before) shape.remove();
  const growth = Math.max(0, texts.length - before.length) * LINE_HEIGHT;
  // On a phone, the labels are a list, and those above it move too.
  const shapes = all(chart, "[data-of^=label]");
  const above = chart.matches(".phone") ? shapes.slice(0, shapes.indexOf(line)) : [];
  for (const shape of [...above, line, time, ...lines]) moveUp(shape, growth);
}

/** @param {HTMLElement} chart */
function fitLabels(chart) {
  const [, top, width, height] = (chart.getAttribute("viewBox") ?? "").split(" ").map(Number);
  const tops = all(chart, "text[data-of^=label]").map(text => Number(text.getAttribute("y")) - LINE_HEIGHT);
  const highest = Math.min(...tops, Number(find(chart, ".grid")?.getAttribute("y1") ?? 0));
  chart.setAttribute("viewBox", `0 ${highest} ${width} ${top + height - highest}`);
}

/** @param {HTMLElement} page @param {Set<string>} changed The keys of the reworded and the withdrawn items. */
export function followLabels(page, changed) {
  for (const chart of all(page, "svg:has([data-of^=label])")) {
    const keys = new Set(all(chart, "[data-of^=label]").map(shape => shape.dataset.of ?? ""));
    for (const key of keys.intersection(changed)) {
      const label = findItem(page, key);
      if (label) rewriteLabel(chart, label);
      else removeAll(chart, `[data-of="${key}"]`);
    }
    if (!keys.isDisjointFrom(changed)) fitLabels(chart);
  }
}

/**
 * Removes the marks of the steps that have left the list, and numbers the others again.
 * @param {HTMLElement} page
 */
export function followSteps(page) {
  if (!findItem(page, "chart")) removeAll(page, ".sequence .number");
  const numbers = all(page, ".sequence .number");
  const steps = numbers.map(number => number.dataset.step);
  for (const shape of all(page, "[data-of^=step]")) if (!steps.includes(shape.dataset.of)) shape.remove();
  for (const symbol of all(page, ".legend [class*=act-]")) {
    const result = [...symbol.classList].find(name => name.startsWith("act-"));
    if (!find(page, `.${result}[data-of^=step]`)) symbol.closest(".legend > *")?.remove();
  }
  numbers.forEach((number, position) => {
    const step = `[data-of=${number.dataset.step}]`;
    for (const each of [number, ...all(page, `text${step}, ${step} text`)]) each.textContent = `${position + 1}`;
  });
}

/** @param {string} name @param {number} height @param {number[]} grid @param {Element[]} shapes */
function makeLane(name, height, grid, shapes) {
  const lines = grid.map(x => makeShape("line", { x1: `${x}%`, x2: `${x}%`, y2: "100%" }));
  return [make("span", {}, name), makeShape("svg", { height }, ...lines, ...shapes)];
}

/** @param {HTMLElement} row @param {Span[]} spans @param {Span} window */
function makeBars(row, spans, window) {
  return spans.map(([from, until]) => {
    const x = positionIn(window, from);
    const width = Math.max(positionIn(window, until) - x, THINNEST_BAR).toFixed(1);
    return makeShape("rect", { class: row.dataset.tone ?? "down", x: `${x}%`, y: 4, width: `${width}%`, height: 14 });
  });
}

/**
 * Numbers these rows of the list, and returns their marks.
 * @param {HTMLElement[]} rows @param {Span} window
 */
function makeMarks(rows, window) {
  const times = rows.map(row => positionIn(window, timeIn(row) ?? 0));
  return spreadMarks(times).map((x, position) => {
    const [number, step] = [`${position + 1}`, `step${position + 1}`];
    rows[position].append(" ", withData(make("span", { className: "number" }, number), { step }));
    const line = makeShape("line", { x1: `${times[position]}%`, x2: `${x}%`, y2: 14 });
    const circle = makeShape("circle", { cx: `${x}%`, cy: 22, r: 8 });
    return makeShape("g", { "data-of": step }, line, circle, makeShape("text", { x: `${x}%`, y: 26 }, number));
  });
}

/**
 * Returns the listed rows that get a mark. A row of another hour would shrink the bars to nothing.
 * @param {HTMLElement} page @param {number[]} edges
 */
function chooseMarkedRows(page, edges) {
  const [first, last] = [Math.min(...edges), Math.max(...edges)];
  const reach = Math.max(last - first, LEAST_REACH);
  const marksAll = findItem(page, OWN_ROW) !== null;
  const rows = all(page, ".sequence li").filter(row => marksAll || markOf(row) || find(row, ".number"));
  return rows.filter(row => first - reach <= (timeIn(row) ?? 0) && (timeIn(row) ?? 0) <= last + reach);
}

/**
 * Returns a chart of the Impact table as it is now, or nothing if no row has a start and an end.
 * @param {HTMLElement} page @param {Clock} clock @param {number | null} endOfLogs
 */
export function drawBars(page, clock, endOfLogs) {
  const lanes = all(page, IMPACT_ROWS).map(row => ({ row, spans: spansOf(periodOf(row), endOfLogs) }));
  const edges = lanes.flatMap(lane => lane.spans.flat());
  const marked = chooseMarkedRows(page, edges);
  removeAll(page, ".sequence .number");
  if (!edges.length) return null;
  const window = windowAround([...edges, ...marked.map(row => timeIn(row) ?? 0)]);
  const ticks = findTicks(clock, window);
  const grid = ticks.map(time => positionIn(window, time));
  const chart = make("div", { className: "bars", role: "img", ariaLabel: "The rows of the Impact table over time" });
  for (const [name, own] of Map.groupBy(lanes.filter(lane => lane.spans.length), ({ row }) => textOf(row, "What"))) {
    chart.append(...makeLane(name, 22, grid, own.flatMap(({ row, spans }) => makeBars(row, spans, window))));
  }
  if (marked.length) chart.append(...makeLane("Events", 34, grid, makeMarks(marked, window)));
  const labels = ticks.map((time, at) => {
    return inBothZones(clock, each => writeTime(each, time), makeShape("text", { x: `${grid[at]}%`, y: 14 }));
  });
  chart.append(...makeLane("", 18, [], labels));
  return chart;
}

/**
 * The report has its chart before the other activity, and the brief below its table.
 * @param {HTMLElement} page @param {HTMLElement} bars
 */
export function placeBars(page, bars) {
  const activity = find(page, ".activity");
  const frame = make(activity ? "section" : "div", { className: "draw" }, bars);
  if (activity) {
    frame.prepend(make("h2", {}, "Timeline"));
    activity.before(frame);
  } else one(page, ".impact table").after(frame);
  return withData(frame, { key: "bars" });
}
