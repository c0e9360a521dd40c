// Filters the merged logs and shows the row that a link leads to.
import { all, allOf, closest, one, oneOf } from "../dom.js";
import { countWords, hasAllWords } from "../logic/words.js";

class Pane {
  /** @type {HTMLElement | null} */
  #selected = null;

  /** @param {HTMLElement} element */
  constructor(element) {
    this.element = element;
    this.box = one(element, ".lines");
    this.rows = all(element, "tr[data-l]");
    this.files = all(element, ".files samp").map(file => file.textContent);
    this.search = oneOf(element, "[type=search]", HTMLInputElement);
    this.routine = allOf(element, ".routine", HTMLInputElement).at(0);
    this.switches = new Map(allOf(element, ".node", HTMLInputElement).map(input => [input.value, input]));
  }

  update() {
    for (const row of this.rows) {
      row.hidden = this.#switchOf(row)?.checked === false || !this.#hasText(row) || this.#isFolded(row);
    }
    const shown = this.rows.filter(row => !row.hidden).length.toLocaleString("en-US");
    const count = `Showing ${shown} of ${countWords(this.rows.length, "line")}.`;
    one(this.element, ".shown").textContent = `${count} ${this.#describeSelection()}`;
  }

  /** @param {HTMLElement} row */
  select(row) {
    this.#selected?.classList.remove("here");
    this.#selected = row;
    row.classList.add("here");
    this.update();
  }

  /**
   * Only the filters that hide the row are reset.
   * @param {HTMLElement} row
   */
  reveal(row) {
    if (!this.#hasText(row)) this.search.value = "";
    const nodeSwitch = this.#switchOf(row);
    if (nodeSwitch) nodeSwitch.checked = true;
    if (this.routine && this.#isFolded(row)) this.routine.checked = true;
    this.select(row);
    this.element.scrollIntoView({ block: "start" });
    this.keepPosition();
    row.tabIndex = -1;
    row.focus({ preventScroll: true });
  }

  keepPosition() {
    const focus = document.getElementById(this.element.dataset.focus ?? "");
    const row = [this.#selected, focus].find(candidate => candidate && !candidate.hidden);
    if (!row) return;
    const { box } = this;
    box.scrollTop += row.getBoundingClientRect().top - box.getBoundingClientRect().top - box.clientHeight / 4;
  }

  /** @param {HTMLElement} row */
  #switchOf(row) {
    return this.switches.get(row.children[1].textContent);
  }

  /**
   * Whoever searches wants every match, so a text in the filter also shows routine lines.
   * @param {HTMLElement} row
   */
  #isFolded(row) {
    return this.routine?.checked === false && row.classList.contains("r") && !this.search.value.trim();
  }

  /** @param {HTMLElement} row */
  #hasText(row) {
    const wanted = this.search.value;
    return !wanted || hasAllWords([...row.children].map(cell => cell.textContent).join(" "), wanted);
  }

  #describeSelection() {
    const row = this.#selected;
    if (!row || row.hidden) return "Select a line to see its file.";
    const [file, line] = (row.dataset.l ?? "").split(":");
    return `Selected: ${this.files[Number(file)]}, line ${line}.`;
  }
}

/**
 * A pane in a closed fold or on another page has no height yet, so it is scrolled when it first appears.
 * @param {Pane} pane
 */
function scrollOnceVisible(pane) {
  const observer = new IntersectionObserver(entries => {
    if (!entries.some(entry => entry.isIntersecting)) return;
    observer.disconnect();
    if (pane.box.scrollTop === 0) pane.keepPosition();
  });
  observer.observe(pane.box);
}

/** @param {HTMLElement} element */
export function setUpPane(element) {
  const pane = new Pane(element);
  const controls = one(element, ".controls");
  element.addEventListener("reveal", event => {
    const row = closest(event.target, "tr[data-l]");
    if (!row) return;
    event.preventDefault();
    pane.reveal(row);
  });
  controls.addEventListener("input", () => {
    pane.update();
    pane.keepPosition();
  });
  for (const button of allOf(controls, "button", HTMLButtonElement)) {
    button.addEventListener("click", () => pane.box.scrollBy(0, Number(button.value) * pane.box.clientHeight * 0.8));
  }
  pane.box.addEventListener("click", event => {
    const row = closest(event.target, "tr[data-l]");
    if (row) pane.select(row);
  });
  // A browser that restores the switches after a reload sends no input event.
  addEventListener("pageshow", () => pane.update());

  element.classList.add("live");
  controls.hidden = false;
  pane.update();
  if (element.closest("details, [hidden]")) scrollOnceVisible(pane);
  else pane.keepPosition();
}
