// What exit codes and verdicts claim about recorded volumes, and what they leave open.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, diff, plan, readVolume } from "kaas-orrery";
import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = folder();
const run = (exit, ...args) => cli(exit, args, { cwd });
const restart = (exit, path, ...args) => run(exit, "plan", path, "--restart=all", ...args);
const archive = (name) => join(tests, "cases/kaas-runs", `${name}.tar.gz`);
const FROZEN = archive("broker-frozen/volume");
const HEALTHY = archive("rolling-restart-pod-replaced/volume");
const INCONCLUSIVE = archive("rolling-restart-pod-replaced/snapshots/1-kaas-2-down");
const DEGRADED = archive("rolling-restart-pod-replaced/snapshots/3-kaas-1-down");

function extract(source, name, option) {
  mkdirSync(join(cwd, name));
  execFileSync("tar", [option, "-xzf", source], { cwd: join(cwd, name) });
}
extract(FROZEN, "no-times", "-m");
extract(FROZEN, "no-offsets", "--exclude=*__consumer_offsets/*.json");
extract(archive("broker-killed/snapshots/0-no-entries"), "no-groups", "--exclude=*__consumer_offsets/*.json");

test("a limit on service does not pass if frozen brokers were not checked", () => {
  const { status, stdout } = restart(2, "no-times", "--fail-on=unserved>0", "--fail-on=moved>99", "--redact");
  assert.equal(status, 2);
  assert.match(stdout, /^Cannot tell: .*\n.*frozen broker.*Check that every broker responds/s);
  const down = (exit, path, limit) => run(exit, "plan", path, "--down=kaas-1", `--fail-on=${limit}`, "--fail-on=none");
  assert.deepEqual([down(2, "no-times", "unserved>0").status, down(0, "no-times", "moved>99").status], [2, 0]);
  assert.doesNotMatch(restart(1, HEALTHY, "--fail-on=unserved>0").stdout, /frozen/);
});

test("a limit names the frozen broker, unless names are redacted", () => {
  const { status, stdout } = restart(2, FROZEN, "--fail-on=unserved>0");
  assert.equal(status, 2);
  assert.match(stdout, /^Cannot tell: the limit on groups without a coordinator/);
  assert.equal(stdout.match(/^ {2}Check that these brokers respond: kaas-1/gm).length, 1);
  assert.equal(stdout.match(/\[broker-stopped-committing\]/g).length, 1);
  const redacted = restart(2, FROZEN, "--fail-on=unserved>0", "--redact");
  assert.doesNotMatch(redacted.stdout + redacted.stderr, /kaas-\d/);
});

test("no limit passes if no active group is on the volume", () => {
  writeFileSync(join(cwd, "typo"), "ordres\n");
  writeFileSync(join(cwd, "mixed"), "ordres\norders\n");
  const { status, stderr } = run(2, "plan", HEALTHY, "--restart=kaas-1", "--active=typo", "--fail-on=unowned>0");
  assert.equal(status, 2);
  assert.match(stderr, /None of the groups listed as active/);
  assert.equal(restart(0, HEALTHY, "--active=mixed", "--fail-on=moved>99,none").status, 0);
});

test("an empty offsets folder passes no limit, and is not healthy if groups are pinned", () => {
  for (const path of ["no-groups", "no-offsets"]) {
    const { status, stderr } = restart(2, path, "--fail-on=moved>99");
    assert.equal(status, 2);
    assert.match(stderr, /has no offsets files/);
  }
  assert.match(
    run(0, "analyze", "no-offsets").stdout,
    /^Check further\. No errors or warnings, but.*Not checked: offsets/s,
  );
  assert.equal(run(2, "analyze", "no-offsets", "--fail-on=error").status, 2);
});

test("--require-healthy tells a failure from missing data", () => {
  const status = (path) => run([0, 1, 2], "analyze", path, "--require-healthy").status;
  assert.deepEqual([HEALTHY, DEGRADED, FROZEN, INCONCLUSIVE, "no-times"].map(status), [0, 1, 1, 2, 2]);
});

test("the first line of a gated analysis says whether it has passed", () => {
  const labels = ["Passed", "Failed", "Cannot tell"];
  const tables = join(tests, "cases/kafka-tables");
  const inputs = [
    HEALTHY,
    DEGRADED,
    FROZEN,
    INCONCLUSIVE,
    "no-times",
    "no-offsets",
    `${tables}/catching-up/before.txt`,
  ];
  const seen = new Set();
  for (const path of inputs) {
    const limits = path.startsWith(tables) ? ["--fail-on=lag>100", "--fail-on=lag>99999"] : [];
    for (const flag of ["--require-healthy", "--fail-on=warning", "--fail-on=none", ...limits]) {
      const { status, stdout } = run([0, 1, 2], "analyze", path, flag);
      assert.ok(stdout.startsWith(`${labels[status]}: `), `${path} ${flag}: ${stdout}`);
      seen.add(status);
    }
  }
  assert.equal(seen.size, labels.length);
});

