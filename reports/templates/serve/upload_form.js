// Submits the upload form, and shows what the server refuses.
import { all, allOf, make, one, oneOf, removeAll } from "../scripts/dom.js";
import { Refusal, UNAUTHORIZED } from "./api.js";
import { chosenFiles, clearChoices, enableChoices } from "./choices.js";
import { showUploadStatus } from "./status.js";
import { announceCase, sendFiles } from "./transfer.js";

/** @param {HTMLFormElement} form */
function readOptions(form) {
  const fields = [...allOf(form, ".fields input", HTMLInputElement), ...allOf(form, "textarea", HTMLTextAreaElement)];
  return Object.fromEntries(fields.map(field => [field.name, field.value]));
}

/** @param {HTMLFormElement} form */
function clearMistake(form) {
  removeAll(form, ".mistake");
  one(form, "#upload-sign-in").hidden = true;
  for (const field of all(form, "[aria-invalid]")) {
    field.removeAttribute("aria-invalid");
    field.removeAttribute("aria-describedby");
  }
  showUploadStatus("");
}

/** @param {HTMLElement} field @param {string} reason */
function markField(field, reason) {
  const message = make("p", { id: "upload-mistake", className: "mistake", role: "alert" }, reason);
  field.after(message);
  field.setAttribute("aria-invalid", "true");
  field.setAttribute("aria-describedby", message.id);
  field.closest("details")?.setAttribute("open", "");
  field.focus();
}

/** @param {HTMLFormElement} form @param {unknown} error */
function showMistake(form, error) {
  const reason = error instanceof Error ? error.message : String(error);
  const refusal = error instanceof Refusal ? error : null;
  const field = refusal?.field ? document.getElementById(`upload-${refusal.field}`) : null;
  one(form, "#upload-sign-in").hidden = refusal?.status !== UNAUTHORIZED;
  if (field) {
    showUploadStatus("Nothing was uploaded. Correct the marked field.", { isError: true });
    markField(field, reason);
  } else {
    showUploadStatus(reason, { isError: true });
    one(form, "#upload-status").scrollIntoView({ block: "center" });
  }
}

/** @param {HTMLFormElement} form @param {boolean} isUploading */
function setUploading(form, isUploading) {
  for (const control of all(form, "#bundle, button")) control.toggleAttribute("disabled", isUploading);
  window.onbeforeunload = isUploading ? event => event.preventDefault() : null;
  one(form, "#upload-link").hidden = true;
  one(form, "#upload-progress").hidden = true;
}

/** @param {HTMLFormElement} form @param {string} address */
function showStartedUpload(form, address) {
  const note = one(form, "#upload-link");
  oneOf(note, "a", HTMLAnchorElement).href = address;
  note.hidden = false;
  one(form, "#upload-progress").hidden = false;
  note.scrollIntoView({ block: "nearest" });
}

/** @param {HTMLFormElement} form */
async function upload(form) {
  const chosen = chosenFiles();
  clearMistake(form);
  if (chosen.length === 0) {
    one(form, "#bundle").focus();
    showUploadStatus("Choose at least one file.", { isError: true });
    return;
  }
  setUploading(form, true);
  try {
    const announced = await announceCase(chosen, readOptions(form));
    showStartedUpload(form, announced.page);
    await sendFiles(announced, chosen);
    // The Back button can restore this page as it is.
    setUploading(form, false);
    clearChoices();
    showUploadStatus("The upload is complete.");
    location.assign(`/cases/${announced.id}`);
  } catch (error) {
    setUploading(form, false);
    showMistake(form, error);
  }
}

/** @param {HTMLFormElement} form */
export function enableUpload(form) {
  enableChoices(form);
  form.addEventListener("submit", event => {
    event.preventDefault();
    upload(form);
  });
}
