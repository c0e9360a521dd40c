// Puts the finished report and brief together. The screen, the printout, the copy and the saved file all show these.

// Only the first page was delivered with the tools.
const originalStory = outage => {
  const story = Object.assign(clone(STORIES.get(outage)), { hidden: false });
  if (outage !== LEADING) first(story, ".back").replaceWith(clone(first(SOURCE, ".tools")));
  return story;
};

const originalBrief = outage => make("main", clone(BRIEFS.get(outage)));

const targetOf = link => link.getAttribute("href").slice(1);
const targetsOf = root => all(root, "a[href^='#']").map(targetOf);
const hasTarget = (root, targets) => all(root, "[id]").some(element => targets.includes(element.id));
const copyOf = selector => all(SOURCE, selector).map(clone);
const makeFold = (title, contents, children, properties = {}) => {
  const summary = make("summary", make("b", title), " ", make("span", contents));
  return make("details", properties, summary, make("div", ...children));
};

// The title of a repair repeats the follow-up that leads to it, so both go together.
const keptRepairs = (story, withdrawn) => {
  const linked = targetsOf(story), orphaned = withdrawn.flatMap(targetsOf).filter(id => !linked.includes(id));
  const further = copyOf("#repairs");
  for (const repair of further.flatMap(part => all(part, ".repair"))) {
    if (!isWarning(repair) && hasTarget(repair, orphaned)) repair.remove();
  }
  return further.filter(part => first(part, ".repair"));
};

// The findings and the other incidents would repeat what the administrator has corrected. The evidence stays.
const makeAppendix = (story, edits, withdrawn) => {
  const repairs = keptRepairs(story, withdrawn), linked = targetsOf(story);
  const own = new Set(all(story, "[id]").map(element => element.id));
  const missing = selector => all(SOURCE, selector).filter(part => !own.has(part.id));
  const guests = edits.isOwnOutage ? [] : copyOf(`[data-guests="${story.dataset.story}"]`);
  // The rows of a stated outage still cite the logs that have left its page.
  const panes = missing(".pane").filter(pane => hasTarget(pane, linked)).map(pane => make("section", clone(pane)));
  const lines = missing(".log[id]").map(clone);
  const quoted = lines.length ? [makeFold("Quoted log lines", `${lines.length} in total.`, lines)] : [];
  const sources = make("section", make("h2", "Evidence"), ...quoted, ...copyOf("#sources, #redaction"));
  const contents = repairs.length ? "Repairs, evidence and sources." : "Evidence and sources.";
  const day = nameLoggedDay(story), parts = [...guests, ...repairs, ...panes, sources];
  if (day) parts.unshift(make("p.m", day));
  return makeFold("Appendix", contents, parts, { id: "appendix" });
};

const removeDeadLinks = report => {
  const ids = new Set(all(report, "[id]").map(element => element.id));
  for (const link of all(report, "a[href^='#']")) if (!ids.has(targetOf(link))) link.remove();
};

// The lines of a statement go with its link.
const removeOrphanedProofs = story => {
  const linked = new Set(all(story, ".cite").map(targetOf));
  for (const proof of all(story, ".proof")) if (!linked.has(proof.id)) proof.remove();
};

// Returns the `main` element of both versions, and the echoes that the report has lost.
const compose = ({ outage, edits }) => {
  const story = originalStory(outage), brief = originalBrief(outage);
  const { stated, withdrawn } = drawReport(story, edits);
  drawBrief(brief, story, edits, stated);
  // The steps that a reworded follow-up led to need no longer fit it.
  for (const key of Object.keys(edits.texts)) removeAll(story, `.follow-up [data-key="${key}"] > a`);
  // Nor does the evidence of the original headline prove another.
  if ("title" in edits.texts) removeAll(story, "h1 .cite");
  if (edits.shown.logs === false) removeAll(story, ".cite");
  removeOrphanedProofs(story);
  const report = make("main", story, makeAppendix(story, edits, withdrawn), ...copyOf("main > footer"));
  const echoes = removeEchoes(report, originalStory(outage), edits);
  removeDeadLinks(report);
  if (hasEdits(edits)) for (const page of [report, brief]) first(page, ".edit-legend").hidden = false;
  return { report, brief, echoes };
};
