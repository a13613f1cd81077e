// Simulated consumers in a Cluster, and the records that a run repeats and skips.
import assert from "node:assert/strict";
import { test } from "node:test";

import { Cluster, exportWalkthrough, runScenario } from "kaas-orrery";

const rates = { producedPerSecond: 10, recordsPerSecond: 30, autoCommitIntervalMs: 5000 };
const STEPS = [
  { at: 0, client: "start", id: "a", group: "billing", count: 2, ...rates },
  { at: 0, client: "start", id: "b", group: "search", ...rates, autoCommitIntervalMs: null, autoOffsetReset: "latest" },
  { at: 22_500, client: "crash", id: "a-1" },
  { at: 24_000, client: "stop", id: "b" },
  { at: 30_000, client: "start", id: "b", group: "search", ...rates, autoOffsetReset: "latest" },
  { at: 40_000, cluster: "cut", id: "b" },
  { at: 41_000, cluster: "heal" },
  { at: 120_000, client: "stop", id: "b" },
];
const scenario = (flavor, steps = STEPS) => ({ scenario: 1, name: "crash", title: "A crash", flavor, steps });

for (const flavor of ["kafka", "kaas"]) {
  test(`${flavor}: a Cluster, a run and a caption count the same records`, () => {
    const cluster = new Cluster({ flavor });
    for (const { at, ...step } of STEPS) cluster.advanceTo(at).apply(step);
    const { countedUntilMs, repeatedRecords, skippedRecords, unconsumedMs, groups } = runScenario(scenario(flavor));
    assert.deepEqual(cluster.advanceTo(180_000).impact(), {
      noFailover: null,
      countedUntilMs,
      repeatedRecords,
      skippedRecords,
      recordsAtRisk: 0,
      unconsumedMs,
      groups,
    });
    const [billing, search] = groups;
    assert.ok(billing.repeatedRecords > 0 && billing.skippedRecords === 0 && search.skippedRecords > 0);
    assert.equal(unconsumedMs, billing.unconsumedMs + search.unconsumedMs);
    for (const { groupId, repeatedRecords, skippedRecords } of groups) {
      const walkthrough = [{ group: groupId, title: "Counts {repeated} {skipped}" }];
      const [{ text }] = exportWalkthrough({ ...scenario(flavor), walkthrough }).files;
      assert.ok(text.replaceAll(",", "").includes(`Counts ${repeatedRecords} ${skippedRecords}\n`), text);
    }
  });
}

test("a run counts the impact of its last step, unless an expectation ends it", () => {
  const steps = [STEPS[0], STEPS[2]];
  assert.ok(runScenario(scenario("kafka", steps)).repeatedRecords > 0);
  const early = runScenario(scenario("kafka", [...steps, { at: 30_000, expectGroup: "billing", is: {} }]));
  assert.deepEqual([early.countedUntilMs, early.repeatedRecords, early.unconsumedMs], [30_000, 0, 15_000]);
});

test("records that are not simulated are unknown, not zero", () => {
  const run = runScenario(scenario("kafka", [{ client: "start", id: "c", group: "plain" }, ...STEPS]));
  assert.deepEqual([run.repeatedRecords, run.groups[1].skippedRecords], [null, null]);
  assert.ok(run.groups[0].repeatedRecords > 0);
});

test("a client step that cannot be applied is named, and changes nothing", () => {
  const cluster = new Cluster({}).apply({ client: "start", id: "c", group: "g" });
  assert.throws(() => cluster.apply({ client: "crash", id: "d" }), { code: "scenario-client-down", path: "$.id" });
  assert.throws(() => cluster.apply({ client: "start", id: "c", group: "g" }), { path: "$.id" });
  assert.throws(() => cluster.apply({ client: "crash", id: "c", at: 5 }), /advanceTo/);
  cluster.apply({ client: "crash", id: "c" }).apply({ client: "start", id: "c", group: "g" });
});

const BROKERS = ["kaas-0", "kaas-1", "kaas-2"];
const start = (group) => ({ client: "start", id: group, group, ...rates });

