// Opens and closes the editor, shows the drawn page with its controls, and runs what they ask for.
import { hasUnfinishedDialog, keepsDialog, openDialog } from "../dialogs/dialog.js";
import { TASKS } from "../dialogs/tasks.js";
import { all, clone, closest, find, make, makeButton, one, oneOf, removeAll, withData } from "../dom.js";
import { EditHistory, OWN_ROW, hasEdits, setShown } from "../logic/edits.js";
import { writeDate } from "../logic/times.js";
import { findItem, hasOutage, itemOf, keyOf, storyIn, textOf } from "../page/items.js";
import { openPage } from "../page/pages.js";
import { LEADING, SETTINGS, SOURCE, STORIES, originalStory } from "../page/source.js";
import { copyStory } from "../page/summary.js";
import { compose } from "./compose.js";
import { addControls } from "./controls.js";
import { clockOf } from "./marks.js";
import { listConflicts, listLosses, listRemainingNames } from "./notices.js";
import { saveFile } from "./save.js";
import { keepSettings, rememberControl, replacePage, scrollBelow, useStyle } from "./screen.js";

/** @import { Change, View } from "../dialogs/dialog.js" */
/** @import { Version } from "./compose.js" */
/** @import { Notice } from "./notices.js" */

class Editor {
  history = new EditHistory(LEADING);
  unedited = one(document, "main");
  toolbar = clone(one(oneOf(document, "#editor", HTMLTemplateElement).content, ".editor"));
  versionField = oneOf(this.toolbar, "[name=version]", HTMLSelectElement);
  outageField = oneOf(this.toolbar, "[name=outage]", HTMLSelectElement);
  /** @type {View | null} */
  view = null;
  /** @type {HTMLElement | null} */
  opener = null;
  /** @type {Set<string>} */
  dismissed = new Set();

  /** @param {(page: HTMLElement) => void} setUpPage */
  constructor(setUpPage) {
    this.setUpPage = setUpPage;
  }

  /** @returns {Version} */
  get version() {
    return this.versionField.value === "brief" ? "brief" : "report";
  }

  /** @param {string} outage @param {string} version */
  open(outage, version) {
    this.history.choose(outage);
    this.versionField.value = version;
    if (!this.view) {
      this.opener = closest(document.activeElement, "*");
      // Times are typed in the local time zone.
      find(document, "#zone.utc")?.click();
      document.body.prepend(this.toolbar);
      // The browser's Back button then closes the editor instead of leaving the page.
      if (history.state !== "editor") {
        history.replaceState("report", "");
        history.pushState("editor", "");
      }
    }
    this.redraw();
    scrollTo(0, 0);
    this.versionField.focus();
  }

  close() {
    removeAll(document, "dialog");
    this.toolbar.remove();
    this.view = null;
    useStyle("");
    this.#showFinished(hasEdits(this.history.edits));
    const opener = this.opener?.checkVisibility() ? this.opener : null;
    (opener ?? one(storyIn(one(document, "main")), "[data-prepare]")).focus();
  }

  redraw() {
    const { outage, edits, steps } = this.history;
    const drawn = this.#compose();
    const { page, withdrawn } = drawn[this.version];
    const report = drawn.report.page;
    const { scrollY } = window;
    this.view = { page, withdrawn, report, story: storyIn(report), original: originalStory(outage), edits, steps };
    addControls(page);
    useStyle(this.version);
    this.#show(page);
    this.#updateToolbar(this.view);
    const conflicts = this.#listOpenConflicts();
    this.#say(conflicts.length ? "Check this:" : `Editing the ${this.version}`, conflicts);
    scrollTo(0, scrollY);
  }

