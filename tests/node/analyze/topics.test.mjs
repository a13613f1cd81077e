// What analyze, plan and diff say about the topics beside __consumer_offsets.
import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases/topics");
const run = (exit, line) => cli(exit, line.split(" "), { cwd });
const result = (exit, line) => JSON.parse(run(exit, `${line} --format json`).stdout);
const entries = ({ stdout }) => stdout.match(/^ +(--ignore .*)/m)[1];

function edited(name, edits) {
  const copy = folder();
  cpSync(join(cwd, name), copy, { recursive: true });
  for (const [file, edit] of Object.entries(edits))
    writeFileSync(join(copy, file), edit(readFileSync(join(copy, file), "utf8")));
  return copy;
}

test("a topic that no order protects is a condition, and each step names its partitions", () => {
  const { status, stdout } = run(1, "plan few-replicas.tar.gz --restart all --fail-on no-go");
  assert.equal(status, 1);
  assert.match(stdout, /^Hold: .*too few replicas.*: audit, payments /);
  assert.match(stdout, /“Broker 3 stops”, there is no leader for audit-0\..*\[too-few-replicas\]/);
  assert.match(stdout, /After “Broker 3 stops”, .* 2 partitions: payments-0, payments-1\./);
  assert.match(stdout, /kafka-reassign-partitions.*kaas-orrery guard/s);
});

test("no entry of --ignore lets a last replica be removed", () => {
  assert.equal(run(1, "plan one-replica --remove 2 --fail-on no-go --ignore topic=*").status, 1);
});

test("a broker without offsets partitions is listed, alive and restarted", () => {
  const ids = ["0", "1", "2", "13", "14", "15"];
  assert.deepEqual(
    result(0, "analyze grown/before.tar.gz").brokers.map(({ id }) => id),
    ids,
  );
  assert.deepEqual(run(0, "plan grown/before.tar.gz --restart all").stdout.match(/(?<= sh )\d+/g), ids.toReversed());
  assert.equal(run(1, "plan grown/before.tar.gz --restart 14,15 --batch 2 --fail-on no-go").status, 1);
});

test("a plan says when it has not seen all topics", () => {
  assert.match(run(0, "plan ../kafka-tables/healthy --restart all --fail-on no-go").stdout, /Not checked: topics/);
  assert.doesNotMatch(run(0, "plan scale-down --restart all").stdout, /Not checked: topics/);
  const cut = edited("scale-down", { "topic.txt": (text) => text.replace(/.*\n$/, "") });
  assert.equal(run(2, `plan ${cut} --restart all --fail-on no-go`).status, 2);
});

test("while analyze says to wait, a plan has no restart unless its entries are given", () => {
  const lagging = (topic) =>
    edited("scale-down", { "topic.txt": (text) => text.replace(new RegExp(`(${topic}.*Isr: 100,101),102`), "$1") });
  for (const copy of [lagging("firings"), lagging("__consumer_offsets")]) {
    assert.match(run(0, `analyze ${copy}`).stdout, /Stop no other broker/);
    // An ignored replica stays out of sync, so only its own broker can be spared.
    const line = `plan ${copy} --restart 102 --fail-on no-go`;
    const held = run(1, `${line} --all`);
    assert.deepEqual([held.status, held.stdout.includes("guard")], [1, false]);
    assert.match(run(0, `${line} ${entries(held)}`).stdout, /^Go.*guard.*--ignore/s);
    assert.equal(run(1, `plan ${copy} --restart all --fail-on no-go ${entries(held)}`).status, 1);
  }
  const { stdout } = run(1, "plan ../../snapshots/mid-rollout.tar --restart all --all");
  assert.match(stdout, /^Hold: .*\[broker-not-back\].*transaction-owes-markers\].*Wait for the transaction/s);
  assert.doesNotMatch(stdout, /guard/);
});

