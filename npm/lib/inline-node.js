// @ts-check
// `kaas-orrery/inline` in Node, where a bundle of one file can also read files and archives.
import { loadInline } from "./inline-modules.js";

loadInline();

/** Nothing to wait for; the same call as in a browser. */
export async function init() {}

export * from "./api.js";
export * from "./node-api.js";
