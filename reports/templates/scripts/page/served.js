// The upload server never gets an edit, and its links would keep showing what was removed. Its pages have no editor.
import { all, make, one } from "../dom.js";
import { hasOutage } from "./items.js";

// A download is the same file, so only the address tells them apart.
const ADDRESS = location.href.match(/^https?:\/\/[^/]+(?:(\/cases\/[\w-]+)\/\w+\.html|\/out\/[\w-]+)(?:[?#]|$)/);
export const IS_SERVED = ADDRESS !== null;
export const CASE_PATH = ADDRESS?.[1] ?? "";

export function offerDownload() {
  const className = "prepare screen-only";
  for (const story of all(document, "[data-story]")) {
    const buttons = one(story, ".about .buttons");
    buttons.append(make("a", { className, href: "?download" }, "Download to edit"));
    if (!CASE_PATH) continue;
    buttons.append(make("a", { className, href: CASE_PATH }, "Back to the case"));
    if (hasOutage(story)) continue;
    const again = make("a", { href: `${CASE_PATH}#again` }, "Analyze again with its time");
    one(story, ".status").after(make("p", { className: "offer screen-only" }, "Was something out? ", again, "."));
  }
}
