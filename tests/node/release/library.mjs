// Release cases: every function of f4fd655, with each form of its arguments.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { claimed, explored, keyed, twinned } from "./compare.mjs";
import { ASSIGNORS, assignment, brokers, degraded, group, savedScenario, scenarios, tests, volume } from "./inputs.mjs";

const VARIANTS = {
  divisor: ["full-broker-set", "alive-count"],
  listedBrokers: ["all", "alive-only"],
  firstEntry: ["same-hash", "rendezvous"],
  retireEntry: ["broker-gone", "group-quiet"],
  ownershipCheck: ["both-tiers", "explicit-only", "explicit-everywhere"],
  sweep: ["resident", "owned", "none"],
  readFilter: ["on", "off"],
  bootstrap: ["always-true-until-swap", "none"],
};
const text = JSON.stringify;

export function* cases(context) {
  for (const part of [routing, volumes, assignments, plans, assignors, simulations]) yield* part(context);
}

function* routing({ api }) {
  const keys = ["", "search", "注文😀", "polygenelubricants"];
  for (const name of ["fnv1a32", "javaHashCode", "partitionFor"]) yield [name, () => keys.map((key) => api[name](key))];
  yield ["partitionFor count", () => api.partitionFor("search", 7)];
  const health = { "kaas-0": true, "kaas-1": false, "kaas-2": true };
  const sets = {
    lists: { brokers, alive: brokers },
    sets: { brokers: new Set(brokers), alive: new Set(["kaas-0"]) },
    map: { brokers, alive: new Map(Object.entries(health)) },
    record: { brokers, alive: health },
    repeated: { brokers: [...brokers, "kaas-0"], alive: [...brokers, "kaas-9"] },
    down: { brokers, alive: [] },
    empty: { brokers: [], alive: [] },
  };
  for (const [name, set] of Object.entries(sets)) {
    yield [`coordinatorFor ${name}`, () => api.coordinatorFor("search", set)];
    for (const [form, ids] of Object.entries({ strings: [...keys, "a\nb"], bytes: Buffer.from(keys.join("\n")) })) {
      yield [`coordinatorsFor ${form} ${name}`, () => api.coordinatorsFor(ids, set)];
      yield [`Placement ${form} ${name}`, () => new api.Placement(ids).coordinators(set)];
    }
  }
}

function* volumes({ api, directory }) {
  const at = (path) => join(directory, path);
  for (const path of ["volume", "volume/__cluster", "volume.tar", "volume.tar.gz", "degraded.json"]) {
    yield [`readVolume ${path}`, () => api.readVolume(at(path))];
  }
  for (const limits of [{ fileBytes: 30 }, { totalBytes: 0 }, { files: 1 }]) {
    yield [`readVolume ${text(limits)}`, () => api.readVolume(at("volume"), { limits })];
  }
  yield ["readVolume unpackedBytes", () => api.readVolume(at("volume.tar.gz"), { limits: { unpackedBytes: 1 } })];
  yield ["analyzeVolume options", () => api.analyzeVolume(at("volume"), { redact: true, limits: { fileBytes: 30 } })];
  yield [
    "analyzeVolume groups",
    async () => {
      const { groups } = await api.analyzeVolume(at("volume"));
      return [groups.length, groups.slice(-1), groups.slice(0, 1), [...groups].length, groups.toJSON().length];
    },
  ];
  for (const name of ["mid-rollout", "messy"]) {
    yield [
      `analyzeVolume ${name}`,
      async () => {
        const { findings, transactions, totals } = await api.analyzeVolume(join(tests, `snapshots/${name}.tar`));
        return { findings: keyed(findings, "code"), transactions: transactions.slice(0, 3), totals };
      },
    ];
  }
  const nested = [
    { path: "data/__cluster/assignment.json", kind: "file", text: null, problem: "EIO" },
    { path: "data/__cluster/txn_state", kind: "dir" },
  ];
  const wide = text(assignment).replace('"assignmentVersion":7', '"assignmentVersion":9007199254740993');
  for (const [form, files] of Object.entries({ files: volume, object: degraded, text: wide, nested, empty: [] })) {
    yield [`analyze ${form}`, () => api.analyze(files)];
    yield [`explain ${form}`, () => api.explain("orders", files)];
    yield [`diff ${form}`, () => api.diff(volume, files)];
  }
  yield ["analyze redact", () => api.analyze(volume, { redact: true })];
  yield ["diff redact", () => api.diff(text(degraded), volume, { redact: true })];
}

function* assignments({ api }) {
  const inputs = { brokers: degraded.brokers.map(({ id, health }) => ({ id, health })), reported: ["orders", "new"] };
  const full = { brokers: assignment.brokers, reported: [], generatedAt: "2026-02-03T04:05:06Z", controller: "kaas-2" };
  yield ["explain dead entry", () => api.explain("payments", degraded)];
  yield ["explain rules", () => api.explain("search", degraded, { rules: { divisor: "alive-count" } })];
  yield ["recompute first", () => api.recompute(null, inputs)];
  yield ["recompute object", () => api.recompute({ ...assignment, extra: [1] }, inputs)];
  yield ["recompute text", () => api.recompute(text(assignment), text(full))];
  yield ["recompute kept", () => api.recompute(assignment, { ...full, reported: ["orders"] }).decisions];
  yield ["recompute rules", () => api.recompute(assignment, full, { retireEntry: "group-quiet" }).decisions];
}

