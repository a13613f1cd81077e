// @ts-check
// `kaas-orrery/inline` in Node, where a bundle of one file can also read files and archives.
import { gunzipSync } from "node:zlib";

import { loadInline } from "./inline-modules.js";

// A part fits into one chunk, which then needs no copy.
loadInline((compressed) => gunzipSync(compressed, { chunkSize: 8 << 20 }));

/** Nothing to wait for; the same call as in a browser. */
export async function init() {}

export * from "./api.js";
export * from "./node-api.js";
