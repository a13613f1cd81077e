// The package in a page of somebody else, bundled with what people bundle with.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { build as esbuild } from "esbuild";
import { build as vite } from "vite";

import { open, serve } from "./support.mjs";

test("with Vite, which takes the Wasm along as files", async (t) => {
  const folder = app(t, "kaas-orrery");
  await vite({ root: folder, configFile: false, logLevel: "warn", build: { target: "es2022" } });
  assert.equal(await answer(t, join(folder, "dist")), ANSWER);
});

test("with esbuild, in one script", async (t) => {
  const folder = app(t, "kaas-orrery/inline");
  const script = join(folder, "app.js");
  await esbuild({ entryPoints: [script], outfile: script, allowOverwrite: true, bundle: true, format: "esm", platform: "browser", logLevel: "warning" });
  assert.equal(await answer(t, folder), ANSWER);
});

test("the entry for routing, with Vite", async (t) => {
  const folder = app(t, "kaas-orrery");
  writeFileSync(join(folder, "app.js"), `import { coordinatorFor } from "kaas-orrery/routing";
document.title = coordinatorFor("search", { brokers: ["kaas-0", "kaas-1", "kaas-2"], alive: ["kaas-0", "kaas-2"] }).coordinator;
`);
  await vite({ root: folder, configFile: false, logLevel: "warn" });
  assert.equal(await answer(t, join(folder, "dist")), "kaas-2");
});

/** A page that asks the package, below this project, where its name means the package. */
function app(t, from) {
  const folder = mkdtempSync(fileURLToPath(new URL("../../target/bundled-", import.meta.url)));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  writeFileSync(join(folder, "index.html"), '<!doctype html><link rel="icon" href="data:,"><script type="module" src="./app.js"></script>');
  writeFileSync(join(folder, "app.js"), `import { init, Cluster, coordinatorFor, diagnose } from "${from}";
${from.endsWith("/inline") ? "" : "await init();"}
const brokers = ["kaas-0", "kaas-1", "kaas-2"];
const cluster = new Cluster({ brokers }).apply({ cluster: "touch", group: "search" });
document.title = [coordinatorFor("search", { brokers, alive: brokers }).coordinator, cluster.state().groups[0].id,
  diagnose("Member m-1 in group billing has failed, removing it from the group").diagnoses[0].cause].join(" ");
`);
  return folder;
}

async function answer(t, folder) {
  const page = await open(t, { url: await serve(t, folder) });
  await page.waitForFunction(() => document.title);
  assert.deepEqual(page.problems, []);
  return page.title();
}

const ANSWER = "kaas-1 search session-timeout";
