// What the product's crates may contain.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const output = (program, ...args) => execFileSync(program, args, { encoding: "utf8" });
const trackedFiles = (...patterns) => output("git", "ls-files", ...patterns).match(/.+/g);

test("the page and the library do not compile the wire codec", () => {
  const selection = ["--package=orrery-web", "--package=orrery-npm", "--target=wasm32-unknown-unknown"];
  const tree = output("cargo", "tree", "--locked", ...selection, "--edges=normal", "--format={p} {f}");
  assert.match(tree, /orrery-figure/);
  assert.doesNotMatch(tree, /kafka-protocol|orrery-lab/);
});

const crates = (layer) =>
  trackedFiles(`:(glob)src/${layer}/*/Cargo.toml`).map((path) => `orrery-${path.split("/")[2]}`);
const used = (name, edges) =>
  new Set(output("cargo", "tree", "--locked", `--package=${name}`, `--edges=${edges}`).match(/orrery-\w+(?= v)/g));

test("a crate and its tests use only their own layer and those below", () => {
  for (const [layer, above] of [
    ["core", ["stage", "tools"]],
    ["stage", ["tools"]],
  ]) {
    const forbidden = new Set(above.flatMap(crates));
    for (const name of crates(layer)) assert.deepEqual([...used(name, "all").intersection(forbidden)], [], name);
  }
});

test("the library without its default feature compiles only the model", () => {
  assert.deepEqual([...used("route", "normal")], ["orrery-model"]);
});

test("the shell and the Cluster view reach the tools only through web/src/tools/mod.rs", () => {
  const path = new RegExp(`\\b(orrery|tools::[a-z_]+|${crates("tools").join("|").replaceAll("-", "_")})::`);
  assert.match(readFileSync("web/src/tools/mod.rs", "utf8"), path);
  const others = trackedFiles("web/src", ":!web/src/tools");
  assert.deepEqual(
    others.filter((file) => path.test(readFileSync(file, "utf8"))),
    [],
  );
});

test("each crate in src/ has one binary of integration tests", () => {
  const { packages, workspace_default_members: defaults } = JSON.parse(
    output("cargo", "metadata", "--no-deps", "--format-version=1"),
  );
  const tested = packages.filter(({ dependencies }) => dependencies.some(({ name }) => name === "orrery-testing"));
  const core = tested.filter(({ name }) => name !== "orrery-web");
  assert.equal(core.length, trackedFiles(":(glob)src/*/*/tests/main.rs").length + 1);
  assert.deepEqual([...new Set(core.map(({ id }) => id)).difference(new Set(defaults))], []);
  for (const { name, targets } of core) {
    const tests = targets.filter(({ kind }) => kind.includes("test")).map((target) => target.name);
    assert.deepEqual(tests, ["integration"], name);
  }
});

test("every file in a crate's tests is a module of that binary", () => {
  for (const path of trackedFiles(":(glob)src/*/*/tests/*.rs", ":(glob)src/*/*/tests/*/mod.rs", ":!*/main.rs")) {
    const [, directory, name] = path.match(/^(src\/\w+\/\w+\/tests)\/(\w+)/);
    assert.match(readFileSync(`${directory}/main.rs`, "utf8"), new RegExp(`^mod ${name};`, "m"), path);
  }
});

test("every property test takes the shared configuration, which has a fixed seed", () => {
  const uses = trackedFiles("*.rs").flatMap((path) =>
    Array.from(readFileSync(path, "utf8").matchAll(/proptest! ?[{(]\s*(.*)/g), ([, first]) => `${path}: ${first}`),
  );
  assert.ok(uses.length > 10);
  const unseeded = uses.filter((use) => !use.includes("orrery_testing::random::property("));
  assert.deepEqual(unseeded, []);
});

test("only the listed example scenarios are embedded from tests/", () => {
  const sources = trackedFiles("src/*.rs", "web/*.rs", "npm/*.rs", ":!src/*/*/tests/*");
  const hasTestPath = (path) => /"(\.\.\/)*tests[/"]/.test(readFileSync(path, "utf8"));
  assert.deepEqual(sources.filter(hasTestPath), ["src/tools/content/build.rs"]);
});

test("the page's sample volume and log are the ones that the tests check", () => {
  assert.deepEqual(readFileSync("web/examples/volume.tar"), readFileSync("tests/snapshots/messy.tar"));
  assert.deepEqual(readFileSync("web/examples/consumer.log"), readFileSync("tests/cases/logs/reports/01/input.log"));
});
