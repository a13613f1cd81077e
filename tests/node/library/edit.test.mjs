// `Cluster.edit`, and the facts that a script gets about an edit.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { Cluster, coordinatorFor, diff, plan, readVolume } from "kaas-orrery";

import { tests } from "../../support/node/project.mjs";

const volume = await readVolume(join(tests, "cases/gates/before.tar.gz"));
const brokers = ["kaas-0", "kaas-1", "kaas-2"];
const groups = ["__proto__", ...Array.from({ length: 20 }, (_, index) => `g${index}`)];
// The groups get offsets files, so that they outlast their brokers, and are then loaded.
const fresh = () =>
  new Cluster({ brokers })
    .apply({ cluster: "addGroups", groups, inactive: true })
    .apply({ cluster: "addGroups", groups });
const facts = ({ groupId, from, to, tier }) => ({ groupId, from, to, tier });
const placed = (cluster) => new Map(cluster.state().groups.map(({ id, coordinator }) => [id, coordinator]));

test("on a snapshot, a kill and a scaling move the groups of the plan", () => {
  for (const [changes, planned] of [
    [{ alive: ["kaas-0", "kaas-2"] }, { down: "kaas-1" }],
    [{ brokers: 4 }, { scale: 4 }],
    [{ brokers: 1 }, { scale: 1 }],
    [{ brokers: 7 }, { scale: 7 }],
    [{ brokers: ["kaas-0", "kaas-1"] }, { scale: 2 }],
  ]) {
    const { moved } = new Cluster({ volume }).edit(changes);
    assert.deepEqual(moved, plan(volume, planned).moved.map(facts));
  }
});

test("on a snapshot, a broker's return makes its fallback sweep", () => {
  const cluster = new Cluster({ volume });
  const { moved } = cluster.edit({ alive: ["kaas-0", "kaas-2"] });
  const back = cluster.edit({ alive: brokers });
  const planned = plan(volume, { restart: "kaas-1" }).steps[1].moved;
  assert.deepEqual(back.moved, planned.map(facts));
  assert.deepEqual(back.swept, [{ broker: moved[0].to, groups: moved.map(({ groupId }) => groupId) }]);
  assert.match(back.answer.conclusion, /^kaas-1 started/);
});

test("a number of brokers means the ordinals of a plan, and all brokers can be replaced", async () => {
  const gapped = await readVolume(join(tests, "snapshots/messy.tar"));
  assert.deepEqual(
    new Cluster({ volume: gapped }).edit({ brokers: 6 }).moved,
    plan(gapped, { scale: 6 }).moved.map(facts),
  );
  const cluster = fresh();
  cluster.edit({ brokers: ["kaas-8"] });
  assert.deepEqual(new Set(placed(cluster).values()), new Set(["kaas-8"]));
});

test("a new cluster needs no option, and lists the groups that end elsewhere", () => {
  const [cluster, alive] = [fresh(), ["kaas-2", "kaas-7"]];
  const before = placed(cluster);
  const { moved } = cluster.edit({ brokers: [...brokers, "kaas-7"], alive });
  const after = placed(cluster);
  assert.deepEqual(
    cluster.state().brokers.flatMap(({ id, up }) => (up ? [id] : [])),
    alive,
  );
  assert.ok(groups.every((id) => alive.includes(after.get(id))));
  assert.deepEqual(
    moved.map(({ groupId }) => groupId),
    [...after.keys()].filter((id) => before.get(id) !== after.get(id)),
  );
  assert.ok(moved.every(({ groupId, from, to }) => from === before.get(groupId) && to === after.get(groupId)));
});

test("a pin moves a group and its old broker sweeps it, and null gives it back to the hash", () => {
  const cluster = fresh();
  const from = coordinatorFor("__proto__", { brokers, alive: brokers }).coordinator;
  const to = brokers.find((id) => id !== from);
  const pinned = cluster.edit({ pins: new Map([["__proto__", to]]) });
  assert.deepEqual(pinned.moved, [{ groupId: "__proto__", from, to, tier: "explicit" }]);
  assert.deepEqual(pinned.swept, [{ broker: from, groups: ["__proto__"] }]);
  assert.ok(cluster.events().some(({ what, broker }) => what === "groupLost" && broker === from));
  cluster.advanceTo(cluster.state().at + 1);
  const { moved } = cluster.edit({ pins: JSON.parse('{"__proto__": null}') });
  assert.deepEqual(moved, [{ groupId: "__proto__", from: to, to: from, tier: "hash" }]);
});

