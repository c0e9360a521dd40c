// The script of the incident report. The page can be read without it.
import { all, one } from "./dom.js";
import { startEditor } from "./editor/editor.js";
import { setUpActivity } from "./page/activity.js";
import { followLinksIntoFolds } from "./page/folds.js";
import { setUpGuestList } from "./page/guest_table.js";
import { setUpPane } from "./page/log_pane.js";
import { setUpLookup } from "./page/outage_lookup.js";
import { followLinksToPages, openProofsInPlace } from "./page/pages.js";
import { IS_SERVED, offerDownload } from "./page/served.js";
import { copyStory } from "./page/summary.js";
import { setUpTools } from "./page/tools.js";

/**
 * Brings a page to life. The editor calls this again for each page that it draws.
 * @param {HTMLElement} page
 */
function setUpPage(page) {
  setUpTools(page, () => copyStory(page));
  all(page, ".activity").forEach(setUpActivity);
  all(page, ".pane").forEach(setUpPane);
  all(page, ".guest-list").forEach(setUpGuestList);
  all(page, "#outage-lookup").forEach(setUpLookup);
}

setUpPage(one(document, "main"));
if (IS_SERVED) offerDownload();
else startEditor(setUpPage);
followLinksToPages();
openProofsInPlace();
followLinksIntoFolds();
