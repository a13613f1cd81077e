// @ts-check
// The Wasm module of `kaas-orrery/routing`. It is embedded, and instantiated at its first use.
import { bytesOf } from "./base64.js";
import { ask, refuse } from "./error.js";
import { encoded } from "./routing-base64.js";
import * as bindings from "./routing-glue.js";

/** @type {WebAssembly.Memory | undefined} */
let memory;

/**
 * Calls the module. It throws a refusal as its code and a number.
 * @template T
 * @param {(module: typeof bindings) => T} call
 * @returns {T}
 */
export function routed(call) {
  return ask(() => {
    memory ??= bindings.initSync({ module: bytesOf(encoded) }).memory;
    try {
      return call(bindings);
    } catch (thrown) {
      if (Array.isArray(thrown)) refuse(thrown[0], { number: thrown[1] });
      throw thrown;
    }
  });
}

/**
 * The input buffer of a hasher as it is now. Whatever grows the module's memory detaches earlier views.
 * @param {bindings.IdHasher} hasher
 * @param {number} bytes
 */
export function roomFor(hasher, bytes) {
  const address = hasher.buffer(bytes);
  return new Uint8Array(/** @type {WebAssembly.Memory} */ (memory).buffer, address, bytes);
}
