// @ts-check
// The functions that need Node, as the entries for browsers and bundlers export them. All entries share one file of types.
import { OrreryError } from "./orrery-error.js";

/** @param {string} name */
function nodeOnly(name) {
  return new OrreryError(
    `${name} needs Node. Import it from "kaas-orrery" in Node, or bundle "kaas-orrery/inline" for Node (esbuild: --platform=node).`,
    { code: "node-only" },
  );
}

export const analyzeVolume = () => Promise.reject(nodeOnly("analyzeVolume"));
export const diagnoseFiles = () => Promise.reject(nodeOnly("diagnoseFiles"));
export const readVolume = () => Promise.reject(nodeOnly("readVolume"));

export function claims() {
  throw nodeOnly("claims");
}

export function recheck() {
  throw nodeOnly("recheck");
}
