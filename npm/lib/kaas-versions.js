// @ts-check
// The releases of kaas, for the checks that run before the core has loaded.

/** @typedef {import("./results.js").KaasVersion} KaasVersion */

/** @type {Record<KaasVersion, null>} */
const ROWS = { "0.3.7": null, "0.3.63": null, "0.3.68": null };

export const KAAS_VERSIONS = /** @type {KaasVersion[]} */ (Object.keys(ROWS));