test("a pass names a problem below its severity", () => {
  const passed = run(0, "analyze", INCONCLUSIVE, "--fail-on=warning");
  assert.equal(passed.status, 0);
  assert.match(passed.stdout, /^Passed.*\[rollout-unfinished\]/s);
  assert.doesNotMatch(run(0, "analyze", HEALTHY, "--fail-on=warning").stdout, /\[[a-z-]+\]/);
  const failed = run(1, "analyze", HEALTHY, "--fail-on=info", "--format=md");
  assert.equal(failed.status, 1);
  assert.match(failed.stdout, /^# Failed: .*\n## Notes\n.*load-by-broker/s);
});

test("a missing broker is counted and has an action", () => {
  assert.match(
    run(0, "analyze", DEGRADED).stdout,
    /kaas-1\..* \[broker-not-back\]\n\nBring the brokers back\n.*\n.*\n.*kubectl describe pod.*\n {4}kubectl get pods/,
  );
  assert.match(run(0, "analyze", DEGRADED, "--all").stdout, /2 of 3 brokers alive/);
});

test("explain names lost transactional commits only if the volume has transactions", () => {
  const explain = (group, path) => run(0, "explain", group, "--volume", path).stdout;
  assert.match(explain("pay", archive("cluster-volume-8-slots/cluster-volume")), /sendOffsetsToTransaction/);
  assert.doesNotMatch(explain("orders", HEALTHY), /sendOffsetsToTransaction/);
});

test("diff says if the second volume is older", async () => {
  assert.match(run(2, "diff", HEALTHY, DEGRADED).stdout, /second volume is older/);
  assert.doesNotMatch(run(2, "diff", DEGRADED, HEALTHY).stdout, /older/);
  const [whole, earlier] = await Promise.all(
    [FROZEN, archive("broker-frozen/snapshots/0-before")].map((path) => readVolume(path)),
  );
  assert.equal(analyze(whole).generatedAt, analyze(earlier).generatedAt);
  assert.deepEqual(
    [diff(whole, earlier), diff(earlier, whole), diff(whole, whole)].map(({ reversed }) => reversed),
    [true, false, false],
  );
});

test("diff does not show a deleted group as moved", () => {
  const { stdout } = run(2, "diff", FROZEN, archive("other-clients/volume"), "--all");
  assert.match(stdout, /reason\n {2}search .*\n\nOnly in the first volume: 5\n {2}- billing/);
  const back = run(0, "diff", archive("other-clients/volume"), FROZEN, "--fail-on=none", "--all").stdout;
  assert.match(back, /reason\n {2}search .*\n\n/);
  assert.equal(stdout.match(/billing/g).length, 1);
});

test("redacted commands have placeholders instead of pseudonyms", () => {
  assert.match(
    run(0, "analyze", FROZEN, "--redact").stdout,
    /describe pod "\$\{RELEASE:\?\}-\$\{BROKER:\?\}".*not pod ordinals/s,
  );
});

test("messages claim no more than is known", () => {
  assert.doesNotMatch(run(0, "analyze", FROZEN, "--lang=zh").stdout, /都有协调器/);
  assert.match(run(0, "analyze", "--explain=broker-stopped-committing").stdout, /<BROKER> may be.*stand for values/s);
  writeFileSync(join(cwd, "cut.tgz"), readFileSync(FROZEN).subarray(0, 20));
  assert.match(run(2, "analyze", "cut.tgz").stderr, /cut off or damaged; save/);
});

test("--fail-on no-go passes only a plan that is a go, in command and library", async () => {
  const cases = [
    [HEALTHY, { restart: "kaas-1" }, 1],
    [HEALTHY, { down: "kaas-0,kaas-1,kaas-2" }, 1],
    [FROZEN, { restart: "kaas-0" }, 2],
  ];
  for (const [path, change, status] of cases) {
    const [[name, brokers]] = Object.entries(change);
    const flags = brokers.split(",").map((broker) => `--${name}=${broker}`);
    const result = run([1, 2], "plan", path, ...flags, "--fail-on=no-go");
    assert.equal(result.status, status, result.stdout + result.stderr);
    const steps = brokers.split(",").map((broker) => ({ [name]: broker }));
    assert.equal(plan(await readVolume(path), steps).gate.exitCode, status);
  }
});

test("an error does not hide that a command has failed, and a pass names skipped lines", () => {
  const both = ["faults/offline.txt", "damaged/killed-tool.txt"].map((name) => join(tests, "cases/kafka-tables", name));
  assert.match(run(1, "analyze", ...both).stdout, /killed-tool\.txt, line 5/);
  assert.match(
    run(0, "analyze", join(tests, "cases/statements/kcl-describe.txt"), "--fail-on=lag>1000").stdout,
    /line 10/,
  );
});

test("a harm of several kinds has a sentence for each", () => {
  const pair = ["before", "after"].map((name) => join(tests, `cases/evidence/edited/pair-6/${name}.tar.gz`));
  assert.match(run(2, "diff", ...pair).stdout, /may have skipped their first records/);
});
