// Records a release's directory in tests/fixtures/release from its built package:
//
//     node tests/node/release/record.mjs RELEASE PACKAGE_DIRECTORY
//
// Record only from the build of that release, never to make a failing test pass.
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

import { maskAnswers } from "./answer-shape.mjs";
import { additions, maskProse } from "./compare.mjs";
import { fixtures } from "./inputs.mjs";
import { expected, observe, RELEASES, releasesWith } from "./suites.mjs";

const [release, directory] = process.argv.slice(2);
if (process.argv.length !== 4 || !(release in RELEASES)) {
  console.error(`Usage: node tests/node/release/record.mjs ${Object.keys(RELEASES).join("|")} PACKAGE_DIRECTORY`);
  process.exit(2);
}
const home = resolve(directory);

/** The inputs are written anew for each run. */
function withoutFileTimes(outcomes) {
  return JSON.parse(JSON.stringify(outcomes), (key, value) => (key === "modifiedMs" ? undefined : value));
}

for (const suite of RELEASES[release].suites) {
  let outcomes = maskProse(maskAnswers(withoutFileTimes(await observe(suite, home))));
  const releases = releasesWith(suite);
  for (const earlier of releases.slice(0, releases.indexOf(release))) {
    outcomes = additions(expected(earlier, suite), outcomes) ?? {};
  }
  const lines = Object.entries(outcomes).map(([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}`);
  writeFileSync(join(fixtures, release, `${suite}.json`), `{\n${lines.join(",\n")}\n}\n`);
  console.log(`${suite}: ${lines.length} cases`);
}

const { declarations: entries, imported = [] } = RELEASES[release];
for (const file of [...Object.keys(entries), ...imported]) {
  const declarations = readFileSync(join(home, `dist/${file}.d.ts`), "utf8")
    .replace(/\/\*.*?\*\/|^ *\/\/[^\n]*/gms, "")
    .replace(/\s+/g, " ")
    .replace(/ (?=export |declare )/g, "\n");
  writeFileSync(join(fixtures, release, `${file}.d.ts`), `${declarations.trim()}\n`);
}
