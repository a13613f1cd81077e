#!/usr/bin/env node
// The `kaas-orrery` executable. It is compiled for old versions of Node too, which would otherwise crash with the exit
// code of a failed check.
import { createRequire } from "node:module";

const OLDEST_NODE = 26;

if (Number.parseInt(process.versions.node, 10) >= OLDEST_NODE) {
  createRequire(import.meta.url)("./main.cjs").main(process.argv.slice(2));
} else {
  // Not from the catalogue, which needs the Wasm module.
  const isChinese = /--lang[ =]zh\b/i.test(process.argv.join(" "));
  const message = isChinese
    ? `需要 Node.js ${OLDEST_NODE} 或更高版本；当前版本为 ${process.versions.node}。`
    : `Node.js ${process.versions.node} is not supported. Use Node.js ${OLDEST_NODE} or later.`;
  process.stderr.write(`kaas-orrery: ${message}\n`);
  process.exitCode = 70;
}
