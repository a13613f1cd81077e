// Reading from disk: only what belongs to coordination, nothing outside, nothing written.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { chmodSync, existsSync, mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { analyze, analyzeVolume, OrreryError, plan, readVolume } from "kaas-orrery";
import { cli, fingerprint, folder, json, snapshot, tests, zipped } from "../../support/node/project.mjs";
import { sampleArchive } from "../../support/node/samples.mjs";

/** The Rust API lists the findings by file. offsets.test.mjs checks the library's order by harm. */
function inFileOrder(report) {
  const bytes = (one, other) => Buffer.compare(Buffer.from(one ?? ""), Buffer.from(other ?? ""));
  const order = (one, other) =>
    bytes(one.file, other.file) || one.line - other.line || one.column - other.column || bytes(one.code, other.code) || bytes(one.path, other.path);
  return { ...report, findings: report.findings.toSorted(order) };
}

test("the sample volumes give the report of the native core, and what kaas' own loaders say", async () => {
  for (const name of ["healthy", "mid-rollout", "messy"]) {
    const path = snapshot(name);
    const before = fingerprint(path);
    const archive = sampleArchive(name);
    const report = analyze(await readVolume(archive));
    const native = json(`snapshots/${name}.report.json`);
    const verdict = { ...native.verdict, headline: report.answer.conclusion };
    assert.deepEqual(inFileOrder(report), { ...native, verdict, kaasVersion: null, gate: report.gate, answer: report.answer }, name);
    assert.deepEqual(await readVolume(join(path, "__cluster")), await readVolume(path), name);
    assert.deepEqual(JSON.parse(JSON.stringify(await analyzeVolume(path))), analyze(await readVolume(path)), name);
    const streamed = await analyzeVolume(archive);
    assert.deepEqual(JSON.parse(JSON.stringify(streamed)), report, name);
    assert.deepEqual([[...streamed.groups], streamed.groups.length], [report.groups, report.groups.length], name);
    for (const range of [[], [2], [1, 3], [-2], [3, 1], [0, 1e9]]) assert.deepEqual(streamed.groups.slice(...range), report.groups.slice(...range), `${name} ${range}`);
    const redacted = await analyzeVolume(path, { redact: true });
    assert.deepEqual(JSON.parse(JSON.stringify(redacted)), analyze(await readVolume(path), { redact: true }), name);

    const expected = json(`snapshots/${name}.expected.json`);
    assert.equal(report.assignmentAccepted, expected.assignmentAccepted);
    assert.equal(report.assignmentVersion, expected.assignmentVersion);
    const groups = Object.fromEntries(report.groups.map((group) => [JSON.stringify(group.groupId), group]));
    assert.equal(report.groups.length, Object.keys(expected.groups).length);
    for (const [id, { owner, tier, entries, hashAnswer, preferredIfAllAlive, file }] of Object.entries(expected.groups)) {
      const group = groups[JSON.stringify(id)];
      assert.deepEqual(
        [group.coordinator, group.tier, group.entries, group.hashCoordinator, group.preferred],
        [owner, tier, entries, hashAnswer, preferredIfAllAlive],
        `${name} ${id}`,
      );
      if (file === "no file") assert.equal(group.file, null);
      else if (!file.loads) assert.equal(group.file.loads, false);
      else assert.deepEqual([group.file.loads, group.file.keysInFile, group.file.reachableOffsets], [true, file.keysInFile, file.reachableOffsets]);
    }
    const transactions = Object.entries(expected.transactionsSeen ?? {});
    assert.equal(report.transactions.length, transactions.length);
    for (const [id, { coordinator, state, epoch, pid }] of transactions) {
      const seen = report.transactions.find(({ transactionalId }) => transactionalId === id);
      assert.deepEqual([seen.coordinator, seen.state, seen.epoch, seen.producerId], [coordinator, state, epoch, String(pid)], id);
    }
    for (const format of ["text", "json", "md"]) {
      cli([0, 1], ["analyze", path, "--format", format]);
      cli([1, 2], ["plan", path, "--restart", "all", "--format", format]);
      cli(0, ["explain", "x", "--volume", path, "--format", format]);
      cli(2, ["diff", path, path, "--format", format]);
    }
    assert.equal(fingerprint(path), before, "nothing on disk has changed");
  }
});

