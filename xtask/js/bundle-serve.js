// @ts-check
// The second step of `cargo xtask serve`: builds the page, and its server in target/serve.
// With `--volume` the server is the command itself, which reads the volume with the library's Wasm module.
import { cpSync } from "node:fs";

import { build } from "esbuild";

import { buildCommand } from "./package.js";
import { buildSite } from "./site.js";

await buildSite();
if (process.argv.includes("--volume")) {
  await buildCommand("target/serve/dist", ["core"]);
  cpSync("npm/package.json", "target/serve/package.json");
} else {
  await build({
    entryPoints: ["xtask/js/serve.ts"],
    outfile: "target/serve/serve.mjs",
    bundle: true,
    platform: "node",
    format: "esm",
  });
}
