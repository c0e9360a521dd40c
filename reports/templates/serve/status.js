// Writes the status lines, and the amounts in them.
import { one } from "../scripts/dom.js";

/**
 * Screen readers announce every change of a status line, so an unchanged text is not written again.
 * @param {HTMLElement} line @param {string} text
 */
export function setStatus(line, text) {
  if (line.textContent !== text) line.textContent = text;
}

/** @param {string} text */
export function showUploadStatus(text, { isError = false } = {}) {
  const line = one(document, "#upload-status");
  setStatus(line, text);
  line.classList.toggle("bad", isError);
}

/** @template {string} Field @param {Record<Field, number>[]} files @param {Field} field */
export function sumBytes(files, field) {
  return files.reduce((total, file) => total + file[field], 0);
}

/** @param {number} bytes */
export function megabytes(bytes) {
  return (bytes / 1e6).toFixed(1);
}
