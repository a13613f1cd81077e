// Apache Kafka's admin tables in the library and on the command line.
import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { test } from "node:test";

import {
  analyze,
  analyzeVolume,
  assign,
  diagnose,
  diff,
  explain,
  groupFromTables,
  plan,
  readVolume,
} from "kaas-orrery";
import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = join(tests, "cases/kafka-tables");
const text = (path) => readFileSync(join(cwd, path), "utf8");
const run = (exit, line, input) => cli(exit, line.split(" "), { cwd, input });
const json = (line, input) => JSON.parse(run(0, `${line} --format json`, input).stdout);
const TOPIC = "healthy/offsets-topic.txt";

test("either table gives the coordinators that the brokers named", () => {
  for (const path of [TOPIC, "healthy/state.txt"]) {
    for (const [group, broker] of Object.entries(JSON.parse(text("healthy/coordinators.json")))) {
      assert.equal(explain(group, text(path)).coordinator, broker, `${path} ${group}`);
    }
    assert.deepEqual(json(`explain birch --volume ${path}`), explain("birch", text(path), { flavor: "kafka" }));
  }
});

test("explain names its system, and for Kafka no broker without a table", () => {
  const answer = json("explain fraud-score --flavor kafka");
  assert.deepEqual([answer.system, answer.partition, answer.coordinator], ["kafka", 9, null]);
  assert.match(
    run(0, "explain fraud-score --flavor kafka").stdout.trimEnd(),
    /--describe --topic __consumer_offsets \| grep -w "Partition: 9"$/,
  );
  assert.equal(explain("fraud-score", null, { flavor: "kafka", partitions: 5 }).partition, 4);
  assert.match(
    run(0, "explain fraud-score --brokers 0,1,2").stdout,
    /^In kaas.*\n.*wrong for Apache Kafka.*--flavor kafka/,
  );
  assert.match(
    run(0, "explain alarm-feed --volume faults/offline.txt --lang zh").stdout,
    /^"alarm-feed" 没有协调器.*26/,
  );
});

test("a folder, several files and one paste describe the same cluster", async () => {
  const paths = ["offsets-topic", "list-state-type", "describe", "state"].map((name) => `healthy/${name}.txt`);
  const copy = folder();
  cpSync(join(cwd, "healthy"), copy, { recursive: true });
  writeFileSync(join(copy, "state.txt"), `\ufeff${text("healthy/state.txt").replaceAll("\n", "\r\n")}`, "utf16le");
  writeFileSync(join(copy, "hosts.txt"), "one\ntwo\nthree\n");
  const { verdict, groups } = analyze(await readVolume(copy), { flavor: "kafka" });
  assert.deepEqual((await analyzeVolume(copy)).verdict, verdict);
  assert.deepEqual([verdict.status, groups.length], ["healthy", 12]);
  assert.deepEqual(json(`analyze ${paths.join(" ")}`).groups, groups);
  assert.deepEqual(json("analyze -", paths.map(text).join("")).groups, groups);
  assert.deepEqual(json("plan healthy --restart all"), plan(await readVolume(copy), { restart: "all" }));
});

test("gates fail on findings and do not pass for lack of data", () => {
  const cases = {
    "analyze healthy --require-healthy": 0,
    "analyze faults/two-down.txt": 1,
    "analyze faults/idle.txt --fail-on warning": 1,
    "analyze healthy/list.txt": 0,
    "analyze healthy/state.txt --fail-on error": 2,
    [`analyze ${TOPIC} --fail-on warning`]: 2,
    "plan healthy --restart all --batch 2 --fail-on unserved>0": 1,
    [`plan ${TOPIC} --restart all --fail-on moved>99`]: 2,
    "plan healthy/state.txt --restart all": 2,
    [`explain g --flavor kaas --volume ${TOPIC}`]: 2,
  };
  assert.deepEqual(Object.fromEntries(Object.keys(cases).map((line) => [line, run([0, 1, 2], line).status])), cases);
});

