// @ts-check
// Loads the two parts of core.wasm that `kaas-orrery/inline` embeds. xtask/src/inline.rs explains them.
import { loadSync } from "./core.js";
import * as encoded from "./core-base64.js";
import { moreImports } from "./core-glue.js";

/** Instantiates the first module. The second follows when one of its functions is first called. */
export function loadInline() {
  /** @type {Record<string, Function> | undefined} */
  let second;
  const instantiateSecond = () => {
    const module = new WebAssembly.Module(bytesOf(encoded.second));
    return /** @type {Record<string, Function>} */ (new WebAssembly.Instance(module, { first }).exports);
  };
  /** @param {string} name */
  const forward =
    (name) =>
    (/** @type {unknown[]} */ ...args) => {
      second ??= instantiateSecond();
      return second[name](...args);
    };
  moreImports.second = new Proxy({}, { get: (_, name) => forward(String(name)) });
  const first = loadSync(bytesOf(encoded.first));
}

/**
 * Decoding dominates the import time, so a native decoder is used where the runtime has one.
 * @param {string} base64
 * @returns {Uint8Array<ArrayBuffer>}
 */
function bytesOf(base64) {
  const native = Reflect.get(Uint8Array, "fromBase64");
  if (native) return native.call(Uint8Array, base64);
  if (globalThis.Buffer) return globalThis.Buffer.from(base64, "base64");
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}