function* plans({ api }) {
  const summary = (...args) => {
    const { moves, touched, bill, steps } = api.plan(...args);
    return { moves, touched, rebalances: bill.rebalances, steps: steps.map(({ code, brokers }) => [code, ...brokers]) };
  };
  const down = { down: "kaas-1" };
  yield ["plan restart", () => api.plan(volume, { restart: "all" })];
  yield ["plan redact", () => api.plan(volume, down, { redact: true })];
  yield ["plan text", () => summary(text(assignment), text(down))];
  for (const changes of [
    { restart: ["kaas-1", "kaas-0"], how: "drain", batch: 2 },
    { restart: "all", how: "crash" },
    [{ drain: "kaas-1" }, { remove: "kaas-1" }, { add: "kaas-3" }],
    [{ scale: 4 }, { scale: 2 }],
  ]) {
    yield [`plan ${text(changes)}`, () => summary(volume, changes)];
  }
  for (const active of ["entries", "all", ["search"], []]) {
    yield [`plan active ${text(active)}`, () => summary(volume, down, { active })];
  }
  for (const [rule, variants] of Object.entries(VARIANTS)) {
    for (const variant of variants) {
      yield [`plan change ${rule}=${variant}`, () => summary(volume, [{ rule, variant }, down])];
      yield [`plan rules ${rule}=${variant}`, () => summary(volume, down, { rules: { [rule]: variant } })];
    }
  }
}

function* assignors({ api }) {
  for (const name of ASSIGNORS) yield [`assign ${name}`, () => api.assign(name, group)];
  const racked = {
    topics: { t: 2 },
    members: [
      { memberId: "a", topics: ["t"], rackId: "east", groupInstanceId: null, generation: null },
      { memberId: "b", topics: ["t"], rackId: "west", groupInstanceId: "i", subscriptionGeneration: 2 },
    ],
    partitionRacks: { t: [["east", null], ["west"]] },
    topicIds: { t: "AAAAAAAAAAAAAAAAAAAAAg" },
  };
  yield ["assign text with racks", () => api.assign("range", text(racked))];
  yield ["compareAssignors", () => api.compareAssignors("range", "roundrobin", group)];
  yield ["compareAssignors text", () => api.compareAssignors("sticky", "uniform", text(racked)).differs];
}

function* simulations({ api }) {
  const { clients, fails, holes, rules, seeded, snapshot } = scenarios;
  for (const [name, scenario] of Object.entries(scenarios))
    yield [`runScenario ${name}`, () => api.runScenario(scenario)];
  yield ["runScenario seed", () => api.runScenario(text(seeded), { seed: Number.MAX_SAFE_INTEGER })];
  yield ["runScenario with files", () => api.runScenario(snapshot, { snapshot: volume })];
  yield ["runScenario saved by the page", () => api.runScenario(readFileSync(savedScenario, "utf8"))];
  yield ["recordScenario", () => JSON.parse(api.recordScenario(holes))];
  yield ["recordScenario all", () => JSON.parse(api.recordScenario(text(seeded), { all: true }))];
  yield ["recordScenario with files", () => JSON.parse(api.recordScenario(snapshot, { snapshot: assignment }))];
  yield ["twins kaas", () => twinned(api.twins(clients))];
  yield ["twins kafka", () => twinned(api.twins(text(seeded)))];
  yield ["twins without an equivalent", () => api.twins(fails)];
  yield ["explore", () => explored(api.explore(undefined, { depth: 2 }))];
  yield ["explore text", () => api.explore(text(rules), { brokers: 2, groups: 1, depth: 3 }).levels];
  yield ["explore default depth", () => api.explore({}, { brokers: 1, groups: 1 }).levels];
  yield ["claims", () => keyed(api.claims(), "id", ({ verdict }) => verdict)];
  for (const id of ["every-check-asks-both-tiers", "hash-is-the-absolute-value", "alive-count-reshuffles"]) {
    yield [`claim ${id}`, () => claimed(api.claims().find((claim) => claim.id === id))];
  }
  const evidence = [
    { scenario: text(scenarios.passes) },
    { scenario: text(fails) },
    { invariant: "narrow-moves", holds: 1 },
    { invariant: "narrow-moves", rules: rules.rules, breaks: 0 },
    { groups: 9, before: { brokers, alive: brokers }, after: { brokers, alive: brokers }, moved: 0 },
    { groups: 9, before: { brokers, alive: brokers }, after: { brokers, alive: { "kaas-0": true } }, moved: 0 },
  ].map((item) => ({ supports: true, ...item }));
  yield ["recheck", () => api.recheck({ ...api.claims()[0], evidence })];
}
