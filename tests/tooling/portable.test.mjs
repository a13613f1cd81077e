// What a Mac would do differently with the checkout and the tests.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { test } from "node:test";

import { folder } from "../support/node/project.mjs";
import { unpackSample } from "../support/node/samples.mjs";

const trackedFiles = (...patterns) =>
  execFileSync("git", ["ls-files", "-z", ...patterns], { encoding: "utf8" }).match(/[^\0]+/g);

/** The paths that a default Mac disk takes for an earlier one. */
function colliding(paths) {
  const folded = paths.map((path) => path.normalize("NFD").toLowerCase());
  return paths.filter((_, index) => folded.indexOf(folded[index]) < index);
}

test("no two files of the checkout, or of an unpacked sample, differ only in case or Unicode form", () => {
  assert.deepEqual(colliding(["a", "A", "caf\u00e9", "cafe\u0301"]), ["A", "cafe\u0301"]);
  assert.deepEqual(colliding(trackedFiles()), []);
  for (const archive of trackedFiles("tests/snapshots/*.tar")) {
    const sample = unpackSample(basename(archive, ".tar"), folder());
    assert.deepEqual(colliding(readdirSync(sample, { recursive: true })), [], archive);
  }
});

test("a browser test presses ControlOrMeta, because a Mac has its shortcuts on the Command key", () => {
  const hasControl = (path) => /["`]Control\+/.test(readFileSync(path, "utf8"));
  assert.deepEqual(trackedFiles("tests/e2e/*.mjs").filter(hasControl), []);
});
