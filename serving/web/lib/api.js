// The HTTP client: bearer tokens, JSON, problem+json and server-sent events.
//
// A call names its operation as the OpenAPI document does, so that the type checker can verify it:
// `put("/rooms/{id}/votes/{uid}", { id, uid, body })`. Parameters that are not in the path go into the query.

/** @import { Call, Frame, Input, Method, Output, Path } from "./operations.js" */
/** @typedef {{ body?: unknown, headers?: unknown, signal?: AbortSignal }} AnyInput */

import { h, sleep } from "./dom.js";

/** Stored per tab and never in a cookie, so that no other site can make the browser send it. */
export const token = {
  get: () => sessionStorage.getItem("token"),
  /** @param {string} value */
  set: (value) => sessionStorage.setItem("token", value),
  drop: () => sessionStorage.removeItem("token"),
};

/** An API error (RFC 9457). `status` is 0 if the server could not be reached. */
export class Problem extends Error {
  /** @param {Partial<Api.Problem>} problem */
  constructor({
    status = 0,
    detail = "Parley cannot be reached. Try again in a moment.",
    what_to_do = "",
    code = "",
    errors = [],
  } = {}) {
    super(`${detail} ${what_to_do}`.trim());
    this.status = status;
    this.code = code;
    this.errors = errors;
    this.retryable = [0, 429, 502, 503, 504].includes(status);
  }
}

/**
 * An error that a form shows beside its control named `field`.
 * @param {string} field @param {string} message
 */
export const fieldProblem = (field, message) => new Problem({ detail: message, errors: [{ field, message }] });

/**
 * A template tag that URL-encodes each value. It builds links, such as those to other views.
 * @param {TemplateStringsArray} parts @param {string[]} values
 */
export const path = (parts, ...values) => String.raw(parts, ...values.map(encodeURIComponent));

/** Without a token, the header proves that a request with the session cookie comes from this page. */
const getAuthHeaders = () =>
  token.get() ? { authorization: `Bearer ${token.get()}` } : { "x-requested-with": "parley" };

/**
 * The URL is relative, since the server may be under a prefix.
 * @param {string} template @param {Record<string, unknown>} parameters
 */
function buildUrl(template, parameters) {
  let url = template.slice(1);
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters)) {
    if (template.includes(`{${name}}`)) url = url.replace(`{${name}}`, encodeURIComponent(String(value)));
    else if (value != null) query.set(name, String(value));
  }
  return String(query) ? `${url}?${query}` : url;
}

/** @param {Method} method @param {string} template @param {AnyInput} input */
async function request(method, template, { body, signal, headers: extraHeaders, ...parameters } = {}) {
  const headers = {
    ...Object(extraHeaders),
    ...getAuthHeaders(),
    ...(body ? { "content-type": "application/json" } : {}),
  };
  const options = { method: method.toUpperCase(), headers, signal, body: JSON.stringify(body) };
  const response = await fetch(buildUrl(template, parameters), options).catch((error) => {
    throw error.name === "AbortError" ? error : new Problem();
  });
  if (response.ok) return response;
  throw new Problem({ ...(await response.json().catch(() => ({}))), status: response.status });
}

/** @type {<M extends Method>(method: M) => Call<M>} */
const createCall =
  (method) =>
  async (template, ...input) => {
    const response = await request(method, template, input[0]);
    return response.status === 204 ? null : response.json();
  };

export const get = createCall("get");
export const post = createCall("post");
export const put = createCall("put");
export const patch = createCall("patch");
export const del = createCall("delete");

/**
 * Load the API's JSON schemas, by name.
 * @returns {Promise<Record<string, import("./schema-form.js").JsonSchema>>}
 */
export async function getSchemas() {
  const response = await request("get", "/openapi.json", {});
  return (await response.json()).components.schemas;
}

/**
 * Run `load` every `seconds()` while the tab is visible, until `signal` aborts. Retryable errors are ignored.
 * @param {() => Promise<unknown>} load @param {() => number} seconds @param {AbortSignal} signal
 */
export async function poll(load, seconds, signal) {
  for (let second = 1; ; second++) {
    await sleep(1000, signal);
    if (!document.hidden && second % seconds() === 0)
      await load().catch((error) => error.retryable || Promise.reject(error));
  }
}

/**
 * Yield server-sent events as `{event, data, id}`. Uses fetch, because EventSource cannot POST or send a token.
 * @template {Method} M
 * @template {Path<M>} P
 * @param {M} method @param {P} template @param {Input<M, P>} input
 * @param {Action} [onOpen] Called once the server has accepted the request.
 * @returns {AsyncGenerator<Frame<M, P> & { id?: string }>}
 */
export async function* streamEvents(method, template, input, onOpen) {
  const response = await request(method, template, input);
  onOpen?.();
  if (!response.body) return;
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  const next = () =>
    reader.read().catch((error) => {
      throw error.name === "AbortError" ? error : new Problem();
    });
  let rest = "";
  for (let chunk = await next(); !chunk.done; chunk = await next()) {
    const blocks = (rest + chunk.value).split("\n\n");
    rest = blocks.pop() ?? "";
    for (const lines of blocks.map((block) => block.split("\n"))) {
      /** @param {string} name */
      const field = (name) => lines.find((line) => line.startsWith(name))?.slice(name.length);
      const data = field("data: ");
      if (!data) continue;
      const frame = /** @type {Frame<M, P>} */ ({ event: field("event: "), data: JSON.parse(data) });
      yield Object.assign({ id: field("id: ") }, frame);
    }
  }
}

/**
 * POST a form and report progress from 0 to 1. Uses XMLHttpRequest, because fetch has no upload progress.
 * @template {Path<"post">} P
 * @param {P} template @param {Input<"post", P>} input @param {(share: number) => void} onProgress
 * @returns {Promise<Output<"post", P>>}
 */
export function upload(template, input, onProgress) {
  /** @type {AnyInput} */
  const { body, ...parameters } = input;
  const form = new FormData();
  for (const [name, values] of Object.entries(body ?? {})) {
    for (const value of [values].flat()) if (value) form.append(name, value);
  }
  return new Promise((resolve, reject) => {
    const xhr = Object.assign(new XMLHttpRequest(), { responseType: "json" });
    xhr.open("POST", buildUrl(template, parameters));
    for (const header of Object.entries(getAuthHeaders())) xhr.setRequestHeader(...header);
    xhr.upload.onprogress = ({ loaded, total }) => onProgress(loaded / total);
    xhr.onloadend = () => {
      const { status, response } = xhr;
      if (status >= 200 && status < 300) resolve(response);
      else reject(new Problem({ ...response, status }));
    };
    xhr.send(form);
  });
}

/**
 * @template {Path<"get">} P
 * @param {P} template @param {Input<"get", P>} input
 */
export const getText = async (template, input) => (await request("get", template, input)).text();

/**
 * Save a response as a file. A plain link would not carry the token.
 * @template {Path<"get">} P
 * @param {P} template @param {Input<"get", P>} input @param {string} name
 */
export async function download(template, input, name) {
  const href = URL.createObjectURL(await (await request("get", template, input)).blob());
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
