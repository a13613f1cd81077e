// `guard` runs programs and waits as the core tells it. src/tools/analysis/tests/gates judges those decisions.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { json, text } from "node:stream/consumers";
import { test } from "node:test";

import { diffOf, EXECUTABLE, env, GUARD, guard, offsetsToRestore } from "../../support/node/guard.mjs";
import { stepText } from "../../support/node/printed.mjs";
import { cli, folder, timedVolume } from "../../support/node/project.mjs";
import { quorumTable } from "../../support/node/quorum.mjs";
import { installTools } from "../../support/node/tools.mjs";

function withFault(name) {
  const cwd = folder();
  installTools(cwd, { [name]: "" });
  return cwd;
}

/** The answer says that the step has run, and its command finds a loss that no copy has shown. */
function assertUnchecked({ status, result, stderr, cwd }) {
  assert.equal(status, 2, stderr);
  assert.deepEqual([result.exitCode, result.stepRan], [status, true]);
  assert.doesNotMatch(JSON.stringify(result.answer), /continue/i);
  const [, directory] = /snapshots are in (\S+)/.exec(stderr);
  assert.deepEqual(
    readdirSync(join(cwd, directory)).map((name) => join(directory, name)),
    result.copies,
  );
  const { command } = result.answer.steps.findLast(({ isAlternative }) => !isAlternative);
  const later = { ...env, SKIPPED_S: "600" };
  const check = spawnSync("bash", ["-c", `touch lost; ${command}`], {
    cwd,
    env: later,
    encoding: "utf8",
    stdio: ["ignore"],
  });
  assert.match(check.stdout, /"billing" has lost 1 committed offset/, check.stderr || check.stdout);
  assert.equal(check.status, 1);
}

/** In the script, `copied` returns once a whole copy has been taken since its call. */
function longStep(script) {
  const copied = "copied() { set -- */*.gz; n=$(($# + 2)); until [ $# -ge $n ]; do sleep 0.05; set -- */*.gz; done; }";
  return guard(["--", "sh", "-c", `${copied}; ${script}`], folder(), { LONG_STEP: "1" });
}

test("an offset that is lost and committed again during the step decides the verdict and the restore", () => {
  // A copy is saved before it is judged, so the step waits for one more.
  const run = longStep("touch down; copied; touch lost; copied; copied; rm lost; echo step ends");
  const { answer, compared } = run.result;
  assert.deepEqual([run.status, ...diffOf(run)], [1, 1, answer.conclusion]);
  assert.match(compared.after, /during/);
  assert.match(offsetsToRestore(run), /^orders,0,(\d+)\norders,1,\1\n$/);
  assert.match(run.stderr, /Connection to node 2/);
  assert.match(run.stderr, /has been lost.*step ends/s);
});

test("a copy that runs when the step ends is finished, and counts", () => {
  const { status, result } = longStep("echo $$ > slow; while [ -e slow ]; do sleep 0.05; done");
  assert.deepEqual([status, result.lostOffsets.length], [1, 1]);
  assert.match(result.compared.after, /during/);
});

test("a signal to guard alone leaves the step running, and reports a loss that is proven", () => {
  const interrupt = "kill -INT $PPID; while kill -0 $PPID 2>&-; do sleep 0.05; done; echo survived";
  const { status, result, stderr } = longStep(`touch lost; copied; ${interrupt}`);
  assert.deepEqual([status, result.lostOffsets.length], [1, 1]);
  assert.match(stderr, /survived/);
});

test("a replica that stays behind ends it at the timeout", () => {
  const { status, result } = guard(["--timeout", "30s", "--", "touch", "lagging"]);
  assert.deepEqual([status, result.exitCode, result.stepRan], [2, 2, true]);
  assert.match(result.answer.harms.flatMap(({ facts }) => facts).join(), /clicks/);
});

test("the step does not start on a cluster that is not ready, unless the printed exemption is given", () => {
  const step = ["--timeout", "20s", "--", "touch", "ran"];
  const { status, result, cwd } = guard(step, withFault("lagging"));
  assert.deepEqual([status, result.stepRan, existsSync(join(cwd, "ran"))], [1, false, false]);
  const exemption = result.answer.steps.at(-1).command.split(" ");
  assert.ok(guard([...exemption, ...step], cwd).result.stepRan && existsSync(join(cwd, "ran")));
});

