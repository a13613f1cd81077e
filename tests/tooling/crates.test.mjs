// What the product's crates may contain.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const output = (program, ...args) => execFileSync(program, args, { encoding: "utf8" });

test("the page and the library compile neither the wire codec nor the feature released", () => {
  const selection = ["--package=orrery-web", "--package=orrery-npm", "--target=wasm32-unknown-unknown"];
  const tree = output("cargo", "tree", "--locked", ...selection, "--edges=normal", "--format={p} {f}");
  assert.match(tree, /orrery-figure/);
  assert.doesNotMatch(tree, /kafka-protocol|orrery-lab|released/);
});

test("no product crate embeds a file of tests/", () => {
  const sources = output("git", "ls-files", "src/*.rs", "web/*.rs", "npm/*.rs").trimEnd().split("\n");
  assert.ok(sources.includes("src/content/build.rs"));
  const hasTestPath = (path) => /"(\.\.\/)*tests[/"]/.test(readFileSync(path, "utf8"));
  assert.deepEqual(sources.filter(hasTestPath), []);
});

test("the page's sample volume and log are the ones that the tests check", () => {
  assert.deepEqual(readFileSync("web/examples/volume.tar"), readFileSync("tests/snapshots/messy.tar"));
  assert.deepEqual(readFileSync("web/examples/consumer.log"), readFileSync("tests/cases/logs/reports/01/input.log"));
});
