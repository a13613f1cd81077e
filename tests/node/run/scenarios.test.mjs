// Scenarios through the module give the bytes of the native core.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { test } from "node:test";

import { Cluster, readVolume, recordScenario, runScenario } from "kaas-orrery";
import { cli, tests } from "../../support/node/project.mjs";
import { sampleArchive } from "../../support/node/samples.mjs";
import { currentVector } from "../../support/node/superseding.mjs";

const files = (folder) =>
  readdirSync(join(tests, folder))
    .filter((name) => name.endsWith(".json"))
    .sort()
    .map((name) => currentVector(join(folder, name)));

/** As in tests/vectors.rs. */
const sets = ["kafka", "kafka-recorded", "kafka-recorded-b", "kafka-consumer", "kaas", "kaas-sharp-edges", "kaas-edges", "kaas-deviations", "kaas-recorded", "kaas-rule-variants", "kaas-proposals", "kaas-0.3.63", "kaas-0.3.68", "incidents"];

test("every scenario passes with the trace of the native core", async () => {
  let traces = 0;
  for (const file of files("scenarios")) {
    const text = readFileSync(file, "utf8");
    const named = JSON.parse(text).snapshot;
    const options = named === undefined ? {} : { snapshot: await readVolume(volumeOf(file, named)) };
    const report = runScenario(text, options);
    assert.deepEqual(report.failures, [], basename(file));
    const golden = file.replace(/json$/, "trace");
    if (!existsSync(golden)) continue;
    traces += 1;
    assert.equal(report.trace.map((line) => `${line}\n`).join(""), readFileSync(golden, "utf8"), basename(file));
  }
  assert.ok(traces > 20, `${traces} traces`);
});

test("vectors of the real systems pass with every seed", () => {
  const counts = { passed: 0, later: 0 };
  for (const set of sets) {
    for (const file of files(`vectors/${set}`)) {
      const text = readFileSync(file, "utf8");
      for (const seed of set === "kafka-consumer" || file.startsWith(join(tests, "superseding")) ? [JSON.parse(text).seed] : [0, 1, Number.MAX_SAFE_INTEGER]) {
        const report = runScenario(text, { seed });
        assert.deepEqual([report.failures, report.stopped], [[], null], basename(file));
        counts[report.ok ? "passed" : "later"] += 1;
      }
    }
  }
  console.log(`vectors: ${counts.passed} runs passed, ${counts.later} have steps that are not yet supported`);
  assert.ok(counts.passed >= 3 * 644 + 27 + 225, `${counts.passed}`);
});

test("every vector and every scenario of the coordinators leaves the trace of the native core", () => {
  for (const file of [...files("scenarios/kafka"), ...files("scenarios/kaas")]) {
    const report = runScenario(readFileSync(file, "utf8"));
    assert.equal(report.trace.map((line) => `${line}\n`).join(""), readFileSync(file.replace(/json$/, "trace"), "utf8"), basename(file));
  }
  const hashes = sets.flatMap((set) => files(`vectors/${set}`).map((file) => {
    const hash = createHash("sha256");
    for (const line of runScenario(readFileSync(file, "utf8")).trace) hash.update(`${line}\n`);
    return `${hash.digest("hex")}  ${set}/${basename(file, ".json")}`;
  }));
  assert.deepEqual(hashes, readFileSync(join(tests, "vectors/traces.sha256"), "utf8").trimEnd().split("\n"));
});

test("a Kafka cluster takes requests one by one, and says why it answers so", () => {
  const cluster = new Cluster({ flavor: "kafka" });
  cluster.apply({ as: "j", request: "JoinGroup", apiVersion: 3, body: { groupId: "g" } }).advanceTo(3000);
  // An answer can be referred to before anybody has taken it.
  cluster.apply({ request: "Heartbeat", member: "j" });
  const [joined, { response }] = cluster.answers();
  assert.deepEqual(response, { errorCode: "NONE" });
  assert.deepEqual([joined.request, joined.at, joined.response.errorCode, joined.rule], ["j", 3000, "NONE", "join-phase"]);
  cluster.apply({ as: "h", request: "Heartbeat", member: "j", body: { generationId: 7 } });
  const [refused] = cluster.answers();
  assert.deepEqual([refused.response, refused.rule, refused.inputs], [{ errorCode: "ILLEGAL_GENERATION" }, "generation", { generationId: "1" }]);
  const { groups, next } = cluster.state();
  assert.deepEqual([groups[0].id, groups[0].state, next[0].what], ["g", "CompletingRebalance", "session"]);
  assert.throws(() => cluster.apply({ request: "Heartbeat", body: { group: "g" } }), { name: "OrreryError", path: "$.body.group" });
  cluster.free();
});

