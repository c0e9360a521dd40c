// What the administrator can do. Each task returns the title, the fields and the answers of its dialog.
// `view` has the drawn `page`, the drawn `story` of the report, and the `original` of the page.
const MARKS = [["", "Nothing"], ["Cause", "Cause"], ["Fix", "Fix"]];
const OUTAGE_STATUSES = ["recovered", "ongoing", "unknown"];
const LOST_CHART = "The Timeline chart, which shows the logged impact";
const QUESTIONS = [["cause", "What caused it?", textField], ["fix", "What fixed it?", textField]];
const TASK_OF_KEY = {
  status: "stateStatus", cause: "stateCause", fix: "stateCause", ticket: "addNote", note: "addNote",
};

const nameItem = item => textOf(item) || lineOf(first(item, "h2") ?? item);

// Returns the fields for the administrator's own statements, and the function that stores those that were changed.
const statedFields = (page, fields) => {
  const inputs = fields.map(([key, label, makeField]) => {
    const before = wordsOf(itemOf(page, key))[0].textContent;
    return { key, label, before, field: makeField(before) };
  });
  const store = edits => {
    for (const { key, before, field } of inputs) if (typedText(field) !== before) setText(edits, key, typedText(field));
  };
  return [inputs.map(({ label, field }) => labeled(label, field)), store];
};

const markField = (story, row) => {
  const before = row?.querySelector(".mark")?.textContent ?? "";
  const field = selectField([...new Map([...MARKS, ...before ? [[before, before]] : []])], before);
  const element = labeled("Mark as", field);
  element.hidden = !hasOutage(story);
  return [element, (edits, key) => { if (field.value !== before) edits.marks[key] = field.value; }];
};

// Returns a further answer for the dialog of a row that is not the first.
const removeEarlier = (story, key) => {
  const keys = all(story, ".sequence li").map(keyOf), position = keys.indexOf(key);
  const remove = edits => keys.slice(0, position + 1).forEach(each => removeItem(edits, each));
  return position > 0 && { "Remove this and all earlier rows": remove };
};

const eventTask = ({ story }, row) => {
  const time = timeFields(clockOf(story), "Time", row?.dataset.at, true);
  const text = textField(row ? textOf(row) : "", { required: true }), [mark, storeMark] = markField(story, row);
  const store = edits => {
    if (!typedLine(text)) return;
    const key = row?.dataset.key ?? `n${Date.now()}-${session.states.length}`;
    edits.times[key] = time.at;
    setText(edits, key, typedLine(text));
    storeMark(edits, key);
  };
  const fields = [time.element, labeled("What happened", text), mark];
  if (!row) return ["Add an event", fields, { OK: store }];
  const key = keyOf(row);
  return ["Your event", fields, { OK: store, Remove: edits => removeItem(edits, key), ...removeEarlier(story, key) }];
};

const commentTask = warning => {
  const text = textField(first(warning, ".comment > span")?.textContent ?? "");
  const note = hint("A warning about data cannot be changed or removed. You can add what you found or did.");
  const store = edits => { edits.comments[keyOf(warning)] = typedText(text); };
  return ["Warning about data", [note, labeled("Comment", text)], { OK: store }];
};

const rewordTask = ({ story, original }, item) => {
  const key = keyOf(item), isTitle = key === "title", isCells = item.matches("tr");
  const inputs = wordsOf(item).map(words => {
    const before = lineOf(words);
    const field = isCells ? lineField(before) : textField(before, { required: isTitle });
    return { name: nameOf(words), before, field };
  });
  const [mark, storeMark] = markField(story, item), remove = edits => removeItem(edits, key);
  const store = edits => {
    if (inputs.every(({ field }) => !typedLine(field))) {
      if (!isTitle) remove(edits);
      return;
    }
    for (const { name, before, field } of inputs) {
      if (typedLine(field) !== before) setText(edits, key, typedLine(field), name);
    }
    storeMark(edits, key);
  };
  const canReset = key in session.edits.texts && !(isTitle && session.edits.isOwnOutage) && itemOf(original, key);
  const answers = {
    OK: store,
    ...!isTitle && { Remove: remove },
    ...removeEarlier(story, key),
    ...canReset && { "Use the original": edits => delete edits.texts[key] },
  };
  const fields = inputs.map(({ name, field }) => labeled(name, field));
  if (item.matches("h1 > :has(.cite)")) fields.push(hint("A reworded headline loses its evidence link."));
  return [isTitle ? "Headline" : "Edit", isRow(item) ? [...fields, mark] : fields, answers];
};

const statusField = (names, chosen) => selectField(names.map(name => [name, STATUSES[name]]), chosen);

