// Whether the page gives back what opened scenarios took: memory after many, against that after some.
//
// `node benches/memory.mjs` prints both and their ratio. Exit 1 if the limit is missed.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { open, ready, singleFile } from "../tests/e2e/support.mjs";

const SOME = 50;
const MANY = 500;
const LIMIT = 1.1;

const folder = fileURLToPath(new URL("../tests/scenarios", import.meta.url));
// Short stories on the stage, and long ones with consumers that act by themselves.
const files = ["explored", "clients"].flatMap((kind) => readdirSync(join(folder, kind)).map((name) => join(folder, kind, name)));
const scenarios = files.filter((file) => file.endsWith(".json")).map((file) => ({ file, ...JSON.parse(readFileSync(file, "utf8")) }));
const last = [];
try {
  const page = await open({ after: (run) => last.push(run) }, { waitForRenders: false, url: singleFile, context: { viewport: { width: 1280, height: 800 } } });
  await ready(page);
  const session = await page.context().newCDPSession(page);
  const bytes = [];
  for (let count = 1; count <= MANY; count += 1) {
    const { file, title } = scenarios[count % scenarios.length];
    await page.locator("#scenario").setInputFiles(file);
    await page.waitForFunction((title) => document.title.startsWith(title) || document.querySelector("#main :is(h1, h2)")?.textContent === title, title);
    if (count !== SOME && count !== MANY) continue;
    await session.send("HeapProfiler.collectGarbage");
    const { usedSize, backingStorageSize } = await session.send("Runtime.getHeapUsage");
    bytes.push(usedSize + backingStorageSize + (await wasm(session)));
    console.log(`after ${count} scenarios: ${(bytes.at(-1) / 1e6).toFixed(1)} MB`);
  }
  const ratio = bytes[1] / bytes[0];
  console.log(`${ratio <= LIMIT ? "holds" : "MISSED"}  ${ratio.toFixed(3)} <= ${LIMIT}`);
  process.exitCode = ratio <= LIMIT ? 0 : 1;
} finally {
  for (const run of last.reverse()) await run();
}

/** Bytes of the module's memory, which is known to nobody but the engine. */
async function wasm(session) {
  const { result } = await session.send("Runtime.evaluate", { expression: "WebAssembly.Memory.prototype" });
  const { objects } = await session.send("Runtime.queryObjects", { prototypeObjectId: result.objectId });
  const functionDeclaration = "function () { return this.reduce((sum, { buffer }) => sum + buffer.byteLength, 0); }";
  const sum = await session.send("Runtime.callFunctionOn", { objectId: objects.objectId, functionDeclaration, returnByValue: true });
  return sum.result.value;
}