test("an edit that changes nothing completes the failover of an earlier step, and lists its moves", () => {
  for (const head of [{}, { failover: "auto" }, { flavor: "kafka" }]) {
    const cluster = new Cluster({ brokers, ...head }).apply({ cluster: "addGroups", groups });
    const stranded = [...placed(cluster)].flatMap(([id, broker]) => (broker === "kaas-1" ? [id] : []));
    const { moved } = cluster.apply({ cluster: "kill", broker: "kaas-1" }).edit({ alive: ["kaas-0", "kaas-2"] });
    assert.deepEqual(
      moved.map(({ groupId }) => groupId),
      stranded,
    );
    assert.ok(moved.length > 0 && moved.every(({ to }) => ["kaas-0", "kaas-2"].includes(to)));
  }
});

test("a whole file needs no newer version", () => {
  const cluster = new Cluster({ volume });
  const assignment = cluster.assignment();
  const pin = assignment.consumerGroups.find(({ broker }) => broker === "kaas-1");
  pin.broker = "kaas-0";
  assert.deepEqual(cluster.edit({ assignment }).moved, [
    { groupId: pin.groupId, from: "kaas-1", to: "kaas-0", tier: "explicit" },
  ]);
});

test("a refused edit changes nothing, and an empty one moves nothing", () => {
  const cluster = fresh();
  const before = cluster.state();
  for (const [code, changes] of [
    ["error-unknown-broker", { alive: ["kaas-9"] }],
    ["error-unknown-broker", { brokers: 2, pins: { g1: "kaas-2" } }],
    ["session-last-broker", { brokers: [] }],
    ["error-too-many", { brokers: 1e9 }],
    ["session-error-at", { alive: [], assignment: "{" }],
    ["cluster-pins-and-assignment", { pins: {}, assignment: {} }],
    ["argument-unknown", { dead: [] }],
    ["argument-missing", { pins: { g1: undefined } }],
    ["argument-type", { alive: "kaas-0" }],
    ["argument-type", { pins: new Set(["g1"]) }],
    ["argument-type", { pins: null }],
  ]) {
    assert.throws(() => cluster.edit(changes), { code }, JSON.stringify(changes));
  }
  assert.deepEqual(cluster.state(), before);
  assert.deepEqual(cluster.edit({ alive: brokers }).moved, []);
  assert.ok(cluster.edit({ pins: { misspelt: "kaas-0" } }).answer.limits.some((text) => text.includes("misspelt")));
});

test("state() names the coordinator that a client finds, and each ignored file is an event", () => {
  const cluster = new Cluster({ volume });
  const [before, assignment] = [placed(cluster), cluster.assignment()];
  const refusals = () =>
    cluster
      .events()
      .filter(({ what }) => what === "assignmentRefused")
      .map(({ broker, reason }) => [broker, reason]);
  cluster.apply({ cluster: "setAssignment", assignment });
  assert.deepEqual(refusals(), []);
  for (const broker of ["kaas-0", "kaas-2"]) {
    for (const pin of assignment.consumerGroups) pin.broker = broker;
    cluster.apply({ cluster: "setAssignment", assignment }).apply({ cluster: "apply" });
    assert.deepEqual(
      refusals(),
      brokers.map((id) => [id, "not-newer"]),
    );
    assert.deepEqual(placed(cluster), before);
  }
  cluster.apply({ request: "FindCoordinator", apiVersion: 2, body: { key: "billing" } });
  const [{ api, response }] = cluster.answers();
  assert.deepEqual([api, `kaas-${response.nodeId}`], ["FindCoordinator", before.get("billing")]);
});

test("a diff lists the tiers of its moves, and the brokers and pins that changed", async () => {
  const copy = (name) => readVolume(join(tests, "cases/kaas-runs/broker-killed/snapshots", name));
  const [before, after] = [await copy("1-before.tar.gz"), await copy("2-kaas-1-dead.tar.gz")];
  const { moved, changedBrokers, changedPins } = diff(before, after);
  assert.deepEqual(changedBrokers, [{ broker: "kaas-1", from: "alive", to: "dead" }]);
  assert.deepEqual(facts(moved[0]), { groupId: "billing", from: "kaas-1", to: "kaas-2", tier: "hash" });
  const pins = (files) =>
    new Map(new Cluster({ volume: files }).assignment().consumerGroups.map((pin) => [pin.groupId, pin.broker]));
  const [old, now] = [pins(before), pins(after)];
  const all = [...new Set([...old.keys(), ...now.keys()])].sort();
  const expected = all.map((groupId) => ({ groupId, from: old.get(groupId) ?? null, to: now.get(groupId) ?? null }));
  assert.deepEqual(
    changedPins,
    expected.filter(({ from, to }) => from !== to),
  );
  assert.ok(changedPins.length > 0);
  assert.doesNotMatch(JSON.stringify(diff(before, after, { redact: true })), /billing/);
  const torn = after.map((file) => (file.path === "assignment.json" ? { ...file, text: "{" } : file));
  assert.deepEqual([diff(before, torn).changedBrokers, diff(before, torn).changedPins], [null, null]);
});
