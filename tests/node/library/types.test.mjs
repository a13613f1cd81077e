// Checks types.d.ts with the TypeScript compiler. Real results are written out as literals that must satisfy the
// declared types, so a missing, undeclared or mistyped field fails, as does a string outside its union.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";

import * as orrery from "kaas-orrery";
import { assertCompiles, isUnion, Samples, satisfies } from "../../support/node/compiler.mjs";
import { json, tests } from "../../support/node/project.mjs";
import { camel, vocabulary } from "../../support/node/vocabulary.mjs";

const volumes = new Map();
for (const name of ["healthy", "mid-rollout", "messy"]) volumes.set(name, await orrery.readVolume(archive(name)));

test("the compiler rejects wrong results and unions", () => {
  const route = orrery.coordinatorFor("g", { brokers: [], alive: [] });
  const { hash, ...incomplete } = route;
  const report = orrery.analyze(volumes.get("healthy"));
  const wrong = [
    satisfies(incomplete, "api.Route"),
    satisfies({ ...route, hash: String(hash) }, "api.Route"),
    satisfies({ ...route, slot: undefined }, "api.Route"),
    satisfies({ ...report, groups: [{ ...report.groups[0], extra: 1 }] }, "api.KaasReport"),
    satisfies({ ...report, groups: [{ ...report.groups[0], tier: "other" }] }, "api.KaasReport"),
    isUnion(["explicit", "hash"], "api.Tier"),
    isUnion(["explicit", "hash", "none", "other"], "api.Tier"),
  ];
  assertCompiles(wrong.map((statement) => `// @ts-expect-error\n${statement}`));
});

test("a report narrows by its system", () => {
  assertCompiles([
    `const { analyze, diff } = {} as typeof api;
    const report = analyze([]);
    const owners: (string | null)[] = report.groups.map(({ coordinator, offsets }) => coordinator ?? offsets[0].offset);
    const coordinators: (string | null)[] = report.groups.map(({ coordinator }) => coordinator);
    const code: api.FindingCode = report.findings[0].code;
    // @ts-expect-error
    report.lag;
    if (report.system === "kafka") report satisfies api.KafkaReport;
    else report satisfies api.KaasReport;
    analyze([], { flavor: "kaas" }).groups[0].tier satisfies api.Tier;
    diff([], []) satisfies api.Diff;`,
  ]);
});

test("an explanation of tables has the fields of Kafka", () => {
  assertCompiles([
    `const { explain } = {} as typeof api;
    const answer = explain("g", "GROUP TOPIC");
    if (answer.system === "kafka") answer.partition satisfies number | undefined;
    else answer.tier satisfies api.Tier;
    const either = {} as api.Explanation | api.KafkaExplanation;
    if (either.system === "kafka") either.partition satisfies number;
    explain("g", [], { flavor: "kaas" }).system satisfies "kaas";`,
  ]);
});

test("the types of the schema accept every scenario, and reject a misspelt step", () => {
  const paths = readdirSync(join(tests, "scenarios"), { recursive: true }).filter((path) => path.endsWith(".json"));
  assertCompiles([
    ...paths.map((path) => `(${readFileSync(join(tests, "scenarios", path), "utf8")}) satisfies api.Scenario;`),
    `const cluster = {} as api.Cluster;
    cluster.apply({ client: "start", id: "c", group: "g", producedPerSecond: 10 }).apply({ cluster: "touch", group: "g" });
    // @ts-expect-error
    cluster.apply({ client: "start", id: "c", group: "g", producedPerSec: 10 });
    // @ts-expect-error
    ({ cluster: "kil", broker: "b0" }) satisfies api.ScenarioStep;`,
  ]);
});

test("a comparison with a gate may be of either system", () => {
  assertCompiles([
    `const { diff } = {} as typeof api;
    const plain = diff([], []);
    if (plain.system === "kafka") plain satisfies api.KafkaDiff;
    const either = diff([], [], { failOn: ["lost", "reset"] });
    if (either.system === "kaas") either.gate.exitCode satisfies number;
    diff("", "", { flavor: "kafka" }) satisfies api.KafkaDiff;`,
  ]);
});

