// README.md shows what its command and its script print, and the TypeScript programs of npm/README.md pass.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { compilePrograms } from "../../support/node/compiler.mjs";
import { blocks, checkConsoleBlocks, read, runScript } from "../../support/node/manual.mjs";
import { folder, tests } from "../../support/node/project.mjs";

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

test("the JavaScript examples of both READMEs compile as strict TypeScript", () => {
  assert.ok(compilePrograms([readme, read("npm/README.md")].flatMap((text) => blocks(text, "js"))).length > 10);
});

test("the package's TypeScript programs compile in strict mode, and do what their headings say", () => {
  const volume = JSON.stringify(join(tests, "snapshots/healthy.tar"));
  const programs = compilePrograms(blocks(read("npm/README.md").replaceAll('"/data"', volume), "ts"));
  assert.equal(programs.length, 7);
  const cwd = folder();
  const [plan, kill, edit, ignored, restart, procedures, states] = programs.map((program) =>
    execFileSync(process.execPath, [program], { cwd, encoding: "utf8" }),
  );
  assert.match(plan, /^.* groups /);
  assert.match(readFileSync(join(cwd, "plan.svg"), "utf8"), /<svg .*<\/svg>/s);
  assert.match(kill, /^kaas-1 .* had no consumer for 3 s\n/);
  assert.match(edit, /^[\w-]+: kaas-\d to kaas-\d, by hash$/m);
  assert.match(edit, /^kaas-\d dropped \S/m);
  assert.match(ignored, /^(kaas-\d not-newer\n)+$/);
  assert.match(procedures, /^neither drain and pin/);
  assert.match(states, /^JoinGroup NONE .*\nSyncGroup NONE .*\nHeartbeat ILLEGAL_GENERATION .*\nLeaveGroup NONE /m);
  assert.match(restart, /^kaas /);
});
