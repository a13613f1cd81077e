// What `diff --fail-on worse` learns from an earlier copy and from the parts that only `copy` saves.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { diff, readVolume } from "kaas-orrery";
import { cli, folder, tests } from "../../support/node/project.mjs";

const cases = join(tests, "cases/clusters");
const TOPIC = readFileSync(join(cases, "cluster/topic.txt"), "utf8");
const time = (minute) => new Date(Date.UTC(2027, 1, 11, 9, minute)).toISOString();
const gate = (before, after, options) => diff(before, after, { failOn: "worse", ...options });
const codes = (problems) => problems.map(({ code }) => code);
const volumes = (...names) => Promise.all(names.map((name) => readVolume(join(cases, `${name}.tar.gz`))));

/** Each partition has 50,000 records at minute 0, and gets 6,000 more per minute. */
function rows(minute, offsets, owner = "a /h c") {
  const end = 50000 + 6000 * minute;
  const lines = offsets.map((offset, index) => `ledger payments ${index} ${offset} ${end} ${end - offset} ${owner}\n`);
  return `GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n${lines.join("")}`;
}

const table = (minute, ...rest) => `${TOPIC}\n${time(minute)}\n${rows(minute, ...rest)}`;

function copy(minute, changed = {}) {
  const texts = {
    "topic.txt": TOPIC,
    "list.txt": "GROUP STATE\nledger Stable\n",
    "groups.txt": rows(minute, [50000 + 6000 * minute]),
    "state.txt": "GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS\nledger h:1 (1) range Stable 1\n",
    "under-replicated.txt": "",
    "all-groups.txt": "GROUP TYPE PROTOCOL\nledger Classic consumer\n",
    ...changed,
  };
  const parts = Object.keys(texts).map((name) => ({
    name,
    startedAt: time(minute),
    endedAt: time(minute),
    outcome: "complete",
  }));
  const source = { system: "kafka", bootstrapServer: "kafka:9092", scriptEnding: ".sh", usedExec: false };
  const files = { "kaas-orrery.json": JSON.stringify({ format: 1, source, parts }), ...texts };
  return Object.entries(files).map(([path, text]) => ({ path, text }));
}

test("an earlier copy tells a backlog that the step has stopped from one that was stuck or slow", () => {
  const exitCode = (earlier, after) =>
    gate(table(5, [15000]), table(10, [after]), { earlier: table(0, [earlier]) }).gate.exitCode;
  assert.deepEqual(
    [30000, 22500, 15200, 15000].map((after) => exitCode(0, after)),
    [0, 2, 1, 1],
  );
  assert.equal(exitCode(15000, 15000), 0);
  assert.equal(exitCode(14800, 15200), 0);
  const oneStuck = [table(5, Array(6).fill(15000)), table(15, Array(6).fill(45000).with(2, 15000))];
  assert.match(
    gate(...oneStuck, { earlier: table(0, Array(6).fill(0)) }).answer.reason,
    /^In payments-2, "ledger" consumed 0/,
  );
});

test("consumers that left before the step do not stop it, also with --redact", () => {
  const cwd = folder();
  const tables = { e: table(0, [50000]), b: table(1, [55000], "- - -"), a: table(4, [55000], "- - -") };
  for (const [name, text] of Object.entries(tables)) writeFileSync(join(cwd, name), text);
  const run = (exit, ...args) => cli(exit, ["diff", "b", "a", ...args], { cwd });
  assert.match(run(0, "--fail-on=worse").stdout, /Changed: .*"ledger" consumed 0 records/);
  const { status, stdout } = run(0, "--fail-on=worse", "--earlier=e", "--redact", "--all");
  assert.equal(status, 0, stdout);
  assert.doesNotMatch(stdout, /ledger|payments/);
  assert.match(run(2, "--fail-on=worse", "--earlier=a").stderr, /older than the other two/);
  assert.match(run(2, "--earlier=e", "--fail-on=none").stderr, /Only --fail-on worse and --restore/);
  assert.match(run(2, "--fail-on=worse", "--earlier", join(cases, "later.tar.gz")).stderr, /Compare two kaas volumes/);
});

test("a replica of any topic that has fallen behind stops the gate", () => {
  const lagging = { "under-replicated.txt": "\tTopic: clicks\tPartition: 4\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2\n" };
  const { answer, problems } = gate(copy(0), copy(2, lagging));
  assert.equal(answer.conclusion, "Failed: broker 3 has not caught up");
  assert.equal(answer.reason, "Broker 3 is not in sync for clicks-4.");
  assert.equal(gate(copy(0), copy(2, lagging), { ignore: problems[0].ignore }).gate.exitCode, 0);
  assert.equal(gate(copy(0, lagging), copy(2, lagging)).gate.exitCode, 0);
  assert.doesNotMatch(JSON.stringify(gate(copy(0), copy(2, lagging), { redact: true })), /clicks/);
});

