// Plans against recordings of running kaas brokers, and limits against incomplete input.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { plan, readVolume } from "kaas-orrery";

import { cli, folder, json, tests } from "../../support/node/project.mjs";

const ROLLING = "rolling-restart-pod-replaced";
const KILLED = "broker-killed";
const ACTIVE = ["billing", "carts", "coupons", "orders", "search"];
const METRICS = ["moved", "touched", "unserved", "unowned", "recovery"];
const RESTART = { restart: "all" };

const recording = (run, name) => join(tests, `cases/kaas-runs/${run}/snapshots/${name}.tar.gz`);
const input = (path) => join(tests, "cases/inputs", path);
const restart = (exit, path, ...args) => cli(exit, ["plan", path, "--restart", "all", ...args]);
const planned = ({ steps }) => steps.map(({ moved }) => moved.map(({ groupId, from, to }) => [groupId, from, to]));
const pinned = await readVolume(recording(KILLED, "1-before"));
const unpinned = await readVolume(recording(KILLED, "0-no-entries"));

/** The changes in the real brokers' FindCoordinator responses, for each snapshot that has any. */
function observed(run) {
  const snapshots = json(`cases/kaas-runs/${run}/truth.json`).snapshots.map(({ groups }) => groups);
  const changes = (after, index) =>
    Object.keys(after)
      .sort()
      .map((id) => [id, snapshots[index][id].find[0], after[id].find[0]])
      .filter(([, from, to]) => from !== to);
  return snapshots
    .slice(1)
    .map(changes)
    .filter((moves) => moves.length > 0);
}

/** The sentences of a plan's answer. */
const said = ({ answer }) => JSON.stringify(answer);

test("replaced pods give the 15 recorded moves, and the default plan mentions them", async () => {
  const files = await readVolume(recording(ROLLING, "0-before"));
  for (const active of [undefined, ACTIVE]) {
    assert.deepEqual(planned(plan(files, { ...RESTART, how: "replace" }, { active })), observed(ROLLING));
  }
  const { moves, answer } = plan(files, RESTART);
  assert.equal(moves, 12);
  assert.match(said({ answer }), /15 moves/);
});

test("killed brokers give the recorded moves, and a killed controller the recorded 21.6 s", () => {
  const result = plan(pinned, [{ restart: ["kaas-1"], how: "kill" }, { down: "kaas-0" }], { active: ACTIVE });
  assert.deepEqual(planned(result), observed(KILLED));
  assert.deepEqual(
    result.steps.map(({ bill }) => bill.recoverySeconds),
    [5, 8, 22],
  );
  assert.match(said(result), /rewind or erase the group.*about 17 s/);
  assert.equal(plan(pinned, { restart: ["kaas-0"] }).steps[0].bill.recoverySeconds, 7);
});

test("groups that have just failed over are active", async () => {
  assert.match(said(plan(await readVolume(recording(ROLLING, "5-kaas-0-down")), RESTART)), /\(5\)/);
});

test("ordinals are compared as numbers", () => {
  const { steps } = plan(pinned, [{ add: "kaas-10" }, { ...RESTART, batch: 4 }]);
  assert.deepEqual(steps[1].brokers, ["kaas-10", "kaas-2", "kaas-1", "kaas-0"]);
});

test("pod names stand for their brokers", () => {
  const changes = (name) => [{ restart: [`${name}-1`] }, { add: `${name}-3` }, { down: `${name}-3` }];
  assert.deepEqual(plan(pinned, changes("my-kaas-kaas")), plan(pinned, changes("kaas")));
});

test("the impact depends on the consumers", () => {
  const impact = (consumers) => plan(pinned, { drain: "kaas-1" }, { consumers }).bill;
  assert.deepEqual(impact({ count: 25 }).refusals, [
    { error: "UNKNOWN_MEMBER_ID", count: 50 },
    { error: "NOT_COORDINATOR", count: 50 },
  ]);
  assert.equal(impact({ heartbeatIntervalMs: 15000 }).recoverySeconds, 17);
  assert.equal(
    impact({ count: 1, heartbeatIntervalMs: 500, sessionTimeoutMs: 6000, maxPollIntervalMs: 6000 }).unownedSeconds,
    18,
  );
  assert.throws(() => impact({ heartbeatIntervalMs: 45000 }), /must be lower than session.timeout.ms/);
  assert.throws(() => impact({ count: 1001 }), /number of consumers .* 1 to 1,000/);
  assert.throws(() => impact(3), { code: "argument-type" });
  assert.throws(() => impact([]), { code: "json-not-an-object" });
});

