// The command and the library read a copy in every form. src/tools/input/tests/copies.rs has the forms and their damage.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";

import { analyze, diagnoseFiles, diff, readVolume } from "kaas-orrery";
import { cli, folder, snapshot, tests, zipped } from "../../support/node/project.mjs";

const sample = (path) => join(tests, "cases", path);
const read = (path) => readFileSync(sample(path), "utf8");

function kafka(changes = {}) {
  const path = join(folder(), "copy");
  cpSync(sample("copies/kafka"), path, { recursive: true });
  for (const [name, text] of Object.entries(changes)) writeFileSync(join(path, name), text);
  return path;
}

function packed(path) {
  const archive = join(folder(), "copy.tar.gz");
  execFileSync("tar", ["czf", archive, "-C", path, "."]);
  return archive;
}

/** The folder, its archive, a folder around each, and a zip around the archive. */
function forms(path) {
  const [archive, artifact] = [packed(path), join(folder(), "artifact.zip")];
  writeFileSync(artifact, zipped(dirname(archive)));
  return [path, dirname(path), archive, dirname(archive), artifact];
}

test("every command reads a copy of Kafka", () => {
  const copy = packed(kafka());
  for (const [args, expected] of [
    [["analyze", copy, "--require-healthy"], /^Passed.*copy\.tar\.gz\)/],
    [["plan", copy, "--restart", "all"], /of 4 groups/],
    [["explain", "wordcount", "--volume", copy], /roker 1/],
    [["assign", copy, "--group", "billing"], /orders/],
    [["export", copy, "--html"], /id="given">.*wordcount/],
  ]) {
    const { status, stdout, stderr } = cli(0, args);
    assert.equal(status, 0, stderr);
    assert.match(stdout, expected);
  }
});

test("under-replicated topics are a warning in any form of a copy", async () => {
  const path = kafka({ "under-replicated.txt": read("copies/parts/broker-down.txt").replace(/.*__consumer.*\n/g, "") });
  for (const form of forms(path)) {
    const { verdict, answer } = analyze(await readVolume(form));
    assert.equal(verdict.status, "warnings");
    assert.match(answer.reason, /2 partitions of orders .* on broker 2\./);
    assert.match(JSON.stringify(await diagnoseFiles([form])), /Topics are under-replicated/);
  }
  const files = await readVolume(path);
  assert.equal(analyze(files, { requireHealthy: true, failOn: ["lag>1000"] }).gate.status, "failed");
  const exitCode = (failOn, ignore) => analyze(files, { failOn, ignore }).gate.exitCode;
  assert.deepEqual([exitCode("error"), exitCode("warning"), exitCode("warning", "broker=1")], [0, 1, 1]);
  for (const ignore of ["topic=orders", "broker=2,code=under-replicated"]) {
    assert.equal(analyze(files, { ignore }).verdict.status, "healthy");
  }
  assert.doesNotMatch(JSON.stringify(analyze(files, { redact: true })), /acme|orders|wordcount/);
});

test("a copy that lacks a part is refused in any form", async () => {
  const path = kafka();
  rmSync(join(path, "under-replicated.txt"));
  for (const form of forms(path)) {
    await assert.rejects(readVolume(form), /lists "under-replicated\.txt"/);
    assert.match(JSON.stringify(await diagnoseFiles([form])), /under-replicated\.txt.., which the snapshot lacks/);
  }
});

test("the manifest dates a volume in any form, and is no finding", async () => {
  const [plain, path] = [sample("clusters/volume-before.tar.gz"), join(folder(), "copy")];
  cpSync(sample("copies/parts/kaas-manifest.json"), join(path, "kaas-orrery.json"));
  execFileSync("tar", ["xzf", plain, "-C", path, "--strip-components=1"]);
  const facts = ({ snapshotTime, totals, verdict }) => ({ snapshotTime, totals, verdict });
  const expected = facts(analyze(await readVolume(plain), { now: "2026-12-25T00:23:02Z" }));
  assert.equal(expected.snapshotTime, "2026-12-25T00:23:02Z");
  for (const form of forms(path)) assert.deepEqual(facts(analyze(await readVolume(form))), expected);
});

