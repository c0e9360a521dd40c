// The rows that the administrator adds to the Impact table. Their cells are among the texts of the edits.
const ADDED_IMPACT = "impact-", OUTAGE_IMPACT = `${ADDED_IMPACT}outage`;

const writeDuration = (start, end) => {
  const seconds = (Date.parse(end) - Date.parse(start)) / 1000, minutes = Math.round(seconds / 60);
  if (!(seconds > 0)) return "";
  if (seconds < 120 && seconds % 60) return `${seconds} s`;
  const parts = [[Math.floor(minutes / 60), "h"], [minutes % 60, "min"]];
  return parts.filter(([count]) => count).flat().join(" ");
};

const periodCells = (clock, start, end, isOngoing) => {
  const write = at => at ? writeTyped(clock, at) : "Unknown";
  return { From: write(start), Until: isOngoing ? "Ongoing" : write(end), Duration: writeDuration(start, end) };
};

const makeGroup = (...parts) => {
  const group = make(...parts);
  group.dataset.group = "";
  return group;
};

// A page without a logged impact has no table yet, and perhaps no section for it.
const impactTable = page => {
  if (!first(page, ".impact")) {
    first(page, ".events").before(makeGroup("section.part.impact", make("h2", "Impact"), make("div")));
  }
  if (!first(page, ".impact table")) {
    const table = makeGroup("table.guests.unavailable", make("thead", make("tr")), make("tbody"));
    const content = first(page, ".impact > div");
    if (content) content.prepend(table);
    else first(page, ".impact > h2").after(table);
  }
  return first(page, ".impact table");
};

const makeCell = name => {
  const words = make("span.words");
  words.dataset.name = name;
  if (name === "What") return make("th", { scope: "row" }, words);
  const cell = make("td", words);
  if (name === "Effect") cell.className = "effect";
  else cell.dataset.label = name;
  return cell;
};

// The cells stay empty here, and get their words as any other item does.
const addImpactRows = (page, edits, clock) => {
  for (const [key, cells] of Object.entries(edits.texts)) {
    if (!key.startsWith(ADDED_IMPACT) || itemOf(page, key)) continue;
    const table = impactTable(page), [head] = table.tHead.rows, [body] = table.tBodies;
    const columns = () => [...head.cells].map(cell => cell.textContent);
    for (const name of Object.keys(cells).filter(each => !columns().includes(each))) {
      head.append(make("th", { scope: "col" }, name));
      for (const row of all(body, "[data-key]")) row.append(makeCell(name));
      for (const cell of all(body, ".proof > td")) cell.colSpan += 1;
    }
    const row = body.appendChild(make("tr", ...columns().map(makeCell)));
    Object.assign(row.dataset, { key, stated: "" });
    const note = row.cells[0].appendChild(sourceNote());
    note.dataset.utc = ` (${SETTINGS.stated}, times in ${clock.zone})`;
  }
};
