// Lost offsets and the other harms that a rollout's gate must stop at, in the command and the library.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, analyzeVolume, diff, explain, plan, readVolume } from "kaas-orrery";
import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases/gates");
const run = (exit, line) => cli(exit, line.split(" "), { cwd });
const text = (name) => readFileSync(join(cwd, name), "utf8");
const [before, erased] = await Promise.all(["before", "erased"].map((name) => readVolume(join(cwd, `${name}.tar.gz`))));
const BILLING = "__consumer_offsets/billing.json";
const withBilling = (change) => before.flatMap((file) => (file.path.endsWith(BILLING) ? change(file) : file));
const HEADER = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n";
const table = (...rows) => HEADER + rows.map((row) => `${row} c-1 /h c\n`).join("");
const failOn = ["lost", "reset"];

test("diff lists lost offsets, and fails on them", () => {
  const result = diff(before, erased, { failOn, flavor: "kaas", paths: ["before.tar.gz", "erased.tar.gz"] });
  const lost = [1, 2].map((partition) => ({
    groupId: "billing",
    topic: "orders",
    partition,
    before: "3",
    after: null,
  }));
  assert.deepEqual([result.lostOffsets, result.resetOffsets, result.gate.exitCode], [lost, [], 1]);
  const line = "diff before.tar.gz erased.tar.gz";
  assert.deepEqual(JSON.parse(run(1, `${line} --fail-on lost,reset --format json`).stdout), result);
  const flags = ["", " --fail-on lost", " --fail-on reset", " --fail-on stalled", " --fail-on gone"];
  assert.deepEqual(
    flags.map((own) => run([1, 2], line + own).status),
    [1, 1, 2, 2, 2],
  );
  assert.equal(run(0, "diff before.tar.gz before.tar.gz --fail-on lost,reset").status, 0);
  assert.throws(() => diff(before, erased, { failOn: "slow" }), { code: "diff-fail-on-volume" });
  const redacted = run(1, `${line} --fail-on lost --redact`);
  assert.doesNotMatch(redacted.stdout + redacted.stderr, /billing|orders/);
  assert.match(run(0, `${line} --fail-on none --lang zh`).stdout, /^停止滚动变更。消费者组 "billing" 丢失了 2 个/);
});

test("offsets are compared exactly, and -1 is no offset", () => {
  const volume = (offset) => withBilling((file) => ({ ...file, text: `{"offsets":{"orders/0":${offset}}}` }));
  const [change] = diff(volume(2n ** 53n + 1n), volume(2n ** 53n)).resetOffsets;
  assert.deepEqual([change.before, change.after], ["9007199254740993", "9007199254740992"]);
  assert.equal(diff(volume(5), volume(-1)).lostOffsets.length, 1);
  assert.equal(diff(volume(-1), volume(0), { failOn }).gate.status, "passed");
});

test("offsets that a copy does not show are neither lost nor kept", () => {
  const unreadable = withBilling(({ path }) => ({ path, problem: "EIO" }));
  const unlisted = (file) => (/__consumer_offsets\/?$/.test(file.path) ? { ...file, problem: "EIO" } : file);
  for (const copy of [unreadable, withBilling(() => []).map(unlisted)]) {
    const { lostOffsets, groupsNotCompared, gate } = diff(before, copy, { failOn });
    assert.deepEqual([lostOffsets, groupsNotCompared, gate.exitCode], [[], ["billing"], 2]);
    assert.equal(diff(copy, before, { failOn }).gate.exitCode, 2);
    const unknown = analyze(copy).groups.filter(({ offsetsKnown }) => !offsetsKnown);
    assert.deepEqual(
      unknown.map(({ groupId }) => groupId),
      ["billing"],
    );
  }
  assert.equal(
    diff(
      before,
      withBilling(() => []),
      { failOn },
    ).lostOffsets.length,
    3,
  );
});

test("a file that kaas cannot load is a loss, unless it was so before", () => {
  const torn = withBilling((file) => ({ ...file, text: "{" }));
  const { lostOffsets, groupsNotCompared, gate } = diff(before, torn, { failOn });
  assert.deepEqual([lostOffsets.length, groupsNotCompared, gate.exitCode], [3, [], 1]);
  assert.deepEqual(diff(torn, torn).lostOffsets, []);
  assert.equal(diff(torn, before, { failOn }).gate.exitCode, 2);
  assert.equal(analyze(torn).groups.find(({ groupId }) => groupId === "billing").offsetsKnown, false);
});

