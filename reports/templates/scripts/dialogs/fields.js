// The fields of the dialogs. They hold plain text, so no markup can get into the page.
import { make } from "../dom.js";
import { findTimes, isInFuture, readWall, zoneAt } from "../logic/times.js";
import { oneLine } from "../logic/words.js";

/** @import { Clock } from "../logic/times.js" */

/** @typedef {HTMLInputElement | HTMLTextAreaElement} TextField */

const TIME = /^([01]?\d|2[0-3]):[0-5]\d(:[0-5]\d)?$/;
// These characters could reverse or hide the text around them.
const CONTROLS = /[^\P{Cc}\n\t]|[\u202a-\u202e\u2066-\u2069]/gu;

/** @param {string} label @param {HTMLElement} field */
export function labeled(label, field, className = "") {
  return make("label", { className }, label, field);
}

/**
 * Returns a field for a sentence, in which Enter confirms the dialog.
 * @param {string} value
 */
export function sentenceField(value, required = false) {
  return make("textarea", { value, rows: 3, required });
}

/**
 * Returns a field for several lines.
 * @param {string} value
 */
export function linesField(value) {
  return make("textarea", { value, rows: 3, className: "multiline" });
}

/** @param {string} value */
export function shortField(value, required = false) {
  return make("input", { value, required, autocomplete: "off" });
}

/** @param {string[][]} choices Each has its value and its label. */
export function selectField(choices, chosen = "") {
  return make("select", {}, ...choices.map(([value, label]) => new Option(label, value, false, value === chosen)));
}

/** @param {string} label @param {boolean} checked */
export function checkbox(label, checked, value = "") {
  const field = make("input", { type: "checkbox", value, checked });
  return { field, element: make("label", { className: "choice" }, field, label) };
}

/** @param {string} text */
export function hint(text) {
  return make("p", { className: "hint" }, text);
}

/** @param {TextField} field */
export function typedText(field) {
  const text = field.value.replace(CONTROLS, "").trim();
  return field.matches(".multiline") ? text : oneLine(text);
}

// A time of day with its date.
export class TimeField {
  #clock;
  /** @type {number | null} */
  #initial = null;

  /** @param {Clock} clock @param {string} label @param {number | null} time */
  constructor(clock, label, time, required = false) {
    this.#clock = clock;
    this.time = shortField("", required);
    this.time.placeholder = "HH:MM";
    this.date = make("input", { type: "date", min: "1970-01-01", max: "9999-12-31" });
    this.value = time;
    const zone = zoneAt(clock, time ?? clock.day).name;
    const fields = [labeled(`${label} (${zone})`, this.time, "short"), labeled("Date", this.date, "short")];
    this.element = make("div", {}, ...fields);
  }

  set value(time) {
    const wall = readWall(this.#clock, time ?? this.#clock.day);
    this.#initial = time;
    this.time.value = time === null ? "" : wall.time.replace(/:00$/, "");
    this.date.value = wall.date;
  }

  /** @returns {number | null} */
  get value() {
    const time = typedText(this.time);
    if (!TIME.test(time) || !this.date.value || !this.date.validity.valid) return null;
    const times = findTimes(this.#clock, this.date.value, time);
    // In the hour that is repeated, a logged time stays the one that it was.
    return times.find(each => each === this.#initial) ?? times.at(0) ?? null;
  }

  // Returns why what was typed is no time, or nothing.
  get problem() {
    const time = typedText(this.time);
    if (!time) return "";
    if (this.value !== null) {
      const isImpossible = this.value !== this.#initial && isInFuture(this.#clock, this.value, Date.now() / 1000);
      return isImpossible ? `${this.date.value} is in the future. Check the date.` : "";
    }
    if (!TIME.test(time)) return `“${time}” is no time. Enter one such as 14:05 or 14:05:30.`;
    return this.date.value && this.date.validity.valid ? `The clocks skipped ${time} on that day.` : "Enter a date.";
  }

  /**
   * Makes this the end of a period, which stays on the day of its start until it gets another.
   * @param {TimeField} start
   */
  follow(start) {
    if (this.#initial === null) this.date.value = start.date.value;
    let day = start.date.value;
    start.date.addEventListener("input", () => {
      if (!start.date.value) return;
      if (this.date.value === day) this.date.value = start.date.value;
      day = start.date.value;
    });
  }
}
