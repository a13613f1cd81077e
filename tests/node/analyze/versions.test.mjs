// A snapshot is judged as the release of kaas that it runs.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, Cluster, diff, explain } from "kaas-orrery";
import { cluster, NOW_MS, offsets, slot, volume } from "../../support/node/kaas.mjs";
import { printedSteps, stepText } from "../../support/node/printed.mjs";
import { cli, folder } from "../../support/node/project.mjs";

const [OLD, NEW, NEWEST] = ["0.3.7-preview", "v0.3.63-preview", "0.3.68-preview"];
const DAMAGED = { pins: { billing: "kaas-1" }, stored: { billing: "{", search: offsets() } };

const judged = (parts, options) => analyze(volume(parts), { transactionSlots: 1, ...options });
const codes = ({ findings }) => findings.filter(({ severity }) => severity !== "info").map(({ code }) => code);
const finding = ({ findings }, code) => findings.find((one) => one.code === code);
const steps = ({ answer }) => answer.steps.map((step) => `${stepText(step)} ${step.command ?? ""}`).join("\n");

test("the option gives the release, and otherwise the tags of the pods do", () => {
  for (const [tags, version, expected] of [
    [OLD, undefined, "0.3.7"],
    [NEW, undefined, "0.3.63"],
    [`${NEW}@sha256:0a`, undefined, "0.3.63"],
    [NEWEST, undefined, "0.3.68"],
    [NEW, "0.3.7", "0.3.7"],
    ["0.4.1", undefined, "0.3.68"],
    [[NEWEST, "0.3.100-preview", NEWEST], undefined, "0.3.68"],
    ["0.3.40-preview", undefined, null],
    ["0.3.40-preview", "0.3.63", "0.3.63"],
    [[OLD, NEW, NEW], undefined, null],
    ["0.1.0-preview", undefined, null],
    ["2026.11.3", undefined, null],
    ["latest", undefined, null],
    [undefined, undefined, null],
    [undefined, "0.3.7", "0.3.7"],
  ]) {
    const { kaasVersion, answer } = judged({ tags, ...DAMAGED }, { version });
    assert.equal(kaasVersion, expected, String(tags));
    if (expected === null) assert.match(answer.limits.join(), /--kaas-version|0\.3\.7/, String(tags));
  }
  assert.match(judged({ tags: NEW, ...DAMAGED }, { version: "0.3.7" }).answer.limits.join(), /0\.3\.63/);
  assert.throws(() => judged(DAMAGED, { version: "0.3.40" }), /0\.3\.68/);
  assert.doesNotMatch(judged({ stored: { search: offsets() } }).answer.limits.join(), /--kaas-version/);
});

test("without a tag, the marks in the files give the release, and a simulation runs the newest that fits", () => {
  const ackers = { "marker_queue/ackers/kaas-0.json": '{"acks":1}' };
  const pending = JSON.stringify({ ...JSON.parse(offsets()), pending: { 7: { offsets: { "orders/0": 9 } } } });
  const marker = { transactionalId: "eos", producerId: 1, producerEpoch: 0, commit: true, coordinatorEpoch: 0 };
  const queue = { "marker_queue/to-kaas-2/1-0.json": JSON.stringify({ ...marker, partitions: [] }) };
  for (const [parts, known, simulated] of [
    [{ stored: { search: pending } }, "0.3.68", "0.3.68"],
    [{ stored: { search: offsets() }, files: ackers }, null, "0.3.68"],
    [{ stored: { search: offsets() }, files: queue }, null, "0.3.63"],
    [{ stored: { search: offsets() } }, null, "0.3.68"],
  ]) {
    assert.equal(judged(parts).kaasVersion, known);
    assert.equal(new Cluster({ volume: volume(parts) }).answer().kaasVersion, simulated);
  }
});

test("an unknown field is not healthy in a release that is later than any model", () => {
  const stored = { search: JSON.stringify({ ...JSON.parse(offsets()), leases: {} }) };
  const gate = (tags, parts) => judged({ tags, ...parts }, { requireHealthy: true });
  assert.equal(gate(NEWEST, { stored }).gate.exitCode, 0);
  const later = gate("0.3.90-preview", { stored });
  assert.equal(later.gate.exitCode, 2);
  const files = { "marker_queue/ackers/kaas-0.json": '{"acks":1}' };
  assert.equal(gate("latest", { stored, files }).gate.exitCode, 2);
  const upgraded = (parts) => diff(volume({ tags: NEWEST, stored }), volume({ tags: "0.3.90-preview", ...parts }));
  assert.equal(upgraded({ stored: { search: offsets() } }).gate.exitCode, 0);
  assert.equal(upgraded({ stored }).gate.exitCode, 2);
  assert.doesNotMatch(JSON.stringify([later.answer, later.findings]), /Healthy|kaas ignores/);
  assert.doesNotMatch(judged({ tags: "0.3.90-preview", stored }).answer.conclusion, /^Healthy/);
});

