// The dialogs that change only words. They show and change those of the report, also while the brief is on the screen.
import { all, lineOf } from "../dom.js";
import { OWN_ROW, addItem, setShown, setText } from "../logic/edits.js";
import { findItem, itemOf, keyOf, nameOf, textOf, wordsOf } from "../page/items.js";
import { checkbox, hint, labeled, linesField, sentenceField, shortField, typedText } from "./fields.js";

/** @import { Edits } from "../logic/edits.js" */
/** @import { Change, Task, View } from "./dialog.js" */
/** @import { TextField } from "./fields.js" */

/** @typedef {{ name: string, label: string, field: TextField }} Input */

/**
 * Only a few items, such as its quoted lines, are in the brief alone.
 * @param {View} view @param {string} key
 */
export function editedItem({ report, page }, key) {
  return findItem(report, key) ?? itemOf(page, key);
}

/**
 * Returns the fields for some words of an item, and what stores those that were changed.
 * @param {Input[]} inputs
 */
export function wordFields(inputs) {
  const before = inputs.map(({ field }) => typedText(field));
  /** @param {Edits} edits @param {string} key */
  const store = (edits, key) => {
    inputs.forEach(({ name, field }, position) => {
      if (typedText(field) !== before[position]) setText(edits, key, typedText(field), name);
    });
  };
  return { elements: inputs.map(({ label, field }) => labeled(label, field)), store };
}

/**
 * Returns the answers that every item has.
 * @param {View} view @param {string} key @returns {Record<string, Change>}
 */
export function commonAnswers({ edits: current }, key) {
  const isReworded = (key in current.texts || key in current.times) && !(key in current.added);
  /** @type {Change} */
  const useOriginal = edits => {
    delete edits.texts[key];
    delete edits.times[key];
  };
  return {
    ...key === "title" ? {} : { Remove: edits => setShown(edits, [key], false) },
    ...isReworded ? { "Use the original": useOriginal } : {},
  };
}

/** @param {View} view @param {string} key */
export function hintOnBrief({ page, report }, key) {
  const [shown, edited] = [findItem(page, key), findItem(report, key)];
  const differs = shown && edited && textOf(shown) !== textOf(edited);
  return differs ? [hint("These are the words of the report. The brief hides accounts and addresses.")] : [];
}

/** @param {View} view @param {string} key @returns {Task} */
export function rewordTask(view, key) {
  const item = editedItem(view, key);
  const inputs = wordsOf(item).map(words => {
    const name = nameOf(words);
    return { name, label: name, field: sentenceField(lineOf(words), true) };
  });
  const { elements, store } = wordFields(inputs);
  const losesLink = item.matches("h1 > :has(.cite)") ? [hint("A reworded headline loses its log link.")] : [];
  const answers = commonAnswers(view, key);
  // The headline of a stated outage has no original.
  if (key === "title" && findItem(view.story, OWN_ROW)) delete answers["Use the original"];
  const fields = [...elements, ...hintOnBrief(view, key), ...losesLink];
  return { title: key === "title" ? "Headline" : "Edit", fields, store: edits => store(edits, key), answers };
}

/** @param {View} view @param {string} key @returns {Task} */
export function commentTask(view, key) {
  const item = editedItem(view, key);
  const field = linesField(all(item, ".comment > span").map(text => text.textContent).join(""));
  const reason = "warning" in item.dataset
    ? "A warning about data cannot be changed or removed."
    : "This keeps later steps safe. It can be changed or removed only once they are removed.";
  return {
    title: "Comment",
    fields: [hint(`${reason} You can add what you found or did.`), labeled("Comment", field)],
    store: edits => Object.assign(edits.comments, { [key]: typedText(field) }),
  };
}

/**
 * Returns the fields for the administrator's own statements, and what stores those that were changed.
 * @param {View} view @param {[string, string, (value: string) => TextField][]} questions Key, label and kind of field.
 */
function statedFields({ report }, questions) {
  const parts = questions.map(([key, label, makeField]) => {
    const field = makeField(wordsOf(itemOf(report, key))[0].textContent);
    return { key, ...wordFields([{ name: "Text", label, field }]) };
  });
  /** @type {Change} */
  const store = edits => parts.forEach(part => part.store(edits, part.key));
  return { elements: parts.flatMap(part => part.elements), store };
}

/** @param {View} view */
export function causeFields(view) {
  return statedFields(view, [["cause", "What caused it?", linesField], ["fix", "What fixed it?", linesField]]);
}

/** @param {View} view @returns {Task} */
export function causeTask(view) {
  const { elements: [cause, fix], store } = causeFields(view);
  const title = itemOf(view.story, "title");
  const label = "Headline, which also gives a reason";
  const headline = wordFields([{ name: "Text", label, field: sentenceField(textOf(title), true) }]);
  const headlineFields = "reason" in title.dataset ? headline.elements : [];
  const [suggested] = all(view.story, ".sequence [data-fix]:has(.what > .mark)");
  const confirmed = checkbox(`The fix is this row: ${suggested ? textOf(suggested) : ""}`, true);
  const note = hint("An answer replaces the one that the logs suggest. A blank field keeps that one.");
  return {
    title: "Cause and fix",
    fields: [note, cause, ...headlineFields, fix, ...suggested ? [confirmed.element] : []],
    store(edits) {
      store(edits);
      if (suggested && !confirmed.field.checked) edits.marks[keyOf(suggested)] = "";
      else if (suggested && edits.texts.fix?.Text) edits.marks[keyOf(suggested)] = "Fix";
      headline.store(edits, "title");
    },
  };
}

/** @param {View} view @returns {Task} */
export function noteTask(view) {
  const stated = statedFields(view, [["ticket", "Ticket number", shortField], ["note", "Note", linesField]]);
  return { title: "Ticket and note", fields: stated.elements, store: stated.store };
}

/** @returns {Task} */
export function followUpTask() {
  const text = wordFields([{ name: "Text", label: "What is left to do", field: sentenceField("", true) }]);
  return {
    title: "Add a follow-up",
    fields: text.elements,
    store: edits => text.store(edits, addItem(edits, { kind: "followUp" })),
  };
}
