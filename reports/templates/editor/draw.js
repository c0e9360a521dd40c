// Applies the edits to a copy of a story, for the report and for the brief. Whatever they withdraw is deleted from it.
// The brief has only its goals.
const OF_REPAIR = "[data-key=repair], [data-kind=next_step], [data-in-repair]";
const KEPT_FOR_OWN_OUTAGE = "[data-stated], [data-kind=state], [data-kind=unread], [data-key=subject]";
const OF_ALARM = ".lead > [data-key], [data-replaced-by], [data-no-outage] > [data-key=logs]";
const END_OF_LOGS = "the end of the logs";

const isPast = status => status === "recovered" || status === "no_failure";

const isFalseAlarm = (story, edits) => edits.status?.name === "no_failure" && story.dataset.status !== "no_failure";

// Marking the row that the analysis suggests as the fix only confirms it.
const answersIn = (story, { texts, marks, status }) => {
  const isOtherFix = row => marks[keyOf(row)] === "Fix" && !("fix" in row.dataset);
  return {
    cause: texts.cause?.Text,
    fix: texts.fix?.Text || all(story, ".sequence li").some(isOtherFix),
    status: status && status.name !== "unknown",
  };
};

// Returns what the edits state in place of the analysis. It is decided once, so that both versions agree.
const statementsIn = (story, edits) => {
  const found = story.dataset.status, stated = edits.status?.name;
  const isOver = isPast(stated), deniesAlarm = isFalseAlarm(story, edits);
  const isRepeated = STATUSES[stated] === story.dataset.outcome || (stated === "recovered" && found === stated);
  return {
    answered: answersIn(story, edits),
    deniesAlarm,
    // What is left to do after a logged recovery is still due.
    endsRepair: isOver && (hasOutage(story) || deniesAlarm) && found !== "recovered" && !edits.shown.repair,
    contradictsStatus: stated && hasOutage(story) && found !== "unknown" && (found === "recovered") !== isOver,
    outcome: edits.isOwnOutage || !hasOutage(story) || isRepeated ? "" : story.dataset.outcome,
    clock: clockOf(story),
    end: story.dataset.end,
  };
};

const isWithdrawn = (item, edits, stated) => {
  const choice = edits.shown[keyOf(item)];
  if (isWarning(item) || isRow(item) || item.matches("[data-key=title], [data-key=status]")) return false;
  if (choice !== undefined) return !choice;
  // A sentence that the administrator has reworded no longer says what the analysis found.
  if (keyOf(item) in edits.texts || first(item, ".edited")) return false;
  // A caution can outlast the outage, so `dateRepair` only folds the steps of its repair.
  const isEnded = stated.endsRepair && !first(item, ".dont");
  return (edits.isOwnOutage && !item.matches(KEPT_FOR_OWN_OUTAGE) && !coversOwnOutage(item, edits))
    || stated.answered[item.dataset.replacedBy]
    || (stated.deniesAlarm && item.matches(OF_ALARM))
    || ((edits.shown.repair === false || isEnded) && item.matches(OF_REPAIR))
    || (stated.contradictsStatus && item.matches("[data-kind=remark]"));
};

const reword = (item, texts, note, clock) => {
  const changed = wordsOf(item).filter(words => nameOf(words) in texts);
  for (const words of changed) words.textContent = texts[nameOf(words)];
  if ("outside" in item.dataset) item.dataset.outside = "";
  if ("stated" in item.dataset) {
    item.hidden = !textOf(item);
    return;
  }
  for (const words of changed) words.dataset.changed = "";
  removeAll(item, ".edited");
  const marked = all(item, "[data-changed]"), mark = sourceNote(note);
  mark.classList.add("edited");
  // Typed times cannot follow the Show UTC button.
  if (marked.some(words => /\d:\d\d/.test(words.textContent))) mark.dataset.utc = ` (${note}, times in ${clock.zone})`;
  // A row with several changed cells has one mark, after its name.
  (marked.length === 1 ? marked : wordsOf(item))[0].after(mark);
};

