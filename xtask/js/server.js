// @ts-check
import { cpSync } from "node:fs";

import { build } from "esbuild";

import { buildCommand } from "./package.js";

/**
 * Builds the server of `cargo xtask serve`: serve.mjs or, to read a volume, the command in dist/.
 * @param {string} directory
 * @param {boolean} readsVolume
 */
export async function buildServer(directory, readsVolume) {
  if (readsVolume) {
    await buildCommand(`${directory}/dist`, ["core"]);
    cpSync("npm/package.json", `${directory}/package.json`);
  } else {
    const outfile = `${directory}/serve.mjs`;
    await build({ entryPoints: ["xtask/js/serve.ts"], outfile, bundle: true, platform: "node", format: "esm" });
  }
}