test("a volume in an archive, named or piped, is answered as its directory is", async () => {
  const work = folder();
  const packed = (name, path) => {
    const tar = name === "messy" ? execFileSync("tar", ["-c", "-C", dirname(path), name]) : readFileSync(sampleArchive(name));
    const archives = { [`${name}.tar`]: tar, [`${name}.tgz`]: gzipSync(tar), [`${name} without ending`]: zipped(path) };
    return Object.entries(archives).map(([archive, bytes]) => {
      writeFileSync(join(work, archive), bytes);
      return join(work, archive);
    });
  };
  for (const name of ["healthy", "mid-rollout"]) {
    const path = snapshot(name);
    for (const archive of packed(name, path)) {
      assert.deepEqual(await readVolume(archive), await readVolume(path), archive);
      assert.deepEqual(JSON.stringify(await analyzeVolume(archive)), JSON.stringify(await analyzeVolume(path)), archive);
    }
  }
  const path = snapshot("messy");
  const answer = (args, place, input) => {
    const { status, stdout, stderr } = cli([0, 1], args.map((arg) => arg ?? place), { input });
    // A pipe cannot be read again, so a step has a variable in place of its path.
    const named = place === "-" ? stdout.replace('"${COPY:?}"', "PATH").replace(" $COPY is the path of the snapshot.", "") : stdout;
    return { status, stderr, stdout: named.replaceAll(place === "-" ? /(?<=^(# |  )?)-(?=$)|(?<=\()-(?=\)$)/gm : place, "PATH") };
  };
  const calls = [["analyze", null, "--all"], ["analyze", null, "--format", "json"], ["plan", null, "--restart", "all"], ["diff", null, path, "--format", "json", "--fail-on", "none"], ["explain", "search", "--volume", null]];
  const expected = calls.map((call) => answer(call, path));
  for (const archive of packed("messy", path)) {
    assert.deepEqual(await readVolume(archive), await readVolume(path), archive);
    assert.deepEqual(answer(calls[0], archive), expected[0], archive);
    assert.deepEqual(answer(calls[1], "-", readFileSync(archive)), expected[1], `- < ${archive}`);
  }
  const input = readFileSync(join(work, "messy.tar"));
  for (const [at, call] of calls.entries()) assert.deepEqual(answer(call, "-", input), expected[at], call.join(" "));
});

test("names that differ only in case or Unicode form are read from a folder as from its archive", async (t) => {
  const work = folder();
  writeFileSync(join(work, "probe"), "");
  if (existsSync(join(work, "PROBE"))) return t.skip("this disk cannot hold such names");
  execFileSync("tar", ["-xf", sampleArchive("messy"), "-C", work]);
  assert.deepEqual(await readVolume(join(work, "messy")), await readVolume(sampleArchive("messy")));
});

test("what is wrong with an archive as a whole is told", async () => {
  const work = folder();
  const messy = readFileSync(join(tests, "snapshots/messy.tar"));
  const refused = (bytes) => {
    const { status, stdout, stderr } = cli(2, ["analyze", "-"], { input: bytes });
    assert.deepEqual([status, stdout], [2, ""]);
    return stderr;
  };
  for (const place of ["a/__cluster", "b/__cluster", "c"]) mkdirSync(join(work, place, "txn_state"), { recursive: true });
  const tar = (...names) => execFileSync("tar", ["-c", "-C", work, ...names]);
  assert.equal(refused(tar("a", "b")), '-: found several snapshots (such as "a/__cluster", "b/__cluster"). Give one at a time, or compare two with kaas-orrery diff.\n');
  assert.equal(refused(execFileSync("tar", ["-c", "-C", tests, "package"])), "-: no kaas coordination state found, and no tables of Apache Kafka. Use kaas-orrery copy, which finds the state in /data/__cluster or in /cluster.\n");
  assert.equal(refused(""), "-: the input is empty. Check that the command that produced it succeeded.\n");
  assert.equal(cli(2, ["diff", "-", "-"], { input: messy }).stderr, "error: only one of the two volumes can be read from stdin\nSee kaas-orrery diff --help\n");
  assert.equal(cli(0, ["analyze", "-", "--fail-on", "none"], { input: tar("c") }).status, 0);

  // As after a lost connection: what came is read, and what did not is not passed over in silence.
  const cut = cli(2, ["analyze", "-", "--format", "json"], { input: messy.subarray(0, messy.indexOf('{"offsets"') + 5) });
  assert.match(cut.stderr, /^-: .*the archive is cut off or damaged after byte [\d,]+;/);
  assert.equal(cut.status, 2);
  assert.ok(JSON.parse(cut.stdout).findings.some(({ code }) => code === "file-unreadable"));
  const assignment = readFileSync(join(snapshot("healthy"), "__cluster/assignment.json"));
  assert.equal(JSON.parse(cli(0, ["analyze", "-", "--format", "json"], { input: assignment }).stdout).assignmentVersion, 1187);
});

test("one assignment.json, whatever its name", async () => {
  const path = snapshot("mid-rollout");
  const copy = join(folder(), "saved.json");
  writeFileSync(copy, readFileSync(join(path, "__cluster/assignment.json")));
  const files = await readVolume(copy);
  assert.deepEqual(files.map((file) => [file.path, file.kind]), [["assignment.json", "file"]]);
  assert.equal(analyze(files).assignmentVersion, analyze(await readVolume(path)).assignmentVersion);
  assert.ok(plan(files, { restart: "all" }).steps.length > 0);
});

test("what is no volume is refused", async () => {
  const home = folder();
  const refused = async (name) => {
    const error = await readVolume(join(home, name)).then(() => assert.fail(name), (error) => error);
    assert.ok(error instanceof OrreryError, String(error));
    return [error.code, error.message.replaceAll(home, "")];
  };
  for (const name of ["a.tar", "a.tar.gz", "a.TGZ", "a.zip", "credentials.json"]) writeFileSync(join(home, name), "");
  mkdirSync(join(home, "empty"));
  mkdirSync(join(home, "linked"));
  symlinkSync("../empty", join(home, "linked/__cluster"));
  const archive = (name) => ["volume-no-archive", `/${name}: not a readable archive. Supported formats are .tar, .tar.gz, .tar.zst and .zip.`];
  assert.deepEqual(await Promise.all(["nothing", "a.tar", "a.tar.gz", "a.TGZ", "a.zip", "credentials.json", "empty", "linked"].map(refused)), [
    ["volume-missing", "/nothing: no such file or directory (ENOENT)"],
    archive("a.tar"),
    archive("a.tar.gz"),
    archive("a.TGZ"),
    archive("a.zip"),
    ["volume-secret", "/credentials.json: credentials and ACLs are never read."],
    ["volume-not-found", "/empty: no kaas coordination state found, and no tables of Apache Kafka. Use kaas-orrery copy, which finds the state in /data/__cluster or in /cluster."],
    ["volume-link", "/linked/__cluster: links inside a volume are not followed. Pass the link's target."],
  ]);
  await assert.rejects(readVolume(7), { code: "argument-type" });
  await assert.rejects(readVolume(home, { limits: { bytes: 1 } }), { code: "argument-unknown" });
});

test("odd entries become problems, and secrets are not opened", async () => {
  const home = folder();
  const root = join(home, "__cluster");
  const offsets = join(root, "__consumer_offsets");
  mkdirSync(join(offsets, "team"), { recursive: true });
  for (const name of ["credentials.json", "acls.json", "notes.json"]) writeFileSync(join(root, name), "secret");
  writeFileSync(join(home, "outside.json"), '{"offsets":{"t/0":1}}');
  writeFileSync(join(root, "assignment.json"), "{}");
  writeFileSync(join(offsets, "fine.json"), '{"offsets":{"t/0":1}}');
  writeFileSync(join(offsets, "big.json"), " ".repeat(1000));
  writeFileSync(join(offsets, "notes.txt"), "text");
  writeFileSync(join(offsets, "latin.json"), Buffer.from([0x7b, 0xe9, 0x7d]));
  writeFileSync(join(offsets, "bom.json"), Buffer.from([0xef, 0xbb, 0xbf, 0x7b, 0x7d]));
  writeFileSync(join(offsets, "team/app.json"), "{}");
  symlinkSync("../../outside.json", join(offsets, "linked.json"));
  symlinkSync("..", join(offsets, "loop"));
  execFileSync("mkfifo", [join(offsets, "pipe.json")]);
  const name = Buffer.concat([Buffer.from(`${offsets}/caf`), Buffer.from([0xe9]), Buffer.from(".json")]);
  // A Mac disk refuses a name that is not UTF-8.
  const hasLatinName = process.platform !== "darwin";
  if (hasLatinName) writeFileSync(name, "{}");
  const link = "links are not followed, because they may lead out of the volume";
  const expected = [
    ["__consumer_offsets", "dir", null],
    ["__consumer_offsets/big.json", "file", null, "the file has 1,000 bytes; the limit is 100"],
    ["__consumer_offsets/bom.json", "file", "\ufeff{}"],
    ...(hasLatinName ? [["__consumer_offsets/caf\ufffd.json (636166e92e6a736f6e)", "file", null, "the name is not UTF-8; it is shown with replacement characters"]] : []),
    ["__consumer_offsets/fine.json", "file", '{"offsets":{"t/0":1}}'],
    ["__consumer_offsets/latin.json", "file", null, "not UTF-8"],
    ["__consumer_offsets/linked.json", "file", null, link],
    ["__consumer_offsets/loop", "file", null, link],
    ["__consumer_offsets/notes.txt", "file", null],
    ["__consumer_offsets/pipe.json", "file", null, "not a regular file or directory"],
    ["__consumer_offsets/team", "dir", null],
    ["__consumer_offsets/team/app.json", "file", "{}"],
    ["assignment.json", "file", "{}"],
  ];
  const shown = (files) => files.map(({ path, kind, text, problem }) => (problem === undefined ? [path, kind, text] : [path, kind, text, problem]));
  const files = await readVolume(home, { limits: { fileBytes: 100 } });
  assert.deepEqual(shown(files), expected);
  assert.ok(analyze(files).findings.length > 0);
  const streamed = await analyzeVolume(home, { limits: { fileBytes: 100 } });
  assert.deepEqual(JSON.parse(JSON.stringify(streamed)), analyze(files));

  // The same tree, packed.
  const packed = join(folder(), "odd.tar");
  execFileSync("tar", ["-cf", packed, "-C", home, "__cluster"]);
  assert.deepEqual(shown(await readVolume(packed, { limits: { fileBytes: 100 } })), expected);

  const few = await readVolume(home, { limits: { files: 3 } });
  assert.match(few.find(({ path }) => path === "__consumer_offsets").problem, /^only the first 3 files and directories are listed$/);
  const little = await readVolume(home, { limits: { totalBytes: 1 } });
  assert.ok(little.every(({ text }) => text === null || text.length <= 1));

  // Nobody may read it; root may read everything.
  chmodSync(join(offsets, "fine.json"), 0);
  const unreadable = shown(await readVolume(home)).find(([path]) => path.endsWith("fine.json"));
  if (process.getuid() !== 0) assert.equal(unreadable[3], "cannot be read (EACCES)");
  renameSync(join(root, "assignment.json"), join(root, "gone"));
  assert.equal(analyze(await readVolume(home)).assignmentAccepted, false);
});
