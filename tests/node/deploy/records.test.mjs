// Runs whose records and ranking were measured with real Java consumers. Each case says what those did.
import assert from "node:assert/strict";
import { test } from "node:test";

import { testCases } from "../../support/node/cases.mjs";
import { cli } from "../../support/node/project.mjs";

testCases("cases/records", {
  read: ({ stdout }, { args }) =>
    args.includes("json") ? JSON.stringify(JSON.parse(stdout)) : stdout.replaceAll(/\s+/g, " "),
  matchCase: true,
});

test("deploy takes the variation of batches and the kind of commits", () => {
  const deploy = (exit, ...args) =>
    cli(exit, ["deploy", "--consumers=2", "--partitions=2", "--scenario=eager", ...args]);
  assert.match(deploy(0).stdout, /"pollVariationPercent": 30,.*"autoCommitIntervalMs": 5000/);
  assert.match(deploy(0, "--poll-variation-percent=5").stdout, /"pollVariationPercent": 5,/);
  const { stdout } = deploy(0, "--poll-variation-percent=0", "--manual-commits");
  assert.match(stdout, /"pollMs"/);
  assert.doesNotMatch(stdout, /pollVariationPercent|autoCommit/);
  assert.match(deploy(2, "--poll-variation-percent=101").stderr, /--poll-variation-percent/);
});
