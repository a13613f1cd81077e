// The two servers that `cargo xtask serve` hands over to.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { test } from "node:test";

import { buildServer } from "../../xtask/js/server.js";
import { folder } from "../support/node/project.mjs";

async function start(t, ...args) {
  const server = spawn(process.execPath, args);
  t.after(() => server.kill());
  for await (const line of createInterface(server.stdout)) return new URL(line);
  assert.fail("the server did not start");
}

test("without a volume, it serves the page on the first free port", async (t) => {
  const directory = folder();
  await buildServer(directory, false);
  const url = await start(t, `${directory}/serve.mjs`);
  assert.equal(await (await fetch(url)).text(), readFileSync("dist/web/index.html", "utf8"));

  const taken = spawnSync(process.execPath, [`${directory}/serve.mjs`, "--port", url.port], { encoding: "utf8" });
  assert.equal(taken.status, 2);
  assert.match(taken.stderr, /cannot serve on port \d+ \(EADDRINUSE\)/);
});

test("with a volume, it needs neither the lab's module nor the inline ones", async (t) => {
  const directory = folder();
  await buildServer(directory, true);
  const url = await start(t, `${directory}/dist/cli.js`, "open", "tests/snapshots/healthy.tar");
  const files = await (await fetch(new URL(url.hash.replace("#volume=", "/volume/"), url))).json();
  assert.ok(files.some(({ path }) => path === "assignment.json"));
});