test("an offline partition names its readers", () => {
  const copy = edited("one-replica", {
    "topic.txt": (text) => text.replace("Leader: 2\tReplicas: 2\tIsr: 2", "Leader: none\tReplicas: 2\tIsr: "),
  });
  const [{ code, severity, groups }] = result(1, `analyze ${copy}`).findings;
  assert.deepEqual([code, severity, groups], ["partition-offline", "error", ["kiln-watch"]]);
});

test("the printed entries accept each damage to the data", () => {
  for (const pair of [
    "offline/before.tar.gz offline/after.tar.gz",
    "new-disk/before new-disk/after",
    "upgrade/before upgrade/after",
  ]) {
    const failed = run(1, `diff ${pair} --fail-on worse --all`);
    assert.equal(failed.status, 1);
    assert.doesNotMatch(failed.stdout, /restore\.sh|--reset-offsets/);
    assert.equal(run(0, `diff ${pair} --fail-on worse ${entries(failed)}`).status, 0, pair);
  }
});

test("new topic ids at another address are another cluster", () => {
  const other = edited("new-disk/after", { "kaas-orrery.json": (text) => text.replace(":9092", ":9093") });
  assert.match(run(2, `diff new-disk/before ${other}`).stderr, /another cluster/);
});

test("the checks of a single broker pass, and neither collapsed writes nor a jump do", () => {
  for (const [name, ending, code, exitCode] of [
    ["writes-stop", ".tar.gz", "writes-collapsed", 2],
    ["backlog", "", "backlog-vanished", 2],
  ]) {
    const [earlier, before, after] = ["earlier", "before", "after"].map((copy) => `${name}/${copy}${ending}`);
    const { gate, changes, problems } = result([0, 2], `diff ${before} ${after} --earlier ${earlier} --fail-on worse`);
    const found = [...changes, ...problems.filter(({ status }) => status !== "known")];
    assert.deepEqual([gate.exitCode, found.map((one) => one.code)], [exitCode, [code]]);
  }
  assert.deepEqual(
    result(0, "analyze new-disk/before").findings.map(({ code }) => code),
    ["offsets-no-redundancy"],
  );
});

test("--redact hides the topics and their readers", () => {
  for (const line of [
    "plan one-replica --remove 2",
    "plan few-replicas.tar.gz --restart all",
    "analyze broker-down.tar.gz",
    "diff new-disk/before new-disk/after --fail-on worse",
  ]) {
    const text = JSON.stringify(result(1, `${line} --redact`));
    assert.match(text, /topic-\d/);
    assert.doesNotMatch(text, /firings|recipes|kiln|audit|payments|billing/);
  }
});

test("a replication factor below the minimum is a warning and a condition, where brokers may cap it", () => {
  const copy = edited("one-replica", {
    "topic.txt": (text) => text.replace("replicas=1", "replicas=2").replace(/\tElr.*/g, ""),
  });
  assert.deepEqual(
    result(0, `analyze ${copy}`).findings.map(({ code }) => code),
    ["too-few-replicas"],
  );
  assert.match(run(1, `plan ${copy} --restart all --fail-on no-go`).stdout, /^Hold: .*firings/);
});

test("a topic that has an end offset but no description is not checked, and not lost", () => {
  const copy = edited("backlog/after", { "topic.txt": (text) => text.replace(/.*recipes.*\n/g, "") });
  assert.match(run(0, `plan ${copy} --restart all`).stdout, /Not checked: topics/);
  assert.equal(run(0, `diff backlog/before ${copy} --fail-on worse`).status, 0);
});

test("no other condition passes an unavailable topic or a wiped cluster", () => {
  assert.equal(run(2, "plan one-replica --restart all --fail-on unowned>0,none").status, 2);
  assert.equal(run(2, "diff new-disk/before new-disk/after --fail-on lost").status, 2);
});

test("a removal names the replicas that it leaves behind", () => {
  assert.match(run(1, "plan scale-down --remove 102 --fail-on no-go").stdout, /^Hold: 11 replicas.*Reassign/s);
});
