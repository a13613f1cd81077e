// Scripts get the answer that the command prints: in its JSON, in the library and from a Cluster.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import * as orrery from "kaas-orrery";
import { cli, json, tests } from "../../support/node/project.mjs";

const files = (path) => orrery.readVolume(join(tests, path));
const numbers = ({ costs }, name) =>
  costs.rows.find(({ metric }) => metric === name).values.map(({ number }) => number);
const squeezed = (text) => text.replace(/[\s`]/g, "");

const MESSY = "snapshots/messy.tar";
const TABLES = "cases/kafka-tables/faults/two-down.txt";
const [BEFORE, ERASED] = ["before", "erased"].map((name) => `cases/gates/${name}.tar.gz`);
const [EARLY, LATE] = ["before", "after"].map((name) => `cases/rollouts/topic-${name}.txt`);
const CRASH = "scenarios/clients/client-crash-is-missed-after-the-session.json";
const LOG = "cases/logs/reports/01/input.log";

const CALLS = {
  [`analyze ${MESSY}`]: async (lang) => orrery.analyze(await files(MESSY), { lang }),
  [`analyze ${MESSY} --redact`]: (lang) => orrery.analyzeVolume(join(tests, MESSY), { lang, redact: true }),
  [`analyze ${TABLES} --redact`]: async (lang) => orrery.analyze(await files(TABLES), { lang, redact: true }),
  [`diff ${BEFORE} ${ERASED}`]: async (lang) =>
    orrery.diff(await files(BEFORE), await files(ERASED), { lang, paths: [BEFORE, ERASED] }),
  [`diff ${EARLY} ${LATE} --fail-on worse`]: async (lang) =>
    orrery.diff(await files(EARLY), await files(LATE), { lang, failOn: "worse" }),
  [`plan ${BEFORE} --restart all`]: async (lang) => orrery.plan(await files(BEFORE), { restart: "all" }, { lang }),
  [`plan ${TABLES} --restart all`]: async (lang) => orrery.plan(await files(TABLES), { restart: "all" }, { lang }),
  "deploy --consumers 1 --partitions 1": (lang) => orrery.compareDeployment({ consumers: 1, partitions: 1, lang }),
  [`diagnose ${LOG}`]: (lang) => orrery.diagnose({ name: LOG, bytes: readFileSync(join(tests, LOG)) }, { lang }),
  [`run ${CRASH}`]: (lang) => orrery.runScenario(json(CRASH), { lang }),
  [`twin ${CRASH}`]: (lang) => orrery.twins(json(CRASH), { lang }),
};

for (const [line, call] of Object.entries(CALLS)) {
  test(`${line} has one answer in text, JSON and the library`, async () => {
    const others = [];
    for (const lang of ["en", "zh"]) {
      const run = (exit, ...flags) => cli(exit, [...line.split(" "), "--lang", lang, ...flags], { cwd: tests }).stdout;
      const output = run([0, 1], "--format", "json");
      const { answer } = JSON.parse(output);
      assert.deepEqual((await call(lang)).answer, answer);
      assert.equal(/\p{Script=Han}/u.test(answer.conclusion), lang === "zh");
      const text = squeezed(run([0, 1], "--all"));
      const headline = [answer.urgency, answer.conclusion].filter(Boolean).join(lang === "zh" ? "。" : ". ");
      assert.ok(text.startsWith(squeezed(headline)), headline);
      // The table leaves out what the conclusion states, so only its caption tells that there is one.
      const costs = answer.costs.rows.map(({ label, values }) =>
        squeezed(label + values.map((value) => value.text).join("")),
      );
      if (answer.costs.caption)
        assert.ok(
          costs.some((row) => text.includes(row)),
          costs.join(),
        );
      const steps = answer.steps.flatMap(({ warning, number, action, note, command }) => [
        // A long list of groups stands between the two.
        [warning, number && `${number}.`, action].join(""),
        [note, command].join(""),
      ]);
      for (const part of [answer.reason ?? "", ...steps, ...answer.limits])
        assert.ok(text.includes(squeezed(part)), part);
      others.push(JSON.parse(output, (name, value) => (name === "answer" ? undefined : value)));
    }
    assert.deepEqual(others[0], others[1]);
    await assert.rejects(async () => call("fr"), { code: "argument-type", message: /lang/ });
  });
}

test("--lang before the command translates the answer too", () => {
  const { stdout } = cli(0, ["--lang", "zh", "analyze", BEFORE, "--format", "json"], { cwd: tests });
  assert.match(JSON.parse(stdout).answer.conclusion, /\p{Script=Han}/u);
});

const START = {
  client: "start",
  id: "c",
  count: 2,
  group: "billing",
  producedPerSecond: 10,
  recordsPerSecond: 30,
  autoCommitIntervalMs: 5000,
};
const scenario = (step, head = { clock: "auto", elections: "auto" }) => ({
  ...{ scenario: 1, name: "t", title: "t", flavor: "kaas", version: "0.3.68", topics: { orders: 4 }, ...head },
  steps: [START, { at: 22_000, ...step }],
});

test("a comparison of the systems names the worse one, with the numbers of its conclusion", () => {
  const kill = { cluster: "kill", broker: "kaas-1" };
  const { answer } = orrery.twins(scenario(kill));
  assert.equal(answer.worse, "kaas");
  assert.deepEqual(
    answer.costs.columns.map(({ side }) => side),
    ["kaas", "kafka"],
  );
  assert.deepEqual(numbers(answer, "longest-pause"), [3000, 0]);
  assert.equal(orrery.twins(scenario({ client: "crash", id: "c-1" })).answer.worse, "neither");
  assert.equal(orrery.twins(scenario(kill, {})).answer.worse, "unknown");
  assert.equal(orrery.runScenario(scenario(kill)).answer.worse, null);
});

test("a deployment names the protocol with the longest unconsumed time", () => {
  const { answer, outcomes } = orrery.compareDeployment({ consumers: 3, partitions: 6, assignMs: 3000 });
  assert.equal(answer.worse, outcomes.toSorted((one, other) => other.unconsumedMs - one.unconsumedMs)[0].protocol);
  assert.deepEqual(
    numbers(answer, "rebalances"),
    outcomes.map(({ rebalances }) => rebalances),
  );
});

test("a comparison of copies says that nothing is worse only if it has checked that", async () => {
  const [before, erased] = [await files(BEFORE), await files(ERASED)];
  const { answer, lostOffsets } = orrery.diff(before, erased);
  assert.deepEqual([answer.worse, answer.harms[0].kinds, lostOffsets.length], ["after", ["offset-lost"], 2]);
  const worse = (first, second) => orrery.diff(first, second, { failOn: "worse" }).answer.worse;
  assert.deepEqual([worse(before, erased), worse(before, before), worse([], [])], ["after", "neither", "unknown"]);
  assert.equal(orrery.diff(before, before, { failOn: "none" }).answer.worse, "unknown");
});

test("an answer that is read late belongs to the scenario as it was run", () => {
  const crash = scenario({ client: "crash", id: "c-1" });
  const results = [orrery.runScenario(crash), ...[crash].map(orrery.twins)];
  crash.steps.pop();
  for (const result of results) assert.match(structuredClone(result).answer.conclusion, /c-1 crashed/);
});

test("a Cluster answers as `run` does, and counts only until now", () => {
  for (const step of [
    { client: "crash", id: "c-1" },
    { cluster: "kill", broker: "kaas-1" },
  ]) {
    const cluster = new orrery.Cluster({ topics: { orders: 4 }, failover: "auto" });
    cluster.apply(START).advanceTo(22_000).apply(step).advanceTo(22_500);
    assert.equal(cluster.answer().tone, "error");
    cluster.advanceTo(120_000).events();
    for (const lang of ["en", "zh"])
      assert.deepEqual(cluster.answer({ lang }), orrery.runScenario(scenario(step), { lang }).answer);
  }
});

test("the answer of a Cluster agrees with its impact in every scenario with consumers", () => {
  let compared = 0;
  for (const name of readdirSync(join(tests, "scenarios/clients")).filter((name) => name.endsWith(".json"))) {
    const { steps, ...head } = json(`scenarios/clients/${name}`);
    const cluster = new orrery.Cluster(head);
    for (const { at, response: _response, pending: _pending, ...step } of steps) {
      if (at !== undefined) cluster.advanceTo(at);
      if (step.cluster || step.client || step.request) cluster.apply(step);
    }
    const [answer, { unconsumedMs }] = [cluster.answer(), cluster.impact()];
    assert.doesNotMatch(answer.limits.join(), /names no step/, name);
    if (unconsumedMs === 0) continue;
    assert.deepEqual(numbers(answer, "unconsumed"), [Math.round(unconsumedMs / 1000)], name);
    compared++;
  }
  assert.ok(compared > 10, `${compared} scenarios`);
});

test("the answer of a Cluster follows the fields that only Kafka has", () => {
  for (const leader of ["b0", "b1"]) {
    const cluster = new orrery.Cluster({
      flavor: "kafka",
      failover: "auto",
      topics: { orders: 4 },
      offsetsLeaders: { "*": leader },
    });
    cluster.apply(START).advanceTo(9000).apply({ cluster: "kill", broker: leader }).advanceTo(60_000);
    assert.deepEqual(numbers(cluster.answer(), "moves"), [1], leader);
  }
});

test("a Cluster whose steps cannot be replayed still reports its harm", () => {
  const touched = () =>
    new orrery.Cluster({ topics: { orders: 4 } }).apply({ cluster: "touch", group: "g", broker: "kaas-0" });
  const killed = touched().apply(START).advanceTo(9000).apply({ cluster: "kill", broker: "kaas-1" });
  const refused = touched()
    .apply({ ...START, groupProtocol: "consumer" })
    .advanceTo(9000);
  for (const [cluster, metric, count] of [
    [killed, "unserved-groups", 1],
    [refused, "failed-consumers", 2],
  ]) {
    cluster.events();
    const answer = cluster.answer();
    assert.deepEqual([answer.tone, numbers(answer, metric)], ["error", [count]]);
    assert.match(answer.limits.join(), /names no step/);
  }
});

test("a Cluster names the files of its volume that were not read", async () => {
  const volume = (await files(BEFORE)).map((file) => ({ ...file, path: `data/__cluster/${file.path}` }));
  const limits = () => new orrery.Cluster({ volume }).answer().limits.join();
  assert.doesNotMatch(limits(), /permission denied/);
  const offsets = volume.find(({ path, kind }) => kind === "file" && path.includes("__consumer_offsets/"));
  Object.assign(offsets, { text: null, problem: "permission denied" });
  assert.match(limits(), /permission denied/);
});

test("a Cluster starts on a volume with many long group ids", async () => {
  const assignment = new orrery.Cluster({ volume: await files(BEFORE) }).assignment();
  const [pin] = assignment.consumerGroups;
  assignment.consumerGroups = Array.from({ length: 120 }, (_, n) => ({ ...pin, groupId: `${n}`.padEnd(10_000, "g") }));
  const cluster = new orrery.Cluster({ volume: [{ path: "assignment.json", text: JSON.stringify(assignment) }] });
  assert.equal(cluster.state().groups.length, 120);
});

test("the replay of a diagnosis has the answer that --all prints", () => {
  const [{ replay }] = orrery.diagnose(readFileSync(join(tests, LOG))).diagnoses;
  const { stdout } = cli(1, ["diagnose", LOG, "--all"], { cwd: tests });
  assert.ok(squeezed(stdout).includes(squeezed(replay.answer.conclusion)), replay.answer.conclusion);
  assert.match(replay.answer.conclusion, /symptom is gone, but partitions pause longer/);
  assert.equal(replay.answer.worse, "neither");
});

test("a gate that stops on lag has the numbers of its reason", async () => {
  const table = (minute, committed, end) => [
    {
      path: "groups.txt",
      text: `2026-01-01T00:0${minute}:00Z
GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID
g t 0 ${committed} ${end} ${end - committed} c-1 /10.0.0.1 c
`,
    },
  ];
  const { answer } = orrery.diff(table(0, 95, 100), table(2, 115, 1000), { failOn: "worse" });
  assert.match(answer.reason, /\b885\b.*\b20\b.*\b900\b/);
});

test("a figure has the language of its options, unless its style has one", () => {
  const subject = { kind: "deploy", options: { consumers: 1, partitions: 1, lang: "zh" } };
  assert.match(orrery.figure(subject), /\p{Script=Han}/u);
  assert.doesNotMatch(orrery.figure(subject, { lang: "en" }), /\p{Script=Han}/u);
});

test("a Cluster on a volume drops the groups whose pins an edit moves", async () => {
  const volume = await files(BEFORE);
  const cluster = new orrery.Cluster({ volume });
  const assignment = cluster.assignment();
  const pins = assignment.consumerGroups.filter(({ broker }) => broker === "kaas-1");
  assert.ok(pins.length > 0);
  for (const pin of pins) pin.broker = "kaas-0";
  assignment.assignmentVersion += 1;
  const events = cluster.apply({ cluster: "setAssignment", assignment }).events();
  const dropped = events.filter(({ what }) => what === "groupLost").map(({ group }) => group);
  assert.deepEqual(dropped.sort(), pins.map(({ groupId }) => groupId).sort());
  assert.deepEqual(numbers(cluster.answer(), "moves"), [pins.length]);

  for (const damaged of [[], [{ path: "assignment.json", text: "{" }], await files(TABLES)]) {
    assert.throws(() => new orrery.Cluster({ volume: damaged }), { name: "OrreryError", message: /assignment\.json/ });
  }
  assert.throws(() => new orrery.Cluster({ volume: BEFORE }), { message: /readVolume/ });
  assert.throws(() => new orrery.Cluster({ volume, flavor: "kafka" }), { name: "OrreryError" });
  assert.throws(() => new orrery.Cluster({ flavor: "kafka" }).assignment(), { code: "cluster-assignment" });
});