test("no limit passes on a lone assignment.json or a cut archive", async () => {
  for (const [path, reason] of [
    ["gate-lone-file/assignment.json", /whole volume/],
    ["tar-short/v.tar", /incomplete/],
  ]) {
    const { status, stdout, stderr } = restart(
      2,
      input(path),
      "--format=json",
      ...METRICS.map((name) => `--fail-on=${name}>999`),
    );
    assert.equal(status, 2);
    assert.deepEqual(
      [JSON.parse(stdout).gate.status, ...statuses(await readVolume(input(path)), RESTART)],
      ["unknown", ...METRICS.map(() => "unknown")],
    );
    assert.match(stderr, reason);
    assert.equal(restart(1, input(path), "--fail-on=moved>0", "--fail-on=unowned>999").status, 1);
  }
});

test("commits show that unpinned groups are active", () => {
  const path = recording(KILLED, "0-no-entries");
  assert.equal(restart(1, path, "--fail-on", "unowned>10", "--fail-on", "none").status, 1);
  assert.equal(restart(0, path, "--fail-on", " Unowned > 108", "--fail-on", "none").status, 0);
});

test("a limit that depends on unknown activity, partitions or downtime does not pass", () => {
  const status = (files, limit, options, change = RESTART) =>
    plan(files, change, { failOn: [limit, "none"], ...options }).gate.status;
  const unstamped = unpinned.map((file) => ({ ...file, text: file.text?.replace(/,"fence":\{.*?\}/, "") }));
  assert.equal(status(unstamped, "unowned>10"), "unknown");
  assert.equal(status(unstamped, "unowned>108"), "passed");
  for (const active of ["entries", []]) assert.equal(status(unpinned, "unowned>10", { active }), "unknown");
  assert.equal(status(pinned, "unowned>999", { active: ["orders", "new"] }), "unknown");
  assert.equal(status(pinned, "unowned>999", { active: ["orders", "new"], consumers: { partitions: 4 } }), "passed");
  assert.equal(status(pinned, "recovery>999", {}, { ...RESTART, batch: 3 }), "unknown");
});

test("a condition names the groups that it concerns", () => {
  const path = recording(KILLED, "1-before");
  const one = (...args) => cli(1, ["plan", path, "--restart", "kaas-1", ...args]).stdout.match(/1\. Stop .*/)[0];
  const [[[first]]] = planned(plan(pinned, { restart: ["kaas-1"] }));
  assert.match(one(), new RegExp(`"${first}"`));
  assert.doesNotMatch(one("--redact"), new RegExp(first));

  const copy = folder();
  execFileSync("tar", ["-xzf", path, "-C", copy]);
  const file = readdirSync(copy, { recursive: true }).find((name) => name.endsWith("billing.json"));
  mkdirSync(join(copy, file, "../team"));
  copyFileSync(join(copy, file), join(copy, file, "../team/app.json"));
  const old = restart(1, copy, "--kaas-version", "0.3.7").stdout;
  assert.match(old, /^Stop the consumers first\..*"team\/app".*\[group-in-subdirectory\]/s);
  // 0.3.63 would not find this file.
  assert.match(restart(2, copy).stdout, /--kaas-version/);
});

test("the verdict comes first in both languages, and unknown time is not shown as zero", () => {
  const path = recording(KILLED, "1-before");
  assert.match(
    restart(1, path).stdout,
    /^Stop the consumers first\. All 6 groups .*\n.*\[offsets-at-risk\]\n.*kaas-2 stops +2\n.*\nCarry out the plan\n/s,
  );
  assert.match(
    restart(1, path, "--all").stdout,
    /If the consumers keep running\n {2}Longest failover and rejoin +8 s\n/,
  );
  assert.deepEqual(
    numbered(restart(1, path).stdout).map((step) => step.split(" ", 3).join(" ")),
    ["Stop the consumers", "Restart the brokers", "If a group", "If no step", "Check again after"],
  );
  const chinese = restart(1, path, "--lang", "zh").stdout;
  assert.match(chinese, /^先停止消费者。若消费者保持运行，全部 6 个消费者组都可能丢失/);
  assert.doesNotMatch(chinese, /\b(the|is|moves)\b/);
  const { stdout } = restart(2, input("gate-lone-file/assignment.json"), "--all");
  assert.match(stdout, /Partition-seconds without a consumer +unknown\n.*stops [^\n]* unknown /s);
});