const endOf = item => item.matches("div, section") ? first(item, "p") ?? item : item;

const addComment = (warning, text) => {
  removeAll(warning, ".comment");
  const comment = make("span.comment", " ", make("span", text), sourceNote());
  if (text) endOf(warning).append(comment);
};

const endOfLogs = ({ clock, end }) => [END_OF_LOGS, ...end ? [" (", timeWithZone(clock, end), ")"] : []];

// What the logs showed stays after the stated status, with its time.
const drawStatus = (page, { name, at }, stated) => {
  const { outcome, clock } = stated;
  const status = itemOf(page, "status"), box = status.parentElement;
  box.className = `status ${name}`;
  Object.assign(status.dataset, { name, at: at ?? "" });
  status.replaceChildren(STATUSES[name], ...at ? [" at ", timeWithZone(clock, at)] : [], ".");
  removeAll(box, ":scope > .cite, .logged");
  const logged = make("span.logged", sourceNote());
  const hasState = outcome || first(box, "[data-kind]");
  if (hasState) logged.append(" ", make("br"), "At ", ...endOfLogs(stated), ":", outcome ? ` ${outcome}.` : "");
  status.after(logged);
  if (!isPast(name)) return;
  for (const alert of all(page, ".alert[data-kind=still_affected]")) {
    alert.className = "other";
    first(alert, "b").replaceChildren("Affected at ", ...endOfLogs(stated), ":");
  }
  for (const cell of all(page, "[data-key] td.bad")) {
    cell.className = "";
    if (!first(cell, "[data-changed]")) wordsOf(cell)[0].append(` at ${END_OF_LOGS}`);
  }
};

// The steps were advised for a state that is over. Only those that protect data stay open and in their place.
const dateRepair = (story, stated) => {
  const repair = itemOf(story, "repair");
  if (!repair || first(repair, ".dated")) return;
  const content = repair.lastElementChild;
  if (!isWarning(repair)) {
    const cautions = all(repair, ".dont").filter(caution => !caution.closest("details"));
    const steps = makeFold("Steps of the repair", "", [...content.children], { className: "repair" });
    content.replaceChildren(steps, ...cautions);
    all(story, ".part").at(-1).after(repair);
  }
  content.prepend(make("p.m.dated", "This was advised for the state at ", ...endOfLogs(stated), "."));
};

// A chart must not show what the table or the list no longer says.
const followInChart = (page, changedRows) => {
  for (const key of changedRows) removeAll(page, `[data-of="${key}"], [data-key=chart]`);
  for (const chart of all(page, ".chart")) if (!first(chart, ".lane")) chart.remove();
  if (!first(page, ".chart, [data-key=chart]")) removeAll(page, ".sequence .number");
  const numbers = all(page, ".sequence .number"), steps = numbers.map(number => number.dataset.step);
  for (const shape of all(page, "[data-of^=step]")) if (!steps.includes(shape.dataset.of)) shape.remove();
  numbers.forEach((number, position) => {
    const step = `[data-of=${number.dataset.step}]`;
    for (const each of [number, ...all(page, `text${step}, ${step} text`)]) each.textContent = position + 1;
  });
};

const forgetShortTitles = title => {
  for (const form of ["withoutCause", "withoutStatus", "withoutBoth"]) delete title.dataset[form];
};

// Returns the form of the headline that agrees with the edits, and leaves only those that a later edit can need.
// The administrator can keep its reason, but not a status that contradicts the stated one.
const shortenTitle = (title, edits, { answered, contradictsStatus }) => {
  const { withoutCause, withoutStatus, withoutBoth } = title.dataset, bare = withoutBoth ?? withoutStatus;
  const hasCause = answered.cause && !edits.shown.title, isTyped = "title" in edits.texts;
  if (!isTyped && !hasCause && !contradictsStatus) return null;
  forgetShortTitles(title);
  if (isTyped) return null;
  if (hasCause && contradictsStatus) return bare ?? withoutCause;
  if (hasCause && bare) title.dataset.withoutStatus = bare;
  if (contradictsStatus && withoutBoth) title.dataset.withoutCause = withoutBoth;
  return hasCause ? withoutCause : withoutStatus;
};

