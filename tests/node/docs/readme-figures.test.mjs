// The figures of README.md, and the summary of docs/EVIDENCE.md, follow from their sources.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { compareDeployment } from "kaas-orrery";

import { read } from "../../support/node/manual.mjs";
import { json, tests } from "../../support/node/project.mjs";

const evidence = read("docs/EVIDENCE.md");
const benchmarks = read("docs/BENCHMARKS.md");

const numbers = (text) => (text.match(/\d+(?:[,.]\d+)*/g) ?? []).map((digits) => Number(digits.replaceAll(",", "")));
const sum = (values) => values.reduce((total, value) => total + value, 0);
const percent = (part, whole) => Math.round((100 * part) / whole);

/** The rows of the table whose head starts so, as lists of cells. */
function table(page, head) {
  const start = page.indexOf(`\n${head}`);
  assert.notEqual(start, -1, `no table "${head}"`);
  const lines = page.slice(start + 1, page.indexOf("\n\n", start + 1)).split("\n");
  return lines.slice(2).map((line) => line.slice(2, -2).split(" | "));
}

/** The numbers in each further cell of the row whose first cell is `name`. */
function row(rows, name) {
  const cells = rows.find(([first]) => first === name);
  assert.ok(cells, `no row "${name}"`);
  return cells.slice(1).map(numbers);
}

/** The numbers in a phrase of a page. */
function stated(page, phrase) {
  const match = page.replaceAll("\n", " ").match(phrase);
  assert.ok(match, `no phrase ${phrase}`);
  return numbers(match[0]);
}

function vectors() {
  const files = readdirSync(join(tests, "vectors"), { recursive: true }).filter((name) => name.endsWith(".json"));
  const passed = read("tests/vectors/counts.txt").match(/\d+(?= passed)/g);
  return { all: files.length, passed: sum(passed.map(Number)) };
}

/** The Rust tests in src/core/measure/tests/schedules compute the rows that this reads. */
function schedules() {
  const rows = table(evidence, "| Real consumers beside |");
  const total = (...names) => [0, 1, 2].map((cell) => sum(names.map((name) => row(rows, name)[cell][0])));
  const [count, whether, counts] = total(
    "The model, held-out set, not aligned",
    "Topics: the model, held-out set, not aligned",
  );
  return [whether, count, counts];
}

/** Each recorded case with the model's range and the real mean, in partition-milliseconds. */
function deployments(name) {
  const compared = new Map();
  return json(`cases/kafka-runs/deployments-${name}.json`).cases.map(({ options, autoCommit, protocol, runs }) => {
    const all = { pollVariationPercent: 0, manualCommits: !autoCommit, ...options };
    const key = JSON.stringify(all);
    if (!compared.has(key)) compared.set(key, compareDeployment(all).outcomes);
    const { minUnconsumedMs: low, maxUnconsumedMs: high } = compared.get(key).find((one) => one.protocol === protocol);
    return { low, high, mean: sum(runs.map((run) => run.unconsumedMs)) / runs.length };
  });
}

/** The runs with a loss, and the harmless restarts that passed and that were run. */
function gates() {
  const runs = json("cases/guard/runs.json");
  const losses = runs.filter(({ harmed }) => harmed.length > 0);
  for (const { archive, exitCode, unread } of losses) assert.deepEqual([exitCode, unread[1]], [1, 0], archive);
  const restarts = runs.filter(({ archive }) => archive.includes("-restart-"));
  return [losses.length, restarts.filter(({ exitCode }) => exitCode === 0).length, restarts.length];
}

/** The drawn steps, the harmful ones, which must not have passed, and the harmless ones, which must have. */
function drawnSteps() {
  const steps = ["combined", "dedicated"].flatMap((layout) => json(`cases/guard/steps/${layout}.json`));
  for (const { archive, exitCode, witness } of steps) assert.equal(exitCode !== 0, witness.isHarmful, archive);
  const harmful = steps.filter(({ witness }) => witness.isHarmful).length;
  return [steps.length, harmful, steps.length - harmful];
}

/** The harmful restarts, which must have stopped, and the harmless ones that stopped and that were run. */
function restartsInUse() {
  const steps = json("cases/guard/steps/in-use.json");
  const stopped = steps.filter(({ lines }) => lines.some(({ exitCode }) => exitCode !== 0));
  const harmful = steps.filter(({ witness }) => witness.isHarmful);
  assert.ok(harmful.every((step) => stopped.includes(step)));
  return [harmful.length, stopped.length - harmful.length, steps.length - harmful.length];
}

