// @ts-check
// Compares `kaas-orrery analyze` and `diff` on large admin tables with a Node script that splits the same files.
// Then it compares `analyze` and `plan` on two partitions per group with the same on a quarter of that.
//
// Usage: node benches/tables.mjs [GROUPS]. Exits with 1 if a target is missed.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { tables, topics } from "./admin-tables.mjs";

const ROUNDS = 3;
const GROUPS = Number(process.argv[2] ?? 100_000);
const CLI = fileURLToPath(new URL("../npm/dist/cli.js", import.meta.url));
const PRINT_USAGE =
  'data:text/javascript,process.on("exit",()=>console.error(JSON.stringify(process.resourceUsage())))';
const SPLIT = `const lags = new Map();
for (const name of fs.readdirSync(process.argv[1])) {
  for (const line of fs.readFileSync(path.join(process.argv[1], name), "utf8").split("\\n")) {
    const cells = line.trim().split(/\\s+/);
    if (cells.length === 9) lags.set(cells[0], (lags.get(cells[0]) ?? 0) + Number(cells[5]));
  }
}
console.log(lags.size, "groups");`;

/**
 * Runs Node in a process of its own.
 * @param {string[]} args
 * @param {RegExp} expected
 */
function measure(args, expected) {
  const { stdout, stderr } = spawnSync(process.execPath, ["--import", PRINT_USAGE, ...args], { encoding: "utf8" });
  assert.match(stdout, expected, stderr);
  const usage = JSON.parse(stderr.trimEnd().split("\n").at(-1) ?? "");
  return [(usage.userCPUTime + usage.systemCPUTime) / 1e6, usage.maxRSS / 1024];
}

const median = (/** @type {number[]} */ values) => values.toSorted((a, b) => a - b)[values.length >> 1];

const directory = mkdtempSync(join(tmpdir(), "orrery-tables-"));
try {
  const [before, after] = [0, 2].map((minute) => {
    const folder = join(directory, String(minute));
    mkdirSync(folder);
    const files = tables(GROUPS, minute);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, `${name}.txt`), text);
    return folder;
  });
  const rounds = Array.from({ length: ROUNDS }, () => [
    measure(["-e", SPLIT, before], /groups/),
    measure([CLI, "analyze", before], /has a lag of/),
    measure([CLI, "diff", before, after, "--fail-on=worse"], /^Passed/),
  ]);
  for (const [index, name] of ["analyze", "diff"].entries()) {
    for (const [column, unit] of ["CPU s", "MB"].entries()) {
      const ratio = median(rounds.map((round) => round[index + 1][column] / round[0][column]));
      const [own, limit] = [median(rounds.map((round) => round[index + 1][column])), (2 - column) * (index + 1)];
      console.log(`${name} (${own.toFixed(1)} ${unit}) / the script: ${ratio.toFixed(2)}, limit ${limit}`);
      if (ratio > limit) process.exitCode = 1;
    }
  }
  const [small, large] = [GROUPS / 4, GROUPS].map((count) => {
    const files = { ...tables(count), others: topics(count / 5) };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(before, `${name}.txt`), text);
    return [
      measure([CLI, "analyze", before], /has a lag of/),
      measure([CLI, "plan", before, "--restart=all"], /too few/),
    ];
  });
  for (const [index, name] of ["analyze", "plan"].entries()) {
    const ratio = large[index][0] / small[index][0];
    console.log(
      `${name} with all topics (${large[index][0].toFixed(1)} CPU s) / a quarter: ${ratio.toFixed(2)}, limit 5`,
    );
    if (ratio > 5) process.exitCode = 1;
  }
} finally {
  rmSync(directory, { recursive: true });
}
