// @ts-check
// Loads the parts of core.wasm that `kaas-orrery/inline` embeds. xtask/src/inline.rs explains them.
import { bytesOf } from "./base64.js";
import { loadSync } from "./core.js";
import { parts } from "./core-base64.js";
import { moreImports } from "./core-glue.js";

/**
 * Instantiates the first part. Each other one follows when one of its functions is first called.
 * @param {(compressed: Uint8Array) => Uint8Array<ArrayBuffer>} gunzip
 */
export function loadInline(gunzip) {
  /** @type {Record<string, Function>[]} */
  const loaded = [];
  /** @param {number} index */
  const exportsOf = (index) => {
    if (loaded[index]) return loaded[index];
    // Most calls go to earlier parts, and are fastest without a function in between.
    const imports = parts.map((_, other) => [`part${other}`, other < index ? exportsOf(other) : onDemand(other)]);
    const { exports } = new WebAssembly.Instance(
      new WebAssembly.Module(gunzip(bytesOf(parts[index]))),
      Object.fromEntries(imports),
    );
    loaded[index] = /** @type {Record<string, Function>} */ (exports);
    return loaded[index];
  };
  /** @param {number} index */
  const onDemand = (index) =>
    new Proxy(
      {},
      {
        get:
          (_, name) =>
          (/** @type {unknown[]} */ ...args) =>
            exportsOf(index)[String(name)](...args),
      },
    );
  for (let index = 1; index < parts.length; index++) moreImports[`part${index}`] = onDemand(index);
  loaded[0] = /** @type {Record<string, Function>} */ (loadSync(gunzip(bytesOf(parts[0]))));
}
