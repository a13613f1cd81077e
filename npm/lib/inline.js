// The entry with both modules inside: for pages opened from disk, for workers and for strict bundlers.
import core from "./core-base64.js";
import { initSync } from "./core-glue.js";
import stage from "./stage-base64.js";
import { stageFrom } from "./stage.js";

initSync({ module: bytesOf(core) });
stageFrom(() => bytesOf(stage));

/** Nothing to wait for; the same call as in a browser. */
export async function init() {}

export * from "./api.js";

function bytesOf(base64) {
  return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
}