// Returns the items whose original words are gone. `mask` prepares typed text for this version.
const drawItems = (page, edits, stated, mask) => {
  const withdrawn = [], title = itemOf(page, "title");
  addImpactRows(page, edits, stated.clock);
  for (const item of all(page, "[data-key]")) {
    const key = keyOf(item), shorter = item === title && shortenTitle(title, edits, stated);
    const texts = edits.texts[key] ?? (shorter && { Text: shorter });
    if (isWarning(item)) {
      if (key in edits.comments) addComment(item, mask(edits.comments[key]));
    } else if (isWithdrawn(item, edits, stated)) {
      withdrawn.push(item);
      item.remove();
    } else if (texts) {
      if (textOf(item)) withdrawn.push(clone(item));
      const masked = Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, mask(text)]));
      reword(item, masked, item === title && edits.isOwnOutage ? SETTINGS.stated : "edited", stated.clock);
    }
  }
  // Both take the place of sentences at the top.
  const asLead = key => Object.assign(itemOf(page, key), { className: "lead" });
  if (edits.texts.cause?.Text) first(page, "h1").after(asLead("cause"));
  if (edits.texts.fix?.Text) first(page, ".status").before(asLead("fix"));
  if (edits.status) drawStatus(page, edits.status, stated);
  if (edits.isOwnOutage) first(page, ".events > h2").textContent = "What happened";
  return withdrawn;
};

const tidy = (page, edits, withdrawn) => {
  const changed = withdrawn.filter(item => item.matches("tr:not([data-stated])") && contradictsChart(item, edits));
  followInChart(page, edits.shown.chart ? [] : changed.map(keyOf));
  for (const group of all(page, "[data-group]")) group.hidden = !first(group, "[data-key]:not([hidden])");
};

const drawReport = (story, edits) => {
  placeRows(story, edits);
  moveToDay(story, dayOfOwnOutage(edits) ?? dayOfActivity(story, edits));
  const stated = statementsIn(story, edits);
  if (stated.answered.fix) removeAll(story, "[data-fix] .what > .mark");
  markRows(story, edits);
  const withdrawn = drawItems(story, edits, stated, text => text);
  tidy(story, edits, withdrawn);
  if (stated.endsRepair) dateRepair(story, stated);
  if (edits.isOwnOutage) {
    refocusLogs(story);
    // The lines that the analysis chose prove another outage. The appendix has those that a row still cites.
    removeAll(story, ".proofs, .lead-up");
    for (const name of ["noOutage", "outcome"]) delete story.dataset[name];
    story.dataset.status = "unknown";
  }
  dateKeptTimes(story, story);
  return { stated, withdrawn };
};

// Names count only as whole words, and the longest comes first, as `kofi@pve` before `kofi`.
const maskNames = text => {
  if (!STAND_INS.size) return text;
  const names = [...STAND_INS.keys()].sort((one, other) => other.length - one.length);
  const choices = names.map(name => name.replace(/[.+]/g, "[$&]")).join("|");
  return text.replace(new RegExp(`(?<![a-z\\d])(?:${choices})(?![a-z\\d])`, "gi"), (name, position) => {
    const words = STAND_INS.get(name.toLowerCase());
    return /(^|[.!?]\s+)$/.test(text.slice(0, position)) ? words[0].toUpperCase() + words.slice(1) : words;
  });
};

const drawBrief = (brief, drawnStory, edits, stated) => {
  const withdrawn = drawItems(brief, edits, stated, maskNames);
  listInBrief(brief, drawnStory, edits, maskNames);
  tidy(brief, edits, withdrawn);
  if (drawnStory.dataset.loggedDay) first(brief, ".day").textContent = writeDay(stated.clock.day);
  dateKeptTimes(brief, drawnStory);
  for (const time of all(brief, "[data-utc]")) delete time.dataset.utc;
};
