// README.md shows what its command and its script print, and the TypeScript programs of npm/README.md pass.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";

import { blocks, checkConsoleBlocks, read, runScript } from "./support/manual.mjs";
import { compilePrograms } from "./types/compiler.mjs";

const readme = read("README.md");

test("the command of the README prints what the README shows", () => {
  const { bin } = JSON.parse(read("package.json"));
  assert.ok(readme.includes(`alias kaas-orrery="node $PWD/${bin["kaas-orrery"]}"`));
  assert.equal(checkConsoleBlocks(readme), 1);
});

test("the script of the README prints what the README shows", () => {
  const printed = blocks(readme, "js").map((code) => {
    const { status, stdout, stderr } = runScript(code);
    assert.deepEqual([status, stderr], [0, ""]);
    return stdout;
  });
  assert.equal(printed.length, 1);
  assert.deepEqual(printed, blocks(readme, "text"));
});

test("the package's programs that kill a coordinator and pin a group compile in strict mode, and their assertions hold", () => {
  const programs = compilePrograms(blocks(read("npm/README.md"), "ts"));
  assert.equal(programs.length, 2);
  for (const program of programs) execFileSync(process.execPath, [program]);
});