test("steps are checked against the cluster as it is", () => {
  const kaas = new Cluster({}).apply({ cluster: "add", broker: "kaas-3" });
  kaas.apply({ broker: "kaas-3", request: "ListGroups" });
  assert.deepEqual(kaas.answers().map(({ response }) => response), [{ errorCode: "NONE", groups: [] }]);
  const kafka = new Cluster({ flavor: "kafka" });
  for (const _ of [1, 2]) kafka.apply({ cluster: "createTopic", topic: "u", partitions: 1 }).apply({ cluster: "deleteTopic", topic: "u" });
  assert.throws(() => kafka.apply({ cluster: "deleteTopic", topic: "u" }), { path: "$.topic" });
  kafka.apply({ as: "j", request: "JoinGroup", body: { groupId: "g" } });
  assert.throws(() => kafka.apply({ as: "j", request: "ListGroups" }), { message: /The name "j" is taken/ });
});

test("a chain of requests, each from the member of the one before", () => {
  const cluster = new Cluster({ flavor: "kafka" });
  cluster.apply({ as: "j0", request: "JoinGroup", apiVersion: 3, body: { groupId: "g", protocols: [{ name: "p", metadata: "" }] } }).advanceTo(3000);
  for (let n = 1; n <= 3; n++) cluster.apply({ as: `j${n}`, request: "JoinGroup", apiVersion: 3, member: `j${n - 1}` });
  const joined = cluster.answers().map(({ response }) => [response.errorCode, response.protocolName]);
  assert.deepEqual(joined, Array(4).fill(["NONE", "p"]));
});

test("what an answer gives must be of the type that a request takes", () => {
  const cluster = new Cluster({ flavor: "kafka" });
  cluster.apply({ as: "j", request: "JoinGroup", apiVersion: 3, body: { groupId: "g" } }).advanceTo(3000);
  const partitions = [{ partitionIndex: 0, committedOffset: "$j.memberId" }];
  assert.throws(() => cluster.apply({ request: "OffsetCommit", member: "j", body: { topics: [{ name: "t", partitions }] } }), { name: "OrreryError" });
});

test("a recording writes numbers that JSON readers would change as digits", () => {
  const body = { markers: [{ producerId: "9223372036854775807", transactionResult: true, topics: [] }] };
  const scenario = { scenario: 1, name: "x", title: "t", flavor: "kafka", steps: [{ as: "m", request: "WriteTxnMarkers", body }] };
  const recorded = recordScenario(scenario, { all: true });
  assert.equal(JSON.parse(recorded).steps[0].response.markers[0].producerId, "9223372036854775807");
  assert.equal(runScenario(recorded).ok, true);
});

test("a kaas cluster takes requests, and says what to think of its answers", () => {
  const cluster = new Cluster({});
  cluster.apply({ as: "j", request: "JoinGroup", broker: "kaas-0", body: { groupId: "audit" } }).advanceTo(3000);
  cluster.apply({ as: "d", request: "DeleteGroups", body: { groupsNames: ["audit"] } });
  const [joined, deleted] = cluster.answers();
  assert.deepEqual([joined.response.errorCode, joined.rule, joined.verdict], ["NONE", "round", null]);
  assert.deepEqual([deleted.response.results[0].errorCode, deleted.rule, deleted.verdict], ["INVALID_PRINCIPAL_TYPE", "wire-code-67", "defect"]);
  const { groups, listed, next } = cluster.state();
  assert.deepEqual([groups[0].state, groups[0].members, listed, next[0].what], ["CompletingRebalance", [joined.response.memberId], ["audit"], "session"]);
  cluster.free();
});

