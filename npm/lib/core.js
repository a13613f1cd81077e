// @ts-check
// Access to the Wasm module, which the entry points (node.js, inline.js, browser.js) instantiate.
import instantiate, * as bindings from "./core-glue.js";
import { OrreryError } from "./orrery-error.js";

let ready = false;

/** Returns the module's exports, or throws if it has not been instantiated. */
export function core() {
  if (ready) return bindings;
  // This message cannot come from the catalogue, which is inside the module.
  throw new OrreryError('kaas-orrery is not initialized: call "await init()" first, or import "kaas-orrery/inline"', {
    code: "not-initialized",
  });
}

/** @param {BufferSource} bytes The content of core.wasm. */
export function loadSync(bytes) {
  bindings.initSync({ module: bytes });
  ready = true;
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
    ready = true;
  } finally {
    loading = undefined;
  }
}
