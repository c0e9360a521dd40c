// The outage that the administrator states. One dialog gives its headline, status, impact, cause, fix and rows.
// People notice an outage some minutes after the change that caused it.
const LEAD_UP_MS = 10 * 60e3;
// They also round its end.
const AFTERMATH_MS = 2 * 60e3;
const ANY_SUBJECT = "*";

// A row can name a guest without being about it, as that of a clone does. The web interface has the rows of its node.
const namesSubject = (row, subject) => {
  const wanted = subject.replace(/^web:/, "node:"), name = wanted.slice(wanted.indexOf(":") + 1);
  return subject === ANY_SUBJECT || subjectsOf(row).includes(wanted) || phraseOf(textOf(row)).includes(phraseOf(name));
};

// As in the analysis, a row belongs because of its object. Its time alone is not enough, and neither is a login.
const isProposed = (row, subject, start, end) => {
  const at = Date.parse(row.dataset.at), isListed = Boolean(row.closest(".sequence"));
  if (at < Date.parse(start) - LEAD_UP_MS || at > Date.parse(end) + AFTERMATH_MS) return false;
  if (subject === ANY_SUBJECT) return isListed;
  const isWorkOnGuest = subjectsOf(row).some(each => !each.startsWith("node:"));
  if (subject.startsWith("web:") && isWorkOnGuest) return false;
  return isListed || (Boolean(start) && "outside" in row.dataset);
};

// `propose` follows the subject and the period, but leaves a box alone once the administrator has used it.
const activityField = (story, rows) => {
  const element = make("div"), chosen = new Map(), clock = { ...clockOf(story), hasSeconds: true };
  element.addEventListener("input", ({ target }) => chosen.set(target.value, target.checked));
  const makeBox = (row, isChecked) => {
    const { key, at } = row.dataset;
    return checkbox(`${writeTime(clock, at, true)} ${textOf(row)}`, key, chosen.get(key) ?? isChecked);
  };
  const propose = (subject, start, end) => {
    const own = rows.filter(row => namesSubject(row, subject) && isProposed(row, subject, start, end));
    const others = rows.filter(row => !own.includes(row));
    element.replaceChildren(
      checkboxGroup("Activity of this subject and period", own.map(row => makeBox(row, true))),
      checkboxGroup("Other activity to include", others.map(row => makeBox(row, false))),
    );
  };
  return { element, propose };
};

const proposeHeadline = (clock, { What, Effect }, start, status) => {
  const own = { ...clock, day: start ?? status.at ?? clock.day }, write = at => writeTyped(own, at);
  const effect = Effect.toLowerCase();
  if (status.name === "ongoing") return `${What} has been ${effect}${start ? ` since ${write(start)}` : ""}.`;
  const period = [start && `from ${write(start)}`, status.at && `until ${write(status.at)}`];
  return `${[What, "was", effect, ...period].filter(Boolean).join(" ")}.`;
};

const outageTask = ({ story, page }) => {
  const clock = clockOf(story), rows = all(story, ".timed li:not([data-added])");
  rows.sort((one, other) => Date.parse(one.dataset.at) - Date.parse(other.dataset.at));
  // The header can have the day of an old event, and logs are usually collected on the day of the outage.
  const latest = { ...clock, day: story.dataset.end ?? clock.day };
  const choices = [["", "Select a guest or node"], ...Object.entries(SUBJECTS), [ANY_SUBJECT, "Something else"]];
  const subject = Object.assign(selectField(choices), { required: true });
  const what = lineField("", { required: true }), effect = lineField("Unavailable", { required: true });
  const start = timeFields(latest, "Start"), end = timeFields(latest, "End");
  const name = statusField(OUTAGE_STATUSES), headline = textField("", { required: true, rows: 2 });
  const [answers, storeAnswers] = statedFields(page, QUESTIONS), activity = activityField(story, rows);
  const cells = () => ({ What: typedLine(what), Effect: typedLine(effect) });
  const status = () => ({ name: name.value, at: name.value === "recovered" ? end.at : null });
  const fields = make("div", labeled("What was out", subject), labeled("Name", what, "short"));
  fields.append(labeled("Effect", effect, "short"), start.element, labeled("Status", name), end.element);
  end.follow(start);
  let proposed = "";
  fields.addEventListener("input", ({ target }) => {
    if (target === subject) what.value = SUBJECTS[subject.value] ?? "";
    end.element.hidden = name.value !== "recovered";
    if (subject.value) activity.propose(subject.value, start.at, status().at);
    if (headline.value !== proposed || !typedLine(what)) return;
    headline.value = proposed = proposeHeadline(latest, cells(), start.at, status());
  });
  const store = edits => {
    if (!typedLine(headline)) return;
    const included = all(activity.element, ":checked").map(input => input.value);
    for (const row of rows) {
      edits.shown[row.dataset.key] = included.includes(row.dataset.key);
      // The analysis marked the trigger and the fix of another outage.
      if (first(row, ".what > .mark")) edits.marks[row.dataset.key] = "";
    }
    Object.assign(edits, { isOwnOutage: true, outageStart: start.at, status: status() });
    const own = { ...clock, day: dayOfOwnOutage(edits) ?? clock.day };
    const period = periodCells(own, start.at, edits.status.at, name.value === "ongoing");
    edits.texts[OUTAGE_IMPACT] = { ...cells(), ...period };
    delete edits.shown[OUTAGE_IMPACT];
    setText(edits, "title", typedLine(headline));
    storeAnswers(edits);
  };
  return ["State the outage", [fields, labeled("Headline", headline), ...answers, activity.element], { OK: store }];
};

const dayOfOwnOutage = edits => edits.isOwnOutage ? edits.outageStart ?? edits.status.at : null;

// The header takes the day of the stated outage. The analysis wrote its own times for the day that it had.
const moveToDay = (story, day) => {
  if (!day || dayOf(day) === dayOf(clockOf(story).day)) return;
  story.dataset.loggedDay ??= clockOf(story).day;
  story.dataset.day = day;
  first(story, ".day").replaceChildren(inBothZones(writeDay(day), writeDay(inUtc(day))));
  for (const list of all(story, ".timed")) dateRows(clockOf(story), [...list.children]);
};

const nameLoggedDay = ({ dataset: { loggedDay, day } }) => {
  const isOtherDay = loggedDay && dayOf(loggedDay) !== dayOf(day);
  return isOtherDay ? `Times without a date are on ${writeDay(loggedDay)}.` : "";
};

// Such a time would otherwise seem to be on the day in the header.
const dateKeptTimes = (page, story) => {
  const note = nameLoggedDay(story);
  removeAll(page, ".logged-day");
  const kept = all(page, ".status > [data-kind], [data-warning]").filter(item => /\d:\d\d/.test(item.textContent));
  for (const item of note ? kept : []) endOf(item).append(make("i.source.logged-day", ` ${note}`));
};
