// The entry for Node: all is ready when the import returns, for `import` and for `require`.
import { loadSync } from "./core.js";
import { readWasm } from "./wasm-file.js";

loadSync(readWasm(() => new URL("./core.wasm", import.meta.url), ', or import "kaas-orrery/inline"'));

/** Nothing to wait for in Node; the same call as in a browser. */
export async function init() {}

export * from "./api.js";
export * from "./node-api.js";
