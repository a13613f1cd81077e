// @ts-check
// The functions that only the entries for Node have. node-only.js stands in for them elsewhere.
export { claims, recheck } from "./claims.js";
export { diagnoseFiles } from "./diagnose-files.js";
export { analyzeVolume, readVolume } from "./volume.js";
