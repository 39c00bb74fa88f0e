// oidc-provider on a free port, with its own sign-in form and without a default resource.
// It prints its address, reads one line of JSON ({ redirect_uri, resource }), prints "ready", and ends with its input.

import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { createInterface } from "node:readline";
import Provider, { errors } from "oidc-provider";

console.info = console.error; // the library's notices must not mix with the two lines above
const server = createServer().listen(0, "127.0.0.1");
await once(server, "listening");
const issuer = `http://127.0.0.1:${server.address().port}`;
console.log(issuer);

const input = createInterface({ input: process.stdin }).on("close", () => process.exit());
const { redirect_uri, resource } = JSON.parse(await once(input, "line"));

/** Like many providers, it grants these scopes to whoever asks for them. */
function getResourceServerInfo(_context, requested) {
  if (requested !== resource) throw new errors.InvalidTarget();
  return { scope: "operate plan:bbq", accessTokenFormat: "jwt" };
}

const provider = new Provider(issuer, {
  clients: [
    { client_id: "page", token_endpoint_auth_method: "none", redirect_uris: [redirect_uri] },
    { client_id: "bot", client_secret: "secret", grant_types: ["client_credentials"], response_types: [] },
  ],
  cookies: { keys: [randomUUID()] },
  jwks: { keys: [generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" })] },
  features: { clientCredentials: { enabled: true }, resourceIndicators: { getResourceServerInfo } },
});
// Its forms import a web font, and tests must not reach the internet.
provider.use(async (context, next) => {
  await next();
  if (typeof context.body === "string") context.body = context.body.replace(/@import url\(.*?\);/, "");
});
// Its forms name no icon, so a full Chromium asks for this one, and logs a 404 as an error.
provider.use(async (context, next) => {
  if (context.path === "/favicon.ico") context.status = 204;
  else await next();
});
server.on("request", provider.callback());
console.log("ready");
