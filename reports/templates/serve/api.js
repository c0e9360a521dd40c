// Talks to the API of the server, which docs/reference/serve.md describes.

const REQUEST_TIMEOUT_MS = 90_000;
const RETRIED_STATUSES = [408, 429, 502, 503, 504];

export const ACCEPTED = 202;
export const UNAUTHORIZED = 401;
export const CONFLICT = 409;

/**
 * @typedef {object} Case
 * @property {string} id
 * @property {string} page
 * @property {"receiving" | "waiting" | "reading" | "done" | "failed"} state
 * @property {string | null} reading
 * @property {{size: number, received: number}[]} files
 */

/** @typedef {{ok: true, status: number, body: Case}} Success */
/** @typedef {{ok: false, status: number, body: {reason: string, field?: string}}} Failure */
/** @typedef {{method?: string, headers?: Record<string, string>, body?: BodyInit}} RequestOptions */

/** A request that the server turned down. `field` is the field of the form that has the mistake. */
export class Refusal extends Error {
  /** @param {Failure} failure */
  constructor({ status, body }) {
    // The server's own reason for a missing key is written for scripts.
    super(status === UNAUTHORIZED ? "Your sign-in has expired." : body.reason);
    this.status = status;
    this.field = body.field;
  }
}

/**
 * Resolves to null if the request is worth repeating.
 * @param {string} path @param {RequestOptions} options
 * @returns {Promise<Success | Failure | null>}
 */
export async function request(path, options = {}) {
  const headers = { Accept: "application/json", ...options.headers };
  const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
  try {
    const response = await fetch(path, { ...options, headers, signal });
    if (RETRIED_STATUSES.includes(response.status)) return null;
    // A proxy can respond with something other than JSON.
    const isJson = response.headers.get("Content-Type")?.includes("json");
    const body = isJson ? await response.json() : { reason: `The server responded with HTTP ${response.status}.` };
    return { ok: response.ok, status: response.status, body };
  } catch {
    return null;
  }
}

/** @param {number} seconds @returns {Promise<void>} */
export function sleep(seconds) {
  return new Promise(resolve => setTimeout(resolve, seconds * 1000));
}
