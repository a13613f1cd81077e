// An exemption accepts a state, and not what follows from it. Each test follows a printed `--ignore`, causes the next harm, and requires a stop.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { edited, inJson, KAAS, KAFKA, LATER, STEP_FAULTS, VOLUME_FAULTS } from "../../support/node/faults.mjs";
import { cli, tests } from "../../support/node/project.mjs";
import { withQuorum } from "../../support/node/quorum.mjs";

function run(...args) {
  const { status, stdout, stderr } = cli([0, 1], [...args, "--format=json"]);
  assert.ok(stdout, stderr);
  const { answer } = JSON.parse(stdout);
  const accepting = answer.steps.find(({ command }) => command?.startsWith("--ignore"));
  const harms = answer.harms.map(({ label, facts }) => `${label}: ${facts.join(" ")}`).join("\n");
  return { status, harms, ignore: accepting?.command.split(" ") ?? [] };
}

const gate = (...args) => run("diff", ...args, "--fail-on=worse");

/** The options that a check prints, with which it passes. */
function accepted(check) {
  const { status, ignore, harms } = check();
  assert.ok(status !== 0 && ignore.length > 0, harms);
  const again = check(...ignore);
  assert.equal(again.status, 0, `${ignore.join(" ")}\n${again.harms}`);
  return ignore;
}

function assertStops({ status, harms }, name) {
  assert.ok(status === 1 && harms.includes(name), `${name}: exit code ${status}\n${harms}`);
}

/** A partition whose replicas are 1, 2 and 3 has only these in sync, and the first of them leads. */
function inSync(topic, index, ...isr) {
  const row = new RegExp(`(Topic: ${topic}\tPartition: ${index}\t)Leader: \\S+(\tReplicas: \\S+)\tIsr: [\\d,]*`);
  return ["topic.txt", (text) => text.replace(row, `$1Leader: ${isr[0] ?? "none"}$2\tIsr: ${isr}`)];
}

const STATES = [[1, 3], [1], []];
for (const topic of ["archive", "__consumer_offsets"]) {
  for (const [rank, isr] of STATES.entries()) {
    test(`accepting ${topic}-0 with ${isr.length} replicas in sync accepts no worse state, and no other partition`, () => {
      const state = inSync(topic, 0, ...isr);
      const [before, after] = [edited(KAFKA, state), (...edits) => edited(KAFKA, ...LATER, state, ...edits)];
      const ofDiff = accepted((...flags) => gate(edited(KAFKA), after(), ...flags));
      const ofAnalyze = accepted((...flags) => run("analyze", before, "--fail-on=warning", ...flags));
      const worse = STATES.slice(rank + 1).map((fewer) => inSync(topic, 0, ...fewer));
      for (const ignore of [ofDiff, ofAnalyze]) {
        assert.equal(gate(before, after(), ...ignore).status, 0);
        for (const harm of [...worse, inSync(topic, 1, ...isr)]) {
          const harmed = after(harm);
          assertStops(gate(before, harmed, ...ignore), topic === "archive" ? topic : "offsets partition");
          accepted((...flags) => gate(before, harmed, ...ignore, ...flags));
        }
      }
    });
  }

  test(`a plan keeps an accepted replica of ${topic} out of sync, although it restarts that broker`, () => {
    const copy = edited(KAFKA, inSync(topic, 0, 1, 3));
    const plan = (order, ...flags) => run("plan", copy, `--restart=${order}`, "--fail-on=no-go", ...flags);
    const ignore = accepted((...flags) => plan("2", ...flags));
    assert.deepEqual([plan("2,1").status, plan("2,1", ...ignore).status], [1, 1]);
    assert.deepEqual(plan("2,1").ignore, []);
    const other = edited(KAFKA, ...LATER, inSync(topic, 1, 1, 3));
    assert.equal(
      gate(edited(KAFKA), other, ...ignore).status,
      1,
      "The accepted partition has recovered, and another is behind.",
    );
  });
}

test("an entry with a wildcard, or without a code, accepts further partitions", () => {
  const [first, second] = [0, 1].map((index) => inSync("archive", index, 1, 3));
  const copies = [edited(KAFKA, first), edited(KAFKA, ...LATER, first, second)];
  for (const entry of ["topic=archive", "code=under-replicated", "topic=archive,partition=*,code=under-replicated"])
    assert.equal(gate(...copies, "--ignore", entry).status, 0, entry);
});

test("accepting a controller that is down accepts no second one, and an entry for replicas accepts none", () => {
  const down = { 101: 0, 102: 0, 103: null };
  const before = withQuorum(edited(KAFKA), down);
  const plan = (order, ...flags) => run("plan", before, `--restart=${order}`, "--fail-on=no-go", ...flags);
  const ignore = accepted((...flags) => plan("all", ...flags));
  assertStops(plan("103,102", ...ignore), "Quorum lost");
  assertStops(gate(before, withQuorum(edited(KAFKA, ...LATER), { ...down, 102: 9000 }), ...ignore), "Quorum lost");
  assert.equal(plan("all", "--ignore=code=under-replicated").status, 1);
});

test("accepting a reassignment does not count its new replica", () => {
  const plan = (...flags) => run("plan", join(tests, "cases/passes/reassigning.tar.gz"), "--fail-on=no-go", ...flags);
  const ignore = accepted((...flags) => plan("--restart=3", ...flags));
  assertStops(plan("--restart=1", ...ignore), "big-0");
});

const fewerReplicas = [
  "topic.txt",
  (text) => text.replace(/(archive\tPartition: 2\t)Leader.*Isr: \S+/, "$1Leader: 1\tReplicas: 1\tIsr: 1"),
];
const IN_KAFKA = [...STEP_FAULTS, { label: "Fewer replicas", name: "archive", edit: fewerReplicas }];
const IN_KAAS = [
  ...VOLUME_FAULTS,
  {
    label: "Offset lost",
    name: "carts",
    edit: inJson("__consumer_offsets/carts.json", ({ offsets }) => delete offsets["orders/1"]),
  },
];
const secondLater = inJson("kaas-orrery.json", ({ parts: [part] }) => {
  part.endedAt = new Date(Date.parse(part.endedAt) + 1000).toISOString();
});

for (const [system, copy, time, faults] of [
  ["Kafka", KAFKA, LATER, IN_KAFKA],
  ["kaas", KAAS, [secondLater], IN_KAAS],
]) {
  for (const first of faults) {
    test(`in ${system}, accepting "${first.label}" hides no other harm`, () => {
      const [before, after] = [edited(copy), (...edits) => edited(copy, ...time, first.edit, ...edits)];
      const ignore = accepted((...flags) => gate(before, after(), ...flags));
      for (const next of faults.filter((fault) => fault !== first))
        assertStops(gate(before, after(next.edit), ...ignore), next.name);
    });
  }
}
