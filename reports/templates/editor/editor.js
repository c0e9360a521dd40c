// Opens and closes the editor, shows the drawn page with its controls, and runs what they ask for.
(() => {
  if (SERVED) return;
  const editor = clone(first(document, "#editor").content.firstElementChild);
  const [versionField, outageField] = all(editor, "select");
  const say = text => { first(editor, "[role=status]").textContent = text; };
  const button = name => first(editor, `[data-do=${name}]`);
  const unedited = first(document, "main"), reportStyle = document.styleSheets[0];
  const currentPage = () => first(document, "main");
  let view = null, savedState = session.state, opener = null, earlierLosses = [], listsAll = false;

  const makeControl = (task, label, item) => {
    const control = makeButton(label, "control");
    control.dataset.do = task;
    control.ariaLabel = `${label}: ${nameItem(item).slice(0, 80)}`;
    return control;
  };

  const addControl = item => {
    const [words] = wordsOf(item), place = words?.parentElement ?? first(item, "h2") ?? item;
    if (item.closest(".activity")) place.append(makeControl("include", "Include", item));
    else if (words || keyOf(item) === "status") {
      place.append(makeControl("edit", isWarning(item) ? "Comment" : "Edit", item));
    } else if (!isWarning(item)) place.append(makeControl("remove", "Remove", item));
    if (item.matches("[data-story] .sequence li:not([data-outside])")) {
      place.append(make("span.hint.screen-only", "Not in the brief"));
    }
  };

  // Unlike a second style element, such a sheet needs no further entry in the Content-Security-Policy.
  const useStyle = version => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync((version === "brief" ? SETTINGS.frame.split(/<\/?style>/)[1] : "") + SETTINGS.style);
    document.adoptedStyleSheets = version ? [sheet] : [];
    reportStyle.disabled = version === "brief";
  };

  // A printout has the title in its page header, and that of the report can name an account.
  const show = page => {
    const before = currentPage(), story = storyIn(page), earlier = storyIn(before);
    before.replaceWith(page);
    document.title = titleOf(page);
    if (page === unedited || !story) return;
    dispatchEvent(new Event("drawn"));
    if (story.dataset.story !== earlier?.dataset.story) return;
    // The fold and the filters stay as the administrator has set them.
    first(story, ".activity > details").open = first(earlier, ".activity > details").open;
    for (const selector of [".filters select", ".controls input"]) {
      all(earlier, selector).forEach(({ value, checked }, position) => {
        const field = all(story, selector)[position];
        if (!field || (field.value === value && field.checked === checked)) return;
        Object.assign(field, { value, checked });
        if (field.selectedIndex < 0) field.value = "";
        field.dispatchEvent(new Event("input", { bubbles: true }));
      });
    }
  };

  // Whatever an edit takes with it is named, and can be restored at once.
  const listLosses = () => {
    const isNews = ({ name, isRequested }) => !isRequested && !earlierLosses.includes(name);
    const items = lossesIn(view).filter(loss => listsAll || isNews(loss)).map(({ name, keys }) => {
      const control = makeButton("Restore", "", () => bringBack(control, keys));
      control.ariaLabel = `Restore: ${name.slice(0, 80)}`;
      return make("li", control, " ", name);
    });
    const list = first(editor, ".losses");
    list.replaceChildren(...items);
    list.hidden = !items.length;
    if (items.length) say(listsAll ? "Removed or replaced:" : "This edit also removed:");
  };

  const updateTools = () => {
    outageField.value = session.outage;
    button("undo").disabled = session.states.length === 1;
    button("restore").hidden = !lossesIn(view).length;
    button("addImpact").hidden = button("stateCause").hidden = !hasOutage(view.story);
    button("stateOutage").textContent = hasOutage(view.story) ? "State another outage" : "State the outage";
    for (const note of all(editor, ".hint")) note.hidden = note.dataset.version !== versionField.value;
    say(`Editing the ${versionField.value}`);
    listLosses();
  };

  const redraw = () => {
    const version = versionField.value, pages = compose(session), { scrollY } = window;
    const original = (version === "brief" ? originalBrief : originalStory)(session.outage);
    view = { page: pages[version], story: pages.report.firstChild, original, echoes: pages.echoes };
    all(view.page, "[data-key]").forEach(addControl);
    view.page.classList.add("editing");
    useStyle(version);
    show(view.page);
    updateTools();
    scrollTo(0, scrollY);
  };

  // The focus goes to the same control, or to the one that has taken its place.
  const redrawAround = control => {
    const controls = () => all(view.page, ".control").filter(each => each.checkVisibility());
    const item = control.closest("[data-key]"), isInFold = Boolean(control.closest(".activity"));
    const top = control.getBoundingClientRect().top, position = controls().indexOf(control);
    redraw();
    if (!item) return (control.checkVisibility() && !control.disabled ? control : button("save")).focus();
    const same = itemOf(view.page, keyOf(item))?.querySelector(".control");
    const stays = same?.checkVisibility() && Boolean(same.closest(".activity")) === isInFold;
    const next = stays ? same : controls()[position + Number(isInFold)] ?? controls().at(-1);
    scrollBy(0, next.getBoundingClientRect().top - top);
    return next.focus();
  };

  const bringBack = (control, keys) => {
    session.edit(edits => keys.forEach(key => { edits.shown[key] = true; }));
    redrawAround(control);
  };

  const open = (outage, version) => {
    session.begin(outage);
    versionField.value = version;
    if (!view) {
      opener = document.activeElement;
      // Times are typed in the local time zone.
      first(document, "#zone.utc")?.click();
      document.body.prepend(editor);
      // The browser's Back button then closes the editor instead of leaving the page.
      if (history.state !== "editor") {
        history.replaceState("report", "");
        history.pushState("editor", "");
      }
    }
    redraw();
    scrollTo(0, 0);
    versionField.focus();
  };

  const close = () => {
    removeAll(document, "dialog");
    editor.remove();
    view = null;
    useStyle("");
    removeAll(unedited, ".switch");
    show(session.isChanged ? compose(session).report : unedited);
    openPage(session.outage);
    (opener.checkVisibility() ? opener : first(storyIn(currentPage()), "[data-prepare]")).focus();
  };

  const COMMANDS = {
    close,
    print: () => print(),
    restore() {
      listLosses();
      first(editor, ".losses button").focus();
    },
    save() {
      saveFile(versionField.value);
      savedState = session.state;
      listLosses();
      say(`Saved the ${versionField.value}.`);
    },
    copy(control) {
      listLosses();
      say(copyStory(compose(session)[versionField.value]) ? "Copied." : "Not copied.");
      control.focus();
    },
    undo(control) {
      session.undo();
      redrawAround(control);
    },
    include(control, item) {
      bringBack(control, [keyOf(item)]);
      say("Included the row.");
    },
    remove(control, item) {
      session.edit(edits => removeItem(edits, keyOf(item)));
      redrawAround(control);
      if (keyOf(item) === "logs") say("Removed the log excerpt and the lines behind each statement.");
    },
  };

  const run = control => {
    const name = control.dataset.do, item = control.closest("[data-key]");
    earlierLosses = lossesIn(view).map(loss => loss.name);
    listsAll = name === "restore";
    if (name in COMMANDS) COMMANDS[name](control, item);
    else openDialog(...TASKS[name](view, item), () => redrawAround(control));
  };

  // The analysis that the finished page leaves out stays one click away.
  const addSwitch = (page, label, getOther) => {
    const control = makeButton(label, "switch", () => {
      show(getOther());
      first(currentPage(), ".switch").focus();
    });
    removeAll(page, ".switch");
    if (session.isChanged) first(page, ".tools").append(control);
  };

  addEventListener("drawn", () => {
    const page = currentPage();
    for (const each of all(page, "[data-prepare]")) each.hidden = false;
    addSwitch(page, "Show the original", () => unedited);
    addSwitch(unedited, "Show your version", () => compose(session).report);
    const isSaved = first(SOURCE, `meta[name=pveforensics-format][content="${SETTINGS.format}"]`);
    if (isSaved || session.isChanged) return;
    for (const story of all(page, ":scope > [data-no-outage]")) {
      const offer = makeButton("State the outage", "prepare", () => {
        open(story.dataset.story, "report");
        run(button("stateOutage"));
      });
      first(story, ".status").after(make("p.offer.screen-only", "Was something out? ", offer));
    }
  });

  addEventListener("click", ({ target }) => {
    const start = target.closest("[data-prepare]");
    if (start) return open(start.dataset.prepare, start.dataset.version ?? "brief");
    const isOnWords = target.closest(".editing .words") && !target.closest(".activity") && getSelection().isCollapsed;
    const control = isOnWords ? first(target.closest("[data-key]"), ".control") : target.closest("[data-do]");
    return view && control && run(control);
  });

  for (const [outage, story] of STORIES) {
    const clock = clockOf(story);
    outageField.add(new Option(`${writeDate(clock, clock.day)}: ${textOf(itemOf(story, "title"))}`, outage));
  }
  outageField.parentElement.hidden = STORIES.size === 1;
  outageField.onchange = () => {
    session.choose(outageField.value);
    redraw();
  };
  versionField.onchange = redraw;
  addEventListener("popstate", ({ state }) => { if (view && state === "report") close(); });
  addEventListener("beforeunload", event => {
    const hasWork = Object.values(session.state.editsByOutage).some(hasEdits);
    if (hasWork && session.state.editsByOutage !== savedState.editsByOutage) event.preventDefault();
  });
})();
