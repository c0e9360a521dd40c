// The fields for the times of a row of a table. Each time that its subject was out has a start and an end.
import { make } from "../dom.js";
import { describeLength, periodOf } from "../editor/tables.js";
import { isSame } from "../logic/edits.js";
import { NO_PERIOD, joinPeriod, refusePeriod, splitPeriod } from "../logic/periods.js";
import { textOf } from "../page/items.js";
import { TimeField, checkbox, labeled, shortField, typedText } from "./fields.js";

/** @import { Stretch } from "../logic/periods.js" */
/** @import { Clock } from "../logic/times.js" */

/** @param {Clock} clock @param {Stretch} stretch @param {number} position @param {Stretch[]} stretches */
function stretchFields(clock, [from, until], position, stretches) {
  const [start, end] = [new TimeField(clock, "From", from), new TimeField(clock, "Until", until)];
  const counted = checkbox(`Count period ${position + 1} of ${stretches.length}`, true);
  const times = make("div", {}, start.element, end.element);
  counted.element.hidden = stretches.length === 1;
  end.follow(start);
  const element = make("div", { className: "period" }, counted.element, times);
  return { start, end, times, counted: counted.field, element };
}

/**
 * @param {Clock} clock @param {HTMLElement | null} row As it is shown.
 * @param {HTMLElement | null} original The same row as it was delivered.
 */
export function periodFields(clock, row, original) {
  const before = row ? periodOf(row) : NO_PERIOD;
  const parts = splitPeriod(before).map((...values) => stretchFields(clock, ...values));
  const ongoing = checkbox("Still ongoing", before.isOngoing);
  const duration = shortField(row ? textOf(row, "Duration") : "");
  const logged = duration.value;
  const element = make("div", {}, ...parts.map(part => part.element), ongoing.element);
  const kept = () => parts.filter(part => part.counted.checked);
  const read = () => joinPeriod(kept().map(({ start, end }) => [start.value, end.value]), ongoing.field.checked);
  const shownTimes = () => kept().flatMap(({ start, end }) => [start, end]).filter(time => !time.element.hidden);
  const findTimeProblem = () => {
    const times = shownTimes();
    const typo = times.map(time => time.problem).find(Boolean);
    const hasGap = times.slice(1, ongoing.field.checked ? undefined : -1).some(time => time.value === null);
    return typo ?? (hasGap ? "Only the first start and the last end can be blank." : refusePeriod(read()));
  };
  const check = () => (isSame(read(), before) && !shownTimes().some(time => time.problem) ? "" : findTimeProblem());
  const computed = () => (isSame(read(), before) ? logged : describeLength(original, read()));
  const arrange = () => {
    for (const part of parts) {
      part.times.hidden = !part.counted.checked;
      part.counted.disabled = part.counted.checked && kept().length === 1;
      part.end.element.hidden = ongoing.field.checked && part === kept().at(-1);
    }
    // The table and the chart must agree, so a duration is typed only if the times give none.
    duration.readOnly = shownTimes().every(time => time.value !== null);
  };
  element.addEventListener("input", () => {
    arrange();
    duration.value = check() ? "" : computed();
  });
  arrange();
  return {
    element,
    duration: labeled("Duration", duration),
    read,
    check,
    typedDuration: () => (typedText(duration) === computed() ? null : typedText(duration)),
  };
}
