// The entry `kaas-orrery/routing`. This process never loads the library's module.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { build } from "esbuild";
import * as routing from "kaas-orrery/routing";

import { folder, home } from "../../support/node/project.mjs";

const set = { brokers: ["kaas-0", "kaas-1", "kaas-2"], alive: ["kaas-0", "kaas-2"] };

test("it routes without init()", () => {
  const route = { coordinator: "kaas-2", hash: 2150836393, slot: 1, preferred: "kaas-1", alternateIndex: 1 };
  assert.deepEqual(routing.coordinatorFor("search", set), route);
  assert.equal(routing.coordinatorFor("search", { ...set, alive: [] }).coordinator, null);
  assert.deepEqual(routing.coordinatorsFor(["search"], set), Uint32Array.of(2));
  assert.deepEqual([routing.fnv1a32("a"), routing.javaHashCode("a"), routing.partitionFor("a")], [0xe40c292c, 97, 47]);
});

test("each bad argument has its error, although there is no catalogue", () => {
  const freed = new routing.Placement([]);
  freed.free();
  for (const [code, call] of [
    ["argument-type", () => routing.fnv1a32(7)],
    ["argument-missing", () => routing.javaHashCode()],
    ["argument-surrogate", () => routing.coordinatorFor("\ud800", set)],
    ["argument-range", () => routing.partitionFor("a", 0)],
    ["argument-freed", () => freed.coordinators(set)],
    ["placement-not-brokers", () => routing.coordinatorFor("a")],
    ["placement-not-keys", () => routing.coordinatorsFor("a", set)],
    ["placement-not-text", () => routing.coordinatorsFor([1], set)],
    ["placement-lone-surrogate", () => routing.coordinatorsFor(["\ud800"], set)],
    ["placement-not-utf8", () => routing.coordinatorsFor(Uint8Array.of(97, 10, 255), set)],
  ]) {
    assert.throws(call, (error) => error instanceof routing.OrreryError && error.code === code, code);
  }
});

test("a bundle of all of it runs alone, and has less than 100 kB with gzip", async () => {
  const outfile = join(folder(), "app.mjs");
  const contents = `import * as routing from "kaas-orrery/routing"; globalThis.routing = routing;
    console.log(routing.coordinatorFor("search", ${JSON.stringify(set)}).coordinator);`;
  await build({ stdin: { contents, resolveDir: home }, outfile, format: "esm", bundle: true, platform: "browser" });
  assert.equal(spawnSync(process.execPath, [outfile], { encoding: "utf8" }).stdout, "kaas-2\n");
  const { length } = gzipSync(readFileSync(outfile));
  assert.ok(length < 100_000, `${length} bytes`);
});
