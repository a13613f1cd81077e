// Runs whose records and ranking were measured with real Java consumers. Each case says what those did.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { cli, json, tests } from "./support/project.mjs";

for (const { name, args, exit, mustSay, mustNotSay, right } of json("cases/records/cases.json")) {
  test(name, () => {
    const { status, stdout, stderr } = cli(args, { cwd: join(tests, "cases/records") });
    assert.ok(exit.includes(status), stderr);
    const text = args.includes("json") ? JSON.stringify(JSON.parse(stdout)) : stdout.replaceAll(/\s+/g, " ");
    assert.match(text, new RegExp(mustSay), right);
    assert.doesNotMatch(text, new RegExp(mustNotSay), right);
  });
}

test("deploy takes the variation of batches and the kind of commits", () => {
  const deploy = (...args) => cli(["deploy", "--consumers=2", "--partitions=2", "--scenario=eager", ...args]);
  assert.match(deploy().stdout, /"pollVariationPercent": 30,.*"autoCommitIntervalMs": 5000/);
  assert.match(deploy("--poll-variation-percent=5").stdout, /"pollVariationPercent": 5,/);
  const { stdout } = deploy("--poll-variation-percent=0", "--manual-commits");
  assert.match(stdout, /"pollMs"/);
  assert.doesNotMatch(stdout, /pollVariationPercent|autoCommit/);
  assert.match(deploy("--poll-variation-percent=101").stderr, /--poll-variation-percent/);
});
