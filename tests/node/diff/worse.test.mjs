// `diff --fail-on worse` and `--ignore`, on steps that were made from real recordings.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, cpSync, mkdirSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { analyze, diff, readVolume } from "kaas-orrery";
import { cli, folder, json, tests } from "../../support/node/project.mjs";

const cwd = folder();
execFileSync("tar", ["-xzf", join(tests, "cases/rollouts/pairs.tar.gz")], { cwd });
const PAIRS = json("cases/rollouts/pairs.json");
const run = (exit, ...args) => cli(exit, args, { cwd });
const paths = (name) => {
  const { before, after } = PAIRS.find((pair) => pair.name === name);
  return [before, after].map((copy) => join(cwd, name, copy));
};
const gate = (exit, name, ...args) => run(exit, "diff", ...paths(name), "--fail-on=worse", ...args);

/** The options that a stop prints, as a shell would pass them. */
function printed(stdout) {
  const [options] = stdout.match(/--ignore .*/);
  return execFileSync("bash", ["-c", `printf '%s\\0' ${options}`], { encoding: "utf8" })
    .split("\0")
    .slice(0, -1);
}

/** Their files show a restart of kaas-1 while its groups committed, and cannot show that those kept their offsets. */
const UNDER_RUNNING_GROUPS = ["ok-kaas-clean", "ok-kaas-leftovers"];

test("a restart that only the files show is not cleared, as with a manifest", async () => {
  for (const name of UNDER_RUNNING_GROUPS) {
    const { gate: result, problems } = diff(...(await Promise.all(paths(name).map((path) => readVolume(path)))));
    const entries = problems.filter(({ status }) => status !== "known").flatMap(({ ignore }) => ignore);
    const expected = ["billing", "search"].map((id) => `group=${id},code=offsets-at-risk`);
    assert.deepEqual([result.exitCode, entries], [2, expected]);
  }
});

for (const { name, harmful, hidden, deliberate, what, now } of PAIRS) {
  test(`${name}: ${what}`, async () => {
    const ignore = UNDER_RUNNING_GROUPS.includes(name) ? ["code=offsets-at-risk"] : [];
    const args = [...(now ? ["--now", now] : []), ...ignore.flatMap((entry) => ["--ignore", entry])];
    const { status, stdout } = gate([0, 1], name, ...args);
    assert.equal(status, (harmful && !hidden) || deliberate ? 1 : 0, stdout);
    assert.match(
      stdout,
      status === 0
        ? /^Passed: (nothing got worse|only routine changes|\d changes? to review)(, apart from what is ignored)?\n/
        : /^Failed: /,
    );
    const [before, after] = await Promise.all(paths(name).map((path) => readVolume(path)));
    assert.equal(diff(before, after, { failOn: "worse", now, ignore }).gate.exitCode, status);
    if (status === 0) return;
    const accepted = gate(0, name, ...args, ...printed(gate(status, name, ...args, "--all").stdout));
    assert.equal(accepted.status, 0, accepted.stdout);
    assert.match(accepted.stdout, /^Passed: [\w ]+, apart from what is ignored.*Ignored: /s);
  });
}

test("an old problem is listed once, and hides no new one of its kind", () => {
  assert.equal(gate(0, "ok-abandoned").stdout.match(/mailer-v1/g).length, 1);
  const [, degraded] = paths("harm-broker-not-back");
  const { stdout } = run(0, "diff", degraded, `${degraded}/`, "--fail-on=worse", "--interval=2m");
  assert.match(stdout, /^Passed.*offsets-under-replicated \(3\)/s);
  const tables = ["groups", "list", "state", "topic"].map((name) =>
    readFileSync(join(degraded, `${name}.txt`), "utf8"),
  );
  const graver = tables.join("").replace(/(Leader: 1\tReplicas: \S+\tIsr: )\S+/, "$11");
  const { gate: result, problems } = diff(tables.join(""), graver, { failOn: "worse" });
  assert.equal(result.status, "failed");
  assert.ok(problems[0].ignore.includes("broker=2,code=offsets-below-min-isr"), problems[0].ignore.join());
});

