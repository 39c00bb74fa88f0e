// The HTTP client: bearer tokens, JSON, problem+json and server-sent events.

import { h, sleep } from "./dom.js";

/** Stored per tab and never in a cookie, so that no other site can make the browser send it. */
export const token = {
  get: () => sessionStorage.getItem("token"),
  set: (value) => sessionStorage.setItem("token", value),
  drop: () => sessionStorage.removeItem("token"),
};

/** An API error (RFC 9457). `status` is 0 if the server could not be reached. */
export class Problem extends Error {
  constructor({
    status = 0,
    detail = "Parley cannot be reached. Try again in a moment.",
    what_to_do = "",
    errors = [],
  } = {}) {
    super(`${detail} ${what_to_do}`.trim());
    this.status = status;
    this.errors = errors;
    this.retryable = [0, 429, 502, 503, 504].includes(status);
  }
}

/** An error that a form shows beside its control named `field`. */
export const fieldProblem = (field, message) => new Problem({ detail: message, errors: [{ field, message }] });

/** A template tag that URL-encodes each value. Paths are relative, since the server may be under a prefix. */
export const path = (parts, ...values) => String.raw(parts, ...values.map(encodeURIComponent));

/** Without a token, the header proves that a request with the session cookie comes from this page. */
const getAuthHeaders = () =>
  token.get() ? { authorization: `Bearer ${token.get()}` } : { "x-requested-with": "parley" };

async function request(method, url, body, signal, extraHeaders) {
  const headers = { ...extraHeaders, ...getAuthHeaders(), ...(body && { "content-type": "application/json" }) };
  const response = await fetch(url, { method, headers, signal, body: JSON.stringify(body) }).catch((error) => {
    throw error.name === "AbortError" ? error : new Problem();
  });
  if (response.ok) return response;
  throw new Problem({ ...(await response.json().catch(() => ({}))), status: response.status });
}

const call = (method) => async (url, body, headers) => {
  const response = await request(method, url, body, undefined, headers);
  return response.status === 204 ? null : response.json();
};

export const [get, post, put, patch, del] = ["GET", "POST", "PUT", "PATCH", "DELETE"].map(call);

/** Run `load` every `seconds()` while the tab is visible, until `signal` aborts. Retryable errors are ignored. */
export async function poll(load, seconds, signal) {
  for (let second = 1; ; second++) {
    await sleep(1000, signal);
    if (!document.hidden && second % seconds() === 0)
      await load().catch((error) => error.retryable || Promise.reject(error));
  }
}

/** Yield server-sent events as `{kind, data}`. Uses fetch, because EventSource cannot POST or send a token. */
export async function* streamEvents(url, { body, signal } = {}) {
  const response = await request(body ? "POST" : "GET", url, body, signal);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  const next = () =>
    reader.read().catch((error) => {
      throw error.name === "AbortError" ? error : new Problem();
    });
  let rest = "";
  for (let chunk = await next(); !chunk.done; chunk = await next()) {
    const blocks = (rest + chunk.value).split("\n\n");
    rest = blocks.pop();
    for (const lines of blocks.map((block) => block.split("\n"))) {
      const field = (name) => lines.find((line) => line.startsWith(name))?.slice(name.length);
      if (field("data: ")) yield { kind: field("event: "), data: JSON.parse(field("data: ")) };
    }
  }
}

/** POST a form and report progress from 0 to 1. Uses XMLHttpRequest, because fetch has no upload progress. */
export function upload(url, form, onProgress) {
  return new Promise((resolve, reject) => {
    const xhr = Object.assign(new XMLHttpRequest(), { responseType: "json" });
    xhr.open("POST", url);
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

/** Save a response as a file. A plain link would not carry the token. */
export async function download(url, name) {
  const href = URL.createObjectURL(await (await request("GET", url)).blob());
  h("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