  /** @param {HTMLElement} control */
  run(control) {
    const { view } = this;
    const { do: name = "", for: key = "" } = control.dataset;
    if (!view) return;
    if (name in TASKS) openDialog(TASKS[name](view, key), change => this.#edit(control, change));
    else if (name === "include") this.#edit(control, edits => Object.assign(edits.listed, { [key]: true }));
    else if (name === "remove") this.#edit(control, edits => setShown(edits, [key], false));
    else this.#runCommand(name, control, view);
  }

  /** @param {string} name @param {HTMLElement} control @param {View} view */
  #runCommand(name, control, view) {
    if (name === "close") this.close();
    else if (name === "print") print();
    else if (name === "save") this.#save(view);
    else if (name === "undo" || name === "redo") {
      this.history[name]();
      this.redraw();
      this.#focusTool(control);
    } else if (name === "dismiss") {
      for (const { text } of listConflicts(view)) this.dismissed.add(text);
      this.#say(`Editing the ${this.version}`);
      this.#focusTool(control);
    } else if (name === "restore") {
      this.#say("Removed or replaced:", listLosses(view));
      one(this.toolbar, ".notices button").focus();
    } else if (name === "copy") {
      const isCopied = copyStory(this.#compose()[this.version].page);
      this.#say(isCopied ? "Copied." : "Not copied.", this.#listOpenConflicts());
      control.focus();
    }
  }

  /** @param {View} view */
  #save(view) {
    saveFile(this.#compose(), this.version);
    if (this.version === "report") {
      this.history.markSaved();
      this.#say("Saved the report.", [...listConflicts(view), ...listRemainingNames(view)]);
      return;
    }
    // A brief cannot be edited again, and lacks part of the edits.
    const reminder = this.history.isUnsaved ? " Save the report too, to keep your edits." : "";
    this.#say(`Saved the brief.${reminder}`, listConflicts(view));
  }

  /** @param {HTMLElement} control @param {Change} change @param {Notice[]} shown These stay while they hold. */
  #edit(control, change, shown = []) {
    const [known, kept] = [this.#listNotices(), shown].map(notices => notices.map(notice => notice.text));
    const refocus = control.matches(".control") ? rememberControl(control) : () => this.#focusTool(control);
    this.history.edit(change);
    this.redraw();
    const isNews = (/** @type {Notice} */ { text, isRequested }) => !isRequested && !known.includes(text);
    const others = this.#listNotices().filter(notice => isNews(notice) || kept.includes(notice.text));
    const notices = [...this.#listOpenConflicts(), ...others];
    const areLosses = notices.every(notice => notice.button === "Restore");
    const heading = shown.length ? "Removed or replaced:" : "This edit also removed:";
    if (notices.length) this.#say(areLosses ? heading : "Check this:", notices);
    refocus();
  }

  /** @param {HTMLElement} control */
  #focusTool(control) {
    const isUsable = control.checkVisibility() && !control.matches(":disabled");
    (isUsable ? control : one(this.toolbar, "[data-do=save]")).focus();
  }

  #compose() {
    return compose(this.history.outage, this.history.edits);
  }

