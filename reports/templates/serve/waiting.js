// Waits visibly for the work of the server: an analysis, or a redacted report.
import { one, oneOf } from "../scripts/dom.js";
import { ACCEPTED, UNAUTHORIZED, request, sleep } from "./api.js";
import { megabytes, setStatus, sumBytes } from "./status.js";

/** @import { Case } from "./api.js" */

const SHORT_PAUSE_S = 0.2;
const LONG_PAUSE_S = 3;

/** @param {Case} state */
function hasEnded(state) {
  return state.state === "done" || state.state === "failed";
}

/** @param {Case} state */
function describeProgress(state) {
  if (hasEnded(state)) return "The analysis has ended.";
  if (state.state === "receiving") return `${megabytes(sumBytes(state.files, "received"))} MB received.`;
  if (state.state === "waiting") return "Waiting in the queue.";
  return state.reading ? `Reading ${state.reading}` : "The analysis is running.";
}

/**
 * Returns whether the server renders another page than the one with this line. A queued case has that of its analysis.
 * @param {HTMLElement} line @param {Case} state
 */
function isOutdated(line, state) {
  const wasReceiving = line.dataset.state === "receiving";
  const isReceiving = state.state === "receiving";
  return hasEnded(state) || wasReceiving !== isReceiving;
}

function isTypingTicketNumber() {
  const field = oneOf(document, "#ticket-number", HTMLInputElement);
  return field.value !== field.defaultValue || field === document.activeElement;
}

/** @param {HTMLElement} line */
export async function followProgress(line) {
  for (;;) {
    const response = await request(`${location.pathname}?wait=1`);
    if (!response) {
      setStatus(line, "The server is not responding. This page will keep trying.");
      await sleep(LONG_PAUSE_S);
      continue;
    }
    if (response.status === UNAUTHORIZED) break;
    if (!response.ok) {
      setStatus(line, response.body.reason);
      return;
    }
    const state = response.body;
    if (isOutdated(line, state) && !isTypingTicketNumber()) break;
    setStatus(line, describeProgress(state));
    one(document, "#result-link").hidden = !hasEnded(state);
    await sleep(hasEnded(state) ? LONG_PAUSE_S : SHORT_PAUSE_S);
  }
  location.reload();
}

/**
 * Resolves to the reason why the output was not written, or to null. The click deals with an expired sign-in.
 * @param {string} path
 */
async function waitForOutput(path) {
  for (;;) {
    const response = await request(path, { headers: { Range: "bytes=0-0" } });
    if (!response) return "The server is not responding. Try again.";
    if (response.status === ACCEPTED) continue;
    return response.ok || response.status === UNAUTHORIZED ? null : response.body.reason;
  }
}

/**
 * The redacted report is written on first use. This waits for it, and then repeats the click.
 * @param {HTMLElement} control
 */
export function enablePreparation(control) {
  const line = one(document, `#${control.dataset.status}`);
  const path = control.dataset.prepare ?? "";
  /** @type {"idle" | "waiting" | "ready"} */
  let stage = "idle";
  control.addEventListener("click", async event => {
    if (stage === "ready") return;
    event.preventDefault();
    if (stage === "waiting") return;
    stage = "waiting";
    setStatus(line, "The report is being redacted. This can take as long as the analysis did.");
    line.classList.remove("mistake");
    const failure = await waitForOutput(path);
    setStatus(line, failure ?? "");
    line.classList.toggle("mistake", Boolean(failure));
    stage = failure ? "idle" : "ready";
    if (!failure) control.click();
  });
}
