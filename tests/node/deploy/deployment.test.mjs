// The rolling deployment, and consumer-protocol clients, through the package and the command.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { compareDeployment, runScenario } from "kaas-orrery";

import { cli } from "../../support/node/project.mjs";

const SMALL = ["deploy", "--consumers", "3", "--partitions", "6"];

test("the command gives the library's result, and scenarios that run", () => {
  const result = compareDeployment({ consumers: 3, partitions: 6 });
  assert.deepEqual(
    result.outcomes.map(({ revoked }) => revoked),
    [30, 6, 6],
  );
  assert.deepEqual(JSON.parse(cli(0, [...SMALL, "--format=json"]).stdout), result);
  const { stdout } = cli(0, [...SMALL, "--scenario", "consumer"]);
  assert.equal(stdout, result.outcomes[2].scenario);
  assert.equal(runScenario(stdout).ok, true);
});

test("a protocol that fails has a warning instead of numbers, in both languages", () => {
  const args = [...SMALL, "--static-members", "--kill"];
  assert.match(
    cli(0, args).stdout,
    /^[^\n]*do not recover under KIP-848 \(static\).*UNRELEASED_INSTANCE_ID.* 10 s +10 s +failed/s,
  );
  assert.match(cli(0, [...args, "--lang=zh"]).stdout, /^[^\n]*KIP-848.* 10 秒 +10 秒 +失败/s);
});

test("the command shows repeated records, and its assumptions only with --all", () => {
  const { outcomes } = compareDeployment({ consumers: 3, partitions: 6 });
  const repeated = outcomes.map(({ repeatedRecords }) => repeatedRecords);
  assert.ok(repeated[1] > 0);
  const [short, whole] = [[], ["--all"]].map((flags) => cli(0, [...SMALL, ...flags]).stdout);
  assert.match(short, new RegExp(`Records processed twice +${repeated.join(" +")}\n`));
  assert.ok(whole.startsWith(short));
  assert.deepEqual(
    [short, whole].map((text) => text.includes("range assignor")),
    [false, true],
  );
  const title = cli(0, [...SMALL, "--format=svg"]).stdout.match(/<title>(.*?)<\/title>/)[1];
  assert.equal(title, short.split("\n")[0]);
});

test("listener time reverses the ranking, and the result has a range", () => {
  assert.match(compareDeployment().answer.conclusion, /: Eager is best/);
  const result = compareDeployment({ assignMs: 500, revokeMs: 10 });
  assert.match(result.answer.conclusion, /: KIP-848 is best/);
  for (const { minUnconsumedMs, unconsumedMs, maxUnconsumedMs } of result.outcomes)
    assert.ok(minUnconsumedMs < unconsumedMs && unconsumedMs < maxUnconsumedMs);
  const { stdout } = cli(0, ["deploy", "--assign-ms=500", "--revoke-ms=10", "--format=json"]);
  assert.deepEqual(JSON.parse(stdout), result);
});

test("an invalid value is reported with its option", () => {
  assert.throws(() => compareDeployment({ pollMs: -1 }), { path: "$.pollMs" });
  const { status, stderr } = cli(2, ["deploy", "--poll-ms", "5s"]);
  assert.equal(status, 2);
  assert.match(stderr, /--poll-ms: .*5s/);
});

test("settings of the other group protocol are scenario errors", () => {
  const start = { client: "start", id: "c", group: "g" };
  for (const [path, ...steps] of [
    ["$.steps[0].sessionTimeoutMs", { ...start, groupProtocol: "consumer", sessionTimeoutMs: 9000 }],
    ["$.steps[0].remoteAssignor", { ...start, remoteAssignor: "range" }],
    ["$.steps[0]", { ...start, groupProtocol: "consumer", topics: ["t"], regex: "t" }],
    ["$.steps[1].regex", start, { client: "subscribe", id: "c", regex: "(?!t)" }],
  ]) {
    assert.throws(() => runScenario({ scenario: 1, name: "n", title: "t", flavor: "kafka", steps }), { path });
  }
});

test("a pipe is told of a long simulation before it begins", async (t) => {
  const command = fileURLToPath(new URL("../../../npm/dist/cli.js", import.meta.url));
  const child = spawn(process.execPath, [command, "deploy", "--consumers=30", "--partitions=600", "--lang=en"]);
  t.after(() => child.kill());
  const [notice] = await Promise.race([once(child.stderr, "data"), once(child, "exit")]);
  assert.match(String(notice), /^This takes about 21 long simulations/);
});