const MESSY = join(tests, "snapshots/messy.tar");
const numbered = (text) => text.match(/(?<=^ {2}\d\. ).*/gm);

test("a restart of messy names the groups at risk, and repairs what its brokers need first", () => {
  const { stdout } = restart(1, MESSY);
  assert.match(stdout, /^No-go: 9 groups .*\n.*"bom", "empty-file".*\[offsets-file-refused, /);
  assert.deepEqual(
    numbered(stdout).map((step) => step.match(/^\w+ \S*[^\s,]/)[0]),
    ["Save the", "Repair or", "Repair the", "Analyze the"],
  );
  assert.match(stdout, /Commits may not be stored for 2 groups.*"cup-counter", /);
  assert.match(stdout, /group "archive" is a directory, so its commits are not stored/);
  assert.match(numbered(stdout)[1], /offsets files of "bom", .*"legacy-kiosk", .*"torn"\./);
  assert.doesNotMatch(cli(1, ["plan", MESSY, "--restart=kaas-1"]).stdout, /producer_ids/);
  const redacted = restart(1, MESSY, "--redact", "--all").stdout;
  assert.match(redacted, /offsets files of "group-\d+".*producer_ids\/broker-\d\.json/s);
  assert.doesNotMatch(redacted, /kaas-\d|bom|legacy-kiosk|cup-counter|messy/);
});

test("assumptions, error responses and variants are shown only with --all", () => {
  for (const detail of [/heartbeat\.interval\.ms/, /DISCONNECTED/, /divisor=/, /counted as inactive/]) {
    assert.doesNotMatch(restart(1, MESSY).stdout, detail);
    assert.match(restart(1, MESSY, "--all").stdout, detail);
  }
});

test("a limit that fails comes first, and one that holds hides no decision", () => {
  const healthy = recording(KILLED, "1-before");
  for (const [path, limit, start] of [
    [healthy, "no-go", /^Stop the consumers first\. All 6 groups can lose offsets/],
    [healthy, "moved>1", /^Failed: the plan is over the limit on moves: 12, at most 1 allowed/],
    [MESSY, "no-go", /^No-go: 9 groups with damaged files can lose offsets/],
    [MESSY, "moved>999", /^No-go: 9 groups/],
    [join(tests, "snapshots/healthy.tar"), "no-go", /^Cannot tell whether .*\n.*modification times/],
    [input("gate-lone-file/assignment.json"), "moved>99", /^Cannot tell: the limit on moves.*\n.*whole volume/],
  ]) {
    assert.match(restart([1, 2], path, "--fail-on", limit).stdout, start);
  }
});

test("a plan that causes an outage or exceeds a limit has no step that restarts a broker", () => {
  const path = recording(KILLED, "1-before");
  assert.match(
    restart(1, path).stdout,
    /rewind or erase the group.s other offsets.*1 at a time: kaas-2, kaas-1, kaas-0.*saves the offsets/s,
  );
  for (const flag of ["--batch=3", "--fail-on=moved>1"])
    assert.doesNotMatch(restart(1, path, flag).stdout, /Restart the/);
});

const lastVolume = (run) => readVolume(join(tests, `cases/kaas-runs/${run}/volume.tar.gz`));
const statuses = (files, change) =>
  METRICS.map((name) => plan(files, change, { failOn: [`${name}>999`, "none"] }).gate.status);

test("no limit passes that the recorded members exceed, although their stamps are old", async () => {
  const files = await lastVolume("transactions");
  const { groups } = json("cases/kaas-runs/transactions/truth.json").snapshots.at(-1);
  const active = Object.keys(groups).filter((id) => groups[id].describe.startsWith("Stable"));
  for (const change of [{ down: "kaas-0" }, { down: "kaas-1" }, RESTART]) {
    const failOn = [`unowned>${plan(files, change, { active }).bill.unownedSeconds - 1}`, "none"];
    const { gate, answer } = plan(files, change, { failOn });
    assert.notEqual(gate.status, "passed");
    assert.match(said({ answer }), /counted as inactive, but may have consumers/);
  }
  assert.deepEqual(new Set(statuses(files, RESTART)), new Set(["passed"]));
});

test("a frozen broker makes the limits on service unknown", async () => {
  const files = await lastVolume("broker-frozen");
  const changes = [{ down: "kaas-0" }, { down: "kaas-2" }];
  assert.deepEqual(statuses(files, changes), ["passed", "passed", "unknown", "unknown", "unknown"]);
  const result = plan(files, changes);
  assert.match(said(result), /may be frozen/);
  assert.doesNotMatch(said(result), /recover within/);
});

test("a plan names the volume's errors, and corrupt offsets in place of the general warning", () => {
  const kinds = ({ answer }) => answer.harms.flatMap((harm) => harm.kinds);
  assert.deepEqual(kinds(plan(pinned, RESTART, { active: ACTIVE })), ["offsets-at-risk"]);
  const corrupt = pinned.map((file) => (file.path.endsWith("/billing.json") ? { ...file, text: "{x" } : file));
  const result = plan(corrupt, RESTART);
  assert.equal(kinds(result)[0], "offsets-file-refused");
  assert.match(said(result), /auto.offset.reset/);
  assert.doesNotMatch(said(result), /Offsets can be lost/);
});

test("an outage is the headline and gets no command, and moves warn against a reset", () => {
  const together = { ...RESTART, batch: 3 };
  for (const change of [together, [0, 1, 2].map((ordinal) => ({ down: `kaas-${ordinal}` }))]) {
    assert.match(plan(pinned, change).answer.conclusion, /6 of 6 groups cannot commit/);
  }
  assert.deepEqual(
    plan(pinned, together).answer.steps.map(({ command }) => command),
    [null],
  );
  assert.match(said(plan(pinned, RESTART)), /before any member has joined can rewind or erase/);
});

test("no limit passes without the offsets folder", () => {
  const files = unpinned.filter(({ path }) => !path.includes("__consumer_offsets"));
  assert.deepEqual(new Set(statuses(files, RESTART)), new Set(["unknown"]));
  const { conclusion, reason } = plan(files, RESTART).answer;
  assert.match(conclusion, /input is incomplete/);
  assert.match(reason, /__consumer_offsets/);
});

test("a damaged copy exits with 2 without a limit too", () => {
  assert.equal(restart(2, input("tar-short/v.tar")).status, 2);
});

test("each restart can have its own mode and batch size", () => {
  const path = recording(KILLED, "1-before");
  const { stdout } = restart(1, path, "--restart=all:how=drain:batch=2", "--how=kill", "--format=json");
  const expected = plan(pinned, [
    { ...RESTART, how: "kill" },
    { ...RESTART, how: "drain", batch: 2 },
  ]);
  assert.deepEqual(JSON.parse(stdout).steps, expected.steps);
  assert.match(restart(2, path, "--restart=all:batch=many").stderr, /--batch/);
});

test("an invalid step is explained in the chosen language", () => {
  const steps = ["plan", recording(KILLED, "1-before"), "--down", "kaas-1", "--down", "kaas-9"];
  const { status, stderr } = cli(2, [...steps, "--lang", "zh"]);
  assert.equal(status, 2);
  assert.match(stderr, /第 2 步：[^\n]*\p{Script=Han}/u);
});

test("only a plan that may go ahead says to restart, under guard", () => {
  const cwd = join(tests, "cases");
  const steps = (exit, ...args) => cli(exit, ["plan", ...args, "--restart", "all"], { cwd }).stdout;
  const volume = "kaas-runs/broker-killed/snapshots/1-before.tar.gz";
  for (const path of [volume, "kafka-tables/healthy"]) {
    assert.match(steps([0, 1], path), /Restart the brokers.*\n.*(\n +kaas-orrery guard .*){3}/);
  }
  for (const args of [
    ["../snapshots/messy.tar"],
    ["kafka-tables/healthy/offsets-topic.txt"],
    ["kafka-tables/faults/one-replica.txt"],
  ]) {
    const output = steps([1, 2], ...args);
    assert.match(output, /plan again/);
    assert.doesNotMatch(output, /Restart the brokers|fewer brokers/);
  }
  assert.doesNotMatch(steps(1, volume, "--fail-on=moved>1"), /Restart the brokers/);
});
