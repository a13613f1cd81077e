// @ts-check
// Prints the sizes of the last build.
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";

import { inlineParts } from "./inline.js";

printRow("size in bytes", "raw", "gzip");
for (const [name, path = name] of [
  ["dist/web/app.js"],
  ["dist/orrery.html"],
  ["npm/dist/core.wasm"],
  ...inlineParts().map((path, index) => [`  inline, part ${index}`, path]),
  ["npm/dist/routing-base64.js"],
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
  console.log(name.padEnd(26), ...cells.map((cell) => String(cell).padStart(10)));
}
