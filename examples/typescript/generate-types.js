// Reads Parley's OpenAPI document from standard input, and writes its TypeScript types to out/api.d.ts.

import { mkdir, writeFile } from "node:fs/promises";
import { json } from "node:stream/consumers";
import openapiTS, { astToString } from "openapi-typescript";
import ts from "typescript";

const BLOB = ts.factory.createTypeReferenceNode("Blob");

const api = await json(process.stdin);
const { schemas } = api.components;

/** Add the names of the schemas to which `part` refers, directly or not, to `names`. */
function collectSchemas(part, names = new Set()) {
  for (const [, name] of JSON.stringify(part).matchAll(/"#\/components\/schemas\/([^"]+)"/g)) {
    if (!names.has(name)) collectSchemas(schemas[name], names.add(name));
  }
  return names;
}

// A response has all of its fields, also those with a default.
const operations = Object.values(api.paths).flatMap(Object.values);
const sentByClients = collectSchemas(operations.map((operation) => operation.requestBody));
for (const [name, schema] of Object.entries(schemas)) {
  if (schema.properties && !sentByClients.has(name)) schema.required = Object.keys(schema.properties);
}

const types = await openapiTS(api, {
  // A request may omit a field that has a default.
  defaultNonNullable: false,
  // An uploaded file is a Blob, not a string.
  transform: (schema) => (schema.contentMediaType === "application/octet-stream" ? BLOB : undefined),
  // `RoomState` is short for `components["schemas"]["RoomState"]`.
  rootTypes: true,
  rootTypesNoSchemaPrefix: true,
});
await mkdir("out", { recursive: true });
await writeFile("out/api.d.ts", astToString(types));
