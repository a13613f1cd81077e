// Regenerates the `new` values in corrections/*.snapshot.json from a built package, by default the workspace's:
//
//     node tests/node/release/snapshots.mjs [PACKAGE_DIRECTORY]
//
// These values come from our own build, so they show that a result has changed and not that it is right.
// Only the fields that a snapshot lists are written. Review the difference, and state its reason in the snapshot.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

import { maskProse } from "./compare.mjs";
import { changesOf, directory, pathOf, valueAt } from "./corrections.mjs";
import { tests } from "./inputs.mjs";
import { observe } from "./suites.mjs";

const home = resolve(process.argv[2] ?? join(tests, "../npm"));

for (const file of readdirSync(directory).filter((name) => name.endsWith(".snapshot.json"))) {
  const corrections = JSON.parse(readFileSync(new URL(file, directory)));
  const changes = corrections.flatMap(changesOf);
  let updated = 0;
  for (const suite of new Set(changes.map((change) => change.suite))) {
    const ofSuite = changes.filter((change) => change.suite === suite);
    const outcomes = maskProse(await observe(suite, home, (name) => ofSuite.some((change) => change.name === name)));
    for (const { name, field, change } of ofSuite) {
      const value = valueAt(outcomes, pathOf(name, field));
      if (value === undefined) throw new Error(`${file}: the case "${name}" no longer has the field ${field}.`);
      if (JSON.stringify(value) !== JSON.stringify(change.new)) updated++;
      change.new = value;
    }
  }
  writeFileSync(new URL(file, directory), formatted(corrections));
  console.log(`${file}: ${updated} of ${changes.length} values changed`);
}

/** JSON text with one line for each field. */
function formatted(corrections) {
  const oneLine = (text) => text.replace(/(?<=[[{])\n *|\n *(?=[\]}])/g, "").replace(/\n */g, " ");
  return `${JSON.stringify(corrections, null, 2).replace(/(?<=^ {8})".*\{\n[\s\S]*?^ {8}\}/gm, oneLine)}\n`;
}
