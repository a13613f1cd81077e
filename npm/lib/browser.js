// The entry for browsers and bundlers: await init() once, before anything else.
import loadCore from "./core-glue.js";
import loadStage from "./stage-glue.js";

/** Fetches and compiles both modules at once, so that no later call has to wait; a second call returns at once. */
export async function init() {
  await Promise.all([
    loadCore({ module_or_path: new URL("./core.wasm", import.meta.url) }),
    loadStage({ module_or_path: new URL("./stage.wasm", import.meta.url) }),
  ]);
}

export * from "./api.js";
