// The exit code says what the first line says.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";

import { allCases, invocation } from "../../support/node/cases.mjs";
import { edited, inJson } from "../../support/node/faults.mjs";
import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases");
const LOSS = ["before", "after"].map((name) => `guard/loss-while-broker-down.${name}.tar.gz`);
const RUNNING = "repairs/kaas/three-brokers.tar.gz";
const entriesIn = (text) => text.match(/(?<=--ignore )\S+=\S+/g).map((entry) => `--ignore=${entry}`);

/** The codes that may follow a first line. A line without a verdict can describe a cause, a change or damaged input. */
function codesAfter(line) {
  if (/^(Act now|Stop|Hold|No-go|Failed)\b/.test(line)) return [1];
  if (/^Cannot tell\b/.test(line)) return [2];
  return /^(Go|Passed|Healthy|Wrote|No action)\b/.test(line) ? [0] : [0, 1, 2, 3];
}

test("the exit code of every command case agrees with its first line", () => {
  const [seen, wrong] = [new Set(), []];
  for (const { name, inputs, args } of allCases()) {
    const { status, stdout } = cli([0, 1, 2, 3], ...invocation(args, join(cwd, inputs)));
    const [line] = stdout.split("\n");
    if (/--fail-on[ =]none/.test(args.join(" ")) || codesAfter(line).includes(status)) seen.add(line.split(/[ .:]/)[0]);
    else wrong.push(`${name}: ${status} after ${line}`);
  }
  assert.deepEqual(wrong, []);
  for (const word of ["Act", "Stop", "Hold", "No-go", "Failed", "Cannot", "Go", "Passed"])
    assert.ok(seen.has(word), word);
});

test("--fail-on none only reports", () => {
  assert.match(cli(0, ["diff", ...LOSS, "--fail-on=none"], { cwd }).stdout, /lost 3 committed offsets/);
  assert.match(cli(0, ["plan", "../snapshots/messy.tar", "--restart=all", "--fail-on=none"], { cwd }).stdout, /^No-go/);
});

test("a limit that holds does not pass a plan that cannot begin", () => {
  const args = ["plan", RUNNING, "--restart=all", "--fail-on=moved>1000"];
  assert.match(cli(1, args, { cwd }).stdout, /^Stop the consumers first/);
  cli(0, [...args, "--fail-on=none"], { cwd });
});

test("a plan goes ahead with the entries that it prints for its condition", () => {
  for (const args of [
    [RUNNING, "--restart=all"],
    [RUNNING, "--scale=2"],
    ["topics/one-replica", "--restart=all"],
  ]) {
    cli(0, ["plan", ...args, ...entriesIn(cli(1, ["plan", ...args, "--all"], { cwd }).stdout)], { cwd });
  }
  assert.match(
    cli(1, ["plan", RUNNING, "--scale=2", "--all"], { cwd }).stdout,
    /can lose offsets unseen.*\n.*\n +--ignore /,
  );
});

test("an accepted move is in the first line, and the user's own command needs an entry for each running group", () => {
  const { stdout } = cli(0, ["plan", RUNNING, "--restart=all", "--ignore=code=offsets-at-risk"], { cwd });
  assert.match(stdout, /^Go: .*, apart from what is ignored.*uses assign\(\)/s);
  const entriesFor = (change) => entriesIn(cli(1, ["plan", RUNNING, change, "--all"], { cwd }).stdout);
  assert.deepEqual(entriesFor("--down=kaas-1").slice(-8), entriesFor("--restart=all"));
});

test("a plan for groups that have not committed for 75 s is a go, and still stops them", () => {
  const takenAfter = (seconds) => {
    const later = (time) => new Date(Date.parse(time) + seconds * 1000).toISOString();
    const delay = ({ parts }) => {
      for (const part of parts) Object.assign(part, { startedAt: later(part.startedAt), endedAt: later(part.endedAt) });
    };
    return ["plan", edited(RUNNING, inJson("kaas-orrery.json", delay)), "--restart=all"];
  };
  assert.match(cli(1, takenAfter(60)).stdout, /^Stop the consumers first/);
  assert.match(cli(0, takenAfter(80)).stdout, /^Go: .*not committed for 75 s.*1\. Stop the consumers of /s);
});

test("a proposal and a restore imply no gate, and say what they did", () => {
  assert.match(
    cli(0, ["plan", RUNNING, "--restart=all", "--rule=offsetsLoad=if-uncached"], { cwd }).stdout,
    /^A proposal/,
  );
  const restore = ["diff", ...LOSS, "--restore", join(folder(), "out")];
  assert.match(cli(0, restore, { cwd }).stdout, /^The restore of 1 group is prepared/);
  assert.match(cli(1, [...restore, "--fail-on=worse"], { cwd }).stdout, /^Failed/);
  const deleted = ["before", "after"].map((name) => `defaults/edited/backlog/${name}`);
  assert.match(cli(1, ["diff", ...deleted, "--restore", folder()], { cwd }).stdout, /^Failed: There is no restore/);
});

test("a check that needs modification times gives 2 without them", () => {
  cli(0, ["analyze", "../snapshots/healthy.tar"], { cwd });
  assert.match(cli(2, ["analyze", "../snapshots/healthy.tar", "--fail-on=warning"], { cwd }).stdout, /^Cannot tell/);
});