test("a partition that goes offline or loses records stops the gate, and a quiet leftover does not", () => {
  const table = (minute, rows) =>
    `2027-02-11T09:0${minute}:00Z\nGROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n${rows
      .map((row, index) => `g t ${index} ${row}\n`)
      .join("")}`;
  const codes = (before, after) =>
    diff(table(0, before), table(2, after), { failOn: "worse", ignore: "code=brokers-unknown" })
      .problems.filter(({ status }) => status !== "known")
      .map(({ code }) => code);
  assert.deepEqual(codes(["500 510 10 a /h c"], ["500 - - a /h c"]), ["partition-offline"]);
  assert.deepEqual(codes(["800 1000 200 a /h c"], ["850 900 50 a /h c"]), ["log-truncated"]);
  assert.deepEqual(codes(["0 50000 50000 a /h c"], ["200 62000 61800 a /h c"]), ["progress-unknown"]);
  assert.deepEqual(codes(["0 50000 50000 a /h c"], ["0 62000 62000 a /h c"]), ["progress-unknown"]);
  assert.deepEqual(codes(["- 5000 - a /h c"], ["- 100 - a /h c"]), ["log-truncated"]);
  assert.deepEqual(codes(["5 5 0 a /h c", "- 0 - a /h c"], ["5 5 0 - - -", "- 900 - - - -"]), ["consumption-stopped"]);
  const fresh = (end) => `- ${end} - a /h c`;
  const withOtherTopic = (minute, end) => `${table(minute, [fresh(end)])}g u 0 5 5 0 a /h c\n`;
  const options = { failOn: "worse", ignore: "code=brokers-unknown" };
  assert.equal(diff(withOtherTopic(0, 0), withOtherTopic(2, 900), options).gate.exitCode, 2);
  assert.match(
    diff(table(0, [fresh(0)]), table(2, [fresh(900)]), options).answer.conclusion,
    /^Passed: 1 change to review/,
  );
  const quiet = Array(12).fill("0 50 50 - - -");
  assert.deepEqual(codes(quiet, quiet.with(0, "0 51 51 - - -")), []);
  assert.deepEqual(codes(["5 5 0 a /h c"], ["9 9 0 - - -"]), []);
});

test("an idle kaas cluster is not called frozen, and the answer says what it cannot see", () => {
  const [volume] = paths("ok-kaas-clean");
  copyFileSync(volume, join(cwd, "later.tar.gz"));
  const at = (exit, time) =>
    run(exit, "diff", volume, "later.tar.gz", "--fail-on=worse", `--now=2026-12-25T${time}:00Z`).stdout;
  assert.match(at(1, "00:35"), /^Failed: .* may be frozen/);
  assert.match(at(0, "06:00"), /^Passed.*Not checked: whether brokers are frozen/s);
});

test("an exempt topic hides no idle member, and takes a group with no other topic with it", () => {
  const header = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n";
  const state = "\nGROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS\ng h:1 (1) range Stable 5\n";
  const { findings } = analyze(`${header}g t 0 9 9 0 a /h c\ng u 0 9 9 0 b /h c\n${state}`, { ignore: "topic=u" });
  assert.match(findings.find(({ code }) => code === "idle-members").message, /3 of/);
  const [first, stopped] = [`${header}a t 0 9 9 0 - - -\n`, "\nConsumer group 'g' has no active members.\n"];
  const copies = [`${first}${stopped}\n${header}g u 0 9 9 0 - - -\n`, first + stopped];
  assert.equal(diff(...copies, { failOn: "lost", ignore: "topic=u" }).gate.exitCode, 0);
});

test("a volume that has lost its newest offsets file is not taken for the older one", () => {
  const [before, after] = ["1", "2"].map((name) => join(cwd, `newest-${name}`));
  for (const copy of [before, after]) {
    mkdirSync(copy);
    execFileSync("tar", ["-xzf", paths("ok-kaas-clean")[0]], { cwd: copy });
  }
  const file = readdirSync(before, { recursive: true }).find((name) => name.endsWith("offsets/billing.json"));
  utimesSync(join(before, file), new Date("2026-12-25T00:30:00Z"), new Date("2026-12-25T00:30:00Z"));
  rmSync(join(after, file));
  assert.match(run(1, "diff", before, after, "--fail-on=worse").stdout, /^Failed: Group "billing" has lost/);
});

test("the same copy twice does not pass", () => {
  const [tables, volume] = ["ok-clean", "ok-kaas-clean"].map((name) => paths(name)[0]);
  assert.match(run(2, "diff", tables, `${tables}/`, "--fail-on=worse").stdout, /^Cannot tell.*same time/s);
  assert.equal(run(2, "diff", volume, volume, "--fail-on=worse").status, 2);
});

test("a stopped group without rows has lost its offsets if rows of a later group follow", () => {
  const rows = (id) =>
    `\nGROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n${id} t 0 9 9 0 - - -\n`;
  const stopped = (id) => `\nConsumer group '${id}' has no active members.\n`;
  const before = stopped("a") + rows("a") + stopped("b") + rows("b");
  const status = (after) => diff(before, after, { failOn: "lost" }).gate.exitCode;
  assert.equal(status(stopped("a") + stopped("b") + rows("b")), 1);
  assert.equal(status(stopped("a") + rows("a") + stopped("b")), 2);
});

test("an entry exempts only what it names, and one that matches nothing is reported", () => {
  for (const [entry, status] of [
    ["group=shop", 0],
    ["topic=pay*", 0],
    ["code=consumption-*", 0],
    ["group=sho", 1],
    ["topic=views", 1],
    ["group=even,topic=payments", 1],
  ]) {
    assert.equal(gate([0, 1], "harm-small-topic-stalled", "--ignore", entry).status, status, entry);
  }
  assert.match(gate(0, "ok-clean", "--ignore=group=evne").stdout, /matched nothing: group=evne/);
  assert.doesNotMatch(gate(0, "ok-clean", "--ignore=group=even").stdout, /matched nothing/);
});