test("a damaged offsets file needs a restart only where it can be cached as empty", () => {
  for (const tags of [OLD, undefined]) assert.match(steps(judged({ tags, ...DAMAGED })), /delete pod/);
  for (const text of ["{", `\uFEFF${offsets()}`]) {
    const report = judged({ tags: NEW, ...DAMAGED, stored: { billing: text } });
    assert.match(report.answer.reason, /stalls with COORDINATOR_LOAD_IN_PROGRESS/);
    assert.doesNotMatch(steps(report) + finding(report, "offsets-file-refused").advice, /delete pod|Restart|Stop the/);
  }
  assert.match(steps(judged({ tags: NEW, ...DAMAGED, stored: { billing: '{"orders/0":5}' } })), /delete pod/);
});

test("an escaped id is one healthy group, by the release or by its pin", () => {
  const stored = { "team%2Fa": offsets() };
  for (const parts of [{ tags: NEW }, { pins: { "team/a": "kaas-1" } }]) {
    const report = judged({ ...parts, stored });
    assert.deepEqual(codes(report), []);
    assert.deepEqual(
      report.groups.map(({ groupId, offsets }) => [groupId, offsets.length]),
      [["team/a", 2]],
    );
    assert.doesNotMatch(explain("team/a", volume({ ...parts, stored })).answer.notes.join(), /not stored/);
  }
  const unstored = { pins: { "team/a": "kaas-1" }, stored: { search: offsets() } };
  assert.deepEqual(codes(judged({ tags: OLD, ...unstored })), ["group-id-is-a-path"]);
  assert.deepEqual(codes(judged({ tags: NEW, ...unstored })), []);
});

test("the length of an id counts its escapes only where they are written", () => {
  const long = { pins: { ["%".repeat(83)]: "kaas-1" }, stored: { search: offsets() } };
  assert.deepEqual(codes(judged({ tags: OLD, ...long })), []);
  assert.match(finding(judged({ tags: NEW, ...long }), "group-id-too-long").message, /INVALID_GROUP_ID.* 249 bytes/);
});

test("an upgrade hides the offsets of some ids, and the printed command brings them back", () => {
  const stored = { "50%off": offsets(), "team/a": offsets(), search: offsets() };
  const named = (report, code) => report.findings.filter((one) => one.code === code).flatMap(({ groups }) => groups);
  assert.deepEqual(named(judged({ tags: OLD, stored }), "upgrade-hides-offsets"), ["50%off", "team/a"]);
  const upgraded = judged({ tags: NEW, stored });
  assert.deepEqual(codes(upgraded), ["offsets-under-old-name", "offsets-under-old-name"]);
  const { lostOffsets } = diff(volume({ tags: OLD, stored }), volume({ tags: NEW, stored }));
  assert.deepEqual([...new Set(lostOffsets.map(({ groupId }) => groupId))], ["50%off", "team/a"]);

  const [cwd, env] = [folder(), cluster(volume({ stored: { "50%off": offsets() } }), `r:5000/kaas:${NEW}@sha256:0a`)];
  const analyzed = (exit, name) => {
    cli(0, ["copy", "--release=prod", "-o", name], { cwd, env });
    return cli(exit, ["analyze", name], { cwd }).stdout;
  };
  const { command } = printedSteps(analyzed(1, "before.tar.gz")).find(({ text }) => /new name/.test(text));
  const run = () => spawnSync("bash", ["-c", command], { env: { ...process.env, ...env } }).status;
  assert.equal(run(), 0);
  assert.deepEqual(readdirSync(join(env.KAAS_CLUSTER_DIR, "__consumer_offsets")), ["50%25off.json"]);
  assert.match(analyzed(0, "after.tar.gz"), /Healthy/);
  assert.notEqual(run(), 0);
});

test("an old name counts unless the release is known, and a name that may be escaped is never renamed", () => {
  const old = { stored: { "50%off": offsets() } };
  for (const tags of [undefined, "0.3.50", [OLD, NEW, NEW]]) {
    const report = judged({ tags, ...old });
    assert.deepEqual(codes(report), ["offsets-under-old-name"]);
    assert.match(JSON.stringify(report.answer), /all brokers stay on kaas 0\.3\.7.*Once all brokers run kaas 0\.3\.63/);
    assert.equal(diff(volume({ tags: OLD, ...old }), volume({ tags, ...old })).gate.exitCode, 1);
    assert.deepEqual(codes(judged({ tags, stored: { "team%2Fa": offsets() } })), []);
  }
  const literal = judged({ tags: NEW, pins: { "a%2Fb": "kaas-1" }, stored: { "a%2Fb": offsets() } });
  assert.deepEqual(finding(literal, "offsets-under-old-name").groups, ["a%2Fb"]);
});