test("an absent group and an outage are not reported as normal", () => {
  assert.match(run(0, "explain atals healthy").stdout, /^The tables have no group "atals";.*Did you mean "atlas"/s);
  assert.match(
    run(1, "plan healthy --down 1,2 --all").stdout,
    /cannot commit +unconsumed.*Broker 2 stops +4 +0 +12 +unknown/s,
  );
});

test("a cut table is read as far as it goes, and passes no gate", () => {
  const cut = text(TOPIC).split("\n").slice(0, 20).join("\n");
  const { verdict, gate } = analyze(cut);
  assert.deepEqual([verdict.status, gate.status, gate.exitCode], ["incomplete", "unknown", 2]);
  const { status, stdout } = run(2, "analyze -", cut);
  assert.equal(status, 2);
  assert.match(stdout, /-, line 20: .*19 of 50 partitions/);
  assert.throws(() => plan(cut, { restart: "all" }), { code: "tables-missing-partitions" });
  assert.throws(() => analyze(cut.slice(0, cut.indexOf("\n"))), { code: "tables-missing-partitions", line: 1 });
});

const HEADER = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID";
const described = (committed, end) => `${HEADER}\nbilling orders 0 ${committed} ${end} ${end - committed} c-1 /h c\n`;

test("a member without commits is healthy only while its partitions cannot hide a large lag", () => {
  const tables = (end) =>
    ["offsets-topic", "list-state-type", "describe", "members", "state"]
      .map((name) => text(`healthy/${name}.txt`))
      .join("")
      .replace(/(?<=^cedar .* - +)10\b/gm, end);
  const results = ["10", "40"].map((end) => analyze(tables(end), { requireHealthy: true }));
  assert.deepEqual(
    results.map(({ verdict, gate }) => [verdict.status, gate.exitCode]),
    [
      ["healthy", 0],
      ["inconclusive", 2],
    ],
  );
  assert.equal(analyze(tables("40"), { requireHealthy: true, ignore: "group=cedar,code=lag" }).gate.exitCode, 0);
});

test("the library decides as the command does", async () => {
  const volume = join(tests, "snapshots/messy.tar");
  const cases = [
    ["healthy", "--require-healthy", { requireHealthy: true }, 0],
    ["healthy", "--fail-on warning,lag>99", { failOn: ["warning", "lag>99"] }, 0],
    ["healthy", "--fail-on warning --fail-on lag>6", { failOn: new Set(["warning", "lag>6"]) }, 1],
    ["healthy/state.txt", "--fail-on lag>0", { failOn: "lag>0" }, 2],
    ["faults/two-down.txt", "--fail-on none", { failOn: "none" }, 0],
    [volume, "--all", {}, 1],
  ];
  for (const [path, flags, options, exitCode] of cases) {
    const { status, stdout } = cli([0, 1, 2], ["analyze", path, ...flags.split(" "), "--format", "json"], { cwd });
    const { gate } = analyze(await readVolume(resolve(cwd, path)), options);
    assert.deepEqual([status, gate.exitCode, JSON.parse(stdout).gate], [exitCode, exitCode, gate], flags);
    assert.deepEqual((await analyzeVolume(resolve(cwd, path), options)).gate, gate);
  }
  assert.match(cli(0, ["analyze", "healthy", "--fail-on", "lag>99"], { cwd }).stdout, /^Passed: .* 99 records/);
  await assert.rejects(analyzeVolume(volume, { failOn: "lag>1" }), { code: "gate-lag-in-volume" });
  assert.throws(() => analyze(described(0, 1), { failOn: "lag" }), { code: "gate-invalid" });
});

