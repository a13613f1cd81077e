// Questions and files from public reports, with the advice or the refusal that each needs.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { testCases } from "../../support/node/cases.mjs";
import { cli, tests } from "../../support/node/project.mjs";

testCases("cases/advice", { matchCase: true });

test("a record that Spring has skipped holds up no partition", () => {
  const [headline] = cli(1, ["diagnose", join(tests, "cases/advice/written/backoff-exhausted.log")]).stdout.split("\n");
  assert.match(headline, /^Act now\..* skipped them$/);
});

test("rich text is named by each command that reads a file", () => {
  for (const command of ["diagnose", "run"]) {
    const { stdout, stderr } = cli(2, [command, join(tests, "cases/advice/edited/c24/topics.rtf")]);
    assert.match(stdout + stderr, /formatted document \(RTF\)/, command);
  }
});

test("a later row that changes a described partition is named, and an equal description is not", () => {
  const header = "Topic: t\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: \n";
  const row = (isr) => `\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: ${isr}\n`;
  const answer = (input) => cli(0, ["analyze", "-"], { input }).stdout;
  assert.match(answer(header + row("1") + row("1,2")), /line 2: t is described more than once/);
  assert.doesNotMatch(answer(header + row("1,2") + header + row("2,1")), /more than once/);
});

/** The ids of the causes that `diagnose` reports for a file. */
function causes(path) {
  const { stdout } = cli([0, 1, 2], ["diagnose", join(tests, "cases/advice", path), "--all"]);
  return [...stdout.matchAll(/ \[([a-z-]+)\]$/gm)].map(([, id]) => id);
}

test("the logs of real clients of Kafka 4.4.0 show their causes", () => {
  assert.deepEqual(causes("recorded/java-without-tls.log"), ["broker-unreachable"]);
  assert.deepEqual(causes("recorded/java-long-metadata.log"), ["commit-too-large"]);
  assert.deepEqual(causes("recorded/java-lacks-lz4.log"), ["missing-codec"]);
  assert.deepEqual(causes("recorded/kafkajs-lacks-lz4.log"), ["missing-codec"]);
});

test("lines that only resemble those causes do not show them", () => {
  assert.deepEqual(causes("written/snappy-of-parquet.log"), ["unexplained"]);
  assert.deepEqual(causes("written/out-of-memory-in-fetch.log"), ["unexplained"]);
  assert.deepEqual(causes("written/same-record-exhausted.log"), ["poison-record"]);
});

test("a commit that was too large does not hide a later eviction", () => {
  const { stdout } = cli(1, ["diagnose", join(tests, "cases/advice/written/evicted-after-large-commit.log")]);
  assert.match(stdout, /no longer a member|removed|evict/);
});

test("a question about kaas gets only the steps for kaas", () => {
  const steps = (query) => cli(0, ["runbook", query, "--all"]).stdout;
  const onKaas = steps("move offsets to another group id on kaas");
  assert.match(onKaas, /NEW_GROUP/);
  assert.doesNotMatch(onKaas, /--export/);
  assert.match(steps("move offsets to another group id"), /--export/);
});
