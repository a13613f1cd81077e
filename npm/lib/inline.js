// The entry with the module inside: for pages opened from disk, for workers and for strict bundlers.
import { gunzipSync } from "./gunzip.js";
import { loadInline } from "./inline-modules.js";

loadInline(gunzipSync);

/** Nothing to wait for; the same call as in a browser. */
export async function init() {}

export * from "./api.js";
export * from "./node-only.js";
