// The edits as data, with their history. All keys are those of items.
const noEdits = () => ({
  // The new text of an item, by the name of its words.
  texts: {},
  // What was added to a warning.
  comments: {},
  // False for a removed item, and true for an included row.
  shown: {},
  // The label of a row, or "" for none.
  marks: {},
  // The time of an added row.
  times: {},
  // { name, at }
  status: null,
  // When the outage began that the administrator stated.
  outageStart: null,
  // Whether the page is about an outage that the administrator stated.
  isOwnOutage: false,
});

const session = {
  states: [{ outage: LEADING, editsByOutage: {} }],
  get state() { return this.states.at(-1); },
  get outage() { return this.state.outage; },
  get edits() { return this.state.editsByOutage[this.outage] ?? noEdits(); },
  get isChanged() { return hasEdits(this.edits); },
  choose(outage) {
    if (outage !== this.outage) this.states.push({ ...this.state, outage });
  },
  // Opening the editor on another page is no step that Undo could take back.
  begin(outage) {
    if (this.states.length === 1) this.state.outage = outage;
    else this.choose(outage);
  },
  // `change` modifies a copy of the edits. Whatever it does is one step for Undo.
  edit(change) {
    const edits = structuredClone(this.edits);
    change(edits);
    if (JSON.stringify(edits) === JSON.stringify(this.edits)) return;
    this.states.push({ ...this.state, editsByOutage: { ...this.state.editsByOutage, [this.outage]: edits } });
  },
  undo() {
    if (this.states.length > 1) this.states.pop();
  },
};

const hasEdits = edits => JSON.stringify(edits) !== JSON.stringify(noEdits());
const setText = (edits, key, text, name = "Text") => { edits.texts[key] = { ...edits.texts[key], [name]: text }; };

// Nothing that was typed for an item outlasts it.
const removeItem = (edits, key) => {
  for (const values of [edits.texts, edits.marks, edits.times]) delete values[key];
  edits.shown[key] = false;
};
