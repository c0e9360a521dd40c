// Opens pages and proofs. Without this script, the style sheets do that for the target of a link.
const incidentOf = part => part.dataset.story ?? part.dataset.page;

// A page is shown with its parts of the appendix.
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
  if (target.matches(".proof")) target.hidden = false;
}, { capture: true });
addEventListener("hashchange", () => { if (location.hash.length < 2) openPage(LEADING); });
// The page stays where it is, and any number of proofs can be open.
addEventListener("click", event => {
  const link = event.target.closest(".cite");
  if (!link) return;
  event.preventDefault();
  event.stopPropagation();
  const proof = document.getElementById(targetOf(link));
  proof.hidden = !proof.hidden;
  link.ariaExpanded = !proof.hidden;
}, { capture: true });