test("one version for both sides of a comparison does not hide an upgrade", () => {
  const at = (tags, kaasVersion, search) =>
    volume({ tags, kaasVersion, stored: { "50%off": offsets(), search: offsets(search) } });
  const recorded = diff(at("latest", "0.3.7"), at("latest", "0.3.63"), { version: "0.3.63" });
  assert.equal(recorded.lostOffsets.length, 2);
  for (const version of ["0.3.7", "0.3.63"]) {
    const { gate, answer } = diff(at("latest@sha256:0a", version), at("latest@sha256:0b", version, 600));
    assert.notEqual(gate.exitCode, 0);
    assert.match(JSON.stringify(answer), /If this upgrades kaas from 0\.3\.7, it hides/);
  }
});

test("a comparison follows an escaped file whose group only one snapshot shows", () => {
  const at = (offset, parts) => volume({ ...parts, stored: { "team%2Fa": offsets(offset) } });
  for (const decided of [{ tags: NEW }, { pins: { "team/a": "kaas-1" } }]) {
    for (const [before, after] of [
      [decided, {}],
      [{}, decided],
    ]) {
      const kept = diff(at(5, before), at(6, after));
      assert.deepEqual([kept.lostOffsets, kept.resetOffsets], [[], []]);
      const { restore } = diff(at(5, before), at(4, after), { restore: "out" });
      assert.ok(restore.files.at(-1).text.includes("restore team/a 1-teama.csv unlisted $'team%2Fa'"));
    }
  }
});

test("transactions and markers are judged by what each release does with them", () => {
  const of = (tags, files, dead) => judged({ tags, dead, stored: { search: offsets() }, files });
  const prepared = slot({ state: "PrepareAbort" });
  assert.deepEqual(codes(of(OLD, prepared)), ["transaction-stuck-prepared"]);
  assert.equal(of(NEW, prepared).answer.urgency, "Wait, and check again");

  const overdue = slot({ state: "Ongoing", ongoingSinceMs: NOW_MS - 3_600_000 });
  assert.match(steps(of(OLD, overdue)), /does not abort/);
  assert.match(steps(of(NEW, overdue)), /also aborts/);
  assert.match(steps(of(OLD, slot({ state: "Ongoing" }))), /abortTransaction/);
  assert.match(steps(of(NEW, slot({ state: "Ongoing" }))), /InitProducerId aborts/);

  const atLimit = (tags) => Boolean(finding(of(tags, slot({ epoch: 32766 })), "producer-epoch-at-limit"));
  assert.deepEqual([OLD, NEW, undefined].map(atLimit), [false, true, true]);

  const marker = { transactionalId: "eos", producerId: 1, producerEpoch: 0, commit: true, coordinatorEpoch: 0 };
  const queued = { "marker_queue/to-kaas-2/f-kaas-1-00.json": JSON.stringify({ ...marker, partitions: [] }) };
  for (const tags of [OLD, NEW])
    assert.match(finding(of(tags, queued, ["kaas-2"]), "marker-for-down-broker").message, /drops it/);
  assert.match(finding(of(NEW, { "marker_queue/to-kaas-2/1-0.json": "{" }), "marker-refused").message, /\.bad/);
  for (const tags of [OLD, NEW, undefined])
    assert.deepEqual(codes(of(tags, { "marker_queue/to-kaas-2/c-00-1-0.json.bad": "{" })), ["marker-set-aside"]);
  assert.match(judged({ ...DAMAGED, files: slot({ lastEpoch: 2 }) }).answer.limits.join(), /--kaas-version/);
});

test("a version that the user gives stays in the snapshot and in the printed commands", () => {
  const [cwd, env] = [folder(), cluster(volume(DAMAGED), "kaas:latest")];
  cli(0, ["copy", "--release=prod", "--kaas-version=0.3.63", "-o", "given.tar.gz"], { cwd, env });
  cli(0, ["copy", "--release=prod", "-o", "plain.tar.gz"], { cwd, env });
  for (const args of [["given.tar.gz"], ["plain.tar.gz", "--kaas-version=0.3.63"]])
    assert.match(cli(1, ["analyze", ...args], { cwd }).stdout, /copy --release prod.* --kaas-version 0\.3\.63 \|/);
  const diagnosed = (...args) => cli(1, ["diagnose", "plain.tar.gz", ...args], { cwd }).stdout;
  assert.match(diagnosed(), /delete pod/);
  assert.doesNotMatch(diagnosed("--kaas-version=0.3.63"), /delete pod/);
});

test("a Cluster takes the release of its volume, unless its head names one", () => {
  const finds = (tags, head) =>
    new Cluster({ volume: volume({ tags, stored: { "a%2Fb": offsets() } }), ...head }).offsets("a/b")?.["orders/0"] ===
    500;
  assert.deepEqual(
    [NEW, OLD, undefined].map((tags) => finds(tags)),
    [true, false, false],
  );
  assert.equal(finds(NEW, { version: "0.3.7" }), false);
});
