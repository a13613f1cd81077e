// The site of a release, whose Wasm module is a file.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

import { lookup } from "mrmime";

import { linkedPage, styleSheets } from "../../xtask/js/html.js";
import { temporaryFolder } from "./support/documents.mjs";
import { choose, downloaded, openPage } from "./support/page.mjs";
import { open, ready, serve } from "./support.mjs";

const site = fileURLToPath(new URL("../../dist/hosted", import.meta.url));

test("the hosted site fetches its module once, and nothing else but its script and styles", async (t) => {
  const page = await open(t, { url: await serve(t, site) });
  await ready(page);
  const names = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  const files = names.map((name) => new URL(name).pathname.replace(/-\w+\./, "-HASH."));
  assert.deepEqual(files.sort(), ["/app-HASH.wasm", "/app.js", "/assets/app.css", "/assets/tokens.css"]);
  assert.deepEqual(page.problems, []);
});

test("a browser that has cached an earlier build starts the next one", async (t) => {
  const template = readFileSync(new URL("../../index.html", import.meta.url), "utf8");
  const script = 'document.title = "earlier";';
  const styles = Object.fromEntries(styleSheets(template).map((path) => [path, "body { display: none }"]));
  let earlier = { "index.html": linkedPage(template, script, styles), "app.js": script, ...styles };
  // Like GitHub Pages, it ignores the query.
  const server = createServer((request, response) => {
    const path = request.url.split("?")[0].slice(1) || "index.html";
    response.writeHead(200, { "cache-control": "max-age=600", "content-type": lookup(path) });
    response.end(earlier?.[path] ?? readFileSync(join(site, path)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  const page = await open(t, { url: `http://127.0.0.1:${server.address().port}/` });
  assert.equal(await page.title(), "earlier");
  earlier = undefined;
  await page.reload();
  await page.getByRole("banner").waitFor();
  assert.deepEqual(page.problems, []);
});

test("the token of a link does not reach its server", async (t) => {
  for (const name of ["lab", "volume"]) {
    const page = await open(t, { url: `${await serve(t, site)}/#${name}=${"a".repeat(32)}` });
    await page.getByRole("alert").first().waitFor();
    const names = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    assert.doesNotMatch(names.join(), /a{32}/);
  }
});

test("its exported page opens from disk", async (t) => {
  const page = await openPage(t, { url: await serve(t, site) });
  const file = join(temporaryFolder(t), "page.html");
  writeFileSync(file, (await downloaded(page, () => choose(page, "Share", /HTML/))).text);
  const exported = await openPage(t, { url: pathToFileURL(file).href });
  assert.deepEqual(exported.problems, []);
});