test("diff compares the lag in two tables", () => {
  const [before, after] = [described(0, 9000), described(4000, 10_000)];
  const directory = folder();
  writeFileSync(join(directory, "before.json"), before);
  const command = (exit, ...flags) =>
    cli(exit, ["diff", join(directory, "before.json"), "-", ...flags], { input: after });
  const result = diff(before, after, { intervalMs: 90_000 });
  assert.deepEqual(
    [result.system, result.groups[0].trend, result.groups[0].secondsLeft],
    ["kafka", "catching-up", 180],
  );
  assert.deepEqual(JSON.parse(command(2, "--interval", "1.5m", "--format", "json").stdout), result);
  assert.match(
    command(0, "--interval", "90s", "--fail-on", "none").stdout,
    /^Group "billing" is catching up\n.*gone in about 3 min/s,
  );
  assert.doesNotMatch(command(2, "--redact").stdout, /billing|orders|before\.json/);
  assert.equal(command(2, "--interval", "90").status, 2);
  assert.throws(() => diff([], after), { code: "diff-mixed" });
});

test("diff fails on a stalled group unless it only reports, and passes only what it has compared", () => {
  const before = described(0, 9000);
  const path = join(folder(), "before.json");
  writeFileSync(path, before);
  for (const [after, status] of [
    [described(4000, 10_000), 0],
    [described(0, 10_000), 1],
    [described(4000, 10_000).replaceAll("billing", "audit"), 2],
  ]) {
    const command = (exit, ...flags) => cli(exit, ["diff", path, "-", ...flags], { input: after }).status;
    assert.deepEqual([command(0, "--fail-on", "none"), command([0, 1, 2], "--fail-on", "stalled")], [0, status]);
    assert.equal(diff(before, after, { failOn: "stalled" }).gate.exitCode, status);
  }
  const lagging = `${described(0, 5)}billing orders 1 0 12000 12000 c-1 /h c\n`;
  assert.equal(diff(lagging, described(10, 10)).groups[0].trend, "unknown");
  const gates = (first, row) =>
    [60_000, 600_000].map(
      (intervalMs) =>
        diff(lagging.replace("0 0 5 5", first), lagging.replace("0 0 5 5", row), { intervalMs, failOn: "stalled" }).gate
          .exitCode,
    );
  assert.deepEqual(gates("0 0 5 5", "0 5 5 0"), [1, 1]);
  // A partition may wait while its member works off a backlog in another.
  assert.deepEqual(gates("0 0 9000 9000", "0 4000 9000 5000"), [0, 1]);
  assert.throws(() => diff(before, before, { failOn: "lag>1" }), { code: "gate-trend-invalid" });
});

test("a path in place of content names the function that reads it", () => {
  const calls = [
    () => analyze("/data"),
    () => analyze("cluster.txt", { flavor: "kafka" }),
    () => analyze(["a.txt", "b.txt"]),
    () => explain("g", "C:\\kaas data\\copy"),
    () => diff("before", "after"),
    () => plan(new URL("file:///data"), { restart: "all" }),
    () => groupFromTables("./tables"),
  ];
  for (const call of calls) assert.throws(call, { code: "argument-path", message: /readVolume\(\)/ });
  assert.throws(() => diagnose("logs/app.log"), { code: "argument-path", message: /diagnoseFiles\(\)/ });
});

test("a list is an array, any other iterable or one string", async () => {
  const files = await readVolume(join(cwd, "healthy"));
  const expected = plan(files, [{ restart: ["1"] }, { down: "2" }, { down: "3" }], { failOn: ["moved>1"] });
  assert.deepEqual(plan(files, [{ restart: "1" }, { down: ["2", "3"] }], { failOn: "moved>1" }), expected);
  assert.deepEqual(
    plan(files, [{ restart: new Set("1") }, { down: new Set("23") }], { failOn: new Set(["moved>1"]) }),
    expected,
  );
});

