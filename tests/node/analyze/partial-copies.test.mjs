// How to copy a volume, and what the command concludes from a copy that lacks something.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";

import { diff, readVolume } from "kaas-orrery";
import { cli, folder, tests } from "../../support/node/project.mjs";

const cwd = folder();
const run = (exit, line) => cli(exit, line.split(" "), { cwd });
const archive = (name) => join(tests, "cases/kaas-runs", `${name}.tar.gz`);

/** Copies a recorded volume without its modification times, as `kubectl cp` does. */
async function copy(source, name) {
  for (const { path, kind, text } of await readVolume(archive(source))) {
    mkdirSync(join(cwd, name, path, kind === "dir" ? "." : ".."), { recursive: true });
    if (kind !== "dir") writeFileSync(join(cwd, name, path), text);
  }
}
await copy("broker-frozen/volume", "frozen");
await copy("transactions/snapshots/1-open", "open");
await copy("broker-killed/snapshots/0-no-entries", "unpinned");

for (const [line, status, stderr = /^$/] of [
  ["frozen", 0],
  ["frozen --fail-on error", 0],
  ["frozen --fail-on warning", 2, /modification times are missing/],
  ["frozen --fail-on warning --require-healthy", 2, /\n--require-healthy.*\n.*modification times are missing/],
  ["frozen/assignment.json", 0],
  ["frozen/assignment.json --fail-on none", 0],
  ["frozen/assignment.json --fail-on error --format json", 2, /Only assignment.json/],
  ["frozen/assignment.json --fail-on warning", 2, /Only assignment.json/],
  ["open --fail-on error", 2, /modification times are missing/],
  ["open --fail-on error --now 2026-12-25T00:23:00Z", 0],
  ["open --fail-on warning", 1],
]) {
  test(`analyze ${line} exits with ${status}`, () => {
    const result = run(status, `analyze ${line}`);
    assert.match(result.stderr, stderr);
  });
}

test("a whole copy without modification times passes no check that needs them, and says what was not checked", () => {
  const healthy = join(tests, "snapshots/healthy.tar");
  const { status, stdout } = cli(2, ["analyze", healthy, "--fail-on", "error"]);
  assert.equal(status, 2);
  assert.match(stdout, /Not checked: frozen brokers and recent transaction timeouts/);
  assert.equal(cli(2, ["plan", healthy, "--restart=all", "--fail-on=moved>100", "--fail-on=unserved>0"]).status, 2);
});

test("diff reports the groups that a partial copy lacks as unknown", async () => {
  const lone = "unpinned/assignment.json";
  assert.match(run(0, `diff ${lone} ${lone} --fail-on none`).stdout, /^Incomplete comparison: no group is known/);
  assert.match(run(2, `diff ${lone} frozen --lang zh`).stdout, /只提供了 assignment.json/);
  const { stdout } = run(2, `diff frozen ${lone} --all`);
  assert.match(stdout, /Only assignment.json was given.*second snapshot, which is partial: 6/s);
  assert.doesNotMatch(stdout, /Only in the first/);
  const { gaps } = diff(await readVolume(join(cwd, "frozen")), await readVolume(join(cwd, lone)));
  assert.deepEqual([gaps.before.length, gaps.after.length], [0, 1]);
});

test("a redacted diff hides the name of an unread file", async () => {
  const files = await readVolume(join(cwd, "frozen"));
  const unread = { path: "__consumer_offsets/payroll.json", kind: "file", problem: "EACCES" };
  const gap = (redact) => diff(files, [...files, unread], { redact }).gaps.after[0];
  assert.match(gap(false), /payroll/);
  assert.doesNotMatch(gap(true), /payroll/);
});

test("the documented copy command leaves out credentials and nothing else", async () => {
  await copy("broker-frozen/volume", "pod");
  for (const name of ["credentials", "acls"]) {
    writeFileSync(join(cwd, `pod/${name}.json`), "TOPSECRET");
    writeFileSync(join(cwd, `pod/__consumer_offsets/${name}.json`), '{"offsets":{}}');
  }
  const command = readFileSync(join(tests, "../docs/INPUT.md"), "utf8")
    .match(/-c broker -- sh -c '\s*(tar [^|]+--exclude[^|]+)\|\|/)[1]
    .replace("/data/__cluster", "pod");
  const input = execFileSync("sh", ["-c", command], { cwd });
  assert.ok(!gunzipSync(input).includes("TOPSECRET"));
  assert.equal(JSON.parse(cli(0, ["analyze", "-", "--format", "json"], { input }).stdout).totals.files, 8);
});
