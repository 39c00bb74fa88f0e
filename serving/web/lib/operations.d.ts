// Derives the argument and the result of each call from the types that `make lint` generates from the OpenAPI document.

import type { paths } from "../../../out/api.js";

type Json<Value> = { content: { "application/json": Value } };

/** These two serve only this page, so the document omits them. See serving/http/oauth.py. */
interface SignInRelay {
  "/auth/authorize": {
    post: {
      requestBody: Json<{ state: string; code_challenge: string; redirect_uri: string; prompt: string | null }>;
      responses: { 200: Json<{ url: string }> };
    };
  };
  "/auth/token": {
    post: {
      requestBody: Json<{ code: string; code_verifier: string; redirect_uri: string }>;
      responses: { 200: Json<{ access_token: string }> };
    };
  };
}

type Paths = paths & SignInRelay;

/** `T[Key]`, or `never` if there is no such key. */
type Get<T, Key> = T extends unknown ? Exclude<T[Key & keyof T], undefined> : never;
type OrEmpty<T> = [T] extends [never] ? {} : T;

export type Method = "get" | "post" | "put" | "patch" | "delete";
export type Path<M extends Method> = { [P in keyof Paths]: Paths[P] extends Record<M, {}> ? P : never }[keyof Paths];

type Part<M, P, Name> = Get<Get<Get<Paths, P>, M>, Name>;
type Parameters<M, P, Place> = Get<Part<M, P, "parameters">, Place>;
type Body<M, P> = Get<Get<Part<M, P, "requestBody">, "content">, "application/json" | "multipart/form-data">;
type Content<M, P, Type> = Get<Get<Get<Part<M, P, "responses">, 200 | 201 | 202>, "content">, Type>;

/** The path and query parameters by name, with `body` and `headers`. */
export type Input<M, P> = OrEmpty<Parameters<M, P, "path">> &
  OrEmpty<Parameters<M, P, "query">> &
  ([Body<M, P>] extends [never] ? {} : { body: Body<M, P> }) & {
    headers?: Parameters<M, P, "header">;
    signal?: AbortSignal;
  };
export type Output<M, P> = OrEmpty<Content<M, P, "application/json">>;
export type Frame<M, P> = Content<M, P, "text/event-stream">;

export type Call<M extends Method> = <P extends Path<M>>(
  path: P,
  ...input: {} extends Input<M, P> ? [Input<M, P>?] : [Input<M, P>]
) => Promise<Output<M, P>>;
