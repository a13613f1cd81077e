// What Kafka's tables do not show must not read as healthy.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, analyzeVolume, explain } from "kaas-orrery";
import { tests } from "../../support/node/project.mjs";

const path = (name) => join(tests, "cases/kafka-tables", name);
const text = (name) => readFileSync(path(`${name}.txt`), "utf8");
const healths = ({ brokers }) => brokers.map(({ health }) => health);

test("tables of groups alone show neither health nor unserved groups", async () => {
  const report = analyze(text("healthy/state"));
  assert.deepEqual(
    [report.totals.unserved, report.assignmentAccepted, report.groups[0].tier],
    [null, undefined, undefined],
  );
  assert.deepEqual(healths(report), [null, null, null]);
  assert.equal(explain("atlas", text("healthy/state")).served, null);
  assert.deepEqual((await analyzeVolume(path("healthy/state.txt"))).totals, report.totals);
});

test("an offline partition without a list of groups may have unserved groups", () => {
  assert.equal(analyze(text("faults/offline")).totals.unserved, null);
});

test("what the tables show is still reported", async () => {
  const healthy = await analyzeVolume(path("healthy"));
  assert.deepEqual([healthy.totals.unserved, healths(healthy)], [0, ["alive", "alive", "alive"]]);
  assert.equal(explain("atlas", text("healthy/offsets-topic")).served, true);
  const broken = analyze(text("faults/two-down") + text("healthy/describe"));
  assert.equal(broken.totals.unserved, broken.groups.length);
  assert.deepEqual(healths(broken).sort(), ["alive", "dead", "dead"]);
});