/** Starts a consumer of the group, and kills its coordinator after 20 s. */
function killed(head, group = "billing") {
  const cluster = new Cluster(head).apply(start(group)).advanceTo(20_000);
  return cluster.apply({ cluster: "kill", broker: cluster.state().groups[0].coordinator });
}

for (const flavor of ["kafka", "kaas"]) {
  test(`${flavor}: with automatic failover, the groups of every broker move`, () => {
    const coordinators = new Set();
    for (const group of ["billing", "orders", "email", "payments", "audit"]) {
      const cluster = killed({ flavor, failover: "auto" }, group);
      const dead = cluster.state().brokers.find(({ up }) => !up).id;
      coordinators.add(dead);
      assert.equal(cluster.impact().noFailover, null, "a failover is under way");
      const [{ coordinator, state }] = cluster.advanceTo(80_000).state().groups;
      assert.deepEqual([coordinator === dead, state, cluster.impact().noFailover], [false, "Stable", null]);
    }
    // One of them is kaas' controller.
    assert.equal(coordinators.size, 3);
  });

  test(`${flavor}: by default a dead coordinator is not replaced, and the impact says so`, () => {
    for (const failover of [undefined, "manual"]) {
      const cluster = killed({ flavor, brokers: BROKERS, failover }).advanceTo(620_000);
      const { noFailover, unconsumedMs } = cluster.impact();
      assert.deepEqual([noFailover.groups, unconsumedMs], [["billing"], 0]);
      assert.match(noFailover.message, /cannot commit.* Pass failover: "auto" to new Cluster/);
      const broker = cluster.state().brokers.find(({ up }) => !up).id;
      assert.equal(cluster.apply({ cluster: "restart", broker }).impact().noFailover, null);
    }
  });

  test(`${flavor}: a scenario's result names the fields that switch failover on`, () => {
    const broker = flavor === "kaas" ? "kaas-1" : "kaas-0";
    const steps = [start("billing"), start("orders"), { at: 20_000, cluster: "kill", broker }];
    const run = (head) => runScenario({ ...scenario(flavor, steps), brokers: BROKERS, ...head }).noFailover;
    const { groups, message } = run({});
    assert.deepEqual(groups, ["billing"]);
    const fields = message.match(/(?<=Set ")\w+/g);
    assert.equal(run(Object.fromEntries(fields.map((field) => [field, "auto"]))), null);
  });

  test(`${flavor}: a file's rolling restart is told as one action, and a Cluster refuses the step`, () => {
    const restart = { cluster: "rollingRestart" };
    const file = { ...scenario(flavor, [start("billing"), { at: 20_000, ...restart }]), failover: "auto" };
    assert.match(runScenario(file).answer.conclusion, /^Rolling restart of 3 brokers/);
    assert.throws(() => new Cluster({ flavor }).apply(restart), { code: "scenario-rolling-restart" });
  });

  test(`${flavor}: without another broker, the remedy is a restart`, () => {
    for (const failover of ["auto", "manual"]) {
      const { message } = killed({ flavor, brokers: ["b0"], failover }).impact().noFailover;
      assert.match(message, /No running broker can take over: restart/);
    }
  });
}

test("kaas needs elections only for its controller, and a slow failover is still one", () => {
  assert.equal(killed({ clock: "auto" }).impact().noFailover, null);
  assert.deepEqual(killed({ failover: "auto", elections: "manual" }, "email").impact().noFailover.groups, ["email"]);
  assert.equal(killed({ failover: "auto", config: { aliveCheckMs: 600_000 } }).impact().noFailover, null);
  assert.equal(new Cluster({ start: "bootstrap" }).apply(start("g")).impact().noFailover, null);
});

test("looking ahead changes nothing", () => {
  const [asked, other] = [killed({ failover: "auto" }), killed({ failover: "auto" })];
  asked.impact();
  assert.deepEqual(asked.advanceTo(40_000).events(), other.advanceTo(40_000).events());
});

test("an invalid failover is located", () => {
  assert.throws(() => new Cluster({ failover: true }), { name: "OrreryError", path: "$.failover" });
  assert.throws(() => new Cluster('{\n"failover": "on"}'), { path: "$.failover", line: 2, message: /auto/ });
});
