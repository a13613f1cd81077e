// The entry for browsers and bundlers: await init() once, before anything else.
import { load } from "./core.js";

/** Fetches and compiles the module; a second call returns at once. */
export function init() {
  return load(new URL("./core.wasm", import.meta.url));
}

export * from "./api.js";
export * from "./node-only.js";
