// @ts-check
import { readdirSync } from "node:fs";

const DIRECTORY = "target/bindgen/inline";

/** The paths of the parts that xtask/src/inline.rs has written, in their order. */
export function inlineParts() {
  return readdirSync(DIRECTORY).map((_, index) => `${DIRECTORY}/${index}.wasm`);
}
