// Release cases: entry points and their exports. Each one is loaded in a process of its own.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";

const LIST_EXPORTS = `
  await entry.init();
  const result = { hash: entry.fnv1a32("a"), brokers: new entry.Cluster({}).state().brokers.length };
  for (const [name, value] of Object.entries(entry)) result[name] = typeof value;`;
const FETCH_FROM_DISK = `
  import { readFileSync } from "node:fs";
  globalThis.fetch = async (url) => new Response(readFileSync(url), { headers: { "content-type": "application/wasm" } });`;
const REQUIRE = `
  import { createRequire } from "node:module";
  const require = createRequire(import.meta.url);`;
const LIST_ELEMENTS = `
  const result = {};
  globalThis.HTMLElement = class {};
  globalThis.customElements = {
    get() {},
    define: (tag, element) => (result[tag] = Object.fromEntries(element.observedAttributes.map((name) => [name, true]))),
  };
  await import("kaas-orrery/element");`;

export function* cases({ home, manifest }) {
  const run = (...code) => {
    const args = ["--input-type=module", "--eval", `${code.join("\n")}\nconsole.log(JSON.stringify(result));`];
    return JSON.parse(execFileSync(process.execPath, args, { cwd: home }));
  };
  const load = (specifier) => `import * as entry from "${specifier}";`;
  yield ["import", () => run(load("kaas-orrery"), LIST_EXPORTS)];
  yield ["require", () => run(REQUIRE, 'const entry = require("kaas-orrery");', LIST_EXPORTS)];
  yield ["inline", () => run(load("kaas-orrery/inline"), LIST_EXPORTS)];
  yield ["browser", () => run(FETCH_FROM_DISK, load(manifest.exports["."].default), LIST_EXPORTS)];
  yield ["element", () => run(LIST_ELEMENTS)];
  yield ["package.json", () => run(REQUIRE, 'const result = require("kaas-orrery/package.json").name;')];
  yield ["site", () => existsSync(join(home, "dist/site/index.html"))];
  for (const entry of [".", "./inline", "./element"]) {
    yield [`types of ${entry}`, () => existsSync(join(home, manifest.exports[entry].types))];
  }
}
