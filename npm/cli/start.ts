#!/usr/bin/env node
// The `kaas-orrery` executable. It is compiled for old versions of Node too, which would otherwise crash with the exit
// code of a failed check.
import { createRequire } from "node:module";

const [major, minor] = process.versions.node.split(".").map(Number);

if ((major === 20 && minor >= 19) || (major === 22 && minor >= 3) || major > 22) {
  createRequire(import.meta.url)("./main.cjs").main(process.argv.slice(2));
} else {
  // Not from the catalogue, which needs the Wasm module.
  const isChinese = /--lang[ =]zh\b/i.test(process.argv.join(" "));
  const message = isChinese
    ? `需要 Node.js 20.19 或更高的 20.x 版本，或者 22.3 及以上版本；当前版本为 ${process.versions.node}。`
    : `Node.js ${process.versions.node} is not supported. Use Node.js 20.19 or a later 20.x, or 22.3 or later.`;
  process.stderr.write(`kaas-orrery: ${message}\n`);
  process.exitCode = 70;
}
