// The outage that the administrator states. One dialog gives its headline, status, impact, cause, fix and rows.
// People notice an outage some minutes after the change that caused it.
const LEAD_UP_MS = 10 * 60e3;
// They also round its end.
const AFTERMATH_MS = 2 * 60e3;
const ANY_SUBJECT = "*";
const STATE_WORDS = /^(down|failing|slow|offline|degraded|stopped|un\w+(ble|ive))$/;

// A row can name a guest without being about it, as that of a clone does. The web interface has the rows of its node.
const namesSubject = (row, subject) => {
  const wanted = subject.replace(/^web:/, "node:"), name = wanted.slice(wanted.indexOf(":") + 1);
  return subject === ANY_SUBJECT || subjectsOf(row).includes(wanted) || phraseOf(textOf(row)).includes(phraseOf(name));
};

// As in the analysis, a row belongs because of its object. Its time alone is not enough, and neither is a login.
const isProposed = (row, subject, start, end) => {
  const at = timeOf(row), isListed = Boolean(row.closest(".sequence"));
  if (at < Date.parse(start) - LEAD_UP_MS || at > Date.parse(end) + AFTERMATH_MS) return false;
  if (subject === ANY_SUBJECT) return isListed;
  const isWorkOnGuest = subjectsOf(row).some(each => !each.startsWith("node:"));
  if (subject.startsWith("web:") && isWorkOnGuest) return false;
  return isListed || (start && "outside" in row.dataset);
};

// `propose` follows the subject and the period, but leaves a box alone once the administrator has used it.
const activityField = (story, rows) => {
  const element = make("div"), chosen = new Map(), clock = { ...clockOf(story), hasSeconds: true };
  element.oninput = ({ target }) => chosen.set(target.value, target.checked);
  const makeList = (legend, listed, isChecked) => {
    const boxes = listed.map(row => {
      const { key, at } = row.dataset;
      return checkbox(`${writeTime(clock, at, true)} ${textOf(row)}`, key, chosen.get(key) ?? isChecked);
    });
    return make("fieldset", { hidden: !boxes.length }, make("legend", legend), ...boxes);
  };
  const propose = (subject, start, end) => {
    const own = rows.filter(row => namesSubject(row, subject) && isProposed(row, subject, start, end));
    element.replaceChildren(
      makeList("Activity of this subject and period", own, true),
      makeList("Other activity to include", rows.filter(row => !own.includes(row)), false),
    );
  };
  return { element, propose };
};

const proposeHeadline = (clock, { What, Effect }, start, status) => {
  const own = { ...clock, day: start ?? status.at ?? clock.day }, write = at => writeTyped(own, at);
  // Not every effect can follow "was", as "Packet loss" shows.
  const word = Effect.toLowerCase().replace(/^failed$/, "failing");
  const effect = STATE_WORDS.test(word) ? word : `affected (${Effect})`;
  if (status.name === "ongoing") return `${What} has been ${effect}${start ? ` since ${write(start)}` : ""}.`;
  const period = [start && `from ${write(start)}`, status.at && `until ${write(status.at)}`];
  return `${joinWords(What, "was", effect, ...period)}.`;
};

const outageTask = ({ story, page }) => {
  const clock = clockOf(story), rows = all(story, ".timed li:not([data-added])");
  rows.sort((one, other) => timeOf(one) - timeOf(other));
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
  fields.oninput = ({ target }) => {
    if (target === subject) what.value = SUBJECTS[subject.value] ?? "";
    end.element.hidden = name.value !== "recovered";
    if (subject.value) activity.propose(subject.value, start.at, status().at);
    if (headline.value !== proposed || !typedLine(what)) return;
    headline.value = proposed = proposeHeadline(latest, cells(), start.at, status());
  };
  const store = edits => {
    if (!typedLine(headline)) return;
    const included = all(activity.element, ":checked").map(input => input.value);
    for (const row of rows) {
      edits.shown[keyOf(row)] = included.includes(keyOf(row));
      // The analysis marked the trigger and the fix of another outage.
      if (first(row, ".what > .mark")) edits.marks[keyOf(row)] = "";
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

// Without an outage, the header has the day of a row. It follows the list once the story no longer has that day.
const dayOfActivity = (story, edits) => {
  const times = all(story, ".sequence [data-at]").map(row => row.dataset.at);
  const hasDay = times.map(dayOf).includes(dayOf(clockOf(story).day));
  return !hasOutage(story) && edits.texts.title && !hasDay && (times.at(-1) ?? story.dataset.end);
};

const coversOwnOutage = (item, edits) => {
  const start = Date.parse(dayOfOwnOutage(edits)), end = Date.parse(edits.status.at) || start;
  const periods = first(item, ".pane")?.dataset.periods.split(" ") ?? [];
  return periods.map(period => period.split("/")).some(([from, until]) => from <= end && start <= until);
};

// The logs were centered on another event. They now open at the first line that the list cites.
const refocusLogs = story => {
  const pane = first(story, ".pane");
  if (!pane) return;
  first(pane, "h2").textContent = "Logs";
  first(pane, ".first")?.classList.remove("first");
  pane.dataset.focus = targetsOf(first(story, ".sequence")).find(id => hasTarget(pane, [id])) ?? "";
};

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
  const kept = all(page, ":is(.lead, .status) > [data-kind], [data-warning], :is(.pane, .draw) > h2")
    .filter(item => item.matches("h2") || /\d:\d\d/.test(textOf(item) || lineOf(item)));
  for (const item of note ? kept : []) endOf(item).append(make("i.source.logged-day", " ", note));
};