/** The known harms, new harms and harmless restarts that got the README's answer, each with its total. */
function trials() {
  const rows = table(evidence, "| During the restart | Harm |");
  const answers = { Known: "Stopped before damage", New: "Stopped after damage", None: "Passed" };
  return Object.entries(answers).flatMap(([harm, answer]) => {
    const own = rows.filter((cells) => cells[1] === harm);
    return [own.filter((cells) => cells[2] === answer).length, own.length];
  });
}

function reports() {
  const rows = table(evidence, "| Measure | Result |");
  const [[right, all]] = row(rows, "Right, of all excerpts");
  const [[wrong]] = row(rows, "A wrong cause");
  const [[missed]] = row(rows, 'A fault called healthy or "harmless so far"');
  assert.equal(wrong, 0);
  return [all, right, all - right - missed, missed];
}

function logSpeed() {
  const seconds = table(benchmarks, "| Lines about groups |").map(([, time]) => numbers(time)[0]);
  const [size] = stated(benchmarks, /broker log of \d+ GB/);
  return [size, Math.min(...seconds), Math.max(...seconds)];
}

const later = stated(evidence, /later sample had \d+ .*? \d+ wrong/);
const [vector, gate, drawn, inUse] = [vectors(), gates(), drawnSteps(), restartsInUse()];
const [development, heldOut, equal] = ["varying-development", "varying-held-out", "with-records"].map(deployments);
const within = heldOut.filter(({ low, high, mean }) => low <= mean && mean <= high).length;
const excess = Math.max(
  ...heldOut.map(({ low, high, mean }) => Math.max(percent(mean - high, high), percent(low - mean, low))),
);

test("each figure of the README is that of its source", () => {
  const [excerpts, right, , missed] = reports();
  const shown = table(read("README.md"), "| What | Result |").map(([link, ...cells]) => [
    link.match(/\(docs\/(.*)\)$/)[1],
    numbers(cells.join(" ")),
  ]);
  assert.deepEqual(shown, [
    ["EVIDENCE.md#coordinators", [vector.passed, vector.all]],
    ["EVIDENCE.md#simulated-consumers", schedules()],
    ["EVIDENCE.md#rolling-deployments", [within, heldOut.length, excess]],
    ["EVIDENCE.md#the-three-questions", trials()],
    ["EVIDENCE.md#bug-reports", [excerpts + later[0], right + later[1], missed + later[3]]],
    ["EVIDENCE.md#runbook", stated(evidence, /Of \d+ unseen questions, \d+ had/).reverse()],
    ["BENCHMARKS.md#logs", logSpeed()],
  ]);
});

test("each figure in the summary of the evidence is that of its source", () => {
  const rehearsals = readdirSync(join(tests, "cases/rehearsals")).filter((name) => name !== "README.md");
  const results = table(evidence, "| Part | Compared with |").flatMap(([, , result]) => numbers(result));
  assert.deepEqual(results, [
    vector.passed,
    within,
    heldOut.length,
    excess,
    ...gate,
    drawn[0],
    drawn[0],
    ...inUse,
    rehearsals.length,
    ...reports().slice(0, 2).reverse(),
    later[1],
    later[0],
    later[3],
  ]);
  assert.equal(vector.passed, vector.all);
});

test("the tables of rolling deployments have the model's ranges and the recorded means", () => {
  const rows = ["| Varying batches |", "| Equal batches |"].flatMap((head) => table(evidence, head));
  const shown = rows.flatMap((cells) => cells.slice(-3).map(numbers));
  const computed = [...development, ...heldOut, ...equal].map((one) => {
    const [low, high, mean] = [one.low, one.high, one.mean].map((ms) => Math.round(ms / 1000));
    return low === high ? [low, mean] : [low, high, mean];
  });
  assert.deepEqual(shown, computed);
});

test("the README gives the measured time of the tests", () => {
  const shown = stated(read("README.md"), /tests that the product works; \d+ minutes/);
  assert.deepEqual(shown, stated(benchmarks, /`cargo xtask test` after a cold `serve` \| \d+/));
});