test("it says what it waits for, and when it will give up", () => {
  const { stderr } = guard(["--timeout", "2m", "--", "touch", "lagging"]);
  const [, ...times] = /^(\S+) Waiting for the cluster to be back .* clicks-0\. The timeout is at (\S+)\.$/m.exec(
    stderr,
  );
  const [now, deadline] = times.map((time) => Date.parse(`1970-01-01T${time}Z`));
  assert.equal((deadline - now + 86_400_000) % 86_400_000, 120_000);
});

function withFiles(files) {
  const cwd = folder();
  for (const [name, content] of Object.entries(files)) writeFileSync(join(cwd, name), content);
  return cwd;
}

test("the step does not start once the quorum can no longer be read", () => {
  const { status, result } = guard(["--", "true"], withFiles({ "quorum-once": quorumTable({ 7: 0, 8: 0, 9: null }) }));
  assert.deepEqual([status, result.stepRan], [2, false]);
});

test("a quorum that is lost for a time fails the step, unless any restart would lose it", () => {
  for (const [before, during, exitCode] of [
    [{ 7: 0, 8: 0, 9: 0 }, { 7: 0, 8: null, 9: null }, 1],
    [{ 7: 0, 8: 0 }, { 7: 0, 8: null }, 0],
  ]) {
    const cwd = withFiles({ quorum: quorumTable(before), during: quorumTable(during) });
    const { status, result } = guard(["--", "mv", "during", "quorum-once"], cwd);
    assert.equal(status, exitCode);
    assert.match(JSON.stringify(result.answer), /no majority of the controllers was working/);
  }
});

test("a pass beside an ignored controller names the nodes whose short restart it would have missed", () => {
  const cwd = withFiles({ quorum: quorumTable({ 7: 0, 8: 0, 9: null }) });
  const { status, result } = guard(["--ignore", "broker=9,code=controller-behind", "--", "true"], cwd);
  assert.equal(status, 0);
  assert.match(result.answer.limits.join(), /outage between two snapshots.*: 7, 8\./);
});

test("an entry that let the step start is not reported as unused, but one with a mistake is", () => {
  const cwd = withFiles({ quorum: quorumTable({ 7: 0, 8: 0, 9: null }), back: quorumTable({ 7: 0, 8: 0, 9: 0 }) });
  const entries = ["--ignore=broker=9,code=controller-behind", "--ignore=group=biling"];
  const { status, result } = guard([...entries, "--", "mv", "back", "quorum"], cwd);
  assert.equal(status, 0);
  assert.ok(result.answer.limits.includes("These entries matched nothing: group=biling."), result.answer.limits.join());
});

test("after a deletion on purpose, the printed command checks again without the step, and still sees new harm", () => {
  const { status, result, cwd } = guard(["--", "sh", "-c", "touch lost; echo >> runs"]);
  const { command, warning } = result.answer.steps.find(({ action }) => action.startsWith("Check again"));
  assert.match(warning, /accepts all of these: offset-lost \(billing\)/);
  const again = () => spawnSync("bash", ["-c", command], { cwd, env: { ...env, SKIPPED_S: "600" } }).status;
  assert.deepEqual([status, again(), readFileSync(join(cwd, "runs"), "utf8")], [1, 0, "\n"]);
  writeFileSync(join(cwd, "lagging"), "");
  assert.equal(again(), 1);
});

test("no check is offered as the end of a step whose command has failed", () => {
  const { status, result } = guard(["--", "sh", "-c", "touch lost; false"]);
  assert.equal(status, 1);
  assert.doesNotMatch(JSON.stringify(result.answer.steps), /Check again/);
});

test("a failed step never passes, and the cluster is still compared", () => {
  const { status, result } = guard(["--", "false"]);
  assert.deepEqual([status, result.lostOffsets], [1, []]);
  assert.match(result.answer.conclusion, /^Failed/);
  assert.notEqual(result.gate?.status, "passed");
});

test("a refused login ends it before the step, and leaves nothing", () => {
  const { status, stderr, cwd } = guard(["--", "touch", "ran"], withFault("denied"));
  assert.match(stderr, /Authentication failed/);
  assert.deepEqual([status, readdirSync(cwd)], [2, ["denied"]]);
});

