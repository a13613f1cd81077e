// What the READMEs and the examples of docs/CLI.md tell people to copy: every recipe runs and says what it says there. ORRERY_BLESS=1 rewrites the golden file.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { cli, folder, golden, home, snapshot, tests } from "../../support/node/project.mjs";

const volume = snapshot("healthy");

test("recipes in JavaScript", () => {
  const place = folder();
  const copies = join(tests, "cases/kaas-runs/broker-killed/snapshots");
  copyFileSync(join(copies, "1-before.tar.gz"), join(place, "before.tar.gz"));
  copyFileSync(join(copies, "2-kaas-1-dead.tar.gz"), join(place, "during.tar.gz"));
  copyFileSync(join(copies, "3-kaas-1-back.tar.gz"), join(place, "after.tar.gz"));
  const tables = ["offsets-topic", "describe", "state"].map((name) => readFileSync(join(tests, `cases/kafka-tables/healthy/${name}.txt`), "utf8"));
  writeFileSync(join(place, "cluster.txt"), tables.join("\n"));
  const said = blocks("js").map((code, at) => {
    const script = join(place, `${at}.mjs`);
    // A folder of its own has no package: it is named by its file.
    writeFileSync(script, here(code).replace(/"kaas-orrery(?:\/(\w+))?"/g, (_, entry = "node") => JSON.stringify(join(home, `dist/${entry}.js`))));
    const { status, stdout, stderr } = spawnSync(process.execPath, [script], { cwd: place, encoding: "utf8" });
    // These snapshots show a restart under running groups, so the recipe that is a gate cannot tell.
    assert.equal(status, /diff\(before, after.*process\.exitCode/s.test(code) ? 2 : 0, stderr);
    return `${code}\n>>>\n${stdout}`;
  });
  golden("recipes.txt", said.join("\n"));
});

test("commands", () => {
  const [, group] = /^ +(\{"topics".*)$/m.exec(cli(0, ["assign", "--help"]).stdout);
  writeFileSync(join(volume, "group.json"), group);
  const lines = [...blocks("console"), ...blocks("")].flatMap((block) => block.split("\n"));
  const commands = lines.map((line) => /^(?:\$|npx) kaas-orrery (.*?)(?: > .*)?$/.exec(line)?.[1]).filter(Boolean);
  assert.equal(commands.length, 18);
  const statuses = commands.map((command) => {
    const words = here(command).match(/"[^"]*"|\S+/g).map((word) => word.replace(/"/g, ""));
    return `${cli([0, 2], words, { cwd: volume }).status} ${command}`;
  });
  // The sample has no modification times, which these checks need.
  assert.deepEqual(statuses, commands.map((command) => `${command.includes("--fail-on") ? 2 : 0} ${command}`));
});

function blocks(language) {
  const texts = ["../docs/CLI.md", "../npm/README.md"].map((path) => readFileSync(join(tests, path), "utf8"));
  return texts.flatMap((text) => [...text.matchAll(/^```(\w*)\n([^]*?)\n```$/gm)]).filter(([, name]) => name === language).map(([, , code]) => code);
}

/** With the places of this checkout. */
function here(text) {
  return text.replaceAll("/data/__cluster", join(volume, "__cluster")).replaceAll("/data", volume).replaceAll(/\btests\//g, tests);
}
