// Files and arguments as people save, copy and type them, at each entrance of the command and the library.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import {
  chmodSync,
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { analyze, assign, readVolume, runScenario } from "kaas-orrery";
import { cli, folder, home, json, tests } from "../../support/node/project.mjs";

const cases = join(tests, "cases/inputs");
const read = (path) => readFileSync(join(cases, path));

// A checkout gives files new times. The archives of the same volume have none.
const cwd = folder();
cpSync(cases, cwd, { recursive: true });
for (const path of readdirSync(cwd, { recursive: true })) utimesSync(join(cwd, path), 0, 0);
const run = (exit, args, input) => cli(exit, args, { cwd, input });
const result = ({ status, stdout }) => ({ status, stdout });

for (const { name, args, sameAs, mustSay, status } of json("cases/inputs/cases.json")) {
  test(`case ${name}`, () => {
    const actual = run(status, args);
    if (sameAs) assert.equal(actual.stdout, run(status, sameAs).stdout);
    if (mustSay) assert.match(actual.stdout + actual.stderr, new RegExp(mustSay, "i"));
  });
}

test("every command that takes a volume refuses a log", () => {
  const log = "[2026-01-01 10:00:00,000] INFO [Consumer clientId=a, groupId=g] Joining group\n";
  for (const line of ["analyze -", "diff - clean", "explain g --volume -", "plan - --restart all", "export --html -"]) {
    const { status, stdout, stderr } = run(2, line.split(" "), log);
    assert.deepEqual([status, stdout], [2, ""], line);
    assert.match(stderr, /not a kaas volume\. It looks like a log/, line);
  }
  assert.match(run(2, ["analyze", "-", "--lang", "zh"], log).stderr, /日志/);
});

test("every command that takes a volume exits with 2 for a cut archive", () => {
  for (const line of ["diff - clean", "explain g --volume -", "plan - --restart all", "export --html -"]) {
    const { status, stderr } = run(2, line.split(" "), read("tar-short/v.tar"));
    assert.equal(status, 2, line);
    assert.match(stderr, /incomplete: the archive is cut off/, line);
  }
});

test("a link or a missing offsets directory is no damage, but passes no gate", () => {
  const volume = folder();
  cpSync(join(cwd, "clean/__cluster"), volume, { recursive: true });
  const check = (pattern) => {
    const { status, stdout } = run(0, ["analyze", volume, "--fail-on", "none"]);
    assert.equal(status, 0);
    assert.match(stdout, pattern);
    assert.equal(run(2, ["plan", volume, "--down", "kaas-0", "--fail-on", "moved>99"]).status, 2);
  };
  symlinkSync("billing.json", join(volume, "__consumer_offsets/linked.json"));
  check(/links are not followed/);
  renameSync(join(volume, "__consumer_offsets"), join(volume, "elsewhere"));
  mkdirSync(join(volume, "txn_state"));
  check(/no __consumer_offsets directory/);
});

test("text is read from stdin, compressed, in UTF-16 and below a notice", () => {
  for (const [line, file, status = 0] of [
    ["run", "clean/leader-assigns.json"],
    ["assign --format json", "clean/group.json"],
    ["plan clean --down kaas-1 --format json --active", "clean/active.txt", 2],
  ]) {
    const input = gzipSync(Buffer.from(`\ufeffDefaulted container "kaas"\r\n${read(file)}`, "utf16le"));
    const { stdout } = run(status, [...line.split(" "), file]);
    assert.deepEqual(result(run(status, [...line.split(" "), "-"], input)), { status, stdout }, line);
  }
});

test("the library repairs JSON text", () => {
  const calls = {
    "clean/assignment.json": (text) => analyze(text).groups,
    "clean/group.json": (text) => assign("range", text),
    "clean/leader-assigns.json": runScenario,
  };
  for (const [file, call] of Object.entries(calls)) {
    assert.deepEqual(call(`\ufeffDefaulted container "kaas"\n${read(file)}`), call(`${read(file)}`), file);
  }
});

test("a scenario takes an assignor's class name", () => {
  const text = `${read("clean/leader-assigns.json")}`;
  const renamed = text.replace(/"assignor": ?"range"/, '"assignor":"org.apache.kafka.clients.consumer.RangeAssignor"');
  assert.notEqual(renamed, text);
  assert.deepEqual(runScenario(renamed), runScenario(text));
});

test("a data volume without state points to /cluster, which is read", async () => {
  const pod = folder();
  mkdirSync(join(pod, "data/orders"), { recursive: true });
  cpSync(join(cwd, "clean/__cluster"), join(pod, "cluster"), { recursive: true, preserveTimestamps: true });
  for (const path of [join(pod, "data"), join(tests, "cases/kaas-runs/cluster-volume-8-slots/volume.tar.gz")]) {
    await assert.rejects(readVolume(path), /in \/cluster/);
  }
  for (const path of [pod, join(pod, "cluster")])
    assert.deepEqual(await readVolume(path), await readVolume(join(cwd, "clean")));
  utimesSync(join(pod, "cluster/assignment.json"), 1, 1_800_000_000.5);
  assert.equal((await readVolume(pod)).at(-1).modifiedMs, 1_800_000_000_000);
});

test("a piped tar is read past the part that is prefetched", () => {
  const data = folder();
  writeFileSync(join(data, "0.log"), Buffer.alloc(20 << 20));
  const tar = execFileSync("tar", ["-c", "-C", data, "0.log", "-C", join(cwd, "clean"), "__cluster"], {
    maxBuffer: 1 << 25,
  });
  assert.deepEqual(run(0, ["analyze", "-", "--format", "json"], tar), run(0, ["analyze", "clean", "--format", "json"]));
});

test("a run that cannot reach its end stops at once", () => {
  for (const name of ["day", "tenyears"]) {
    const { stopped, trace } = runScenario(`${read(`long-run/${name}.json`)}`);
    assert.match(stopped, /5,000,000/);
    assert.ok(trace.length < 50_000, `${trace.length} events`);
  }
});

test("recording keeps the file's mode and leaves no temporary file, even if writing fails", () => {
  const directory = folder();
  const file = join(directory, "leader-assigns.json");
  writeFileSync(file, read("bom-scenario/leader-assigns.json"));
  chmodSync(file, 0o660);
  const args = ["run", file, "--record", "--all"];
  const withoutSpace = spawnSync("sh", [
    "-c",
    'ulimit -f 0; exec "$@"',
    "sh",
    process.execPath,
    join(home, "dist/cli.js"),
    ...args,
  ]);
  assert.equal(withoutSpace.status, 2);
  assert.deepEqual(readFileSync(file), read("bom-scenario/leader-assigns.json"));
  assert.equal(cli(0, args).status, 0);
  assert.deepEqual([statSync(file).mode & 0o777, readdirSync(directory)], [0o660, ["leader-assigns.json"]]);
  writeFileSync(join(directory, "._leader-assigns.json"), "\0\x05\x16\x07");
  assert.equal(cli(0, ["run", directory]).status, 0);
});