test("the unions that are written by hand have exactly the core's values", () => {
  const { assignors, variants } = vocabulary;
  assertCompiles([
    isUnion(variants.event.map(camel), "api.What"),
    isUnion(variants.cause.map(camel), 'api.Cause["cause"]'),
    isUnion(assignors, "api.Assignor"),
  ]);
});

test("every export is declared, and its results satisfy the declaration", async () => {
  const samples = new Samples();
  await sampleRouting(samples);
  await sampleVolumes(samples);
  samples.call("diagnose", "UNKNOWN_MEMBER_ID");
  samples.add("diagnoseFiles", await orrery.diagnoseFiles(join(tests, "cases/logs/reports/01")));
  sampleAssignors(samples);
  sampleScenarios(samples);
  sampleClaims(samples);
  samples.call("compareDeployment", { consumers: 2, partitions: 4 });
  samples.call("groupFromTables", readFileSync(join(tests, "cases/kafka-tables/faults/idle.txt"), "utf8"));
  sampleTables(samples);
  samples.call("figure", { kind: "deploy", options: { consumers: 1, partitions: 2 } }, { theme: "dark" });
  samples.call("exportWalkthrough", json("../src/tools/content/walkthroughs/design-stable-divisor.json"));
  const rules = { offsetsLoad: "always", statusMs: 500 };
  samples.call("compareDesign", json("../src/tools/content/walkthroughs/design-stable-divisor.json"), { rules });
  samples.call("runbook");
  for (const { id } of orrery.drill(1).fixes) samples.call("drill", 1, { fix: id });
  assert.deepEqual([...samples.exports].sort(), Object.keys(orrery).sort(), "every export needs a sample");
  const source = [...samples.statements].join("\n");
  for (const type of ['Cluster["state"]', 'KafkaClusterState>["state"]', 'Cluster["events"]', 'Cluster["answers"]']) {
    assert.ok(source.includes(type), `no sample of ${type}`);
  }
  assertCompiles([isUnion(Object.keys(orrery), "keyof typeof api"), source]);
});

async function sampleRouting(samples) {
  samples.add("init", await orrery.init());
  for (const name of ["fnv1a32", "javaHashCode", "partitionFor"]) samples.call(name, "search");
  const placement = new orrery.Placement(["search"]);
  const all = ["kaas-0", "kaas-1", "kaas-2"];
  for (const brokers of [all, []]) {
    for (const alive of [all, ["kaas-0"], []]) {
      samples.call("coordinatorFor", "search", { brokers, alive });
      samples.call("coordinatorsFor", ["search"], { brokers, alive });
      samples.add("Placement", placement.coordinators({ brokers, alive }), 'ReturnType<api.Placement["coordinators"]>');
    }
  }
  placement.free();
}

async function sampleVolumes(samples) {
  samples.call("analyze", []);
  samples.attempt(() => orrery.explain("g", "{"));
  for (const [name, files] of volumes) {
    samples.add("readVolume", files);
    samples.add("readVolume", await orrery.readVolume(archive(name), { limits: { fileBytes: 10 } }));
    const { groups, ...report } = await orrery.analyzeVolume(archive(name));
    samples.add("analyzeVolume", report, 'Omit<api.KaasReport, "groups">');
    samples.add("analyzeVolume", groups.slice(), 'ReturnType<api.Lazy<api.KaasReport>["groups"]["slice"]>');
    for (const { groupId } of groups) samples.call("explain", groupId, files);
    for (const redact of [false, true]) samples.call("analyze", files, { redact });
    for (const other of [...volumes.values(), []]) {
      samples.call("diff", files, other);
      samples.add("diff", orrery.diff(files, other, { failOn: "lost", flavor: "kaas" }), "api.KaasDiff");
    }
    samples.call("plan", files, { restart: "all", how: "drain" }, { failOn: "moved>1" });
    const rule = { rule: "divisor", variant: "alive-count" };
    samples.call("plan", files, [{ add: "kaas-90" }, rule, { down: "kaas-90" }, { remove: "kaas-90" }]);
  }
  const previous = volumes.get("healthy").find(({ path }) => path === "assignment.json").text;
  const { brokers, consumerGroups } = JSON.parse(previous);
  brokers[0].health = "dead";
  for (const reported of [[], consumerGroups.map(({ groupId }) => groupId)]) {
    for (const before of [null, previous]) samples.call("recompute", before, { brokers, reported });
  }
}