test("a folder with two copies names both", async () => {
  await assert.rejects(readVolume(sample("clusters/half-speed")), /several snapshots \(such as "after", "before"\)/);
  await assert.rejects(readVolume(sample("clusters/idle-moved")), /"after\.tar\.gz", "before\.tar\.gz"/);
});

test("several descriptions show a stall only if the commits stand for long enough", () => {
  const watched = read("clusters/watched.txt");
  for (const [text, expected] of [
    [watched, /stalled.* 600 s/],
    [watched.replace("8100            9000            900", "8099            9000            901"), /stalled.* 300 s/],
    [watched.replace("8100            10800           2700", "8101            10800           2699"), /has a lag/],
    [watched.replace(/10:(\d\d):00/g, "10:00:$1"), /has a lag/],
    [watched.replace(/^2031.*/gm, ""), /has a lag/],
  ]) {
    const { answer } = analyze(text);
    assert.match(`${answer.conclusion} ${answer.reason}`, expected);
    assert.match([answer.reason, ...answer.limits, ...answer.notes].join(), /"mailer" went from [\d,]+ to [\d,]+/);
  }
});

test("a backup of the offsets is compared by its offsets alone", async () => {
  const [backup, path] = [sample("clusters/saved-offsets.tar.gz"), folder()];
  execFileSync("tar", ["xzf", backup, "-C", path]);
  const [same, later] = ["before", "after"].map((name) => sample(`clusters/volume-${name}.tar.gz`));
  const expected = diff(await readVolume(same), await readVolume(later)).lostOffsets;
  assert.ok(expected.length > 0);
  for (const form of [backup, path, join(path, "__consumer_offsets")]) {
    const { lostOffsets, totals } = diff(await readVolume(form), await readVolume(later));
    assert.deepEqual([lostOffsets, totals.moved, totals.stayed], [expected, 0, 0]);
  }
  for (const [condition, code] of Object.entries({ lost: 0, worse: 2 })) {
    const { status, stdout } = cli([0, 2], ["diff", backup, same, "--fail-on", condition]);
    assert.equal(status, code);
    assert.match(stdout, /only the offsets files/);
  }
});

test("diagnose states the doubt about min.insync.replicas that analyze states", async () => {
  const path = kafka({ "topic.txt": read("copies/kafka/topic.txt").replace(/Configs:.*/, "") });
  const { status, answer } = await diagnoseFiles([path]);
  assert.equal(status, "inconclusive");
  assert.match(answer.limits.join(), /topic\.txt, line 1: min.insync.replicas is unknown/);
  const redacted = await diagnoseFiles([path], { redact: true });
  assert.match(redacted.answer.limits.join(), /file-\d+, line 1: min.insync.replicas is unknown/);
});

test("prose in place of the under-replicated partitions is unread, not healthy", () => {
  const path = kafka({ "under-replicated.txt": "Your session has expired.\n" });
  const { status, stdout } = cli(2, ["analyze", path, "--require-healthy"]);
  assert.equal(status, 2);
  assert.match(stdout, /under-replicated\.txt, line 1: .* not a row/);
});

test("an archive beside a volume is named as not read, and changes no exit code", async () => {
  const [volume, archive] = [snapshot("healthy"), join(folder(), "both.tar")];
  const analyzed = (names, ...flags) => {
    execFileSync("tar", ["cf", archive, "-C", volume, ...names]);
    const { status, stdout, stderr } = cli(0, ["analyze", archive, ...flags]);
    return [status, (stdout + stderr).includes("second.tar.gz")];
  };
  cpSync(packed(kafka()), join(volume, "second.tar.gz"));
  assert.deepEqual(analyzed(["__cluster", "second.tar.gz"]), [0, true]);
  assert.deepEqual(analyzed(["second.tar.gz", "__cluster"]), [0, true]);
  assert.deepEqual(analyzed(["__cluster", "second.tar.gz"], "--redact", "--all"), [0, false]);
  assert.deepEqual(analyze(await readVolume(archive)).totals, analyze(await readVolume(volume)).totals);
});
