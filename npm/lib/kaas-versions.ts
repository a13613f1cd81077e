// The releases of kaas, for the checks that run before the core has loaded.
import type { KaasVersion } from "../results.d.ts";

const ROWS: Record<KaasVersion, null> = { "0.3.7": null, "0.3.63": null, "0.3.68": null };

export const KAAS_VERSIONS = Object.keys(ROWS) as KaasVersion[];