test("a Streams application that has stopped fails the gate, and has lost no offsets", () => {
  const streams = (state, offsets) => ({
    "all-groups.txt": "GROUP TYPE PROTOCOL\nledger Classic consumer\nwords Streams streams\n",
    "streams.txt": offsets,
    "streams-state.txt": `GROUP COORDINATOR (ID) ASSIGNOR STATE #MEMBERS\nwords h:1 (1) sticky ${state}\n`,
  });
  const running = streams(
    "Stable 1",
    "GROUP TOPIC PARTITION CURRENT-OFFSET LEADER-EPOCH LOG-END-OFFSET OFFSET-LAG\nwords lines 0 9 0 9 0\n",
  );
  const stopped = streams("Empty 0", "");
  const { answer, lostOffsets } = gate(copy(0, running), copy(2, stopped));
  assert.deepEqual([answer.conclusion, lostOffsets], ['Failed: Streams application "words" has stopped', []]);
  const leftover = gate(copy(0, stopped), copy(2, stopped));
  assert.equal(leftover.gate.exitCode, 0);
  assert.equal(leftover.answer.limits.filter((limit) => limit.includes("words")).length, 1);
});

test("changes have their own list, and new problems of a volume are redacted", async () => {
  const moved = await volumes("idle-moved/before", "idle-moved/after");
  const { problems, changes } = gate(...moved);
  assert.deepEqual(codes(problems), ["offsets-at-risk"]);
  assert.ok(codes(changes).includes("idle-group-moved"));
  const restored = await volumes("restored-file/before", "restored-file/after");
  // These files also show a restart under a running group.
  assert.deepEqual(codes(gate(...restored).problems), ["producer-ids-reset", "offsets-at-risk"]);
  for (const pair of [moved, restored]) {
    assert.doesNotMatch(JSON.stringify(gate(...pair, { redact: true, earlier: pair[0] })), /nightly|kaas-\d/);
  }
});

test("the library names one copy that is given twice, and does not pass it if its manifest proves that", async () => {
  const [one, other] = await volumes("volume-before", "volume-before-again");
  assert.match(gate(one, other).answer.limits[0], /^Both snapshots have identical files/);
  const source = { system: "kaas", release: "prod", stateDirectory: "/data/__cluster" };
  const copied = "2026-12-25T00:00:00Z";
  const parts = [{ name: "volume", startedAt: copied, endedAt: copied, outcome: "complete" }];
  const dated = [...one, { path: "kaas-orrery.json", text: JSON.stringify({ format: 1, source, parts }) }];
  const { gate: result, answer } = gate(dated, dated);
  assert.equal(result.exitCode, 2);
  assert.match(answer.reason, /^Both snapshots have identical files/);
});

test("an answer says each thing once, and keeps the note on resets beside a loss", async () => {
  const stalled = (failOn) => diff(table(0, [9]), table(2, [9]), { failOn });
  assert.deepEqual(stalled(["stalled", "stalled"]).gate, stalled("stalled").gate);
  const { reason } = diff(table(0, [9]), table(2, [5])).answer;
  const { harms } = diff(table(0, [9, 9]), table(2, [5])).answer;
  assert.deepEqual(harms.find(({ kinds }) => kinds.includes("offset-reset")).facts, [reason]);
  const [files] = await volumes("volume-before");
  const torn = files.map((file) => (file.path.endsWith("billing.json") ? { ...file, text: "{" } : file));
  const { answer } = diff(torn, files, { failOn: "lost" });
  assert.equal([answer.reason, ...answer.limits].filter((text) => text.includes("billing")).length, 1);
});

test("a group that has begun to commit in an added partition is no pass", async () => {
  const grown = copy(2, { "groups.txt": rows(2, [62000, 62000]) });
  const [files] = await volumes("volume-before");
  const added = (file) => ({ ...file, text: file.text.replace('"offsets":{', '$&"orders/7":102,') });
  const later = files.map((file) => (file.path.endsWith("billing.json") ? added(file) : file));
  assert.match(JSON.stringify(gate(copy(0), grown).answer), /Cannot tell.*ledger.* runbook added-partitions/);
  assert.ok(codes(gate(files, later).problems).includes("partitions-added"));
});
