// What a report on the upload server has in place of the editor.
for (const story of SERVED ? all(document, "[data-story]") : []) {
  const link = (name, label, href) => make(name, { href }, label);
  const buttons = first(story, ".about .buttons");
  buttons.append(link("a.prepare.screen-only", "Download to edit", "?download"));
  if (CASE_PATH) buttons.append(link("a.prepare.screen-only", "Back to the case", CASE_PATH));
  if (CASE_PATH && !hasOutage(story)) {
    const again = link("a", "Analyze again with its time", `${CASE_PATH}#again`);
    first(story, ".status").after(make("p.offer.screen-only", "Was something out? ", again, "."));
  }
}
