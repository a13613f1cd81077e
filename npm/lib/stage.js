// The second module, stage.wasm: it plays scenarios and clusters. Whoever only asks core.wasm never pays for it.
import * as glue from "./stage-glue.js";

let read;

/** Says where the bytes of the module come from; they are read at the first call that needs them. */
export function stageFrom(source) {
  read = source;
}

/** The functions of the module. */
export function stage() {
  if (read !== undefined) {
    glue.initSync({ module: read() });
    read = undefined;
  }
  return glue;
}
