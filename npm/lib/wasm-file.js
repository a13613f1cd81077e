// @ts-check
// Reads a Wasm module that lies beside the package's scripts. Node only.
import { readFileSync } from "node:fs";

import { OrreryError } from "./orrery-error.js";

/**
 * @param {() => URL} locate It throws in a CommonJS bundle, which has no `import.meta.url`.
 * @param {string} [alternative] What else a bundled program can do.
 */
export function readWasm(locate, alternative = "") {
  try {
    return readFileSync(locate());
  } catch (cause) {
    const message =
      `kaas-orrery cannot read its WebAssembly file (${cause instanceof Error ? cause.message : cause}). ` +
      `If this program is bundled, keep the package out of the bundle (esbuild: --external:kaas-orrery)${alternative}.`;
    throw Object.assign(new OrreryError(message, { code: "wasm-load" }), { cause });
  }
}
