// Shows the page of one incident, with its parts of the appendix. pages.css does that without this script.
const incidentOf = part => part.dataset.story ?? part.dataset.page;
const openPage = incident => {
  const main = first(document, "main"), parts = all(main, "[data-story], [data-page]");
  if (!parts.some(part => part.hidden && incidentOf(part) === incident)) return;
  for (const part of parts) part.hidden = incidentOf(part) !== incident;
  first(storyIn(main), ".buttons > [data-prepare]").before(first(main, ".tools"));
  document.title = titleOf(main);
};

document.documentElement.classList.add("live");
// The page must be open before any part of it scrolls to the target of a link.
addEventListener("reveal", ({ target }) => {
  const part = target.closest("[data-story], [data-page]");
  if (part) openPage(incidentOf(part));
}, { capture: true });
addEventListener("hashchange", () => { if (location.hash.length < 2) openPage(LEADING); });
