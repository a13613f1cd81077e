// @ts-check
// Access to the library's Wasm module, which the entry points (node.js, inline.js, browser.js) instantiate.
import instantiate, * as bindings from "./core-glue.js";
import { asFailure, notLoaded } from "./failure.js";
import { notInitialized, register } from "./modules.js";

let ready = false;

/** Returns the module's exports, or throws if it has not been instantiated. */
export function core() {
  return ready ? bindings : notInitialized();
}

/**
 * @param {BufferSource} bytes The content of core.wasm, or its first part.
 * @returns {WebAssembly.Exports}
 */
export function loadSync(bytes) {
  try {
    const exports = bindings.initSync({ module: bytes });
    register(bindings);
    ready = true;
    return /** @type {any} */ (exports);
  } catch (thrown) {
    throw asFailure(thrown) ?? thrown;
  }
}

/** @type {Promise<unknown> | undefined} */
let loading;

/**
 * Fetches and instantiates the module. Concurrent calls share one request; a failed one can be repeated.
 * @param {URL} url The location of core.wasm.
 */
export async function load(url) {
  loading ??= instantiate({ module_or_path: url });
  try {
    await loading;
    register(bindings);
    ready = true;
  } catch (thrown) {
    throw asFailure(thrown) ?? notLoaded(url, thrown);
  } finally {
    loading = undefined;
  }
}
