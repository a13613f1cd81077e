// The page that the command line writes.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { readVolume } from "kaas-orrery";
import { cli, snapshot, tests } from "../../support/node/project.mjs";

const given = / {4}<script type="application\/json" id="given">([^]*?)<\/script>\n/;

test("the page that is written is the one that was built", { skip: !existsSync(join(tests, "../dist/orrery.html")) && "not built here" }, () => {
  assert.ok(cli(0, ["export", "--html"]).stdout === readFileSync(join(tests, "../dist/orrery.html"), "utf8"));
});

test("a volume travels in the page, without what kaas keeps secret there", async () => {
  const folder = snapshot("messy");
  const { status, stdout } = cli(0, ["export", "--html", folder]);
  assert.equal(status, 0);
  assert.deepEqual(JSON.parse(given.exec(stdout)[1]), JSON.parse(JSON.stringify(await readVolume(folder))));
  assert.ok(stdout.replace(given, "") === cli(0, ["export", "--html"]).stdout);
});

test("a scenario travels as it was written, whatever stands in it", () => {
  const path = join(tests, "scenarios/leader-assigns.json");
  const { stdout } = cli(0, ["export", "--html", path]);
  assert.deepEqual(JSON.parse(given.exec(stdout)[1]), JSON.parse(readFileSync(path, "utf8")));
  assert.deepEqual(cli(2, ["export", "--html", join(tests, "nowhere")]).status, 2);
});
