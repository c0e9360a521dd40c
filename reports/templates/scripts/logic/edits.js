// The edits as data, with their history. A page is drawn from its story and these, and a saved file has none of them.

/** @import { Period, Status } from "./periods.js" */

/**
 * An item that the administrator has added. A step follows the item `after`, and a row is `about` a subject.
 * @typedef {{ kind: "event" | "impact" | "downtime" | "step" | "followUp", after?: string, about?: string }} Addition
 */

/**
 * Each table is keyed by item.
 * @typedef {object} Edits
 * @property {Record<string, Addition>} added
 * @property {Record<string, Record<string, string>>} texts The new text, by the name of its words.
 * @property {Record<string, string>} comments What was added to a warning.
 * @property {Record<string, boolean>} shown False for a removed item, and true for a restored one.
 * @property {Record<string, boolean>} listed Whether a row is in the list instead of the other activity.
 * @property {Record<string, string>} marks The label of a row, or "" for none.
 * @property {Record<string, number>} times The time of a row of the list.
 * @property {Record<string, Period>} periods The period of a row of a table.
 * @property {Status | null} status
 */

// The row of the outage that the administrator has stated.
export const OWN_ROW = "own-outage";
// These belong to the ticket, and so to whichever outage is chosen.
const OF_TICKET = ["ticket", "note"];

/** @returns {Edits} */
export function noEdits() {
  return { added: {}, texts: {}, comments: {}, shown: {}, listed: {}, marks: {}, times: {}, periods: {}, status: null };
}

/** @param {unknown} first @param {unknown} second */
export function isSame(first, second) {
  return JSON.stringify(first) === JSON.stringify(second);
}

/** @param {Edits} edits */
export function hasEdits(edits) {
  return !isSame(edits, noEdits());
}

/** @param {Edits} edits @param {string} key @param {string} text */
export function setText(edits, key, text, name = "Text") {
  edits.texts[key] = { ...edits.texts[key], [name]: text };
}

/** @param {Edits} edits @param {string[]} keys @param {boolean} isShown */
export function setShown(edits, keys, isShown) {
  for (const key of keys) edits.shown[key] = isShown;
}

/**
 * Returns the key of the new item. It differs from those that a saved file already has.
 * @param {Edits} edits @param {Addition} addition
 */
export function addItem(edits, addition) {
  const key = `added-${Date.now()}-${Object.keys(edits.added).length}`;
  edits.added[key] = addition;
  return key;
}

export class EditHistory {
  /** @type {{ outage: string, edits: Record<string, Edits> }[]} */
  #states;
  /** @type {{ outage: string, edits: Record<string, Edits> }[]} */
  #undone = [];
  /** @type {Map<string, Edits>} */
  #saved = new Map();

  /** @param {string} outage */
  constructor(outage) {
    this.#states = [{ outage, edits: {} }];
  }

  get #state() {
    return this.#states[this.#states.length - 1];
  }

  get outage() {
    return this.#state.outage;
  }

  get edits() {
    return this.#state.edits[this.outage] ?? noEdits();
  }

  // The edits of this outage at each step so far, from none to the current ones.
  get steps() {
    return this.#states.map(state => state.edits[this.outage] ?? noEdits());
  }

  get canUndo() {
    return this.#states.length > 1;
  }

  get canRedo() {
    return this.#undone.length > 0;
  }

  // Each outage has its own edits, and a saved report has only one outage.
  get isUnsaved() {
    const all = Object.entries(this.#state.edits);
    return all.some(([outage, edits]) => hasEdits(edits) && !isSame(edits, this.#saved.get(outage)));
  }

  markSaved() {
    this.#saved.set(this.outage, this.edits);
  }

  /** @param {string} outage */
  choose(outage) {
    if (outage === this.outage) return;
    // Before the first edit, there is nothing that Undo could take back.
    if (!this.canUndo) {
      this.#state.outage = outage;
      return;
    }
    const left = structuredClone(this.edits);
    const chosen = structuredClone(this.#state.edits[outage] ?? noEdits());
    const saved = structuredClone(this.#saved.get(this.outage));
    for (const key of OF_TICKET.filter(each => each in left.texts)) {
      chosen.texts[key] = left.texts[key];
      delete left.texts[key];
      delete saved?.texts[key];
    }
    if (saved) this.#saved.set(this.outage, saved);
    this.#states.push({ outage, edits: { ...this.#state.edits, [this.outage]: left, [outage]: chosen } });
  }

  /**
   * Whatever `change` does to a copy of the edits is one step for Undo.
   * @param {(edits: Edits) => void} change
   */
  edit(change) {
    const edits = structuredClone(this.edits);
    change(edits);
    if (isSame(edits, this.edits)) return;
    this.#undone = [];
    this.#states.push({ outage: this.outage, edits: { ...this.#state.edits, [this.outage]: edits } });
  }

  undo() {
    if (this.canUndo) this.#undone.push(...this.#states.splice(-1));
  }

  redo() {
    this.#states.push(...this.#undone.splice(-1));
  }
}