  #listNotices() {
    const { view } = this;
    return view ? [...listRemainingNames(view), ...listLosses(view)] : [];
  }

  // Unlike the other notices, these stay until they are resolved or dismissed.
  #listOpenConflicts() {
    return this.view ? listConflicts(this.view).filter(({ text }) => !this.dismissed.has(text)) : [];
  }

  /** @param {string} text @param {Notice[]} notices */
  #say(text, notices = []) {
    one(this.toolbar, "[role=status]").textContent = text;
    one(this.toolbar, ".notices").hidden = !notices.length;
    one(this.toolbar, ".notices ul").replaceChildren(...notices.map(notice => {
      const { button: label, change, task } = notice;
      if (!label) return make("li", {}, notice.text);
      const button = make("button", { type: "button", ariaLabel: `${label}: ${notice.text}` }, label);
      if (task) withData(button, task);
      if (change) button.onclick = () => this.#edit(button, change, notices);
      return make("li", {}, button, " ", notice.text);
    }));
  }

  /** @param {View} view */
  #updateToolbar(view) {
    const { toolbar } = this;
    this.outageField.value = this.history.outage;
    oneOf(toolbar, "[data-do=undo]", HTMLButtonElement).disabled = !this.history.canUndo;
    oneOf(toolbar, "[data-do=redo]", HTMLButtonElement).disabled = !this.history.canRedo;
    one(toolbar, "[data-do=restore]").hidden = !listLosses(view).length;
    for (const button of all(toolbar, "[data-needs-outage]")) button.hidden = !hasOutage(view.story);
    const label = hasOutage(view.story) ? "State another outage" : "State the outage";
    one(toolbar, "[data-do=stateOutage]").textContent = findItem(view.story, OWN_ROW) ? "Change the outage" : label;
    for (const part of all(toolbar, "[data-version]")) part.hidden = part.dataset.version !== this.version;
  }

  /** @param {HTMLElement} page */
  #show(page) {
    const before = replacePage(page);
    if (page === this.unedited || !find(page, "[data-story]")) return;
    this.setUpPage(page);
    keepSettings(before, page);
  }

  /**
   * The analysis that the finished page leaves out stays one click away.
   * @param {boolean} isEdited
   */
  #showFinished(isEdited) {
    const page = isEdited ? this.#compose().report.page : this.unedited;
    this.#show(page);
    openPage(this.history.outage);
    for (const button of all(page, "[data-prepare]")) button.hidden = false;
    removeAll(page, ".switch");
    if (!hasEdits(this.history.edits)) return;
    const control = makeButton(isEdited ? "Show the original" : "Show your version", () => {
      this.#showFinished(!isEdited);
      one(document, ".switch").focus();
    }, "switch");
    one(page, ".tools").append(control);
  }
}

/** @param {Editor} editor */
function offerEditor(editor) {
  for (const button of all(editor.unedited, "[data-prepare]")) button.hidden = false;
  if (find(SOURCE, `meta[name=pveforensics-format][content="${SETTINGS.format}"]`)) return;
  for (const story of all(editor.unedited, ":scope > [data-no-outage]")) {
    const offer = makeButton("State the outage", () => {
      editor.open(story.dataset.story ?? "", "report");
      editor.run(one(editor.toolbar, "[data-do=stateOutage]"));
    }, "prepare");
    one(story, ".status").after(make("p", { className: "offer screen-only" }, "Was something out? ", offer));
  }
}

/** @param {Editor} editor */
function setUpChoices(editor) {
  const { outageField, versionField } = editor;
  for (const [outage, story] of STORIES) {
    const clock = clockOf(story);
    outageField.add(new Option(`${writeDate(clock, clock.day)}: ${textOf(itemOf(story, "title"))}`, outage));
  }
  for (const label of all(editor.toolbar, "label:has([name=outage])")) label.hidden = STORIES.size === 1;
  outageField.onchange = () => {
    editor.history.choose(outageField.value);
    editor.redraw();
  };
  versionField.onchange = () => editor.redraw();
}

/**
 * Returns the control that a click means. A click on the words of an item is one on its first control.
 * @param {EventTarget | null} target
 */
function findControl(target) {
  const label = closest(target, ".editing svg [data-of^=label]")?.dataset.of;
  const item = closest(target, ".editing .words:not(summary *)")?.closest("[data-key]");
  const key = label ?? (item instanceof HTMLElement && getSelection()?.isCollapsed ? keyOf(item) : "");
  return key ? find(document, `.control[data-for="${key}"]:not([data-do=include])`) : closest(target, "[data-do]");
}

/** @param {(page: HTMLElement) => void} setUpPage */
export function startEditor(setUpPage) {
  const editor = new Editor(setUpPage);
  offerEditor(editor);
  setUpChoices(editor);
  scrollBelow(one(editor.toolbar, ".bar"));
  addEventListener("click", ({ target }) => {
    const start = closest(target, "[data-prepare]")?.dataset;
    const control = findControl(target);
    if (start) editor.open(start.prepare ?? "", start.version ?? "brief");
    else if (control) editor.run(control);
  });
  addEventListener("popstate", ({ state }) => {
    if (!editor.view || state !== "report") return;
    if (keepsDialog()) history.pushState("editor", "");
    else editor.close();
  });
  addEventListener("beforeunload", event => {
    if (editor.history.isUnsaved || hasUnfinishedDialog()) event.preventDefault();
  });
}
