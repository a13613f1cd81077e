// Inputs that are easy to pass, misread or say too much about. The cases.json of each set says what is right.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, json, tests } from "./support/project.mjs";

const cwd = join(tests, "cases/overclaims");
const CLOCK = new URL("./support/virtual-clock.mjs", import.meta.url);

for (const set of [
  "answers",
  "clusters",
  "guard",
  "on-call",
  "overclaims",
  "reasons",
  "rollouts",
  "statements",
  "topics",
  "vocabulary",
]) {
  for (const { name, args, exit, mustSay, mustNotSay, right } of json(`cases/${set}/cases.json`)) {
    test(`${name}: ${right}`, () => {
      const out = args.includes("$OUT") && join(folder(), "out");
      const env = args[0] === "guard" ? { ...process.env, NODE_OPTIONS: `--import=${CLOCK}` } : undefined;
      const { status, stdout, stderr } = cli(
        args.map((word) => (word === "$OUT" ? out : word)),
        { cwd: join(tests, "cases", set), env },
      );
      // A figure wraps a long text into spans.
      const output = (stdout + stderr).replace(/<\/?tspan[^>]*>/g, "");
      assert.ok((exit ?? [0, 1, 2]).includes(status), `exit code ${status}\n${output}`);
      if (mustSay) assert.match(output, new RegExp(mustSay, "i"));
      if (mustNotSay) assert.doesNotMatch(output, new RegExp(mustNotSay, "i"));
    });
  }
}

test("grouped digits and a totals row give the lag of the clean table", () => {
  const lag = (file) => JSON.parse(cli(["analyze", file, "--format", "json"], { cwd }).stdout).lag.total;
  assert.deepEqual(["thousands.csv", "totals-row.csv"].map(lag), [12_000, 13_500]);
});

test("an emoji and a Persian word keep their joiners in an exported walkthrough", () => {
  const directory = folder();
  cli(["export", "--markdown", directory, "joiners.json"], { cwd });
  const document = readFileSync(join(directory, "walkthrough.md"), "utf8");
  assert.ok(document.includes("👩\u200d💻") && document.includes("می\u200cخواهم"), document);
});
