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
      countedUntilMs,
      repeatedRecords,
      skippedRecords,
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