test("explain uses every input, or says which it ignores", () => {
  const volume = join(tests, "snapshots/healthy.tar");
  assert.equal(json(`explain atlas ${TOPIC} --volume healthy/state.txt`).group.state, "Stable");
  for (const [first, last] of [
    [volume, TOPIC],
    [TOPIC, volume],
    [join(tests, "snapshots/messy.tar"), volume],
  ]) {
    const { stderr } = cli(0, ["explain", "atlas", "--volume", first, "--volume", last], { cwd });
    assert.ok(stderr.startsWith(`${first} was not used`), stderr);
  }
  assert.match(
    run(0, `explain atlas ${TOPIC} --partitions 7`).stdout,
    /partitions was ignored, because the tables show 50/,
  );
  for (const id of ["team/app", "a".repeat(247)]) {
    assert.match(cli(0, ["explain", id, volume]).stdout, /confirmed but not stored/);
    assert.match(cli(0, ["explain", id, "--brokers", "3"]).stdout, /confirmed but not stored/);
  }
});

test("explain and assign redact", async () => {
  for (const format of ["text", "json"]) {
    for (const line of [
      "explain atlas healthy",
      "explain atals healthy",
      "assign healthy --group atlas",
      "assign healthy --group atlas --assignor range,sticky",
    ]) {
      const { status, stdout, stderr } = run(0, `${line} --redact --format ${format}`);
      assert.equal(status, 0, stderr);
      assert.doesNotMatch(stdout + stderr, /atlas|atals|events|worker|healthy|93144203/, line);
    }
  }
  assert.equal(json("explain atlas healthy --redact").coordinator, json("explain atlas healthy").coordinator);
  const files = await readVolume(join(tests, "snapshots/messy.tar"));
  const [plain, redacted] = [false, true].map((redact) => analyze(files, { redact }).groups);
  for (const [index, { groupId }] of plain.entries()) {
    const explanation = explain(groupId, files, { redact: true });
    assert.deepEqual(
      [explanation.groupId, explanation.coordinator, explanation.hash],
      [redacted[index].groupId, redacted[index].coordinator, null],
    );
    assert.doesNotMatch(JSON.stringify(explanation), new RegExp(`kaas-\\d|${explain(groupId, files).hash}`));
  }
});

test("a scenario that one command writes runs under any name", () => {
  const path = join(folder(), "d.json");
  writeFileSync(path, cli(0, ["deploy", "--consumers", "2", "--scenario", "eager"]).stdout);
  assert.deepEqual(
    ["run", "twin"].map((command) => cli(0, [command, path]).stderr),
    ["", ""],
  );
});

test("assign reproduces the assignments in the tables", () => {
  assert.deepEqual(
    assign("range", text("faults/idle.txt")).members.map(({ count }) => count),
    [1, 0, 0],
  );
  for (const id of ["atlas", "birch", "cedar"]) {
    const { group, assignor } = groupFromTables(text("healthy/members.txt") + text("healthy/state.txt"), id);
    assert.deepEqual(
      assign(assignor, group).partitions.map(({ from, to }) => from === to),
      Array(6).fill(true),
      id,
    );
  }
  assert.equal(json("assign healthy --group birch").rounds[0].assignor, "uniform");
  assert.match(run(2, "assign healthy").stderr, /atlas, birch, cedar\. Select one with --group/);
});

test("redacted results keep the coordinators and contain no name", async () => {
  const files = [...(await readVolume(join(cwd, "healthy"))), { path: "idle.txt", text: text("faults/idle.txt") }];
  const report = analyze(files, { redact: true });
  assert.deepEqual(report.brokers, analyze(files).brokers);
  const output = JSON.stringify([report, plan(files, { down: "1" }, { redact: true })]);
  assert.doesNotMatch(output, /atlas|nightly|订单|events|worker|consumer-1|127\.0|\.txt/);
});

test("with --partitions, the text of explain has the findings of its JSON", () => {
  const rows = text("faults/offline.txt")
    .split("\n")
    .filter((line) => line.includes("Leader: none"));
  const line = "explain b --volume - --partitions 3"; // "b" hashes to partition 2
  const codes = json(line, `${rows[0]}\n`).findings.map(({ code }) => code);
  assert.ok(codes.includes("offsets-partition-offline"));
  for (const code of codes) assert.ok(run(0, line, `${rows[0]}\n`).stdout.includes(code), code);
});