test("a report names what differs, and names of any kind survive in it", () => {
  const scenario = {
    scenario: 1,
    name: "odd",
    title: "Odd names",
    flavor: "kaas",
    volume: { "__consumer_offsets/g.json": '{"offsets":{"__proto__/0":1},"__proto__":{"polluted":true}}' },
    steps: [{ at: 5, expectFile: "__consumer_offsets/g.json", is: null }, { expectOwner: "search", is: { broker: "kaas-0" } }],
  };
  const report = runScenario(scenario);
  assert.deepEqual(Object.keys(report), ["answer", "name", "ok", "failures", "stopped", "bills", "noFailover", "countedUntilMs", "repeatedRecords", "skippedRecords", "recordsAtRisk", "unconsumedMs", "groups", "trace"]);
  assert.deepEqual(report.failures.map(({ step, at, kind }) => [step, at, kind]), [[0, 5, "expectFile"], [1, 5, "expectOwner"]]);
  assert.ok(Object.hasOwn(report.failures[0].actual, "__proto__"));
  assert.equal({}.polluted, undefined);
  assert.deepEqual(report.failures[1].differences, [{ path: "$.broker", expected: "kaas-0", got: "kaas-1" }]);
});

test("record fills in what a run then finds", () => {
  const head = { scenario: 1, name: "holes", title: "Holes", flavor: "kaas" };
  const steps = [{ expectOwner: "search", is: { broker: "?", tier: "?" } }, { cluster: "kill", broker: "kaas-1" }, { cluster: "recompute" }];
  assert.throws(() => runScenario({ ...head, steps }), { name: "OrreryError" });
  const filled = recordScenario({ ...head, steps });
  assert.deepEqual(JSON.parse(filled).steps[0], { expectOwner: "search", is: { broker: "kaas-1", tier: "hash" } });
  assert.equal(runScenario(filled).ok, true);
  const all = recordScenario({ ...head, steps }, { all: true });
  assert.ok(JSON.parse(all).steps.length > steps.length);
  assert.equal(runScenario(all).ok, true);
});

test("the command plays a folder and tells what it can", () => {
  const { status, stdout } = cli(0, ["run", join(tests, "vectors/kaas"), "--format", "json"]);
  const reports = stdout.trim().split("\n").map((line) => JSON.parse(line));
  assert.equal(reports.length, files("vectors/kaas").length);
  assert.ok(reports.every(({ name, file }) => basename(file, ".json") === name));
  assert.equal(status, 0);
});

const consumers = { client: "start", id: "c", group: "search", count: 2, autoCommitIntervalMs: 5000, recordsPerSecond: 10, producedPerSecond: 5 };
const crash = { at: 22000, client: "crash", id: "c-1" };

function told(args, steps, head) {
  const input = JSON.stringify({ scenario: 1, name: "x", title: "x", flavor: "kafka", ...head, steps: [consumers, ...steps] });
  const { status, stdout } = cli([0, 1], [...args, "-"], { input });
  return { status, lines: stdout.trimEnd().split("\n").map((line) => line.trim().replace(/ +/g, " ")) };
}

test("run tells what one scenario has cost, and its phases", () => {
  assert.deepEqual(told(["run"], [crash]), {
    status: 0,
    lines: [
      "c-1 crashed: 2 partitions had no consumer for 44 s (in this simulation)",
      "c-1 crashed without leaving, so the coordinator waited for session.timeout.ms (45 s) from the last contact.",
      "",
      "All groups, whole run, at 5 records/s per partition",
      "Records skipped 0",
      "Records processed twice 10",
      "",
      "00:22.0 Consumer c-1 crashes.",
      "01:06.0 The session timeout expires. A rebalance begins (PreparingRebalance). A heartbeat tells the other members to rejoin. All members have joined (CompletingRebalance). The rebalance is complete (Stable).",
      "1 scenario, 0 failed",
    ],
  });
  assert.ok(told(["run", "--all"], [crash]).lines.includes("The coordinator removed 1 member after session.timeout.ms."));
});

test("a failed run says so first, and ends with the failed expectation", () => {
  const { status, lines } = told(["run"], [crash, { expectReaders: "search", is: { unread: 0 } }]);
  assert.deepEqual([status, lines[0], lines.at(-1)], [1, "Failed: 1 step did not give the expected result (in this simulation)", "1 scenario, 1 failed"]);
  assert.ok(lines.slice(-9).includes("$.unread: expected 0, got 2"));
});

test("twin starts with the worse system", () => {
  const head = { flavor: "kaas", clock: "auto", elections: "auto" };
  const { lines } = told(["twin"], [{ at: 22000, cluster: "kill", broker: "kaas-1" }], head);
  assert.equal(lines[0], "kaas-1 crashed: kaas is worse than Apache Kafka, with 12 partition-seconds without a consumer instead of 0");
});

/** Scenarios name a folder beside them; the samples are kept as archives. */
function volumeOf(file, named) {
  const path = join(dirname(file), named);
  return existsSync(path) ? path : sampleArchive(basename(path));
}
