// Every page also works without this script. It adds resumable uploads, live progress and copy buttons.
import { all, allOf, find, make, one } from "../scripts/dom.js";
import { enableUpload } from "./upload_form.js";
import { enablePreparation, followProgress } from "./waiting.js";

const CONFIRMATION_MS = 2000;

/** @param {HTMLElement} button */
function enableCopy(button) {
  const label = button.textContent;
  const field = one(document, `#${button.dataset.copy}`);
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
  button.addEventListener("click", async () => {
    const isCopied = await copyField(field);
    button.textContent = isCopied ? "Copied" : "Press Ctrl+C";
    setTimeout(() => button.replaceChildren(label), CONFIRMATION_MS);
  });
}

/**
 * Resolves to whether the text was copied. If not, it is left selected.
 * @param {HTMLInputElement | HTMLTextAreaElement} field
 */
async function copyField(field) {
  try {
    await navigator.clipboard.writeText(field.value);
    return true;
  } catch {
    // Browsers provide the clipboard API only over HTTPS and on localhost.
    field.select();
    return document.execCommand("copy");
  }
}

/** @param {HTMLElement} input */
function suggestTimeZones(input) {
  const options = Intl.supportedValuesOf("timeZone").map(zone => new Option(zone));
  const list = make("datalist", { id: `${input.id}-list` }, ...options);
  input.after(list);
  input.setAttribute("list", list.id);
}

document.documentElement.classList.add("script");
all(document, "[data-copy]").forEach(enableCopy);
all(document, "[data-prepare]").forEach(enablePreparation);
all(document, "input[name$=timezone]").forEach(suggestTimeZones);
all(document, "#progress").forEach(followProgress);
allOf(document, "#upload", HTMLFormElement).forEach(enableUpload);
find(document, "#server-address")?.replaceChildren(location.origin);
