// `export` of a scenario's walkthrough.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { exportWalkthrough } from "kaas-orrery";
import { cli, folder, tests } from "../../support/node/project.mjs";

const FILE = join(tests, "../src/tools/content/walkthroughs/design-stable-divisor.json");
const scenario = JSON.parse(readFileSync(FILE, "utf8"));

test("--markdown writes a document with a figure per step, in either language", () => {
  const directory = join(folder(), "review");
  const { status, stdout } = cli(0, ["export", FILE, "--markdown", directory, "--lang", "zh"]);
  const figures = scenario.walkthrough.map((_, index) => `step-0${index + 1}.svg`);
  assert.deepEqual([status, readdirSync(directory).sort()], [0, [".kaas-orrery-export", ...figures, "walkthrough.md"]]);
  assert.match(stdout, /walkthrough\.md/);
  const document = readFileSync(join(directory, "walkthrough.md"), "utf8");
  assert.deepEqual(document.match(/step-\d+\.svg/g), figures);
  assert.match(document, /^## 1\. .*\p{Script=Han}/mu);
});

test("a missing group, time or walkthrough is an error before anything is written", () => {
  for (const [walkthrough, formats, message] of [
    [[{ title: "a", group: "nowhere" }], ["--html", "--markdown"], /Step 1, field “group”.*no group nowhere/],
    [[{ title: "a", at: 9e6 }], ["--html", "--markdown"], /Step 1, field “at”/],
    [undefined, ["--markdown"], /has no "walkthrough"/],
  ]) {
    const directory = folder();
    writeFileSync(join(directory, "s.json"), JSON.stringify({ ...scenario, walkthrough }));
    for (const format of formats) {
      const target = format === "--markdown" ? [join(directory, "out")] : [];
      const { status, stdout, stderr } = cli(2, ["export", join(directory, "s.json"), format, ...target]);
      assert.deepEqual([status, stdout, readdirSync(directory)], [2, "", ["s.json"]]);
      assert.match(stderr, message);
    }
  }
});

test("the library gives the files that the command writes", () => {
  const directory = folder();
  cli(0, ["export", FILE, "--markdown", directory]);
  const { passed, warnings, files } = exportWalkthrough(scenario);
  assert.deepEqual([passed, warnings, files.length], [true, [], scenario.walkthrough.length + 1]);
  for (const { name, text } of files) assert.equal(text, readFileSync(join(directory, name), "utf8"));
});

test("an export fails when its scenario does", () => {
  const path = join(tests, "cases/overclaims/failed-expectation.json");
  const { passed, failures, files } = exportWalkthrough(readFileSync(path, "utf8"));
  assert.deepEqual([passed, failures.length, cli(1, ["export", path, "--html"]).status], [false, 1, 1]);
  assert.match(files.find(({ name }) => name === "walkthrough.md").text, /^An expectation of this scenario fails/);
});
