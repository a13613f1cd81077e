// A step is one action after its warning, alternatives have headings, and only the most urgent problem has its steps at first.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { cli, tests } from "../../support/node/project.mjs";

const run = (exit, line) => cli(exit, line.split(" "), { cwd: join(tests, "cases") }).stdout;
const answerOf = (exit, line) => JSON.parse(run(exit, `${line} --format=json`)).answer;
const MESSY = "analyze ../snapshots/messy.tar";
const HARMED = [
  MESSY,
  "analyze harms/frozen.tar.gz",
  "analyze repairs/kafka/lagging.tar.gz",
  "diff gates/before.tar.gz gates/erased.tar.gz",
  "diff harms/several-harms/before.tar.gz harms/several-harms/after.tar.gz --fail-on=worse",
  "diagnose logs/reports/01/input.log",
  "diagnose reasons/consumer.log",
];

test("the first action is that of step 1 with its condition, and each action is one sentence", () => {
  for (const line of HARMED) {
    const { steps, firstAction } = answerOf([0, 1], line);
    assert.equal(firstAction, `${steps[0].action} ${steps[0].caveat ?? ""}`.trimEnd());
    for (const { action } of steps) assert.doesNotMatch(action, /[.?!] [A-Z]/);
  }
});

test("a problem that holds a restart says so in the second line", () => {
  assert.match(run(1, MESSY).split("\n")[1], /Hold any rollout/);
  assert.doesNotMatch(run(1, "diagnose logs/reports/01/input.log"), /Hold any rollout/);
});

test("a warning stands on the line before its step", () => {
  assert.match(
    run(1, "analyze harms/frozen.tar.gz"),
    /\n {2}Do not use --force\..*\n {2}\d\. Delete the pod of kaas-\d\.\n/,
  );
});

test("alternatives have a heading each, and the steps are numbered through", () => {
  const text = run(1, MESSY);
  assert.match(text, /\nEither move the groups .*\nOr bring kaas-3 back\n.*\nThen, in either case\n/s);
  assert.deepEqual(text.match(/(?<=^ {2})\w(?=\. )/gm), [..."12345678"]);
  assert.match(text, /2\. Stop the consumers .*\nEither .*either case\n {2}7\. [^\n]*start the consumers again/s);
});

test("the steps for less urgent problems need --all, and the JSON has them", () => {
  const { action } = answerOf(1, MESSY).steps.find((step) => /byte order mark/.test(step.action));
  assert.ok(!run(1, MESSY).includes(action) && run(1, `${MESSY} --all`).includes(action));
  assert.match(run(1, MESSY), /--all also shows: The steps for the other problems/);
});

test("a restore is shown after the repairs that it must wait for", () => {
  assert.match(run(1, HARMED[4]), /\nBring the brokers back\n.*\nRestore the offsets of "events-app"\n/s);
});

test("a report without conditions names an outage in its first line", () => {
  const { status, stdout } = cli(0, ["analyze", "snapshots/messy.tar", "--fail-on=none"], { cwd: tests });
  assert.equal(status, 0);
  assert.match(stdout, /^Act now[^\n]*No coordinator/i);
});

test("a harm that needs action now fails every condition", () => {
  const path = "safe/passed/owner-gone-";
  for (const condition of ["lost", "reset", "slow"])
    assert.match(run(1, `diff ${path}1.txt ${path}2.txt --fail-on=${condition}`), /^Failed/);
  assert.match(run(1, "analyze kafka-tables/faults/two-down.txt --fail-on=lag>99999"), /^(Failed|Act now)/);
});

test("a plan says that a kill pauses records, and shows no 0 for groups that it does not know", () => {
  const killed = "plan kafka-tables/healthy --restart=all --how=kill";
  assert.match(run(0, killed), /kill.*pause|pause.*kill/i);
  assert.doesNotMatch(run(0, killed), /without a consumer +0\n/);
  assert.doesNotMatch(run(2, "plan kafka-tables/healthy/offsets-topic.txt --restart=all"), /(moves|Rebalances) +0\n/);
});

test("a plan for the only broker of Kafka shows no move", () => {
  const input = [
    "Topic: __consumer_offsets\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=1",
    "\tTopic: __consumer_offsets\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1",
    "GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS",
    "g kafka:9092 (1) range Stable 1",
    "",
    "GROUP STATE",
    "g Stable",
    "",
  ].join("\n");
  const { stdout } = cli(1, ["plan", "-", "--restart=all"], { input });
  assert.match(stdout, /only broker|one broker/i);
  assert.doesNotMatch(stdout, /Coordinator moves|change coordinator/);
});

test("a further cause has its steps only with --all", () => {
  const line = "diagnose repairs/edited/poison.log logs/field/java-offset-out-of-range/input.log";
  const { harms, steps } = answerOf(1, line);
  const has = (text) => harms.map(({ repair }) => text.includes(`\n${repair}\n`) || text.includes(` ${repair}\n`));
  assert.ok(steps.length > 0);
  assert.deepEqual([has(run(1, line))[1], has(run(1, `${line} --all`))[1]], [false, true]);
});
