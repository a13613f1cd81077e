// @ts-check
// Builds npm/dist: the library, its Wasm modules, the command and a copy of the site.
import { chmodSync, cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, resolve } from "node:path";
import { gzipSync } from "node:zlib";

import { build } from "esbuild";

import { inlineParts } from "./inline.js";
import { notices } from "./notices.js";
import { scenarioTypes } from "./scenario-types.js";
import { replaceOnce } from "./text.js";

const COPIES = {
  "docs/reference/FINDINGS.md": "npm/dist/FINDINGS.md",
  "docs/reference/FINDINGS.zh.md": "npm/dist/FINDINGS.zh.md",
  LICENSE: "npm/LICENSE",
};

/**
 * Makes `kaas-orrery/lab` import the library's files, so that both entries have the same `OrreryError`.
 * @type {import("esbuild").Plugin}
 */
const externalLibrary = {
  name: "external-library",
  setup({ onResolve }) {
    onResolve({ filter: /\/lib\// }, ({ path, resolveDir }) => {
      const isLibrary = dirname(resolve(resolveDir, path)) === resolve("npm/lib");
      return isLibrary ? { path: `./${basename(path)}`, external: true } : undefined;
    });
  },
};

/** @param {string[]} siteInputs The source files bundled into the page, for the licence notices. */
export async function buildPackage(siteInputs) {
  const commandInputs = await buildCommand("npm/dist", ["core", "lab"]);
  for (const [from, to] of Object.entries(COPIES)) cpSync(from, to, { recursive: true });
  for (const name of readdirSync("npm")) {
    if (/\.d\.c?ts$/.test(name)) cpSync(`npm/${name}`, `npm/dist/${name}`);
  }
  writeFileSync("npm/dist/scenario.d.ts", await scenarioTypes());
  const encoded = inlineParts().map((path) => gzipSync(readFileSync(path)).toString("base64"));
  writeFileSync("npm/dist/core-base64.js", `export const parts = ${JSON.stringify(encoded)};\n`);
  // `kaas-orrery/inline` is synchronous, and browsers only inflate asynchronously.
  const gunzip = await build({
    stdin: { contents: 'export { gunzipSync } from "fflate";', resolveDir: "." },
    outfile: "npm/dist/gunzip.js",
    bundle: true,
    format: "esm",
    metafile: true,
  });

  const lab = await build({
    entryPoints: ["npm/lab/index.ts"],
    outfile: "npm/dist/lab.js",
    bundle: true,
    platform: "node",
    format: "esm",
    target: "node26",
    plugins: [externalLibrary],
    metafile: true,
  });
  // For Jest, whose require() cannot load an ES module. Node's can, and gets lab.js.
  await buildCommonJs("npm/lab/index.ts", "npm/dist/lab.cjs");
  chmodSync("npm/dist/cli.js", 0o755);

  const inputs = [
    ...siteInputs,
    ...commandInputs,
    ...Object.keys({ ...lab.metafile.inputs, ...gunzip.metafile.inputs }),
  ];
  writeFileSync("npm/THIRD_PARTY_NOTICES.txt", notices(["orrery-npm", "orrery-npm-lab", "orrery-web"], inputs));
}

/**
 * Writes the library, the command and the site to a directory, and returns the paths of the bundled source files.
 * @param {string} directory
 * @param {string[]} modules The Wasm modules to include as files.
 */
export async function buildCommand(directory, modules) {
  rmSync(directory, { recursive: true, force: true });
  cpSync("npm/lib", directory, { recursive: true });
  cpSync("dist/web", `${directory}/site`, { recursive: true });
  for (const name of modules) cpSync(`target/bindgen/${name}_bg.wasm`, `${directory}/${name}.wasm`);
  for (const name of [...modules, "routing"]) {
    // wasm-bindgen has no option for further imports, which the first module of `kaas-orrery/inline` has.
    const imports = `"./${name}_bg.js": import0,`;
    const glue = replaceOnce(readFileSync(`target/bindgen/${name}.js`, "utf8"), imports, `${imports} ...moreImports,`);
    writeFileSync(
      `${directory}/${name}-glue.js`,
      `${glue.replace(`./${name}.d.ts`, `./${name}-glue.d.ts`)}\nexport const moreImports = {};\n`,
    );
    const types = readFileSync(`target/bindgen/${name}.d.ts`, "utf8");
    writeFileSync(`${directory}/${name}-glue.d.ts`, `${types}\nexport const moreImports: WebAssembly.Imports;\n`);
  }

  const routing = readFileSync("target/bindgen/routing_bg.wasm", "base64");
  writeFileSync(`${directory}/routing-base64.js`, `export const encoded = "${routing}";\n`);

  await build({
    entryPoints: ["npm/cli/start.ts"],
    outfile: `${directory}/cli.js`,
    format: "esm",
    target: "node12.20",
  });
  // Node loads one CommonJS file much sooner than the library's ES modules. A command still evaluates only its own code.
  return buildCommonJs("npm/cli/main.ts", `${directory}/main.cjs`);
}

/**
 * Bundles an entry with all that it imports, and returns the paths of those source files.
 * @param {string} entry
 * @param {string} outfile A file in the directory that has the generated bindings.
 */
async function buildCommonJs(entry, outfile) {
  /** @type {import("esbuild").Plugin} */
  const builtGlue = {
    name: "built-glue",
    setup({ onResolve }) {
      onResolve({ filter: /-(glue|base64)\.js$/ }, ({ path }) => {
        const glue = resolve(dirname(outfile), basename(path));
        // `cargo xtask serve PATH` does not build the lab.
        return { path: glue, external: !existsSync(glue) };
      });
    },
  };
  const { metafile } = await build({
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: "node",
    format: "cjs",
    target: "node26",
    define: { "import.meta.url": "moduleUrl" },
    banner: { js: '"use strict";\nconst moduleUrl = require("node:url").pathToFileURL(__filename).href;' },
    // The manifest's `sideEffects` names the built files, not their sources.
    ignoreAnnotations: true,
    plugins: [builtGlue],
    metafile: true,
  });
  return Object.keys(metafile.inputs);
}
