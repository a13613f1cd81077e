// The server behind `kaas-orrery open` and `cargo xtask serve`.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { test } from "node:test";

import { readVolume } from "kaas-orrery";
import { cli, folder, home, snapshot, tests } from "../../support/node/project.mjs";

/** Starts a server that ends with the test. `get` sends its path verbatim, which `fetch` would normalize. */
async function start(t, args = [], { root = home, input, env } = {}) {
  const child = spawn(process.execPath, [join(root, "dist/cli.js"), "open", ...args], { env });
  t.after(() => child.kill());
  child.stdin.end(input);
  const url = (await firstLine(child.stdout, /^http:/)) ?? assert.fail("the server did not start");
  const { port, hash } = new URL(url);
  async function get(path, { method = "GET", host = `127.0.0.1:${port}` } = {}) {
    const options = { host: "127.0.0.1", port, path, method, setHost: false, headers: { host } };
    const [response] = await once(request(options).end(), "response");
    return { status: response.statusCode, headers: response.headers, body: await text(response) };
  }
  return { child, url, get, port: Number(port), volumePath: `/volume/${hash.split("=")[1]}` };
}

async function firstLine(stream, pattern) {
  for await (const line of createInterface(stream)) if (pattern.test(line)) return line;
}

/** A copy of the package whose site consists of these files. */
function packageWithSite(files) {
  const root = folder();
  cpSync(join(home, "package.json"), join(root, "package.json"));
  const filter = (path) => !/(site|-base64\.js)$/.test(path);
  cpSync(join(home, "dist"), join(root, "dist"), { recursive: true, filter });
  mkdirSync(join(root, "dist/site/assets"), { recursive: true });
  for (const [path, content] of Object.entries(files)) writeFileSync(join(root, "dist/site", path), content);
  return root;
}

test("only the files of the site are served, with their media types", async (t) => {
  const types = {
    "index.html": "text/html; charset=utf-8",
    "app.js": "text/javascript; charset=utf-8",
    "assets/app.css": "text/css; charset=utf-8",
    "core.wasm": "application/wasm",
    "icon.svg": "image/svg+xml",
    LICENSE: "application/octet-stream",
  };
  const { get } = await start(t, [], { root: packageWithSite(types) });
  for (const [path, type] of Object.entries(types)) {
    const { status, headers, body } = await get(`/${path}?v=1`);
    assert.deepEqual([status, headers["content-type"], body], [200, type, type]);
  }
  for (const path of ["/assets", "/assets/", "/../cli.js", "/assets/../index.html", "/%2e%2e/cli.js", "/volume/"]) {
    assert.equal((await get(path)).status, 404, path);
  }
});

test("only GET and HEAD with a local Host header are answered", async (t) => {
  const { get, port } = await start(t);
  assert.match((await get("/", { host: `localhost:${port}` })).body, /connect-src 'none'/);
  for (const host of ["", `other.example:${port}`, "127.0.0.1", "127.0.0.1:1", `127.0.0.1:${port}.other.example`]) {
    assert.equal((await get("/", { host })).status, 403, host);
  }
  assert.equal((await get("/", { method: "POST" })).status, 405);
  const { status, headers, body } = await get("/", { method: "HEAD" });
  assert.deepEqual([status, body], [200, ""]);
  assert.equal(headers["cache-control"], "no-store");
  assert.equal(headers["content-security-policy"], "frame-ancestors 'none'");
  assert.equal(headers["cross-origin-resource-policy"], "same-origin");
  assert.equal(headers["referrer-policy"], "no-referrer");
  assert.equal(headers["x-content-type-options"], "nosniff");
});

test("a volume is served behind its token, without credentials, and read for each request", async (t) => {
  const volume = snapshot("healthy");
  writeFileSync(join(volume, "__cluster/credentials.json"), '"TOPSECRET"');
  const { get, url, volumePath } = await start(t, [volume]);
  assert.match(url, /^http:\/\/127\.0\.0\.1:\d+\/#volume=[0-9a-f]{32}$/);
  for (const path of ["/", "/index.html"]) assert.match((await get(path)).body, /connect-src 'self'/);
  assert.equal((await get("/volume/0")).status, 404);
  assert.equal((await get(volumePath, { host: "other.example" })).status, 403);

  writeFileSync(join(volume, "__cluster/__consumer_offsets/added.json"), "{}");
  const { body } = await get(volumePath);
  assert.deepEqual(JSON.parse(body), await readVolume(volume));
  assert.doesNotMatch(body, /TOPSECRET/);
  rmSync(volume, { recursive: true });
  assert.equal((await get(volumePath)).status, 404);
});

test("a volume from stdin survives a reload", async (t) => {
  const archive = join(tests, "snapshots/healthy.tar");
  const { get, volumePath } = await start(t, ["-"], { input: readFileSync(archive) });
  await get(volumePath);
  assert.deepEqual(JSON.parse((await get(volumePath)).body), await readVolume(archive));
});

test("a page without its security policy is not served with a volume", () => {
  const args = [join(packageWithSite({ "index.html": "" }), "dist/cli.js"), "open", snapshot("healthy")];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  assert.equal(status, 70);
  assert.match(stderr, /connect-src 'none' exactly once/);
});

test("a port in use is an error, unless a range has a free one", async (t) => {
  const { port } = await start(t);
  const { status, stderr } = cli(2, ["open", "--port", String(port)]);
  assert.equal(status, 2);
  assert.match(stderr, /EADDRINUSE/);
  const next = await start(t, ["--port", `${port}-65535`]);
  assert.ok(next.port > port);
  assert.equal((await next.get("/")).status, 200);
});

test("--open passes the URL to the system's launcher and survives its failure", async (t) => {
  const bin = folder();
  const launcher = '#!/bin/sh\necho "$1" > "$PATH/url"\nexit 1\n';
  for (const name of ["xdg-open", "open"]) writeFileSync(join(bin, name), launcher, { mode: 0o755 });
  const withLauncher = await start(t, ["--open"], { env: { PATH: bin } });
  const withoutLauncher = await start(t, ["--open"], { env: { PATH: folder() } });
  for (const { child, get } of [withLauncher, withoutLauncher]) {
    assert.ok(await firstLine(child.stderr, /Could not start a browser/));
    assert.equal((await get("/")).status, 200);
  }
  assert.equal(readFileSync(join(bin, "url"), "utf8"), `${withLauncher.url}\n`);
});