test("a list is read as people save it, and a bad line is named", () => {
  writeFileSync(
    join(cwd, "known.txt"),
    Buffer.from("\ufeff# retired\r\n\r\n  --ignore group=even  # until May\r\n", "utf16le"),
  );
  assert.equal(gate(0, "harm-lost", "--ignore-file=known.txt").status, 0);
  writeFileSync(join(cwd, "bad.txt"), "group=even\neven\n");
  const { status, stderr } = gate(2, "harm-lost", "--ignore-file=bad.txt");
  assert.equal(status, 2);
  assert.match(stderr, /^bad\.txt: line 2: "even" is not an entry/);
});

test("any group id can be accepted with the printed option", () => {
  const tables = (id, offset) =>
    `GROUP\tTOPIC\tPARTITION\tCURRENT-OFFSET\tLOG-END-OFFSET\tLAG\n${id}\tt\t0\t${offset}\t9\t${9 - offset}\nzz\tt\t0\t9\t9\t0\n`;
  for (const id of ["a,topic=b", "a*", "a #1", "$(x) 'y'", "订单\\"]) {
    writeFileSync(join(cwd, "1.txt"), tables(id, 9));
    writeFileSync(join(cwd, "2.txt"), tables(id, 1));
    const check = (exit, ...args) => run(exit, "diff", "1.txt", "2.txt", "--fail-on=reset", ...args);
    assert.deepEqual([check(1).status, check(0, ...printed(check(1, "--all").stdout)).status], [1, 0], id);
  }
});

test("analyze and plan print and take the same entries", async () => {
  const [, abandoned] = paths("ok-abandoned");
  const [, leftovers] = paths("ok-kaas-leftovers");
  for (const args of [
    ["analyze", abandoned, "--require-healthy", "--fail-on=lag>5000"],
    ["analyze", leftovers, "--fail-on=warning"],
    ["plan", join(tests, "cases/gates/hidden-error.tar.gz"), "--restart=kaas-0"],
  ]) {
    const stopped = run(1, ...args, "--all");
    assert.equal(stopped.status, 1, stopped.stdout);
    const moves = args[0] === "plan" ? ["--ignore=code=offsets-at-risk"] : [];
    run(0, ...args, ...printed(stopped.stdout), ...moves);
  }
  const { ignored, totals } = analyze(await readVolume(leftovers), {
    ignore: "group=console-*,code=offsets-without-fence",
  });
  assert.deepEqual([ignored[0].matches.length, totals.warnings], [5, 0]);
});

test("a redacted gate names nothing, and takes no entries", () => {
  for (const name of ["harm-kaas-frozen", "harm-kaas-dead", "harm-stalled", "harm-lost"]) {
    for (const format of ["text", "json"]) {
      const { status, stdout, stderr } = gate(1, name, "--redact", "--all", `--format=${format}`);
      assert.equal(status, 1);
      assert.doesNotMatch(stdout + stderr, /kaas-\d|billing|search|\beven\b|--ignore/);
    }
  }
  assert.match(gate(2, "ok-clean", "--redact", "--ignore=group=even").stderr, /show real names/);
});

test("a control character at the end of a row is no cell", () => {
  const rows = readFileSync(join(paths("ok-clean")[0], "groups.txt"), "utf8");
  const cut = (end) => analyze(rows.replace(/(?<=\/10\.0\.0\.7 +)\S+/, end)).lag;
  assert.deepEqual(cut("\x1a"), cut(""));
});

test("a file with only a time and kubectl's error counts as a failed command", () => {
  const [before, after] = paths("ok-clean");
  const cut = join(cwd, "cut");
  cpSync(after, cut, { recursive: true });
  const error = "E1226 16:56:34.120331   4412 v2.go:167] read tcp 192.0.2.7:443: connection reset by peer";
  writeFileSync(join(cut, "groups.txt"), `Sat Dec 26 16:56:33 UTC 2026\n${error}\n`);
  assert.match(
    run(2, "diff", before, cut, "--fail-on=worse").stdout,
    /^Cannot tell.*groups\.txt, line 2: A command failed/s,
  );
});

test("the table of another tool is called that", () => {
  for (const [text, cause] of [
    ["TOPIC  PARTITION  NEWEST_OFFSET  CONSUMER_OFFSET  LAG\nt  0  9  5  4\n", /tool whose output is not read/],
    ["GROUP  TOPIC  PARTITION  START-OFFSET  LAG\ng  t  0  5  4\n", /share group/],
  ]) {
    writeFileSync(join(cwd, "other.txt"), text);
    assert.match(run(2, "analyze", "other.txt").stderr, cause);
  }
});
