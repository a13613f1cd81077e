// @ts-check
// The second half of `cargo xtask build`: turns target/bindgen and the JavaScript sources into dist/ and npm/dist.
// All scripts in this directory run in the root of the checkout.
import { existsSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";

import { buildPackage } from "./package.js";
import { buildSite } from "./site.js";

for (const name of ["app_bg", "core_bg", "lab_bg", "inline-first", "inline-second"]) {
  const module = `target/bindgen/${name}.wasm`;
  if (!existsSync(module)) {
    console.error(`${module} is missing: run \`cargo xtask build\` without --only first.`);
    process.exit(1);
  }
}

const siteInputs = await buildSite();
await buildPackage(siteInputs);

printRow("size in bytes", "raw", "gzip");
for (const [name, path = name] of [
  ["dist/web/app.js"],
  ["dist/orrery.html"],
  ["npm/dist/core.wasm"],
  ["  inline, first", "target/bindgen/inline-first.wasm"],
  ["  inline, second", "target/bindgen/inline-second.wasm"],
  ["npm/dist/lab.wasm"],
]) {
  const bytes = readFileSync(path);
  printRow(name, bytes.length, gzipSync(bytes).length);
}

/**
 * @param {string} name
 * @param {(string | number)[]} cells
 */
function printRow(name, ...cells) {
  console.log(name.padEnd(20), ...cells.map((cell) => String(cell).padStart(10)));
}
