// Text that was not decoded is named, and does not pass, in whichever form it is given.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, tests } from "../../support/node/project.mjs";

const TABLE = readFileSync(join(tests, "cases/safe/input/lagging.txt"), "utf8").trimStart();
const DATE = "2027-01-01T00:00:00Z\r\n";
const utf16 = (text) => Buffer.from(text, "utf16le");
const LOST = {
  "an invalid byte": [Buffer.from(TABLE.replace("kiln", "k\xf6ln"), "latin1")],
  "UTF-16 after UTF-8": [Buffer.from(DATE), utf16(TABLE)],
  "an even number of bytes after UTF-16": [utf16(`\ufeff${DATE}`), Buffer.from(TABLE + "\n".repeat(TABLE.length % 2))],
};

/** A folder with healthy tables in `cluster`, and one more file among them. */
function withFile(name, bytes) {
  const cwd = folder();
  cpSync(join(tests, "cases/kafka-tables/healthy"), join(cwd, "cluster"), { recursive: true });
  writeFileSync(join(cwd, "cluster", name), bytes);
  execFileSync("tar", ["-czf", "cluster.tar.gz", "cluster"], { cwd });
  return cwd;
}

for (const [damage, parts] of Object.entries(LOST)) {
  test(`a table with ${damage} is named in a folder, an archive and a pipe`, () => {
    const input = Buffer.concat(parts);
    const cwd = withFile("kiln.txt", input);
    for (const args of [
      ["analyze", "cluster"],
      ["analyze", "cluster.tar.gz"],
      ["plan", "cluster", "--restart", "all"],
      ["diff", join(tests, "cases/kafka-tables/healthy"), "cluster.tar.gz"],
      ["diagnose", "cluster"],
    ]) {
      const { stdout, stderr } = cli(2, args, { cwd });
      assert.match(stdout + stderr, /kiln\.txt.*line 2\b/i, args.join(" "));
    }
    assert.match(cli(2, ["analyze", "-"], { input }).stderr, /line 2\b/);
  });
}

test("a note with an invalid byte does not refuse the tables beside it", () => {
  const cwd = withFile("notes.txt", Buffer.from("Viele Gr\xfc\xdfe\n", "latin1"));
  for (const path of ["cluster", "cluster.tar.gz"]) cli(0, ["analyze", path], { cwd });
});

test("the escapes of .properties are decoded, also from a pipe", () => {
  const timers = "session.timeout.ms=10000\nheartbeat.interval.ms=12000\n";
  const groupOf = (path, options) =>
    JSON.parse(cli(1, ["diagnose", path, "--format", "json"], options).stdout).diagnoses[0].groupId;
  assert.equal(groupOf("-", { input: `group.id=\\u53D1\\ud83e\\uddfe\\:a\n${timers}` }), "发🧾:a");
  const cwd = folder();
  writeFileSync(join(cwd, "a.properties"), `group.id: t\\u00f6\\\\u0041\n${timers.replaceAll("=", ": ")}`);
  assert.equal(groupOf("a.properties", { cwd }), "tö\\u0041");
});