test("tables show lost offsets as a dash, a missing row or a missing group", () => {
  const list = (...ids) => `$ kafka-consumer-groups --list\n${ids.join("\n")}\n\n$ kafka-consumer-groups --describe\n`;
  const earlier = table("a t 0 5 9 4", "a t 1 5 9 4", "b t 0 5 9 4");
  for (const [later, lost, exitCode] of [
    [table("a t 0 6 9 3", "a t 1 - 9 -", "b t 0 5 9 4"), ["a 1"], 1],
    [table("a t 0 6 9 3", "b t 0 5 9 4"), ["a 1"], 1],
    [list("a") + table("a t 0 6 9 3", "a t 1 6 9 3"), ["b 0"], 1],
    [table("a t 0 6 9 3", "a t 1 6 9 3"), [], 2],
    [`${table("b t 0 5 9 4", "a t 0 6 9 3")}Killed\n`, [], 2],
    [earlier, [], 0],
  ]) {
    const { lostOffsets, gate } = diff(earlier, later, { failOn: "lost" });
    const names = lostOffsets.map(({ groupId, partition }) => `${groupId} ${partition}`);
    assert.deepEqual([names, gate.exitCode], [lost, exitCode], later);
  }
});

test("the offsets of a table that an error has cut are not known", () => {
  const known = (text) => analyze(text).groups.map(({ offsetsKnown }) => offsetsKnown);
  const whole = table("a t 0 6 9 3", "b t 0 5 9 4");
  assert.deepEqual(known(whole), [true, true]);
  assert.deepEqual(known(`${whole}Killed\n`), [false, false]);
});

test("each condition of diff stops at its harm in tables", () => {
  const stopped = (row) => `${HEADER}${row} - - -\n`;
  const listing = (ids) => `$ kafka-consumer-groups --list\n${ids.join("\n")}\n\n$ kafka-consumer-groups --describe\n`;
  const sound = table("a t 0 1000 1000 0");
  for (const [earlier, later, condition, exitCode] of [
    [sound, table("a t 0 - 0 -"), "reset", 2],
    [sound, table("a t 0 5 - -"), "reset", 1],
    [sound, stopped("a t 0 2000 9000 7000"), "slow", 1],
    [stopped("a t 0 1000 1000 0"), stopped("a t 0 2000 2002 2"), "stalled", 0],
    // Its members have left, which needs action now.
    [sound, stopped("a t 0 2000 2002 2"), "stalled", 1],
    // The first table is cut before a group that is gone later.
    [listing(["a", "b"]) + sound, listing(["a"]) + sound, "lost", 2],
  ]) {
    assert.equal(diff(earlier, later, { failOn: condition }).gate.exitCode, exitCode, `${condition}: ${later}`);
  }
});

test("with conditions, the first line of diff is their result", () => {
  const first = (exit, flags) => run(exit, `diff members-gone-1.txt members-gone-2.txt ${flags}`).stdout.split("\n")[0];
  assert.match(first(0, "--fail-on lost --ignore code=consumption-stopped"), /^Passed/);
  assert.match(first(1, "--fail-on lost,stalled"), /^Failed: Group "billing" /);
  const volumes = (exit, condition) => run(exit, `diff before.tar.gz erased.tar.gz --fail-on ${condition}`);
  const failed = volumes(1, "lost");
  assert.match(failed.stdout, /^Failed: Group "billing" has lost 2 committed offsets\n/);
  assert.doesNotMatch(failed.stdout, /are gone/);
  assert.equal(failed.stderr, 'Committed offsets of "billing" are gone.\n');
  assert.match(volumes(2, "reset").stdout, /^Cannot tell: .*"billing".*\[offset-lost\]/s);
});

test("diff names the offsets that it cannot compare", () => {
  const torn = folder();
  execFileSync("tar", ["-xf", join(cwd, "before.tar.gz"), "-C", torn]);
  const path = readdirSync(torn, { recursive: true }).find((name) => name.endsWith(BILLING));
  const { atime, mtime } = statSync(join(torn, path));
  writeFileSync(join(torn, path), "{");
  utimesSync(join(torn, path), atime, mtime);
  assert.match(
    run(0, `diff ${torn} before.tar.gz --fail-on none`).stdout,
    /^.*\n.*\n {2}The offsets of "billing" could not be compared/,
  );
});

test("diff says in steps how to restore lost offsets", () => {
  const { stdout } = run(1, "diff before.tar.gz erased.tar.gz");
  assert.match(
    stdout,
    /\n {2}1\. Stop .*"billing".*\n {2}2\. .*\n.* diff before.tar.gz erased.tar.gz --restore (\S+)\n.*\n {2}3\. .*\n.*\n +bash \1\/restore.sh/,
  );
  assert.match(
    run(1, "diff before.tar.gz erased.tar.gz --redact").stdout,
    /diff "\$\{BEFORE:\?\}" "\$\{AFTER:\?\}" --restore/,
  );
});

