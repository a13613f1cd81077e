// Records tests/fixtures/release from a built package:
//
//     node tests/node/release/record.mjs PACKAGE_DIRECTORY
//
// Record only from a released version (now 0.1.0, commit f4fd655), never to make a failing test pass.
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

import { maskProse } from "./compare.mjs";
import { fixtures } from "./inputs.mjs";
import { observe, SUITES } from "./suites.mjs";

if (process.argv.length !== 3) {
  console.error("Usage: node tests/node/release/record.mjs PACKAGE_DIRECTORY");
  process.exit(2);
}
const home = resolve(process.argv[2]);

for (const suite of SUITES) {
  const outcomes = Object.entries(await observe(suite, home));
  const lines = outcomes.map(([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(maskProse(value))}`);
  writeFileSync(join(fixtures, `${suite}.json`), `{\n${lines.join(",\n")}\n}\n`);
  console.log(`${suite}: ${lines.length} cases`);
}

const declarations = readFileSync(join(home, "dist/types.d.ts"), "utf8")
  .replace(/\/\*.*?\*\/|^ *\/\/[^\n]*/gms, "")
  .replace(/\s+/g, " ")
  .replace(/ (?=export |declare )/g, "\n");
writeFileSync(join(fixtures, "types.d.ts"), `${declarations.trim()}\n`);