test("the step does not start while a kaas pod is not Ready", () => {
  const cwd = folder();
  const PODS = "prod-kaas-0,a/0,True, prod-kaas-1,b/0,False, prod-kaas-2,c/0,True,";
  const args = ["guard", "--release", "prod", "--format", "json", "--timeout", "3s", "--", "touch", "ran"];
  const { status, stdout } = cli(1, args, { cwd, env: { ...env, PODS, KAAS_DATA_DIR: timedVolume() } });
  const { stepRan, answer } = JSON.parse(stdout);
  assert.match(answer.harms[0].facts.join(), /kaas-1 has no Ready pod/);
  assert.deepEqual([status, stepRan, existsSync(join(cwd, "ran"))], [1, false, false]);
});

test("it says before the step that the copies depend on one broker", () => {
  const said = (...args) => guard([...args, "--", "sh", "-c", "kill $PPID"]).stderr;
  const two = ["--bootstrap-server", "127.0.0.1:9,127.0.0.2:9"];
  assert.match(said(), /at the only bootstrap address.*kill/s);
  assert.match(said(...two, "--exec", "env"), /broker that --exec/);
  assert.doesNotMatch(said(...two), /bootstrap address/);
});

test("a step that does not exist is refused before the first snapshot", () => {
  const { status, stderr } = guard(["--", "no-such-step"]);
  assert.equal(status, 2);
  assert.match(stderr, /^[^\n]*no-such-step cannot be started: it was not found on PATH\n$/);
});

test("a step that cannot be started ends it with 2, and it says where the whole copies are", () => {
  const { status, stdout, stderr, cwd } = guard(["--", "./"]);
  assert.match(stderr, /cannot be started: EACCES/);
  assert.deepEqual([status, stdout], [2, ""]);
  const [, directory] = /did not run. The snapshots are in (\S+)/.exec(stderr);
  assert.match(readdirSync(join(cwd, directory)).join(" "), /^(\d+-before\.tar\.gz ?){2,}$/);
});

const OUTLAST_GUARD = "while kill -0 $PPID 2>&-; do sleep 0.05; done";
for (const [failure, script, cause, variables] of [
  ["SIGINT after the step", "touch interrupt", /interrupted/],
  ["SIGTERM during the step", `kill -TERM $PPID; ${OUTLAST_GUARD}`, /interrupted.*runs as process \d+/s],
  ["a step that hangs", OUTLAST_GUARD, /timed out.*runs as process \d+/s, { LONG_STEP: "1" }],
]) {
  test(`${failure} gives an answer with the command that checks the step`, () => {
    const run = guard(["--timeout", "30s", "--", "sh", "-c", script], folder(), variables);
    assertUnchecked(run);
    assert.match(run.result.answer.conclusion + run.stderr, cause);
  });
}

test("Ctrl+C reaches the step too, and the answer says that it may have stopped halfway", async () => {
  const cwd = folder();
  // A terminal signals the whole process group. Here, guard leads a new one.
  const step = ["bash", "-c", "kill -INT -- -$PPID; touch survived"];
  const child = spawn(process.execPath, [EXECUTABLE, ...GUARD, "--", ...step], { cwd, env, detached: true });
  const [result, stderr, [status]] = await Promise.all([json(child.stdout), text(child.stderr), once(child, "close")]);
  assertUnchecked({ status, result, stderr, cwd });
  assert.match(stepText(result.answer.steps[0]), /halfway/);
  assert.ok(!existsSync(join(cwd, "survived")));
});

test("a directory that takes no more copies gives an answer with the command that checks the step", () => {
  // Permissions would not stop root.
  const run = guard(["-o", "kept", "--", "sh", "-c", "mv kept moved; touch kept"]);
  rmSync(join(run.cwd, "kept"));
  renameSync(join(run.cwd, "moved"), join(run.cwd, "kept"));
  assertUnchecked(run);
  assert.match(run.result.answer.conclusion, /cannot be written/);
});

test("a restore that cannot be written beside the copies goes to the temporary directory", () => {
  const run = guard(["--", "sh", "-c", "touch lost; cd guard-*; touch restore"], folder(), { TMPDIR: folder() });
  assert.deepEqual([run.status, offsetsToRestore(run)], [1, "orders,0,1050\norders,1,1050\n"]);
});

test("a step without the separator is refused, because it would lose its options", () => {
  const { status, stderr, cwd } = guard(["touch", "--all", "ran"]);
  assert.match(stderr, /after --/);
  assert.deepEqual([status, readdirSync(cwd)], [2, []]);
});