test("a limit on lag accepts an uneven lag only far below it", () => {
  const rest = text("never-committed.txt").replace(/ - {15}900000 {10}- {4}/, " 895000          900000          5000 ");
  const tables = rest.replace(/ - {15}900000 {10}- /, " 900000          900000          0 ");
  const exitCode = (limit) => analyze(tables, { failOn: `lag>${limit}`, requireHealthy: true }).gate.exitCode;
  assert.deepEqual([exitCode(49_000), exitCode(50_000)], [1, 0]);
});

test("an offset beyond the end of the log is a finding, and no lag of 0", () => {
  const beyond = table("a t 0 9000 2000 -7000");
  const { findings, gate } = analyze(beyond, { failOn: "lag>1000" });
  assert.deepEqual([findings.map(({ code }) => code), gate.exitCode], [["offset-beyond-end"], 2]);
  assert.equal(diff(table("a t 0 5 9 4"), beyond).groups[0].trend, "unknown");
});

test("a group that commits without ever having members is not stalled", () => {
  const manual = (name) => text(name).replace(/consumer-billing.*/g, "- - -");
  const trend = (read) => diff(read("members-gone-1.txt"), read("members-gone-2.txt")).groups[0].trend;
  assert.deepEqual([trend(text), trend(manual)], ["stalled", "catching-up"]);
});

test("advice to start a broker names the file to repair first", async () => {
  const files = await readVolume(join(cwd, "hidden-error.tar.gz"));
  const advice = (options) => analyze(files, options).findings[0].advice;
  assert.match(advice(), /^Repair producer_ids\/kaas-1\.json before.*Start kaas-1/);
  assert.match(advice({ redact: true }), /^Repair producer_ids\/(broker-\d)\.json before.*Start \1/);
  assert.match(
    run(1, "analyze hidden-error.tar.gz --lang zh").stdout,
    /4\. .*producer_ids\/kaas-1\.json.*5\. 启动 kaas-1/s,
  );
  const damaged = files.map((file) => (file.path.endsWith(BILLING) ? { ...file, text: "{" } : file));
  assert.match(explain("search", damaged).findings[0].advice, /billing\.json.* before kaas-1 starts.*Start kaas-1/);
});

test("findings come worst first, and the command names the code of every error and warning", () => {
  const tables = "../kafka-tables/faults/idle.txt ../kafka-tables/faults/two-down.txt";
  for (const paths of ["../../snapshots/messy.tar", "hidden-error.tar.gz", tables]) {
    const { findings } = JSON.parse(run(1, `analyze ${paths} --format json`).stdout);
    const codes = [...new Set(findings.map(({ code }) => code))];
    const described = run(1, `analyze ${paths} --all`).stdout.match(
      /(?<=^(Error|Warning|Note): )[\w-]+|(?<=^ {2}Finding: )[\w-]+/gm,
    );
    assert.deepEqual([...new Set(described)], codes);
    const ranks = findings.map(({ severity }) => ["error", "warning", "info"].indexOf(severity));
    assert.deepEqual(ranks, ranks.toSorted());
    const { stdout } = run(1, `analyze ${paths}`);
    assert.deepEqual(
      findings.filter(({ severity, code }) => severity !== "info" && !stdout.includes(code)),
      [],
    );
  }
});

test("a plan's gate has the command's exit code", () => {
  for (const [limits, exitCode] of [
    [["moved>99", "none"], 0],
    [["moved>99", "moved>1", "none"], 1],
    [["moved>99"], 1],
  ]) {
    const { gate } = plan(before, { restart: "all" }, { failOn: limits });
    const { status } = run([0, 1], `plan before.tar.gz --restart all --fail-on ${limits}`);
    assert.deepEqual([gate.exitCode, status, gate.reasons.length], [exitCode, exitCode, exitCode]);
  }
  assert.equal(plan(before, { restart: "all" }, { failOn: "none" }).gate.exitCode, 0);
});

test("the groups of tables have their offsets", async () => {
  const path = join(tests, "cases/kafka-tables/healthy");
  const { groups } = await analyzeVolume(path);
  assert.deepEqual(groups.toJSON()[0].offsets, [{ topic: "events", partition: 0, offset: "3", metadata: null }]);
  // The reported script.
  const offsets = analyze(await readVolume(join(cwd, "never-committed.txt"))).groups.map((group) => group.offsets);
  assert.deepEqual(offsets, [[]]);
});
