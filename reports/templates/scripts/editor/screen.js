// Shows a drawn page in place of the current one, and leaves the reader's place and settings as they were.
import { all, allOf, find, one } from "../dom.js";
import { storyIn, titleOf } from "../page/items.js";
import { SETTINGS } from "../page/source.js";

const [REPORT_STYLE] = document.styleSheets;

/**
 * Unlike a second style element, such a sheet needs no further entry in the Content-Security-Policy.
 * @param {string} version That which is being edited, or "".
 */
export function useStyle(version) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync((version === "brief" ? SETTINGS.frame.split(/<\/?style>/)[1] : "") + SETTINGS.style);
  document.adoptedStyleSheets = version ? [sheet] : [];
  REPORT_STYLE.disabled = version === "brief";
}

/**
 * The bar grows with its notices, and must not cover the control that has the focus.
 * @param {HTMLElement} bar
 */
export function scrollBelow(bar) {
  const measure = () => document.documentElement.style.setProperty("--bar-height", `${bar.offsetHeight}px`);
  new ResizeObserver(measure).observe(bar);
}

/** @param {HTMLElement} before @param {HTMLElement} page */
function keepFolds(before, page) {
  /** @param {HTMLDetailsElement} fold */
  const nameOf = fold => fold.id || fold.dataset.repair || find(fold, "[data-count]")?.dataset.count;
  const open = allOf(before, "[open]", HTMLDetailsElement).flatMap(fold => nameOf(fold) ?? []);
  for (const fold of allOf(page, "details", HTMLDetailsElement)) fold.open = open.includes(nameOf(fold) ?? "");
}

/** @param {HTMLElement} before @param {HTMLElement} page */
function keepFilters(before, page) {
  const selects = allOf(page, ".filters select", HTMLSelectElement);
  allOf(before, ".filters select", HTMLSelectElement).slice(0, selects.length).forEach(({ value }, position) => {
    const field = selects[position];
    if ([...field.options].some(option => option.value === value)) field.value = value;
  });
  const inputs = allOf(page, ".controls input", HTMLInputElement);
  allOf(before, ".controls input", HTMLInputElement).slice(0, inputs.length).forEach((earlier, position) => {
    const field = inputs[position];
    if (field.type === "search" && earlier.type === "search") field.value = earlier.value;
    else if (field.value === earlier.value) field.checked = earlier.checked;
  });
  for (const fields of all(page, ".filters, .controls")) fields.dispatchEvent(new Event("input"));
}

/**
 * A printout has the title in its page header, and that of the report can name an account.
 * @param {HTMLElement} page
 */
export function replacePage(page) {
  const before = one(document, "main");
  before.replaceWith(page);
  document.title = titleOf(page);
  return before;
}

/** @param {HTMLElement} before @param {HTMLElement} page */
export function keepSettings(before, page) {
  if (storyIn(before).dataset.story !== storyIn(page).dataset.story) return;
  keepFolds(before.matches(".editing") ? before : storyIn(before), page);
  keepFilters(storyIn(before), storyIn(page));
}

function visibleControls() {
  return all(document, "main .control").filter(control => control.checkVisibility());
}

/**
 * Returns what puts the focus on the same control after the page was drawn again, or on the one in its place.
 * @param {HTMLElement} control
 */
export function rememberControl(control) {
  const { top } = control.getBoundingClientRect();
  const position = visibleControls().indexOf(control);
  const { for: key, do: task } = control.dataset;
  return () => {
    const controls = visibleControls();
    const same = controls.find(({ dataset }) => dataset.for === key && dataset.do === task);
    // An included row has added a control to the list above, and the next row of the fold has taken its place.
    const shift = Number(task === "include");
    const next = same ?? controls.at(position + shift) ?? controls.at(-1);
    scrollBy(0, (next?.getBoundingClientRect().top ?? top) - top);
    next?.focus();
  };
}
