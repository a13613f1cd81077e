// A script gets the facts that its snapshots have, in one call.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, Cluster, diff, explain, plan, readVolume } from "kaas-orrery";
import { cli, tests } from "../../support/node/project.mjs";

const read = (path) => readVolume(join(tests, "cases", path));
const KILLED = join(tests, "cases/kaas-runs/broker-killed/snapshots");
const series = readdirSync(KILLED)
  .sort()
  .map((name) => join(KILLED, name));

test("a group has its file and the time of its last commit, unless the times are lost", async () => {
  const files = await read("gates/before.tar.gz");
  const { groups } = analyze(files);
  assert.ok(groups.length > 0);
  for (const { file, lastCommitAt } of groups) {
    const { modifiedMs } = files.find(({ path }) => path === file.path);
    assert.equal(Date.parse(lastCommitAt), modifiedMs);
  }
  const untimed = analyze(files.map(({ path, kind, text }) => ({ path, kind, text })));
  assert.deepEqual(new Set(untimed.groups.map(({ lastCommitAt }) => lastCommitAt)), new Set([null]));
});

test("a broker has its pod's readiness, or null without a manifest", async () => {
  const readiness = async (path) => analyze(await read(path)).brokers.map(({ podReady }) => podReady);
  assert.deepEqual(await readiness("harms/frozen.tar.gz"), [true, true, false]);
  assert.deepEqual(await readiness("gates/before.tar.gz"), [null, null, null]);
});

test("a series lists the moves of all neighbours in order, with their assignments", async () => {
  const snapshots = await Promise.all(series.map((path) => readVolume(path)));
  const expected = snapshots.slice(1).flatMap((after, index) => {
    const { assignmentVersion, generatedAt } = analyze(after);
    return diff(snapshots[index], after).moved.map((move) => ({
      ...move,
      snapshot: index + 1,
      assignmentVersion,
      generatedAt,
    }));
  });
  assert.ok(new Set(expected.map(({ snapshot }) => snapshot)).size > 1);
  assert.deepEqual(diff(snapshots).moved, expected);
  assert.deepEqual(JSON.parse(cli([0, 1, 2], ["diff", ...series, "--format=json"]).stdout).moved, expected);
});

test("a series fails on a loss that a later snapshot hides", async () => {
  const [before, erased] = [await read("gates/before.tar.gz"), await read("gates/erased.tar.gz")];
  const healed = erased.map((file) =>
    file.path.startsWith("__consumer_offsets/")
      ? { ...file, text: before.find(({ path }) => path === file.path).text }
      : file,
  );
  assert.deepEqual(diff(before, healed).lostOffsets, []);
  const { gate, pair, lostOffsets } = diff([before, erased, healed]);
  assert.deepEqual([gate.exitCode, pair, lostOffsets], [1, [0, 1], diff(before, erased).lostOffsets]);
});

test("a series is no better than a pair that may have lost offsets", async () => {
  // Without producer ids and the epochs of partitions, only the snapshot in the middle shows the restart.
  const bare = (files) =>
    files
      .filter(({ path }) => !path.includes("producer_ids"))
      .map((file) => ({ ...file, text: file.text?.replace(/"epoch":\d+,"role"/g, '"epoch":1,"role"') }));
  const snapshots = await Promise.all(series.slice(1, 4).map(async (path) => bare(await readVolume(path))));
  assert.equal(diff(snapshots[0], snapshots[2]).gate.exitCode, 0);
  assert.notEqual(diff(snapshots).gate.exitCode, 0);
});

test("a lower offset does not hide a later loss, and a series has no restore", async () => {
  const first = await read("gates/before.tar.gz");
  const lowered = first.map((file) =>
    file.path.endsWith("/carts.json") ? { ...file, text: file.text.replace(/(\/0":\s*)\d+/, "$10") } : file,
  );
  const erased = lowered.filter(({ path }) => !path.endsWith("/billing.json"));
  assert.equal(diff(first, lowered).resetOffsets.length, 1);
  const { gate, lostOffsets, answer } = diff([first, lowered, erased], { failOn: "lost" });
  assert.deepEqual([gate.exitCode, lostOffsets[0].groupId], [1, "billing"]);
  assert.match(answer.limits.join(), /between snapshots 1 and 2/);
  assert.throws(() => diff([first, lowered, erased], { restore: "out" }), { code: "diff-needs-pair" });
});

test("a series of tables fails on its last pair, and cannot tell if a middle one is damaged", () => {
  const table = (offset, end) =>
    `GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\npay t 0 ${offset} ${end} ${end - offset} c-1 /h c\n`;
  const exitCode = (failOn, ...tables) => diff(tables, { failOn }).gate.exitCode;
  const [first, second] = [table(100, 100), table(2000, 2000)];
  assert.equal(exitCode("stalled", first, second, table(2000, 90_000)), 1);
  assert.equal(exitCode("lost", first, second, table(3000, 3000)), 0);
  assert.equal(exitCode("lost", first, `${second}command terminated with exit code 137\n`, table(3000, 3000)), 2);
});

test("explain sees a file that was changed between two calls", async () => {
  const files = await read("gates/before.tar.gz");
  const { coordinator } = explain("billing", files);
  const file = files.find(({ path }) => path === "assignment.json");
  const assignment = JSON.parse(file.text);
  const other = assignment.brokers.find(({ id }) => id !== coordinator).id;
  file.text = JSON.stringify({ ...assignment, consumerGroups: [{ groupId: "billing", broker: other, epoch: 1 }] });
  assert.equal(explain("billing", files).coordinator, other);
});

test("a Cluster on a volume has the unpinned groups that plan counts as active", async () => {
  const volume = await readVolume(series[0]);
  assert.ok(analyze(volume).groups.every(({ tier }) => tier === "hash"));
  const { groups, bill } = plan(volume, { restart: "all" });
  assert.ok(bill.rebalances > 0);
  const cluster = new Cluster({ volume });
  const resident = cluster.state().brokers.reduce((sum, broker) => sum + broker.resident, 0);
  assert.equal(resident, groups);
  cluster.free();
});
