// Output is whole, or the command fails.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, home, json, tests, timedVolume } from "../../support/node/project.mjs";
import { installTools, KAFKA_SCRIPTS, KUBECTL } from "../../support/node/tools.mjs";

const WALKTHROUGH = "../src/tools/content/walkthroughs/design-stable-divisor.json";
const MESSY = join(tests, "snapshots/messy.tar");
const LOSS = ["before", "after"].map((name) => join(tests, `cases/guard/loss-while-broker-down.${name}.tar.gz`));
const LOG = join(tests, "cases/logs/reports/01/input.log");
const WRITERS = [
  [0, ["diff", ...LOSS, "--restore=."], "restore.sh"],
  [1, ["diagnose", LOG, "--scenario=replay.json"], "replay.json"],
  [0, ["export", join(tests, WALKTHROUGH), "--markdown=."], "walkthrough.md"],
];
const read = (...path) => readFileSync(join(...path), "utf8");
const contents = (directory) => readdirSync(directory).map((name) => [name, read(directory, name)]);

/** Runs the command where no file can be longer than 512 bytes. */
function onFullDisk(args, cwd, redirection = "", env = {}) {
  const words = [
    "-c",
    `ulimit -f 1; exec "$@" ${redirection}`,
    "sh",
    process.execPath,
    join(home, "dist/cli.js"),
    ...args,
  ];
  const { status, stderr } = spawnSync("sh", words, { cwd, env: { ...process.env, ...env }, encoding: "utf8" });
  assert.match(stderr, /the file exceeds the limit on its size/, args.join(" "));
  assert.equal(status, 2, args.join(" "));
}

/** A scenario whose walkthrough has the first steps of the sample. */
function walkthroughOf(count, title = "A walkthrough") {
  const [scenario, path] = [json(WALKTHROUGH), join(folder(), "s.json")];
  writeFileSync(path, JSON.stringify({ ...scenario, title, walkthrough: scenario.walkthrough.slice(0, count) }));
  return path;
}

test("a result that is redirected to a full disk exits with 2", () => {
  const PATH = installTools(folder(), { kubectl: KUBECTL, ...KAFKA_SCRIPTS });
  for (const args of [
    ["copy", "--release=prod"],
    ["analyze", MESSY, "--fail-on=none", "--format=json"],
    ["plan", MESSY, "--restart=all"],
    ["export", "--html"],
    ["runbook", "poll-timeout"],
  ]) {
    onFullDisk(args, folder(), "> out", { PATH, KAAS_DATA_DIR: timedVolume() });
  }
});

test("a snapshot of kaas without offsets is kept, and exits with 2", () => {
  const [cwd, KAAS_DATA_DIR] = [folder(), timedVolume()];
  rmSync(join(KAAS_DATA_DIR, "__cluster/__consumer_offsets"), { recursive: true });
  const env = { PATH: installTools(folder(), { kubectl: KUBECTL }), KAAS_DATA_DIR };
  assert.match(
    cli(2, ["copy", "--release=prod", "-o", "a.tar.gz"], { cwd, env }).stderr,
    /lacks the committed offsets/,
  );
  assert.deepEqual(readdirSync(cwd), ["a.tar.gz"]);
});

test("a file that does not fit is not left behind, and the retry writes it", () => {
  for (const [exit, args, name] of WRITERS) {
    const cwd = folder();
    onFullDisk(args, cwd);
    assert.deepEqual(readdirSync(cwd), []);
    const undisturbed = folder();
    for (const place of [cwd, undisturbed]) cli(exit, args, { cwd: place });
    assert.ok(read(cwd, name).length > 512);
    assert.deepEqual(contents(cwd), contents(undisturbed));
  }
});

test("an empty file does not block a retry, and a file with other content is kept", () => {
  for (const [exit, args, name] of WRITERS) {
    const cwd = folder();
    writeFileSync(join(cwd, name), "mine");
    assert.match(cli(2, args, { cwd }).stderr, new RegExp(`${name} exists`));
    assert.deepEqual(contents(cwd), [[name, "mine"]]);
    writeFileSync(join(cwd, name), "");
    cli(exit, args, { cwd });
    assert.notEqual(read(cwd, name), "");
  }
});

test("an export replaces its own files, removes the stale ones, and keeps all others", () => {
  const cwd = folder();
  writeFileSync(join(cwd, "step-09.svg"), "mine");
  cli(0, ["export", walkthroughOf(3), "--markdown=."], { cwd });
  const [earlier, shorter] = [contents(cwd), ["export", walkthroughOf(1, "Shorter"), "--markdown=."]];
  onFullDisk(shorter, cwd);
  assert.deepEqual(contents(cwd), earlier);

  cli(0, shorter, { cwd });
  assert.deepEqual(readdirSync(cwd), [".kaas-orrery-export", "step-01.svg", "step-09.svg", "walkthrough.md"]);
  assert.match(read(cwd, "walkthrough.md"), /Shorter/);

  writeFileSync(join(cwd, "walkthrough.md"), "edited");
  const edited = contents(cwd);
  cli(2, ["export", walkthroughOf(3), "--markdown=."], { cwd });
  assert.deepEqual(contents(cwd), edited);
});

test("the printed export of all offsets replaces no earlier one, and leaves none if the tool fails", () => {
  const runbook = read(tests, "../docs/reference/ONCALL.md");
  const [, command] = /^ *(offsets=[^`]*all-offsets\.csv)$/m.exec(runbook);
  const cwd = folder();
  const run = (tool) => {
    const env = { PATH: installTools(folder(), { "kafka-consumer-groups.sh": tool }), BOOTSTRAP: "b:9092" };
    return spawnSync("bash", ["-c", command], { cwd, env }).status;
  };
  for (const tool of ["exit 1", "echo 'Error: the group is Stable'; echo g,t,0,1"])
    assert.deepEqual([run(tool), contents(cwd)], [1, []]);
  assert.deepEqual([run("echo g,t,0,5"), run("echo g,t,0,0")], [0, 1]);
  assert.deepEqual(contents(cwd), [["all-offsets.csv", "g,t,0,5\n"]]);
});
