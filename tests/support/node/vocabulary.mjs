// The names that the core can produce, from npm/src/vocabulary.rs.
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import "kaas-orrery";
import { home } from "./project.mjs";

const { core } = await import(pathToFileURL(join(home, "dist/core.js")));

export const vocabulary = JSON.parse(core().vocabulary());

export function camel(variant) {
  return variant[0].toLowerCase() + variant.slice(1);
}