function sampleTables(samples) {
  const text = (name) => readFileSync(join(tests, `cases/kafka-tables/healthy/${name}.txt`), "utf8");
  const tables = text("offsets-topic") + text("describe");
  samples.add("analyze", orrery.analyze(tables, { flavor: "kafka" }), "api.KafkaReport");
  samples.add("explain", orrery.explain("42", tables, { flavor: "kafka" }), "api.KafkaExplanation");
  samples.add("diff", orrery.diff(tables, tables, { failOn: "stalled" }), "api.KafkaDiff");
  samples.add("diff", orrery.diff(tables, tables.replaceAll("Leader: 2", "Leader: 3")), "api.KafkaDiff");
}

function sampleAssignors(samples) {
  for (const assignor of vocabulary.assignors) {
    for (const { topics, partitionRacks, topicIds, members } of json(`tables/assignors/${assignor}.json`)) {
      const group = { topics, partitionRacks, topicIds, members };
      for (const member of members) delete member.subscriptionVersion;
      samples.call("assign", assignor, group);
      samples.call("compareAssignors", assignor, "range", group);
    }
  }
}

function sampleScenarios(samples) {
  const paths = readdirSync(join(tests, "scenarios"), { recursive: true }).filter((path) => path.endsWith(".json"));
  for (const path of paths.sort()) {
    const text = readFileSync(join(tests, "scenarios", path), "utf8");
    const { steps, snapshot, ...head } = JSON.parse(text);
    samples.call("runScenario", text, { snapshot: snapshot && volumes.get(basename(snapshot)) });
    // Some scenarios have no equivalent in the other system.
    samples.attempt(() => samples.call("twins", text));
    sampleCluster(samples, head, steps);
  }
  samples.call("recordScenario", json("scenarios/leader-assigns.json"), { all: true });
}

/** Applies a scenario's steps to a Cluster, without its expectations. */
function sampleCluster(samples, head, steps) {
  const cluster = new orrery.Cluster(JSON.stringify(head));
  const type = head.flavor === "kafka" ? "api.Cluster<api.KafkaClusterState>" : "api.Cluster";
  for (const { at, response: _response, pending: _pending, ...command } of steps) {
    if (!command.cluster && !command.request && !command.client) continue;
    samples.attempt(() => {
      if (at !== undefined) cluster.advanceTo(at);
      cluster.apply(command);
      samples.add("Cluster", command, command.client ? "api.ClientStep" : 'Parameters<api.Cluster["apply"]>[0]');
      samples.add("Cluster", cluster.state(), `ReturnType<${type}["state"]>`);
    });
  }
  for (const method of ["events", "answers"]) {
    for (const item of cluster[method]()) samples.add("Cluster", [item], `ReturnType<api.Cluster["${method}"]>`);
  }
  samples.add("Cluster", cluster.impact(), "api.Impact");
  samples.add("Cluster", cluster.answer(), "api.Answer");
  cluster.free();
}

function sampleClaims(samples) {
  samples.call("explore", { rules: { divisor: "alive-count" } }, { depth: 3 });
  const evidence = samples.call("claims").flatMap((claim) => claim.evidence);
  const movement = evidence.find(({ moved }) => moved > 0);
  samples.call("recheck", { evidence: [{ ...movement, moved: 0 }] });
}

function archive(name) {
  return join(tests, `snapshots/${name}.tar`);
}
