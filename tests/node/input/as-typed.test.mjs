// Numbers and words as people type them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases/overclaims");

test("grouped digits and a totals row give the lag of the clean table", () => {
  const lag = (file) => JSON.parse(cli(0, ["analyze", file, "--format", "json"], { cwd }).stdout).lag.total;
  assert.deepEqual(["thousands.csv", "totals-row.csv"].map(lag), [12_000, 13_500]);
});

test("an emoji and a Persian word keep their joiners in an exported walkthrough", () => {
  const directory = folder();
  cli(0, ["export", "--markdown", directory, "joiners.json"], { cwd });
  const document = readFileSync(join(directory, "walkthrough.md"), "utf8");
  assert.ok(document.includes("👩\u200d💻") && document.includes("می\u200cخواهم"), document);
});
