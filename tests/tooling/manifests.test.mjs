// Facts that the repository states in two places must agree.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

const read = (path) => readFileSync(path, "utf8");
const json = (path) => JSON.parse(read(path));
const crates = JSON.parse(execFileSync("cargo", ["metadata", "--no-deps", "--format-version=1"])).packages;
const published = json("npm/package.json");

test("docs/CONTRIBUTING.md lists exactly the direct dependencies", () => {
  const rust = crates.flatMap((crate) => crate.dependencies).filter((dependency) => !dependency.path);
  const npm = ["package.json", "npm/package.json"]
    .map(json)
    .flatMap((each) => Object.keys({ ...each.dependencies, ...each.devDependencies, ...each.optionalDependencies }));
  const used = [...new Set([...rust.map(({ name }) => name), ...npm])];
  const documented = read("docs/CONTRIBUTING.md")
    .split("\n## Dependencies\n")[1]
    .match(/(?<=^\| `)[^`]+/gm);
  assert.deepEqual(documented.sort(), used.sort());
});

test("the root manifest, which a git install uses, describes the same package as npm/package.json", () => {
  const root = JSON.parse(read("package.json").replaceAll("npm/", ""));
  for (const field of [
    "name",
    "version",
    "type",
    "engines",
    "sideEffects",
    "bin",
    "types",
    "exports",
    "dependencies",
  ]) {
    assert.deepEqual(root[field], published[field], field);
  }
  for (const path of published.files) assert.ok(root.files.includes(path), path);
});

test("the crates have the package's version", () => {
  for (const { name, version } of crates) assert.equal(version, published.version, name);
});

test("every JavaScript source file is type-checked unless biome.json exempts it", () => {
  const exempt = json("biome.json").overrides[0].includes;
  for (const path of exempt) assert.ok(existsSync(path), `remove ${path} from biome.json`);
  const unchecked = ["benches", "npm/cli", "npm/lab", "npm/lib", "web", "xtask/js"]
    .flatMap((directory) => readdirSync(directory, { recursive: true }).map((name) => `${directory}/${name}`))
    .filter((path) => /\.[cm]?js$/.test(path) && !exempt.includes(path) && !read(path).includes("// @ts-check"));
  assert.deepEqual(unchecked, []);
});