const TASKS = {
  addEvent: eventTask,
  addImpact({ story }) {
    const clock = clockOf(story), start = timeFields(clock, "Start"), end = timeFields(clock, "End");
    const what = lineField("", { required: true }), effect = lineField("Down", { required: true });
    const names = make("datalist", { id: "impact-names" }, ...Object.values(SUBJECTS).map(name => new Option(name)));
    what.setAttribute("list", names.id);
    end.follow(start);
    const ongoing = checkbox("Still ongoing", "", false);
    const store = edits => {
      if (!typedLine(what)) return;
      const isOngoing = ongoing.firstChild.checked;
      const period = periodCells(clock, start.at, isOngoing ? null : end.at, isOngoing);
      const key = `${ADDED_IMPACT}${Date.now()}-${session.states.length}`;
      edits.texts[key] = { What: typedLine(what), Effect: typedLine(effect), ...period };
    };
    const fields = [labeled("What was affected", what), names, labeled("Effect", effect)];
    return ["Add an impact", [...fields, start.element, end.element, ongoing], { OK: store }];
  },
  edit(view, item) {
    const key = keyOf(item), row = isRow(item) && itemOf(view.story, key);
    if (isWarning(item)) return commentTask(item);
    if (row && "added" in row.dataset) return eventTask(view, row);
    return key in TASK_OF_KEY ? TASKS[TASK_OF_KEY[key]](view) : rewordTask(view, item);
  },
  stateCause({ page, original }) {
    const [fields, storeAnswers] = statedFields(page, QUESTIONS), title = itemOf(original, "title");
    const note = hint("An answer replaces the one that the logs suggest. A blank field keeps that one.");
    const keep = checkbox(`Keep the reason in the headline: ${textOf(title)}`, "", session.edits.shown.title);
    if (title.dataset.withoutCause && !session.edits.texts.title) fields.splice(1, 0, keep);
    const store = edits => {
      storeAnswers(edits);
      edits.shown.title = keep.firstChild.checked || undefined;
    };
    return ["Cause and fix", [note, ...fields], { OK: store }];
  },
  addNote({ page }) {
    const [fields, store] = statedFields(page, [["ticket", "Ticket number", lineField], ["note", "Note", textField]]);
    return ["Ticket and note", fields, { OK: store }];
  },
  stateStatus({ story, page, original }) {
    const names = hasOutage(story) ? [...OUTAGE_STATUSES, "no_failure"] : ["no_failure", "unknown"];
    const clock = clockOf(story), current = itemOf(story, "status").dataset;
    const name = statusField(names, current.name), time = timeFields(clock, "Time, if known", current.at || null);
    const before = textOf(itemOf(page, "title"));
    // A headline about a failure would contradict "Nothing failed", and one that was typed can have any status.
    const isTyped = "title" in session.edits.texts || first(original, "h1 .edited");
    const proposed = isTyped || story.dataset.status === "no_failure" ? before : "No outage occurred.";
    const headline = textField(proposed, { required: true, rows: 2 }), headlineLabel = labeled("Headline", headline);
    const adapt = () => {
      time.element.hidden = name.value === "no_failure";
      headlineLabel.hidden = !time.element.hidden && !isTyped;
    };
    name.oninput = adapt;
    adapt();
    const canReset = session.edits.status && !session.edits.isOwnOutage;
    const store = edits => {
      edits.status = { name: name.value, at: time.element.hidden ? null : time.at };
      const title = headlineLabel.hidden ? "" : typedLine(headline);
      if (title && title !== before) setText(edits, "title", title);
      if (!itemOf(story, OUTAGE_IMPACT)) return;
      const end = name.value === "recovered" ? time.at : null;
      const { Until, Duration } = periodCells(clock, edits.outageStart, end, name.value === "ongoing");
      edits.texts[OUTAGE_IMPACT] = { ...edits.texts[OUTAGE_IMPACT], Until, Duration };
    };
    const reset = edits => {
      if (edits.status.name === "no_failure") delete edits.texts.title;
      edits.status = null;
    };
    const answers = { OK: store, ...canReset && { "Use the original": reset } };
    const note = hint("The state at the end of the logs and the steps that protect data stay on the page.");
    return ["Status", [note, labeled("Status", name), time.element, headlineLabel], answers];
  },
  stateOutage: view => outageTask(view),
};

// Returns what the page has lost. A row that the administrator removed is under the other activity instead.
const lossesIn = ({ page, original, echoes }) => {
  const { texts, shown } = session.edits;
  const isLost = item => {
    const key = keyOf(item), drawn = itemOf(page, key);
    if (key === "title") return item.dataset.withoutCause && texts.cause?.Text && !texts.title && !shown.title;
    return isRow(item) ? "alarm" in item.dataset && !(key in shown) && !drawn?.closest(".sequence") : !drawn;
  };
  const losses = all(original, "[data-key]").filter(isLost).map(item => {
    const key = keyOf(item);
    const name = { title: `The reason in the headline: ${nameItem(item)}`, chart: LOST_CHART }[key] ?? nameItem(item);
    return { keys: [key], name, isRequested: shown[key] === false };
  });
  if (all(page, ".chart .lane").length < all(original, ".chart .lane").length) {
    losses.push({ keys: ["chart"], name: "The bar of a changed Impact row in the chart" });
  }
  return [...losses, ...echoes];
};
