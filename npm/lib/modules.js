// @ts-check
// The Wasm modules that are loaded: the library's, the lab's or both. Each has the exports of npm/shared.
import { OrreryError } from "./orrery-error.js";

/** @typedef {Pick<typeof import("./core-glue.js"), "formatMessage" | "parseDuration" | "repairText" | "setLanguage" | "snapshotOf">} Shared */

/** @type {Set<Shared>} */
const loaded = new Set();

/** @type {"en" | "zh"} */
let current = "en";

/** @param {Shared} module The exports of an instantiated module. */
export function register(module) {
  loaded.add(module);
  module.setLanguage(current);
}

/** Returns the exports of any loaded module. */
export function anyModule() {
  const [first] = loaded;
  return first ?? notInitialized();
}

/** @returns {never} */
export function notInitialized() {
  // This message cannot come from the catalogue, which is inside the module.
  throw new OrreryError('kaas-orrery is not initialized: call "await init()" first, or import "kaas-orrery/inline"', {
    code: "not-initialized",
  });
}

/** The language of messages and errors. Only the command line changes it. */
export function language() {
  return current;
}

/** @param {"en" | "zh"} tag */
export function setLanguage(tag) {
  current = tag;
  for (const module of loaded) module.setLanguage(tag);
}
