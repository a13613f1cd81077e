// Runs the manual's shell recipe that copies a live kaas volume, with a mock of kubectl.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, snapshot, tests } from "../../support/node/project.mjs";

const root = join(tests, "..");
const filesIn = (directory, ending) =>
  readdirSync(join(root, directory))
    .filter((name) => name.endsWith(ending))
    .map((name) => join(root, directory, name));
const read = (path) => readFileSync(path, "utf8");
const strings = (value) => (typeof value === "string" ? [value] : Object.values(value ?? {}).flatMap(strings));

const handWritten = [...filesIn(".", ".md"), ...filesIn("docs", ".md"), ...filesIn("npm", ".md")];
const texts = [
  ...[...handWritten, ...filesIn("docs/reference", ".md"), join(root, "web/src/tools/diagnose/start.rs")].map(read),
  ...filesIn("src/tools/content/lessons", ".json").flatMap((path) => strings(JSON.parse(read(path)))),
  ...["en", "zh"].map((language) => cli(0, ["analyze", "--help", "--lang", language]).stdout),
];
const RECIPE = /copy=\$\(mktemp .*? exit 2\)/gs;
const recipes = new Set(texts.flatMap((text) => text.match(RECIPE) ?? []).map((text) => text.replace(/^ +/gm, "")));

const state = join(snapshot("healthy"), "__cluster");
for (const name of ["credentials.json", "credentials.json.tmp", "acls.json"]) writeFileSync(join(state, name), "{}");

const TAR = execFileSync("sh", ["-c", "command -v tar"], { encoding: "utf8" }).trim();
/** Runs the command after `--` here, on the sample volume. */
const EXEC = `while [ "$1" != -- ]; do shift; done; shift; "\${@//\\/data\\/__cluster/$STATE}"`;

/** Runs a recipe as a pipeline does. `kubectl` and `tar` are the scripts of the two mocks. */
function run(recipe, { kubectl = EXEC, tar = `"${TAR}" "$@"`, cwd = folder() }) {
  const bin = join(folder(), "bin");
  mkdirSync(bin);
  for (const [name, script] of Object.entries({ kubectl, tar })) {
    writeFileSync(join(bin, name), `#!/usr/bin/env bash\n${script}\n`, { mode: 0o755 });
  }
  const env = { ...process.env, PATH: `${bin}:${process.env.PATH}`, RELEASE: "prod", STATE: state };
  const script = `set -euo pipefail\n${recipe}\necho continued`;
  const { status, stdout } = spawnSync("bash", ["-c", script], { cwd, env, encoding: "utf8" });
  return { status, stdout, files: readdirSync(cwd) };
}

test("tar runs in a pod only as part of a recipe", () => {
  assert.equal(recipes.size, 1);
  for (const text of texts) assert.doesNotMatch(text.replace(RECIPE, ""), /kubectl exec .*(\\\n.*)*\btar\b/);
});

test("INPUT.md is the only text with a recipe", () => {
  const pages = handWritten.filter((path) => read(path).match(RECIPE));
  assert.deepEqual(pages, [join(root, "docs/INPUT.md")]);
  assert.equal(texts.filter((text) => text.match(RECIPE)).length, 1);
});

test("a copy succeeds although files change meanwhile, and keeps the earlier copy", () => {
  for (const recipe of recipes) {
    const cwd = folder();
    assert.equal(run(recipe, { cwd }).status, 0, recipe);
    const { status, files } = run(recipe, { cwd, tar: `"${TAR}" "$@"; exit 1` });
    assert.deepEqual([status, files.length], [0, 2], recipe);
    for (const file of files) {
      assert.match(file, /^\w+-\d{4}-\d\d-\d\d-\d{6}-\w{6}\.tar\.gz$/, "names sort by time");
      const listing = execFileSync(TAR, ["tzf", file], { cwd, encoding: "utf8" });
      assert.match(listing, /__consumer_offsets\/.+\.json$/m);
      assert.doesNotMatch(listing, /credentials|acls/);
      if (file.startsWith("volume")) assert.equal(cli(0, ["analyze", file], { cwd }).status, 0);
    }
  }
});

for (const [failure, mocks] of Object.entries({
  "kubectl fails at once": { kubectl: "exit 1" },
  "kubectl fails after the last byte": { kubectl: `${EXEC}; exit 1` },
  "the copy is empty": { kubectl: "exit 0" },
  "the copy is cut short": { kubectl: `${EXEC} | head -c 300` },
  "tar cannot read a file": { tar: `"${TAR}" "$@"; exit 2` },
})) {
  test(`a pipeline stops with 2 and no file is left if ${failure}`, () => {
    for (const recipe of recipes) assert.deepEqual(run(recipe, mocks), { status: 2, stdout: "", files: [] }, recipe);
  });
}
