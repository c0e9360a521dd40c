// Collects and lists the files that are chosen or dropped. A file input has only its latest choice.
import { make, makeButton, one, oneOf } from "../scripts/dom.js";
import { megabytes, showUploadStatus, sumBytes } from "./status.js";

/**
 * The files of one directory share the number `directory`, and their `name` is a path that begins with it.
 * @typedef {{file: File, name: string, directory?: number}} ChosenFile
 */

const LEAST_BYTES_AS_MB = 100_000;

/**
 * No choice is skipped as a duplicate, because the files of two nodes can agree in name, size and time.
 * @type {Set<ChosenFile[]>}
 */
const choices = new Set();
let directoryCount = 0;

export function chosenFiles() {
  return [...choices].flat();
}

export function clearChoices() {
  const list = one(document, "#upload-files");
  choices.clear();
  list.replaceChildren();
  list.hidden = true;
}

function showChoices() {
  const count = chosenFiles().length;
  one(document, "#upload-files").hidden = count === 0;
  showUploadStatus(`${count} ${count === 1 ? "file is" : "files are"} ready to upload.`);
}

/** @param {ChosenFile[]} choice */
function describeSize(choice) {
  const files = choice.map(each => each.file);
  const bytes = sumBytes(files, "size");
  return bytes < LEAST_BYTES_AS_MB ? `${bytes.toLocaleString("en-US")} bytes` : `${megabytes(bytes)} MB`;
}

/** @param {ChosenFile[]} choice @param {HTMLElement} row */
function removeChoice(choice, row) {
  choices.delete(choice);
  row.remove();
  showChoices();
  one(document, "#bundle").focus();
}

/** @param {string} label @param {ChosenFile[]} choice */
function addChoice(label, choice) {
  const row = make("li", {}, `${label} (${describeSize(choice)})`);
  const button = makeButton("Remove", () => removeChoice(choice, row), "secondary");
  button.setAttribute("aria-label", `Remove ${label}`);
  row.append(button);
  choices.add(choice);
  one(document, "#upload-files").append(row);
  showChoices();
  row.closest("details")?.setAttribute("open", "");
  one(document, "#upload-start").scrollIntoView({ block: "nearest" });
}

/** @param {File} file */
function chooseFile(file) {
  addChoice(file.name, [{ file, name: file.name }]);
}

/** @param {ChosenFile[]} files */
function chooseDirectory(files) {
  const [first] = files;
  if (!first) {
    showUploadStatus("The directory is empty.", { isError: true });
    return;
  }
  const [name] = first.name.split("/");
  const label = `${name}/ with ${files.length} ${files.length === 1 ? "file" : "files"}`;
  const choice = files.map(each => ({ ...each, directory: directoryCount }));
  directoryCount += 1;
  addChoice(label, choice);
}

/**
 * Chromium has no global class for these entries, so `instanceof` cannot tell them apart.
 * @param {FileSystemEntry} entry @returns {entry is FileSystemDirectoryEntry}
 */
function isDirectoryEntry(entry) {
  return entry.isDirectory;
}

/** @param {FileSystemEntry} entry @returns {entry is FileSystemFileEntry} */
function isFileEntry(entry) {
  return entry.isFile;
}

/** @param {FileSystemFileEntry} entry @returns {Promise<File>} */
function openEntry(entry) {
  return new Promise((resolve, reject) => entry.file(resolve, reject));
}

/** @param {FileSystemDirectoryReader} reader @returns {Promise<FileSystemEntry[]>} */
function readMoreEntries(reader) {
  return new Promise((resolve, reject) => reader.readEntries(resolve, reject));
}

/** @param {FileSystemDirectoryEntry} directory @returns {Promise<ChosenFile[]>} */
async function listDropped(directory) {
  const reader = directory.createReader();
  const found = [];
  // A reader returns only a part of a large directory at a time.
  for (;;) {
    const entries = await readMoreEntries(reader);
    if (entries.length === 0) return found;
    for (const entry of entries.filter(isFileEntry)) {
      const file = await openEntry(entry);
      found.push({ file, name: entry.fullPath.slice(1) });
    }
    for (const entry of entries.filter(isDirectoryEntry)) {
      const inner = await listDropped(entry);
      found.push(...inner);
    }
  }
}

/** @param {DataTransferItemList} items */
async function chooseDropped(items) {
  // The items can be read only until the event ends.
  const dropped = [...items].map(item => ({ entry: item.webkitGetAsEntry(), file: item.getAsFile() }));
  for (const { entry, file } of dropped) {
    if (entry && isDirectoryEntry(entry)) {
      try {
        chooseDirectory(await listDropped(entry));
      } catch {
        const problem = `A file in ${entry.name} cannot be read. Upload the directory as an archive.`;
        showUploadStatus(problem, { isError: true });
        return;
      }
    } else if (file) {
      chooseFile(file);
    }
  }
}

/**
 * Empties a file input, so that the same file can be chosen again.
 * @param {HTMLInputElement} input
 */
function takeFiles(input) {
  const files = [...(input.files ?? [])];
  input.value = "";
  return files;
}

/** @param {HTMLFormElement} form */
export function enableChoices(form) {
  const fileInput = oneOf(form, "#bundle", HTMLInputElement);
  const directoryInput = oneOf(form, "#bundle-directory", HTMLInputElement);

  /** @param {DragEvent} event */
  function handleDrag(event) {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    form.classList.toggle("dragging", event.type === "dragover");
    if (event.type === "drop" && !fileInput.disabled) chooseDropped(event.dataTransfer.items);
  }

  fileInput.required = false;
  fileInput.addEventListener("change", () => takeFiles(fileInput).forEach(chooseFile));
  one(form, "#choose-directory").addEventListener("click", () => directoryInput.click());
  directoryInput.addEventListener("change", () => {
    const files = takeFiles(directoryInput).map(file => ({ file, name: file.webkitRelativePath }));
    chooseDirectory(files);
  });
  addEventListener("dragover", handleDrag);
  addEventListener("dragleave", handleDrag);
  addEventListener("drop", handleDrag);
}
