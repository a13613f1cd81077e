// Plans against recordings of running kaas brokers, and limits against incomplete input.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { plan, readVolume } from "kaas-orrery";

import { cli, json, tests } from "./support/project.mjs";

const ROLLING = "rolling-restart-pod-replaced";
const KILLED = "broker-killed";
const ACTIVE = ["billing", "carts", "coupons", "orders", "search"];
const METRICS = ["moved", "touched", "unserved", "unowned", "recovery"];
const RESTART = { restart: "all" };

const recording = (run, name) => join(tests, `cases/kaas-runs/${run}/snapshots/${name}.tar.gz`);
const input = (path) => join(tests, "cases/inputs", path);
const restart = (path, ...args) => cli(["plan", path, "--restart", "all", ...args]);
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

test("replaced pods give the 15 recorded moves, and the default plan mentions them", async () => {
  const files = await readVolume(recording(ROLLING, "0-before"));
  for (const active of [undefined, ACTIVE]) {
    assert.deepEqual(planned(plan(files, { ...RESTART, how: "replace" }, { active })), observed(ROLLING));
  }
  const { moves, verdict } = plan(files, RESTART);
  assert.equal(moves, 12);
  assert.match(verdict.effects.at(-1), /15 moves \(--how replace\)/);
});

test("killed brokers give the recorded moves, and a killed controller the recorded 21.6 s", () => {
  const result = plan(pinned, [{ restart: ["kaas-1"], how: "kill" }, { down: "kaas-0" }], { active: ACTIVE });
  assert.deepEqual(planned(result), observed(KILLED));
  assert.deepEqual(
    result.steps.map(({ bill }) => bill.recoverySeconds),
    [5, 8, 22],
  );
  assert.match(result.verdict.effects.join(), /about 17 s.*OffsetFetch answers -1/);
  assert.equal(plan(pinned, { restart: ["kaas-0"] }).steps[0].bill.recoverySeconds, 7);
});

test("groups that have just failed over are active", async () => {
  assert.match(plan(await readVolume(recording(ROLLING, "5-kaas-0-down")), RESTART).assumption, /\(5\)/);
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

test("no limit passes on a lone assignment.json or a cut archive", () => {
  for (const [path, reason] of [
    ["gate-lone-file/assignment.json", /whole volume/],
    ["tar-short/v.tar", /incomplete/],
  ]) {
    const { status, stdout, stderr } = restart(
      input(path),
      "--format=json",
      ...METRICS.map((name) => `--fail-on=${name}>999`),
    );
    assert.equal(status, 2);
    assert.deepEqual(
      JSON.parse(stdout).gates.map(({ status }) => status),
      METRICS.map(() => "unknown"),
    );
    assert.match(stderr, reason);
    assert.equal(restart(input(path), "--fail-on=moved>0", "--fail-on=unowned>999").status, 1);
  }
});

test("commits show that unpinned groups are active", () => {
  const path = recording(KILLED, "0-no-entries");
  assert.equal(restart(path, "--fail-on", "unowned>10").status, 1);
  assert.equal(restart(path, "--fail-on", " Unowned > 108").status, 0);
});

test("a limit that depends on unknown activity, partitions or downtime does not pass", () => {
  const status = (files, limit, options, change = RESTART) =>
    plan(files, change, { failOn: [limit], ...options }).gates[0].status;
  const unstamped = unpinned.map((file) => ({ ...file, text: file.text?.replace(/,"fence":\{.*?\}/, "") }));
  assert.equal(status(unstamped, "unowned>10"), "unknown");
  assert.equal(status(unstamped, "unowned>108"), "passed");
  for (const active of ["entries", []]) assert.equal(status(unpinned, "unowned>10", { active }), "unknown");
  assert.equal(status(pinned, "unowned>999", { active: ["new"] }), "unknown");
  assert.equal(status(pinned, "unowned>999", { active: ["new"], consumers: { partitions: 4 } }), "passed");
  assert.equal(status(pinned, "recovery>999", {}, { ...RESTART, batch: 3 }), "unknown");
});

test("the verdict comes first in both languages, and unknown time is not shown as zero", () => {
  const path = recording(KILLED, "1-before");
  assert.match(restart(path).stdout, /^6 of 6 groups change coordinator, in 12 moves\n/);
  const chinese = restart(path, "--lang", "zh").stdout;
  assert.match(chinese, /^6 个消费者组中有 6 个更换协调器/);
  assert.doesNotMatch(chinese, /\b(the|is|moves)\b/);
  assert.match(restart(input("gate-lone-file/assignment.json")).stdout, /stops .* unknown /);
});
