// Reads Parley's OpenAPI document from standard input, and writes its TypeScript types to out/api.d.ts.

import { mkdir, writeFile } from "node:fs/promises";
import { json } from "node:stream/consumers";
import openapiTS, { astToString } from "openapi-typescript";
import ts from "typescript";

const BLOB = ts.factory.createTypeReferenceNode("Blob");

const types = await openapiTS(await json(process.stdin), {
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
