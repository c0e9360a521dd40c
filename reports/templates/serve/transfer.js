// Sends files in chunks, and resumes after an interrupted connection.
import { oneOf } from "../scripts/dom.js";
import { CONFLICT, Refusal, request, sleep } from "./api.js";
import { megabytes, showUploadStatus, sumBytes } from "./status.js";

/** @import { Case, RequestOptions } from "./api.js" */
/** @import { ChosenFile } from "./choices.js" */

const CHUNK_BYTES = 4 * 2 ** 20;
const LONGEST_RETRY_S = 15;

/** @param {number} failures */
async function waitToRetry(failures) {
  const seconds = Math.min(2 ** failures, LONGEST_RETRY_S);
  showUploadStatus(`The connection was interrupted. The upload will resume in ${seconds} s. Keep this page open.`);
  await sleep(seconds);
}

/** @param {string} path @param {RequestOptions} options */
async function requestUntilAnswered(path, options = {}) {
  for (let failures = 0; ; failures++) {
    const response = await request(path, options);
    if (response?.ok) return response.body;
    if (response) throw new Refusal(response);
    await waitToRetry(failures);
  }
}

/**
 * A read error must not be mistaken for a network error, which would be retried indefinitely.
 * @param {File} file @param {number} start @param {number} end
 */
async function readBytes(file, start, end) {
  const part = file.size ? file.slice(start, end) : file;
  try {
    return await part.arrayBuffer();
  } catch (error) {
    throw new Error(`${file.name} cannot be read. Check its permissions, and choose it again.`, { cause: error });
  }
}

/** @param {string} path @param {File} file @param {number} start */
async function sendChunk(path, file, start) {
  const end = Math.min(start + CHUNK_BYTES, file.size);
  const headers = { "Content-Range": `bytes ${start}-${end - 1}/${file.size}` };
  const body = await readBytes(file, start, end);
  return request(path, { method: "PUT", headers, body });
}

/** @param {Case} state */
function showUploadProgress(state) {
  const received = sumBytes(state.files, "received");
  const total = sumBytes(state.files, "size");
  oneOf(document, "#upload-progress", HTMLProgressElement).value = received / total;
  showUploadStatus(`${megabytes(received)} of ${megabytes(total)} MB uploaded. Keep this page open.`);
}

/** @param {ChosenFile} chosen */
function describeFile({ file, name, directory }) {
  const modified = Math.max(0, file.lastModified / 1000);
  return { name, directory, size: file.size, modified };
}

/**
 * Creates the case that expects these files, unless one of them cannot be read.
 * @param {ChosenFile[]} chosen @param {Record<string, string>} options
 */
export async function announceCase(chosen, options) {
  for (const { file } of chosen) await readBytes(file, 0, 1);
  const headers = { "Content-Type": "application/json" };
  const body = JSON.stringify({ ...options, files: chosen.map(describeFile) });
  return requestUntilAnswered("/cases", { method: "POST", headers, body });
}

/**
 * The server decides where each chunk starts, because an interrupted chunk may have arrived in part.
 * @param {Case} announced @param {ChosenFile[]} chosen
 */
export async function sendFiles(announced, chosen) {
  const path = `/cases/${announced.id}`;
  let state = announced;
  let failures = 0;
  for (;;) {
    const index = state.files.findIndex(file => file.received < file.size);
    const expected = state.files[index];
    const next = chosen[index];
    if (!expected || !next) return;
    showUploadProgress(state);
    const response = await sendChunk(`${path}/${index}`, next.file, expected.received);
    if (response?.ok) {
      state = response.body;
      failures = 0;
    } else if (response && response.status !== CONFLICT) {
      throw new Refusal(response);
    } else {
      await waitToRetry(failures);
      failures += 1;
      state = await requestUntilAnswered(path);
    }
  }
}
