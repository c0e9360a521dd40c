// Moves rows between the list and the other activity, and gives the brief the same list without accounts.
const sourceNote = (text = SETTINGS.stated) => make("i.source", ` (${text})`);

const makeRow = (key, text) => {
  const what = make("span.what", make("span.words", text));
  const row = make("li", make("span.when"), " ", what);
  row.dataset.key = key;
  return row;
};

// The other rows keep their order, which within one second is that of cause and effect.
const insertRow = (list, row) => {
  const isLater = other => other !== row && timeOf(other) > timeOf(row);
  list.insertBefore(row, [...list.children].find(isLater) ?? null);
};

const placeRows = (story, edits) => {
  const list = first(story, ".sequence"), fold = first(story, ".activity"), clock = clockOf(story);
  const others = first(fold, "ol");
  let hasMoved = false;
  for (const [key, at] of Object.entries(edits.times)) {
    const row = itemOf(story, key) ?? makeRow(key, "");
    if (!row.dataset.at) row.lastChild.append(sourceNote());
    Object.assign(row.dataset, { at, added: "", stated: "", outside: "" });
    insertRow(list, row);
    hasMoved = true;
  }
  for (const row of all(story, ".timed li")) {
    const isDenied = "alarm" in row.dataset && isFalseAlarm(story, edits), wasListed = list.contains(row);
    const isListed = edits.shown[keyOf(row)] ?? (wasListed && !isDenied);
    if (isListed === wasListed) continue;
    removeAll(row, ".mark, .marked, .number");
    if ("added" in row.dataset) row.remove();
    else insertRow(isListed ? list : others, row);
    hasMoved = true;
  }
  if (!hasMoved) return;
  dateRows(clock, [...list.children]);
  dateRows(clock, [...others.children]);
  const count = others.children.length;
  first(fold, "summary > span").textContent = `${count} ${count === 1 ? "event" : "events"}.`;
};

const markRows = (story, edits) => {
  for (const row of all(story, ".sequence li")) {
    const label = edits.marks[keyOf(row)];
    if (label !== undefined) removeAll(row, ".mark, .marked");
    if (!label) continue;
    const source = "added" in row.dataset ? "" : sourceNote("marked by the administrator");
    const mark = make("span.marked", " ", make("b.mark", label), source);
    first(row, ".what").append(mark);
  }
};

// A row takes its words from the brief or from `data-outside`, which were both anonymized when the report was made.
const listInBrief = (brief, story, edits, mask) => {
  const list = first(brief, ".sequence");
  const rows = all(story, ".sequence li[data-outside]").map(row => {
    const { key, outside } = row.dataset;
    const known = key in edits.texts ? null : itemOf(list, key);
    const copy = makeRow(key, outside || mask(textOf(row)));
    if (known) wordsOf(copy)[0].replaceWith(...wordsOf(known));
    const when = first(row, ".when"), bound = first(when, ".bound");
    copy.firstChild.textContent = when.textContent.slice(bound?.textContent.length);
    if (bound) copy.firstChild.prepend(clone(bound));
    for (const note of all(row, ".what > :is(.source, .mark, .marked)")) {
      copy.lastChild.append(note.matches(".mark") ? " " : "", clone(note));
    }
    const number = itemOf(list, key)?.querySelector(".number");
    if (number) copy.append(" ", number);
    return copy;
  });
  list.replaceChildren(...rows);
};
