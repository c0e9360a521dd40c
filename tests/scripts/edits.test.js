import assert from "node:assert/strict";
import { test } from "node:test";
import { EditHistory, addItem, noEdits, setText } from "../../reports/templates/scripts/logic/edits.js";

function editedHistory() {
  const history = new EditHistory("first");
  history.edit(edits => setText(edits, "s1", "New words."));
  return history;
}

test("an edit that changes nothing is no step, and leaves nothing to save", () => {
  const history = new EditHistory("first");
  history.choose("second");
  history.edit(() => undefined);
  assert.deepEqual([history.outage, history.canUndo, history.isUnsaved], ["second", false, false]);
});

test("edits are unsaved until their own outage is saved, and again after an Undo", () => {
  const history = editedHistory();
  history.choose("second");
  history.markSaved();
  assert.ok(history.isUnsaved);
  history.choose("first");
  history.edit(edits => setText(edits, "s2", "More words."));
  history.markSaved();
  assert.ok(!history.isUnsaved);
  history.undo();
  assert.ok(history.isUnsaved);
  assert.deepEqual(history.edits.texts, { s1: { Text: "New words." } });
});

test("Redo brings back each undone edit, until another edit is made", () => {
  const history = editedHistory();
  history.edit(edits => setText(edits, "s2", "More words."));
  for (const step of ["undo", "undo", "undo", "redo", "redo", "redo"]) history[step]();
  assert.deepEqual([Object.keys(history.edits.texts), history.canRedo], [["s1", "s2"], false]);
  history.undo();
  history.edit(() => undefined);
  assert.ok(history.canRedo);
  history.edit(edits => setText(edits, "s3", "Other words."));
  assert.ok(!history.canRedo);
});

test("the ticket and the note follow to another outage, and the other edits wait", () => {
  const history = editedHistory();
  history.edit(edits => setText(edits, "note", "Call the customer."));
  history.choose("second");
  assert.deepEqual(history.edits.texts, { note: { Text: "Call the customer." } });
  history.choose("first");
  assert.deepEqual(Object.keys(history.edits.texts), ["s1", "note"]);
});

test("a note that has moved on leaves nothing unsaved behind", () => {
  const history = new EditHistory("first");
  history.edit(edits => setText(edits, "ticket", "4711"));
  history.choose("second");
  assert.ok(history.isUnsaved);
  history.markSaved();
  assert.ok(!history.isUnsaved);
});

test("items that are added at once have different keys", () => {
  const edits = noEdits();
  assert.notEqual(addItem(edits, { kind: "event" }), addItem(edits, { kind: "event" }));
});
