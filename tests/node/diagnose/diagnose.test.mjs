// The library functions and the command. The rules are tested in src/tools/diagnose/tests.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { diagnose, diagnoseFiles, OrreryError, readVolume, runScenario } from "kaas-orrery";
import { cli, folder, snapshot, tests, zipped } from "../../support/node/project.mjs";

const path = (number) => join(tests, `cases/logs/reports/${number}/input.log`);
const text = (number) => readFileSync(path(number), "utf8");
const causes = ({ diagnoses }) => diagnoses.map(({ groupId, cause }) => `${groupId} ${cause}`);

test("diagnose takes text, bytes and named files, and its scenarios run", () => {
  const report = diagnose([{ name: "app.log", text: text("01") }, gzipSync(text("03")), text("17")]);
  assert.deepEqual(causes(report), ["null poll-timeout", "invoice-mailer poll-timeout", "dispatch coordinator-moved"]);
  assert.deepEqual(report.diagnoses[1].evidence[0], {
    file: "app.log",
    line: 5,
    time: "2026-03-09 09:19:06.317",
    text: text("01").match(/\[Consumer [^\]]*\] consumer poll timeout has expired.*/)[0],
  });
  assert.match(JSON.stringify(report.diagnoses[1].answer.steps), /max\.poll\.interval\.ms/);
  for (const { scenario } of report.diagnoses) assert.equal(runScenario(scenario).ok, true);
});

test("diagnose takes a volume", async () => {
  const volume = await readVolume(join(tests, "cases/kaas-runs/broker-frozen/volume.tar.gz"));
  assert.deepEqual(causes(diagnose([], { volume })), [
    "billing coordinator-unavailable",
    "search coordinator-unavailable",
  ]);
});

test("wrong arguments are refused", async () => {
  for (const args of [[], [7], [[null]], [{ name: "a" }], ["", { redact: "yes" }], ["", { other: 1 }]]) {
    assert.throws(() => diagnose(...args), OrreryError);
  }
  await assert.rejects(diagnoseFiles(join(folder(), "absent.log")), /absent\.log.*ENOENT/);
});

test("a directory gives each log once, its volume, and no credentials", async () => {
  const root = folder();
  mkdirSync(join(root, "apps"));
  writeFileSync(join(root, "apps/a.log"), text("07"));
  writeFileSync(join(root, "apps/credentials.json"), text("01"));
  const fromZip = diagnose(zipped(join(root, "apps")));
  symlinkSync(join(root, "apps/credentials.json"), join(root, "a-link.log"));
  symlinkSync(join(root, "apps"), join(root, "a-link"));
  symlinkSync(join(root, "rotated.log"), join(root, "dangling.log"));
  snapshot("healthy", root);
  const progress = new Map();
  const report = await diagnoseFiles([root, root], { onProgress: (file, bytes) => progress.set(file, bytes) });
  assert.deepEqual(
    report.files.map(({ kind }) => kind).filter((kind) => kind !== "unknown"),
    ["log", "volume"],
  );
  for (const found of [report, fromZip]) assert.deepEqual(causes(found), ["parcel-tracker protocol-mismatch"]);
  assert.equal(progress.get(join(root, "apps/a.log")), text("07").length);
});

test("the verdict comes first and decides the exit code", () => {
  for (const [input, code, verdict] of [
    [
      text("16"),
      0,
      /^Nothing to do\. No known fault from .*\n +Groups in the input: "welcome-mail"\.\n\n +Rebalances +1\n +Last assignment of consumer-welcome-mail-1 +signups \[0, 1\]\n$/,
    ],
    [text("07"), 1, /^Act now\. Client "parcel-.+" cannot join group "parcel-tracker".*\n.* \[protocol-mismatch\]\n/],
    ["UNKNOWN_MEMBER_ID", 2, /^Check further\. Inconclusive.*If a consumer got this error, fetch its log/s],
    ["", 2, /^Check further\. Nothing recognized/],
  ]) {
    const { status, stdout } = cli([0, 1, 2], ["diagnose", "-"], { input });
    assert.match(stdout, verdict);
    assert.equal(status, code);
  }
});

test("the fix follows the reason, and counts, consequences and the replay need --all", () => {
  const [short, whole] = [[], ["--all"]].map((flags) => cli(1, ["diagnose", path("01"), ...flags]).stdout);
  assert.match(short, /^.*\n.*\n\nEither .*\n {2}1\. Take fewer records/);
  for (const detail of [/Known messages: 17/, /Consequences/, /MEMBER_ID_REQUIRED/, /seconds stalled +603 +800\n/]) {
    assert.doesNotMatch(short, detail);
    assert.match(whole, detail);
  }
});

test("JSON is the library's result in every language", async () => {
  const { stdout } = cli(1, ["diagnose", path("07"), "--format", "json", "--lang", "zh"]);
  assert.deepEqual(JSON.parse(stdout), await diagnoseFiles(path("07"), { lang: "zh" }));
});

test("Markdown has a timeline in which names stay text", () => {
  const input = "09:14:02 Member m in group <b>|\u0007 has failed, removing it from the group";
  const { stdout } = cli(1, ["diagnose", "-", "--format", "md", "--lang", "zh"], { input });
  assert.match(stdout, /^# 需要进一步确认。消费者组 .*## 时间线.*\| 09:14:02\.000 \| "&lt;b>\\\|.*\| 原因 \| -:1 \|/s);
  assert.match(stdout, /[^\\]`session\.timeout\.ms/);
  assert.doesNotMatch(stdout.replace(/`[^`]+`/g, ""), /<b>/);
  assert.ok(!stdout.includes("\u0007"));
});

test("--redact covers the scenario, and --scenario replaces no file", () => {
  const file = join(folder(), "replay.json");
  const args = ["diagnose", path("07"), "--redact", "--format", "json", "--scenario", file];
  const { stdout } = cli(1, args);
  assert.doesNotMatch(stdout, /parcel|input\.log/);
  assert.doesNotMatch(
    cli(1, ["diagnose", path("07"), path("01"), "--redact", "--all"]).stdout,
    /parcel|invoice|input\.log/,
  );
  assert.equal(cli(0, ["run", file]).status, 0);
  writeFileSync(file, "mine");
  const again = cli(2, args);
  assert.deepEqual([again.status, /exists/.test(again.stderr)], [2, true]);
});

test("redaction leaves no name in advice, scenarios or replays", () => {
  const json = JSON.stringify(diagnose(["01", "03", "04", "08", "10", "12"].map(text), { redact: true }));
  assert.doesNotMatch(json, /invoice|dispatch|alarm-feed|ingest|monthly|ledger|fraud|scorer|5bc8fbbc/);
});

test("other commands point to diagnose", () => {
  for (const [command, input] of [
    ["analyze", text("04")],
    ["run", "group.id=g"],
    ["assign", text("18")],
  ]) {
    const { status, stderr } = cli(2, [command, "-"], { input });
    assert.match(stderr, /kaas-orrery diagnose/, command);
    assert.equal(status, 2);
  }
});

test("a problem in tables is placed in their file", () => {
  const archive = join(tests, "cases/topics/offline/after.tar.gz");
  assert.match(cli(1, ["diagnose", archive]).stdout, /after\.tar\.gz\/topic\.txt:16:1\).*\[partition-offline\]/);
});
