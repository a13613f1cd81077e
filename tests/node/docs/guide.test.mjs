// docs/GUIDE.md shows what its commands print, and docs/reference/COMMANDS.md is the command's help.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { checkConsoleBlocks, read } from "../../support/node/manual.mjs";
import { cli, folder, golden, tests } from "../../support/node/project.mjs";

test("each command of the guide prints what the guide shows", () => {
  assert.ok(checkConsoleBlocks(read("docs/GUIDE.md")) >= 15);
});

test("a report says what --all adds, and has the same verdict with it", () => {
  for (const args of [
    ["analyze", "snapshots/messy.tar"],
    ["analyze", "snapshots/healthy.tar"],
    ["plan", "snapshots/messy.tar", "--restart", "all"],
    ["plan", "snapshots/healthy.tar", "--restart", "all"],
  ]) {
    const [short, whole] = [args, [...args, "--all"]].map((words) => cli([0, 1, 2], words, { cwd: tests }));
    const [shortLines, wholeLines] = [short, whole].map(({ stdout }) => stdout.trimEnd().split("\n"));
    assert.ok(shortLines.length < wholeLines.length, `${args}: ${shortLines.length}`);
    assert.deepEqual([shortLines[0], short.status], [wholeLines[0], whole.status]);
    assert.match(short.stdout, /\n {2}--all also shows: /);
  }
});

test("a diagnosis says what could not be read, and names each cause", () => {
  const cut = join(folder(), "cut.log.gz");
  writeFileSync(cut, gzipSync(readFileSync(join(tests, "cases/logs/reports/01/input.log"))).subarray(0, 300));
  const args = ["diagnose", "cases/logs/reports", cut];
  const { stdout } = cli(1, args, { cwd: tests });
  assert.match(stdout, /cut\.log\.gz/);
  const { diagnoses } = JSON.parse(cli(1, [...args, "--format=json"], { cwd: tests }).stdout);
  assert.ok(diagnoses.length > 2 && diagnoses.every(({ cause }) => stdout.includes(cause)), stdout);
});

test("the reference of commands is their help", () => {
  const overview = cli(0, ["--help"]).stdout;
  const names = overview.match(/(?<=^ {2})(?!help )[a-z]+/gm);
  assert.equal(names.length, 19);
  const block = (text) => `\`\`\`text\n${text}\`\`\`\n`;
  const sections = names.map((name) => `## ${name}\n\n${block(cli(0, [name, "--help"]).stdout)}`);
  const head =
    "# Commands\n\nGenerated from `kaas-orrery --help` by `ORRERY_BLESS=1 cargo xtask test node guide`. [CLI](../CLI.md) explains the results.\n";
  golden("../../../docs/reference/COMMANDS.md", [head, block(overview), ...sections].join("\n"));
});
