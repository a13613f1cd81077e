// The runbook and drills, in the package and on the command line.
import assert from "node:assert/strict";
import { test } from "node:test";

import { drill, runbook, runScenario } from "kaas-orrery";
import { cli, golden } from "../../support/node/project.mjs";

test("a drill reveals its solution only for the right cause or a fix that works", () => {
  const { causes, fixes, solution } = drill(1);
  assert.equal(solution, null);
  const named = causes.map(({ id }) => drill(1, { cause: id }));
  assert.equal(named.filter(({ correct }) => correct).length, 1);
  for (const attempt of named) assert.equal(attempt.solution !== null, attempt.correct);
  const tried = fixes.map(({ id }) => drill(1, { fix: id }));
  for (const attempt of tried) assert.equal(attempt.solution !== null, attempt.fixed.resolved);
  assert.ok(runScenario(tried.find(({ fixed }) => fixed.resolved).fixed.scenario).ok);
});

test("invalid arguments are named", () => {
  assert.throws(() => drill(-1), { code: "argument-range" });
  assert.throws(() => drill(1, { fix: "reboot" }), /options\.fix is invalid: expected one of/);
  assert.throws(() => runbook(5), { code: "argument-type" });
  assert.throws(() => runbook("", { lang: "fr" }), /options\.lang/);
});

test("the commands print their verdict and exit with its code", () => {
  const calls = [
    ["runbook Broker: Not coordinator", 0],
    ["runbook group-full --lang zh", 0],
    ["runbook consumer leaks memory with large compressed messages", 0],
    ["runbook banana bread", 1],
    ["drill", 0],
    ["drill 1 --inspect all", 0],
    ["drill 1 --cause poll-timeout --fix smaller-batches --lang zh", 1],
    ["drill 1 --cause offsets-expired --fix raise-retention", 0],
    ["drill 1 --fix reboot", 2],
    ["drill 3 --flavor kaas", 0],
    ["drill 3 --flavor kaas --cause broker-not-ready", 0],
    ["drill 3 --flavor kaas --cause offset-lost --fix delete-pod --lang zh", 1],
    ["drill 3 --flavor kaas --fix stop-consumers,delete-pod,start-consumers", 0],
    ["drill 3 --flavor kaas --fix stop-consumers,reboot", 2],
    ["drill 3 --flavor kafka", 2],
  ];
  const transcript = calls.map(([command, expected]) => {
    const { status, stdout, stderr } = cli([0, 1, 2], command.split(" "));
    assert.equal(status, expected, command);
    return `$ kaas-orrery ${command}\n${stdout}${stderr}`;
  });
  golden("drill.txt", transcript.join("\n"));
});

test("a kaas drill runs actions in their order, and has the product's answer once it is solved", () => {
  const attempt = (...fix) => drill(1, { flavor: "kaas", fix });
  const wrong = attempt("restore-offsets", "stop-consumers", "start-consumers");
  assert.deepEqual([wrong.outcome.resolved, wrong.outcome.skipped > 0, wrong.solution], [false, true, null]);
  const { outcome, solution } = attempt("stop-consumers", "restore-offsets", "start-consumers");
  assert.deepEqual([outcome.resolved, outcome.skipped, solution.cause], [true, 0, "offset-lost"]);
  assert.match(solution.answer.firstAction, /Stop the consumers of "billing"/);
  assert.ok(runScenario(outcome.scenario).ok);
  for (const fix of ["stop-consumers", [undefined], Array(11).fill("delete-pod")])
    assert.throws(() => drill(1, { flavor: "kaas", fix }), /options\.fix/);
});

test("all kaas drills offer the same choices", () => {
  const choices = [1, 2, 3, 4, 5]
    .map((seed) => drill(seed, { flavor: "kaas" }))
    .map(({ causes, fixes }) => JSON.stringify([causes, fixes]));
  assert.equal(new Set(choices).size, 1);
});

test("learn leads through the path by name to the drills", () => {
  const names = [];
  for (let next = cli(0, ["learn"]).stdout; ;) {
    const [, command, name] = /kaas-orrery (learn|drill) (.*)\n$/.exec(next);
    if (command === "drill") {
      assert.deepEqual([names.length, name], [6, "1 --flavor kaas"]);
      break;
    }
    names.push(name);
    next = cli([0, 1], ["learn", name, "--answer=1"]).stdout;
    assert.match(next, /What kaas-orrery answers in this incident/);
  }
});
