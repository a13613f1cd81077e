// @ts-check
// Serves the site of a checkout with the settings that docs/PAGE.md recommends for hosting.
import { once } from "node:events";
import { existsSync, globSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { brotliCompressSync, constants } from "node:zlib";

import { lookup } from "mrmime";

/** A level that servers use on the fly. */
const BROTLI = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } };

/** @param {URL} root A checkout. Before 0.9.0, a release had `dist/web` as its site. */
export async function host(root) {
  const site = new URL(existsSync(new URL("dist/hosted", root)) ? "dist/hosted/" : "dist/web/", root);
  const names = globSync("**/*.*", { cwd: site });
  const files = new Map(
    names.map((name) => [`/${name}`, brotliCompressSync(readFileSync(new URL(name, site)), BROTLI)]),
  );
  const server = createServer(({ url = "", headers }, response) => {
    response.writeHead(headers["if-none-match"] ? 304 : files.has(url) ? 200 : 404, {
      "cache-control": url.endsWith(".wasm") ? "max-age=31536000, immutable" : "no-cache",
      "content-encoding": "br",
      "content-type": lookup(url),
      etag: '"1"',
    });
    response.end(files.get(url));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { url: `http://127.0.0.1:${port}/index.html`, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}
