// Gets the tokens of Markdown texts from the server: cached, in batches, and one request at a time.

import { post } from "./api.js";

const MAX_TEXTS = 200; // The limits of a batch: see serving/api/markdown.py.
const MAX_CHARACTERS = 20_000;
const MAX_CACHED = 1000;
const PAUSE_MS = 150; // A streaming answer uses at most a third of the caller's rate limit.
const TIMEOUT_MS = 30_000;

/** @type {Map<string, Api.MarkdownToken[]>} The least recently used comes first. */
const cache = new Map();
/** @type {{ source: Api.MarkdownText, resolve: (tokens?: Api.MarkdownToken[]) => void }[]} */
const queue = [];
let lastBatch = Promise.resolve();

/** @param {Api.MarkdownText} source */
export function getCachedTokens(source) {
  const tokens = cache.get(JSON.stringify(source));
  if (tokens) remember(source, tokens);
  return tokens;
}

/** @param {Api.MarkdownText} source @param {Api.MarkdownToken[]} tokens */
export function remember(source, tokens) {
  const key = JSON.stringify(source);
  cache.delete(key);
  cache.set(key, tokens);
  if (cache.size > MAX_CACHED) cache.delete(cache.keys().next().value);
}

/**
 * Return a text's tokens, or nothing if it is too long or the request fails.
 * @param {Api.MarkdownText} source @returns {Promise<Api.MarkdownToken[] | undefined>}
 */
export async function loadTokens(source) {
  if (source.text.length > MAX_CHARACTERS) return undefined;
  lastBatch = lastBatch.then(sendBatch);
  return new Promise((resolve) => queue.push({ source, resolve }));
}

async function sendBatch() {
  if (!queue.length) return;
  await new Promise((resolve) => setTimeout(resolve)); // Lets the rest of the view join the batch.
  const batch = takeBatch();
  const body = { texts: batch.map(({ source }) => source) };
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  /** @type {Api.MarkdownOut} */
  const failure = { tokens: [] };
  const { tokens } = await post("/markdown", { body, signal }).catch(() => failure);
  for (const [index, { source, resolve }] of batch.entries()) {
    if (tokens[index]) remember(source, tokens[index]);
    resolve(tokens[index]);
  }
  await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
}

function takeBatch() {
  const batch = [];
  let characters = 0;
  while (queue.length && batch.length < MAX_TEXTS) {
    characters += queue[0].source.text.length;
    if (characters > MAX_CHARACTERS) break;
    batch.push(queue.shift());
  }
  return batch;
}
